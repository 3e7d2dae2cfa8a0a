package eventbustest_test

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"io"
	"maps"
	"sync"

	"github.com/assay/assay/conformance/eventbustest"
)

// A port is a bus that follows only the description of the seed dialect. Wherever that is silent, it differs from the original's code.
type port struct {
	portChoices
	eventbustest.Settings

	mu     sync.Mutex
	last   int64
	ring   []envelope
	subs   map[*portSub]bool
	closed bool
}

type portChoices struct {
	rearmsOnRead bool // otherwise when an event is queued
	rearmsOnHand bool // also when an event goes to a blocked Next
	framesFirst  bool // an event that exceeds both caps is refused for the frame cap
	rearmsBelow  bool // and not at 37.5 % itself
	weighsAll    bool // an event that cannot be measured is refused behind an oversized one
	bug          string
}

type object = map[string]any

type envelope struct {
	ID         int64  `json:"id,omitempty"`
	V          int    `json:"v"`
	Type       string `json:"type"`
	Data       any    `json:"data,omitempty"`
	Meta       object `json:"_meta,omitempty"`
	Originator string `json:"originatorClientId,omitempty"`
}

func (c portChoices) newBus(s eventbustest.Settings) (eventbustest.Bus, error) {
	if s.Dialect != "seed" {
		return nil, eventbustest.ErrDialect
	}
	if s.MaxQueuedBytes < 0 {
		return nil, &eventbustest.ArgumentError{Message: "negative byte limit"}
	}
	s.RingSize, s.MaxSubscribers, s.MaxQueuedBytes = cmp.Or(s.RingSize, 100), cmp.Or(s.MaxSubscribers, 32), cmp.Or(s.MaxQueuedBytes, 2<<20)
	if c.bug == "short ring" {
		s.RingSize = max(1, s.RingSize-1)
	}
	return &port{portChoices: c, Settings: s, subs: map[*portSub]bool{}}, nil
}

func (p *port) Publish(in eventbustest.Event) (any, bool) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.closed {
		return nil, false
	}
	p.last++
	e := envelope{ID: p.last, V: 1, Type: in.Type, Data: in.Data, Meta: object{}, Originator: in.Originator}
	maps.Copy(e.Meta, in.Meta)
	e.Meta["serverTimestamp"] = p.Now().UnixMilli()
	if p.ring = append(p.ring, e); len(p.ring) > p.RingSize {
		p.ring = p.ring[1:]
	}
	for s := range p.subs {
		s.push(e)
	}
	return e, true
}

func (p *port) size(e envelope) int64 {
	var text bytes.Buffer
	enc := json.NewEncoder(&text)
	enc.SetEscapeHTML(false)
	if enc.Encode(e) != nil {
		p.Diagnose("cannot measure an event")
		return 0
	}
	return int64(text.Len() - len("\n"))
}

func (p *port) Subscribe(o eventbustest.SubscribeOptions) (eventbustest.Subscription, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	s := &portSub{bus: p, limit: int64(cmp.Or(o.MaxQueued, 256))}
	if p.closed {
		return s, nil
	}
	if len(p.subs) >= p.MaxSubscribers {
		return nil, &eventbustest.LimitError{Message: "too many subscribers"}
	}
	if o.Signal.Err() != nil {
		return s, nil
	}
	p.subs[s] = true
	if o.After != nil {
		s.replay(*o.After)
	}
	return s, nil
}

func (p *port) Close() {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.closed = true
	for s := range p.subs {
		s.detach()
	}
}

func (p *port) LastEventID() int64   { return p.last }
func (p *port) SubscriberCount() int { return len(p.subs) }

type portSub struct {
	bus                *port
	queue              []queued
	limit, live, bytes int64
	warned, evicted    bool
	reader             chan envelope // of a blocked Next
}

type queued struct {
	envelope
	live, bytes int64 // what it adds to the backlog
}

func (s *portSub) tell(kind string, data object) {
	s.queue = append(s.queue, queued{envelope: envelope{V: 1, Type: kind, Data: data}})
}

func (s *portSub) replay(after int64) {
	if ring := s.bus.ring; after > s.bus.last {
		s.tell("state_resync_required", object{"reason": "epoch_reset"})
		after = 0
	} else if len(ring) > 0 && ring[0].ID > after+1 && s.bus.bug != "silent gap" {
		s.tell("state_resync_required", object{"reason": "ring_evicted", "lastDeliveredId": after, "earliestAvailableId": ring[0].ID})
	}
	count := 0
	for _, e := range s.bus.ring {
		if e.ID > after {
			s.queue = append(s.queue, queued{envelope: e})
			count++
		}
	}
	s.tell("replay_complete", object{"replayedCount": count, "lastReplayedEventId": s.bus.last})
}

func (s *portSub) push(e envelope) {
	if s.reader != nil {
		s.reader <- e
		s.reader = nil
		if s.bus.rearmsOnHand {
			s.rearm()
		}
		return
	}
	size, bug := s.bus.size(e), s.bus.bug
	heavy := s.live > 0 && (size > 0 || s.bus.weighsAll) && s.bytes+size > s.bus.MaxQueuedBytes
	if (heavy || s.live >= s.limit) && bug != "never evicts" {
		data := object{"reason": "queue_overflow", "queueSize": s.live, "maxQueued": s.limit, "queuedBytes": s.bytes, "maxQueuedBytes": s.bus.MaxQueuedBytes}
		if heavy && (s.live < s.limit || !s.bus.framesFirst) {
			data["reason"], data["eventBytes"] = "queue_bytes_overflow", size
		}
		s.bus.Diagnose("a subscriber was evicted")
		s.tell("client_evicted", data)
		s.evicted = true
		s.detach()
		return
	}
	s.queue, s.live, s.bytes = append(s.queue, queued{e, 1, size}), s.live+1, s.bytes+size
	s.rearm()
	if !s.warned && s.fill() >= 0.75 && bug != "never warns" {
		s.warned = bug != "warns again"
		s.tell("slow_client_warning", object{"fill": s.fill()})
	}
}

func (s *portSub) fill() float64 {
	return max(float64(s.live)/float64(s.limit), float64(s.bytes)/float64(s.bus.MaxQueuedBytes))
}

func (s *portSub) rearm() {
	if (s.fill() < 0.375 || s.fill() == 0.375 && !s.bus.rearmsBelow) && s.bus.bug != "never re-arms" {
		s.warned = false
	}
}

func (s *portSub) detach() {
	delete(s.bus.subs, s)
	if s.reader != nil {
		close(s.reader)
		s.reader = nil
	}
}

func (s *portSub) Next(ctx context.Context) (any, error) {
	select {
	case e, ok := <-s.read():
		if !ok {
			return nil, io.EOF
		}
		return e, nil
	case <-ctx.Done():
		return nil, ctx.Err()
	}
}

func (s *portSub) read() <-chan envelope {
	s.bus.mu.Lock()
	defer s.bus.mu.Unlock()
	out := make(chan envelope, 1)
	switch {
	case len(s.queue) > 0:
		head := s.queue[0]
		s.queue, s.live, s.bytes = s.queue[1:], s.live-head.live, s.bytes-head.bytes
		if s.bus.rearmsOnRead {
			s.rearm()
		}
		out <- head.envelope
	case s.bus.subs[s]:
		s.reader = out
	case s.evicted && s.bus.bug == "panics":
		panic("read after eviction")
	default:
		close(out)
	}
	return out
}

func (s *portSub) Waiting() bool {
	s.bus.mu.Lock()
	defer s.bus.mu.Unlock()
	return s.reader != nil
}

func (s *portSub) Return() { s.Abort() }

func (s *portSub) Abort() {
	s.bus.mu.Lock()
	defer s.bus.mu.Unlock()
	if !s.evicted {
		s.queue = nil
		s.detach()
	}
}
