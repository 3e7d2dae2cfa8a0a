package recording

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A writer makes the steps of one conversation.
type writer struct {
	*view
	remarks
	names    *names
	disguise *disguise
	fillers  map[string]scenario.Text
	labels   map[*connection]string
	captures map[any]string // of deliveries, and of the requests that an unwatched client has got
	written  map[*event]bool
	groups   map[group]string // the capture of the first message of each group that keeps to one consumer

	transactions   map[*transaction]bool // that are written
	withoutReceipt map[*event]bool       // written too
	lines          []line
}

// A line is a step at its place in the traffic. Lines at one place keep the order in which they were added.
type line struct {
	place float64
	at    time.Time
	step  scenario.Step
	sends *message
	// lingers says that the broker may take a moment to notice the step, and that nothing tells when it has.
	lingers bool
}

func newWriter(c *conversation, d *disguise) *writer {
	w := &writer{
		view: newView(c), remarks: newRemarks(), groups: map[group]string{},
		names: newNames(c), disguise: d, fillers: map[string]scenario.Text{}, labels: map[*connection]string{},
		captures: map[any]string{}, written: map[*event]bool{}, transactions: map[*transaction]bool{},
		withoutReceipt: map[*event]bool{},
	}
	for i, conn := range c.connections {
		if w.labels[conn] = string(rune('a' + i%26)); i >= 26 {
			w.labels[conn] += fmt.Sprint(i/26 + 1)
		}
	}
	return w
}

func (w *writer) scenario() *scenario.Scenario {
	for _, m := range w.messages {
		w.body(m) // numbers the fillers in the order of their SENDs
	}
	for _, s := range w.subscriptions {
		w.subscription(s)
	}
	for _, m := range w.messages {
		w.message(m)
	}
	for _, c := range w.connections {
		w.connection(c)
	}
	slices.SortStableFunc(w.lines, func(a, b line) int { return cmp.Compare(a.place, b.place) })
	sc := &scenario.Scenario{Steps: renumbered(w.withWaits())}
	sc.Title, sc.Name = title(sc.Steps)
	return sc
}

// renumbered names the captures in the order of their lines.
func renumbered(steps []scenario.Step) []scenario.Step {
	names := map[string]string{}
	return (&scenario.Scenario{Steps: steps}).Edited(func(st *scenario.Step) {
		if st.Capture != "" {
			names[st.Capture] = fmt.Sprint("m", len(names)+1)
			st.Capture = names[st.Capture]
		}
		st.Frame.Settles, st.With = names[st.Frame.Settles], names[st.With]
		for i, h := range st.Frame.Headers {
			for _, capture := range st.Uses() {
				if name := h.Value.String(); len(h.Value) == 1 && h.Value[0].Name != "" && len(name) > len(capture)+2 && name[1:len(capture)+2] == capture+"." {
					st.Frame.Headers[i].Value = scenario.Text{{Name: names[capture] + h.Value[0].Name[len(capture):]}}
				}
			}
		}
	}).Steps
}

func (w *writer) add(place float64, at time.Time, st scenario.Step) *line {
	w.lines = append(w.lines, line{place: place, at: at, step: st})
	return &w.lines[len(w.lines)-1]
}

func placeOf(t moment) float64 { return float64(t.number) }

// before returns a place between a moment and the one before it.
func before(t moment) float64 { return placeOf(t) - 0.5 }

func sending(conn string, f scenario.Frame) scenario.Step {
	return scenario.Step{Do: scenario.Send, Of: conn, Frame: f}
}

func expecting(conn string, q scenario.Quantity, outcomes ...scenario.Outcome) scenario.Step {
	return scenario.Step{Do: scenario.Expect, Of: conn, Quantity: q, Outcomes: outcomes}
}

// event adds a client's frame once, and the RECEIPT that the application has got for it.
func (w *writer) event(e *event, f scenario.Frame) *line {
	conn := w.labels[e.conn]
	if w.written[e] = true; e.receipted.happened() {
		receipt := scenario.Frame{Command: "RECEIPT"}
		receipt.Set("receipt-id", f.Value("receipt"))
		outcomes := []scenario.Outcome{{Frame: receipt}}
		if f.Command == "DISCONNECT" {
			outcomes = append(outcomes, scenario.Outcome{Event: scenario.Closes})
		}
		w.add(w.placeOfReceipt(e), e.receipted.at, expecting(conn, scenario.Some, outcomes...))
	}
	return w.add(placeOf(e.moment), e.at, sending(conn, f))
}

// placeOfReceipt returns where the application needs a RECEIPT. Some brokers send those of a transaction only at its end, which makes
// no difference to a client that does not wait for them.
func (w *writer) placeOfReceipt(e *event) float64 {
	place := placeOf(e.receipted)
	if !e.conn.pipelines || !isStaged(e.frame()) {
		return place
	}
	id := e.frame().Get("transaction")
	for tx := range w.transactions {
		if tx.begin.conn == e.conn && tx.end != nil && tx.begin.number < e.number && e.number < tx.end.number && tx.end.frame().Get("transaction") == id {
			place = max(place, placeOf(tx.end.moment)+0.25)
		}
	}
	return place
}

func (w *writer) plainEvent(e *event) *line { return w.event(e, w.frame(e.frame(), e.at)) }

func (w *writer) connection(c *connection) {
	conn := w.labels[c]
	w.add(placeOf(c.opened), c.opened.at, sending(conn, w.connect(c)))
	if c.cutOff && !w.written[c.refused] {
		w.leftOut[cutOff]++
	}
	lingers := slices.ContainsFunc(w.subscriptions, func(s *subscription) bool { return s.conn == c && (c.disconnect == nil || mayWithhold(w.frames[s])) })
	switch {
	case w.written[c.refused]:
		w.add(before(c.ended), c.ended.at, expecting(conn, scenario.Next, scenario.Outcome{Event: scenario.Refused}))
	case !slices.ContainsFunc(w.lines, func(l line) bool { return l.step.Of == conn && l.step.Do == scenario.Expect }) && !c.cutOff:
		end := c.ended
		if c.disconnect != nil {
			end = c.disconnect.moment
		}
		w.add(before(end), end.at, expecting(conn, scenario.Next, scenario.Outcome{Event: scenario.Accepted}))
	}
	if c.disconnect != nil {
		w.plainEvent(c.disconnect).lingers = lingers
		return
	}
	ending := scenario.Close
	if c.reset && !c.cutOff {
		ending = scenario.Reset
	}
	w.add(placeOf(c.ended), c.ended.at, scenario.Step{Do: ending, Of: conn}).lingers = lingers || c.connect.Get("client-id") != ""
}

func (w *writer) transaction(tx *transaction) {
	if tx != nil && !w.transactions[tx] {
		w.transactions[tx] = true
		if w.plainEvent(&tx.begin); tx.end != nil {
			w.plainEvent(tx.end)
		}
	}
}

func (w *writer) message(m *message) {
	f := w.send(m)
	if m.fromOutside() {
		if request := w.outsideRequest(m); request != nil {
			f.Set("destination", scenario.Text{{Name: w.takeOutside(request, m) + ".reply-to"}})
		}
		w.add(placeOf(m.send.moment), m.send.at, sending(outsideName, f)).sends = m
		return
	}
	if capture := w.captures[m.request]; capture != "" {
		f.Set("destination", scenario.Text{{Name: capture + ".reply-to"}})
	}
	w.transaction(m.transaction)
	w.event(&m.send, f).sends = m
}

// takeOutside has the stand-in of the unwatched clients receive a request before its reply, and returns the name of that capture.
func (w *writer) takeOutside(request, reply *message) string {
	if w.captures[request] != "" {
		return w.captures[request]
	}
	if w.captures[request.destination] == "" {
		w.captures[request.destination] = fmt.Sprint(len(w.captures))
		subscribe := scenario.Frame{Command: "SUBSCRIBE"}
		subscribe.Set("id", scenario.Literal(w.captures[request.destination]))
		subscribe.Set("destination", w.send(request).Value("destination"))
		w.add(0, time.Time{}, sending(outsideName, subscribe))
	}
	st := expecting(outsideName, scenario.Some, scenario.Outcome{Frame: scenario.Frame{Command: "MESSAGE", Body: w.body(request)}})
	st.Capture = w.capture(request)
	w.add(before(reply.send.moment), reply.send.at, st)
	return st.Capture
}

func (w *writer) capture(of any) string {
	w.captures[of] = fmt.Sprint("capture", len(w.captures))
	return w.captures[of]
}

func (w *writer) subscription(s *subscription) {
	conn := w.labels[s.conn]
	if s.head != "" {
		w.plainEvent(&s.event)
	}
	if w.existedBefore(s) {
		w.add(0, time.Time{}, sending(conn, w.connect(s.conn)))
		w.add(0, time.Time{}, sending(conn, w.frame(s.frame().Without("receipt"), s.at)))
		w.add(0, time.Time{}, sending(conn, scenario.Frame{Command: "DISCONNECT"})).lingers = true
	}
	w.deliveries(s)
	if (s.head != "" || w.got[s] != nil) && w.endsInSilence(s) && !w.sharesID(s) {
		w.silence(s, s.end())
		// A broker that overlooks the UNSUBSCRIBE goes on delivering.
		later := func(m *message) bool { return w.reaches(m, s) && m.send.number > s.end().number }
		if end := cmp.Or(s.conn.disconnect, &event{moment: s.conn.ended}); s.unsubscribe != nil && slices.ContainsFunc(w.messages, later) {
			w.silence(s, end.moment)
		}
	}
	if s.unsubscribe != nil {
		w.plainEvent(s.unsubscribe).lingers = mayWithhold(w.frames[s])
	}
}

// sharesID reports whether a pattern could not tell the subscription from one whose end is in doubt.
func (w *writer) sharesID(s *subscription) bool {
	return slices.ContainsFunc(w.subscriptions, func(other *subscription) bool {
		return other != s && other.conn == s.conn && (other.id == s.id || s.id == "") && !w.endsInSilence(other)
	})
}

// silence expects no further MESSAGE, for no longer than the application has waited.
func (w *writer) silence(s *subscription, end moment) {
	const shortest, quiet = 50 * time.Millisecond, 300 * time.Millisecond
	latest := s.at
	for _, m := range w.messages {
		if released := m.released(); w.reaches(m, s) && released.number < end.number && released.at.After(latest) {
			latest = released.at
		}
	}
	pattern := scenario.Frame{Command: "MESSAGE"}
	if w.needsID(s) {
		pattern.Set("subscription", w.id(s))
	}
	st := expecting(w.labels[s.conn], scenario.No, scenario.Outcome{Frame: pattern})
	if waited := end.at.Sub(latest); waited < quiet {
		st.Time.Fixed = max(shortest, waited.Truncate(shortest))
	}
	w.add(placeOf(end)-0.25, end.at, st)
}

// deliveries expects what a subscription has got, and settles it.
func (w *writer) deliveries(s *subscription) {
	competes := w.rivals(s) != nil
	got := w.expected(s, competes)
	// A message is expected only where the application needs it, since a broker may hold it back until earlier ones are acknowledged.
	places := make([]float64, len(got)+1)
	places[len(got)] = math.Inf(1)
	for i, d := range slices.Backward(got) {
		holdsEarlier := slices.ContainsFunc(got[:i], func(earlier *delivery) bool { return earlier.settlement != nil && earlier.settlement.number > d.number })
		if places[i] = placeOf(d.moment); d.settlement != nil && (holdsEarlier || competes) {
			places[i] = before(w.firstUse(d))
		}
		if !competes {
			places[i] = min(places[i], max(places[i+1], placeOf(d.moment)))
		}
	}
	// Where messages may come in another order, an ACK would cover others than it did. So there each has an ACK of its own.
	mayReorder := competes || slices.ContainsFunc(got, func(d *delivery) bool { return !w.isInOrder(d) })
	for i, d := range got {
		on := w.candidates(d, places[i])
		st := expecting(w.labels[s.conn], scenario.Next, scenario.Outcome{Frame: w.pattern(d, on)})
		st.Or = w.others(s.conn, on)
		if competes || st.Or != nil || !w.isInOrder(d) {
			st.Quantity = scenario.Some
		}
		w.time(&st, d)
		g, sticks := w.groupOf(d)
		if sticks = sticks && st.Or != nil; sticks {
			st.With = w.groups[g]
		}
		if d.settlement != nil || sticks && st.With == "" || slices.ContainsFunc(w.messages, func(m *message) bool { return m.request == d }) {
			st.Capture = w.capture(d)
		}
		if sticks && st.With == "" {
			w.groups[g] = st.Capture
		}
		w.written[&d.event] = true
		w.add(places[i], d.at, st)
		coveredLater := slices.ContainsFunc(got[i+1:], func(later *delivery) bool { return later.settlement == d.settlement })
		if d.settlement != nil && (mayReorder || !coveredLater) {
			w.settle(d, st, coveredLater)
		}
	}
}

func (w *writer) settle(d *delivery, expectation scenario.Step, coveredLater bool) {
	s := d.settlement
	f := w.settlement(s, d, expectation.Capture)
	w.transaction(s.transaction)
	if expectation.Or == nil && !coveredLater {
		w.event(&s.event, f)
		return
	}
	// Its RECEIPT would come on whichever connection has got the message.
	if f.Value("receipt") != nil {
		f.Remove("receipt")
		w.drop(f.Command, "receipt", true)
	}
	w.withoutReceipt[&s.event] = true
	w.add(placeOf(s.moment), s.at, sending(expectation.Of, f)).step.Or = expectation.Or
}

// expected leaves out the deliveries that a broker need not make, since the consumer has not settled an earlier one or has a rival.
func (w *writer) expected(s *subscription, competes bool) (got []*delivery) {
	isFirst := true
	for _, d := range w.got[s] {
		if s.mode == "" || d.settlement != nil {
			got = append(got, d)
			continue
		}
		returns := d != d.message.deliveries[len(d.message.deliveries)-1]
		if w.tellsAddress(d) || !s.settles && !returns || isFirst && !competes && d.number < s.end().number {
			got = append(got, d)
		} else if returns {
			w.leftOut[unused]++
		} else {
			w.leftOut[abandoned]++
		}
		isFirst = false
	}
	return got
}

// tellsAddress reports whether a reply goes to a name that only this delivery has.
func (w *writer) tellsAddress(d *delivery) bool {
	return slices.ContainsFunc(w.messages, func(m *message) bool { return m.request == d && brokerNamed.MatchString(m.destination.name) })
}

// firstUse returns when the application has settled or answered a delivery.
func (w *writer) firstUse(d *delivery) moment {
	first := d.settlement.moment
	for _, m := range w.messages {
		if m.request == d && m.send.number < first.number {
			first = m.send.moment
		}
	}
	return first
}

// candidates returns the subscriptions that a broker may give a message to, in place of the one that got it.
func (w *writer) candidates(d *delivery, place float64) []*subscription {
	selector := w.frames[d.subscription].Get("selector")
	return matching(w.subscriptions, func(s *subscription) bool {
		// A consumer that has left with a message unacknowledged does not keep it.
		until := d.message.send.number
		if s.mode != "" {
			until = int(place)
		}
		own := w.frames[s].Get("selector")
		return s.destination == d.subscription.destination && placeOf(s.moment) < place && s.end().number > until && w.compete(d.subscription, s) &&
			!w.isPreferred(d.subscription, s) && (own == "" || own == selector || w.gotOneLike(s, d.message))
	})
}

func (w *writer) others(own *connection, subscriptions []*subscription) (labels []string) {
	for _, s := range subscriptions {
		if label := w.labels[s.conn]; s.conn != own && !slices.Contains(labels, label) {
			labels = append(labels, label)
		}
	}
	return labels
}

// isInOrder reports whether the frames decide the place of a delivery among those of its subscription. They do not for a redelivery,
// for the messages of several destinations, or where one message has overtaken another that was under way at the same time.
func (w *writer) isInOrder(d *delivery) bool {
	s, m := d.subscription, d.message
	return !d.again && !slices.ContainsFunc(w.got[s], func(other *delivery) bool {
		o := other.message
		if other.again || o == m {
			return false
		}
		overtakes := o.released().number < m.released().number != (other.number < d.number)
		waitedTogether := m.backlog != nil && m.backlog == o.backlog && m.send.conn == o.send.conn
		return o.destination != m.destination && m.request == nil || overtakes && !waitedTogether
	})
}
