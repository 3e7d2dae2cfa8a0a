package wire

import (
	"bytes"
	"slices"
)

// leftovers notices a message that outlasted a drain, as one does whose redelivery the broker delays. It would pass for a duplicate
// or a corruption.
type leftovers struct {
	messages map[messageKey]*sighting
	stale    string // a destination at which one arrived
}

// A sighting is what a case did with the messages of one destination and body.
type sighting struct {
	sent, received int
	unsettledIDs   []string // of deliveries that needed an ACK
	ids            []string // of all
}

func (l *leftovers) of(f *Frame) *sighting {
	if l.messages == nil {
		l.messages = map[messageKey]*sighting{}
	}
	key := keyOf(f)
	if l.messages[key] == nil {
		l.messages[key] = &sighting{}
	}
	return l.messages[key]
}

// saw takes in a SEND or a MESSAGE of the lease's holder.
func (l *lease) saw(f *Frame, needsAck bool) {
	if l == nil {
		return
	}
	m := l.leftovers.of(f)
	if f.Command == "SEND" {
		m.sent++
		return
	}
	if bytes.HasPrefix(f.Body, []byte(drainMarker)) {
		l.leftovers.stale = f.Get("destination")
	}
	m.received++
	m.ids = append(m.ids, f.Get("message-id"))
	if needsAck {
		m.unsettledIDs = append(m.unsettledIDs, f.Get("message-id"))
	}
}

// close compares what arrived at some destinations with what earlier holders left there, and adds what this one may have left. It
// returns a destination at which a leftover has arrived so far.
func (l *leftovers) close(destinations []*existing) string {
	for key, m := range l.messages {
		i := slices.IndexFunc(destinations, func(d *existing) bool { return d.name == key.destination })
		if i < 0 {
			continue
		}
		d := destinations[i]
		ids, left := d.unsettled[key]
		sameID := slices.ContainsFunc(m.ids, func(id string) bool { return id != "" && slices.Contains(ids, id) })
		if left && m.received > m.sent && (m.sent == 0 || sameID) {
			l.stale = d.name
		}
		if m.sent > 0 && (m.unsettledIDs != nil || d.kind == queueKind && m.received < m.sent) {
			d.unsettled[key] = append(ids, m.unsettledIDs...)
		}
		delete(l.messages, key)
	}
	return l.stale
}
