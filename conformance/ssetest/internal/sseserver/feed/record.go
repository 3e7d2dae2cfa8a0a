package feed

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A Tally is which events of a feed a stream has brought.
type Tally struct {
	Query     wire.StreamRequest
	Asked     time.Time
	Published int // the last event before it was asked for
	After     int // it is owed every event after this one

	Got      []int // in order of arrival
	Newest   int
	ByNumber map[int]*wire.Event
	CutAfter map[*wire.Event]bool // the read that completed the event stopped inside the next
}

// A Record is what a stream has brought so far, and what it was owed.
type Record struct {
	Tally
	Events []*wire.Event
	Status int
	Ended  bool
	// Protocol is the version of HTTP, and CursorName what has carried the id of a resumed stream.
	Protocol, CursorName string

	// Want and Came are those of [Reader.Compare].
	Want, Came []int
	Excused    map[int]bool // events that may come or not

	prefix string
}

// Record returns that of the stream. It holds until the stream is read again.
func (s *Reader) Record() Record {
	r := Record{
		Tally: s.Tally, Events: s.Events, Status: s.Resp.Status, Ended: s.Ended(), Protocol: s.Feed.Protocol(), CursorName: s.Feed.CursorName(),
		Excused: map[int]bool{}, prefix: s.Feed.Prefix,
	}
	r.Want, r.Came = s.Compare()
	for n := s.After + 1; n <= s.Feed.Last; n++ {
		if s.isExcused(n) {
			r.Excused[n] = true
		}
	}
	return r
}

// Line returns the line that holds the token of event n.
func (r Record) Line(n int) string { return lineWith(r.ByNumber[n], token(r.prefix, n)) }

// A Delivery is a published text, and the event that has brought it.
type Delivery struct {
	Before, Token, After string
	Bare                 bool // the data of an event should be the text and nothing else

	Event *wire.Event
	Parts []*wire.Event // it, and the later ones that are not about another publication
	Lines []string      // of the whole stream
}

// Delivery returns that of event n, which the stream has brought.
func (s *Reader) Delivery(n int) Delivery {
	f := s.Feed
	d := Delivery{Before: f.Around[n][0], Token: f.Token(n), After: f.Around[n][1], Bare: f.Known.Bare, Event: s.ByNumber[n], Lines: s.Lines()}
	for _, e := range s.Events[max(0, slices.Index(s.Events, d.Event)):] {
		if numbers := f.Numbers(e); len(numbers) == 0 || slices.Contains(numbers, n) {
			d.Parts = append(d.Parts, e)
		}
	}
	return d
}

// Want returns the text as an event stream should carry it.
func (d Delivery) Want() string { return traffic.Normalise(d.Before + d.Token + d.After) }

// Line returns the line that holds the token.
func (d Delivery) Line() string { return lineWith(d.Event, d.Token) }

// lineWith returns the line of an event that holds a word, or else the first.
func lineWith(e *wire.Event, word string) string {
	if e == nil {
		return "" // it has come inside another
	}
	return e.Lines[max(0, slices.IndexFunc(e.Lines, func(line string) bool { return strings.Contains(line, word) }))]
}
