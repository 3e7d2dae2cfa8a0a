package driver

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
)

// The dialects that cases run under.
var (
	BothDialects = []string{"seed", "later"}
	SeedOnly     = []string{"seed"}
	LaterOnly    = []string{"later"}
)

// StartOfTime is the virtual wall clock of every case until it sets its own: thirteen digits, as today's
// milliseconds have, so that sizes do not change while it advances.
const StartOfTime = 1_700_000_000_000

// T is what a case of a bus works with: the T of the runner, and buses behind the adapter.
type T struct {
	*conformance.T
	Hello adapter.Greeting
}

// Run makes a case of what is written against T.
var Run = conformance.With(func(t *conformance.T) *T {
	b := NewT(t)
	// A bus whose clock cannot be set stamps wall time, of thirteen digits too.
	if _, none := b.Hello.Options[Clock]; !none && slices.Contains(b.Hello.Roles, "bus") {
		b.Clock(StartOfTime)
	}
	return b
})

// NewT starts the adapter and greets it.
func NewT(t *conformance.T) *T { return &T{T: t, Hello: t.Greet("eventbus", Options())} }

// Clock sets the virtual wall clock that stamps events, in ms since the epoch.
func (b *T) Clock(now int64) { b.MustAsk("clock", ClockRequest{now}, nil) }

// Diagnostics returns what the target told besides its frames since this was last asked.
func (b *T) Diagnostics() Diagnostics {
	var d Diagnostics
	b.MustAsk("diagnostics", nil, &d)
	return d
}

// Sized returns how often the payload of a Counting event was serialised since this was last asked.
func (b *T) Sized() int {
	var r CountReply
	b.MustAsk("sized", nil, &r)
	return r.Count
}

// Sees breaks law unless the items are those that want tells in the notation of Items.String, as in
// "ring_evicted 3..5 replay_complete parked".
func (b *T) Sees(law, reason string, got Items, want string) bool {
	seen := strings.Join(Tokens(got.String()), " ")
	return b.Check(seen == strings.Join(Tokens(want), " "), law, reason, want, got.String())
}

// Same breaks law unless the JSON texts are the same value.
func (b *T) Same(law, reason, want string, got json.RawMessage) bool {
	shown := string(got)
	if got == nil {
		shown = "absent"
	}
	return b.Check(got != nil && SameJSON([]byte(want), got), law, reason, want, shown)
}

// Exactly breaks law unless the whole frame is the same JSON value as want.
func (b *T) Exactly(law, reason string, f *Frame, want string) bool {
	if f == nil {
		return b.Check(false, law, reason, want, "no frame")
	}
	return b.Same(law, reason, want, f.Raw)
}

// Data breaks law unless the data of the frame is the same JSON value as want.
func (b *T) Data(law, reason string, f *Frame, want string) bool {
	if f == nil {
		return b.Check(false, law, reason, want, "no frame")
	}
	return b.Same(law, reason, want, f.Data())
}

// Numbers breaks law unless data has these whole numbers, given as name and value in turn.
func (b *T) Numbers(law, reason string, f *Frame, pairs ...any) bool {
	var want, seen []string
	for i := 0; i+1 < len(pairs); i += 2 {
		name := fmt.Sprint(pairs[i])
		want = append(want, fmt.Sprintf("%s %v", name, pairs[i+1]))
		value := "absent"
		if f != nil && f.DataHas(name) {
			value = string(f.DataGet(name))
		}
		seen = append(seen, name+" "+value)
	}
	return b.Check(strings.Join(want, ", ") == strings.Join(seen, ", "), law, reason, strings.Join(want, ", "), strings.Join(seen, ", "))
}

// The returns the only frame of a type among the items; any other number of them breaks law and ends the case.
func (b *T) The(law, reason string, got Items, kind string) *Frame {
	found := got.Of(kind)
	if !b.Check(len(found) == 1, law, reason, "one "+kind, fmt.Sprintf("%d: %s", len(found), got)) {
		b.Stop()
	}
	return found[0]
}

// frames parses what a reply holds.
func (b *T) frames(raw []json.RawMessage) []*Frame {
	out := make([]*Frame, 0, len(raw))
	for _, r := range raw {
		f, err := ParseFrame(r)
		if err != nil {
			b.Inconclusive("%v", err)
		}
		out = append(out, f)
	}
	return out
}
