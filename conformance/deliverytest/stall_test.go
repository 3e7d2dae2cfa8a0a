package deliverytest_test

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// The probe has two runs, and the proxy has two connections for each that the library opens.
const ofTheProbe = 4

func oneCut(expect string) conformance.Config {
	section := deliverytest.Section{Delivery: deliverytest.Settings{Expect: strings.Split(expect, ",")}}
	return conformance.Config{
		Target: suitetest.InGo(), Profile: conformance.Profile{Sections: []conformance.Section{section}},
		Selection: conformance.Selection{Only: []string{"*/sender-link/cut"}}, Sessions: 1,
	}
}

func TestStallOfAssayVoidsARun(t *testing.T) {
	t.Parallel()
	// It begins when the library has reconnected and delivered all, and outlasts the watch for duplicates.
	inTheWatch := virtual.Pause{Of: virtual.Assay, Connection: ofTheProbe + 4, After: 300 * time.Millisecond, Length: 5 * time.Second}
	// The machine is busy all through the wait for a lost message.
	var inTheWait, inEveryRun []virtual.Pause
	for i := range 30 {
		inTheWait = append(inTheWait, virtual.Pause{Of: virtual.Assay, Connection: ofTheProbe + 4, After: time.Duration(i+2) * 3 * time.Second, Length: 300 * time.Millisecond})
		inEveryRun = append(inEveryRun, virtual.Pause{Of: virtual.Assay, Connection: ofTheProbe + 1 + i, Length: 2 * time.Second})
	}
	type row struct {
		toy
		expect string
		pauses []virtual.Pause
		exit   int
		says   string
	}
	each(t, map[string]row{
		"a clean one": {
			toy{noDedupe: true, ackOnWrite: true, repeatsAfter: 400 * time.Millisecond},
			"at-most-once",
			[]virtual.Pause{inTheWatch},
			conformance.ExitBroken, "arrived again",
		},
		"but not deep in a long wait": {toy{ackOnWrite: true}, sound, inTheWait, conformance.ExitBroken, "did not arrive"},
		"five times at most":          {toy{alwaysTwice: true}, sound, inEveryRun, conformance.ExitInconclusive, "Assay itself stood still"},
	}, func(t *testing.T, want row) {
		virtual.Inject(t, want.pauses...)
		began := time.Now()
		res, _ := run(t, deliverytest.SuiteFor(want.toy), oneCut(want.expect))
		// One wait for a loss takes 90 s.
		if took := time.Since(began); res.Footer.Exit != want.exit || !strings.Contains(told(res), want.says) || took > 2*time.Minute {
			t.Errorf("exit %d after %v\n%s", res.Footer.Exit, took, told(res))
		}
	})
}

func TestStallOfAssayRepeatsACrash(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		broker, kills := startBroker(t), 0
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"ordered"}, Broker: broker.address, Crash: []string{"broker"}})
		cfg.Selection.Only, cfg.Sessions, cfg.Revive = []string{"delivery/broker-crash/kill"}, 2, broker.start
		cfg.Pause = broker.pause
		cfg.Kill = func() {
			if kills++; kills == 1 {
				virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: 1, Length: time.Second})
			}
			broker.stop()
		}
		res, headlines := run(t, deliverytest.SuiteFor(echoing{"me", new(sync.Map)}), cfg)
		if kills != 2 || res.Footer.Exit != conformance.ExitHeld {
			t.Errorf("%d kills, defects %q\n%s", kills, headlines, told(res))
		}
	})
}

func TestProbeWaitsForALateMessage(t *testing.T) {
	t.Parallel()
	each(t, map[string]time.Duration{"late": 12 * time.Second, "lost": time.Minute}, func(t *testing.T, length time.Duration) {
		virtual.Inject(t, virtual.Pause{Of: virtual.Target, Connection: 1, Length: length})
		res, _ := run(t, deliverytest.SuiteFor(toy{}), oneCut(sound))
		passed := slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Pass })
		if late := length < time.Minute; passed != late || !late && !strings.Contains(res.Footer.Stopped, "no message arrives") {
			t.Errorf("%+v\n%s", res.Footer, told(res))
		}
	})
}
