package client

import (
	"context"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
)

// A client without a feature passes no case about it, and one that gives up or comes back late is reported by the case that saw it.
func TestNoUnearnedVerdict(t *testing.T) {
	t.Parallel()
	for _, c := range []struct {
		fault, id string
		missing   string // what the probe finds of such a client
		want      conformance.Verdict
	}{
		{"never reconnects", "status/204", again, conformance.Blocked},
		{"never reconnects", "reconnect/shut-while-waiting", again, conformance.Blocked},
		{"retry is nothing", "retry/shorter", retried, conformance.Blocked},
		{"reports no id", "id/empty-on-reconnect", "", conformance.Blocked},
		{"reports no id", "id/empty-without-data", "", conformance.Blocked},
		{"keeps its timer when shut, sees the end late", "reconnect/shut-while-waiting", "", conformance.Fail},
		{"gives up when empty", "reconnect/keeps-the-id", "", conformance.Fail},
	} {
		suite := faultySuite(strings.Split(c.fault, ", ")...)
		suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities {
			return conformance.Capabilities{Settings: map[string]string{ending: endedCleanly}, Missing: map[string]string{c.missing: "the probe says so"}}
		}
		cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
		cfg.Profile.Deadlines.Reply = conformance.Duration(400 * time.Millisecond)
		t.Run(c.fault+" "+c.id, func(t *testing.T) {
			if got := runOne(t, suite, cfg, "sse/client/"+c.id); got.Verdict != c.want {
				t.Errorf("want %s, got %s", c.want, suitetest.Told(got))
			}
		})
	}
}
