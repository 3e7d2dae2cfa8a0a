package eventbustest

import (
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/bridge"
	"github.com/assay/assay/conformance/eventbustest/internal/server"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// TestBusOfAUser judges the reference as a user's own bus is, where nothing is held against it that is about the
// reference alone.
func TestBusOfAUser(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	TestBus(t, bridge.Reference, suitetest.Options{Only: []string{testtier.Pick("EVENTBUS-ID-003", "EVENTBUS-ID-*")}})
}

// A server of a user's own is judged as the reference is.
func TestServerOfAUser(t *testing.T) {
	testtier.Slow(t)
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

func TestAPlainServerIsSentToItsOwnSuite(t *testing.T) {
	t.Parallel()
	plain := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/event-stream")
		_, _ = io.WriteString(w, "retry: 3000\n\nid: a\ndata: hello\n\n")
		_ = http.NewResponseController(w).Flush()
		<-r.Context().Done()
	}))
	defer plain.Close()
	res, err := conformance.Run(t.Context(), Server(), conformance.Config{Target: suitetest.Target(t, plain.URL+"/events")})
	if err != nil || res.Footer.Exit != conformance.ExitInconclusive || !strings.Contains(res.Footer.Stopped, "assay test sse-server") {
		t.Errorf("%+v, %v", res.Footer, err)
	}
}
