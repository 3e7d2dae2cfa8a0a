package property

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/model"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

type (
	brokerAcceptor = model.Acceptor[stompmodel.BrokerState, stompmodel.Action, stompmodel.Output]
	brokerRejected = model.Rejected[stompmodel.BrokerState, stompmodel.Action, stompmodel.Output]
)

// maxPropertyStates bounds the states of the machine that one sequence may leave possible.
const maxPropertyStates = 1024

// maxPropertyDeliveries is how often a message may come before what becomes of it is no longer asked: a
// target may put aside what it delivered too often.
const maxPropertyDeliveries = 3

// A departure is what a target did that the machine does not allow.
type departure struct {
	law      string
	reason   string // the rule that should have held
	expected string
	seen     string
	symptom  conformance.Symptom
	timed    bool
	loose    bool // of a MUST, where the specification leaves room
	// ofFraming says that the target has refused a session, for which only an unusual framing could be to blame.
	ofFraming bool
	body      string // of the message that is missing, or that should not have come
	// afterFlood takes the place of the transcript from the first SEND on, since a transcript has no room for the end of a flood.
	afterFlood []conformance.Record
}

// A modelJudge follows one sequence with the broker machine. It does no I/O: it is told what was sent and seen.
type modelJudge struct {
	machine *stompmodel.Broker
	acc     *brokerAcceptor // nil: the sequence is only recorded
	book    *book
	found   *departure
	lost    bool // too many states are possible: nothing can be said any more
	// fresh means that consumers of their own ask for what is left. Before, what was delivered once already is not
	// asked for again: it is enough that it comes back to them.
	fresh bool
	// mayLose are the destinations of which no message is demanded, for a reason that the model does not know.
	mayLose map[string]bool
}

// newJudge returns the judge of a sequence over that many connections, all of them open.
func newJudge(version string, conns int, topics []string, redelivers bool) *modelJudge {
	machine, err := stompmodel.NewBroker(stompmodel.BrokerConfig{
		Conns: conns, Version: stompcodec.Version(version), Redelivers: redelivers,
		Topic: func(destination string) bool { return slices.Contains(topics, destination) },
	})
	if err != nil {
		panic(fmt.Sprintf("broker machine: %v", err))
	}
	acc := model.NewAcceptor(machine, stompmodel.Match)
	acc.MaxStates = maxPropertyStates
	return &modelJudge{machine: machine, acc: acc, book: newBook(version, topics, conns), mayLose: map[string]bool{}}
}

// sent tells that the client writes f on conn; hand is the delivery that an ACK or NACK names.
func (j *modelJudge) sent(conn int, f *wire.Frame, hand *handed) {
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
	case "CONNECT":
		cf = stompmodel.ClientFrame{Command: "CONNECT"}
	}
	j.own(stompmodel.Sent(conn, cf))
	j.book.wrote(conn, f, hand)
}

// dropped tells that the client closes conn.
func (j *modelJudge) dropped(conn int) {
	j.own(stompmodel.Dropped(conn))
	j.book.dropped(conn)
}

// closed tells that the target closed conn.
func (j *modelJudge) closed(conn int) {
	j.own(stompmodel.Closed(conn))
	j.book.dropped(conn)
}

// own takes a step that the machine allows whatever the target did.
func (j *modelJudge) own(step stompmodel.TraceStep) {
	if j.acc == nil || j.lost {
		return
	}
	err := j.acc.Step(step.Action, step.Outcome)
	var rejected *brokerRejected
	if errors.As(err, &rejected) && rejected.Step == step {
		panic(fmt.Sprintf("a step of ours that the machine does not know: %v", err))
	}
	j.lost = j.lost || err != nil
}

// received tells that f arrived on conn and reports whether the machine allows it.
func (j *modelJudge) received(conn int, f *wire.Frame) bool {
	if j.lost || j.found != nil {
		return j.found == nil
	}
	if j.acc == nil {
		j.book.read(conn, f)
		return true
	}
	out := stompmodel.Output{Command: f.Command}
	switch f.Command {
	case "MESSAGE":
		out.Subscription, out.Body = f.Get("subscription"), string(f.Body)
	case "RECEIPT", "ERROR":
		out.ReceiptID = f.Get("receipt-id")
	}
	if f.Command == "ERROR" && j.book.session(conn).isProvisional(out.ReceiptID) {
		out.ReceiptID = "" // the model lets an ERROR name only the frame that it answers
	}
	step := stompmodel.Received(conn, out)
	err := j.acc.Step(step.Action, step.Outcome)
	var rejected *brokerRejected
	switch {
	case errors.As(err, &rejected):
		law, reason := j.book.explain(conn, f)
		j.found = &departure{law: law, reason: reason, expected: allowed(rejected.Allowed), seen: fmt.Sprintf("c%d %s", conn, f), symptom: j.book.symptom(law, conn, f)}
		j.found.body = out.Body
		return false
	case err != nil:
		j.lost = true
		return true
	}
	j.book.read(conn, f)
	return true
}

// unmet returns what the target still owes in every state that is possible, nil if it may owe nothing.
func (j *modelJudge) unmet() *departure { return j.unmetExcept(func(*post) bool { return false }) }

// unmetExcept is like unmet, without the messages whose absence is excused.
func (j *modelJudge) unmetExcept(excused func(*post) bool) *departure {
	if j.lost || j.found != nil || j.acc == nil {
		return nil
	}
	states := j.acc.Possible()
	lists := make([][]departure, len(states))
	for i, s := range states {
		for _, o := range j.machine.Unmet(s, -1) {
			p := j.book.posts[o.Body]
			if p != nil && (j.mayLose[p.dest] || excused(p)) {
				continue
			}
			if p != nil && !j.book.isTopic(p.dest) {
				if n := j.book.deliveries(o.Body); n > maxPropertyDeliveries || n > 0 && !j.fresh {
					continue
				}
			}
			law, reason := j.book.missing(o)
			lists[i] = append(lists[i], departure{law: law, reason: reason, expected: o.What, seen: "nothing arrives", timed: true, body: o.Body, symptom: cmp.Or(absences[law], monitor.Lost)})
		}
		if len(lists[i]) == 0 {
			return nil
		}
	}
	// A law is broken only if it is broken however the target got here.
	for _, d := range lists[0] {
		everywhere := !slices.ContainsFunc(lists, func(list []departure) bool {
			return !slices.ContainsFunc(list, func(other departure) bool { return other.law == d.law })
		})
		if everywhere {
			return &d
		}
	}
	return nil
}

// allowed lists outcomes on one line.
func allowed(outcomes []stompmodel.Output) string {
	if len(outcomes) == 0 {
		return "nothing more on this connection"
	}
	const most = 10
	var parts []string
	for _, o := range outcomes {
		parts = append(parts, o.String())
	}
	slices.Sort(parts)
	parts = slices.Compact(parts)
	if n := len(parts); n > most {
		parts = append(parts[:most:most], fmt.Sprintf("%d more", n-most))
	}
	return strings.Join(parts, " or ")
}
