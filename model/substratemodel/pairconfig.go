package substratemodel

import (
	"fmt"

	"github.com/assay/assay/model"
)

// The capacities of a Pair's fixed-size state.
const (
	maxScript = 5
	maxRows   = 7
	maxInbox  = 6
	maxGap    = 3
	maxWire   = 12
	maxOld    = 2
	maxBudget = 2
)

// DefaultWindow is how far ahead of the next expected seq a frame may be and still be buffered. SUBSTRATE-SEQ-004
const DefaultWindow = 64

// escalateAfter is the default number of unanswered resends after which a side ends the connection. SUBSTRATE-OUTBOX-005 says three; the
// model uses one, because more add states but no new behaviour.
const escalateAfter = 1

// Budgets limit how often each fault or optional event may happen.
type Budgets struct {
	Drop, Duplicate, Reorder uint8 // frames lost, duplicated or reordered, in either direction
	Disconnect, Takeover     uint8 // connections that end, or that a newer one replaces
	CrashA, CrashB           uint8
	Spurious                 uint8 // resends while the frame or its ack is still in transit
	OpenB, CloseB            uint8 // B's application opens or closes the object on its own initiative
	Flip                     uint8 // changes in whether B's authorization policy denies the first operation
	StoreFail                uint8 // failed store writes, when enqueueing or when committing a received frame
	Full                     uint8 // new operations that B refuses with queue_full
	StaleAck                 uint8 // forged acks with a wrong receipt
	Expire                   uint8 // clock jumps of more than seven days
	Foreign                  uint8 // frames from a third peer that knows the object's name
	AskB                     uint8 // reqs by B's application; cannot be combined with OpenB or CloseB
}

// A PairConfig sets the calls, limits and faults of a Pair model. Its zero value has an empty script and no faults.
type PairConfig struct {
	// Script lists the calls of A's application, in order: open, close, send or req.
	Script []Kind
	// Live starts with the object live on both sides, opened by A. Otherwise neither side knows it.
	Live bool
	// Half, together with Live, starts with B having lost its record of the object.
	Half bool
	// Denied lists the positions in Script, starting at 1, of the operations that B's authorization policy initially denies.
	Denied []int
	// Pipeline lets A have several operations in flight. No conforming sender does; the option checks that B enforces the order itself.
	Pipeline bool
	// Flight is how many operations Pipeline allows in flight, at most 4; 0 means 2.
	Flight uint8
	// Volatile makes A lose its outbox in a crash, so that its seqs restart under a new epoch.
	Volatile bool
	// Fails makes B's application answer a req with an error.
	Fails bool
	// Handler splits each delivery into two steps, the handler's call and its return, so that a crash can come between them.
	Handler bool
	// SameID gives B's own operations the id of A's first operation.
	SameID bool
	// Window is how far ahead of the next expected seq a frame may be and still be buffered; 0 means DefaultWindow.
	Window uint8
	// Bodies is the byte limit of the gap buffer, as a number of sends, reqs and results with bodies of one size; 0: unlimited.
	Bodies uint8
	// Resends is how many resends may go unanswered before the sender ends the connection, at most 3; 0 means 1.
	Resends uint8
	// Inbox is the capacity of B's inbox, beyond which operations are refused with queue_full; 0: unlimited.
	Inbox uint8
	// Outbox is the outbox capacity of each side; 0: unlimited. With that many rows a side refuses its application's opens, sends and reqs.
	// With that many unacked answers it refuses those operations from the peer as well.
	Outbox uint8
	// Marks are the times, in ms from the start, that the clock steps through. Without marks no time passes.
	Marks   []int64
	Budgets Budgets
}

// Validate reports the first field that is out of range.
func (c PairConfig) Validate() error {
	if len(c.Script) > maxScript {
		return fmt.Errorf("substratemodel: pair config: Script has %d operations, want at most %d", len(c.Script), maxScript)
	}
	for i, k := range c.Script {
		if k < KindOpen || k > KindReq {
			return fmt.Errorf("substratemodel: pair config: Script[%d] is %v, want open, close, send or req", i, k)
		}
	}
	for i, op := range c.Denied {
		if op < 1 || op > len(c.Script) {
			return fmt.Errorf("substratemodel: pair config: Denied[%d] is %d, want 1 to %d", i, op, len(c.Script))
		}
	}
	for i, at := range c.Marks {
		if at <= 0 || i > 0 && at <= c.Marks[i-1] || i > 200 {
			return fmt.Errorf("substratemodel: pair config: Marks[%d] is %d, want at most 200 times, each later than the one before", i, at)
		}
	}
	if c.Flight > maxGap+1 {
		return fmt.Errorf("substratemodel: pair config: Flight is %d, want at most %d", c.Flight, maxGap+1)
	}
	if c.Resends > 3 {
		return fmt.Errorf("substratemodel: pair config: Resends is %d, want at most 3", c.Resends)
	}
	if c.Outbox > 0 && (c.Pipeline || c.SameID) {
		return fmt.Errorf("substratemodel: pair config: Outbox is %d, want 0 with Pipeline or SameID", c.Outbox)
	}
	if b := &c.Budgets; b.AskB > 0 && (b.OpenB > 0 || b.CloseB > 0 || c.SameID) {
		return fmt.Errorf("substratemodel: pair config: Budgets.AskB is %d, want 0 with OpenB, CloseB or SameID", b.AskB)
	}
	for _, b := range c.Budgets.all() {
		if *b.left > maxBudget {
			return fmt.Errorf("substratemodel: pair config: Budgets.%s is %d, want at most %d", b.name, *b.left, maxBudget)
		}
	}
	return nil
}

type budget struct {
	name string
	left *uint8
}

func (b *Budgets) all() []budget {
	return []budget{
		{"Drop", &b.Drop},
		{"Duplicate", &b.Duplicate},
		{"Reorder", &b.Reorder},
		{"Disconnect", &b.Disconnect},
		{"Takeover", &b.Takeover},
		{"CrashA", &b.CrashA},
		{"CrashB", &b.CrashB},
		{"Spurious", &b.Spurious},
		{"OpenB", &b.OpenB},
		{"CloseB", &b.CloseB},
		{"Flip", &b.Flip},
		{"StoreFail", &b.StoreFail},
		{"Full", &b.Full},
		{"StaleAck", &b.StaleAck},
		{"Expire", &b.Expire},
		{"Foreign", &b.Foreign},
		{"AskB", &b.AskB},
	}
}

// A Pair models one object shared by two sides: a model.Lively over [PairState], [PairAction] and [PairOutcome].
type Pair struct {
	cfg     PairConfig
	actions []PairAction
	window  uint8
	resends uint8
	opens   bool // the script opens the object and does not close it
}

// NewPair returns the machine for cfg, or the error of cfg.Validate.
func NewPair(cfg PairConfig) (*Pair, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	m := &Pair{cfg: cfg, window: cfg.Window}
	if m.window == 0 {
		m.window = DefaultWindow
	}
	m.resends = cfg.Resends
	if m.resends == 0 {
		m.resends = escalateAfter
	}
	for _, k := range cfg.Script {
		m.opens = (m.opens || k == KindOpen) && k != KindClose
	}
	m.actions = m.allActions()
	return m, nil
}

// Config returns the configuration.
func (m *Pair) Config() PairConfig { return m.cfg }

// kind returns the kind of an operation of either side.
func (m *Pair) kind(op uint8) Kind {
	switch {
	case op >= OpOpenB && m.cfg.Budgets.AskB > 0:
		return KindReq
	case op == OpOpenB:
		return KindOpen
	case op == OpCloseB:
		return KindClose
	case int(op) <= len(m.cfg.Script):
		return m.cfg.Script[op-1]
	}
	return KindNone
}

// idOf returns the id of an operation.
func (m *Pair) idOf(op uint8) uint8 {
	if m.cfg.SameID && op >= OpOpenB {
		return 1
	}
	return op
}

var _ model.Lively[PairState, PairAction, PairOutcome] = (*Pair)(nil)
