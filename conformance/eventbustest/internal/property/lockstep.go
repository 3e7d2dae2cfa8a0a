package property

import (
	"cmp"
	"math"
	"slices"
	"strconv"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// everything is a count of reads that empties any queue.
const everything = math.MaxInt

// A lockstep is one sequence on a bus of its own, with the model beside it.
type lockstep struct {
	b        *driver.T
	settings driver.BusSettings
	bus      *driver.Bus
	subs     [busSlots]*driver.Sub // nil: none, or it has left
	thrown   *conformance.Break
	// sizesKnown says that the target builds events as the model does, so that they need not be measured one by one.
	sizesKnown bool
	now        int64 // the target's clock, in ms

	oracle   *Oracle
	readings []eventbusmodel.BusReading // that the target may still follow, the oracle's first
	history  []observation
}

// An observation is one operation that the target has carried out. It takes the same step in a model and returns the difference.
type observation func(*Oracle) *conformance.Break

// throwLaws names the law that an operation breaks by throwing.
var throwLaws = map[string]string{
	"publish": "PUBLISH-003", "subscribe": "LIMIT-001", "next": "PUBLISH-006", "seed": "RING-006", "state": "ID-002",
	"abort": "ABORT-004", "return": "ABORT-004", "close": "ABORT-004",
	"retain": "PUBLISH-009", "replayable": "REPLAY-012", "close-client": "ABORT-007", "clock": "RING-010",
}

func newLockstep(b *driver.T, settings driver.BusSettings, waits bool) *lockstep {
	l := &lockstep{settings: settings, readings: b.Readings(), now: driver.StartOfTime}
	l.oracle = NewOracle(b, settings, l.readings[0])
	l.b = b.Catching(l.threw)
	if waits {
		l.b.Clock(l.now) // an earlier sequence has advanced it
	}
	l.bus = l.b.New(settings)
	return l
}

func (l *lockstep) threw(op string, thrown *adapter.TargetError) {
	if l.thrown == nil {
		l.thrown = new(driver.Threw(lawPrefix+throwLaws[op], op, thrown))
	}
}

// Reached implements [generate.Reacher].
func (l *lockstep) Reached() []string { return l.oracle.trace.reached }

// laterResyncLaws do not hold in the seed dialect, where a finding under them would be only info.
var laterResyncLaws = []string{lawPrefix + "RESYNC-008", lawPrefix + "RESYNC-012", lawPrefix + "REPLAY-010", lawPrefix + "RING-006"}

// Play implements [generate.Play].
func (l *lockstep) Play(m Move) *conformance.Break {
	found := l.play(m)
	if found != nil && l.b.Version() == "seed" && slices.Contains(laterResyncLaws, found.Law) {
		found.Law = lawPrefix + "RESYNC-001" // a seed bus has sent a resync frame of the later dialect
	}
	return cmp.Or(l.thrown, found)
}

func (l *lockstep) play(m Move) *conformance.Break {
	switch m.Op {
	case MovePublish:
		attached := l.oracle.State.Count()
		if found := l.publish(m); found != nil || attached == l.oracle.State.Count() {
			return found
		}
	case MoveSubscribe:
		return l.subscribe(m)
	case MoveTake:
		return l.read(m.Sub, m.Count)
	case MoveAbort, moveReturn:
		if found := l.leave(m); found != nil {
			return found
		}
	case MoveSeed:
		if found := l.seed(m.Count); found != nil {
			return found
		}
	case moveRetain:
		if found := l.retain(m); found != nil {
			return found
		}
	case moveWait:
		l.wait(m)
	case moveCanReplay:
		return l.canReplay(m)
	case moveCloseClient:
		return l.closeClient(m)
	case MoveClose:
		l.bus.Close()
		l.do(eventbusmodel.BusAction{Op: eventbusmodel.OpClose})
	case MoveEnd:
		if found := l.drainAll(); found != nil {
			return found
		}
	}
	return l.counts()
}

// observe steps the model. If the two differ, it goes on with another reading that explains all that the target has done, if there is one.
// Whatever can differ between readings must be compared here, since any observation may be the first to show the target's choice.
func (l *lockstep) observe(seen observation) *conformance.Break {
	l.history = append(l.history, seen)
	found := seen(l.oracle)
	if found == nil {
		return nil
	}
	for i, reading := range l.readings[1:] {
		if other, agrees := l.repeat(reading, l.history); agrees {
			l.oracle, l.readings = other, l.readings[i+1:]
			return nil
		}
	}
	l.history = l.history[:len(l.history)-1]
	l.oracle, _ = l.repeat(l.readings[0], l.history)
	return found
}

// repeat takes a new model through a history.
func (l *lockstep) repeat(reading eventbusmodel.BusReading, history []observation) (o *Oracle, agrees bool) {
	o = NewOracle(l.b, l.settings, reading)
	return o, !slices.ContainsFunc(history, func(seen observation) bool { return seen(o) != nil })
}

// do takes an action that returns nothing to compare.
func (l *lockstep) do(a eventbusmodel.BusAction) {
	l.observe(func(o *Oracle) *conformance.Break {
		o.Do(a)
		return nil
	})
}

func (l *lockstep) publish(m Move) *conformance.Break {
	for left := m.Count; left > 0; left-- {
		event, in := m.event(l.oracle.State.LastEventID() + 1)
		if left > 1 && l.sizesKnown && !m.Unserialisable {
			l.bus.BurstEv(left, event)
			for range left {
				l.do(eventbusmodel.BusAction{Op: eventbusmodel.OpPublish, Input: in})
			}
			return nil
		}
		if found := l.publishOne(event, in); found != nil {
			return found
		}
	}
	return nil
}

func (l *lockstep) publishOne(event driver.Event, in eventbusmodel.Input) *conformance.Break {
	got, supported := l.bus.PublishIfSupported(event)
	if !supported {
		return nil
	}
	return l.stored(eventbusmodel.OpPublish, in, got)
}

// stored compares what publish or retain has returned.
func (l *lockstep) stored(op eventbusmodel.BusOp, in eventbusmodel.Input, got *driver.Frame) *conformance.Break {
	switch {
	case got == nil || in.Unserialisable:
	case identical(eventOf(in, l.oracle.State.LastEventID()+1, l.now), got):
		l.sizesKnown, in.Size = true, int64(len(got.Raw))
	default:
		// A bus counts the bytes of its own envelope, which may have another timestamp than the model's.
		l.sizesKnown = got.Size() == sizeOf(in, got.ID()) && string(got.Timestamp()) == strconv.FormatInt(l.now, 10)
		in.Size = int64(got.Size())
	}
	return l.observe(func(o *Oracle) *conformance.Break {
		want := o.Do(eventbusmodel.BusAction{Op: op, Input: in}).Event
		switch {
		case want == nil && got == nil:
			return nil
		case want == nil && o.State.Closed():
			return broken("PUBLISH-002", "a closed bus publishes nothing", "no event", got)
		case want == nil:
			return broken("PUBLISH-008", "an unserialisable event is refused", "no event", got)
		case got == nil && in.Unserialisable:
			return broken("PUBLISH-007", "an unserialisable event is published", encoded(*want), "no event")
		case got == nil:
			return broken("PUBLISH-001", "an open bus publishes an event", encoded(*want), "no event")
		case identical(*want, got):
			return nil
		case got.ID() != want.ID:
			return broken("ID-001", nextID, encoded(*want), got)
		}
		return compareFrame(l.b, *want, got)
	})
}

func (l *lockstep) seed(count int) *conformance.Break {
	got := driver.Items{Frames: l.bus.Seed(slices.Repeat([]string{smallData}, count)...)}.IDs()
	return l.observe(func(o *Oracle) *conformance.Break {
		out := o.Do(eventbusmodel.BusAction{Op: eventbusmodel.OpSeed, Inputs: make([]eventbusmodel.Input, count)})
		var want []int64
		for _, event := range out.Events {
			want = append(want, event.ID)
		}
		if !slices.Equal(want, got) {
			return broken("RING-006", "seeded events take the next ids, unless the bus is closed", want, got)
		}
		return nil
	})
}

const nextID = "each event takes the next id, and nothing else does"

// leastQueued is the smallest cap that the daemon passes on. A bus may refuse a smaller one itself (EVENTBUS-RING-007).
const leastQueued = 16

func (l *lockstep) subscribe(m Move) *conformance.Break {
	// Otherwise a miscounted subscriber would look like a wrong limit.
	if l.settings.MaxSubscribers != 0 {
		if found := l.counts(); found != nil {
			return found
		}
	}
	// Whether an aborted signal or the limit comes first is left open.
	m.Aborted = m.Aborted && l.settings.MaxSubscribers == 0
	options, action := m.subscription(l.oracle.State.LastEventID())
	sub, thrown := l.bus.TrySubscribe(options...)
	switch {
	case thrown == nil:
		l.subs[m.Sub] = sub
	case thrown.Name == "SubscriberLimitExceededError":
	case m.MaxQueued > 0 && m.MaxQueued < leastQueued && thrown.Name != "panic":
		m.MaxQueued = leastQueued
		return l.subscribe(m)
	case m.Wrong && thrown.Name == "TypeError":
		return nil // it may check the form of an epoch too
	default:
		l.threw("subscribe", thrown)
	}
	return l.observe(func(o *Oracle) *conformance.Break {
		if refused := o.Do(action).Limit != 0; refused != (thrown != nil) {
			outcome := map[bool]string{true: "refused", false: "accepted"}
			return broken("LIMIT-001", "subscribe is refused exactly at the subscriber limit", outcome[refused], outcome[!refused])
		}
		return nil
	})
}

func (l *lockstep) leave(m Move) *conformance.Break {
	sub := l.subs[m.Sub]
	if sub == nil {
		return nil
	}
	defer func() { l.subs[m.Sub] = nil }()
	if m.Op == moveReturn {
		sub.Return()
		l.do(eventbusmodel.BusAction{Op: eventbusmodel.OpReturn, Sub: m.Sub})
		return nil // what it yields now is open (EVENTBUS-ABORT-006)
	}
	if l.oracle.State.Sub(m.Sub).Evicted && sub.Listens() {
		found := l.observe(func(o *Oracle) *conformance.Break {
			if o.State.Sub(m.Sub).Evicted {
				return broken("EVICT-006", "an eviction removes the abort listener", "no listener", "a listener")
			}
			return nil
		})
		if found != nil {
			return found
		}
	}
	sub.Abort()
	l.do(eventbusmodel.BusAction{Op: eventbusmodel.OpAbort, Sub: m.Sub})
	if l.oracle.State.Closed() && l.b.Port() {
		return nil // the description does not say whether the backlog of a closed bus outlives an abort
	}
	return l.read(m.Sub, everything)
}

func (l *lockstep) read(slot, count int) *conformance.Break {
	sub := l.subs[slot]
	if sub == nil {
		return nil
	}
	// The bound keeps a stream without an end from being read for ever. No legal one has more than a warning for each event.
	all := 2*int(l.oracle.State.LastEventID()) + 8
	got := sub.Next(min(count, all))
	compare := func(o *Oracle) *conformance.Break {
		want := o.Read(slot, count)
		return compareItems(l.b, o.trace.subs[slot], want, got)
	}
	found := l.observe(compare)
	if found == nil {
		return nil
	}
	// Only the rest of the stream tells a missing frame from a misplaced one.
	if got.State == driver.StateReady {
		rest := sub.Next(all)
		got = driver.Items{Frames: append(got.Frames, rest.Frames...), State: rest.State}
	}
	count = everything
	return withReleasedNames(cmp.Or(compare(l.oracle), found))
}

func (l *lockstep) drainAll() *conformance.Break {
	for slot := range l.subs {
		if found := l.read(slot, everything); found != nil {
			return found
		}
	}
	return nil
}

// counts compares the numbers that a bus shows.
func (l *lockstep) counts() *conformance.Break {
	got := l.bus.State()
	if want := l.oracle.State.LastEventID(); got.LastEventID != want {
		return broken("ID-001", nextID, want, got.LastEventID)
	}
	found := l.observe(func(o *Oracle) *conformance.Break {
		if want := o.State.Count(); got.SubscriberCount != want {
			return broken("SUBSCRIBE-007", "subscriptions that were made and have not left are counted", want, got.SubscriberCount)
		}
		return nil
	})
	if found != nil {
		// A stream shows whether the cause is a wrong eviction.
		return cmp.Or(l.drainAll(), found)
	}
	return nil
}
