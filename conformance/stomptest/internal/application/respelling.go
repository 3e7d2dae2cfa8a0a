package application

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
	"github.com/assay/assay/conformance/stomptest/internal/server/features"
)

// A respelling replaces one spelling of a feature by another.
type respelling struct {
	from, to scenario.Spelling
	// naming is a header that holds the name of a subscription beside the one of the two spellings that has no place for it; may be empty.
	naming string
}

// respellings replace each spelling that the steps use by the others of its feature.
func (e *examiner) respellings(sc *scenario.Scenario) (edits []*edit) {
	for _, from := range e.table {
		for _, to := range e.table {
			if from.Scenario == to.Scenario && from != to && !from.Scenario.Separate && !spellsDestination(*from.Spelling) && !spellsDestination(*to.Spelling) {
				edits = append(edits, e.respelled(sc, from, to)...)
			}
		}
	}
	return edits
}

// respelled returns the edits that put one spelling in the place of another, the plainest first.
func (e *examiner) respelled(sc *scenario.Scenario, from, to *features.Entry) (edits []*edit) {
	namings := []string{""}
	if namesSubscription(*from.Spelling) != namesSubscription(*to.Spelling) {
		namings = append(namings, e.namingHeaders()...)
	}
	for _, naming := range namings {
		if one := (respelling{*from.Spelling, *to.Spelling, naming}).of(sc); one != nil {
			edits = append(edits, one)
		}
	}
	return edits
}

// namingHeaders returns those that name a subscription and need no other header for it, such as x-queue-name.
func (e *examiner) namingHeaders() (names []string) {
	for _, entry := range e.table {
		s := *entry.Spelling
		if own := headersOf(s, "SUBSCRIBE"); len(own) == 1 && namesSubscription(s) && !spellsDestination(s) && headersOf(s, "CONNECT") == nil {
			names = append(names, own[0].Name.String())
		}
	}
	return names
}

func spellsDestination(s scenario.Spelling) bool {
	return slices.ContainsFunc(s.Slots[0], func(f scenario.Frame) bool { return f.Value("destination") != nil || f.Value("ack") != nil })
}

func namesSubscription(s scenario.Spelling) bool {
	return len(s.Slots) > 0 && slices.ContainsFunc(headersOf(s, "SUBSCRIBE"), func(h scenario.Header) bool { return isName(h.Value) })
}

func headersOf(s scenario.Spelling, command string) []scenario.Header {
	return s.Headers(scenario.Frame{Command: command, Slot: 1})
}

// uses reports whether a frame has all that a spelling puts into its command, with values that ask for something.
func uses(f scenario.Frame, s scenario.Spelling) bool {
	headers := headersOf(s, f.Command)
	return headers != nil && !slices.ContainsFunc(headers, func(h scenario.Header) bool {
		name := h.Name.String()
		return f.Value(name) == nil || usage.IsInert(name, f.Get(name)) && f.Get(name) != h.Value.String()
	})
}

func connects(st scenario.Step) bool { return st.Sends("CONNECT", "STOMP") }

// of returns nil if no frame can be respelled. A frame stays as it is if the new spelling cannot say one of its values.
func (r respelling) of(sc *scenario.Scenario) *edit {
	names := map[string]scenario.Text{} // of the subscription, by connection
	destinations := map[string]bool{}
	for _, st := range sc.Steps {
		if _, ok := r.translated(st.Frame, nil); ok && !connects(st) && !st.Sends("UNSUBSCRIBE") {
			names[st.Of], destinations[st.Frame.Get("destination")] = r.nameIn(st.Frame), true
		}
	}
	clients := map[string]scenario.Text{} // their names, by connection
	e := newEdit(sc, func(st *scenario.Step) {
		if connects(*st) {
			clients[st.Of] = nameAmong(st.Frame, r.from)
			r.introduce(&st.Frame, names[st.Of])
			return
		}
		if f, ok := r.translated(st.Frame, clients[st.Of]); ok {
			st.Frame = f
		} else if destinations[st.Frame.Get("destination")] {
			r.declare(&st.Frame)
		}
	})
	if e == nil {
		return nil
	}
	if left := r.valuesLeft(sc); left != nil {
		e.words += ", but not for " + english.OxfordWordSeries(left, "or")
	}
	e.respelling = &r
	return e
}

// introduce adds to a CONNECT what the new spelling needs there for a subscription of that name; nothing if name is nil.
func (r respelling) introduce(connect *scenario.Frame, name scenario.Text) {
	for _, h := range headersOf(r.to, connect.Command) {
		switch header := h.Name.String(); {
		case name == nil || connect.Value(header) != nil:
		case isName(h.Value):
			connect.Set(header, name)
		default:
			connect.Set(header, h.Value)
		}
	}
}

// declare adds what the new spelling has in both SEND and SUBSCRIBE. That declares the queue, and has to be in every frame about it.
func (r respelling) declare(f *scenario.Frame) {
	for _, h := range headersOf(r.to, f.Command) {
		if slices.ContainsFunc(headersOf(r.to, "SEND"), sameAs(h)) && slices.ContainsFunc(headersOf(r.to, "SUBSCRIBE"), sameAs(h)) {
			value, _ := r.carriedOver(h, *f)
			f.Set(h.Name.String(), value)
		}
	}
}

// translated returns a frame in the new spelling. ok is false if the frame does not use the old one, or would lose a value. client is the
// name that its connection has in the old spelling, if any.
func (r respelling) translated(old scenario.Frame, client scenario.Text) (f scenario.Frame, ok bool) {
	if !uses(old, r.from) {
		return old, false
	}
	f, examples := old, headersOf(r.from, old.Command)
	f.Headers = slices.DeleteFunc(slices.Clone(old.Headers), func(h scenario.Header) bool { return slices.ContainsFunc(examples, named(h.Name.String())) })
	carried := map[string]bool{}
	for _, h := range headersOf(r.to, old.Command) {
		value, source := r.carriedOver(h, old)
		f.Set(h.Name.String(), value)
		carried[source] = true
	}
	if name := nameAmong(old, r.from); name != nil && r.naming != "" && f.Value(r.naming) == nil {
		// Two clients may each have a subscription of one name.
		if client != nil {
			name = slices.Concat(client, scenario.Literal("."), name)
		}
		f.Set(r.naming, name)
	}
	// Whether a name may go is for a second client to show.
	isLost := func(o scenario.Header) bool {
		return !carried[o.Name.String()] && old.Get(o.Name.String()) != o.Value.String() && !isName(o.Value)
	}
	return f, !slices.ContainsFunc(examples, isLost) && (headersOf(r.to, f.Command) == nil || uses(f, r.to))
}

// valuesLeft returns a few headers of the old spelling that stay as they are, although the edit replaces others of their name.
func (r respelling) valuesLeft(sc *scenario.Scenario) (left []string) {
	const most = 3
	for _, st := range sc.WithRealNames().Steps {
		if _, ok := r.translated(st.Frame, nil); ok || st.Do != scenario.Send || connects(st) {
			continue
		}
		for _, h := range st.Frame.Headers {
			is := named(h.Name.String())
			isReplaced := slices.ContainsFunc(headersOf(r.from, st.Frame.Command), is) && !slices.ContainsFunc(headersOf(r.to, st.Frame.Command), is)
			if isReplaced && !h.Absent && !slices.Contains(left, h.String()) {
				left = append(left, h.String())
			}
		}
	}
	if len(left) > most {
		return append(left[:most], "the like")
	}
	return left
}

func named(name string) func(scenario.Header) bool {
	return func(h scenario.Header) bool { return h.Name.String() == name }
}

func sameAs(h scenario.Header) func(scenario.Header) bool {
	return func(other scenario.Header) bool { return other.String() == h.String() }
}

func isName(t scenario.Text) bool {
	return strings.HasPrefix(t.String(), "{unique") || t.String() == "{name}"
}

// nameAmong returns the value of a frame where a spelling has a name; nil if there is none.
func nameAmong(f scenario.Frame, s scenario.Spelling) scenario.Text {
	for _, h := range headersOf(s, f.Command) {
		if isName(h.Value) {
			return f.Value(h.Name.String())
		}
	}
	return nil
}

// nameIn returns what a frame calls its subscription, or else makes a name of its id.
func (r respelling) nameIn(f scenario.Frame) scenario.Text {
	if name := nameAmong(f, r.from); name != nil {
		return name
	}
	if name := f.Value(r.naming); r.naming != "" && name != nil {
		return name
	}
	return scenario.Text{{Literal: cmp.Or(f.Get("id"), "name")}, {Name: scenario.Fresh}}
}

// carriedOver returns the application's value for a header of the new spelling, and the old header from which that comes, if it comes
// from one. The examples in the two spellings show how their values correspond.
func (r respelling) carriedOver(h scenario.Header, old scenario.Frame) (value scenario.Text, source string) {
	for _, o := range headersOf(r.from, old.Command) {
		name := o.Name.String()
		// A header that both spellings have passes its value to no other, although their examples may be equal.
		if old.Value(name) == nil || name != h.Name.String() && slices.ContainsFunc(headersOf(r.to, old.Command), named(name)) {
			continue
		}
		if value := converted(old.Value(name), o, h); value != nil {
			return value, name
		}
	}
	if isName(h.Value) {
		return r.nameIn(old), ""
	}
	return h.Value, ""
}

// converted returns the value that is to one example what the given value is to another; nil if there is none.
func converted(value scenario.Text, from, to scenario.Header) scenario.Text {
	oldExample, example, isSameHeader := from.Value.String(), to.Value.String(), from.Name.String() == to.Name.String()
	switch {
	case example == oldExample, isName(to.Value) && isName(from.Value):
		return value
	case isSameHeader && strings.HasSuffix(example, oldExample):
		return slices.Concat(scenario.Literal(strings.TrimSuffix(example, oldExample)), value)
	case isSameHeader && strings.HasSuffix(oldExample, example):
		return scenario.Literal(strings.TrimPrefix(value.String(), strings.TrimSuffix(oldExample, example)))
	}
	// A number in the place of a time from now is a date, or a value with a meaning of its own. No span of time says the same.
	if d, isTime := fromNow(value); isTime && isSameSpan(from.Value, to.Value) {
		return inMilliseconds(d)
	}
	if n, err := strconv.Atoi(value.String()); err == nil && isSameSpan(to.Value, from.Value) {
		return scenario.FromNow(time.Duration(n) * time.Millisecond)
	}
	return nil
}

func fromNow(t scenario.Text) (d time.Duration, isTime bool) {
	return scenario.Offset(strings.Trim(t.String(), "{}"))
}

func inMilliseconds(d time.Duration) scenario.Text {
	return scenario.Literal(strconv.FormatInt(d.Milliseconds(), 10))
}

// isSameSpan reports whether a time from now is that many milliseconds away.
func isSameSpan(due, milliseconds scenario.Text) bool {
	d, isTime := fromNow(due)
	return isTime && inMilliseconds(d).String() == milliseconds.String()
}
