package oracle

import "testing"

func TestMessagesOfOneNackComeAgainAlike(t *testing.T) {
	nack := func(k *talk) {
		k.settle(0, "NACK", "m2", "receipt", "n")
		k.get(0, receipt("n"))
	}
	namedAlone := func(k *talk) {
		nack(k)
		k.get(0, messageFor("s", "m2"))
	}
	for name, tc := range map[string]struct {
		mode string
		talk func(k *talk)
		owed string // the message; empty for a legal broker
	}{
		"the named one alone comes again": {"client", namedAlone, "m1"},
		"the earlier one alone outlasts its consumer": {"client", func(k *talk) {
			nack(k)
			k.Dropped(0)
			k.get(1, messageFor("all", "m1"))
		}, "m2"},
		"both are discarded": {"client", nack, ""},
		"both come again": {"client", func(k *talk) {
			namedAlone(k)
			k.get(1, messageFor("all", "m1"))
		}, ""},
		"the NACK is individual": {"client-individual", namedAlone, ""},
		"the NACK is not confirmed": {"client", func(k *talk) {
			k.settle(0, "NACK", "m2")
			k.get(0, messageFor("s", "m2"))
		}, ""},
		"the consumer may have no room": {"client", func(k *talk) {
			namedAlone(k)
			k.deliver(0, "s", queueA, "m3")
		}, ""},
		"another consumer may have taken it along": {"client", func(k *talk) {
			k.subscribe(0, "other", queueA, "auto")
			namedAlone(k)
			k.Dropped(0)
		}, ""},
	} {
		t.Run(name, func(t *testing.T) {
			k := newTalk(t, "1.2")
			k.subscribe(0, "s", queueA, tc.mode)
			k.deliver(0, "s", queueA, "m1")
			k.deliver(0, "s", queueA, "m2")
			k.subscribe(1, "all", queueA, "auto")
			tc.talk(k)
			if k.Found != nil {
				t.Fatalf("a frame was not allowed: %+v", k.Found)
			}
			k.DemandReturns()
			switch d := k.Unmet(); {
			case tc.owed == "" && d != nil:
				t.Errorf("a legal broker owes %+v", d)
			case tc.owed != "" && (d == nil || d.Key != tc.owed || d.Law != "STOMP-NACK-002"):
				t.Errorf("want %s owed under STOMP-NACK-002, got %+v", tc.owed, d)
			}
		})
	}
}
