package stompmodel

import (
	"fmt"
	"iter"
	"slices"
)

// TransportLimits bound what a client holds for its application and for its socket; each is at least 1.
type TransportLimits struct {
	Events      int // that nobody has taken (STOMP-WAIT-001)
	EventBytes  int // the sum of their sizes by [EventSize] (STOMP-WAIT-002)
	Waiters     int // calls that wait for an event (STOMP-WAIT-004)
	WriteBuffer int // octets that the socket has not taken (STOMP-WAIT-005)
}

// DefaultTransportLimits returns the limits that the laws give by default: 1024, 4 MiB, 256 and 2 MiB.
func DefaultTransportLimits() TransportLimits {
	return TransportLimits{Events: 1024, EventBytes: 4 << 20, Waiters: 256, WriteBuffer: 2 << 20}
}

// A TransportOp is something that happens to a transport.
type TransportOp string

// The operations.
const (
	TransportArrive  TransportOp = "arrive"  // the session reports an event of Kind and Size
	TransportWait    TransportOp = "wait"    // the application asks for an event of Kind
	TransportTimeout TransportOp = "timeout" // the oldest waiter for Kind gives up
	TransportWrite   TransportOp = "write"   // the session has Size octets for the socket
	TransportFlush   TransportOp = "flush"   // the socket takes Size octets
	TransportFail    TransportOp = "fail"    // the session or the socket has failed
)

// A TransportAction is one operation with its arguments.
type TransportAction struct {
	Op   TransportOp
	Kind SessionEventKind
	Size int
}

// Why a transport closes, or refuses a waiter.
const (
	QueueFull       SessionReason = "events"
	QueueBytesFull  SessionReason = "event-bytes"
	WaitersFull     SessionReason = "waiters"
	WriteBufferFull SessionReason = "write-buffer"
)

// A TransportOutput is what the application sees of one action.
type TransportOutput struct {
	// Reason is "" unless the call was refused or the transport has closed. Law is the law that says so.
	Reason SessionReason
	Law    string
	// Handed says that a call has got an event.
	Handed bool
	// Rejected is the number of waiters that the closing has ended.
	Rejected int
}

// A TransportState is a transport between two actions. It is a value: the machine never changes one that it gave out.
type TransportState struct {
	closed   bool
	queue    []queuedEvent
	waiters  []SessionEventKind // oldest first
	buffered int
}

type queuedEvent struct {
	kind SessionEventKind
	size int
}

// Closed reports whether the transport has closed.
func (s TransportState) Closed() bool { return s.closed }

// Held returns what counts against each limit.
func (s TransportState) Held() TransportLimits {
	held := TransportLimits{Events: len(s.queue), Waiters: len(s.waiters), WriteBuffer: s.buffered}
	for _, e := range s.queue {
		held.EventBytes += e.size
	}
	return held
}

// A Transport is the machine of a client's event queue, waiters and write buffer: a model.Machine over [TransportState],
// [TransportAction] and [TransportOutput]. A waiter accepts the events of one kind.
type Transport struct{ limits TransportLimits }

// NewTransport returns the machine, or an error if a limit is below 1.
func NewTransport(l TransportLimits) (Transport, error) {
	if min(l.Events, l.EventBytes, l.Waiters, l.WriteBuffer) < 1 {
		return Transport{}, fmt.Errorf("stompmodel: config: the limits are %+v, want each at least 1", l)
	}
	return Transport{l}, nil
}

// Init returns an open transport that holds nothing.
func (Transport) Init() TransportState { return TransportState{} }

// Actions yields every operation, with sizes of 1 and 2 octets. They reach small limits.
func (Transport) Actions(TransportState) iter.Seq[TransportAction] {
	all := []TransportAction{{Op: TransportFail}}
	for _, kind := range []SessionEventKind{EventHeartBeat, EventMessage, EventReceipt} {
		all = append(all, TransportAction{Op: TransportWait, Kind: kind}, TransportAction{Op: TransportTimeout, Kind: kind})
		all = append(all, TransportAction{TransportArrive, kind, 1}, TransportAction{TransportArrive, kind, 2})
	}
	for _, size := range []int{1, 2} {
		all = append(all, TransportAction{Op: TransportWrite, Size: size}, TransportAction{Op: TransportFlush, Size: size})
	}
	return slices.Values(all)
}

// AppendKey implements model.Machine.
func (Transport) AppendKey(dst []byte, s TransportState) []byte { return fmt.Append(dst, s) }

// Step yields the one outcome of a in s: see model.Machine.
func (m Transport) Step(s TransportState, a TransportAction) iter.Seq2[TransportState, TransportOutput] {
	return func(yield func(TransportState, TransportOutput) bool) { yield(m.Do(s, a)) }
}

// Do returns the state and the outcome of a in s.
func (m Transport) Do(s TransportState, a TransportAction) (TransportState, TransportOutput) {
	if s.closed {
		return s, TransportOutput{Reason: IsClosed, Law: "STOMP-WAIT-016"}
	}
	switch a.Op {
	case TransportArrive:
		return m.arrive(s, queuedEvent{a.Kind, a.Size})
	case TransportWait:
		return m.wait(s, a.Kind)
	case TransportTimeout:
		s.waiters, _ = withoutFirst(s.waiters, func(kind SessionEventKind) bool { return kind == a.Kind })
	case TransportWrite:
		// STOMP-WAIT-005: equality is allowed.
		if a.Size > m.limits.WriteBuffer-s.buffered {
			return s.close(WriteBufferFull, "STOMP-WAIT-005")
		}
		s.buffered += a.Size
	case TransportFlush:
		s.buffered -= min(a.Size, s.buffered)
	case TransportFail:
		return s.close(IsClosed, "STOMP-WAIT-016")
	}
	return s, TransportOutput{}
}

func (m Transport) arrive(s TransportState, e queuedEvent) (TransportState, TransportOutput) {
	var awaited bool
	s.waiters, awaited = withoutFirst(s.waiters, func(kind SessionEventKind) bool { return kind == e.kind })
	switch {
	// STOMP-WAIT-006, STOMP-WAIT-003: it costs no budget, whatever its size.
	case awaited:
		return s, TransportOutput{Handed: true}
	// STOMP-WAIT-007
	case e.kind == EventHeartBeat:
		return s, TransportOutput{}
	// STOMP-WAIT-008: reading never pauses, and nothing is dropped to make room.
	case len(s.queue) == m.limits.Events:
		return s.close(QueueFull, "STOMP-WAIT-001")
	case e.size > m.limits.EventBytes-s.Held().EventBytes:
		return s.close(QueueBytesFull, "STOMP-WAIT-002")
	}
	s.queue = append(slices.Clip(s.queue), e)
	return s, TransportOutput{}
}

func (m Transport) wait(s TransportState, kind SessionEventKind) (TransportState, TransportOutput) {
	var queued bool
	s.queue, queued = withoutFirst(s.queue, func(e queuedEvent) bool { return e.kind == kind })
	switch {
	// STOMP-WAIT-004: a queued event is taken without a waiter.
	case queued:
		return s, TransportOutput{Handed: true}
	case len(s.waiters) == m.limits.Waiters:
		return s, TransportOutput{Reason: WaitersFull, Law: "STOMP-WAIT-004"}
	}
	s.waiters = append(slices.Clip(s.waiters), kind)
	return s, TransportOutput{}
}

// close rejects every waiter and drops all that is held (STOMP-WAIT-016).
func (s TransportState) close(reason SessionReason, law string) (TransportState, TransportOutput) {
	return TransportState{closed: true}, TransportOutput{Reason: reason, Law: law, Rejected: len(s.waiters)}
}

// withoutFirst leaves list as it is, since an older state shares it.
func withoutFirst[E any](list []E, matches func(E) bool) (rest []E, found bool) {
	i := slices.IndexFunc(list, matches)
	if i < 0 {
		return list, false
	}
	return slices.Concat(list[:i], list[i+1:]), true
}
