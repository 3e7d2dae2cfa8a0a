package recording

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A conversation is the clients that have to do with each other, and their messages. It becomes one scenario.
type conversation struct {
	connections   []*connection
	subscriptions []*subscription
	messages      []*message
}

// Finish returns a scenario for each distinct conversation, named after its destinations, and the omissions that belong to none of them
// in particular. mask turns each byte of a secret into *.
func (r *Recorder) Finish(mask func(string) string) (all []*scenario.Scenario, leftOut []scenario.Omission) {
	r.endOpenConnections()
	r.reshape()
	r.dropRepeats(len(r.messages), true)
	whole := &conversation{r.connections, r.subscriptions, r.messages}
	r.dropForServerCode(whole)
	r.dropDoubtful(whole)
	d := &disguise{mask: mask, settings: r.settings, words: map[string]string{}}
	for _, m := range whole.messages {
		r.learnCredentials(&m.send, &m.first.event)
	}
	for _, s := range whole.subscriptions {
		r.learnCredentials(&s.event)
	}
	d.secrets = r.secrets
	seen, kept := map[string]bool{}, map[any]bool{}
	for _, c := range whole.split() {
		for _, one := range r.write(c, d) {
			if key := fmt.Sprint(Shape(one.Scenario), isWhole(one.Scenario)); seen[key] {
				r.leftOut[repeatedConversation]++
			} else {
				all, seen[key] = append(all, one.Scenario), true
				one.by.subtractFrom(&r.seen, kept)
			}
		}
	}
	return all, append(r.leftOut.lines(), r.seen.line()...)
}

// isWhole reports whether a recording lacks nothing that its application could notice.
func isWhole(sc *scenario.Scenario) bool {
	return sc.Recording != nil && !slices.ContainsFunc(sc.Recording.LeftOut, func(o scenario.Omission) bool { return !o.Harmless })
}

// endOpenConnections ends those that outlast the watch, and drops those that never had a session.
func (r *Recorder) endOpenConnections() {
	for _, c := range r.connections {
		if !c.ended.happened() {
			c.ended = r.next(time.Now())
			if c.disconnect == nil {
				c.heard(c.ended.at)
			}
		}
	}
	r.connections = slices.DeleteFunc(r.connections, func(c *connection) bool { return c.version == "" })
	r.subscriptions = slices.DeleteFunc(r.subscriptions, func(s *subscription) bool { return s.conn.version == "" })
	r.messages = slices.DeleteFunc(r.messages, func(m *message) bool { return m.send.conn != nil && m.send.conn.version == "" })
}

// reshape gives the earliest frames the shapes that they have now that it is known which headers vary.
func (r *Recorder) reshape() {
	for _, c := range r.connections {
		c.shape = r.shapes.of(c.connect)
	}
	for _, d := range r.destinations {
		d.shape = r.shapes.ofDestination(d.name)
	}
	for _, s := range r.subscriptions {
		if s.shape = combine(s.conn.shape, s.destination.shape, r.shapes.of(s.frame())); s.unsubscribe != nil {
			s.shape = combine(s.shape, r.shapes.of(s.unsubscribe.frame()))
		}
	}
	for _, m := range r.messages {
		m.shape = r.shapes.of(m.frame())
	}
}

func (r *Recorder) learnCredentials(events ...*event) {
	for _, e := range events {
		for _, h := range e.frame().Headers {
			if monitor.NamesCredential(h.Name) {
				r.secrets.add(h.Value)
			}
		}
	}
}

// split returns the conversations that share no connection, no message and no name.
func (c *conversation) split() (parts []*conversation) {
	p := newPartition(len(c.connections))
	place := map[*connection]int{}
	for i, conn := range c.connections {
		if place[conn] = i; conn.connect.Get("client-id") != "" {
			p.join(i, "client-id:"+conn.connect.Get("client-id"))
		}
	}
	n := newNames(c)
	uses := func(conn *connection, d *destination) {
		_, name, _ := ownPart(d.name)
		if root, isBelow := n.rootOf(name); isBelow {
			name = root
		}
		p.join(place[conn], name)
	}
	for _, s := range c.subscriptions {
		uses(s.conn, s.destination)
	}
	for _, m := range c.messages {
		if m.send.conn != nil {
			uses(m.send.conn, m.destination)
			p.join(place[m.send.conn], m)
		}
		if m.request != nil {
			p.join(place[m.send.conn], m.request.message)
		}
		for _, d := range m.deliveries {
			p.join(place[d.conn], m)
		}
	}
	for _, connections := range sets(p, c.connections) {
		part := &conversation{connections: connections}
		part.subscriptions = matching(c.subscriptions, func(s *subscription) bool { return slices.Contains(connections, s.conn) })
		part.messages = matching(c.messages, func(m *message) bool { return slices.Contains(connections, cmp.Or(m.send.conn, m.first.conn)) })
		parts = append(parts, part)
	}
	// A connection that does nothing shows only its CONNECT, which another conversation may have too.
	busy := map[uint64]bool{}
	idle := func(part *conversation) bool { return part.subscriptions == nil && part.messages == nil }
	for _, part := range parts {
		for _, conn := range part.connections {
			busy[conn.kind()] = busy[conn.kind()] || !idle(part)
		}
	}
	return slices.DeleteFunc(parts, func(part *conversation) bool { return idle(part) && busy[part.connections[0].kind()] })
}

func matching[T any](all []T, keep func(T) bool) (some []T) {
	for _, one := range all {
		if keep(one) {
			some = append(some, one)
		}
	}
	return some
}

// readableSteps is the length from which a conversation is written as several scenarios, which are also played side by side.
const readableSteps = 400

// A draft is a scenario, and the writer that knows which frames it has.
type draft struct {
	*scenario.Scenario
	by *writer
}

// write returns the scenario of a conversation, or several if it is long.
func (r *Recorder) write(c *conversation, d *disguise) (all []draft) {
	d.recurred = map[string]bool{}
	w := newWriter(c, d)
	sc := w.scenario()
	for _, m := range c.messages {
		if r.bodies && m.body.size > maxKeptBody {
			w.leftOut[largeBody]++
		}
	}
	if n := len(d.recurred); n > 0 {
		w.leftOut[disguised] = n
	}
	sc.Recording = w.recording(d.text(r.software), c.connections)
	text := sc.Format()
	parsed, err := scenario.Parse("", []byte(text), scenario.Vocabulary{})
	fits := err == nil && len(text) <= input.MaxScenario/2
	halves := c.halves()
	switch {
	case fits && (len(sc.Steps) <= readableSteps || halves == nil):
		parsed[0].Name = sc.Name
		return []draft{{parsed[0], w}}
	case halves == nil:
		r.leftOut[tooLarge] += max(1, len(c.messages))
	}
	for _, half := range halves {
		all = append(all, r.write(half, d)...)
	}
	return all
}

// halves divides the messages, or else the subscriptions that have none; nil if there is nothing to divide.
func (c *conversation) halves() []*conversation {
	if all := groups(c.messages); len(all) > 1 {
		first, second := slices.Concat(all[:len(all)/2]...), slices.Concat(all[len(all)/2:]...)
		named := func(s *subscription) bool {
			return slices.ContainsFunc(c.messages, func(m *message) bool { return m.concerns(s) })
		}
		return []*conversation{c.with(first, matching(c.subscriptions, func(s *subscription) bool { return !named(s) })), c.with(second, nil)}
	}
	idle := matching(c.subscriptions, func(s *subscription) bool {
		return !slices.ContainsFunc(c.messages, func(m *message) bool { return m.concerns(s) })
	})
	if len(idle)+min(1, len(c.messages)) < 2 {
		return nil
	}
	return []*conversation{c.with(c.messages, idle[:len(idle)/2]), c.with(nil, idle[len(idle)/2:])}
}

func (m *message) concerns(s *subscription) bool {
	return m.destination == s.destination || m.deliveryOn(s) != nil
}

// with returns the conversation of some messages, and of some further subscriptions.
func (c *conversation) with(messages []*message, further []*subscription) *conversation {
	part := &conversation{messages: slices.SortedFunc(slices.Values(messages), func(a, b *message) int { return a.send.number - b.send.number })}
	part.subscriptions = matching(c.subscriptions, func(s *subscription) bool {
		return slices.Contains(further, s) || slices.ContainsFunc(messages, func(m *message) bool {
			return m.deliveryOn(s) != nil || m.destination == s.destination && (len(m.deliveries) == 0 || s.isLiveAt(m.send.moment))
		})
	})
	part.connections = matching(c.connections, func(conn *connection) bool {
		return slices.ContainsFunc(part.subscriptions, func(s *subscription) bool { return s.conn == conn }) ||
			slices.ContainsFunc(messages, func(m *message) bool { return m.send.conn == conn })
	})
	return part
}

var notInFileName = regexp.MustCompile(`[^a-z0-9]+`)

// title names a scenario and its file after the destinations, as they are written.
func title(steps []scenario.Step) (title, name string) {
	var destinations []string
	for _, st := range (&scenario.Scenario{Steps: steps}).WithRealNames().Steps {
		if d := st.Frame.Get("destination"); d != "" && st.Uses() == nil && !slices.Contains(destinations, d) {
			destinations = append(destinations, d)
		}
	}
	if destinations == nil {
		return "A client that only connects", "connect"
	}
	const listed, longest = 3, 40
	title = "Traffic on " + strings.Join(destinations[:min(listed, len(destinations))], ", ")
	if n := len(destinations) - listed; n > 0 {
		title += fmt.Sprintf(" and %d more", n)
	}
	_, name, _ = ownPart(destinations[0])
	name = notInFileName.ReplaceAllString(strings.ToLower(name), "-")
	return strings.Join(strings.Fields(strings.ToValidUTF8(strings.ReplaceAll(title, "\x00", ""), "")), " "),
		cmp.Or(strings.Trim(name[:min(len(name), longest)], "-"), "traffic")
}

// Shape is the same for scenarios that differ only in ids, sizes and times.
func Shape(sc *scenario.Scenario) string {
	var b strings.Builder
	if sc.Recording != nil && sc.Recording.WebSocket {
		b.WriteString("over websocket\n")
	}
	for _, st := range sc.Edited(func(st *scenario.Step) {
		st.Time = scenario.Duration{}
		for _, f := range st.Frames() {
			f.Body = scenario.Literal(fmt.Sprint(sizeClass(len(f.Body.String()))))
			for i, h := range f.Headers {
				shortest := shortestID
				if name := h.Name.String(); slices.Contains(idHeaders, name) || monitor.NamesSomething(name) || name == "reply-to" || name == "receipt-id" {
					shortest = 1
				}
				if f.Headers[i].Value = scenario.Literal(withoutIDs(h.Value.String(), shortest)); strings.HasPrefix(h.Value.String(), "{now") {
					f.Headers[i].Value = nil
				}
			}
		}
	}).Steps {
		if st.Do != scenario.Wait {
			b.WriteString(st.String() + "\n")
		}
	}
	return b.String()
}
