package property

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// An Oracle steps the bus model, and reads its subscriptions as the adapter protocol does.
type Oracle struct {
	machine *eventbusmodel.Bus
	State   eventbusmodel.BusState
	// handed holds the answer to a pending read, until the next reading operation reports it.
	handed [busSlots]*eventbusmodel.BusHanded
	trace  trace
	waited time.Duration
}

// NewOracle returns the model of a new bus with these settings.
func NewOracle(b *driver.T, s driver.BusSettings, reading eventbusmodel.BusReading) *Oracle {
	cfg := eventbusmodel.BusConfig{
		RingSize: s.RingSize, MaxSubscribers: s.MaxSubscribers, MaxQueuedBytes: int64(s.MaxQueuedBytes), ReplayBudgetBytes: int64(s.ReplayBudgetBytes),
		MaxRingBytes: int64(s.MaxRingBytes), OversizedBytes: int64(s.OversizedBytes), MaxOversizedBytes: int64(s.MaxOversizedBytes),
		OversizedRetention: time.Duration(s.OversizedRetentionMs) * time.Millisecond,
		Slots:              busSlots, Reading: reading,
	}
	cfg.Dialect, _ = eventbusmodel.ParseDialect(b.Version()) // a case runs only in the dialects that the model has
	machine, err := eventbusmodel.NewBus(cfg)
	if err != nil {
		b.Inconclusive("the settings of the bus are invalid: %v", err)
	}
	return &Oracle{machine: machine, State: machine.Init(), trace: trace{cfg: machine.Config()}}
}

// Do takes an action, which must be possible.
func (o *Oracle) Do(a eventbusmodel.BusAction) eventbusmodel.BusOutput {
	o.waited += a.Wait
	a.Now = float64(driver.StartOfTime + o.waited.Milliseconds())
	after, out, ok := o.machine.Do(o.State, a)
	if !ok {
		panic(fmt.Sprintf("%s is impossible in the model: %s", a, o.State))
	}
	o.trace.step(o.State, a, after, out)
	o.State = after
	if a.Op == eventbusmodel.OpSubscribe {
		o.handed[a.Sub] = nil
	}
	for _, h := range out.Handed {
		o.handed[h.Sub] = &h
	}
	return out
}

// Items are what reading a subscription of the model gave.
type Items struct {
	Frames []eventbusmodel.Frame
	State  string
}

// Read reads up to count items of a subscription.
func (o *Oracle) Read(slot, count int) Items {
	got := Items{State: driver.StateReady}
	for len(got.Frames) < count && got.State == driver.StateReady {
		switch next, frame := o.next(slot); next {
		case eventbusmodel.NextItem:
			got.Frames = append(got.Frames, *frame)
		case eventbusmodel.NextParked:
			got.State = driver.StateParked
		case eventbusmodel.NextDone:
			got.State = driver.StateDone
		}
	}
	o.trace.read(slot, got)
	return got
}

func (o *Oracle) next(slot int) (eventbusmodel.NextState, *eventbusmodel.Frame) {
	handed := o.handed[slot]
	o.handed[slot] = nil
	switch {
	case handed != nil && handed.Done:
		return eventbusmodel.NextDone, nil
	case handed != nil:
		return eventbusmodel.NextItem, &handed.Frame
	case o.State.Sub(slot).Asks > 0:
		return eventbusmodel.NextParked, nil
	}
	out := o.Do(eventbusmodel.BusAction{Op: eventbusmodel.OpNext, Sub: slot})
	return out.Next, out.Item
}

// Encoded returns the items as an adapter would report them.
func (i Items) Encoded() driver.Items {
	out := driver.Items{State: i.State}
	for _, f := range i.Frames {
		out.Frames = append(out.Frames, encoded(f))
	}
	return out
}

// reported returns the JSON of a frame as an adapter would report it.
func reported(f eventbusmodel.Frame) string {
	f.Unserialisable = false // an adapter leaves out only the data
	return f.JSON()
}

func encoded(f eventbusmodel.Frame) *driver.Frame {
	frame, err := driver.ParseFrame([]byte(reported(f)))
	if err != nil {
		panic(err)
	}
	return frame
}
