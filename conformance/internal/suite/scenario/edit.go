package scenario

import (
	"slices"
	"strings"
)

// Value returns the first value of a header; nil if the frame has none of that name.
func (f Frame) Value(name string) Text {
	for _, h := range f.Headers {
		if !h.Absent && h.Name.String() == name {
			return h.Value
		}
	}
	return nil
}

// Get is [Frame.Value] with the names in braces.
func (f Frame) Get(name string) string { return f.Value(name).String() }

// Remove takes out the headers of that name.
func (f *Frame) Remove(name string) {
	f.Headers = slices.DeleteFunc(f.Headers, func(h Header) bool { return h.Name.String() == name })
}

// Set gives the first header of that name the value, or adds one.
func (f *Frame) Set(name string, value Text) {
	h := Header{Name: Literal(name), Value: value}
	if i := slices.IndexFunc(f.Headers, func(o Header) bool { return o.Name.String() == name }); i >= 0 {
		f.Headers[i] = h
	} else {
		f.Headers = append(f.Headers, h)
	}
}

// Has reports whether the text has that name.
func (t Text) Has(name string) bool {
	return slices.ContainsFunc(t, func(p Part) bool { return p.Name == name })
}

// Frames returns the frame that the step sends, or the patterns that it expects.
func (st *Step) Frames() []*Frame {
	if st.Do == Send {
		return []*Frame{&st.Frame}
	}
	var frames []*Frame
	for i := range st.Outcomes {
		frames = append(frames, &st.Outcomes[i].Frame)
	}
	return frames
}

// Sends reports whether the step sends a frame with one of those commands.
func (st Step) Sends(commands ...string) bool {
	return st.Do == Send && slices.Contains(commands, st.Frame.Command)
}

// Ends reports whether the step ends its connection without a frame.
func (st Step) Ends() bool {
	return st.Do == Close || st.Do == HangUp || st.Do == Reset || st.Do == Drop
}

// Uses returns the captured frames that the step needs.
func (st Step) Uses() (captures []string) {
	if st.Do == Inspect {
		captures = append(captures, st.Of)
	}
	if st.With != "" {
		captures = append(captures, st.With)
	}
	for _, f := range st.Frames() {
		if f.Settles != "" {
			captures = append(captures, f.Settles)
		}
		parts := slices.Clip(f.Body)
		for _, h := range f.Headers {
			parts = append(parts, h.Value...)
		}
		for _, p := range parts {
			if _, isTime := Offset(p.Name); !isTime && strings.Contains(p.Name, ".") {
				captures = append(captures, p.Name[:strings.IndexByte(p.Name, '.')])
			}
		}
	}
	return captures
}

// Edited returns a copy of the scenario after change has seen each step.
func (sc *Scenario) Edited(change func(*Step)) *Scenario {
	edited := *sc
	edited.Steps = slices.Clone(sc.Steps)
	for i := range edited.Steps {
		st := &edited.Steps[i]
		st.Or, st.Outcomes = slices.Clone(st.Or), slices.Clone(st.Outcomes)
		for _, f := range st.Frames() {
			f.Headers = slices.Clone(f.Headers)
		}
		change(st)
	}
	return &edited
}

// Without returns a copy of the scenario that lacks some steps, and those that need a frame which these have captured.
func (sc *Scenario) Without(drop func(Step) bool) *Scenario {
	less, lost := *sc, map[string]bool{}
	less.Steps = nil
	for _, st := range sc.Steps {
		dropped := drop(st) || slices.ContainsFunc(st.Uses(), func(capture string) bool { return lost[capture] })
		if lost[st.Capture] = dropped; !dropped {
			less.Steps = append(less.Steps, st)
		}
	}
	return &less
}

// WithRealNames returns a recording with the names that the application has used. A {fresh} that is a whole level of a destination goes
// with the separator behind it, or else with the one before it.
func (sc *Scenario) WithRealNames() *Scenario {
	return sc.Edited(func(st *Step) {
		for _, f := range st.Frames() {
			for i, h := range f.Headers {
				f.Headers[i].Value = h.Value.withoutFresh()
			}
		}
	})
}

func (t Text) withoutFresh() Text {
	const separators = "./"
	at := slices.IndexFunc(t, func(p Part) bool { return p.Name == Fresh })
	if at < 0 {
		return t
	}
	before, after := slices.Clone(t[:at+1]), slices.Clone(t[at+1:])
	before[at].Name = ""
	head, tail := before.String(), after.String()
	switch {
	case head != "" && !strings.ContainsAny(head[len(head)-1:], separators):
	case tail != "" && strings.ContainsAny(tail[:1], separators):
		i := slices.IndexFunc(after, func(p Part) bool { return p.Literal != "" })
		after[i].Literal = after[i].Literal[1:]
	case tail == "" && head != "":
		i := slices.IndexFunc(before, func(p Part) bool { return p.Literal == head })
		if i >= 0 {
			before[i].Literal = head[:len(head)-1]
		}
	}
	return slices.Concat(before, after).withoutFresh()
}
