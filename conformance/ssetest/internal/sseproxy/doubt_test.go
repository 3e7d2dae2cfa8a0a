package sseproxy

import (
	"net/http"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

func verdictOf(t *testing.T, id string, build func(*url.URL) http.Handler) (res conformance.CaseResult) {
	t.Helper()
	virtual.Test(t, func(t *testing.T) {
		proxy := serve(t, build)
		cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}
		res = suitetest.One(t, Suite(proxy.Upstream), cfg, "sse/proxy/"+id)
	})
	return res
}

func TestUndecidedControlDoesNotClearAFault(t *testing.T) {
	var refusals atomic.Int64
	parsesIDs := relay{pass: eachBlock(false, func(block string) string {
		if strings.Contains(block, "id: 007") {
			refusals.Store(2) // the case plays a control, and so does the monitor
		}
		return strings.ReplaceAll(block, "id: 007", "id: 7")
	})}
	c := verdictOf(t, "crossed/numbers", func(upstream *url.URL) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if refusals.Add(-1) >= 0 {
				http.Error(w, "busy", http.StatusServiceUnavailable)
				return
			}
			parsesIDs.build(upstream).ServeHTTP(w, r)
		})
	})
	if c.Verdict != conformance.Fail {
		t.Error(suitetest.Told(c))
	}
}

func TestOneLostProbeDoesNotLimitARelayToJSON(t *testing.T) {
	var streams atomic.Int64
	losesTheFirst := relay{pass: func() func(string, bool) string {
		if streams.Add(1) == 1 {
			return func(string, bool) string { return "" }
		}
		return func(read string, _ bool) string { return read }
	}}
	if c := verdictOf(t, "intact/ids", losesTheFirst.build); c.Verdict != conformance.Pass {
		t.Error(suitetest.Told(c))
	}
}

// The answer takes several reply deadlines, and is never silent for one.
func TestSlowGatewayIsWaitedFor(t *testing.T) {
	t.Parallel()
	res, headlines := judge(t, relay{perEvent: 80 * time.Millisecond}, chat, func(s *conformance.Suite, cfg *conformance.Config) *conformance.Suite {
		cfg.Selection.Only = []string{"**/llm/openai/split-arguments"}
		return s
	})
	if res.Footer.Counts[conformance.Pass] != 1 {
		t.Errorf("%v: defects %q", res.Footer.Counts, headlines)
	}
}

// The probe is played again, at the same upstream.
func TestProbeThatAssayHasStalledIn(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		proxy := serve(t, referenceProxy)
		virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: 1, Length: 10 * time.Second})
		cfg := conformance.Config{Target: suitetest.Target(t, "http://"+proxy.Address)}
		if c := suitetest.One(t, Suite(proxy.Upstream), cfg, "sse/proxy/intact/ids"); c.Verdict != conformance.Pass {
			t.Error(suitetest.Told(c))
		}
	})
}
