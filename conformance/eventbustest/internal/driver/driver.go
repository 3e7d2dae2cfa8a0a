package driver

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/model/eventbusmodel"
)

// BusSettings set up a bus under judgement; a zero value stands for the target's default.
type BusSettings struct {
	RingSize          int // events
	MaxSubscribers    int
	MaxQueuedBytes    int // octets of live frames, for each subscriber
	ReplayBudgetBytes int // octets, dialect later
	// The bounds of the ring are passed on only in the dialect bounded, so that a case of all dialects may set them.
	MaxRingBytes, OversizedBytes, MaxOversizedBytes int
	OversizedRetentionMs                            int
	// Raw are options as JSON, over those above: for values that no bus accepts.
	Raw map[string]string
}

// WithRoomyRing returns o with the widest bounds on the ring's bytes, for a case whose large events are not about the ring.
func (o BusSettings) WithRoomyRing() BusSettings {
	o.MaxRingBytes, o.OversizedBytes = eventbusmodel.LargestRingBytes, eventbusmodel.LargestRingBytes
	return o
}

// A Bus is one bus of the target, reached through the adapter.
type Bus struct {
	b      *T
	Name   string
	subs   int
	closed bool
}

// New makes a bus of the case's dialect.
func (b *T) New(o BusSettings) *Bus {
	bus, err := b.TryNew(o)
	if unsupported, ok := errors.AsType[*adapter.UnsupportedError](err); ok {
		b.Unsupported("%v", unsupported)
	}
	if err != nil {
		b.Blocked("prerequisite", "a bus cannot be made: %v", err)
	}
	return bus
}

// TryNew is New for options that may be refused: the error is a *adapter.TargetError, or a
// *adapter.UnsupportedError when the target's language cannot pass such a value.
func (b *T) TryNew(o BusSettings) (*Bus, error) {
	if b.Port() && !b.isAbout(DefaultRing) && !b.isAbout(DefaultLimit) {
		// The description does not give these two defaults, so a port is told them, if it can be.
		told := o
		told.RingSize, told.MaxSubscribers = cmp.Or(o.RingSize, eventbusmodel.DefaultRingSize), cmp.Or(o.MaxSubscribers, eventbusmodel.DefaultMaxSubscribers)
		if bus, err := b.create(told); err == nil {
			return bus, nil
		}
	}
	return b.create(o)
}

func (b *T) create(o BusSettings) (*Bus, error) {
	*b.buses++
	bus := &Bus{b: b, Name: fmt.Sprint("b", *b.buses)}
	request := NewRequest{
		Bus: bus.Name, Dialect: b.Version(), RingSize: o.option("ringSize", o.RingSize), MaxSubscribers: o.option("maxSubscribers", o.MaxSubscribers),
		MaxQueuedBytes: o.option("maxQueuedBytes", o.MaxQueuedBytes), ReplayBudgetBytes: o.option("replayBudgetBytes", o.ReplayBudgetBytes),
	}
	if !slices.Contains(SinceBounded, b.Version()) {
		o.MaxRingBytes, o.OversizedBytes, o.MaxOversizedBytes, o.OversizedRetentionMs = 0, 0, 0, 0
	}
	request.MaxRingBytes = o.option("maxRingBytes", o.MaxRingBytes)
	request.OversizedBytes = o.option("oversizedFrameThresholdBytes", o.OversizedBytes)
	request.MaxOversizedBytes = o.option("maxOversizedRingBytes", o.MaxOversizedBytes)
	request.OversizedRetentionMs = o.option("oversizedFrameRetentionMs", o.OversizedRetentionMs)
	return bus, b.TryAsk("new", request, nil)
}

// option returns one as a request carries it; nil if it is left to the target.
func (o BusSettings) option(name string, value int) json.RawMessage {
	if raw, ok := o.Raw[name]; ok {
		return json.RawMessage(raw)
	}
	if value == 0 {
		return nil
	}
	return number(int64(value))
}

func number(n int64) json.RawMessage { return strconv.AppendInt(nil, n, 10) }

// Publish publishes an event with that data, JSON text or empty, in an op of its own. It returns the event as the target
// returned it, nil for none.
func (d *Bus) Publish(data string) *Frame { return d.PublishEv(Event{Data: data}) }

// PublishEv is Publish for a whole event.
func (d *Bus) PublishEv(e Event) *Frame {
	f, thrown := d.TryPublish(e)
	d.b.notThrown(lawPublish, "publish", thrown)
	return f
}

// TryPublish is PublishEv where publish might throw.
func (d *Bus) TryPublish(e Event) (*Frame, *adapter.TargetError) {
	var r PublishReply
	if thrown := d.b.Ask("publish", PublishRequest{Bus: d.Name, Event: e.Carried(), Special: e.Special}, &r); thrown != nil {
		return nil, thrown
	}
	return d.published(r), nil
}

// PublishIfSupported is PublishEv for an event that the adapter may be unable to make.
func (d *Bus) PublishIfSupported(e Event) (f *Frame, supported bool) {
	var r PublishReply
	supported = d.b.askIfSupported(lawPublish, "publish", PublishRequest{Bus: d.Name, Event: e.Carried(), Special: e.Special}, &r)
	return d.published(r), supported
}

func (d *Bus) published(r PublishReply) *Frame {
	if len(r.Event) == 0 || string(r.Event) == "null" {
		return nil
	}
	return d.b.frames([]json.RawMessage{r.Event})[0]
}

// PublishN publishes n events with data {"k":1} to {"k":n}, each in an op of its own, so that a consumer which waits
// is served before the next one.
func (d *Bus) PublishN(n int) []*Frame {
	out := make([]*Frame, 0, n)
	for k := range n {
		out = append(out, d.Publish(fmt.Sprintf(`{"k":%d}`, k+1)))
	}
	return out
}

// Burst publishes n equal small events in one tick: no consumer runs in between.
func (d *Bus) Burst(n int) { d.BurstEv(n, Event{Data: `{"k":0}`}) }

// BurstEv is Burst with an event of the case's own.
func (d *Bus) BurstEv(n int, e Event) {
	d.burst(BurstRequest{Bus: d.Name, Count: n, Event: new(e.Carried())})
}

// BurstOf publishes one event for each data, in one tick.
func (d *Bus) BurstOf(data ...string) {
	r := BurstRequest{Bus: d.Name}
	for _, text := range data {
		r.Events = append(r.Events, Event{Data: text}.Carried())
	}
	d.burst(r)
}

func (d *Bus) burst(r BurstRequest) {
	d.b.notThrown(lawPublish, "publish", d.b.Ask("burst", r, &BurstReply{}))
}

// Seed seeds history, one event for each data, and returns the events as the target returned them.
func (d *Bus) Seed(data ...string) []*Frame {
	request := SeedRequest{Bus: d.Name, Events: []CarriedEvent{}}
	for _, text := range data {
		request.Events = append(request.Events, Event{Data: text}.Carried())
	}
	var r EventsReply
	d.b.MustAsk("seed", request, &r)
	return d.b.frames(r.Events)
}

// Close closes the bus.
func (d *Bus) Close() {
	d.closed = true
	d.b.MustAsk("close", BusRequest{d.Name}, nil)
}

// LastEventID returns the highest id assigned so far.
func (d *Bus) LastEventID() int64 { return d.State().LastEventID }

// Subscribers returns how many subscriptions are attached.
func (d *Bus) Subscribers() int { return d.State().SubscriberCount }

// Epoch returns the bus's epoch token; a target without one ends the case as unsupported.
func (d *Bus) Epoch() string {
	s := d.State()
	if s.Epoch == nil {
		d.b.Unsupported("the bus shows no epoch token")
	}
	return *s.Epoch
}

func (d *Bus) State() StateReply {
	var r StateReply
	d.b.MustAsk("state", BusRequest{d.Name}, &r)
	return r
}

// A SubOption is one field of a subscription.
type SubOption func(*SubscribeRequest)

// ResumeAfter sets the cursor.
func ResumeAfter(id int64) SubOption { return func(r *SubscribeRequest) { r.LastEventID = number(id) } }

// MaxQueued sets the cap on live frames.
func MaxQueued(n int) SubOption { return func(r *SubscribeRequest) { r.MaxQueued = number(int64(n)) } }

// WithEpoch gives an epoch token.
func WithEpoch(token string) SubOption { return func(r *SubscribeRequest) { r.Epoch = &token } }

// Aborted gives a signal that was aborted before.
func Aborted() SubOption { return func(r *SubscribeRequest) { r.Aborted = true } }

// Diagnose installs a diagnostic callback that returns true, returns false or throws: "true", "false", "throw".
func Diagnose(what string) SubOption { return func(r *SubscribeRequest) { r.Diagnose = what } }

// A Sub is one subscription of the target, reached through the adapter.
type Sub struct {
	b       *T
	ID      string
	bus     *Bus
	aborted bool
}

// Subscribe subscribes; without options the subscription is live only.
func (d *Bus) Subscribe(options ...SubOption) *Sub {
	sub, thrown := d.TrySubscribe(options...)
	d.b.notThrown(d.subscribeLaw(options), "subscribe", thrown)
	return sub
}

// TrySubscribe is Subscribe where it may be refused.
func (d *Bus) TrySubscribe(options ...SubOption) (*Sub, *adapter.TargetError) {
	d.subs++
	sub := &Sub{b: d.b, bus: d, ID: fmt.Sprintf("%s-s%d", d.Name, d.subs)}
	request := SubscribeRequest{Bus: d.Name, Sub: sub.ID}
	for _, o := range options {
		o(&request)
	}
	thrown := d.b.Ask("subscribe", request, nil)
	return sub, thrown
}

// Name is how a Callback calls the subscription.
func (s *Sub) Name() string { return s.ID }

// Next asks up to n times. An ask that finds nothing waits, and is a waiting consumer until it is served.
func (s *Sub) Next(n int) Items { return s.items("next", n) }

// Poll returns what an ask that waited was given; it never asks anew.
func (s *Sub) Poll() Items { return s.items("poll", 0) }

// Drain asks until there is nothing more: then an ask waits, or the stream is over.
func (s *Sub) Drain() Items { return s.items("drain", 0) }

// Park makes the subscription a waiting consumer; that something is there already blocks the case.
func (s *Sub) Park() {
	got := s.Next(1)
	s.b.Check(got.String() == StateParked, "", "the consumer waits", StateParked, got.String())
}

// Return ends the iteration from the consumer's side, as leaving a loop does.
func (s *Sub) Return() { s.b.MustAsk("return", SubRequest{Sub: s.ID}, nil) }

// Abort aborts the subscription's signal.
func (s *Sub) Abort() {
	s.aborted = true
	s.b.MustAsk("abort", SubRequest{Sub: s.ID}, nil)
}

// Listeners returns how many abort listeners the subscription's signal holds.
func (s *Sub) Listeners() int {
	var r CountReply
	s.b.MustAsk("listeners", SubRequest{Sub: s.ID}, &r)
	return r.Count
}

// Listens reports whether the subscription's signal is known to hold a listener.
func (s *Sub) Listens() bool {
	var r CountReply
	_, unknown := s.b.Hello.Options[Listeners]
	return !unknown && s.b.TryAsk("listeners", SubRequest{Sub: s.ID}, &r) == nil && r.Count > 0
}

func (s *Sub) items(op string, n int) Items {
	var r ItemsReply
	if thrown := s.b.Ask(op, SubRequest{Sub: s.ID, Count: n}, &r); thrown != nil {
		s.b.notThrown(s.itemsLaw(), "next", thrown)
		return Items{}
	}
	switch r.State {
	case StateReady, StateParked, StateDone:
	default:
		s.b.Inconclusive("the adapter calls the state of a subscription %q", r.State)
	}
	return Items{Frames: s.b.frames(r.Items), State: r.State}
}
