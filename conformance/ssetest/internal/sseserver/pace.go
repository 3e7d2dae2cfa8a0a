package sseserver

import (
	"bytes"
	"fmt"
	"time"
)

// Where Assay cannot publish, it does not know when an event was made. The times of arrival are then the only evidence that
// events are not held back, and never enough for a finding.

const (
	batchWindow = 20 * time.Millisecond // the reads that one flush of a buffer takes arrive within this time
	leastBuffer = 1000                  // octets; output buffers and network packets are larger
	fewEvents   = 4                     // so many come together on many a prompt stream, such as a last token, usage and [DONE]
)

const bufferingAdvice = "A proxy or middleware may be buffering the response: test the server directly, or turn buffering off " +
	"(nginx: proxy_buffering off, or the response header X-Accel-Buffering: no)"

// A batch is the events that arrived together.
type batch struct {
	first, last           time.Time
	silence               time.Duration // since the batch before, or since the request
	events, octets, reads int
	cut                   bool // its last read stopped inside the next event
}

// mayBeFullBuffer reports whether the batch looks like what a buffer lets go when it is full.
func (b batch) mayBeFullBuffer() bool {
	return b.cut || b.events > 1 && b.octets/b.reads >= leastBuffer
}

// insideEvent reports whether what has arrived so far ends inside an event.
func (s *subscriber) insideEvent() bool {
	rest := s.Blocks.Rest()
	return dataLine.Match(rest) || len(rest) > bytes.LastIndexAny(rest, "\r\n")+1
}

func (s *subscriber) batches() (all []batch) {
	last := s.asked
	for _, e := range s.Events {
		if len(all) == 0 || e.At.Sub(all[len(all)-1].first) > batchWindow {
			all = append(all, batch{first: e.At, silence: e.At.Sub(last)})
		}
		b := &all[len(all)-1]
		if !e.At.Equal(b.last) {
			b.reads++
		}
		b.events++
		b.octets += len(e.Raw)
		b.cut, b.last, last = s.cutAfter[e], e.At, e.At
	}
	return all
}

// flushes counts the batches that neither a full buffer nor the end of the stream explains.
func flushes(all []batch) (n int) {
	for _, b := range all[:max(0, len(all)-1)] {
		if !b.mayBeFullBuffer() {
			n++
		}
	}
	return n
}

// A pace is what the times of arrival say. A stream that is neither prompt nor held shows nothing either way.
type pace struct {
	prompt bool
	held   string // what looks like buffering
}

// pace reads a stream that has brought an event until it shows promptness, ends, or has been watched for long enough.
func (s *subscriber) pace() pace {
	h := s.h
	// One flush may be a greeting ahead of a buffered body, or a stall of this machine in the middle of one.
	const enough = 2
	within := min(time.Until(s.Events[0].At.Add(h.patience())), time.Until(s.asked.Add(h.Timing().Case*2/3)))
	s.until(within, func() bool { return flushes(s.batches()) >= enough })
	all := s.batches()
	if flushes(all) >= enough {
		return pace{prompt: true}
	}
	for _, b := range all {
		bulk := b.events > fewEvents || b.events > 1 && len(all) == 1 || b.cut && b.octets >= leastBuffer
		// The threshold is the same in every repeat, which must read the same stream in the same way.
		if bulk && b.silence >= h.Profile().Timing().Quiet {
			return pace{held: fmt.Sprintf("after %v without an event, %d arrived at once", b.silence.Round(100*time.Millisecond), b.events)}
		}
	}
	return pace{prompt: flushes(all) > 0}
}

// requirePrompt ends the case unless the stream showed that its events are sent as they are made.
func (s *subscriber) requirePrompt(p pace) {
	switch {
	case p.held != "":
		s.h.Inconclusive("%s. %s", p.held, bufferingAdvice)
	case !p.prompt:
		s.h.Unsupported("the stream does not show whether events are held back (%d arrived): ask for a longer one, or set http.publish in a profile", len(s.Events))
	}
}

// spread is the time from the first event to the last.
func (s *subscriber) spread() time.Duration { return s.Events[len(s.Events)-1].At.Sub(s.Events[0].At) }
