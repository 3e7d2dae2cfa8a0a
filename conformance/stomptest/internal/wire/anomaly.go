package wire

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// An anomaly is something that a ledger shows the target to have done wrong.
type anomaly struct {
	conformance.Symptom
	class  class
	law    string // that it breaks, unless it needs a feature with a law of its own
	step   *sent  // that it concerns
	peer   *peer  // that shows it
	header string
	change change
	named  bool // the symptom says what it needs, as "Trims whitespace" does
	basic  bool // it breaks its law and no other, even where no experiment confirms that
}

// A change is a body or a header value that has arrived as another.
type change struct{ subject, sent, got string }

// A class is what must stay the same while an exchange is minimised.
type class int

const (
	unrepeatable class = iota // no experiment is made
	refusal
	unanswered
	undelivered
	wrongReceipt
	wrongBody
	wrongHeader
	duplicated
	malformed
)

// absent reports whether the anomaly is that something has not come, which takes a wait to establish.
func (a *anomaly) absent() bool {
	return a.class == unanswered || a.class == undelivered || a.class == malformed && a.peer.conn.Reader.Partial()
}

// unconfirmedBefore returns the frame before one that lacks its RECEIPT, unless the target has answered that; else nil.
func (a *anomaly) unconfirmedBefore() *sent {
	at := slices.Index(a.peer.sent, a.step)
	if a.class != unanswered || at < 2 || len(a.peer.sent[at-1].arrivals) > 0 {
		return nil
	}
	return a.peer.sent[at-1]
}

// missed says why nothing that matches has come on p; nil if nothing was owed.
func (l *ledger) missed(p *peer, match Match) *anomaly {
	if p == nil {
		return nil
	}
	for _, s := range slices.Backward(p.sent) {
		id, asks := s.Lookup("receipt")
		if s.valid && (asks && s.receipt() == nil && match(NewFrame("RECEIPT", "receipt-id", id)) || s.Command == "CONNECT" && !p.connected && match(NewFrame("CONNECTED"))) {
			return l.answer(s)
		}
	}
	for _, s := range l.steps {
		if s.Command == "SEND" && match(&Frame{Command: "MESSAGE", Body: s.Body}) && l.owed(s, p) &&
			s.arrivalAt(func(a *arrival) bool { return a.peer == p && match(a.Frame) }) == nil {
			return l.delivery(s, p, "")
		}
	}
	if a := cmp.Or(l.unreadable(p), l.refusal(p)); a != nil || len(p.sent) == 0 {
		return a
	}
	// A target without receipts is synchronised by a message to another connection.
	if m, last := l.s.markers, p.sent[len(p.sent)-1]; m != nil && l.peers[m.conn] != nil && synchronises(&last.Frame) && l.owed(last, l.peers[m.conn]) {
		return l.delivery(last, l.peers[m.conn], "")
	}
	return nil
}

// answer judges the RECEIPT or CONNECTED that a frame is due.
func (l *ledger) answer(s *sent) *anomaly {
	p := s.peer
	if r := s.receipt(); r != nil || s.Command == "CONNECT" && p.connected {
		if i := slices.IndexFunc(s.arrivals, func(a *arrival) bool { return a.Command == "RECEIPT" && a.repeats != nil }); i >= 0 {
			return l.judge(s.arrivals[i], "")
		}
		return nil
	}
	for _, a := range p.got {
		if a.Command == "RECEIPT" && a.of == nil && s.Command != "CONNECT" && !a.At.Before(s.At) {
			return wrongID(s, a)
		}
	}
	if a := cmp.Or(l.unreadable(p), l.refusal(p)); a != nil {
		a.step = cmp.Or(a.step, s)
		return a
	}
	if s.Command == "CONNECT" {
		return &anomaly{Symptom: monitor.At("CONNECT", monitor.Fault(conformance.SymptomMissing, "CONNECTED", conformance.RefusesValid, "Does not answer CONNECT")), class: unanswered, law: "STOMP-CONNECT-007", step: s, peer: p}
	}
	symptom := monitor.NoReceipt(s.Command)
	symptom.Evidence = monitor.Line("receipt", s.Version) + conformance.Escape([]byte(Escape(s.Get("receipt"), s.Version)))
	return &anomaly{Symptom: symptom, class: unanswered, law: "STOMP-RECEIPT-001", step: s, peer: p}
}

func wrongID(s *sent, r *arrival) *anomaly {
	a := &anomaly{class: wrongReceipt, law: "STOMP-RECEIPT-001", step: s, peer: s.peer}
	a.Symptom = monitor.CompareHeader(Header{Name: "receipt-id", Value: s.Get("receipt")}, r.Frame, s.Version)
	a.named = names(a.Symptom)
	switch {
	case a.Kind == conformance.SymptomMissing:
		a.Symptom = monitor.Lacks("RECEIPT", "receipt-id")
	case !a.named || a.Subject == monitor.HeaderValues:
		a.Symptom, a.named = monitor.WrongReceiptID, false
		a.Evidence = "receipt-id:"
	}
	return a
}

// names reports whether a difference says by itself which input it needs.
func names(s conformance.Symptom) bool {
	return s.Kind != conformance.SymptomChanged && s.Kind != conformance.SymptomMissing && s.Kind != conformance.SymptomTruncated ||
		s.Headline == monitor.CutsAtColon || s.Cause == monitor.NeedsNUL
}

// delivery judges what p got of a SEND: its body, or the header of that name.
func (l *ledger) delivery(s *sent, p *peer, header string) *anomaly {
	came := false
	for _, a := range s.arrivals {
		if a.peer == p && a.Command == "MESSAGE" {
			if found := l.judge(a, header); found != nil {
				return found
			}
			came = true
		}
	}
	if came {
		return nil
	}
	if a := cmp.Or(l.unreadable(p), l.refusal(s.peer), l.refusal(p)); a != nil {
		a.step = cmp.Or(a.step, s)
		return a
	}
	if !l.owed(s, p) {
		return nil
	}
	a := &anomaly{Symptom: monitor.Lost, class: undelivered, law: "STOMP-SEND-004", step: s, peer: p}
	a.Evidence = "SEND"
	return a
}

// particulars are the parts of an ERROR's message that differ between two sightings of one fault.
var particulars = regexp.MustCompile(`\S*\d\S*|N?ACK`)

// refusal returns the anomaly of a session that was refused for no reason. It blames the frame that the ERROR names by its
// receipt-id, or else the latest.
func (l *ledger) refusal(p *peer) *anomaly {
	if !p.refuses() {
		return nil
	}
	culprit := p.sent[0]
	for _, s := range p.sent {
		if !s.leaves && (!synchronises(&s.Frame) || culprit == p.sent[0]) && (p.connected || s == p.sent[0]) {
			culprit = s
		}
	}
	for _, s := range p.sent {
		if id := s.Get("receipt"); p.erred != nil && id != "" && id == p.erred.Get("receipt-id") && !synchronises(&s.Frame) {
			culprit = s
		}
	}
	a := &anomaly{class: refusal, law: RefusalLaw, step: culprit, peer: p}
	a.Symptom = monitor.Fault(conformance.SymptomRefused, culprit.Command, conformance.RefusesValid, "Drops the connection on a valid "+culprit.Command)
	a.Evidence = culprit.Command
	if p.erred != nil {
		a.Headline, a.Evidence = "Answers a valid "+culprit.Command+" with ERROR", "ERROR"
		if message := p.erred.Get("message"); message != "" {
			a.Symptom, a.Evidence = l.refusedWith(a.Symptom, particulars.ReplaceAllString(message, "")), "message:"
		}
	}
	if culprit.Command == "SEND" {
		a.law = "STOMP-SEND-004"
	}
	if culprit.settles != 0 {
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
func (l *ledger) onlyListened(p *peer, last *sent) bool {
	_, ended := p.conn.Socket.Ending()
	if p.erred != nil {
		if p.erred.Get("receipt-id") != "" {
			return false
		}
		ended = p.erred.At
	}
	confirmed := slices.IndexFunc(p.got, func(a *arrival) bool { return a.Command == "RECEIPT" && a.of != nil && a.of.entry >= last.entry })
	if confirmed < 0 || len(p.listeners) == 0 {
		return false
	}
	meanwhile := slices.DeleteFunc(slices.Clone(l.steps), func(s *sent) bool {
		return s.peer == p || s.entry < last.entry || s.At.Before(p.got[confirmed].At) || s.At.After(ended)
	})
	return len(meanwhile) > 1 || len(meanwhile) == 1 && last.Command == "SUBSCRIBE"
}

// misnaming returns the faults of a MESSAGE that the exchange shows to have spoilt an ACK or NACK. A refusal of a sound one is a defect
// of its own, whatever else the target gets wrong.
func (l *ledger) misnaming(ack *sent) (faults []conformance.Symptom) {
	for _, h := range ack.Headers {
		source := map[string]string{"id": "ack", "message-id": "message-id", "subscription": "subscription"}[h.Name]
		sharing := 0
		for _, a := range l.arrivals {
			if a.Command == "MESSAGE" && a.Get(source) == h.Value {
				sharing++
			}
		}
		switch {
		case source == "":
		case h.Value == "":
			faults = append(faults, monitor.Lacks("MESSAGE", source))
		case source == "subscription":
			if !slices.ContainsFunc(ack.peer.sent, func(s *sent) bool { return s.Command == "SUBSCRIBE" && s.Get("id") == h.Value }) {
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
func (l *ledger) refusedWith(s conformance.Symptom, message string) conformance.Symptom {
	of := func(command string) string { return "refuses " + strings.TrimPrefix(command, "N") + ": " + message }
	if !l.s.Generated {
		s.Cause = of(s.Subject)
		return s
	}
	s.Cause = of("a frame")
	for _, command := range append([]string{"ACK"}, receiptCommands...) {
		s = s.After(conformance.Symptom{Cause: of(command)})
	}
	return s
}

// judge returns what is wrong with a received frame as a whole, or else with its body or the header of that name; nil if nothing is.
func (l *ledger) judge(a *arrival, header string) *anomaly {
	if a == nil {
		return nil
	}
	if found := l.malformed(a, codec.Fault.OfLength); found != nil {
		return found
	}
	found := &anomaly{law: "STOMP-SEND-004", step: a.of, peer: a.peer}
	switch s := a.of; {
	case a.Command == "RECEIPT":
		return l.judgeReceipt(a)
	case a.Command != "MESSAGE" || s == nil || !s.valid:
		return nil
	case header != "":
		return l.judgeHeader(a, header)
	case s.withheld != "":
		found.Symptom = map[string]conformance.Symptom{staged: monitor.BeforeCommit, aborted: monitor.AfterAbort, abandoned: monitor.AfterLeaving}[s.withheld]
	case a.repeats != nil && !a.peer.rejects:
		found.Symptom, found.class = monitor.Twice, duplicated
	case a.late:
		found.Symptom = monitor.Unsubscribed
	case !bytes.Equal(s.Body, a.Body):
		if broken := cmp.Or(uncountedNUL(a.peer), l.malformed(a, func(f codec.Fault) bool { return f.Law == "STOMP-HDR-001" })); broken != nil {
			return broken
		}
		found.Symptom, found.class = monitor.CompareBody(string(s.Body), string(a.Body)), wrongBody
		found.named, found.Evidence = names(found.Symptom), bodyLine(a.Body)
		// A line break that was not escaped turns the rest of the headers into the body.
		if slices.ContainsFunc(s.Headers, func(h Header) bool { return strings.Contains(h.Name+h.Value, "\n") }) && bytes.HasSuffix(a.Body, s.Body) {
			found.Symptom, found.named = monitor.Unescaped("LF"), true
		} else {
			found.change = change{monitor.Bodies, string(s.Body), string(a.Body)}
		}
		return found
	default:
		return nil
	}
	found.Evidence = bodyLine(a.Body)
	return found
}

func (l *ledger) judgeReceipt(a *arrival) *anomaly {
	if a.repeats != nil {
		found := &anomaly{Symptom: monitor.SecondReceipt.For("for " + a.of.Command), class: duplicated, law: "STOMP-RECEIPT-001", step: a.of, peer: a.peer, header: "receipt"}
		found.Evidence = "RECEIPT"
		return found
	}
	if a.of != nil {
		return nil
	}
	for _, s := range a.peer.sent {
		if _, asks := s.Lookup("receipt"); asks && s.valid && s.receipt() == nil {
			return wrongID(s, a)
		}
	}
	return &anomaly{Symptom: monitor.UnaskedReceipt, peer: a.peer}
}

func (l *ledger) judgeHeader(a *arrival, name string) *anomaly {
	found := &anomaly{law: "STOMP-SUBSCRIBE-010", step: a.of, peer: a.peer}
	value, sentOne := a.of.Lookup(name)
	if name == "destination" || slices.Contains(serverHeaders, name) {
		if _, has := a.Lookup(name); !has {
			found.Symptom = monitor.Lacks("MESSAGE", name)
			if name == "ack" {
				found.law = "STOMP-SUBSCRIBE-011"
			}
			return found
		}
		return nil
	}
	found.Symptom = monitor.CompareHeader(Header{Name: name, Value: value}, a.Frame, a.peer.conn.Version)
	if !sentOne || found.Kind == "" {
		return nil
	}
	// A target that drops the first value of a repeated header has not changed that value.
	if got, has := a.Lookup(name); has && slices.Contains(a.of.Headers, Header{Name: name, Value: got}) {
		found.Symptom = monitor.LastHeaderWins
	}
	if found.Kind == conformance.SymptomMissing || found.Kind == conformance.SymptomChanged {
		if broken := l.malformed(a, func(f codec.Fault) bool {
			return strings.HasPrefix(f.Line, Escape(name, "1.2")+":") || f.Law == "STOMP-HDR-001"
		}); broken != nil {
			return broken
		}
	}
	if a.repeats != nil && !a.peer.rejects {
		return l.judge(a, "")
	}
	found.class, found.header, found.named, found.law = wrongHeader, name, names(found.Symptom), "STOMP-SEND-003"
	found.Evidence = cmp.Or(found.Evidence, monitor.Line(name, a.of.Version))
	// A header of the profile may hold a secret, which nothing could mask once the target has changed it.
	ofProfile := slices.Contains(l.s.Section().Headers.of("SEND"), Header{Name: name, Value: value})
	if got, has := a.Lookup(name); has && !ofProfile && monitor.CompareText(monitor.HeaderValues, value, got).Kind == found.Kind {
		found.change = change{monitor.HeaderValues, value, got}
	}
	if name == "content-type" {
		found.law = "STOMP-SEND-004"
	}
	return found
}

// changeLike returns the first change of a body or a header value that has a symptom, under whichever conditions; nil if none has.
func (l *ledger) changeLike(s conformance.Symptom) *anomaly {
	for _, a := range l.arrivals {
		if a.of == nil {
			continue
		}
		for _, h := range slices.Concat([]Header{{}}, a.of.Headers) { // no name stands for the body
			if found := l.judge(a, h.Name); found != nil && found.change.subject != "" && found.Base() == s.Base() {
				return found
			}
		}
	}
	return nil
}

// bodyLine returns the start of a body as evidence.
func bodyLine(body []byte) string {
	first, _, _ := bytes.Cut(body[:min(len(body), 12)], []byte("\n"))
	return cmp.Or(conformance.Escape(first), "MESSAGE")
}

// disruption returns an anomaly after which a case cannot mean what it says: frames that cannot be told apart, a second message for
// one SEND, or an ACK that cannot name its message.
func (l *ledger) disruption() *anomaly {
	acks := slices.ContainsFunc(l.steps, func(s *sent) bool { return s.Command == "ACK" || s.Command == "NACK" })
	for i, a := range l.arrivals {
		if found := l.malformed(a, codec.Fault.OfLength); found != nil {
			return found
		}
		if a.Command != "MESSAGE" || a.of == nil {
			continue
		}
		// What a case sees after a NACK is no duplicate, but one before it is. A coarse clock gives both the same time.
		if a.repeats != nil && !slices.ContainsFunc(a.peer.sent, func(s *sent) bool { return (s.Command == "NACK" || s.Command == "ABORT") && !s.At.After(a.At) }) &&
			(!acks || a.peer.rejects || a.repeats.Get("message-id") != a.Get("message-id")) {
			return &anomaly{Symptom: monitor.Twice, class: duplicated, law: "STOMP-SEND-004", step: a.of, peer: a.peer}
		}
		// Cases know their messages by short, plain bodies.
		if a.of.valid && !bytes.Equal(a.of.Body, a.Body) && plainBody.Match(a.of.Body) {
			return l.judge(a, "")
		}
		if !acks || !strings.HasPrefix(a.subscription.mode, "client") {
			continue
		}
		for _, name := range map[string][]string{"1.0": {"message-id"}, "1.1": {"message-id", "subscription"}, "1.2": {"ack"}}[a.peer.conn.Version] {
			if found := l.judgeHeader(a, name); found != nil {
				return found
			}
			if name == "subscription" && a.Get(name) != a.subscription.id {
				return &anomaly{Symptom: monitor.WrongSubscription, law: "STOMP-SUBSCRIBE-010", peer: a.peer}
			}
			twin := func(o *arrival) bool {
				return o.peer == a.peer && o.of != a.of && o.subscription == a.subscription && o.Get(name) == a.Get(name)
			}
			if name != "subscription" && slices.ContainsFunc(l.arrivals[:i], twin) {
				return &anomaly{Symptom: map[string]conformance.Symptom{"message-id": monitor.SameMessageID, "ack": monitor.SameAck}[name], law: "STOMP-SUBSCRIBE-010", peer: a.peer}
			}
		}
	}
	for _, s := range l.steps {
		// An unfinished frame may only be under way.
		if a := l.unreadable(s.peer); s == s.peer.sent[0] && a != nil && a.Base() != monitor.Unterminated.Headline {
			return a
		}
	}
	return nil
}

var plainBody = regexp.MustCompile(`^[[:alnum:]]([[:alnum:] .-]{0,28}[[:alnum:].])?$`)
