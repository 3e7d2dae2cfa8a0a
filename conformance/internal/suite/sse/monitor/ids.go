package monitor

import (
	"bytes"
	"fmt"
	"hash/maphash"
	"math"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel/ssestream"
)

// Bounds of what a monitor of endless traffic remembers.
const (
	maxEndedStreams = 512
	maxIDs          = 256 // of each stream
	maxIDLength     = 2048
)

// An issue is one id that a stream has issued: the hashes of that id and of the data of its block.
type issue struct{ id, data uint64 }

// An idHistory is what a stream has said about ids.
type idHistory struct {
	inBlock bool // the current block has an id field
	count   int  // of all issues
	first   issue
	recent  []issue // a ring of the last of them
	repeats bool    // two issues in a row had the same id, so that an id names no event

	resumed  resumption
	answered bool // by a request that continues the stream
	timely   int  // requests in a row, up to that of this stream, that came on time with a wrong id
	early    int  // likewise, that came before the reconnection time was over

	// Once the stream has ended:
	last, cut string // the last event id, and another that an unfinished block holds
	retry     time.Duration
}

// at returns issue i, which is among the recent ones.
func (h *idHistory) at(i int) issue { return h.recent[i%maxIDs] }

// find returns the number of the last recent issue with an id, or -1.
func (h *idHistory) find(id uint64) int {
	for i := h.count - 1; i >= h.count-len(h.recent); i-- {
		if h.at(i).id == id {
			return i
		}
	}
	return -1
}

func (h *idHistory) finish(p *ssestream.StreamParser) {
	if last := p.LastEventID(); len(last) <= maxIDLength {
		h.last = inHeader(ssestream.DecodeText(last))
	}
	if _, id, _ := p.Block(); h.inBlock && len(id) <= maxIDLength {
		h.cut = inHeader(ssestream.DecodeText(id))
	}
	if ms, ok := p.Retry(); ok {
		h.retry = time.Duration(min(ms, math.MaxInt32)) * time.Millisecond
	}
}

// inHeader returns an id as it arrives in a header field, around whose value HTTP ignores white space.
func inHeader(id string) string { return strings.Trim(id, " \t") }

// issued notes the id of the block that has just ended.
func (s *Stream) issued() {
	h := &s.ids
	h.inBlock = false
	data, id, _ := s.parser.Block()
	now := issue{maphash.Bytes(s.m.seed, bytes.Trim(id, " \t")), maphash.Bytes(s.m.seed, data)}
	switch {
	case h.count > 0:
		s.judgeRestart(now)
	case len(data) > 0:
		s.judgeReplay(now)
	}
	if h.count == 0 {
		h.first = now
	}
	h.repeats = h.repeats || h.count > 0 && h.at(h.count-1).id == now.id
	if len(h.recent) < maxIDs {
		h.recent = append(h.recent, now)
	} else {
		h.recent[h.count%maxIDs] = now
	}
	h.count++
}

// remember adds a stream to those that later ones are compared with.
func (m *Monitor) remember(s *Stream) {
	if m.endless() {
		m.forgetOldest()
	}
	m.streams = append(m.streams, s)
}

func (m *Monitor) forgetOldest() {
	ended := 0
	for _, s := range slices.Backward(m.streams) {
		if s.ending != traffic.Open {
			ended++
		}
	}
	m.streams = slices.DeleteFunc(m.streams, func(s *Stream) bool {
		if s.ending == traffic.Open || ended <= maxEndedStreams {
			return false
		}
		ended--
		m.checked[LawLines] += s.lines
		m.checked[LawUTF8] += s.nonASCIILines
		m.forgotten = m.forgotten || s.ids.count > 0 && !s.ids.answered
		return true
	})
}

// A resumption is what was known, when a request came, of the event that its Last-Event-ID names.
type resumption struct {
	known       bool
	named, next issue
	hasNext     bool
	first       issue // of the stream that had the named event
}

func (m *Monitor) resumption(r traffic.Request) (out resumption) {
	if r.LastEventID == "" {
		return out
	}
	id := maphash.String(m.seed, r.LastEventID)
	for _, s := range m.streams {
		if s.Resource != r.Resource {
			continue
		}
		// A server that ignores Last-Event-ID begins every stream with its first event, and any server may begin with a greeting.
		switch i := s.ids.find(id); {
		case i < 0 || s.ids.repeats:
		case i == 0 && s.LastEventID == "":
			return resumption{}
		case i == 0:
		case i+1 < s.ids.count:
			out = resumption{known: true, named: s.ids.at(i), next: s.ids.at(i + 1), hasNext: true, first: s.ids.first}
		case !out.known:
			out = resumption{known: true, named: s.ids.at(i), first: s.ids.first}
		}
	}
	return out
}

// judgeReplay judges the first event with an id. An event that is missing proves nothing, since a buffer may be of any size.
func (s *Stream) judgeReplay(first issue) {
	switch r := s.ids.resumed; {
	case !r.known:
	case r.hasNext && first == r.next:
		s.m.checked[LawResume]++
	case first == r.named:
		named := []eventdiff.Event{{ID: s.LastEventID}}
		line := "id: " + clip(s.LastEventID)
		// A server that sends its current state to every new stream repeats the newest event, and no other.
		s.serverBroke(conformance.Break{
			Law: LawResume, Reason: ReasonResume, Expected: fmt.Sprintf("the events after id %q", clip(s.LastEventID)), Seen: "that event again, with the same data",
			Symptom: At(line, eventdiff.Resumed(named, nil, nil, named)),
		}, !r.hasNext, line+"\n")
	}
}

// judgeRestart judges a later event with an id. The first alone may be a greeting, so the stream has to go on to the named one.
func (s *Stream) judgeRestart(now issue) {
	r := s.ids.resumed
	if !r.known || now != r.named || s.ids.first != r.first {
		return
	}
	line := "id: " + clip(s.LastEventID)
	// The standard does not say what a server does with the header.
	s.serverBroke(conformance.Break{
		Law: LawResume, Reason: ReasonResume, Expected: fmt.Sprintf("the events after id %q", clip(s.LastEventID)),
		Seen:    fmt.Sprintf("the %d events up to that one again", s.ids.count+1),
		Symptom: At(line, loses(conformance.SymptomDuplicate, LastEventIDHeader, "Ignores Last-Event-ID, and replays the stream from its start")),
	}, true, line+"\n")
}
