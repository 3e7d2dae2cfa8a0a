// Package oracle judges a session on the broker model. It is told, in order, what was sent and what was seen, and does no I/O and reads
// no clock: the same events always give the same verdict.
//
// It keeps every state of the model that the answers so far allow. A frame whose outcome STOMP leaves open adds a state for each thing
// that a broker may make of it. The target has departed from the model once no state is left.
package oracle

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

type (
	brokerAcceptor = model.Acceptor[stompmodel.BrokerState, stompmodel.Action, stompmodel.Output]
	brokerRejected = model.Rejected[stompmodel.BrokerState, stompmodel.Action, stompmodel.Output]
)

// maxStates returns how many states of the machine a session with so many messages may leave possible. Each step costs their product,
// and one session with a thousand states of hundreds of messages would take as long as a thousand others.
func maxStates(messages int) int {
	const most, mostProduct = 1024, 1 << 16
	return min(most, mostProduct/max(1, messages))
}

// maxDeliveries is how often a message may come before what becomes of it is no longer asked: a target may put aside what it delivered
// too often.
const maxDeliveries = 3

// A Departure is what a target did that the model does not allow.
type Departure struct {
	conformance.Break
	Loose bool   // of a MUST, where the specification leaves room
	Key   string // of the message that is missing, or that should not have come
}

// Config says what a session is played on.
type Config struct {
	Version string
	Conns   int // all of them open
	Topics  []string
	// Redelivers says that the target is known to deliver again what a consumer has left unsettled.
	Redelivers bool
	// TiesQueues says that a SEND with persistent:false may make a queue that ends with the sender's connection, as on RabbitMQ.
	TiesQueues bool
	// Lenient has the judge only keep the book, and allow everything.
	Lenient bool
}

// A Judge follows one session.
type Judge struct {
	*book
	// Found is the first departure; nil while there is none.
	Found *Departure
	// Lost says that too many states are possible, so that nothing can be said any more.
	Lost bool
	// Redeliveries and Interpreted are what the frames of the messages have shown.
	Redeliveries Redeliveries
	Interpreted  []Interpretation

	machine  *stompmodel.Broker
	acc      *brokerAcceptor // nil if it is lenient
	messages messages
	// fresh means that consumers of their own ask for what is left. Before, what was delivered once already is not
	// asked for again: it is enough that it comes back to them.
	fresh bool
	// mayLose are the destinations of which no message is demanded, for a reason that the model does not know.
	mayLose map[string]bool
	ties    []*tie

	redelivers     bool // see [Config]
	tiesQueues     bool // see [Config]
	demandsReturns bool // see [Judge.DemandReturns]
}

// New returns the judge of a session in which nothing has been sent.
func New(c Config) *Judge {
	j := &Judge{book: newBook(c.Version, c.Topics, c.Conns), mayLose: map[string]bool{}, tiesQueues: c.TiesQueues}
	j.messages = messages{keys: map[string]string{}, byBody: map[string]*message{}}
	if j.redelivers = c.Redelivers; c.Lenient {
		return j
	}
	var err error
	j.machine, err = stompmodel.NewBroker(stompmodel.BrokerConfig{Conns: c.Conns, Version: stompcodec.Version(c.Version), Redelivers: c.Redelivers, Topic: j.IsTopic})
	if err != nil {
		panic(fmt.Sprintf("broker machine: %v", err))
	}
	j.acc = model.NewAcceptor(j.machine, stompmodel.Match)
	j.acc.MaxStates = maxStates(0)
	return j
}

// Sent tells that the client writes f on conn. hand is the delivery that an ACK or NACK names; nil if it names none.
func (j *Judge) Sent(conn int, f *codec.Frame, hand *Delivery) {
	if j.messages.add(f); j.acc != nil {
		j.acc.MaxStates = maxStates(j.Posted())
	}
	j.follow(conn, j.messages.keyed(f), hand)
}

func (j *Judge) follow(conn int, f *codec.Frame, hand *Delivery) {
	s := j.session(conn)
	j.nacked = nil
	s.asked(f)
	j.noteTies(s, f)
	readings := j.readingsOf(s, f, hand)
	if readings == nil {
		j.own(stompmodel.Sent(conn, clientFrame(f, hand)))
		j.wrote(s, f, hand)
		return
	}
	s.doubted = true
	var traces [][]stompmodel.TraceStep
	for _, frames := range readings {
		var trace []stompmodel.TraceStep
		for _, frame := range frames {
			trace = append(trace, stompmodel.Sent(conn, frame))
		}
		traces = append(traces, trace)
	}
	if j.acc != nil && !j.Lost {
		j.afterOwn(j.acc.StepOneOf(traces...))
	}
}

func clientFrame(f *codec.Frame, hand *Delivery) stompmodel.ClientFrame {
	cf := stompmodel.ClientFrame{
		Command: f.Command, Destination: f.Get("destination"), ID: f.Get("id"), Ack: f.Get("ack"),
		Transaction: f.Get("transaction"), Receipt: f.Get("receipt"),
	}
	switch f.Command {
	case "SEND":
		cf.Body = string(f.Body)
	case "SUBSCRIBE":
		cf.Ack = cmp.Or(cf.Ack, "auto")
	case "ACK", "NACK":
		// What names the message on the wire differs by version; the machine goes by its body.
		cf.ID, cf.Message = hand.named, hand.body
	}
	return cf
}

// Dropped tells that the client closes conn.
func (j *Judge) Dropped(conn int) {
	j.own(stompmodel.Dropped(conn))
	j.dropped(conn)
}

// Closed tells that the target closed conn.
func (j *Judge) Closed(conn int) {
	j.own(stompmodel.Closed(conn))
	j.dropped(conn)
}

// own takes a step that the machine allows whatever the target did.
func (j *Judge) own(step stompmodel.TraceStep) {
	if j.acc != nil && !j.Lost && j.Found == nil {
		j.afterOwn(j.acc.Step(step.Action, step.Outcome))
	}
}

func (j *Judge) afterOwn(err error) {
	if _, rejected := errors.AsType[*brokerRejected](err); rejected && j.Found == nil {
		panic(fmt.Sprintf("a step of ours that the machine does not know: %v", err))
	}
	j.Lost = err != nil && j.Found == nil
}

// Received tells that f arrived on conn.
func (j *Judge) Received(conn int, f *codec.Frame) {
	if f.Command == "MESSAGE" && j.acc != nil && j.Found == nil {
		j.noteDelivery(f)
		j.Found = j.inspect(f)
	}
	j.check(conn, j.messages.keyed(f))
}

func (j *Judge) check(conn int, f *codec.Frame) {
	switch {
	case j.Lost || j.Found != nil:
		return
	case j.acc == nil:
		j.read(conn, f)
		return
	}
	s, out := j.session(conn), stompmodel.Output{Command: f.Command}
	switch f.Command {
	case "MESSAGE":
		out.Subscription, out.Body = f.Get("subscription"), string(f.Body)
	case "RECEIPT":
		out.ReceiptID = f.Get("receipt-id")
	case "ERROR":
		// The model lets an ERROR name only the frame that it answers. The cases about doubtful frames judge what it names behind one.
		if id := f.Get("receipt-id"); !s.isProvisional(id) && !s.doubted {
			out.ReceiptID = id
		}
	}
	err := j.accept(s, out)
	if rejected, is := errors.AsType[*brokerRejected](err); is {
		law, reason := j.explain(conn, f)
		j.Found = &Departure{Key: out.Body, Break: conformance.Break{
			Law: law, Reason: reason, Expected: allowed(rejected.Allowed), Seen: fmt.Sprintf("c%d %s", conn, f), Symptom: j.symptom(law, conn, f),
		}}
		return
	}
	if j.Lost = err != nil; j.Lost {
		return
	}
	switch t := s.twins[out.Subscription]; {
	case f.Command == "ERROR":
		j.Found = s.keptTwin()
	case t != nil && j.version == "1.2":
		j.Found = t.mislabelled(j.DestinationOf(out.Body), f.Get("destination"))
	}
	j.read(conn, f)
}

func (j *Judge) accept(s *connection, out stompmodel.Output) error {
	if len(s.twins) > 0 {
		return j.acc.StepOneOf(s.readingsOfAnswer(out)...)
	}
	step := stompmodel.Received(s.conn, out)
	return j.acc.Step(step.Action, step.Outcome)
}

// BeginAfresh tells that all connections have ended, and that new consumers now ask for what is left.
func (j *Judge) BeginAfresh() { j.fresh = true }

// MayLose tells that no message of a destination can be demanded any more.
func (j *Judge) MayLose(dest string) { j.mayLose[dest] = true }

// MayHaveLost reports whether the judge was told so, or the destination may have ended with the connection that it was tied to.
func (j *Judge) MayHaveLost(dest string) bool {
	return j.mayLose[dest] || j.anyPost(func(_ string, p *post) bool { return p.dest == dest && j.isOrphaned(p) })
}

// Unmet returns what the target still owes in every state that is possible, nil if it may owe nothing.
func (j *Judge) Unmet() *Departure { return j.UnmetExcept(func(string) bool { return false }) }

// UnmetExcept is like Unmet, without the messages of the destinations that are excused.
func (j *Judge) UnmetExcept(excused func(dest string) bool) *Departure {
	if j.Lost || j.Found != nil || j.acc == nil {
		return nil
	}
	owed := j.unmetInModel(excused)
	// A missing redelivery is no finding, and must not stand in the way of one.
	if i := slices.IndexFunc(owed, func(d Departure) bool { return d.Law != redeliveryLaw }); i >= 0 {
		return &owed[i]
	}
	if unreturned := j.unreturned(excused); unreturned != nil || len(owed) == 0 {
		return unreturned
	}
	return &owed[0]
}

// redeliveryLaw leaves it to the target whether a message comes again.
const redeliveryLaw = "STOMP-SUBSCRIBE-008"

func (j *Judge) unmetInModel(excused func(dest string) bool) []Departure {
	states := j.acc.Possible()
	lists := make([][]Departure, len(states))
	for i, s := range states {
		for _, o := range j.machine.Unmet(s, -1) {
			p := j.posts[o.Body]
			if p != nil && (j.isOrphaned(p) || j.mayLose[p.dest] || excused(p.dest)) {
				continue
			}
			if p != nil && !j.IsTopic(p.dest) {
				if n := j.deliveries(o.Body); n > maxDeliveries || n > 0 && !j.fresh {
					continue
				}
			}
			law, reason := j.missing(o)
			lists[i] = append(lists[i], Departure{Key: o.Body, Break: conformance.Break{
				Law: law, Reason: reason, Expected: withoutTwinMarks(o.What), Seen: "nothing arrives", Timed: true, Symptom: cmp.Or(Absences[law], monitor.Lost),
			}})
		}
		if len(lists[i]) == 0 {
			return nil
		}
	}
	// A law is broken only if it is broken however the target got here.
	owed := lists[0]
	for _, list := range lists[1:] {
		owed = slices.DeleteFunc(owed, func(d Departure) bool {
			return !slices.ContainsFunc(list, func(other Departure) bool { return other.Law == d.Law })
		})
	}
	return owed
}

// allowed lists outcomes on one line.
func allowed(outcomes []stompmodel.Output) string {
	if len(outcomes) == 0 {
		return "nothing more on this connection"
	}
	const most = 10
	var parts []string
	for _, o := range outcomes {
		parts = append(parts, withoutTwinMarks(o.String()))
	}
	slices.Sort(parts)
	parts = slices.Compact(parts)
	if n := len(parts); n > most {
		parts = append(parts[:most:most], fmt.Sprintf("%d more", n-most))
	}
	return strings.Join(parts, " or ")
}
