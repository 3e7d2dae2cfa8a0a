package monitor

import (
	"encoding/json"
	"html"
	"maps"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// Reasons that the server suite gives too.
const (
	ReasonOrder  = "a subscriber gets every event once, in order"
	ReasonResume = "a resumed stream brings exactly the events after Last-Event-ID"
)

// A Ledger compares each delivery with its publication.
type Ledger struct {
	// Numbers returns the publications whose marks are in the data of an event.
	Numbers func(data string) []int
	// Decode, if not nil, undoes an encoding of the data.
	Decode func(data string) string
	// Bare says that the data of an event is the published text and nothing else.
	Bare bool
	// Several says that one publication makes several events.
	Several bool
	// Unordered says that the order of deliveries is not judged.
	Unordered bool
	// Unconfirmed, if not nil, reports whether the request for a publication was not seen to work. The server may still carry it out after
	// later ones, so it has no place in their order.
	Unconfirmed func(n int) bool

	published map[int]traffic.Publication
	newest    int
}

// Keep has the monitor compare deliveries with what l is told.
func (m *Monitor) Keep(l *Ledger) *Ledger {
	l.published, m.ledger = map[int]traffic.Publication{}, l
	return l
}

// Published records publication n.
func (l *Ledger) Published(n int, p traffic.Publication) {
	l.published[n], l.newest = p, max(l.newest, n)
}

// A view is what one stream has delivered of each publication.
type view struct {
	*Stream
	of    map[int][]ssestream.StreamEvent // only of those that it has delivered whole; an unmarked one may have no event
	order []int                           // with a repeat for each event that equals an earlier one
}

func (l *Ledger) view(s *Stream) view {
	v := view{Stream: s, of: map[int][]ssestream.StreamEvent{}}
	var between []ssestream.StreamEvent
	previous, kind := 0, ""
	for _, e := range s.events {
		if l.Decode != nil {
			e.Data = l.Decode(e.Data)
		}
		numbers := l.Numbers(e.Data)
		if numbers == nil && e.Type == kind {
			between = append(between, e)
		}
		for _, n := range numbers {
			if previous > 0 && n == previous+2 && l.published[n-1].Unmarked {
				v.of[n-1] = between
			}
			same := func(old ssestream.StreamEvent) bool {
				return old.Data == e.Data && old.Type == e.Type && (!l.Several || old.LastEventID == e.LastEventID)
			}
			if v.of[n] == nil || slices.ContainsFunc(v.of[n], same) {
				v.order = append(v.order, n)
			}
			v.of[n], previous, kind, between = append(v.of[n], e), n, e.Type, nil
		}
	}
	l.findElsewhere(v)
	// A stream may begin or end among the events of one publication.
	if len(v.order) > 0 {
		delete(v.of, slices.Min(v.order))
		delete(v.of, slices.Max(v.order))
	}
	return v
}

// findElsewhere looks for the unmarked publications that were not in their place. A server may have put one into an event with others, or
// have let a later one overtake it.
func (l *Ledger) findElsewhere(v view) {
	inOrder := slices.IsSorted(v.order)
	for n, events := range v.of {
		p := l.published[n]
		holds := func(e ssestream.StreamEvent) bool { return l.isText(e.Data, traffic.Normalise(p.Text)) }
		if !p.Unmarked || slices.ContainsFunc(events, holds) {
			continue
		}
		for _, e := range v.events {
			if l.Decode != nil {
				e.Data = l.Decode(e.Data)
			}
			marks := len(l.Numbers(e.Data))
			elsewhere := marks == 0 && (l.Unordered || !inOrder || len(events) == 0)
			if (elsewhere || marks > 1) && holds(e) {
				v.of[n] = []ssestream.StreamEvent{e}
				break
			}
		}
	}
}

// isText reports whether data is an unmarked text, or has it as a whole string: a short value may be part of anything.
func (l *Ledger) isText(data, text string) bool {
	if l.Bare {
		return data == text
	}
	return slices.Contains(jsonStrings(data), text)
}

func (l *Ledger) findings(streams []*Stream) (all []Finding) {
	var views []view
	for _, s := range streams {
		v := l.view(s)
		views = append(views, v)
		if f, found := l.disorder(v); found {
			all = append(all, f)
		}
	}
	// Marked texts go first: if one of them is changed, the fault does not need the value to stand alone.
	for _, unmarked := range []bool{false, true} {
		for _, n := range slices.Sorted(maps.Keys(l.published)) {
			if l.published[n].Unmarked == unmarked {
				all = append(all, l.changes(n, views)...)
			}
		}
	}
	return all
}

// disorder finds events that came twice or out of order. Whether one is lost depends on more than the stream shows.
func (l *Ledger) disorder(v view) (f Finding, found bool) {
	// What was published while the stream was being opened may come from both a history and the live feed.
	got := slices.DeleteFunc(slices.Clone(v.order), func(n int) bool { return n <= v.publishedBefore })
	got = l.judgedOrder(got)
	want := slices.Compact(slices.Sorted(slices.Values(got)))
	if slices.Equal(want, got) {
		return f, false
	}
	i := 0
	for i < len(want) && want[i] == got[i] {
		i++
	}
	b := conformance.Break{Law: LawDelivery, Reason: ReasonOrder, Expected: traffic.Spans(want), Seen: traffic.Spans(got), Symptom: eventdiff.Compare(Numbered(want), Numbered(got))}
	if v.LastEventID != "" {
		b.Symptom = eventdiff.Resumed(nil, nil, Numbered(want), Numbered(got))
	}
	return v.finding(b, got[i]), true
}

// judgedOrder returns the deliveries with those that have no order moved to their places.
func (l *Ledger) judgedOrder(got []int) (judged []int) {
	var free []int
	for _, n := range got {
		if l.Unordered || l.Unconfirmed != nil && l.Unconfirmed(n) {
			free = append(free, n)
		}
	}
	slices.Sort(free)
	rest := free
	for _, n := range got {
		if _, isFree := slices.BinarySearch(free, n); !isFree {
			before, _ := slices.BinarySearch(rest, n)
			judged, rest = append(append(judged, rest[:before]...), n), rest[before:]
		}
	}
	return append(judged, rest...)
}

func (v view) finding(b conformance.Break, n int) Finding {
	return Finding{Stream: v.Stream, Publication: n, Sighting: conformance.Sighting{Break: b, Side: conformance.ServerSide, Conn: v.Conn}}
}

// A field is one part of a publication, and how to see it in an event.
type field struct {
	name, sent string
	of         func(ssestream.StreamEvent) string
	intact     func(got string) bool
}

// changes compares the deliveries of publication n with it, and with each other.
func (l *Ledger) changes(n int, views []view) (all []Finding) {
	p := l.published[n]
	text := traffic.Normalise(p.Text + p.Suffix)
	fields := []field{{eventdiff.Data, text, func(e ssestream.StreamEvent) string { return e.Data }, func(got string) bool {
		if p.Unmarked {
			return l.isText(got, text)
		}
		return got == text || !l.Bare && Holds(got, text)
	}}}
	if p.Type != "" {
		fields = append(fields, field{eventdiff.Type, p.Type, func(e ssestream.StreamEvent) string { return e.Type }, func(got string) bool { return got == p.Type }})
	}
	if p.ID != "" {
		fields = append(fields, field{eventdiff.ID, p.ID, func(e ssestream.StreamEvent) string { return e.LastEventID }, func(got string) bool { return got == p.ID }})
	}
	for _, f := range fields {
		if finding, found := l.change(n, f, views); found {
			all = append(all, finding)
		}
	}
	if finding, found := droppedType(n, views); found && p.Type == "" {
		all = append(all, finding)
	}
	return all
}

func (l *Ledger) change(n int, f field, views []view) (finding Finding, found bool) {
	var right, wrong *view
	for i, v := range views {
		events, delivered := v.of[n]
		switch {
		case !delivered:
		case slices.ContainsFunc(events, func(e ssestream.StreamEvent) bool { return f.intact(f.of(e)) }):
			right = &views[i]
		case wrong == nil && (len(events) <= 1 || !l.published[n].Unmarked):
			wrong = &views[i]
		}
	}
	if wrong == nil {
		return finding, false
	}
	b := conformance.Break{Law: LawData, Reason: "every delivery has the " + f.name + " that was published", Expected: strconv.Quote(excerpt(f.sent, 0))}
	b.Seen, b.Symptom = "no such event, though a later one arrived", eventdiff.Lost()
	var got string
	if events := wrong.of[n]; len(events) > 0 {
		got = f.of(events[0])
		if f.name == eventdiff.Data && !l.Bare {
			got = l.unwrap(n, got)
		}
		at := commonPrefix(f.sent, got)
		b.Expected, b.Seen = strconv.Quote(excerpt(f.sent, at)), strconv.Quote(excerpt(got, at))
		b.Symptom = changed(f.name, f.sent, got)
	}
	switch {
	case right != nil:
		b.Symptom = onPath(b.Symptom, *right, *wrong)
	case f.name == eventdiff.Data && (!l.Bare || got != "" && Escaped(got, f.sent)):
		return finding, false // an application may change a text inside a format of its own
	case f.name != eventdiff.Data && b.Symptom.Kind != conformance.SymptomRecoded:
		return finding, false // and may keep unusual characters out of these fields
	}
	finding = wrong.finding(b, n)
	// Many libraries take a final line feed for the end of the last line.
	finding.Loose = got != "" && strings.TrimRight(got, "\n") == strings.TrimRight(f.sent, "\n")
	return finding, true
}

func changed(name, sent, got string) conformance.Symptom {
	if name == eventdiff.Type && got == "message" {
		got = ""
	}
	if s := eventdiff.Value(name, sent, got); s.Kind != "" {
		return s
	}
	return loses(conformance.SymptomChanged, name, "Changes the "+name)
}

// droppedType finds a type that the server has chosen itself, and that one path loses. Another type may mark a replay on purpose.
func droppedType(n int, views []view) (finding Finding, found bool) {
	untyped := func(v view) bool { return len(v.of[n]) == 1 && v.of[n][0].Type == "message" }
	right := slices.IndexFunc(views, func(v view) bool { return len(v.of[n]) == 1 && !untyped(v) && v.LastEventID == "" })
	wrong := slices.IndexFunc(views, func(v view) bool { return untyped(v) && v.LastEventID != "" })
	if right < 0 || wrong < 0 {
		return finding, false
	}
	kind := views[right].of[n][0].Type
	return views[wrong].finding(conformance.Break{
		Law: LawData, Reason: "a replayed event keeps its type", Expected: strconv.Quote(kind), Seen: "no event field",
		Symptom: onPath(changed(eventdiff.Type, kind, ""), views[right], views[wrong]),
	}, n), true
}

// onPath names the path on which a publication was changed, although it is intact on another.
func onPath(s conformance.Symptom, right, wrong view) conformance.Symptom {
	place := eventdiff.ForOneOfSeveral
	switch {
	case wrong.LastEventID != "" && right.LastEventID == "":
		place = eventdiff.OnResumedStream
	case wrong.LastEventID == "" && right.LastEventID != "":
		place = eventdiff.OnlyLive
	}
	s = eventdiff.At(place, s)
	s.When, s.Cause = "", pathCause+place.String()
	return s
}

// pathCause begins the cause of a change on one path. Other changes may have a cause too, such as trimming.
const pathCause = "changes "

// OnOnePath reports whether a symptom of a ledger is that of a change which other deliveries do not have.
func OnOnePath(s conformance.Symptom) bool { return strings.HasPrefix(s.Cause, pathCause) }

// unwrap returns the string of an application's JSON that holds the mark of a publication, or else the data.
func (l *Ledger) unwrap(n int, data string) string {
	for _, s := range slices.Backward(jsonStrings(data)) {
		if slices.Contains(l.Numbers(s), n) {
			return traffic.Normalise(s)
		}
	}
	return data
}

func commonPrefix(a, b string) (n int) {
	for n < min(len(a), len(b)) && a[n] == b[n] {
		n++
	}
	return n
}

// jsonStrings returns the strings of a JSON document, each followed by those of a document inside it.
func jsonStrings(data string) (all []string) {
	for d := json.NewDecoder(strings.NewReader(data)); ; {
		token, err := d.Token()
		if err != nil {
			return all
		}
		if s, ok := token.(string); ok {
			all = append(append(all, s), jsonStrings(s)...)
		}
	}
}

// Holds reports whether data contains a text, as it is or in a JSON string at any depth.
func Holds(data, text string) bool {
	contains := func(s string) bool { return strings.Contains(s, text) || strings.Contains(traffic.Normalise(s), text) }
	return contains(data) || slices.ContainsFunc(jsonStrings(data), contains)
}

// Decoded returns the strings of data that is JSON, one behind the other, and any other data as it is.
func Decoded(data string) string {
	if !json.Valid([]byte(data)) || !strings.Contains(data, `"`) {
		return data
	}
	return strings.Join(jsonStrings(data), "")
}

// Escaped reports whether data is a text as HTML, JSON or a URL escapes it.
func Escaped(data, text string) bool {
	if unescaped, err := url.QueryUnescape(data); err == nil && traffic.Normalise(unescaped) == text {
		return true
	}
	return !Holds(data, text) && (Holds(html.UnescapeString(data), text) || Holds(`"`+data+`"`, text))
}

// Numbered returns events that stand for the publications with these numbers.
func Numbered(numbers []int) (all []eventdiff.Event) {
	for _, n := range numbers {
		all = append(all, eventdiff.Event{Data: strconv.Itoa(n)})
	}
	return all
}
