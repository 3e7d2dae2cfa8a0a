package sseproxy

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"time"
	"unicode/utf8"
)

// pause lets a relay deal with one read before the next write.
const pause = 6 * time.Millisecond

// A script is a stream and the way it is written. Zero values are the simplest, so that it can be shrunk as JSON.
type script struct {
	Events   []event `json:"events"`
	LineEnd  string  `json:"line_end,omitempty"` // default: LF
	Packed   bool    `json:"packed,omitempty"`   // no write ends with an event
	NoSpace  bool    `json:"no_space,omitempty"` // after the colon
	Comments bool    `json:"comments,omitempty"`
	BOM      bool    `json:"bom,omitempty"`
	Gzip     bool    `json:"gzip,omitempty"`
	Waits    bool    `json:"waits,omitempty"` // for the events to arrive, before the stream ends
}

type event struct {
	Text   []string `json:"text,omitempty"`
	Repeat uint16   `json:"repeat,omitempty"` // further copies of the text
	Type   string   `json:"type,omitempty"`
	ID     string   `json:"id,omitempty"`
	// Cuts are where a write ends, in bytes from the end of the event.
	Cuts []uint16 `json:"cuts,omitempty"`
}

func (e event) text() string { return strings.Repeat(strings.Join(e.Text, ""), 1+int(e.Repeat)) }

func texts(all ...string) (events []event) {
	for _, text := range all {
		events = append(events, event{Text: []string{text}})
	}
	return events
}

// encode returns one event in the script's style.
func (s script) encode(to *speaker, e event) string {
	kind, data := to.wrap(e.text())
	text := encode(cmp.Or(kind, e.Type), data)
	if e.ID != "" {
		text = "id: " + e.ID + "\n" + text
	}
	if s.NoSpace {
		text = fieldWithSpace.ReplaceAllString(text, "$1$2")
	}
	if s.Comments {
		text = ": data: comment\n" + strings.TrimSuffix(text, "\n") + ":\n\n"
	}
	return s.lines(text)
}

var fieldWithSpace = regexp.MustCompile(`(?m)^([a-z]+:) ([^ ])`)

func (s script) lines(text string) string {
	return strings.ReplaceAll(text, "\n", cmp.Or(s.LineEnd, "\n"))
}

// play sends the script, and reads all that comes of it.
func (t *T) play(s script) *exchange {
	var a ask
	var fields []string
	if s.Gzip {
		a.header, fields = acceptsGzip, []string{"Content-Encoding", "gzip"}
	}
	x := t.open("", a)
	if s.Gzip {
		x.needGzip()
	}
	x.head(fields...)
	x.features, x.crossing = s.features(), s.crossing()
	t.sent.add(x.features...)
	pending := map[bool]string{true: "\ufeff"}[s.BOM] + s.lines(x.up.opening)
	patience := t.Timing().Quiet
	if slices.ContainsFunc(s.Events, func(e event) bool { return len(e.Cuts) > 0 }) {
		patience = t.Timing().Reply / 2
	}
	write := func(text string) {
		x.write(pending + text)
		pending = ""
		x.call.awaitRead(patience)
	}
	for _, e := range s.Events {
		text, from := s.encode(x.up, e), 0
		for _, cut := range slices.Backward(slices.Sorted(slices.Values(e.Cuts))) {
			if to := len(text) - int(cut); to > from {
				write(text[from:to])
				from = to
				t.joined = t.joined || x.call.unheeded
			}
		}
		pending += text[from:]
		if !s.Packed {
			write("")
		}
	}
	if s.Waits {
		write("")
		x.await(x.relay.Patience, func() bool { return !x.relay.Behind() })
	}
	x.write(pending + s.lines(x.up.closing()))
	x.whole = true
	x.end()
	x.drain()
	return x
}

var acceptsGzip = map[string]string{"Accept-Encoding": "gzip"}

func (x *exchange) needGzip() {
	if !strings.Contains(x.call.Header.Get("Accept-Encoding"), "gzip") {
		x.t.Unsupported("the proxy does not offer gzip to the upstream")
	}
}

// A feature is something that a script has beyond the plainest stream.
type feature int

const (
	packed feature = iota
	split
	crlf
	cr
	multiLine
	nonASCII
	separators
	large
	noSpace
	commented
	byteOrderMark
	gzipped
	emptyData
	padded
	fieldLike
	withType
	withID
	upstreamBreaks // of an exchange, and never of a script
)

// String returns the feature as a headline names it.
func (f feature) String() string {
	return map[feature]string{
		packed: "several events in one chunk", split: "an event split between reads", crlf: "CR LF line ends", cr: "CR line ends",
		multiLine: "multi-line data", nonASCII: "multi-byte characters", separators: "Unicode line separators", large: "a large event",
		noSpace: "no space after the colon", commented: "comments", byteOrderMark: "a byte order mark", gzipped: "a gzip upstream",
		emptyData: "empty data", padded: "white space around the data", fieldLike: "data that looks like a field",
		withType: "an event type", withID: "an id",
	}[f]
}

func listed(features []feature) string {
	var names []string
	for _, f := range features {
		names = append(names, f.String())
	}
	return strings.Join(names, ", ")
}

// features returns what a script has beyond the plainest stream.
func (s script) features() (all []feature) {
	add := func(f feature, has bool) {
		if has && !slices.Contains(all, f) {
			all = append(all, f)
		}
	}
	add(packed, s.Packed && len(s.Events) > 1)
	add(crlf, s.LineEnd == "\r\n")
	add(cr, s.LineEnd == "\r")
	add(noSpace, s.NoSpace)
	add(commented, s.Comments)
	add(byteOrderMark, s.BOM)
	add(gzipped, s.Gzip)
	for _, e := range s.Events {
		text := e.text()
		add(large, len(text) > 4000)
		add(split, len(e.Cuts) > 0 || len(text) > 4000)
		add(multiLine, strings.Contains(text, "\n"))
		add(nonASCII, strings.ContainsFunc(text, func(r rune) bool { return r >= utf8.RuneSelf }))
		add(separators, strings.ContainsAny(text, "\v\f\x1c\x1d\x1e\u0085\u2028\u2029"))
		add(emptyData, text == "")
		add(padded, strings.Trim(text, " \t") != text)
		add(fieldLike, strings.Contains(text, ":"))
		add(withType, e.Type != "")
		add(withID, e.ID != "")
	}
	return all
}
