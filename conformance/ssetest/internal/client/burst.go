package client

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
)

// A burst is what a correct server sends while an application does something. Zero values are the simplest.
type burst struct {
	Behind  uint16 `json:"behind,omitempty"`  // events that follow the first at once
	Packed  bool   `json:"packed,omitempty"`  // they are in the same chunk
	Padding uint16 `json:"padding,omitempty"` // further bytes in the data of each
	Cut     bool   `json:"cut,omitempty"`     // a read ends inside the first
	Lost    bool   `json:"lost,omitempty"`    // the connection ends behind the last

	numbered bool // the events have ids
}

func drawBurst(r *rand.Rand) burst {
	// The longer bursts are just above the usual sizes of queues.
	b := burst{Behind: generate.OneOf[uint16](r, 0, 1, 2, 17, 129, 1025), Packed: r.IntN(3) > 0, Cut: r.IntN(4) == 0}
	if b.Behind <= 17 {
		b.Padding = generate.OneOf[uint16](r, 0, 0, 5000, 40_000) // above the usual read buffers, and below the usual limit of 64 KiB
	}
	return b
}

// A delivery is what a client has made of a burst.
type delivery struct {
	want, got []sseclient.Event
	complete  bool // the barrier has come
	abandoned bool // the client has not come back after the end of its connection
}

// exchange sends the burst, and waits until the client has handed out all of it or excused holds.
func (b burst) exchange(s *source, excused func() bool) (d delivery) {
	resumes := b.Lost && s.c.comesBack()
	if resumes {
		d.want, d.abandoned = b.sendAcrossALoss(s)
	} else {
		d.want = b.send(s)
	}
	if d.abandoned {
		s.collect(0, 0)
		return d
	}
	s.request.sendClosing("data: " + barrier + "\n\n")
	if b.Lost && !resumes {
		s.request.end()
	}
	s.until(func() bool { return excused() || slices.ContainsFunc(s.events, holdsBarrier) })
	d.complete = slices.ContainsFunc(s.events, holdsBarrier)
	d.got = slices.DeleteFunc(s.events, func(e sseclient.Event) bool {
		return holdsBarrier(e) || slices.ContainsFunc(s.stale, func(old sseclient.Event) bool { return old.Data == e.Data })
	})
	s.events = nil
	return d
}

// sendAcrossALoss ends the connection behind the burst, and replays what follows the id with which the client comes back. A client may
// thus drop what it has not read, and still has to hand out each event once.
func (b burst) sendAcrossALoss(s *source) (sent []sseclient.Event, abandoned bool) {
	sent = burst{numbered: true}.send(s)
	s.until(func() bool { return len(s.events) > 0 }) // so that the client has an id and a reconnection time
	sent = append(sent, b.send(s)...)
	if s.over(); !s.came() {
		return sent, true
	}
	s.starts(s.request)
	id, _ := s.request.get(monitor.LastEventIDHeader)
	b.write(s, sent[1+slices.IndexFunc(sent, func(e sseclient.Event) bool { return e.ID == id }):])
	return sent, false
}

// send sends new events and returns them.
func (b burst) send(s *source) (sent []sseclient.Event) {
	for range 1 + int(b.Behind) {
		s.numbers++
		number := strconv.Itoa(s.numbers)
		// Each event has its own padding, so that a piece of another shows.
		e := typed("message", "event "+number+strings.Repeat("-"+number, int(b.Padding))[:b.Padding])
		if b.numbered {
			e.ID = number
		}
		sent = append(sent, e)
	}
	b.write(s, sent)
	return sent
}

func (b burst) write(s *source, events []sseclient.Event) {
	var chunks []string
	for _, e := range events {
		block := soon + "data: " + e.Data + "\n"
		if e.ID != "" {
			block += "id: " + e.ID + "\n"
		}
		chunks = append(chunks, block+"\n")
	}
	if b.Packed {
		chunks = []string{strings.Join(chunks, "")}
	}
	pauses := b.Cut && len(events) > 0
	if pauses {
		at := len(soon + "data: eve")
		chunks = slices.Replace(chunks, 0, 1, chunks[0][:at], chunks[0][at:])
	}
	s.request.sendAll(chunks, func() {
		if pauses {
			pauses = false
			s.pause()
		}
	})
}
