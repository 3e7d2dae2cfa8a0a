package server

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A twinPolicy is what a broker makes of a SUBSCRIBE with an id in use.
type twinPolicy int

const (
	ignoresTwin twinPolicy = iota
	replacesByTwin
	endsOneTwinEachTime
	endsBothTwins
	// These two are faults.
	neverEndsTwin
	servesNeitherTwin
)

// answering returns a broker that refuses no repeated id. Upstream, the second subscription has an id of its own.
func (policy twinPolicy) answering() effect {
	const mark = "-twin"
	return perLink(func(open *map[string]int, l *link, f *passing) {
		if *open == nil {
			*open = map[string]int{}
		}
		id := f.Get("id")
		unsubscribing := func(id string) string { return l.encode(wire.NewFrame("UNSUBSCRIBE", "id", id)) }
		switch n := (*open)[id]; {
		case f.is("MESSAGE"):
			f.set("subscription", strings.TrimSuffix(f.Get("subscription"), mark))
		case f.is("SUBSCRIBE") && n == 0:
			(*open)[id] = 1
		case f.is("SUBSCRIBE") && policy == ignoresTwin:
			ignoring("SUBSCRIBE")(l, f)
		case f.is("SUBSCRIBE") && policy == replacesByTwin:
			f.out = []string{unsubscribing(id), l.encode(f.Frame)}
		case f.is("SUBSCRIBE") && policy == servesNeitherTwin:
			f.set("destination", "/topic/nobody-sends-here")
			f.out = []string{unsubscribing(id), l.encode(f.Frame)}
		case f.is("SUBSCRIBE"):
			(*open)[id] = 2
			f.set("id", id+mark)
		case !f.is("UNSUBSCRIBE"):
		case n == 0:
			ignoring("UNSUBSCRIBE")(l, f)
		case n == 2 && policy == endsOneTwinEachTime:
			(*open)[id] = 1
			f.set("id", id+mark)
		case n == 2 && policy == endsBothTwins:
			(*open)[id], f.out = 0, []string{unsubscribing(id + mark), l.encode(f.Frame)}
		default:
			(*open)[id] = 0
		}
	})
}

// atSecondBegin returns a broker that takes a BEGIN of an open transaction, and sends those frames upstream in its place.
func atSecondBegin(instead func(open map[string]bool, own string) []*wire.Frame) effect {
	return perLink(func(open *map[string]bool, l *link, f *passing) {
		if *open == nil {
			*open = map[string]bool{}
		}
		switch id := f.Get("transaction"); {
		case f.is("BEGIN") && (*open)[id]:
			f.out = []string{""}
			for _, other := range instead(*open, id) {
				f.out = append(f.out, l.encode(other))
			}
			f.out = append(f.out, l.encode(wire.NewFrame("SEND", "destination", "/topic/nobody-reads-here", "receipt", f.Get("receipt"))))
		case f.is("BEGIN", "COMMIT", "ABORT"):
			(*open)[id] = f.is("BEGIN")
		}
	})
}

func restarting(id string) []*wire.Frame {
	return []*wire.Frame{wire.NewFrame("ABORT", "transaction", id), wire.NewFrame("BEGIN", "transaction", id)}
}

func TestASessionGoesOnBehindADoubtfulFrame(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const behindTwin = " when a SUBSCRIBE has the id of an open subscription"
	restartsAll := func(open map[string]bool, _ string) (frames []*wire.Frame) {
		for id, isOpen := range open {
			if isOpen {
				frames = append(frames, restarting(id)...)
			}
		}
		return frames
	}
	for name, c := range map[string]struct {
		broker   effect
		headline string // a pattern; empty: the broker is legal
	}{
		"refuses every one":         {broker: func(*link, *passing) {}},
		"ignores a twin":            {broker: ignoresTwin.answering()},
		"replaces by a twin":        {broker: replacesByTwin.answering()},
		"ends one twin each time":   {broker: endsOneTwinEachTime.answering()},
		"ends both twins":           {broker: endsBothTwins.answering()},
		"ignores a second BEGIN":    {broker: atSecondBegin(func(map[string]bool, string) []*wire.Frame { return nil })},
		"restarts its transaction":  {broker: atSecondBegin(func(_ map[string]bool, own string) []*wire.Frame { return restarting(own) })},
		"never ends a twin":         {neverEndsTwin.answering(), "^Goes on delivering to a subscription after UNSUBSCRIBE" + behindTwin},
		"serves neither twin":       {servesNeitherTwin.answering(), "^Does not deliver a message" + behindTwin},
		"restarts all transactions": {atSecondBegin(restartsAll), " when a BEGIN names an open transaction"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := conformance.Config{Target: faulty(t, fault{apply: c.broker}), For: 1, Sessions: 200}
			cfg.Selection.Only = []string{"fuzz/doubts"}
			res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)
			defects := report.Join(nil, res).Summary().Targets[0].Defects
			if c.headline == "" {
				if len(defects) > 0 || res.Footer.Counts[conformance.Pass] == 0 {
					t.Errorf("%v%s", res.Footer.Counts, headlines(defects))
				}
				return
			}
			if len(defects) != 1 || defects[0].Verdict != conformance.Lax || !regexp.MustCompile(c.headline).MatchString(defects[0].Headline) {
				t.Errorf("want %s:%s", c.headline, headlines(defects))
			}
		})
	}
}

func TestAHeadlineNamesItsDoubtfulFrameAlthoughShrinkingIsCutShort(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := conformance.Config{Target: faulty(t, fault{apply: neverEndsTwin.answering()}), For: 1, Sessions: 200}
		cfg.Selection.Only, cfg.Profile.Deadlines.Case = []string{"fuzz/doubts"}, conformance.Duration(3*time.Second)
		defects := report.Join(nil, suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)).Summary().Targets[0].Defects
		if len(defects) != 1 || !strings.Contains(defects[0].Headline, "a SUBSCRIBE has the id of an open subscription") {
			t.Error(headlines(defects))
		}
	})
}

func TestAHeartBeatOfASessionReachesTheBroker(t *testing.T) {
	t.Parallel()
	losesBehindBeat := fault{apply: func(_ *link, f *passing) {
		if f.is("SEND") && f.eols != "" {
			f.set("destination", "/topic/nobody")
		}
	}}
	for beat, want := range map[string]conformance.Verdict{"": conformance.Pass, `c0 > raw "\n"`: conformance.Fail} {
		virtual.Run(t, string(want), func(t *testing.T) {
			if got := playScenario(t, "model\n"+beat+"\nc0 > SEND destination:{queue}\n", losesBehindBeat); got.Verdict != want {
				t.Error(suitetest.Told(got))
			}
		})
	}
}

func TestAUsersFileIsPlayedOnTheModel(t *testing.T) {
	t.Parallel()
	const text = `model
c1 > SUBSCRIBE id:orders destination:{queue} ack:client
c0 > SEND destination:{queue} times 2
c1 > ACK 2
c1 > DISCONNECT
c1 > SUBSCRIBE id:orders destination:{queue}
`
	for want, faults := range map[conformance.Verdict][]fault{conformance.Pass: nil, conformance.Fail: {{apply: ignoring("ACK")}}} {
		virtual.Run(t, string(want), func(t *testing.T) {
			if got := playScenario(t, text, faults...); got.Verdict != want {
				t.Error(suitetest.Told(got))
			}
		})
	}
	file := filepath.Join(t.TempDir(), "mine.stomp")
	if err := os.WriteFile(file, []byte(text+"c0 > COMMIT transaction:never\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := WithScenarios(file); err == nil || !strings.Contains(err.Error(), "mine.stomp:7") {
		t.Errorf("a COMMIT of no transaction: %v", err)
	}
	if err := os.WriteFile(file, []byte("model\n"+`c0 > raw "\n"`), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := WithScenarios(file); err == nil || !strings.Contains(err.Error(), "sends no frame") {
		t.Errorf("only a heart-beat: %v", err)
	}
}

// A later session gets the same queue, and would take the marker for a changed message of its own.
func TestASessionTakesItsMarkerOutOfAQueue(t *testing.T) {
	t.Parallel()
	virtual.Run(t, "unacknowledged", func(t *testing.T) {
		var cameAgain atomic.Bool
		watching := func(_ *link, f *passing) {
			if f.is("MESSAGE") && f.Get("subscription") == "rest-0" && f.Get("redelivered") == "true" {
				cameAgain.Store(true)
			}
		}
		got := playScenario(t, "model\nc0 > SUBSCRIBE id:s destination:{queue} ack:client\n", fault{apply: watching})
		if got.Verdict != conformance.Pass || !cameAgain.Load() {
			t.Errorf("the marker came again: %v\n%s", cameAgain.Load(), suitetest.Told(got))
		}
	})
}
