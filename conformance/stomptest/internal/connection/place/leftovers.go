package place

import (
	"bytes"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// leftovers notices a message that outlasted a drain, as one does whose redelivery the broker delays. It would pass for a duplicate
// or a corruption.
type leftovers struct {
	messages map[record.MessageKey]*sighting
	stale    string // a destination at which one arrived
}

// A sighting is what a case did with the messages of one destination and body.
type sighting struct {
	sent, received int
	unsettledIDs   []string // of deliveries that needed an ACK
	ids            []string // of all
}

func (l *leftovers) of(f *codec.Frame) *sighting {
	if l.messages == nil {
		l.messages = map[record.MessageKey]*sighting{}
	}
	key := record.KeyOf(f)
	if l.messages[key] == nil {
		l.messages[key] = &sighting{}
	}
	return l.messages[key]
}

// Saw takes in a SEND or a MESSAGE of the lease's holder.
func (l *Lease) Saw(f *codec.Frame, needsAck bool) {
	if l == nil {
		return
	}
	m := l.Leftovers.of(f)
	if f.Command == "SEND" {
		m.sent++
		return
	}
	if bytes.HasPrefix(f.Body, []byte(DrainMarker)) {
		l.Leftovers.stale = f.Get("destination")
	}
	m.received++
	m.ids = append(m.ids, f.Get("message-id"))
	if needsAck {
		m.unsettledIDs = append(m.unsettledIDs, f.Get("message-id"))
	}
}

// Close compares what arrived at some destinations with what earlier holders left there, and adds what this one may have left. It
// returns a destination at which a leftover has arrived so far.
func (l *leftovers) Close(destinations []*Existing) string {
	for key, m := range l.messages {
		i := slices.IndexFunc(destinations, func(d *Existing) bool { return d.Name == key.Destination })
		if i < 0 {
			continue
		}
		d := destinations[i]
		ids, left := d.unsettled[key]
		sameID := slices.ContainsFunc(m.ids, func(id string) bool { return id != "" && slices.Contains(ids, id) })
		if left && m.received > m.sent && (m.sent == 0 || sameID) {
			l.stale = d.Name
		}
		if m.sent > 0 && (m.unsettledIDs != nil || d.Kind == traits.QueueKind && m.received < m.sent) {
			d.unsettled[key] = append(ids, m.unsettledIDs...)
		}
		delete(l.messages, key)
	}
	return l.stale
}

// DrainMarker begins the bodies of the messages by which a drain sees that a destination is empty.
const DrainMarker = "assay drain "
