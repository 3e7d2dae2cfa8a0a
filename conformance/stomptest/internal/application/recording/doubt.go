package recording

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A scenario expects what the application got, and nothing else. That is right only where the frames decide the outcome. This file
// finds the places where timing or an unwatched client may have.

const (
	// raceWindow is how close two frames of different connections have to be for a broker to take them in either order.
	raceWindow = 150 * time.Millisecond
	// longestWait is the longest expiry or delay that a scenario waits for.
	longestWait = 20 * time.Second
)

// frame returns the SEND, or the first MESSAGE if the producer bypasses the watch.
func (m *message) frame() *codec.Frame {
	if m.fromOutside() {
		return m.first.frame()
	}
	return m.send.frame()
}

func (m *message) deliveryOn(s *subscription) *delivery {
	if i := slices.IndexFunc(m.deliveries, func(d *delivery) bool { return d.subscription == s }); i >= 0 {
		return m.deliveries[i]
	}
	return nil
}

// released returns when the broker could first deliver the message.
func (m *message) released() moment {
	if tx := m.transaction; tx != nil && tx.commits {
		return tx.end.moment
	}
	return m.send.moment
}

func (s *subscription) isLiveAt(t moment) bool {
	return s.number < t.number && t.number < s.end().number
}

func (s *subscription) browses() bool { return s.frame().Get("browser") == "true" }

// identity is what a SUBSCRIBE names besides its destination, such as a durable subscription or a group.
func (s *subscription) identity() (identity string) {
	for _, h := range s.frame().Headers {
		if monitor.NamesSomething(h.Name) {
			identity += h.Name + ":" + h.Value + "\n"
		}
	}
	return identity
}

var (
	// harmless matches the headers by which no broker withholds a message for good.
	harmless = regexp.MustCompile(`(?i)^(destination|id|ack|receipt|content-length|transaction|persistent|priority|reply-to|timestamp|durable)$|` +
		`prefetch|window-size|-type$|groupid|group_id`)
	aboutTime = regexp.MustCompile(`(?i)ttl|expir|delay|schedul|deliver.*time`)
)

// mayWithhold reports whether a frame has a header that can explain why a message has not come.
func mayWithhold(f *codec.Frame) bool {
	return slices.ContainsFunc(f.Headers, func(h codec.Header) bool {
		return (f.Command == "SUBSCRIBE" || isOption(h.Name)) && !harmless.MatchString(h.Name) && h.Name != "selector" && h.Value != "0" && h.Value != "false"
	})
}

// asTime reads a value as milliseconds since 1970, if that is within a year of now.
func asTime(value string, now time.Time) (offset time.Duration, is bool) {
	const year = 365 * 24 * time.Hour
	n, err := strconv.ParseInt(value, 10, 64)
	offset = time.UnixMilli(n).Sub(now)
	return offset, err == nil && offset.Abs() < year
}

// A view has what the kept traffic says about each subscription.
type view struct {
	*conversation
	got    map[*subscription][]*delivery // in the order of their arrival
	frames map[*subscription]*codec.Frame
	routes map[[2]*destination]bool
	shared map[[2]*subscription]bool // both have got a copy of one message

	preferred map[[2]*subscription]bool // the answers of isPreferred so far
	sticky    map[*destination]bool     // and those of groupsStick
}

func newView(c *conversation) *view {
	v := &view{
		conversation: c, got: map[*subscription][]*delivery{}, frames: map[*subscription]*codec.Frame{}, routes: map[[2]*destination]bool{},
		shared: map[[2]*subscription]bool{}, preferred: map[[2]*subscription]bool{}, sticky: map[*destination]bool{},
	}
	for _, m := range c.messages {
		for i, d := range m.deliveries {
			s := d.subscription
			v.got[s] = append(v.got[s], d)
			v.routes[[2]*destination{m.destination, s.destination}] = v.routes[[2]*destination{m.destination, s.destination}] || !d.again && m.request == nil
			for _, earlier := range m.deliveries[:i] {
				if !d.again {
					v.shared[[2]*subscription{s, earlier.subscription}], v.shared[[2]*subscription{earlier.subscription, s}] = true, true
				}
			}
		}
	}
	for _, s := range c.subscriptions {
		slices.SortFunc(v.got[s], func(a, b *delivery) int { return a.number - b.number })
		v.frames[s] = s.frame()
	}
	return v
}

func (v *view) reaches(m *message, s *subscription) bool {
	return m.destination == s.destination || v.routes[[2]*destination{m.destination, s.destination}]
}

// compete reports whether a message goes to only one of two subscriptions.
func (v *view) compete(a, b *subscription) bool {
	d := a.destination
	switch {
	case a == b || d != b.destination || v.shared[[2]*subscription{a, b}] || a.head == "" || b.head == "" || a.browses() || b.browses():
		return false
	case d.isQueue() || strings.Contains(d.name, "::"):
		return true
	case a.identity() != b.identity():
		return false
	}
	return a.identity() != "" || !d.isTopic()
}

// rivals returns the subscriptions that compete with s while it lasts.
func (v *view) rivals(s *subscription) []*subscription {
	return matching(v.subscriptions, func(other *subscription) bool {
		return other.destination == s.destination && other.number < s.end().number && s.number < other.end().number && v.compete(s, other)
	})
}

// lifetimes returns the times that the headers of a message and of its queue state, as for an expiry or a delay.
func (v *view) lifetimes(m *message) (all []time.Duration) {
	headers := m.frame().Headers
	for _, s := range v.subscriptions {
		if s.destination == m.destination {
			headers = append(headers, v.frames[s].Headers...)
		}
	}
	for _, h := range headers {
		d, isTime := asTime(h.Value, m.send.at)
		if n, err := strconv.Atoi(h.Value); err == nil && !isTime && n < 1<<32 {
			d = time.Duration(n) * time.Millisecond
		} else if !isTime {
			continue
		}
		if d > 0 && aboutTime.MatchString(h.Name) && !m.fromOutside() {
			all = append(all, d)
		}
	}
	return all
}

// dropDoubtful drops the messages whose fate a replay could not repeat.
func (r *Recorder) dropDoubtful(c *conversation) {
	v := newView(c)
	alike := v.givenBack()
	for _, m := range c.messages {
		why, doubtful := v.doubt(m)
		if !doubtful && m.common && alike[sameText{m.destination, m.body.hash}] {
			why, doubtful = indistinct, true
		}
		if doubtful {
			m.dropped = true
			r.leftOut[why]++
		}
	}
	for _, m := range c.messages {
		// Only its request tells a replay the name that the broker has made up.
		if !m.dropped && brokerNamed.MatchString(m.destination.name) && !m.fromOutside() && (m.request == nil || m.request.message.dropped) {
			m.dropped = true
			r.leftOut[whyUnanswerable(m)]++
		}
	}
	c.messages = slices.DeleteFunc(c.messages, func(m *message) bool { return m.dropped })
	for _, m := range c.messages {
		if m.request != nil && m.request.message.dropped {
			m.request = nil
		}
	}
}

// whyUnanswerable returns the omission of a reply whose request is not kept.
func whyUnanswerable(reply *message) omission {
	if reply.request == nil {
		return unexplained
	}
	return repeatedMessage // the request has its own reason
}

// sameText is what equal messages share.
type sameText struct {
	destination *destination
	body        uint64
}

// givenBack returns the equal messages of which a consumer has left some to another. Nothing tells in a play which those are.
func (v *view) givenBack() map[sameText]bool {
	given, deliveries := map[sameText]bool{}, map[sameText]map[*subscription]bool{}
	counts := map[sameText]int{}
	for _, m := range v.messages {
		key := sameText{m.destination, m.body.hash}
		if counts[key]++; deliveries[key] == nil {
			deliveries[key] = map[*subscription]bool{}
		}
		for _, d := range m.deliveries {
			deliveries[key][d.subscription] = true
			given[key] = given[key] || d.subscription.mode != "" && d.settlement == nil
		}
	}
	maps.DeleteFunc(given, func(key sameText, _ bool) bool { return counts[key] < 2 || len(deliveries[key]) < 2 })
	return given
}

// readsBodies matches the selectors that look at the body of a message.
var readsBodies = regexp.MustCompile(`(?i)\b(xpath|xquery)\s*'`)

// isReadByBroker reports whether a filler in place of the body would change what becomes of a message.
func (v *view) isReadByBroker(m *message) bool {
	reads := func(f *codec.Frame) bool {
		return f.Get("transformation") != "" || readsBodies.MatchString(f.Get("selector"))
	}
	return m.body.text == "" && m.body.size > 0 &&
		(reads(m.frame()) || slices.ContainsFunc(v.subscriptions, func(s *subscription) bool { return v.reaches(m, s) && reads(v.frames[s]) }))
}

// ofServerCode matches the destinations that Spring hands to the application's controllers, or resolves by the user of a session.
var ofServerCode = regexp.MustCompile(`^/(app|user)/`)

// dropForServerCode drops the traffic on such destinations, unless a message has shown one to be an ordinary queue or topic.
func (r *Recorder) dropForServerCode(c *conversation) {
	ordinary := map[*destination]bool{}
	for _, m := range c.messages {
		ordinary[m.destination] = ordinary[m.destination] || !m.fromOutside() && len(m.deliveries) > 0 && m.first.subscription.destination == m.destination
	}
	drops := func(d *destination) bool { return ofServerCode.MatchString(d.name) && !ordinary[d] }
	before := len(c.messages) + len(c.subscriptions)
	c.messages = slices.DeleteFunc(c.messages, func(m *message) bool {
		m.dropped = drops(m.destination) || slices.ContainsFunc(m.deliveries, func(d *delivery) bool { return drops(d.subscription.destination) })
		return m.dropped
	})
	c.subscriptions = slices.DeleteFunc(c.subscriptions, func(s *subscription) bool { return drops(s.destination) })
	if n := before - len(c.messages) - len(c.subscriptions); n > 0 {
		r.leftOut[forServerCode] += n
	}
}

func (v *view) doubt(m *message) (why omission, doubtful bool) {
	lostWithBacklog := len(m.deliveries) == 0 && m.backlog != nil && (m.backlog.incomplete || m.destination.overlooked)
	switch {
	case m.partial, lostWithBacklog && !v.isFiltered(m):
		return m.whyPartial(), true
	case v.isReadByBroker(m):
		return bodyIsRead, true
	case v.takesTooLong(m):
		return tooSlow, true
	case v.isUnfinished(m):
		return unexplained, true
	case v.returnsByChance(m):
		return raced, true
	}
	for _, s := range v.subscriptions {
		switch {
		case !v.reaches(m, s):
		case m.deliveryOn(s) != nil:
			if v.overtookSend(s, m) {
				return raced, true
			}
		case v.leftTooSoon(s, m) && (len(m.deliveries) == 0 || v.acksLaterMessage(s, m, s.end())):
			return raced, true
		case v.shouldHaveGot(s, m) && m.released().at.Sub(s.at).Abs() < raceWindow:
			return raced, true
		case v.shouldHaveGot(s, m):
			return unexplained, true
		}
	}
	return 0, false
}

// overtookSend reports whether a subscriber of a topic may have got an earlier message only because the broker took its SUBSCRIBE first.
func (v *view) overtookSend(s *subscription, m *message) bool {
	confirmed := m.send.receipted.happened() && m.send.receipted.number < s.number
	return m.send.number < s.number && s.at.Sub(m.send.at) < raceWindow && !confirmed && m.send.conn != s.conn &&
		m.destination.isTopic() && s.destination.isTopic() && s.plain
}

func (v *view) takesTooLong(m *message) bool {
	waited := time.Duration(0)
	if len(m.deliveries) > 0 {
		waited = m.first.at.Sub(m.send.at)
	}
	for _, s := range v.subscriptions {
		if len(m.deliveries) == 0 && v.reaches(m, s) {
			waited = max(waited, s.end().at.Sub(m.send.at))
		}
	}
	return slices.ContainsFunc(v.lifetimes(m), func(d time.Duration) bool { return d > longestWait && waited >= d }) ||
		slices.ContainsFunc(m.deliveries, func(d *delivery) bool { return d.again && d.delay() > longestWait })
}

// delay returns how long the broker took for a delivery after all was ready for it.
func (d *delivery) delay() time.Duration {
	ready := []time.Time{d.message.released().at, d.subscription.at}
	for _, earlier := range d.message.deliveries {
		switch {
		case earlier.number >= d.number || !d.again:
		case earlier.settlement != nil:
			ready = append(ready, earlier.settlement.at)
		case earlier.subscription.end().number < d.number:
			ready = append(ready, earlier.subscription.end().at)
		}
	}
	return d.at.Sub(slices.MaxFunc(ready, time.Time.Compare))
}

// isUnfinished reports whether a consumer has kept the message to the end, in a way that a replay would not repeat: another of the
// competing consumers may get it there, and the broker does not end a connection.
func (v *view) isUnfinished(m *message) bool {
	if len(m.deliveries) == 0 {
		return false
	}
	last := m.deliveries[len(m.deliveries)-1]
	s := last.subscription
	return s.mode != "" && last.settlement == nil && (s.conn.cutOff && s.conn.refused == nil || s.settles && v.rivals(s) != nil)
}

// returnsByChance reports whether a message has come again where a replay may see it consumed: its ACK was lost with the connection, a
// competing consumer needs no ACK, or the ACK of a message that has overtaken it would cover it.
func (v *view) returnsByChance(m *message) bool {
	for i, d := range m.deliveries {
		if !d.again {
			continue
		}
		earlier := m.deliveries[i-1]
		mayConsume := func(s *subscription) bool {
			return s.mode == "" && s.number < earlier.subscription.end().number && s.end().number > m.send.number && v.compete(earlier.subscription, s)
		}
		ackWasLost := earlier.settlement.takesEffect() && earlier.subscription.destination == d.subscription.destination
		if ackWasLost || slices.ContainsFunc(v.subscriptions, mayConsume) || v.mayBeCovered(earlier) {
			return true
		}
	}
	return false
}

func (v *view) mayBeCovered(left *delivery) bool {
	return left.settlement == nil && slices.ContainsFunc(append(v.rivals(left.subscription), left.subscription), func(s *subscription) bool {
		return v.acksLaterMessage(s, left.message, left.subscription.end())
	})
}

// acksLaterMessage reports whether a subscription has sent, before a moment, an ACK that would cover m if it had come in the order of sending.
func (v *view) acksLaterMessage(s *subscription, m *message, before moment) bool {
	isTaken := len(m.deliveries) > 0 && m.isConsumed() && m.deliveries[len(m.deliveries)-1].number < before.number
	return s.mode == "client" && !isTaken && slices.ContainsFunc(v.got[s], func(d *delivery) bool {
		return d.settlement != nil && d.settlement.number < before.number && d.message.released().number > m.released().number
	})
}

// leftTooSoon reports whether a message may have been on its way to a subscription when that ended.
func (v *view) leftTooSoon(s *subscription, m *message) bool {
	ready := []time.Time{m.released().at, s.at}
	for _, d := range v.got[s] {
		if d.message.send.number > m.send.number && !d.again && d.message.send.conn == m.send.conn {
			return false // a later one has overtaken it
		}
		if d.settlement != nil {
			ready = append(ready, d.settlement.at)
		}
	}
	end := s.end()
	return m.released().number < end.number && end.at.Sub(slices.MaxFunc(ready, time.Time.Compare)) < raceWindow && !m.isWithheld()
}

func (m *message) isWithheld() bool {
	return m.transaction != nil && !m.transaction.commits || m.send.conn != nil && m.send.conn.refused != nil
}

// shouldHaveGot reports whether no frame explains why a subscription has not got a message.
func (v *view) shouldHaveGot(s *subscription, m *message) bool {
	waited := m.destination.isQueue() && m.released().number < s.end().number
	taken := slices.ContainsFunc(m.deliveries, func(d *delivery) bool { return v.compete(s, d.subscription) })
	if !s.isLiveAt(m.released()) && !waited || taken || m.isWithheld() || s.conn.refused != nil || s.head == "" || v.endedBlocked(s, m) {
		return false
	}
	if v.frames[s].Get("selector") != "" {
		return v.gotOneLike(s, m) && !mayWithhold(v.sent(m))
	}
	return !mayWithhold(v.sent(m)) && (!mayWithhold(v.frames[s]) || m.backlog == nil && v.gotOneLike(s, m))
}

// isFiltered reports whether the selectors explain why nobody has got a message.
func (v *view) isFiltered(m *message) bool {
	return !slices.ContainsFunc(v.subscriptions, func(s *subscription) bool {
		return v.reaches(m, s) && (v.frames[s].Get("selector") == "" || v.gotOneLike(s, m))
	})
}

// endedBlocked reports whether a subscription has held unacknowledged messages from before m to its end.
func (v *view) endedBlocked(s *subscription, m *message) bool {
	return s.mode != "" && slices.ContainsFunc(v.got[s], func(d *delivery) bool { return d.settlement == nil }) &&
		!slices.ContainsFunc(v.got[s], func(d *delivery) bool { return d.message.send.number > m.send.number })
}

// gotOneLike reports whether a subscription has got a message that neither its selector nor its producer tells from m.
func (v *view) gotOneLike(s *subscription, m *message) bool {
	plain := strings.NewReplacer("-", "", "_", "")
	selector, f := plain.Replace(strings.ToLower(v.frames[s].Get("selector"))), m.frame()
	return slices.ContainsFunc(v.got[s], func(d *delivery) bool {
		other := d.message.frame()
		return (d.message.send.conn == s.conn) == (m.send.conn == s.conn) && !slices.ContainsFunc(slices.Concat(f.Headers, other.Headers), func(h codec.Header) bool {
			return f.Get(h.Name) != other.Get(h.Name) && strings.Contains(selector, plain.Replace(strings.ToLower(h.Name)))
		})
	})
}

// endsInSilence reports whether nothing more was on its way to a subscription when it ended, so that a scenario can expect no more.
func (v *view) endsInSilence(s *subscription) bool {
	end := s.end()
	recent := func(t moment) bool { return t.number < end.number && end.at.Sub(t.at) < raceWindow }
	holds := false
	for _, other := range append(v.rivals(s), s) {
		for _, d := range v.got[other] {
			last := d == d.message.deliveries[len(d.message.deliveries)-1]
			switch settled := d.settlement; {
			case other.mode == "":
			case settled == nil && (other.settles || !last || other != s):
				return false
			case settled == nil:
				holds = true
			case !settled.takesEffect() && (last && recent(settled.moment) || !last && d.message.deliveries[len(d.message.deliveries)-1].number > end.number):
				return false
			}
		}
	}
	return !s.conn.cutOff && !slices.ContainsFunc(v.messages, func(m *message) bool {
		if !v.reaches(m, s) || m.deliveryOn(s) != nil || m.released().number > end.number || len(m.deliveries) == 0 {
			return false
		}
		return (holds || v.leftTooSoon(s, m)) && (m.deliveries[len(m.deliveries)-1].number > end.number || !m.isConsumed() || !v.compete(s, m.first.subscription))
	})
}
