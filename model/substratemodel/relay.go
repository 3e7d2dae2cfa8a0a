package substratemodel

import (
	"fmt"
	"iter"
	"slices"

	"github.com/assay/assay/model"
)

const (
	maxRelayOps = 4
	maxRelayBox = 8
)

// A RelayConfig sets the operations and faults of a Relay model. Its zero value has no operations.
type RelayConfig struct {
	// Ops is how many operations the browser sends for one object. Flight is how many may be in flight at once; 0 means 1.
	Ops, Flight uint8
	// Fault budgets: failed store calls, disconnects, and premature resends.
	StoreFail, Disconnect, Spurious uint8
}

// Validate reports the first field that is out of range.
func (c RelayConfig) Validate() error {
	for _, f := range []struct {
		name     string
		n, limit uint8
	}{{"Ops", c.Ops, maxRelayOps}, {"Flight", c.Flight, 2}, {"StoreFail", c.StoreFail, 3}, {"Disconnect", c.Disconnect, 3}, {"Spurious", c.Spurious, 2}} {
		if f.n > f.limit {
			return fmt.Errorf("substratemodel: relay config: %s is %d, want at most %d", f.name, f.n, f.limit)
		}
	}
	return nil
}

// A Relay models a stateless edge server between a browser and a store: a model.Lively over [RelayState], [RelayAction] and [RelayOutcome].
// Every connection goes to a different edge.
type Relay struct {
	cfg     RelayConfig
	actions []RelayAction
}

// NewRelay returns the machine for cfg, or the error of cfg.Validate.
func NewRelay(cfg RelayConfig) (*Relay, error) {
	if err := cfg.Validate(); err != nil {
		return nil, err
	}
	cfg.Flight = max(cfg.Flight, 1)
	m := &Relay{cfg: cfg}
	for op := range relayOps {
		m.actions = append(m.actions, RelayAction{Op: op})
	}
	return m, nil
}

// RelayScopes returns Relay configurations that are small enough to explore exhaustively.
func RelayScopes() []model.Scope[RelayConfig] {
	return []model.Scope[RelayConfig]{
		{Name: "R1", Config: RelayConfig{Ops: 3, Flight: 1, StoreFail: 2, Disconnect: 2, Spurious: 1}},
		{Name: "R2", Config: RelayConfig{Ops: 3, Flight: 2, StoreFail: 2, Disconnect: 2, Spurious: 1}},
	}
}

// A RelayOp is the kind of a RelayAction.
type RelayOp uint8

// The actions. Those up to RelayEscalate are fair: see RelayAction.Fair.
const (
	// RelayConnect connects the browser to a new edge, which has no state.
	RelayConnect RelayOp = iota
	// RelaySend sends the browser's next operation. RelayArrive delivers the first operation in transit to the edge, and RelayAck the first
	// ack to the browser.
	RelaySend
	RelayArrive
	RelayAck
	// RelayStored is a store call that succeeds.
	RelayStored
	// RelayResend fires the browser's resend timer when no ack can be expected. RelayEscalate fires it after the last resend, and ends the
	// connection.
	RelayResend
	RelayEscalate
	// RelayFails is a store call that fails without effect. RelayLate is one that times out but still stores the operation.
	RelayFails
	RelayLate
	// RelayDrop ends the connection, and a pending store call has no effect. With RelayDropLate the call still stores the operation.
	RelayDrop
	RelayDropLate
	// RelaySpurious is a resend that comes too early.
	RelaySpurious
	// RelaySecond completes the second queued store call before the first. Only a mutant of the model enables it.
	RelaySecond
	relayOps
)

func (op RelayOp) String() string {
	return name(op, "connect", "send", "arrive", "ack", "stored", "resend", "escalate", "store fails", "store succeeds late", "disconnect", "disconnect, store succeeds late",
		"spurious resend", "second call stored")
}

// A RelayAction is one action.
type RelayAction struct{ Op RelayOp }

func (a RelayAction) String() string { return a.Op.String() }

// Fair reports whether the action is assumed to happen eventually if it stays enabled.
func (a RelayAction) Fair() bool { return a.Op <= RelayEscalate }

// A RelayOutcome is the result of an action. Each number is a seq, or 0 for none.
type RelayOutcome struct {
	Sent   uint8 // the browser sent this operation
	Called uint8 // a store call began for this operation
	Stored uint8 // the sink stored this operation, or found it to be a duplicate
	Acked  uint8 // the edge acked this operation
	Freed  uint8 // the browser removed this operation from its outbox
	Ended  bool  // the browser closed the connection
}

// A relayBox is a list of seqs, oldest first.
type relayBox struct {
	seqs [maxRelayBox]uint8
	n    uint8
}

func (b *relayBox) put(seq uint8) {
	if b.n == maxRelayBox {
		panic(CapacityError("substratemodel: relay: seq list capacity exceeded"))
	}
	b.seqs[b.n] = seq
	b.n++
}

func (b *relayBox) take(i uint8) uint8 {
	seq := b.seqs[i]
	copy(b.seqs[i:], b.seqs[i+1:])
	b.n--
	b.seqs[b.n] = 0
	return seq
}

func (b *relayBox) all() []uint8 { return b.seqs[:b.n] }

// A RelayState is one state of a Relay. It is a plain value.
type RelayState struct {
	// The browser. Its outbox holds the seqs from head to the last operation.
	head, flight, resends uint8
	// The edge, whose state is lost with the connection: the next expected seq, the highest seq stored, the queue of store calls (chain),
	// and the seqs that arrived early (gap).
	up           bool
	next, stored uint8
	chain, gap   relayBox
	// The operations and acks in transit.
	in, acks relayBox
	// The operations that the sink has stored.
	sink relayBox
	// The remaining fault budgets.
	fails, drops, early uint8
}

func (s RelayState) String() string {
	return fmt.Sprintf("up %t; head %d, %d in flight; coming %d, acks %d; next %d, stored %d, chain %d, aside %d; sink %d",
		s.up, s.head, s.flight, s.in.all(), s.acks.all(), s.next, s.stored, s.chain.all(), s.gap.all(), s.sink.all())
}

// Init returns the initial state.
func (m *Relay) Init() RelayState {
	return RelayState{head: 1, fails: m.cfg.StoreFail, drops: m.cfg.Disconnect, early: m.cfg.Spurious}
}

// Actions yields every action.
func (m *Relay) Actions(RelayState) iter.Seq[RelayAction] { return slices.Values(m.actions) }

// Step yields the next state and the outcome of a, or nothing if a is not enabled.
func (m *Relay) Step(s RelayState, a RelayAction) iter.Seq2[RelayState, RelayOutcome] {
	return func(yield func(RelayState, RelayOutcome) bool) {
		if next, o, ok := m.take(s, a.Op); ok {
			yield(next, o)
		}
	}
}

// AppendKey appends the canonical key of s.
func (m *Relay) AppendKey(dst []byte, s RelayState) []byte {
	dst = append(dst, s.head, s.flight, s.resends, flags(s.up), s.next, s.stored, s.fails, s.drops, s.early)
	for _, b := range []*relayBox{&s.chain, &s.gap, &s.in, &s.acks, &s.sink} {
		dst = append(append(dst, b.n), b.all()...)
	}
	return dst
}

func (m *Relay) take(s RelayState, op RelayOp) (RelayState, RelayOutcome, bool) {
	var o RelayOutcome
	fails, pending := s.fails > 0 && s.chain.n > 0, s.chain.n > 0
	switch {
	case op == RelayConnect && !s.up:
		s.up = true
	case op == RelaySend && s.up && s.flight < m.cfg.Flight && s.head+s.flight <= m.cfg.Ops:
		o.Sent = s.head + s.flight
		s.in.put(o.Sent)
		s.flight++
	case op == RelayArrive && s.in.n > 0:
		m.arrive(&s, s.in.take(0), &o)
	case op == RelayAck && s.acks.n > 0:
		// Each seq has one row, and an ack for a row that is not in flight is ignored. SUBSTRATE-ACK-004
		if seq := s.acks.take(0); seq == s.head && s.flight > 0 {
			o.Freed = seq
			s.head++
			s.flight--
			s.resends = 0
		}
	case op == RelayStored && pending:
		m.stored(&s, 0, &o)
	case op == RelayFails && fails, op == RelayLate && fails:
		s.fails--
		m.failed(&s, op == RelayLate, &o)
	case op == RelayResend && s.quiet() && s.resends < escalateAfter:
		s.resends++
		o.Sent = s.head
		s.in.put(s.head)
	case op == RelaySpurious && s.up && s.flight > 0 && s.early > 0:
		s.early--
		o.Sent = s.head
		s.in.put(s.head)
	case op == RelayEscalate && s.quiet() && s.resends >= escalateAfter:
		o.Ended = true
		s.disconnect()
	case op == RelayDrop && s.up && s.drops > 0:
		s.drops--
		s.disconnect()
	case op == RelayDropLate && s.up && s.drops > 0 && pending:
		s.drops--
		m.keep(&s, s.chain.seqs[0], &o)
		s.disconnect()
	default:
		return s, o, false
	}
	return s, o, true
}

// quiet reports whether the first row awaits an ack that cannot come: neither it nor its ack is in transit or queued for the store.
func (s *RelayState) quiet() bool {
	return s.up && s.flight > 0 && !slices.Contains(s.in.all(), s.head) && !slices.Contains(s.acks.all(), s.head) && !slices.Contains(s.chain.all(), s.head)
}

// disconnect ends the connection, losing the edge's state and everything in transit. SUBSTRATE-RELAY-001
func (s *RelayState) disconnect() {
	s.up, s.flight, s.resends, s.next, s.stored = false, 0, 0, 0, 0
	s.chain, s.gap, s.in, s.acks = relayBox{}, relayBox{}, relayBox{}, relayBox{}
}

// arrive queues the next expected seq for the store, and buffers a later one. A new edge accepts any seq as the first
// (SUBSTRATE-RELAY-001). An earlier seq is queued for the store too (SUBSTRATE-RELAY-006).
func (m *Relay) arrive(s *RelayState, seq uint8, o *RelayOutcome) {
	switch {
	case s.next == 0 || seq == s.next:
		s.next = seq + 1
		m.queueStoreCall(s, seq, o)
		for i := 0; i < int(s.gap.n); {
			if s.gap.seqs[i] != s.next {
				i++
				continue
			}
			s.next++
			m.queueStoreCall(s, s.gap.take(uint8(i)), o)
			i = 0
		}
	case seq < s.next:
		m.queueStoreCall(s, seq, o)
	case !slices.Contains(s.gap.all(), seq):
		s.gap.put(seq)
	}
}

func (m *Relay) queueStoreCall(s *RelayState, seq uint8, o *RelayOutcome) {
	s.chain.put(seq)
	if s.chain.n == 1 {
		o.Called = seq
	}
}

func (m *Relay) ack(s *RelayState, seq uint8, o *RelayOutcome) {
	s.acks.put(seq)
	o.Acked = seq
}

// keep adds an operation to the sink, unless it is already there. SUBSTRATE-RELAY-006
func (m *Relay) keep(s *RelayState, seq uint8, o *RelayOutcome) {
	o.Stored = seq
	if !slices.Contains(s.sink.all(), seq) {
		s.sink.put(seq)
	}
}

// stored handles a successful store call: it acks and starts the next call. SUBSTRATE-RELAY-002, SUBSTRATE-RELAY-003
func (m *Relay) stored(s *RelayState, i uint8, o *RelayOutcome) {
	seq := s.chain.take(i)
	m.keep(s, seq, o)
	s.stored = max(s.stored, seq)
	m.ack(s, seq, o)
	if s.chain.n > 0 {
		o.Called = s.chain.seqs[0]
	}
}

// failed handles a store call that failed or, if late, timed out but still took effect (SUBSTRATE-RELAY-008). It drops the queued
// operations and rolls the next expected seq back. SUBSTRATE-RELAY-004, SUBSTRATE-RELAY-005
func (m *Relay) failed(s *RelayState, late bool, o *RelayOutcome) {
	seq := s.chain.take(0)
	if late {
		m.keep(s, seq, o)
	}
	s.chain, s.gap = relayBox{}, relayBox{}
	s.next = seq
	if s.stored > 0 {
		s.next = s.stored + 1
	}
}

// Liveness requires that every operation is eventually stored and acked. SUBSTRATE-RECONNECT-001
func (m *Relay) Liveness() model.Liveness[RelayState, RelayAction] {
	return model.Liveness[RelayState, RelayAction]{
		Law: "SUBSTRATE-RECONNECT-001", Title: "every operation is stored and acked",
		Fair: RelayAction.Fair,
		Goal: func(s RelayState) bool {
			return s.head > m.cfg.Ops && s.sink.n >= m.cfg.Ops && s.chain.n == 0 && s.in.n == 0 && s.acks.n == 0
		},
		Strict: true,
	}
}
