package server

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
)

// refusingHeader returns a broker that answers ERROR to each frame that has such a header.
func refusingHeader(refused func(wire.Header) bool) *setup {
	s := &setup{edit: func() func(*wire.Frame) {
		return func(f *wire.Frame) {
			for _, h := range f.Headers {
				if refused(h) {
					f.Command = "REFUSED"
				}
			}
		}
	}}
	s.profile.Deadlines.Quiet = conformance.Duration(50 * time.Millisecond)
	return s
}

func TestPlainNamesWhereHyphensAreRefused(t *testing.T) {
	t.Parallel()
	for _, header := range []string{"destination", "transaction"} {
		virtual.Run(t, header, func(t *testing.T) {
			cfg := refusingHeader(func(h wire.Header) bool { return h.Name == header && strings.Contains(h.Value, "-") }).start(t)
			cfg.Selection.Only = []string{"stomp/server/send/is-delivered@1.2", "stomp/server/transaction/two-at-once@1.2"}
			res := suitetest.Whole(t, Suite(), cfg, time.Minute)
			if res.Footer.Counts[conformance.Pass] != 2 || !strings.Contains(fmt.Sprint(res.Header.Behaviour), "letters and digits") {
				t.Errorf("%v, %v, %s", res.Footer.Counts, res.Header.Behaviour, res.Footer.Stopped)
			}
		})
	}
}

func TestFailedProbeQuotesTheError(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		_, err := conformance.Probe(virtual.Context(t), Suite(), refusingHeader(func(h wire.Header) bool { return h.Name == "destination" }).start(t))
		if err == nil || !strings.Contains(err.Error(), `ERROR "`) || !strings.Contains(err.Error(), "list existing ones") {
			t.Errorf("the probe says: %v", err)
		}
	})
}

func TestLateCloseNamesItsDeadline(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := refusingHeader(func(wire.Header) bool { return false }).start(t)
		cfg.Profile.Deadlines.Close = conformance.Duration(50 * time.Millisecond)
		late := conformance.Case{ID: "stomp/server/error/late", Title: "late", Laws: []string{"STOMP-ERROR-001"}, Run: check.Run(func(s *check.T) {
			// An attempt with twice the time would see the end.
			if s.Timing().Close <= s.Profile().Timing().Measured(s.Timing().RTT).Close {
				s.Connect("a").End("STOMP-ERROR-001", "the connection ends")
			}
		})}
		if c := suitetest.One(t, Suite().WithCases(late), cfg, late.ID); c.Verdict != conformance.Inconclusive || !strings.Contains(c.Reason, "deadlines.close") {
			t.Error(suitetest.Told(c))
		}
	})
}
