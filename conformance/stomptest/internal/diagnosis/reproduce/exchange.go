package reproduce

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// An Event is one write, one received frame, or the client's leaving. Connections are numbered.
type Event struct {
	Conn          int
	At            time.Time
	Version       string
	Wrote         []byte
	Got           []byte
	Closes, Reset bool
	HangsUp       bool // it closes a WebSocket without a Close frame
	// Features are those things that the headline names and that the write has.
	Features []string
}

// A unit is the writes of one connection up to the end of a frame, or its leaving. A program has all of a unit or nothing.
type unit struct {
	conn          int
	writes        []write
	frames        []*codec.Frame
	features      []string
	closes, reset bool
	hangsUp       bool
	seen          int  // frames that its connection had received before it
	synchronises  bool // it only asks whether the target has gone on
}

type write struct {
	data string
	at   time.Time
}

func (u *unit) text() string {
	var b strings.Builder
	for _, w := range u.writes {
		b.WriteString(w.data)
	}
	return b.String()
}

func (u *unit) has(commands ...string) bool {
	return slices.ContainsFunc(u.frames, func(f *codec.Frame) bool { return slices.Contains(commands, f.Command) })
}

// replace changes the matches of a pattern, also those that span writes. The new text goes into the write in which a match begins.
func (u *unit) replace(pattern *regexp.Regexp, with func(groups []string) string) {
	text := u.text()
	matches := pattern.FindAllStringIndex(text, -1)
	at, end := 0, 0
	for i, w := range u.writes {
		var b strings.Builder
		for end += len(w.data); len(matches) > 0 && matches[0][0] < end; matches = matches[1:] {
			from, to := matches[0][0], matches[0][1]
			b.WriteString(text[at:from] + with(pattern.FindStringSubmatch(text[from:to])))
			at = to
		}
		if at < end {
			b.WriteString(text[at:end])
			at = end
		}
		u.writes[i].data = b.String()
	}
	u.writes = slices.DeleteFunc(u.writes, func(w write) bool { return w.data == "" })
}

// synchronising matches the SEND with which a case finds out whether the target has gone on.
var synchronising = regexp.MustCompile(`SEND\n(?:[^\n\x00]+\n)+\n(?:sync|sync[-x][\w-]+|subscribed\?)\x00$`)

// units groups the writes of an exchange, and returns the frames that each connection has received.
func units(events []Event) (all []*unit, got map[int][]string) {
	got = map[int][]string{}
	readers, unfinished := map[int]*codec.Reader{}, map[int]*unit{}
	for _, e := range events {
		switch {
		case e.Got != nil:
			got[e.Conn] = append(got[e.Conn], string(e.Got))
			continue
		case e.Closes || e.Reset:
			all = append(all, &unit{conn: e.Conn, closes: true, reset: e.Reset, hangsUp: e.HangsUp, seen: len(got[e.Conn])})
			continue
		case readers[e.Conn] == nil:
			readers[e.Conn] = &codec.Reader{}
		}
		u, reader := unfinished[e.Conn], readers[e.Conn]
		if u == nil {
			u = &unit{conn: e.Conn, seen: len(got[e.Conn])}
			all = append(all, u)
		}
		reader.Version = e.Version
		u.writes, u.frames = append(u.writes, write{string(e.Wrote), e.At}), append(u.frames, reader.Feed(e.Wrote, e.At)...)
		u.features = append(u.features, e.Features...)
		u.synchronises = synchronising.FindString(u.text()) == u.text()
		unfinished[e.Conn] = u
		if !reader.Partial() {
			delete(unfinished, e.Conn)
		}
	}
	return all, got
}

// withoutSynchronising returns copies of the units without the SENDs that only synchronise. A program pauses instead.
func withoutSynchronising(all []*unit) (rest []*unit) {
	for _, u := range all {
		if u.synchronises {
			continue
		}
		plain := *u
		plain.writes = slices.Clone(u.writes)
		plain.replace(synchronising, func([]string) string {
			plain.frames = u.frames[:max(0, len(u.frames)-1)]
			return ""
		})
		rest = append(rest, &plain)
	}
	return rest
}
