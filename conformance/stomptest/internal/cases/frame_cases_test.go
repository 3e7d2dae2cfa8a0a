package cases

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func TestRefusalOfLeavesTheCommandOut(t *testing.T) {
	unknown := refusalOf("BOGUS", wire.Reply{Error: wire.NewFrame("ERROR", "message", "unknown command BOGUS")})
	if got := refusalOf("NACK", wire.Reply{Error: wire.NewFrame("ERROR", "message", "unknown command NACK")}); got != unknown {
		t.Errorf("the same refusal of two commands differs: %q and %q", unknown, got)
	}
	if got := refusalOf("NACK", wire.Reply{Error: wire.NewFrame("ERROR", "message", "no such message")}); got == unknown {
		t.Errorf("a refusal with a reason of its own reads like one of an unknown command: %q", got)
	}
	if got := refusalOf("NACK", wire.Reply{Ended: conformance.EOF}); got == unknown {
		t.Errorf("an end without ERROR reads like an ERROR: %q", got)
	}
}

func TestTrialWordsWhatCameOfIt(t *testing.T) {
	for _, c := range []struct {
		trial   trial
		seen    string
		refused bool
	}{
		{trial{Answer: wire.Reply{Frame: wire.NewFrame("RECEIPT")}}, "not delivered; the connection goes on", false},
		{trial{Answer: wire.Reply{Error: wire.NewFrame("ERROR", "message", "no")}}, "not delivered; ERROR message:no", true},
		{trial{Answer: wire.Reply{Ended: conformance.EOF}}, "not delivered; connection closed by the target", true},
		{trial{Answer: wire.Reply{Timed: true}, Message: wire.NewFrame("MESSAGE", "x", "1")}, "delivered as MESSAGE x:1; nothing", false},
	} {
		if got := c.trial.Seen(); got != c.seen {
			t.Errorf("seen is %q, want %q", got, c.seen)
		}
		if got := c.trial.Refused(); got != c.refused {
			t.Errorf("%s: refused is %v, want %v", c.seen, got, c.refused)
		}
	}
}
