package check

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// CheckFrame is Check of a received frame, or of its header of that name.
func (s *T) CheckFrame(f *wire.Frame, header string, ok bool, law, reason, expected, seen string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen}
	if !ok {
		b.Symptom = s.WhatIsWrong(f, header)
	}
	return s.Expect(ok, b)
}

// CheckHeader breaks law unless a received frame's header has that value; the case goes on.
func (s *T) CheckHeader(f *wire.Frame, law, reason, name, want string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: wire.Quoted(want, 200), Seen: wire.Quoted(f.Get(name), 200)}
	if f.Get(name) != want {
		b.Symptom = s.WrongHeader(f, name, want)
	}
	return s.Expect(f.Get(name) == want, b)
}

// WrongHeader returns the symptom of a received header that does not have that value.
func (s *T) WrongHeader(f *wire.Frame, name, want string) conformance.Symptom {
	if slices.Contains(validity.ServerHeaders, name) {
		return s.WhatIsWrong(f, name)
	}
	return cmp.Or(s.WhatIsWrong(f, name), monitor.CompareHeader(wire.Header{Name: name, Value: want}, f, s.Version()))
}

// CheckBody is CheckHeader of the body.
func (s *T) CheckBody(f *wire.Frame, law, reason, want string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: wire.Quoted(want, 200), Seen: wire.Quoted(string(f.Body), 200)}
	if string(f.Body) != want {
		b.Symptom = cmp.Or(s.WhatIsWrong(f, ""), monitor.CompareBody(want, string(f.Body)))
	}
	return s.Expect(string(f.Body) == want, b)
}

// CheckEqual breaks law unless seen is expected; the case goes on. Both may hold any octets.
func (s *T) CheckEqual(law, reason, expected, seen string) bool {
	show := func(v string) string { return `"` + conformance.EscapeMax([]byte(v), 200) + `"` }
	return s.Check(expected == seen, law, reason, show(expected), show(seen))
}

// RecordAnswer records a choice of the target by its kind alone, so that two targets can be compared, and
// notes the answer itself, which is full of names made for this run.
func (s *T) RecordAnswer(law, reason string, o wire.Reply) {
	s.Chose(law, reason, o.Kind())
	s.Note("answer", "%s", o)
}

// Tolerated records that a target took what the grammar excludes although no text says that a receiver
// must refuse it: a looseness of anybody else, and a break on the reference, which takes nothing of the
// sort.
func (s *T) Tolerated(b conformance.Break) {
	if s.Target().Reference() {
		s.Broken(b)
		return
	}
	s.Loose(b)
}
