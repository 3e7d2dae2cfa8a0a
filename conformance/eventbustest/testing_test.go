package eventbustest

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/client"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
)

// TestBusOfAUser judges the reference as a user's own bus is, where nothing is held against it that is about the
// reference alone.
func TestBusOfAUser(t *testing.T) {
	t.Parallel()
	TestBus(t, bridge.Reference, suitetest.Options{Only: []string{"EVENTBUS-ID-*"}})
}

// A client in Go is judged by its own Run function.
func TestClientOfAUser(t *testing.T) {
	t.Parallel()
	library := sseclient.Library{Software: "mine", Absent: map[string]string{sseclient.Envelope: "reads any stream"}, Run: client.RunReference}
	TestClient(t, library, suitetest.Options{Only: []string{"eventbus/client/field/*"}})
}

// A server of a user's own is judged as the reference is.
func TestServerOfAUser(t *testing.T) {
	t.Parallel()
	ref, err := server.Reference(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	TestServer(t, "http://"+ref.Address, suitetest.Options{
		Profile: server.Profile(), Only: []string{"eventbus/server/resync/*", "EVENTBUS-HTTP-004"}, Baseline: &conformance.Baseline{},
	})
}
