package recording

import (
	"regexp"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Either of two competing consumers may get a message, unless the traffic shows a pattern that neither chance nor taking turns explains.

// leastEvidence is how many messages in a row have to follow a pattern. Between two consumers, chance does that once in 64 times.
const leastEvidence = 6

// grouping matches the headers by which a broker keeps the messages of a group with one consumer.
var grouping = regexp.MustCompile(`(?i)group[-_]?id$`)

// A group is the messages to one destination that have one value in such a header.
type group struct {
	destination *destination
	value       string
}

func (m *message) group() (g group, has bool) {
	headers := m.frame().Headers
	if i := slices.IndexFunc(headers, func(h codec.Header) bool { return grouping.MatchString(h.Name) && h.Value != "" }); i >= 0 {
		return group{m.destination, headers[i].Value}, true
	}
	return g, false
}

// wasReady reports whether a rival could have got a delivery, as far as its own frames tell.
func (v *view) wasReady(rival *subscription, d *delivery) bool {
	since := rival.at.Add(raceWindow)
	if rival.receipted.happened() {
		since = rival.receipted.at
	}
	selector := v.frames[rival].Get("selector")
	return v.compete(d.subscription, rival) && rival.conn.refused == nil && !since.After(d.message.released().at) && rival.isLiveAt(d.moment) &&
		(selector == "" || selector == v.frames[d.subscription].Get("selector"))
}

// isPreferred reports whether s has got many messages while a rival that was ready got none, as an exclusive consumer does.
func (v *view) isPreferred(s, rival *subscription) bool {
	if rival.served.happened() && rival.served.number < s.end().number {
		return false
	}
	pair := [2]*subscription{s, rival}
	if _, known := v.preferred[pair]; !known {
		v.preferred[pair] = len(matching(v.got[s], func(d *delivery) bool {
			_, grouped := d.message.group()
			return !d.again && !grouped && v.wasReady(rival, d)
		})) >= leastEvidence
	}
	return v.preferred[pair]
}

// groupOf returns the group of a delivery, and whether the groups of its destination have each kept to one consumer.
func (v *view) groupOf(d *delivery) (g group, sticks bool) {
	g, has := d.message.group()
	if !has || d.again {
		return g, false
	}
	if _, known := v.sticky[g.destination]; !known {
		v.sticky[g.destination] = v.groupsStick(g.destination)
	}
	return g, v.sticky[g.destination]
}

func (v *view) groupsStick(to *destination) bool {
	owners, repeats, tookTurns := map[group]*subscription{}, 0, true
	var previous *subscription
	for _, m := range v.messages {
		g, has := m.group()
		if m.destination != to || !has || len(m.deliveries) == 0 {
			continue
		}
		s := m.first.subscription
		contested := slices.ContainsFunc(v.subscriptions, func(rival *subscription) bool { return v.wasReady(rival, &m.first) })
		switch owner := owners[g]; {
		case owner != nil && owner != s:
			return false
		case owner != nil && contested:
			repeats++
		}
		owners[g], tookTurns, previous = s, tookTurns && (s != previous || !contested), s
	}
	// The first message of a group shows nothing, and the name of the header speaks for the pattern.
	return repeats >= leastEvidence/2 && !tookTurns
}
