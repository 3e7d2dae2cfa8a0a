package monitor

import (
	"hash/maphash"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Bounds of what is kept of SENDs.
const (
	keptSendBytes = 4 << 20
	sendOverhead  = 700 // bytes that a kept SEND takes besides its text
	maxAlike      = 8   // SENDs with one destination and body, and different headers
	// keptBodies is of how many different bodies the SENDs are counted where all producers are known, at some 40 bytes each.
	keptBodies = 250_000
	maxLatest  = 64 // of a destination, to compare with a MESSAGE whose body nobody has sent
)

// messages are the latest SENDs of all connections.
type messages struct {
	sends        recent[*message] // by destination and body
	destinations recent[*destination]
	bodies       recent[bodyUse]  // of all SENDs, where all producers are known
	garbledSends recent[struct{}] // destinations
	suspicions   []*suspicion
}

func newMessages() messages {
	return messages{
		sends: recent[*message]{limit: keptSendBytes}, destinations: recent[*destination]{limit: 256},
		bodies: recent[bodyUse]{limit: keptBodies}, garbledSends: recent[struct{}]{limit: remembered},
	}
}

// A bodyUse outlasts the SENDs with a body.
type bodyUse struct {
	sends  int    // to any destination
	latest uint64 // the key of the message
}

// A message is all SENDs with one destination and body, which nothing in a MESSAGE need tell apart.
type message struct {
	sends   []*send
	count   int
	body    uint64      // its hash
	served  bool        // a subscription to the very destination has got it
	settled *settlement // the latest whose RECEIPT has come
	crowded bool        // there are more kinds of SEND than are kept
	intact  frame       // the latest MESSAGE that had the headers of a SEND
	// copies counts its deliveries to the first few subscriptions that got it.
	copies []copies

	// Most messages have one SEND and one delivery, which then need no memory of their own.
	first struct {
		send   send
		sends  [1]*send
		copies [1]copies
	}
}

type copies struct {
	subscription uint64
	n            int
}

// A send is a SEND, and stands for later ones that are the same.
type send struct {
	frame
	from   *Conn
	tx     *transaction
	valid  bool        // and so was all that its client had sent before
	doomed bool        // it follows a frame that ends the session
	stored codec.Frame // to which frame points
}

// A destination is what is known of one.
type destination struct {
	latest  []*message
	foreign int // MESSAGEs that match no SEND
}

func (m *Monitor) destination(name string) *destination {
	key := m.hash(0, name)
	d, young := m.destinations.young[key]
	if !young {
		d, _ = m.destinations.get(key)
		if d == nil {
			d = &destination{}
		}
		m.destinations.put(key, d, 1)
	}
	return d
}

// sent keeps a SEND.
func (m *Monitor) sent(c *Conn, f frame, tx *transaction) {
	name, body := f.Get("destination"), maphash.Bytes(m.seed, f.Body)
	key := m.hash(body, name)
	msg, _ := m.sends.get(key)
	if msg == nil {
		msg = &message{body: body}
		msg.sends, msg.copies = msg.first.sends[:0], msg.first.copies[:0]
		d := m.destination(name)
		if len(d.latest) == maxLatest {
			d.latest = slices.Delete(d.latest, 0, maxLatest/2)
		}
		d.latest = append(d.latest, msg)
	}
	if m.cfg.Complete || m.cfg.AllProducers {
		use, _ := m.bodies.get(body)
		m.bodies.put(body, bodyUse{use.sends + 1, key}, 1)
	}
	msg.count++
	valid := c.trusts(client) && c.version != ""
	same := slices.IndexFunc(msg.sends, func(s *send) bool { return s.Head == f.Head && s.from == c && s.tx == tx && s.valid == valid })
	cost := 0
	switch {
	case same >= 0:
	case len(msg.sends) == maxAlike:
		msg.crowded = true
	default:
		s := &msg.first.send
		if len(msg.sends) > 0 {
			s = new(send)
		}
		s.frame, s.from, s.tx, s.valid, s.doomed = f.keptIn(&s.stored), c, tx, valid, c.fatal
		msg.sends = append(msg.sends, s)
		cost = sendOverhead + 2*len(s.Head) + len(s.Body)
	}
	m.sends.put(key, msg, cost)
}

// messageOf returns the SENDs with the body of a MESSAGE; nil if there are none. A server may spell a destination its own way.
func (m *Monitor) messageOf(sub *subscription, f frame, body uint64) *message {
	msg, _ := m.sends.get(m.hash(body, sub.destination))
	if msg == nil {
		msg, _ = m.sends.get(m.hash(body, f.Get("destination")))
	}
	return msg
}

// countCopy counts a delivery, and returns how many the subscription has had; 0 if it is not counted.
func (msg *message) countCopy(sub *subscription) int {
	i := slices.IndexFunc(msg.copies, func(c copies) bool { return c.subscription == sub.serial })
	if i < 0 && len(msg.copies) == maxAlike {
		return 0
	}
	if i < 0 {
		i, msg.copies = len(msg.copies), append(msg.copies, copies{subscription: sub.serial})
	}
	msg.copies[i].n++
	return msg.copies[i].n
}

// certain reports whether all its SENDs are known, and valid.
func (msg *message) certain() bool {
	return !msg.crowded && !slices.ContainsFunc(msg.sends, func(s *send) bool { return !s.valid })
}
