package wire

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// A broker may make a producer wait while a destination is full: it withholds a RECEIPT, or stops reading the connection. STOMP sets no
// time for an answer, so one is lost only if it stays away after the messages have been consumed.

// A producer is what a connection has sent that flow control may hold up.
type producer struct {
	sends []sentBody
	owed  []string // receipts that it has asked for since its first SEND
}

type sentBody struct {
	destination string
	size        int
}

func (pr *producer) wrote(s *Client, f *Frame) {
	if destination, named := f.Lookup("destination"); f.Command == "SEND" && named {
		pr.sends = append(pr.sends, sentBody{destination, len(f.Body)})
	}
	// The RECEIPT of a frame inside a transaction may wait for COMMIT, whatever a queue holds.
	staged := f.Get("transaction") != "" && slices.Contains([]string{"SEND", "ACK", "NACK"}, f.Command)
	if id := f.Get("receipt"); id != "" && pr.sends != nil && !staged && s.Receipts(f.Command) {
		pr.owed = append(pr.owed, id)
	}
}

// wroteBehindUnseen takes a frame that the recorder cannot cut from the one before it, whose counted body went past the recorder.
func (t *traffic) wroteBehindUnseen(f *Frame) {
	head, _ := t.written.Head()
	for line := range strings.SplitSeq(string(head), "\n") {
		if destination, ok := strings.CutPrefix(line, "destination:"); ok {
			t.undrawn[destination]++
		}
	}
	t.producer.wrote(t.s, f)
}

func (pr *producer) received(f *Frame) {
	if f.Command != "RECEIPT" {
		return
	}
	if i := slices.Index(pr.owed, f.Get("receipt-id")); i >= 0 {
		pr.owed = slices.Delete(pr.owed, i, i+1)
	}
}

// RuleOutFlowControl ends the case if the target makes one of its producers wait for a consumer. It reports whether finding that out
// has taken messages or consumers away from the case.
func (s *Client) RuleOutFlowControl() (consumed bool) {
	if s.recorder == nil || s.Known.Probing || s.Target().Reference() {
		return false
	}
	e := &flowExperiment{s: s, unmonitored: s.Unrecorded(), patience: s.WithoutUtmost(s.Timing().Reply)}
	if s.Hasty {
		e.patience = s.Timing().Quiet
	}
	waiting := e.waitingProducers()
	if len(waiting) == 0 {
		return false
	}
	// The journal keeps the exchange as the case has seen it.
	journal := s.recorder.journal
	journal.entries = slices.Clone(journal.entries)
	defer func() { s.recorder.journal = journal }()

	owed := owedTo(waiting)
	e.closeConsumers(waiting)
	e.drainUntil(func() bool { return owedTo(waiting) < owed })
	if i := slices.IndexFunc(waiting, (*Conn).cannotBeRelieved); i >= 0 {
		e.repeatOnNewConnection(waiting[i].traffic.producer.sends)
	}
	e.requireAnyReceipt()
	return e.consumed
}

// A flowExperiment finds out whether an answer comes once there is room.
type flowExperiment struct {
	s           *Client
	unmonitored *Client // for its own connections
	patience    time.Duration
	consumed    bool
}

// waitingProducers returns the connections that have sent messages, and get no RECEIPT.
func (e *flowExperiment) waitingProducers() (waiting []*Conn) {
	s := e.s
	s.TakeIn()
	for _, p := range s.recorder.conns {
		t := p.traffic
		if how, _ := p.Socket.Ending(); t == nil || how != conformance.Open || !t.connected || t.garbled || t.producer.sends == nil {
			continue
		}
		if len(t.producer.owed) == 0 && p.Erred.IsZero() && s.Receipts("SEND") && !t.written.Partial() && !t.refusals.Leaving {
			id := s.Unique(asidePrefix)
			p.writeAside(NewFrame("SEND", "destination", s.SyncSink(), "receipt", id).Carrying(id))
			p.answered(id, time.Now().Add(e.patience))
		}
		if len(t.producer.owed) > 0 && p.Erred.IsZero() {
			waiting = append(waiting, p)
		}
	}
	return waiting
}

// owedTo takes in what has arrived, and counts the receipts that have not.
func owedTo(conns []*Conn) (n int) {
	for _, p := range conns {
		p.TakeIn()
		n += len(p.traffic.producer.owed)
	}
	return n
}

// mayHoldMessages reports whether the connection may get messages that fill their destination until it acknowledges them or leaves.
func (p *Conn) mayHoldMessages() bool {
	return p.traffic != nil && p.traffic.acking
}

// cannotBeRelieved reports whether a producer may go on waiting after a drain: it holds the messages itself, and the target would not
// read its ACKs; or its request for a receipt was never written whole.
func (p *Conn) cannotBeRelieved() bool { return p.mayHoldMessages() || p.WriteTimedOut }

// closeConsumers makes the target take back what is unacknowledged.
func (e *flowExperiment) closeConsumers(except []*Conn) {
	for _, p := range e.s.recorder.conns {
		if p.mayHoldMessages() && !slices.Contains(except, p) {
			p.traffic.tell(record.Event{Kind: record.LostTrack})
			p.Reset() // an orderly end would wait behind what the target has not read
			e.consumed = true
		}
	}
}

// drainUntil consumes from every destination that may hold messages of the case, and ends the case if the answer then comes.
func (e *flowExperiment) drainUntil(answered func() bool) {
	s := e.s
	var consumers []*Conn
	for _, destination := range slices.Sorted(maps.Keys(s.recorder.undrawn)) {
		if s.recorder.undrawn[destination] <= 0 {
			continue
		}
		// A connection for each, so that a name which the target refuses does not keep the others full.
		p := e.unmonitored.TrySession("drain")
		if p == nil {
			break
		}
		defer p.Close()
		p.Send(NewFrame("SUBSCRIBE", "id", "drain", "destination", destination, "ack", "auto"))
		consumers = append(consumers, p)
	}
	began := time.Now()
	for active := began; time.Since(active) < e.patience && time.Since(began) < s.Timing().Case/4 && s.Context().Err() == nil; {
		came := answered()
		time.Sleep(s.Timing().Quiet / 10) // no call waits on several connections, and the messages may be just behind the answer
		for _, p := range consumers {
			if len(p.Drain(Is("MESSAGE"))) > 0 {
				e.consumed, active = true, time.Now()
			}
		}
		switch {
		case came && e.consumed && time.Since(active) < s.Timing().Quiet:
			s.heldUp = true
			casecontext.PaceOf(s.Context()).Unanswered() // a pause of the broker that ends just now looks the same
			s.Unsupported("flow control: the broker makes a producer wait until messages are consumed, and this case leaves more of them waiting than it allows")
		case came:
			s.OutOfTime("a RECEIPT came late, after a consumer had subscribed; the broker may be slow, or apply flow control")
		}
	}
}

// repeatOnNewConnection sends as much as a producer that cannot be relieved. If the new one has to wait too, it is the one to watch.
func (e *flowExperiment) repeatOnNewConnection(sends []sentBody) {
	p := e.unmonitored.TrySession("drain-sender")
	if p == nil {
		return
	}
	defer p.Close()
	e.consumed = true
	for _, own := range e.s.recorder.conns {
		if own.traffic != nil {
			own.traffic.tell(record.Event{Kind: record.LostTrack}) // its subscriptions get these messages
		}
	}
	// One at a time, so that the frame which waits has been written whole.
	deadline := time.Now().Add(e.patience)
	for i := 0; i < len(sends) && time.Now().Before(deadline); i++ {
		body := asidePrefix + strings.Repeat("x", max(0, sends[i].size-len(asidePrefix)))
		p.Send(NewFrame("SEND", "destination", sends[i].destination, "receipt", strconv.Itoa(i)).Carrying(body))
		e.s.recorder.undrawn[sends[i].destination]++
		if p.WriteTimedOut {
			casecontext.PaceOf(e.s.Context()).Unanswered()
			e.s.Inconclusive("the broker stops reading from producers in the middle of a frame; it may apply flow control")
		}
		if p.Await(Is("RECEIPT"), e.patience).Timed {
			e.closeConsumers(nil)
			e.drainUntil(func() bool { return len(p.Drain(Is("RECEIPT"))) > 0 })
			return
		}
	}
}

// requireAnyReceipt ends the case if the target makes every producer wait, as for a limit on all its queues together. No drain of
// this case's destinations lifts that.
func (e *flowExperiment) requireAnyReceipt() {
	p := e.unmonitored.TrySession("drain-control")
	if p == nil {
		return
	}
	defer p.Close()
	e.s.MayHold(e.unmonitored.SyncSink())
	// A broker learns from its first SEND that a connection is a producer. RabbitMQ confirms that one, and only then stops reading.
	for _, turn := range []string{"first", "later"} {
		// Several, since a faulty target may lose one of these too.
		for i := range drainMarkers {
			p.Send(NewFrame("SEND", "destination", e.unmonitored.SyncSink(), "receipt", turn+strconv.Itoa(i)).Carrying("sync"))
		}
		ofTurn := func(f *Frame) bool { return f.Command == "RECEIPT" && strings.HasPrefix(f.Get("receipt-id"), turn) }
		if e.s.Receipts("SEND") && p.Await(ofTurn, e.patience).Timed {
			casecontext.PaceOf(e.s.Context()).Unanswered()
			e.s.Inconclusive("the broker opens sessions, and no longer confirms what they send; it may apply flow control because its memory or disk is full")
		}
	}
}

// HeldUp reports whether flow control has ended the case.
func (s *Client) HeldUp() bool { return s.heldUp }
