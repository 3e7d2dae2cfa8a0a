package property

import (
	"cmp"
	"fmt"
	"strings"

	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/model/eventbusmodel"
)

// What a move does.
const (
	MovePublish   = "publish"   // publishes in one tick
	MoveSubscribe = "subscribe" // a subscription, with a cursor or live only
	MoveTake      = "take"      // asks
	MoveAbort     = "abort"     // abort, and what asks give after it
	moveReturn    = "return"    // the iterator returns
	MoveSeed      = "seed"      // seeded history
	MoveClose     = "close"     // the end of the bus
	MoveEnd       = "end"       // everything is drained

	moveRetain      = "retain"      // stores an event without delivering it
	moveWait        = "wait"        // the clock advances
	moveCanReplay   = "canReplay"   // asks whether a resume would be complete
	moveCloseClient = "closeClient" // ends the subscriptions of a client
)

// busSlots is how many subscriptions there are at a time.
const busSlots = 4

// A Move is one command of a generated run: a plain value, chosen before anything is played, so that a sequence can be
// shrunk, saved and played again.
type Move struct {
	Op    string `json:"op"`
	Sub   int    `json:"sub,omitempty"`   // slot of the subscription, from 0
	Count int    `json:"count,omitempty"` // of events, or of asks
	Live  bool   `json:"live,omitempty"`  // no cursor
	// Back is how far the cursor is behind the last id; what is negative is ahead of it, and none is below 0.
	Back      int  `json:"back,omitempty"`
	Wrong     bool `json:"wrongEpoch,omitempty"`
	Aborted   bool `json:"aborted,omitempty"`   // the signal, before the subscription
	MaxQueued int  `json:"maxQueued,omitempty"` // 0: roomyQueue

	Size           int  `json:"size,omitempty"` // that the data pads an event to, in bytes; 0: a small event
	Rich           bool `json:"rich,omitempty"` // with an originator, _meta and text beyond ASCII
	Unserialisable bool `json:"unserialisable,omitempty"`
	App            bool `json:"app,omitempty"` // an MCP app, whose HTML is the padding

	Client string `json:"client,omitempty"` // that owns a subscription, or is closed
	Millis int    `json:"ms,omitempty"`     // that pass
}

// Values of Move.MaxQueued.
const (
	defaultQueue = -1  // the option is left out
	roomyQueue   = 320 // the cap of stored moves that name none
)

// String says the move in a few words.
func (m Move) String() string {
	with := func(set bool, text string) string {
		if set {
			return ", " + text
		}
		return ""
	}
	switch m.Op {
	case MovePublish, MoveSeed, moveRetain:
		return fmt.Sprintf("%s %d", m.Op, m.Count) + ifSet("size", m.Size) + with(m.Rich, "with originator, _meta and non-ASCII text") +
			with(m.Unserialisable, "unserialisable") + with(m.App, "an MCP app")
	case moveWait:
		return fmt.Sprintf("%d ms pass", m.Millis)
	case moveCanReplay:
		return fmt.Sprintf("canReplayFrom the last id %+d", -m.Back)
	case moveCloseClient:
		return "the subscriptions of client " + m.Client + " are closed"
	case MoveTake:
		return fmt.Sprintf("s%d reads up to %d", m.Sub, m.Count)
	case MoveAbort, moveReturn:
		return fmt.Sprintf("s%d %ss", m.Sub, m.Op)
	case MoveSubscribe:
		return fmt.Sprintf("s%d subscribes", m.Sub) + with(!m.Live, fmt.Sprintf("cursor at the last id %+d", -m.Back)) + ifSet("maxQueued", m.MaxQueued) +
			with(m.Wrong, "wrong epoch") + with(m.Aborted, "already aborted") + with(m.Client != "", "as client "+m.Client)
	case MoveEnd:
		return "every subscriber reads all"
	}
	return m.Op
}

// Simpler returns moves that do less.
func (m Move) Simpler() (out []Move) {
	for _, simplify := range []func(*Move){
		func(m *Move) { m.Count = (m.Count + 1) / 2 },
		func(m *Move) { m.Count = max(m.Count-1, min(m.Count, 1)) },
		func(m *Move) { m.MaxQueued = min(m.MaxQueued, 1) },
		func(m *Move) { m.MaxQueued = max(m.MaxQueued-1, min(m.MaxQueued, 1)) },
		func(m *Move) { m.Live, m.Back = m.Op == MoveSubscribe, 0 },
		func(m *Move) { m.Wrong, m.Rich = false, false },
		func(m *Move) { m.Aborted, m.Unserialisable = false, false },
		func(m *Move) { m.Size = 0 },
		func(m *Move) { m.App = false },
		func(m *Move) { m.Client = "" },
	} {
		simpler := m
		if simplify(&simpler); simpler != m {
			out = append(out, simpler)
		}
	}
	if m.Op == MoveAbort {
		out = append(out, Move{Op: MoveEnd}) // the abort may only have led to the read that follows it
	}
	return out
}

const smallData = `{"k":0}`

// event returns what the move publishes next, for the target and for the model. Its data names id, so that events differ.
func (m Move) event(id int64) (driver.Event, eventbusmodel.Input) {
	event, in := driver.Event{}, eventbusmodel.Input{Type: driver.PlainType, Unserialisable: m.Unserialisable}
	if m.Unserialisable {
		event.Special = driver.BigInt
		return event, in
	}
	text := fmt.Sprint(id)
	if m.Rich {
		text += "é€😀"
		in.Originator, in.Meta = "c1", `"a":1`
		event.Originator, event.Meta = in.Originator, "{"+in.Meta+"}"
	}
	data := func(padding int) string { return `{"p":"` + text + strings.Repeat("a", padding) + `"}` }
	if m.App {
		event.Type, in.Type = driver.App("").Type, driver.App("").Type
		data = func(padding int) string { return driver.App(text + strings.Repeat("a", padding)).Data }
	}
	if in.Data = data(0); m.Size > 0 {
		in.Data = data(max(0, m.Size-sizeOf(in, id)))
	}
	event.Data = in.Data
	return event, in
}

// sizeOf returns the size of the event that the model makes of an input.
func sizeOf(in eventbusmodel.Input, id int64) int {
	return len(eventOf(in, id, driver.StartOfTime).JSON())
}

func eventOf(in eventbusmodel.Input, id, now int64) eventbusmodel.Frame {
	return eventbusmodel.Frame{
		V: eventbusmodel.SchemaVersion, ID: id, Type: in.Type, Data: in.Data, Originator: in.Originator, Meta: in.Meta, Timestamp: float64(now),
	}
}

// subscription returns how the move subscribes to a bus with that last id, for the target and for the model.
func (m Move) subscription(last int64) (options []driver.SubOption, a eventbusmodel.BusAction) {
	a = eventbusmodel.BusAction{Op: eventbusmodel.OpSubscribe, Sub: m.Sub, Aborted: m.Aborted}
	if m.MaxQueued != defaultQueue {
		a.MaxQueued = cmp.Or(m.MaxQueued, roomyQueue)
		options = append(options, driver.MaxQueued(a.MaxQueued))
	}
	if !m.Live {
		a.Cursor, a.After = true, max(0, last-int64(m.Back))
		options = append(options, driver.ResumeAfter(a.After))
	}
	if m.Wrong {
		a.Epoch = eventbusmodel.EpochWrong
		options = append(options, driver.WithEpoch("of-another-bus"))
	}
	if m.Client != "" {
		a.Client = m.Client
		options = append(options, driver.OfClient(m.Client))
	}
	if m.Aborted {
		options = append(options, driver.Aborted())
	}
	return options, a
}
