package probe

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// probeNames tries receipts and destinations. STOMP leaves the syntax of names to the server, so what does not work is tried again
// with plain names, which stay in use if more works with them.
func probeNames(s *wire.Client) (queue, topic *trial) {
	b := &s.Known
	try := func() (queue, topic *trial, failures int) {
		s.Recycle()
		probeReceipts(s, traits.ReceiptCommands...)
		queue, topic = tryDestinations(s)
		if queue.late+topic.late > 0 && (queue.mayHaveMetLoss() || topic.mayHaveMetLoss()) {
			s.Recycle()
			if q, t := tryDestinations(s); !queue.works() && q.works() || !topic.works() && t.works() {
				queue, topic = q, t
			}
		}
		for _, t := range []*trial{queue, topic} {
			if t.conns != nil && t.late == 0 {
				failures++
			}
		}
		return queue, topic, failures + len(b.Refused)
	}
	queue, topic, failures := try()
	refusal := slices.ContainsFunc([]string{queue.refusal, topic.refusal, b.Refused["SUBSCRIBE"], b.Refused["BEGIN"]}, func(r string) bool { return r != "" })
	if !refusal && queue.late+topic.late > 0 || b.Listed != nil && len(b.Refused) == 0 {
		return queue, topic
	}
	unreceipted, refused := maps.Clone(b.Unreceipted), maps.Clone(b.Refused)
	b.Plain = true
	if plainQueue, plainTopic, fewer := try(); fewer < failures {
		b.Note("names", "letters and digits only: generated names with hyphens do not work")
		return plainQueue, plainTopic
	}
	b.Plain, b.Unreceipted, b.Refused = false, unreceipted, refused
	return queue, topic
}

// probeBehaviour runs the experiments. None gives a verdict, and one whose sessions are refused is left out.
func probeBehaviour(s *wire.Client, watch *judge.Watch, caps *conformance.Capabilities, further []sessionExperiment) {
	s.Known.NoTopicNames = !s.Has(traits.Topics) && s.Has(traits.Queues)
	if s.Target().Reference() {
		// It is held to all that it promises: a fault of it must not pass for a choice.
		probeReceipts(s, traits.ReceiptCommands...)
		return
	}
	queue, topic := probeNames(s)
	if queue.late+topic.late == 0 {
		if q, t := probeForms(s); q != nil {
			queue, topic = q, t
		}
	}
	if !adopt(&s.Known, queue, topic) {
		caps.Missing[traits.Delivery] = "stomp/server/send/is-delivered: a subscriber of a destination did not get what was sent there"
		caps.Silent = "no message was delivered; queue and topic in a --profile say how the broker names its destinations"
		if !s.Receipts("SEND") {
			s.Inconclusive("%s", undelivered(s, cmp.Or(queue.refusal, topic.refusal)))
		}
		return
	}
	s.Known.Undelivered = cmp.Or(confirmedInVain(s, queue, "queue", s.Section().QueueName), confirmedInVain(s, topic, "topic", s.Section().TopicName))
	s.Known.PlainFaults = watch.FaultsOfFrames()
	if s.Known.NoTopicNames {
		probeReceipts(s, "SEND", "SUBSCRIBE", "UNSUBSCRIBE")
	}
	for _, experiment := range append([]sessionExperiment{probeOrder, probeLoopback, probeAcks, probeNack, probeAckOf10, probeByteStream}, further...) {
		experiment.playUntilSure(s)
	}
	if missing := slices.Sorted(maps.Keys(s.Known.Unreceipted)); len(missing) > 0 {
		s.Known.Note("receipts", "none for %s", strings.Join(missing, ", "))
	} else if s.Has(traits.Receipts) {
		s.Known.Note("receipts", "for every command tried")
	}
	for _, command := range slices.Sorted(maps.Keys(s.Known.Refused)) {
		s.Known.Note("refused", "a valid %s with a receipt header: %s", command, wire.Quoted(s.Known.Refused[command], 120))
	}
	caps.RTT = max(caps.RTT, s.Known.PerFrame)
}

// undelivered says why a target cannot be judged that neither delivers nor confirms a SEND.
func undelivered(s *wire.Client, refusal string) string {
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
func confirmedInVain(s *wire.Client, t *trial, field string, spell func(name string) string) string {
	if !t.confirmed || t.late > 0 || t.refusal != "" || s.Listed != nil {
		return ""
	}
	return fmt.Sprintf("the target confirms a SEND to %s, and delivers nothing from there. If it spells them otherwise, set %s in a profile; "+
		"if it has none, list %s under unsupported", spell("NAME"), field, t.option)
}

// probeReceipts asks for the receipts of commands, and once more if a single one has stayed away, as on a connection that stands still.
func probeReceipts(s *wire.Client, commands ...string) {
	askForReceipts(s, commands)
	silent := slices.DeleteFunc(slices.Clone(commands), func(c string) bool { return !s.Known.Unreceipted[c] || s.Known.Refused[c] != "" })
	if len(silent) == 1 {
		askForReceipts(s, silent)
	}
}

// askForReceipts asks on a connection for each command, so that all unanswered ones share a deadline.
func askForReceipts(s *wire.Client, commands []string) {
	asked := map[string]*wire.Conn{}
	for _, command := range commands {
		// Ids that no other connection uses, which is a case's to try.
		id := s.Unique("probe")
		subscribe, begin := wire.NewFrame("SUBSCRIBE", "id", id, "destination", s.Sink()), wire.NewFrame("BEGIN", "transaction", id)
		frames := map[string][]*wire.Frame{
			"SEND": {wire.NewFrame("SEND", "destination", s.Sink()).Carrying("probe")}, "DISCONNECT": {wire.NewFrame(command)},
			"SUBSCRIBE": {subscribe}, "UNSUBSCRIBE": {subscribe, wire.NewFrame(command, "id", id)},
			"BEGIN": {begin}, "COMMIT": {begin, wire.NewFrame(command, "transaction", id)}, "ABORT": {begin, wire.NewFrame(command, "transaction", id)},
		}[command]
		if !s.Has(traits.Receipts) || frames[0] == begin && !s.Has(traits.Transactions) {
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
		delete(s.Known.Unreceipted, command)
		delete(s.Known.Refused, command)
		o := p.Await(wire.Is("RECEIPT", "receipt-id", "probe"), max(0, time.Until(deadline)))
		if o.Error != nil {
			s.Known.Refused[command] = o.Error.Get("message")
		}
		if o.Frame == nil {
			s.Known.Unreceipted[command] = true
		}
		p.Close()
	}
	// No target gives a RECEIPT for a frame that it refuses. Unless SEND gets none either, the receipt was not the reason.
	for command := range s.Known.Refused {
		if !s.Known.Unreceipted["SEND"] && command != "DISCONNECT" {
			delete(s.Known.Unreceipted, command)
		}
	}
}

// A trial is one destination with a sender and two subscribers.
type trial struct {
	option, destination string
	conns               []*wire.Conn
	early, late         int            // copies received of the message sent before, and after, they subscribed
	copies              map[string]int // received of each late message
	confirmed           bool           // a SEND got its RECEIPT
	refusal             string         // the first ERROR, or the end of a connection
}

// tryDestinations finds out what a queue's and a topic's name stand for. A trial that was left out has no connections.
func tryDestinations(s *wire.Client) (queue, topic *trial) {
	queue, topic = &trial{option: traits.Queues}, &trial{option: traits.Topics}
	trials := slices.DeleteFunc([]*trial{queue, topic}, func(t *trial) bool {
		if !s.Has(t.option) && (s.Has(traits.Queues) || s.Has(traits.Topics)) {
			return true
		}
		t.destination = map[*trial]func() string{queue: s.Queue, topic: s.Topic}[t]()
		t.copies = map[string]int{}
		t.conns = []*wire.Conn{s.TrySession("probe-sender"), s.TrySession("probe-a"), s.TrySession("probe-b")}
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
			p.Send(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", t.destination))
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
		s.CheckForPause()
	}
	for _, t := range trials {
		for _, p := range t.conns {
			t.refusal = cmp.Or(t.refusal, p.Refusal())
			p.Close()
		}
	}
	return queue, topic
}

// sendEarly waits for a receipt where the target gives one: a message that a SUBSCRIBE overtakes would seem to have been kept.
func (t *trial) sendEarly() {
	sender := t.conns[0]
	f := wire.NewFrame("SEND", "destination", t.destination).Carrying("early")
	if !sender.Client.Receipts("SEND") {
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
	for _, m := range append(t.conns[1].Drain(wire.Is("MESSAGE")), t.conns[2].Drain(wire.Is("MESSAGE"))...) {
		if body := string(m.Body); body == "early" {
			t.early++
		} else {
			t.copies[body]++
			t.late = max(t.late, t.copies[body])
		}
	}
}

// works reports whether the destination has done what a queue does, or a topic.
func (t *trial) works() bool {
	if t.option == traits.Topics {
		return t.late >= 2
	}
	return t.late == 1 && t.early == 1
}

// mayHaveMetLoss reports whether one lost message, or one connection that stands still, would explain why it does not work.
func (t *trial) mayHaveMetLoss() bool { return t.destination != "" && t.refusal == "" && !t.works() }

// undecided reports whether a first message may still come, or a topic's copy for its other subscriber.
func (t *trial) undecided() bool {
	listening := 0
	for _, p := range t.conns[1:] {
		if p.Refusal() == "" {
			listening++
		}
	}
	if t.option == traits.Topics {
		return t.late < listening
	}
	return t.late == 0 && listening > 0
}

// adopt takes over what the trials found, and reports whether either delivers.
func adopt(b *traits.Behaviour, queue, topic *trial) bool {
	for _, t := range []*trial{queue, topic} {
		if t.conns != nil {
			b.Note(t.option, "%s", t)
		}
	}
	if queue.late+topic.late == 0 {
		return false
	}
	const twiceToBoth = 4
	b.DeliversTwice = topic.late == twiceToBoth
	if b.DeliversTwice {
		b.Note("form", "every message is delivered twice, so other cases ignore the second copy")
	}
	b.NoQueueNames, b.NoTopicNames, b.Retains, b.TopicsRetain = queue.late == 0, topic.late == 0, queue.early+topic.early > 0, topic.early > 0
	if !queue.works() {
		b.Absent[traits.Queues] = cmp.Or(b.Absent[traits.Queues], queue.String())
	}
	if !topic.works() {
		b.Absent[traits.Topics] = cmp.Or(b.Absent[traits.Topics], topic.String())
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
func trySubscribe(p *wire.Conn, mode string) string {
	place := p.Client.Place()
	p.Ask(wire.NewFrame("SUBSCRIBE", "id", "probe", "destination", place, "ack", mode))
	return place
}

func probeOrder(s *wire.Client, sender, receiver *wire.Conn) {
	b := SendBurst(sender, receiver, trySubscribe(receiver, "auto"))
	s.Known.Reorders, s.Known.PerFrame, s.Known.LostInBurst = b.Overtaken > 0, b.perFrame, b.Lost
	if b.Arrived > 0 {
		s.Known.Note("order", "%s (%d inversions)", b.Order(), b.Overtaken)
	}
	if b.Arrived < b.Sent {
		s.Known.Note("burst", "%s; %s judges that", b, BurstCase)
	}
}

// arrives reports whether a message comes that was sent before, giving up a quiet window after a control message has.
func arrives(s *wire.Client, body string, sender, receiver *wire.Conn, place string) bool {
	sender.Deliver(place, "control")
	receiver.Await(wire.HasBody("control"), s.Timing().Reply)
	return receiver.Watch(wire.HasBody(body), s.Timing().Quiet+4*s.Known.PerFrame) != nil
}

func probeLoopback(s *wire.Client, sender, receiver *wire.Conn) {
	place := trySubscribe(receiver, "auto")
	receiver.Deliver(place, "own")
	if !arrives(s, "own", sender, receiver, place) {
		s.Known.Absent[traits.Loopback] = "a message is not delivered to the connection that sent it"
	}
}

// probeAcks looks at prefetch, at the receipt of ACK, and at what becomes of a message whose consumer leaves.
func probeAcks(s *wire.Client, sender, receiver *wire.Conn) {
	if !s.Has(traits.Acks) {
		return
	}
	b, place := &s.Known, trySubscribe(receiver, "client")
	sender.Deliver(place, "1")
	first := receiver.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame
	if first == nil {
		return
	}
	sender.Deliver(place, "2")
	// A pause of the target must not pass for a choice, which would skip cases: what is missing gets three deadlines.
	patient := 3 * s.Timing().Reply
	if receiver.Await(wire.Is("MESSAGE"), patient).Frame == nil {
		b.Absent[traits.Prefetch] = "a second message is not delivered before the first is acknowledged"
	}
	probeSettling(s, receiver, "ACK", first)
	if b.Absent[traits.Prefetch] != "" {
		receiver.Await(wire.Is("MESSAGE"), s.Timing().Quiet)
	}
	receiver.Close()
	left := time.Now()
	sender.Ask(wire.NewFrame("SUBSCRIBE", "id", "probe", "destination", place))
	if s.Has(traits.Queues) && sender.Watch(wire.HasBody("2"), patient) != nil {
		b.RedeliveryDelay = time.Since(left)
		b.Note("redelivery", "an unacknowledged message comes back when its consumer leaves")
	} else {
		b.Absent[traits.Redelivery] = "an unacknowledged message does not come back to a later subscriber"
		b.Note("redelivery", "%s", b.Absent[traits.Redelivery])
	}
}

func probeNack(s *wire.Client, sender, receiver *wire.Conn) {
	if s.Has(traits.Acks) && s.Has(traits.Nack) && receiver.Version != "1.0" {
		sender.Deliver(trySubscribe(receiver, "client"), "3")
		if m := receiver.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame; m != nil {
			probeSettling(s, receiver, "NACK", m)
		}
	}
}

// probeAckOf10 finds out whether an ACK of 1.0 must name its subscription. One case holds that against the target, and the others
// get past it.
func probeAckOf10(s *wire.Client, sender, _ *wire.Conn) {
	if asked := s.Profile().Versions; !s.Has(traits.Acks) || !s.Receipts("ACK") || !slices.Contains(s.Known.Versions, "1.0") || asked != nil && !slices.Contains(asked, "1.0") {
		return
	}
	ack := func() (o wire.Reply) {
		s.Recycle()
		p := s.Unrecorded().TrySessionIn("1.0", "probe-ack") // what else 1.0 does wrong is for the cases to find
		if p == nil {
			return o
		}
		defer p.Close()
		sender.Deliver(trySubscribe(p, "client"), "4")
		if m := p.Await(wire.Is("MESSAGE"), s.Timing().Reply).Frame; m != nil {
			o = p.Ask(p.AckFrame("ACK", m))
		}
		return o
	}
	if ack().Error == nil {
		return
	}
	s.Known.AcksBySubscription = true
	s.Known.AcksBySubscription = ack().Frame != nil
	if s.Known.AcksBySubscription {
		s.Known.Note("ack", "an ACK of 1.0 is refused unless it has a subscription header")
	}
}

func probeSettling(s *wire.Client, p *wire.Conn, command string, m *wire.Frame) {
	if s.Has(traits.Receipts) && p.Ask(p.AckFrame(command, m)).Timed {
		s.Known.Unreceipted[command] = true
	}
}

// probeByteStream finds out whether frames and WebSocket messages are independent. Many servers take one message for one frame, and
// no specification forbids that.
func probeByteStream(s *wire.Client, sender, receiver *wire.Conn) {
	p := s.TrySession("probe-stream")
	if p == nil {
		return
	}
	defer p.Close()
	if !p.Socket.OverWebSocket() {
		return
	}
	place := trySubscribe(receiver, "auto")
	send := func(body string) string {
		return string(p.Encode(wire.NewFrame("SEND", "destination", place).Carrying(body)))
	}
	packed := send("first") + send("second")
	p.RawString(packed[:len(packed)-3])
	if arrives(s, "first", sender, receiver, place) {
		p.RawString(packed[len(packed)-3:])
		if arrives(s, "second", sender, receiver, place) {
			return
		}
	}
	s.Known.Absent[traits.ByteStream] = "each WebSocket message is taken for one frame"
	s.Known.Note("framing", "%s", s.Known.Absent[traits.ByteStream])
}

// probeLimits tries the sizes that ordinary cases use. Only a refusal is a limit: silence is for a case to judge.
func probeLimits(s *wire.Client, first, second *wire.Conn) {
	largest := func(p *wire.Conn, what string, fill func(*wire.Frame, string) *wire.Frame, sizes ...int) (int, string) {
		taken := 1
		for _, n := range sizes {
			o := p.Behind(string(p.Encode(fill(wire.NewFrame("SEND", "destination", s.Sink()), strings.Repeat("x", n)))))
			if o.Frame == nil && !o.Timed {
				return taken, fmt.Sprintf("a %s of %d bytes is refused (%s)", what, n, o)
			}
			taken = n
		}
		return 0, fmt.Sprintf("a %s of %d bytes is not refused", what, taken)
	}
	var body, header string
	s.Known.MaxBody, body = largest(first, "body", (*wire.Frame).Carrying, 256, 512, 4097, traits.ProbedBody)
	s.Known.MaxHeader, header = largest(second, "header", func(f *wire.Frame, v string) *wire.Frame { return f.With("long", v).Carrying("x") }, 100, traits.ProbedHeader)
	s.Known.Note("limits", "%s; %s", body, header)
	if third := s.TrySession("probe-headers"); third != nil {
		defer third.Close()
		s.Known.MaxHeaders, _ = largest(third, "list of headers", withHeaders, 4, 8, 16, 40)
	}
}

// withHeaders adds one header for each byte of text.
func withHeaders(f *wire.Frame, text string) *wire.Frame {
	for i := range text {
		f.With(fmt.Sprint("x", i), "x")
	}
	return f.Carrying("x")
}
