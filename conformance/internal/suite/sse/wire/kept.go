package wire

import (
	"cmp"
	"fmt"
)

// How many events cases publish that resume behind all of them: one by one, and in a burst.
const (
	KeptFew  = 20
	KeptMany = 256
)

// Kept returns how many events the target keeps for a resumed stream, as far as cases need to know: a ring may be of any size from 1 on
// (EVENTBUS-RING-005). It is what the profile says, else what comes back of a few events or of a burst. A target that does not
// say that it has dropped any counts as one that keeps enough, but silence leaves the number unknown. It gives no verdict.
func (x *Session) Kept() (n int, known bool) {
	w, p := x.T, x.T.HTTP()
	if p.Ring > 0 || !p.Publish.Given() {
		return cmp.Or(p.Ring, KeptMany), true
	}
	if !x.emits() {
		return 0, false
	}
	resumed, err := x.Ask("kept", StreamRequest{After: "0", Query: "maxQueued=2048"})
	if err != nil {
		return 0, false
	}
	defer resumed.Close()
	complete := resumed.Await(OfKind("replay_complete"), w.Timing().Reply) != nil
	for _, e := range resumed.All(OfKind("state_resync_required")) {
		if e.Text("reason") == "ring_evicted" {
			return len(resumed.Numbered()), complete
		}
	}
	// The notice of dropped events would have come before the first replayed one.
	return KeptMany, complete || len(resumed.Numbered()) > 0
}

// emits has the target emit what kept looks for afterwards, and reports whether it came: a burst where a session bears the brunt of
// it, else a few events.
func (x *Session) emits() bool {
	w, p := x.T, x.T.HTTP()
	order, count := p.Publish, 1
	if p.Burst.Given() && p.Open.Given() {
		order, count = p.Burst, KeptMany
	}
	word := w.Unique("k")
	order = x.fill(order, "text", word, "count", fmt.Sprint(count))
	live, err := x.Ask("keeping", StreamRequest{Query: "maxQueued=2048"})
	if err != nil {
		return false
	}
	defer live.Close()
	live.head()
	for n := 0; n < max(count, KeptFew); n += count {
		made, err := w.Try("keep", order)
		if err != nil {
			return false
		}
		made.Read(w.Reply())
		made.Close()
		for range count {
			if live.Await(Containing(word), w.Reply()) == nil {
				return false
			}
		}
	}
	return true
}
