package driver

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// The dialects that cases run under.
var (
	AllDialects  = []string{"seed", "later", "bounded"}
	SeedOnly     = []string{"seed"}
	SinceLater   = []string{"later", "bounded"}
	SinceBounded = []string{"bounded"}
)

// Original names the newest release from which laws were taken.
var Original = suitedef.Original{Package: "@qwen-code/qwen-code", Release: "0.35.1"}

// StartOfTime is the virtual wall clock of every case until it sets its own: thirteen digits, as today's
// milliseconds have, so that sizes do not change while it advances.
const StartOfTime = 1_700_000_000_000

// T is what a case of a bus works with: the T of the runner, and buses behind the adapter.
type T struct {
	*conformance.T
	Hello adapter.Greeting

	buses   *int                                         // made so far; the case has the adapter to itself
	symptom conformance.Symptom                          // of its findings; zero: that of their law
	detail  *Detail                                      // see About
	catch   func(op string, thrown *adapter.TargetError) // see Catching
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
func NewT(t *conformance.T) *T {
	return &T{T: t, Hello: t.Greet("eventbus", Options()), buses: new(int)}
}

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

// As returns a T whose findings have a symptom other than that of their law.
func (b *T) As(s conformance.Symptom) *T {
	named := *b
	named.symptom = s
	return &named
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
	if wanted, err := ParseFrame([]byte(want)); err == nil {
		want = b.compared(wanted).String()
	}
	return b.Same(law, reason, want, b.compared(f).Raw)
}

// Data breaks law unless the data of the frame is the same JSON value as want.
func (b *T) Data(law, reason string, f *Frame, want string) bool {
	if f == nil {
		return b.Check(false, law, reason, want, "no frame")
	}
	wanted := &Frame{parsed: maps.Clone(f.fields())}
	wanted.parsed["data"] = json.RawMessage(want)
	return b.Same(law, reason, string(b.compared(wanted).Data()), b.compared(f).Data())
}

// Numbers breaks law unless data has these whole numbers, given as name and value in turn.
func (b *T) Numbers(law, reason string, f *Frame, pairs ...any) bool {
	var want, seen []string
	for i := 0; i+1 < len(pairs); i += 2 {
		name := fmt.Sprint(pairs[i])
		if !b.Compares(f, name) {
			continue
		}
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
	if len(found) == 0 {
		b = b.showing(law, []string{kind, got.State}, []string{got.State})
	}
	if !b.Check(len(found) == 1, law, reason, "one "+kind, fmt.Sprintf("%d: %s", len(found), got)) {
		b.Stop()
	}
	return found[0]
}

// frames parses what a reply holds.
func (b *T) frames(raw []json.RawMessage) []*Frame {
	out := make([]*Frame, 0, len(raw))
	for _, r := range raw {
		f, err := unparsedFrame(r)
		if err != nil {
			b.Inconclusive("%v", err)
		}
		out = append(out, f)
	}
	return out
}
