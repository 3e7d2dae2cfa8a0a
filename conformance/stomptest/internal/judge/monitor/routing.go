package monitor

import (
	"path"
	"strings"

	"github.com/assay/assay/conformance"
)

// STOMP leaves the meaning of destinations to the server, which may route from one to another. So a MESSAGE is on the wrong subscription
// for certain only if the right one is on the same connection, and does not get it.

var reachesItsSubscription = newRule(server, "SUBSCRIBE-010", "a MESSAGE names the subscription to the destination that it was sent to", "the id of that subscription")

var misrouted = Fault(conformance.SymptomChanged, "subscription", conformance.LosesData, "Delivers a message on a subscription to another destination")

// mayCover reports whether a subscription's destination may be a pattern, an alias or a binding of another.
func mayCover(subscribed, sent string) bool {
	return strings.ContainsAny(subscribed+sent, "*#>+?{,:") || path.Dir(subscribed) != path.Dir(sent) || strings.EqualFold(subscribed, sent) ||
		strings.HasPrefix(sent, "/exchange/")
}

// judgeRouting takes a delivery, and the SENDs with its body.
func (m *Monitor) judgeRouting(d delivery) {
	s := d.msg.sends[0]
	sent := s.Get("destination")
	if sent == d.sub.destination {
		d.msg.served = true
		return
	}
	if d.sub.reused || mayCover(d.sub.destination, sent) || !m.vouches(d) {
		return
	}
	right := d.on.subscribedTo(sent)
	missed := right.Frame != nil && right.At.Before(s.At) && right.plain()
	labelled := d.Get("destination") == sent // or else the server may have forwarded it, as it does a dead letter
	if !labelled && !missed || !d.on.breaks(reachesItsSubscription, true) {
		return
	}
	f := d.on.finding(reachesItsSubscription, At("subscription:", misrouted), m.describe(d.frame), right.frame, d.sub.frame, s.frame, d.frame)
	pending, msg := &suspicion{finding: f}, d.msg
	pending.holds = func() bool {
		if !labelled || !missed || msg.served {
			pending.finding.Loose, pending.finding.Reason = true, f.Reason+", unless the server is set up to route it there"
		}
		return labelled || !msg.served
	}
	m.suspect(pending, d.At)
}
