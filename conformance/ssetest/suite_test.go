package ssetest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/ssetest/internal/client"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver"
	"github.com/assay/assay/conformance/suitetest"
)

func TestCatalogues(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		suite *conformance.Suite
		suitetest.Catalogue
	}{
		"sse-server": {sseserver.Suite(), suitetest.Catalogue{
			Paths: []string{"sse/server"}, Least: 30, Roles: []string{"stream-server"}, Whole: true,
			Options: []string{"events", "publish", "burst", "fan-out", "lossless", "other", "replicas", "ids", "replay", "ring", "keep-alive", "publish-type", "publish-id", "answers", "witness"},
			Groups:  []string{"stream", "data", "delivery", "resume", "stall"},
		}},
		"client": {client.Suite(), suitetest.Catalogue{
			Paths: []string{"sse/client"}, Least: 180, Roles: []string{"sse-client"}, Whole: true,
			Options: client.Options,
			Hidden: map[string]string{
				"SSE-WHATWG-039": "only a generator decides it",
				"SSE-WHATWG-041": "the runner decides it, from the reports of the race detector",
			},
			Groups: []string{"parse", "field", "id", "retry", "reconnect", "status", "limit", "deviant"},
		}},
	} {
		t.Run(name, func(t *testing.T) {
			c.Protocol = "eventbus"
			c.Check(t, c.suite.Cases)
		})
	}
}

// A client in Go is judged by its own Run function.
func TestClientOfAUser(t *testing.T) {
	t.Parallel()
	library := sseclient.Library{Software: "mine", Absent: map[string]string{sseclient.Envelope: "reads any stream"}, Run: client.RunReference}
	TestClient(t, library, suitetest.Options{Only: []string{"sse/client/field/*"}})
}
