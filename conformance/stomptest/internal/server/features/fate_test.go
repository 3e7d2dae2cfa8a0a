package features

import (
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/impl/stomp/broker"
)

// caseOf runs one feature on the reference behind a proxy.
func caseOf(t *testing.T, id string, o Options, change edit) conformance.CaseResult {
	t.Helper()
	suite, err := Suite(o)
	if err != nil {
		t.Fatal(err)
	}
	cfg := conformance.Config{Target: serve(t, broker.Limits{}, change)}
	cfg.Selection.Only = []string{FeaturePrefix + id}
	res, err := conformance.Run(virtual.Context(t), suite, cfg)
	if err != nil {
		t.Fatal(err)
	}
	c := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.ID == FeaturePrefix+id })]
	if c.Support == nil {
		t.Fatalf("%s: %s", c.Verdict, c.Reason)
	}
	return c
}

// sharingDeadLetters has the name DLQ stand for the reference's dead-letter queue of the latest tracked message.
func sharingDeadLetters() edit {
	var source atomic.Value
	return func(_ *link, f *wire.Frame) bool {
		switch destination := f.Get("destination"); {
		case f.Command == "SEND" && string(f.Body) == "x":
			source.Store(destination)
		case destination == "DLQ":
			f.Without("destination").With("destination", "/queue/dead-letter"+source.Load().(string))
		}
		return true
	}
}

func refusingSharedQueues(l *link, f *wire.Frame) bool {
	return !slices.Contains(sharedDeadLetters, f.Get("destination")) || l.refuse()
}

func TestAFateSaysOnlyWhatWasSeen(t *testing.T) {
	const gone = "no longer in its queue; "
	expiring := onSend(func(f *wire.Frame) bool { return f.Get("expires") != "" }, (*link).swallow)
	for name, c := range map[string]struct {
		id     string
		looks  bool
		change edit
		want   string
		harm   result.Harm
	}{
		"returned":       {id: "fate-leaving", want: "returned each time, in 32 deliveries"},
		"not looked for": {id: "fate-nack", want: "after 5 deliveries " + gone + "not looked for", harm: result.HarmRemoves},
		"not found": {
			id: "fate-nack", looks: true, want: "after 5 deliveries " + gone + "not found in /queue/ActiveMQ.DLQ, DLQ or ExpiryQueue", harm: result.HarmRemoves,
		},
		"not readable": {
			id: "fate-nack", looks: true, change: refusingSharedQueues,
			want: "after 5 deliveries " + gone + "no dead-letter queue could be read", harm: result.HarmRemoves,
		},
		"moved": {id: "fate-nack", looks: true, change: sharingDeadLetters(), want: "after 5 deliveries moved to DLQ"},
		"NACK is ignored": {
			id: "fate-nack", change: func(l *link, f *wire.Frame) bool { return f.Command != "NACK" || l.swallow(f) },
			want: "after 1 delivery kept for the next consumer",
		},
		"expired": {id: "fate-expiry", change: expiring, want: gone + "not looked for"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			s := caseOf(t, c.id, Options{TestInstance: c.looks}, c.change).Support
			if s.Status != result.SupportObserved || !strings.HasPrefix(s.Detail, c.want) || s.Harm != c.harm {
				t.Errorf("%+v, want %q and the harm %q", s, c.want, c.harm)
			}
			if slices.Contains(s.Added, "dead-letter-source") != (name == "moved") {
				t.Errorf("added: %v", s.Added)
			}
		})
	}
}

func TestTheReferenceHasADeadLetterQueueForEachQueue(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		target, err := conformance.ParseTarget("ref")
		if err != nil {
			t.Fatal(err)
		}
		const id = "feature/fate-nack"
		if got := cells(virtual.Context(t), t, target, Options{}, id)[id]; got != "observed: after 5 deliveries moved to /queue/dead-letter/queue/NAME" {
			t.Error(got)
		}
	})
}

func TestNoSharedDeadLetterQueueIsTouchedByDefault(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		var destinations sync.Map
		target := serve(t, broker.Limits{}, func(_ *link, f *wire.Frame) bool {
			if f.Command == "SUBSCRIBE" || f.Command == "SEND" {
				destinations.Store(f.Get("destination"), true)
			}
			return true
		})
		found := cells(virtual.Context(t), t, target, Options{}, "feature/fate-*", "feature/dead-letter-queue/*")
		if got := found["feature/fate-expiry"]; got != "unsupported: the broker delivers it after its time" || len(found) != len(fates)+1 {
			t.Error(found)
		}
		for destination := range destinations.Range {
			if !strings.Contains(destination.(string), traits.Prefix) {
				t.Errorf("uses %s", destination)
			}
		}
	})
}

func TestTheMarkOfAnOutcomeReachesTheResult(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		c := caseOf(t, "acknowledgement/ack-client", Options{}, redeliveringTwice)
		if got := c.Feature.Harms[c.Support.Detail]; got != result.HarmDuplicates {
			t.Errorf("%q is marked %q", c.Support.Detail, got)
		}
	})
}
