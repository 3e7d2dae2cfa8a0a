package generator

import (
	"slices"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// Bounds of one session, whatever a file says.
const (
	// MostMessages are sent, and arrive if each subscription gets each.
	MostMessages = 1100
	largestBody  = 4<<20 + 1
	mostBytes    = 24 << 20 // of the bodies that arrive
	mostOpen     = 130      // subscriptions or transactions of one step
	mostChurn    = 32
	mostVisitors = 24
	longestPause = 60 // seconds
)

// Few is how many steps of a kind any session has.
const Few = 3

// A session of more than Long steps takes seconds.
const Long = 40

// InFlight is how many SENDs come right before the visitors leave amid them, and right after.
const InFlight = 8

// A Load is what a session asks of a broker.
type Load struct {
	messages, bytes int
	copies          int // the subscriptions that each get a copy
	visitors        int // that have not left
	flooded         bool
}

// LoadOf returns that of a session.
func LoadOf(steps []Step) (l Load) {
	for _, st := range steps {
		l.count(st)
	}
	return l
}

func (l *Load) count(st Step) {
	switch times := st.Again + 1; {
	case session.IsVisit(st):
		l.visitors += times
	case st.Of == scenario.Visitors:
		l.visitors, l.flooded = 0, l.flooded || session.Floods(st)
		if st.Unordered {
			l.messages += 2 * InFlight
		}
	case st.Sends("SEND"):
		l.messages, l.bytes = l.messages+times, l.bytes+times*session.Size(st)
	case st.Sends("SUBSCRIBE") && (times > 1 || session.IsTopic(session.Destination(st))):
		l.copies += times
	}
}

// Heavy reports whether dozens of such sessions at once would exhaust the memory of a sound broker.
func (l Load) Heavy() bool { return l.bytes*max(1, l.copies) > 2<<20 || l.flooded }

// Cheap reports whether a session is worth mutating. Coverage favours long and heavy ones, whose offspring would take over the search.
func Cheap(steps []Step) bool {
	l := LoadOf(steps)
	return len(steps) < 32 && l.messages*max(1, l.copies) <= 140 && l.bytes <= 128<<10 && !l.flooded
}

func (l Load) hasRoomFor(st Step) bool {
	if st.Again >= MostMessages || session.Size(st) > largestBody || !st.Sends("SEND") && st.Again >= mostOpen {
		return false
	}
	l.count(st)
	copies := max(1, l.copies)
	return l.messages*copies <= MostMessages && l.bytes*copies <= mostBytes && l.visitors <= mostVisitors
}

// carries reports whether the version and the target take the texts of a step, and the way in which it is written.
func carries(a session.Abilities, st Step) bool {
	isSend, users := st.Sends("SEND"), 0
	for _, h := range st.Frame.Headers {
		switch {
		case isSend && session.IsUsers(h):
			if users++; !carriesHeader(a, h) {
				return false
			}
		case !slices.Contains(kindOf(st).headers, h.Name.String()) || !carriesOwnHeader(a, st, h):
			return false
		}
	}
	const others = 4 // a tag, content-type, receipt and transaction
	if a.MaxHeaders > 0 && users > max(0, a.MaxHeaders-others) || !a.Frames(st.Packing.Framing) {
		return false
	}
	text, size := session.Body(st)
	return st.Frame.Body == nil || session.IsRaw(st) || isSend && hasOnlyNames(st.Frame.Body) && (a.Binary || codec.IsText(text)) && (a.MaxBody == 0 || size <= a.MaxBody)
}

// carriesHeader takes a header with a meaning only if that gives a broker no reason to lose the message. Shrinking could otherwise turn a
// distant expiry into a past one.
func carriesHeader(a session.Abilities, h scenario.Header) bool {
	name, value := session.LiteralOf(h.Name), session.LiteralOf(h.Value)
	switch {
	case h.Absent || name == "" || !hasOnlyNames(h.Name, scenario.NameOwn) || !hasOnlyNames(h.Value):
		return false
	case session.IsReserved(h) && !words.WellFormed(words.Header{Name: name, Value: value}):
		return false
	case value == "" && a.Version == "1.0", a.MaxHeader > 0 && len(name)+len(value) > a.MaxHeader:
		return false
	}
	return codec.Carries(a.Version, name) && codec.Carries(a.Version, value)
}

func carriesOwnHeader(a session.Abilities, st Step, h scenario.Header) bool {
	name, literal := h.Name.String(), session.LiteralOf(h.Value)
	switch {
	case name == "content-length" || h.Absent:
		return name == "content-length" && h.Absent
	case name == "destination":
		place := session.Destination(st)
		known := slices.Contains([]string{session.Queue, session.Topic, scenario.NameNested}, scenario.KindOf(place))
		return known && h.Value.String() == "{"+place+"}"+literal && traits.IsSuffix(session.Suffix(st))
	}
	return hasOnlyNames(h.Value, namesInValue[name]...) && codec.Carries(a.Version, literal)
}

var namesInValue = map[string][]string{"receipt": {scenario.NameAgain, scenario.NameAlways}, session.TagHeader: {scenario.NameEach}}

func hasOnlyNames(t scenario.Text, names ...string) bool {
	return !slices.ContainsFunc(t, func(p scenario.Part) bool { return p.Name != "" && !slices.Contains(names, p.Name) })
}
