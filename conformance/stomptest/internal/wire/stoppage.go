package wire

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/reproduce"
)

// StoppageCase runs [JudgeStoppages].
const StoppageCase = "stomp/server/subscribe/after-the-last-subscriber-left"

var stopsWorking = monitor.Fault(conformance.SymptomMissing, "", conformance.LosesData, "A destination stops working after its last subscriber has left")

// A departure is a way in which a subscriber leaves.
type departure struct {
	words                             string
	unsubscribes, disconnects, closes bool
}

var (
	byUnsubscribe = departure{words: "UNSUBSCRIBE", unsubscribes: true}
	byDisconnect  = departure{words: "DISCONNECT", disconnects: true, closes: true}
	byClose       = departure{words: "closing its connection", closes: true}
	afterDrain    = departure{words: "UNSUBSCRIBE and DISCONNECT", unsubscribes: true, disconnects: true, closes: true}
)

func (d departure) leave(p *Conn) {
	if d.unsubscribes {
		p.Send(NewFrame("UNSUBSCRIBE", "id", "1"))
	}
	if d.disconnects {
		p.Send(NewFrame("DISCONNECT"))
	}
	if d.closes {
		p.Close()
	}
}

// A stoppage is a destination that has delivered, and does not for the next subscriber.
type stoppage struct {
	name    string
	kind    kind
	after   departure
	refusal string // empty: nothing arrives, and nobody is told
}

// An attempt is one new subscriber of a destination.
type attempt struct {
	subscriber *Conn // nil: the target opens no session
	works      bool
	refusal    string
}

// attempt is quick on a target that works. Its SEND may overtake the SUBSCRIBE and be refused for that, so a failure is tried again slowly.
// former is the previous subscriber, if there is one: a target that still delivers to it has another fault.
func (s *T) attempt(name string, former *Conn) attempt {
	a := s.attemptWithin(name, former, 0, s.Timing().Quiet)
	if a.works || a.subscriber == nil {
		return a
	}
	byDisconnect.leave(a.subscriber)
	return s.attemptWithin(name, former, s.Timing().Quiet, s.Timing().Reply)
}

func (s *T) attemptWithin(name string, former *Conn, pause, within time.Duration) attempt {
	sender, subscriber := s.TrySession("sender"), s.TrySession("subscriber")
	if sender == nil || subscriber == nil {
		return attempt{}
	}
	defer sender.Close()
	a := attempt{subscriber: subscriber}
	subscriber.Send(NewFrame("SUBSCRIBE", "id", "1", "destination", name, "ack", "auto"))
	subscriber.Ends(pause)
	body := s.Unique("m")
	ours := func(f *Frame) bool { return f.Command == "MESSAGE" && strings.Contains(string(f.Body), body) }
	// One message would not do, since a queue may give some to a subscriber whose leaving it has not noticed.
	interval := max(within/30, 4*s.Timing().RTT) // more would pile up on a slow target
	for deadline := time.Now().Add(within); !a.works && a.refusal == "" && time.Now().Before(deadline) && s.Context().Err() == nil; {
		sender.Deliver(name, body)
		a.works = subscriber.Watch(Is("MESSAGE"), interval) != nil || former != nil && former.Drain(ours) != nil
		a.refusal = cmp.Or(subscriber.refusal(), sender.refusal())
	}
	return a
}

// findStoppages has one subscriber after another come to each destination and leave it. It returns the first stoppage of each kind, and
// whether any destination was seen to outlast a subscriber. earlier is how one has left them all after a delivery; nil: they are new.
func (s *T) findStoppages(names [2][]string, earlier *departure) (found []stoppage, outlasted bool) {
	left, formers := map[string]*departure{}, map[string]*Conn{}
	for _, name := range slices.Concat(names[:]...) {
		left[name] = earlier
	}
	for round, way := range []departure{byUnsubscribe, byDisconnect, byClose, byDisconnect} {
		if round > 0 {
			time.Sleep(s.Timing().Quiet) // a target may remove a destination a moment later
		}
		for k := range names {
			way := way
			if way == byClose && kind(k) == queueKind {
				way = byDisconnect // a queue that overlooks a close has a case of its own
			}
			for _, name := range names[k] {
				a := s.attempt(name, formers[name])
				if former := formers[name]; former != nil {
					byDisconnect.leave(former)
				}
				if a.subscriber != nil && !a.works {
					byDisconnect.leave(a.subscriber)
					if left[name] != nil {
						found = append(found, stoppage{name, kind(k), *left[name], a.refusal})
					}
				}
				if !a.works {
					names[k] = nil
					break
				}
				outlasted = outlasted || left[name] != nil
				way.leave(a.subscriber)
				left[name], formers[name] = &way, nil
				if !way.closes {
					formers[name] = a.subscriber
				}
			}
		}
	}
	return found, outlasted
}

// JudgeStoppages is not monitored: what else a target does wrong in these sessions is for other cases to find.
func JudgeStoppages(_ context.Context, t *conformance.T) {
	s := NewT(t)
	found, outlasted := s.Known.stopped, false
	if found == nil {
		found, outlasted = s.findStoppages(s.oneOfEachKind(), nil)
	}
	stoppages := map[string]stoppage{}
	for _, x := range found {
		s.Step()
		x = s.controlled(x)
		b := conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a destination that has delivered does so for its next subscriber too", Timed: true,
			Expected: "a MESSAGE from " + x.name + ", whose only subscriber had left by " + x.after.words,
			Seen:     cmp.Or(x.refusal, "no MESSAGE and no ERROR"),
			Symptom:  stopsWorking.For("(" + strings.TrimSuffix(x.kind.String(), "s") + ")"),
		}
		if x.refusal == "" {
			s.Broken(b)
		} else {
			b.Law, b.Symptom.Kind, b.Symptom.Consequence = RefusalLaw, conformance.SymptomRefused, conformance.RefusesValid
			s.Tolerated(b)
		}
		stoppages[b.Symptom.Headline] = x
	}
	if found == nil && !outlasted {
		s.Unsupported("not even the first subscriber of a destination gets a message")
	}
	s.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
		casecontext.EvidenceOf(t.Context()).Reproduce(NewT(t).stoppageReproducer(f.Symptom, stoppages[f.Headline]))
		return conformance.Explanation{Symptom: f.Symptom}
	})
}

func (s *T) oneOfEachKind() (names [2][]string) {
	if !s.Known.noQueueNames {
		names[queueKind] = []string{s.newDestination(queueKind)}
	}
	if !s.Known.noTopicNames {
		names[topicKind] = []string{s.newDestination(topicKind)}
	}
	return names
}

func (s *T) newDestination(k kind) string {
	name := []func() string{queueKind: s.Queue, topicKind: s.Topic}[k]()
	s.Known.MayHold(name)
	return name
}

// controlled ends the case unless the destination still fails while a new one works, and returns how it fails now.
func (s *T) controlled(x stoppage) stoppage {
	if s.MakesUpNames() && !s.attempt(s.newDestination(x.kind), nil).works {
		s.Inconclusive("%s delivers no more, but neither does a new destination", x.name)
	}
	a := s.attempt(x.name, nil)
	if a.works || a.subscriber == nil {
		s.Inconclusive("%s did not deliver after its last subscriber had left, and that could not be confirmed", x.name)
	}
	x.refusal = a.refusal
	return x
}

// stoppageReproducer writes the exchange anew, since that of the case repeats its SENDs for as long as they take.
func (s *T) stoppageReproducer(symptom conformance.Symptom, x stoppage) repro.Maker {
	if s.Known.Reference == nil {
		return nil
	}
	return func() (*repro.Repro, repro.Outcome, error) {
		ref, err := s.Known.Reference(s.Context())
		if err != nil {
			return nil, repro.Outcome{}, err
		}
		defer ref.Stop()
		f, version := s.finding(symptom, ref), s.Best()
		clear(f.Listed) // another destination need not have the fault
		write := func(conn int, frame *Frame) {
			f.Events = append(f.Events, reproduce.Event{Conn: conn, Version: version, Wrote: s.WithProfile(frame).Encode(version)})
		}
		read := func(conn int, frame *Frame) {
			f.Events = append(f.Events, reproduce.Event{Conn: conn, Got: frame.Encode(version)})
		}
		connect := func(conn int) {
			write(conn, s.ConnectFrame(version))
			read(conn, NewFrame("CONNECTED"))
		}
		const first, sender, next = 0, 1, 2
		subscribe := NewFrame("SUBSCRIBE", "id", "1", "destination", x.name, "ack", "auto")
		connect(first)
		write(first, subscribe)
		connect(sender)
		write(sender, NewFrame("SEND", "destination", x.name).Carrying("before"))
		read(first, NewFrame("MESSAGE").Carrying("before"))
		if x.after.unsubscribes {
			write(first, NewFrame("UNSUBSCRIBE", "id", "1"))
		}
		if x.after.disconnects {
			write(first, NewFrame("DISCONNECT"))
		}
		if x.after.closes {
			f.Events = append(f.Events, reproduce.Event{Conn: first, Closes: true})
		}
		connect(next)
		write(next, subscribe)
		write(sender, NewFrame("SEND", "destination", x.name).Carrying("after"))
		return reproduce.Whole(f, "after")
	}
}

// mayFollowStoppage reports whether a refusal or a loss has come in an exchange that uses a destination after its last subscriber has left.
// Reports then list it under the stoppage, if the target has one.
func (e explanation) mayFollowStoppage(l *ledger) bool {
	if k := e.Symptom.Kind; k != conformance.SymptomRefused && k != conformance.SymptomMissing && k != conformance.SymptomCloses {
		return false
	}
	if e.least.recorder != nil {
		l = e.least.recorder.s.ledgerSoFar()
	}
	var subscriptions []*sent
	abandoned := map[string]bool{}
	for _, st := range l.steps {
		name := st.Get("destination")
		if (st.Command == "SEND" || st.Command == "SUBSCRIBE") && abandoned[name] {
			return true
		}
		if st.Command == "SUBSCRIBE" {
			subscriptions = append(subscriptions, st)
			continue
		}
		subscriptions = slices.DeleteFunc(subscriptions, func(sub *sent) bool {
			ends := sub.peer == st.peer && (st.leaves || st.Command == "DISCONNECT" || !st.valid || st.Command == "UNSUBSCRIBE" && st.Get("id") == sub.Get("id"))
			abandoned[sub.Get("destination")] = abandoned[sub.Get("destination")] || ends
			return ends
		})
		for _, sub := range subscriptions {
			abandoned[sub.Get("destination")] = false
		}
	}
	return false
}
