package wire

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// probeBehaviour runs the experiments. None gives a verdict, and one whose sessions are refused is left out.
func (s *T) probeBehaviour(caps *conformance.Capabilities, further []sessionExperiment) {
	s.Known.noTopicNames = !s.Has(Topics) && s.Has(Queues)
	if s.Target().Reference() {
		// It is held to all that it promises: a fault of it must not pass for a choice.
		s.probeReceipts(receiptCommands...)
		return
	}
	queue, topic := s.probeNames()
	if queue.late+topic.late == 0 {
		if q, t := s.probeForms(); q != nil {
			queue, topic = q, t
		}
	}
	if !s.Known.adopt(queue, topic) {
		caps.Missing[Delivery] = "stomp/server/send/is-delivered: a subscriber of a destination did not get what was sent there"
		caps.Silent = "no message was delivered; queue and topic in a --profile say how the broker names its destinations"
		if !s.Receipts("SEND") {
			s.Inconclusive("%s", s.undelivered(cmp.Or(queue.refusal, topic.refusal)))
		}
		return
	}
	s.Known.Undelivered = cmp.Or(s.confirmedInVain(queue, "queue", s.Section().QueueName), s.confirmedInVain(topic, "topic", s.Section().TopicName))
	s.recorder.notePlainFaults()
	if s.Known.noTopicNames {
		s.probeReceipts("SEND", "SUBSCRIBE", "UNSUBSCRIBE")
	}
	for _, experiment := range append([]sessionExperiment{s.probeOrder, s.probeLoopback, s.probeAcks, s.probeNack, s.probeAckOf10, s.probeByteStream}, further...) {
		s.Recycle()
		if sender, receiver := s.TrySession("probe-sender"), s.TrySession("probe-receiver"); sender != nil && receiver != nil {
			experiment(sender, receiver)
			sender.Close()
			receiver.Close()
		}
	}
	if missing := slices.Sorted(maps.Keys(s.Known.unreceipted)); len(missing) > 0 {
		s.Known.note("receipts", "none for %s", strings.Join(missing, ", "))
	} else if s.Has(Receipts) {
		s.Known.note("receipts", "for every command tried")
	}
	for _, command := range slices.Sorted(maps.Keys(s.Known.refused)) {
		s.Known.note("refused", "a valid %s with a receipt header: %s", command, Quoted(s.Known.refused[command], 120))
	}
	caps.RTT = max(caps.RTT, s.Known.perFrame)
}

// undelivered says why a target cannot be judged that neither delivers nor confirms a SEND.
func (s *T) undelivered(refusal string) string {
	at := s.Section().QueueName("NAME") + " or " + s.Section().TopicName("NAME")
	const remedy = "queue and topic in a profile say how it spells destinations; " +
		"if it does not create them on demand, list existing ones there: destinations: {queues: [...], topics: [...]}"
	if refusal == "" {
		return "the target answers CONNECT and nothing after it: no RECEIPT, and no MESSAGE at " + at + "; " + remedy
	}
	return "the target refuses " + at + ", also with letters and digits only: " + refusal + "; " + remedy
}

// confirmedInVain tells a broker that has no such destinations, and says so or ignores the frames, from one whose destinations may be
// broken. STOMP leaves their meaning open, so only a profile can settle the second.
func (s *T) confirmedInVain(t *trial, field string, spell func(name string) string) string {
	if !t.confirmed || t.late > 0 || t.refusal != "" || s.Known.listed != nil {
		return ""
	}
	return fmt.Sprintf("the target confirms a SEND to %s, and delivers nothing from there. If it spells them otherwise, set %s in a profile; "+
		"if it has none, list %s under unsupported", spell("NAME"), field, t.option)
}

var receiptCommands = []string{"SEND", "SUBSCRIBE", "UNSUBSCRIBE", "BEGIN", "COMMIT", "ABORT", "DISCONNECT"}

// probeReceipts asks on a connection for each command, so that all unanswered ones share a deadline.
func (s *T) probeReceipts(commands ...string) {
	asked := map[string]*Conn{}
	for _, command := range commands {
		// Ids that no other connection uses, which is a case's to try.
		id := s.Unique("probe")
		subscribe, begin := NewFrame("SUBSCRIBE", "id", id, "destination", s.Sink()), NewFrame("BEGIN", "transaction", id)
		frames := map[string][]*Frame{
			"SEND": {NewFrame("SEND", "destination", s.Sink()).Carrying("probe")}, "DISCONNECT": {NewFrame(command)},
			"SUBSCRIBE": {subscribe}, "UNSUBSCRIBE": {subscribe, NewFrame(command, "id", id)},
			"BEGIN": {begin}, "COMMIT": {begin, NewFrame(command, "transaction", id)}, "ABORT": {begin, NewFrame(command, "transaction", id)},
		}[command]
		if !s.Has(Receipts) || frames[0] == begin && !s.Has(Transactions) {
			continue
		}
		frames[len(frames)-1].With("receipt", "probe")
		p := s.TrySession("probe-" + strings.ToLower(command))
		if p == nil {
			break
		}
		for _, f := range frames {
			p.Send(f)
		}
		asked[command] = p
	}
	deadline := time.Now().Add(s.Timing().Reply)
	for command, p := range asked {
		delete(s.Known.unreceipted, command)
		delete(s.Known.refused, command)
		o := p.Await(Is("RECEIPT", "receipt-id", "probe"), max(0, time.Until(deadline)))
		if o.Error != nil {
			s.Known.refused[command] = o.Error.Get("message")
		}
		if o.Frame == nil {
			s.Known.unreceipted[command] = true
		}
		p.Close()
	}
	// No target gives a RECEIPT for a frame that it refuses. Unless SEND gets none either, the receipt was not the reason.
	for command := range s.Known.refused {
		if !s.Known.unreceipted["SEND"] && command != "DISCONNECT" {
			delete(s.Known.unreceipted, command)
		}
	}
}

// A trial is one destination with a sender and two subscribers.
type trial struct {
	option, destination string
	conns               []*Conn
	early, late         int            // copies received of the message sent before, and after, they subscribed
	copies              map[string]int // received of each late message
	confirmed           bool           // a SEND got its RECEIPT
	refusal             string         // the first ERROR, or the end of a connection
}

// tryDestinations finds out what a queue's and a topic's name stand for. A trial that was left out has no connections.
func (s *T) tryDestinations() (queue, topic *trial) {
	queue, topic = &trial{option: Queues}, &trial{option: Topics}
	trials := slices.DeleteFunc([]*trial{queue, topic}, func(t *trial) bool {
		if !s.Has(t.option) && (s.Has(Queues) || s.Has(Topics)) {
			return true
		}
		t.destination = map[*trial]func() string{queue: s.Queue, topic: s.Topic}[t]()
		t.copies = map[string]int{}
		t.conns = []*Conn{s.TrySession("probe-sender"), s.TrySession("probe-a"), s.TrySession("probe-b")}
		if slices.Contains(t.conns, nil) {
			t.conns = nil
		}
		return t.conns == nil
	})
	// Not every target gives receipts, so each step is given the quiet window.
	step := func(do func(*trial)) {
		for _, t := range trials {
			do(t)
		}
		time.Sleep(s.Timing().Quiet)
	}
	step((*trial).sendEarly)
	step(func(t *trial) {
		for _, p := range t.conns[1:] {
			p.Send(NewFrame("SUBSCRIBE", "id", "1", "destination", t.destination))
		}
	})
	for round, deadline := 0, time.Now().Add(s.Timing().Reply); time.Now().Before(deadline); round++ {
		step(func(t *trial) {
			if round == 0 || t.undecided() {
				t.conns[0].Deliver(t.destination, fmt.Sprint("late ", round))
			}
		})
		for _, t := range trials {
			t.count()
		}
		if !slices.ContainsFunc(trials, (*trial).undecided) {
			break
		}
	}
	if slices.ContainsFunc(trials, (*trial).undecided) {
		s.checkForPause()
	}
	for _, t := range trials {
		for _, p := range t.conns {
			t.refusal = cmp.Or(t.refusal, p.refusal())
			p.Close()
		}
	}
	return queue, topic
}

// sendEarly waits for a receipt where the target gives one: a message that a SUBSCRIBE overtakes would seem to have been kept.
func (t *trial) sendEarly() {
	sender := t.conns[0]
	f := NewFrame("SEND", "destination", t.destination).Carrying("early")
	if !sender.T.Receipts("SEND") {
		sender.Send(f)
		return
	}
	o := sender.Ask(f)
	if o.Error != nil {
		sender.Inbox = slices.Insert(sender.Inbox, 0, o.Error) // the trial's refusal quotes it
	}
	t.confirmed = o.Frame != nil
}

// count takes in what the subscribers have received.
func (t *trial) count() {
	for _, m := range append(t.conns[1].Drain(Is("MESSAGE")), t.conns[2].Drain(Is("MESSAGE"))...) {
		if body := string(m.Body); body == "early" {
			t.early++
		} else {
			t.copies[body]++
			t.late = max(t.late, t.copies[body])
		}
	}
}

// undecided reports whether a first message may still come, or a topic's copy for its other subscriber.
func (t *trial) undecided() bool {
	listening := 0
	for _, p := range t.conns[1:] {
		if p.refusal() == "" {
			listening++
		}
	}
	if t.option == Topics {
		return t.late < listening
	}
	return t.late == 0 && listening > 0
}

// refusal quotes an ERROR that has arrived, or says that the target ended the connection; empty if neither.
func (p *Conn) refusal() string {
	for p.Pull(time.Now()) {
	}
	if i := slices.IndexFunc(p.Inbox, Is("ERROR")); i >= 0 {
		return Reply{Error: p.Inbox[i]}.Objection()
	}
	if e, _ := p.Socket.Ending(); e != conformance.Open && e != conformance.Ours {
		return Reply{Ended: e, Code: p.Socket.CloseCode()}.String()
	}
	return ""
}

// adopt takes over what the trials found, and reports whether either delivers.
func (b *Behaviour) adopt(queue, topic *trial) bool {
	for _, t := range []*trial{queue, topic} {
		if t.conns != nil {
			b.note(t.option, "%s", t)
		}
	}
	if queue.late+topic.late == 0 {
		return false
	}
	const twiceToBoth = 4
	b.deliversTwice = topic.late == twiceToBoth
	if b.deliversTwice {
		b.note("form", "every message is delivered twice, so other cases ignore the second copy")
	}
	b.noQueueNames, b.noTopicNames, b.retains, b.topicsRetain = queue.late == 0, topic.late == 0, queue.early+topic.early > 0, topic.early > 0
	if queue.late != 1 || queue.early != 1 {
		b.absent[Queues] = cmp.Or(b.absent[Queues], queue.String())
	}
	if topic.late < 2 {
		b.absent[Topics] = cmp.Or(b.absent[Topics], topic.String())
	}
	return true
}

func (t *trial) String() string {
	if t.late == 0 && strings.HasPrefix(t.refusal, "ERROR") {
		return "nothing is delivered under such a name: " + t.refusal
	}
	if t.late == 0 {
		return "nothing is delivered under such a name"
	}
	return fmt.Sprintf("a message goes to %s subscriber, and is %s when there is none",
		[]string{"one", "every"}[min(t.late, 2)-1], []string{"dropped", "kept"}[min(t.early, 1)])
}

// trySubscribe subscribes to a fresh destination, without a verdict.
func (p *Conn) trySubscribe(mode string) string {
	place := p.T.Place()
	p.Ask(NewFrame("SUBSCRIBE", "id", "probe", "destination", place, "ack", mode))
	return place
}

func (s *T) probeOrder(sender, receiver *Conn) {
	b := SendBurst(sender, receiver, receiver.trySubscribe("auto"))
	s.Known.Reorders, s.Known.perFrame, s.Known.LostInBurst = b.Overtaken > 0, b.perFrame, b.Lost
	if b.Arrived > 0 {
		s.Known.note("order", "%s (%d inversions)", b.Order(), b.Overtaken)
	}
	if b.Arrived < b.Sent {
		s.Known.note("burst", "%s; %s judges that", b, BurstCase)
	}
}

// arrives reports whether a message comes that was sent before, giving up a quiet window after a control message has.
func (s *T) arrives(body string, sender, receiver *Conn, place string) bool {
	sender.Deliver(place, "control")
	receiver.Await(HasBody("control"), s.Timing().Reply)
	return receiver.Watch(HasBody(body), s.Timing().Quiet+4*s.Known.perFrame) != nil
}

func (s *T) probeLoopback(sender, receiver *Conn) {
	place := receiver.trySubscribe("auto")
	receiver.Deliver(place, "own")
	if !s.arrives("own", sender, receiver, place) {
		s.Known.absent[Loopback] = "a message is not delivered to the connection that sent it"
	}
}

// probeAcks looks at prefetch, at the receipt of ACK, and at what becomes of a message whose consumer leaves.
func (s *T) probeAcks(sender, receiver *Conn) {
	if !s.Has(Acks) {
		return
	}
	b, place := s.Known, receiver.trySubscribe("client")
	sender.Deliver(place, "1")
	first := receiver.Await(Is("MESSAGE"), s.Timing().Reply).Frame
	if first == nil {
		return
	}
	sender.Deliver(place, "2")
	// A pause of the target must not pass for a choice, which would skip cases: what is missing gets three deadlines.
	patient := 3 * s.Timing().Reply
	if receiver.Await(Is("MESSAGE"), patient).Frame == nil {
		b.absent[Prefetch] = "a second message is not delivered before the first is acknowledged"
	}
	s.probeSettling(receiver, "ACK", first)
	if b.absent[Prefetch] != "" {
		receiver.Await(Is("MESSAGE"), s.Timing().Quiet)
	}
	receiver.Close()
	left := time.Now()
	sender.Ask(NewFrame("SUBSCRIBE", "id", "probe", "destination", place))
	if s.Has(Queues) && sender.Watch(HasBody("2"), patient) != nil {
		b.redeliveryDelay = time.Since(left)
		b.note("redelivery", "an unacknowledged message comes back when its consumer leaves")
	} else {
		b.absent[Redelivery] = "an unacknowledged message does not come back to a later subscriber"
		b.note("redelivery", "%s", b.absent[Redelivery])
	}
}

func (s *T) probeNack(sender, receiver *Conn) {
	if s.Has(Acks) && s.Has(Nack) && receiver.Version != "1.0" {
		sender.Deliver(receiver.trySubscribe("client"), "3")
		if m := receiver.Await(Is("MESSAGE"), s.Timing().Reply).Frame; m != nil {
			s.probeSettling(receiver, "NACK", m)
		}
	}
}

// probeAckOf10 finds out whether an ACK of 1.0 must name its subscription. One case holds that against the target, and the others
// get past it.
func (s *T) probeAckOf10(sender, _ *Conn) {
	if asked := s.Profile().Versions; !s.Has(Acks) || !s.Receipts("ACK") || !slices.Contains(s.Known.Versions, "1.0") || asked != nil && !slices.Contains(asked, "1.0") {
		return
	}
	ack := func() (o Reply) {
		s.Recycle()
		p := s.trySessionIn("1.0", "probe-ack")
		if p == nil {
			return o
		}
		defer p.Close()
		p.traffic = nil // what else 1.0 does wrong is for the cases to find
		sender.Deliver(p.trySubscribe("client"), "4")
		if m := p.Await(Is("MESSAGE"), s.Timing().Reply).Frame; m != nil {
			o = p.Ask(p.AckFrame("ACK", m))
		}
		return o
	}
	if ack().Error == nil {
		return
	}
	s.Known.acksBySubscription = true
	s.Known.acksBySubscription = ack().Frame != nil
	if s.Known.acksBySubscription {
		s.Known.note("ack", "an ACK of 1.0 is refused unless it has a subscription header")
	}
}

func (s *T) probeSettling(p *Conn, command string, m *Frame) {
	if s.Has(Receipts) && p.Ask(p.AckFrame(command, m)).Timed {
		s.Known.unreceipted[command] = true
	}
}

// probeByteStream finds out whether frames and WebSocket messages are independent. Many servers take one message for one frame, and
// no specification forbids that.
func (s *T) probeByteStream(sender, receiver *Conn) {
	p := s.TrySession("probe-stream")
	if p == nil {
		return
	}
	defer p.Close()
	if !p.Socket.OverWebSocket() {
		return
	}
	place := receiver.trySubscribe("auto")
	send := func(body string) string {
		return string(p.Encode(NewFrame("SEND", "destination", place).Carrying(body)))
	}
	packed := send("first") + send("second")
	p.RawString(packed[:len(packed)-3])
	if s.arrives("first", sender, receiver, place) {
		p.RawString(packed[len(packed)-3:])
		if s.arrives("second", sender, receiver, place) {
			return
		}
	}
	s.Known.absent[ByteStream] = "each WebSocket message is taken for one frame"
	s.Known.note("framing", "%s", s.Known.absent[ByteStream])
}

// probeLimits tries the sizes that ordinary cases use. Only a refusal is a limit: silence is for a case to judge.
func (s *T) probeLimits(first, second *Conn) {
	largest := func(p *Conn, what string, fill func(*Frame, string) *Frame, sizes ...int) (int, string) {
		taken := 1
		for _, n := range sizes {
			o := p.Behind(string(p.Encode(fill(NewFrame("SEND", "destination", s.Sink()), strings.Repeat("x", n)))))
			if o.Frame == nil && !o.Timed {
				return taken, fmt.Sprintf("a %s of %d bytes is refused (%s)", what, n, o)
			}
			taken = n
		}
		return 0, fmt.Sprintf("a %s of %d bytes is not refused", what, taken)
	}
	var body, header string
	s.Known.MaxBody, body = largest(first, "body", (*Frame).Carrying, 256, 512, 4097, probedBody)
	s.Known.MaxHeader, header = largest(second, "header", func(f *Frame, v string) *Frame { return f.With("long", v).Carrying("x") }, 100, probedHeader)
	s.Known.note("limits", "%s; %s", body, header)
	if third := s.TrySession("probe-headers"); third != nil {
		defer third.Close()
		s.Known.MaxHeaders, _ = largest(third, "list of headers", withHeaders, 4, 8, 16, 40)
	}
}

// withHeaders adds one header for each byte of text.
func withHeaders(f *Frame, text string) *Frame {
	for i := range text {
		f.With(fmt.Sprint("x", i), "x")
	}
	return f.Carrying("x")
}
