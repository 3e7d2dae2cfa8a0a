package sseproxy

import (
	"cmp"
	"net/http"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// A sample is a stream with one thing that relays get wrong.
type sample struct {
	id     string
	with   circumstance
	raw    bool // needs any events
	script func(f *format) script
}

func fixed(s script) func(*format) script { return func(*format) script { return s } }

// everyCut repeats an event, with a write that ends at each of its bytes for which at reports true.
func everyCut(s script, text string, at func(rest string) bool) func(*format) script {
	return func(f *format) script {
		s, whole := s, s.encode(f.speaker(), event{Text: []string{text}})
		for i := 1; i < len(whole); i++ {
			// The middle of a long line of JSON is all alike, and each cut costs two pauses.
			alike := i > 40 && len(whole)-i > 8 && i%16 != 0 && whole[i] >= ' ' && whole[i] < utf8.RuneSelf
			if at(whole[i:]) && !alike {
				s.Events = append(s.Events, event{Text: []string{text}, Cuts: []uint16{uint16(len(whole) - i)}})
			}
		}
		if len(s.Events) < 20 { // a busy relay reads some pairs of writes at once
			s.Events = slices.Repeat(s.Events, 3)
		}
		return s
	}
}

// samples are in the order in which they explain each other.
var samples = []sample{
	{"plain", circumstance{}, false, fixed(script{Events: texts("one", "two", "three")})},
	{"many-in-a-chunk", when("when several events share a chunk"), false, fixed(script{Packed: true, Events: texts(strings.Fields("one two three four five six seven eight nine ten")...)})},
	{"split-event", circumstance{when: "when an event is split between reads", kind: splitEvent}, false, everyCut(script{}, "whole", func(string) bool { return true })},
	{"multi-line", when("when the data has several lines"), false, fixed(script{Events: texts("one\ntwo", "one\n\nthree", "\nfirst", "last\n")})},
	{"crlf", circumstance{when: "when lines end with CR LF", kind: crlfLines}, false, fixed(script{LineEnd: "\r\n", Events: texts("one", "two", "three")})},
	{"cr", circumstance{when: "when lines end with CR", kind: crLines}, false, fixed(script{LineEnd: "\r", Events: texts("one", "two", "three")})},
	{"split-crlf", circumstance{when: "when CR LF is split between reads", kind: alwaysNamed}, false, everyCut(script{LineEnd: "\r\n"}, "one\ntwo", func(rest string) bool { return rest[0] == '\n' })},
	{"multi-byte", when("when the data is not ASCII"), false, fixed(script{Events: texts("é € 中 😀")})},
	{"split-character", circumstance{when: "when a character is split between reads", kind: splitCharacter}, false, everyCut(script{}, "é€😀", func(rest string) bool { return !utf8.RuneStart(rest[0]) })},
	{"separators", circumstance{when: "when the data has Unicode line separators", kind: unicodeSeparators}, false, fixed(script{Events: texts("a\u2028b", "a\u2029b", "a\u0085b", "a\vb\fc", "a\x1cb\x1dc\x1ed")})},
	{"spaces", when("when the data begins or ends with white space"), false, fixed(script{Events: texts(" one", "  two", "three ", "\tfour\t", " ")})},
	{"field-like-data", when("when the data looks like a field"), false, fixed(script{Events: texts("data: one", "a: b: c", ": colon", "id: 7")})},
	{"no-space", when("when no space follows the colon"), false, fixed(script{NoSpace: true, Events: texts("one", "two")})},
	{"comments", when("when comments stand between its lines"), false, fixed(script{Comments: true, Events: texts("one", "two")})},
	{"bom", when("when the stream begins with a byte order mark"), true, fixed(script{BOM: true, Events: texts("one", "two")})},
	{"empty-data", when("whose data is empty"), true, fixed(script{Events: texts("one", "", "three")})},
	{"types", when("that have an event type"), true, fixed(script{Events: []event{{Text: []string{"one"}, Type: "update"}, {Text: []string{"two"}}, {Text: []string{"three"}, Type: "a.b-c"}}})},
	{"ids", when("that have an id"), true, fixed(script{Events: []event{{Text: []string{"one"}, ID: "7"}, {Text: []string{"two"}}, {Text: []string{"three"}, ID: "a/b 9"}}})},
	{"large", when("when an event is large"), false, fixed(script{Events: []event{{Text: []string{"abcdefghij"}, Repeat: 500}, {Text: []string{"0123456789"}, Repeat: 15_000}, {Text: []string{"last"}}}})},
	{"large-multi-byte", when("when a large event is not ASCII"), false, fixed(script{Events: []event{{Text: []string{"中é😀"}, Repeat: 5000}}})},
	{"gzip", when("when the upstream uses gzip"), false, fixed(script{Gzip: true, Events: texts("one", "two", "three")})},
}

func intactCases() (cases []conformance.Case) {
	for i, s := range samples {
		var needs []string
		if s.raw {
			needs = []string{anyEvents}
		}
		cases = append(cases, newCase("intact/"+s.id, strings.TrimSpace("events arrive unchanged "+s.with.when), lawIntact, func(t *T) {
			stream := s.script(t.format)
			if variation.Active(t.Context()) {
				t.checkVaried(stream)
				return
			}
			x := t.play(stream)
			if b, broken := x.difference(); broken {
				x.blame(b, s.with, stream.features(), samples[:i+1])
			}
		}, needs...))
	}
	return append(cases, newCase("intact/media-type", "the response is still an event stream", lawIntact, func(t *T) {
		x := t.play(samples[0].script(t.format))
		if x.client.Resp.Status != http.StatusOK {
			x.needIntact() // no stream has come whose type could be judged
		}
		kind, _ := x.client.Resp.Field("Content-Type")
		t.OnFailure(loses(conformance.SymptomChanged, "Content-Type", "Does not pass on Content-Type: text/event-stream, so that browsers refuse the stream"))
		t.Check(x.client.Typed(), lawIntact, "the media type is passed on", "text/event-stream", cmp.Or(kind, "none"))
	}), newCase("intact/retry", "the reconnection time arrives", lawComments, func(t *T) {
		x := t.open("", ask{})
		x.head()
		x.say("one")
		x.write("retry: 4321\n\n")
		x.say("two")
		x.end()
		x.drain()
		x.needIntact()
		t.OnFailure(misbehaves(conformance.SymptomMissing, "retry", "Drops the retry field").After(dropsComments))
		t.Equal(lawComments, "the retry field is passed on", 4321, ssestream.ParseStream(x.received).Retry)
	}, anyEvents))
}
