package judge

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// An Anomaly is something that a ledger shows the target to have done wrong.
type Anomaly struct {
	conformance.Symptom
	Class  Class
	Law    string // that it breaks, unless it needs a feature with a law of its own
	Step   *Sent  // that it concerns
	Peer   *Peer  // that shows it
	Header string
	Change change
	Named  bool // the symptom says what it needs, as "Trims whitespace" does
	Basic  bool // it breaks its law and no other, even where no experiment confirms that
}

// A change is a body or a header value that has arrived as another.
type change struct{ Subject, Sent, Got string }

// A Class is what must stay the same while an exchange is minimised.
type Class int

const (
	Unrepeatable Class = iota // no experiment is made
	Refusal
	Unanswered
	Undelivered
	WrongReceipt
	WrongBody
	WrongHeader
	Duplicated
	Malformed
)

// Absent reports whether the anomaly is that something has not come, which takes a wait to establish.
func (a *Anomaly) Absent() bool {
	return a.Class == Unanswered || a.Class == Undelivered || a.Class == Malformed && a.Peer.Conn.Unfinished != nil
}

// UnconfirmedBefore returns the frame before one that lacks its RECEIPT, unless the target has answered that; else nil.
func (a *Anomaly) UnconfirmedBefore() *Sent {
	at := slices.Index(a.Peer.Sent, a.Step)
	if a.Class != Unanswered || at < 2 || len(a.Peer.Sent[at-1].arrivals) > 0 {
		return nil
	}
	return a.Peer.Sent[at-1]
}

// Missed says why nothing that matches has come on p; nil if nothing was owed.
func (l *Ledger) Missed(p *Peer, match codec.Match) *Anomaly {
	if p == nil {
		return nil
	}
	for _, s := range slices.Backward(p.Sent) {
		id, asks := s.Lookup("receipt")
		if s.Valid && (asks && s.receipt() == nil && match(codec.NewFrame("RECEIPT", "receipt-id", id)) || s.Command == "CONNECT" && !p.Connected && match(codec.NewFrame("CONNECTED"))) {
			return l.Answer(s)
		}
	}
	for _, s := range l.Steps {
		if s.Command == "SEND" && match(&codec.Frame{Command: "MESSAGE", Body: s.Body}) && l.owed(s, p) &&
			s.ArrivalAt(func(a *Arrival) bool { return a.Peer == p && match(a.Frame) }) == nil {
			return l.Delivery(s, p, "")
		}
	}
	if a := cmp.Or(l.unreadable(p), l.Refusal(p)); a != nil || len(p.Sent) == 0 {
		return a
	}
	// A target without receipts is synchronised by a message to another connection.
	if m, last := l.Peers[l.Record.Markers], p.Sent[len(p.Sent)-1]; m != nil && traits.Synchronises(&last.Frame) && l.owed(last, m) {
		return l.Delivery(last, m, "")
	}
	return nil
}

// Answer judges the RECEIPT or CONNECTED that a frame is due.
func (l *Ledger) Answer(s *Sent) *Anomaly {
	p := s.Peer
	if r := s.receipt(); r != nil || s.Command == "CONNECT" && p.Connected {
		if i := slices.IndexFunc(s.arrivals, func(a *Arrival) bool { return a.Command == "RECEIPT" && a.repeats != nil }); i >= 0 {
			return l.Judge(s.arrivals[i], "")
		}
		return nil
	}
	for _, a := range p.got {
		if a.Command == "RECEIPT" && a.Of == nil && s.Command != "CONNECT" && !a.At.Before(s.At) {
			return wrongID(s, a)
		}
	}
	if a := cmp.Or(l.unreadable(p), l.Refusal(p)); a != nil {
		a.Step = cmp.Or(a.Step, s)
		return a
	}
	if s.Command == "CONNECT" {
		return &Anomaly{Symptom: monitor.At("CONNECT", monitor.Fault(conformance.SymptomMissing, "CONNECTED", conformance.RefusesValid, "Does not answer CONNECT")), Class: Unanswered, Law: "STOMP-CONNECT-007", Step: s, Peer: p}
	}
	symptom := monitor.NoReceipt(s.Command)
	symptom.Evidence = monitor.Line("receipt", s.Version) + conformance.Escape([]byte(codec.Escape(s.Get("receipt"), s.Version)))
	return &Anomaly{Symptom: symptom, Class: Unanswered, Law: "STOMP-RECEIPT-001", Step: s, Peer: p}
}

func wrongID(s *Sent, r *Arrival) *Anomaly {
	a := &Anomaly{Class: WrongReceipt, Law: "STOMP-RECEIPT-001", Step: s, Peer: s.Peer}
	a.Symptom = monitor.CompareHeader(codec.Header{Name: "receipt-id", Value: s.Get("receipt")}, r.Frame, s.Version)
	a.Named = names(a.Symptom)
	switch {
	case a.Kind == conformance.SymptomMissing:
		a.Symptom = monitor.Lacks("RECEIPT", "receipt-id")
	case !a.Named || a.Subject == monitor.HeaderValues:
		a.Symptom, a.Named = monitor.WrongReceiptID, false
		a.Evidence = "receipt-id:"
	}
	return a
}

// names reports whether a difference says by itself which input it needs.
func names(s conformance.Symptom) bool {
	return s.Kind != conformance.SymptomChanged && s.Kind != conformance.SymptomMissing && s.Kind != conformance.SymptomTruncated ||
		s.Headline == monitor.CutsAtColon || s.Cause == monitor.NeedsNUL
}

// Delivery judges what p got of a SEND: its body, or the header of that name.
func (l *Ledger) Delivery(s *Sent, p *Peer, header string) *Anomaly {
	came := false
	for _, a := range s.arrivals {
		if a.Peer == p && a.Command == "MESSAGE" {
			if found := l.Judge(a, header); found != nil {
				return found
			}
			came = true
		}
	}
	if came {
		return nil
	}
	if a := cmp.Or(l.unreadable(p), l.Refusal(s.Peer), l.Refusal(p)); a != nil {
		a.Step = cmp.Or(a.Step, s)
		return a
	}
	if !l.owed(s, p) {
		return nil
	}
	a := &Anomaly{Symptom: monitor.Lost, Class: Undelivered, Law: "STOMP-SEND-004", Step: s, Peer: p}
	a.Evidence = "SEND"
	return a
}

// particulars are the parts of an ERROR's message that differ between two sightings of one fault.
var particulars = regexp.MustCompile(`\S*\d\S*|N?ACK`)

// Refusal returns the anomaly of a session that was refused for no reason. It blames the frame that the ERROR names by its
// receipt-id, or else the latest.
func (l *Ledger) Refusal(p *Peer) *Anomaly {
	if !p.refuses() {
		return nil
	}
	culprit := p.Sent[0]
	for _, s := range p.Sent {
		if !s.Leaves && (!traits.Synchronises(&s.Frame) || culprit == p.Sent[0]) && (p.Connected || s == p.Sent[0]) {
			culprit = s
		}
	}
	for _, s := range p.Sent {
		if id := s.Get("receipt"); p.erred != nil && id != "" && id == p.erred.Get("receipt-id") && !traits.Synchronises(&s.Frame) {
			culprit = s
		}
	}
	a := &Anomaly{Class: Refusal, Law: RefusalLaw, Step: culprit, Peer: p}
	a.Symptom = monitor.Fault(conformance.SymptomRefused, culprit.Command, conformance.RefusesValid, "Drops the connection on a valid "+culprit.Command)
	a.Evidence = culprit.Command
	if p.erred != nil {
		a.Headline, a.Evidence = "Answers a valid "+culprit.Command+" with ERROR", "ERROR"
		if message := p.erred.Get("message"); message != "" {
			a.Symptom, a.Evidence = l.refusedWith(a.Symptom, particulars.ReplaceAllString(message, "")), "message:"
		}
	}
	if culprit.Command == "SEND" {
		a.Law = "STOMP-SEND-004"
	}
	if culprit.Settles != 0 {
		a.Symptom = a.After(l.misnaming(culprit)...)
	}
	if l.onlyListened(p, culprit) {
		// Baselines of earlier releases know it by the subscriber's last frame.
		a.Symptom = a.After(conformance.Symptom{Headline: a.Headline})
		if a.Headline = monitor.DropsSubscriber.Headline; p.erred != nil {
			a.Headline = monitor.EndsSubscriber.Headline
		}
	}
	return a
}

// onlyListened reports whether a subscriber's session was ended while other connections were at work, after its last frame had been
// confirmed. A target may send an ERROR just behind the RECEIPT of the frame that it refuses, so one further frame is not enough to
// rule that out, unless the last was the SUBSCRIBE that the further one is delivered to.
func (l *Ledger) onlyListened(p *Peer, last *Sent) bool {
	ended := p.Conn.EndedAt
	if p.erred != nil {
		if p.erred.Get("receipt-id") != "" {
			return false
		}
		ended = p.erred.At
	}
	confirmed := slices.IndexFunc(p.got, func(a *Arrival) bool { return a.Command == "RECEIPT" && a.Of != nil && a.Of.Entry >= last.Entry })
	if confirmed < 0 || len(p.Listeners) == 0 {
		return false
	}
	meanwhile := slices.DeleteFunc(slices.Clone(l.Steps), func(s *Sent) bool {
		return s.Peer == p || s.Entry < last.Entry || s.At.Before(p.got[confirmed].At) || s.At.After(ended)
	})
	return len(meanwhile) > 1 || len(meanwhile) == 1 && last.Command == "SUBSCRIBE"
}

// misnaming returns the faults of a MESSAGE that the exchange shows to have spoilt an ACK or NACK. A refusal of a sound one is a defect
// of its own, whatever else the target gets wrong.
func (l *Ledger) misnaming(ack *Sent) (faults []conformance.Symptom) {
	for _, h := range ack.Headers {
		source := map[string]string{"id": "ack", "message-id": "message-id", "subscription": "subscription"}[h.Name]
		sharing := 0
		for _, a := range l.Arrivals {
			if a.Command == "MESSAGE" && a.Get(source) == h.Value {
				sharing++
			}
		}
		switch {
		case source == "":
		case h.Value == "":
			faults = append(faults, monitor.Lacks("MESSAGE", source))
		case source == "subscription":
			if !slices.ContainsFunc(ack.Peer.Sent, func(s *Sent) bool { return s.Command == "SUBSCRIBE" && s.Get("id") == h.Value }) {
				faults = append(faults, monitor.WrongSubscription)
			}
		case source == "message-id":
			faults = append(faults, monitor.SameMessageID) // the other message may be in another session
		case sharing > 1:
			faults = append(faults, monitor.SameAck, monitor.SameMessageID)
		}
	}
	return faults
}

// refusedWith gives a refusal its cause. In a generated session an ERROR may come late, behind any frame, so only its message tells.
func (l *Ledger) refusedWith(s conformance.Symptom, message string) conformance.Symptom {
	of := func(command string) string { return "refuses " + strings.TrimPrefix(command, "N") + ": " + message }
	if !l.generated {
		s.Cause = of(s.Subject)
		return s
	}
	s.Cause = of("a frame")
	for _, command := range append([]string{"ACK"}, traits.ReceiptCommands...) {
		s = s.After(conformance.Symptom{Cause: of(command)})
	}
	return s
}

// Judge returns what is wrong with a received frame as a whole, or else with its body or the header of that name; nil if nothing is.
func (l *Ledger) Judge(a *Arrival, header string) *Anomaly {
	if a == nil {
		return nil
	}
	if found := l.Malformed(a, codec.Fault.OfLength); found != nil {
		return found
	}
	found := &Anomaly{Law: "STOMP-SEND-004", Step: a.Of, Peer: a.Peer}
	switch s := a.Of; {
	case a.Command == "RECEIPT":
		return l.judgeReceipt(a)
	case a.Command != "MESSAGE" || s == nil || !s.Valid:
		return nil
	case header != "":
		return l.judgeHeader(a, header)
	case s.Withheld != "":
		found.Symptom = map[string]conformance.Symptom{validity.Staged: monitor.BeforeCommit, validity.Aborted: monitor.AfterAbort, validity.Abandoned: monitor.AfterLeaving}[s.Withheld]
	case a.repeats != nil && !a.Peer.rejects:
		found.Symptom, found.Class = monitor.Twice, Duplicated
	case a.late:
		found.Symptom = monitor.Unsubscribed
	case !bytes.Equal(s.Body, a.Body):
		if broken := cmp.Or(uncountedNUL(a.Peer), l.Malformed(a, func(f codec.Fault) bool { return f.Law == "STOMP-HDR-001" })); broken != nil {
			return broken
		}
		found.Symptom, found.Class = monitor.CompareBody(string(s.Body), string(a.Body)), WrongBody
		found.Named, found.Evidence = names(found.Symptom), BodyLine(a.Body)
		// A line break that was not escaped turns the rest of the headers into the body.
		before, isWhole := bytes.CutSuffix(a.Body, s.Body)
		if isWhole && bytes.HasSuffix(before, []byte("\n")) && slices.ContainsFunc(s.Headers, func(h codec.Header) bool { return strings.Contains(h.Name+h.Value, "\n") }) {
			found.Symptom, found.Named = monitor.Unescaped("LF"), true
		} else {
			found.Change = change{monitor.Bodies, string(s.Body), string(a.Body)}
		}
		return found
	default:
		return nil
	}
	found.Evidence = BodyLine(a.Body)
	return found
}

func (l *Ledger) judgeReceipt(a *Arrival) *Anomaly {
	if a.repeats != nil {
		found := &Anomaly{Symptom: monitor.SecondReceipt.For("for " + a.Of.Command), Class: Duplicated, Law: "STOMP-RECEIPT-001", Step: a.Of, Peer: a.Peer, Header: "receipt"}
		found.Evidence = "RECEIPT"
		return found
	}
	if a.Of != nil {
		return nil
	}
	for _, s := range a.Peer.Sent {
		if _, asks := s.Lookup("receipt"); asks && s.Valid && s.receipt() == nil {
			return wrongID(s, a)
		}
	}
	return &Anomaly{Symptom: monitor.UnaskedReceipt, Peer: a.Peer}
}

func (l *Ledger) judgeHeader(a *Arrival, name string) *Anomaly {
	found := &Anomaly{Law: "STOMP-SUBSCRIBE-010", Step: a.Of, Peer: a.Peer}
	value, sentOne := a.Of.Lookup(name)
	if name == "destination" || slices.Contains(validity.ServerHeaders, name) {
		if _, has := a.Lookup(name); !has {
			found.Symptom = monitor.Lacks("MESSAGE", name)
			if name == "ack" {
				found.Law = "STOMP-SUBSCRIBE-011"
			}
			return found
		}
		return nil
	}
	found.Symptom = monitor.CompareHeader(codec.Header{Name: name, Value: value}, a.Frame, a.Peer.Conn.Version, a.Of.Headers...)
	if !sentOne || found.Kind == "" {
		return nil
	}
	// A target that drops the first value of a repeated header has not changed that value.
	if got, has := a.Lookup(name); has && slices.Contains(a.Of.Headers, codec.Header{Name: name, Value: got}) {
		found.Symptom = monitor.LastHeaderWins
	}
	if found.Kind == conformance.SymptomMissing || found.Kind == conformance.SymptomChanged {
		if broken := l.Malformed(a, func(f codec.Fault) bool {
			return strings.HasPrefix(f.Line, codec.Escape(name, "1.2")+":") || f.Law == "STOMP-HDR-001"
		}); broken != nil {
			return broken
		}
	}
	if a.repeats != nil && !a.Peer.rejects {
		return l.Judge(a, "")
	}
	found.Class, found.Header, found.Named, found.Law = WrongHeader, name, names(found.Symptom), "STOMP-SEND-003"
	found.Evidence = cmp.Or(found.Evidence, monitor.Line(name, a.Of.Version))
	// A header of the profile may hold a secret, which nothing could mask once the target has changed it.
	ofProfile := slices.Contains(l.broker.Section().Headers.Of("SEND"), codec.Header{Name: name, Value: value})
	if got, has := a.Lookup(name); has && !ofProfile && monitor.CompareText(monitor.HeaderValues, value, got).Kind == found.Kind {
		found.Change = change{monitor.HeaderValues, value, got}
	}
	if name == "content-type" {
		found.Law = "STOMP-SEND-004"
	}
	return found
}

// ChangeLike returns the first change of a body or a header value that has a symptom, under whichever conditions; nil if none has.
func (l *Ledger) ChangeLike(s conformance.Symptom) *Anomaly {
	for _, a := range l.Arrivals {
		if a.Of == nil {
			continue
		}
		for _, h := range slices.Concat([]codec.Header{{}}, a.Of.Headers) { // no name stands for the body
			if found := l.Judge(a, h.Name); found != nil && found.Change.Subject != "" && found.Base() == s.Base() {
				return found
			}
		}
	}
	return nil
}

// BodyLine returns the start of a body as evidence.
func BodyLine(body []byte) string {
	first, _, _ := bytes.Cut(body[:min(len(body), 12)], []byte("\n"))
	return cmp.Or(conformance.Escape(first), "MESSAGE")
}

// Disruption returns an anomaly after which a case cannot mean what it says: frames that cannot be told apart, a second message for
// one SEND, or an ACK that cannot name its message.
func (l *Ledger) Disruption() *Anomaly {
	acks := slices.ContainsFunc(l.Steps, func(s *Sent) bool { return s.Command == "ACK" || s.Command == "NACK" })
	for i, a := range l.Arrivals {
		if found := l.Malformed(a, codec.Fault.OfLength); found != nil {
			return found
		}
		if a.Command != "MESSAGE" || a.Of == nil {
			continue
		}
		// What a case sees after a NACK is no duplicate, but one before it is. A coarse clock gives both the same time.
		if a.repeats != nil && !slices.ContainsFunc(a.Peer.Sent, func(s *Sent) bool { return (s.Command == "NACK" || s.Command == "ABORT") && !s.At.After(a.At) }) &&
			(!acks || a.Peer.rejects || a.repeats.Get("message-id") != a.Get("message-id")) {
			return &Anomaly{Symptom: monitor.Twice, Class: Duplicated, Law: "STOMP-SEND-004", Step: a.Of, Peer: a.Peer}
		}
		// Cases know their messages by short, plain bodies.
		if a.Of.Valid && !bytes.Equal(a.Of.Body, a.Body) && plainBody.Match(a.Of.Body) {
			return l.Judge(a, "")
		}
		if !acks || !strings.HasPrefix(a.Subscription.Mode, "client") {
			continue
		}
		for _, name := range map[string][]string{"1.0": {"message-id"}, "1.1": {"message-id", "subscription"}, "1.2": {"ack"}}[a.Peer.Conn.Version] {
			if found := l.judgeHeader(a, name); found != nil {
				return found
			}
			if name == "subscription" && a.Get(name) != a.Subscription.ID {
				return &Anomaly{Symptom: monitor.WrongSubscription, Law: "STOMP-SUBSCRIBE-010", Peer: a.Peer}
			}
			twin := func(o *Arrival) bool {
				return o.Peer == a.Peer && o.Of != a.Of && o.Subscription == a.Subscription && o.Get(name) == a.Get(name)
			}
			if name != "subscription" && slices.ContainsFunc(l.Arrivals[:i], twin) {
				return &Anomaly{Symptom: map[string]conformance.Symptom{"message-id": monitor.SameMessageID, "ack": monitor.SameAck}[name], Law: "STOMP-SUBSCRIBE-010", Peer: a.Peer}
			}
		}
	}
	for _, s := range l.Steps {
		// An unfinished frame may only be under way.
		if a := l.unreadable(s.Peer); s == s.Peer.Sent[0] && a != nil && a.Base() != monitor.Unterminated.Headline {
			return a
		}
	}
	return nil
}

var plainBody = regexp.MustCompile(`^[[:alnum:]]([[:alnum:] .-]{0,28}[[:alnum:].])?$`)

// SameID returns the symptom of a MESSAGE whose id another has had. It tells an id that a sender chose from one of the target's own.
func (l *Ledger) SameID(f *codec.Frame, plain conformance.Symptom) conformance.Symptom {
	if a := l.Arrival(f); a != nil && a.Of != nil && a.Of.Get("message-id") != "" {
		chosen := monitor.Fault(conformance.SymptomChanged, "message-id", conformance.Misbehaves, "Lets a sender set the message-id, so that ids repeat")
		return monitor.At("message-id:", chosen.After(plain))
	}
	return plain
}
