package cases

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A leaving is one play of a feature in which a client leaves.
type leaving struct {
	feature      spelledFeature
	Who          leaver       `json:"who"`
	Circumstance circumstance `json:"circumstance,omitempty"`
	wayOut
}

// leavings returns all that a broker can be held to.
func (f spelledFeature) leavings() (all []leaving) {
	for _, who := range []leaver{owner, predecessor, companion, producer} {
		for _, c := range []circumstance{ordinarily, twice, inTransaction, unacknowledged, ackInTransaction} {
			for _, way := range allWaysOut() {
				l := leaving{f, who, c, way}
				if _, possible := l.departure(shortPause); possible && l.mustHold() {
					all = append(all, l)
				}
			}
		}
	}
	return all
}

// mustHold reports whether the feature has to work in this play if it does in the controls. Any other play serves only as a control.
func (l leaving) mustHold() bool {
	switch {
	case l.Unsubscribe != noUnsubscribe:
		// No vendor says what UNSUBSCRIBE does to an unacknowledged message. Only an owner leaves something of its own behind.
		return l.Who != producer && !l.Circumstance.holdsMessage() && (l.Who != owner || l.feature.removers() != nil)
	case l.End != byDisconnect:
		return true
	case l.Circumstance.holdsMessage(), l.Who == owner && l.Circumstance == ordinarily:
		return false // a broker need not redeliver, and the other play is the feature itself
	}
	// None of Assay's own features belongs to the connection of such a client. A user's may.
	return strings.HasPrefix(l.feature.File, "corpus/stomp/features/")
}

// removalPages say that it takes an UNSUBSCRIBE with the headers of the spelling to delete a subscription. The page of ActiveMQ Classic
// says nothing of UNSUBSCRIBE.
var removalPages = []string{
	"https://activemq.apache.org/components/artemis/documentation/latest/stomp.html",
	"https://www.rabbitmq.com/docs/stomp#d.dts",
}

// removers returns the names of the headers without which an UNSUBSCRIBE only detaches; nil unless the vendor documents them.
func (f spelledFeature) removers() (names []string) {
	if slices.Contains(removalPages, f.spelling.Source) {
		for _, h := range f.spelling.Headers(scenario.Frame{Command: "UNSUBSCRIBE", Slot: 1}) {
			names = append(names, h.Name.String())
		}
	}
	return names
}

// controls returns the plays that are plainer in one respect. The plainest has none but the feature itself.
func (l leaving) controls() (all []leaving) {
	for _, c := range circumstances[l.Circumstance].controls {
		all = append(all, leaving{l.feature, l.Who, c, l.wayOut})
	}
	for _, way := range l.wayOut.controls() {
		all = append(all, leaving{l.feature, l.Who, l.Circumstance, way})
	}
	return all
}

// depth is the length of the longest chain of controls, each of which has to hold.
func (l leaving) depth() (n int) {
	for _, control := range l.controls() {
		n = max(n, control.depth())
	}
	if l.mustHold() {
		n++
	}
	return n
}

// buildsOn reports whether a play is the other one, or has it among its controls or theirs.
func (l leaving) buildsOn(other leaving) bool {
	return l == other || l.feature == other.feature && slices.ContainsFunc(l.controls(), func(c leaving) bool { return c.buildsOn(other) })
}

// when returns the clause of a headline.
func (l leaving) when() string {
	var removers []string
	if l.Who == owner {
		removers = l.feature.removers()
	}
	return strings.Join(strings.Fields(l.wayOut.when(removers)+" "+circumstances[l.Circumstance].phrase+" "+leavers[l.Who].phrase), " ")
}

// departure returns the steps of the play. Those before the cut end with the pause after the client has left.
func (l leaving) departure(pause scenario.Duration) (d departure, possible bool) {
	if d, possible = l.feature.departureOf(l.Who); !possible {
		return d, false
	}
	switch l.End {
	case bySilence:
		d = d.promisingBeats()
	case staysConnected:
		d = d.onOneConnection()
	}
	d, possible = l.Circumstance.bringAbout(d, l.wayOut, pause)
	d.before = slices.Concat(d.before, l.steps(d, pause))
	return d, possible
}

// needs returns the options that the play asks of the broker.
func (l leaving) needs() []string {
	needs := slices.Concat(l.feature.Needs, circumstances[l.Circumstance].needs)
	if l.End == bySilence {
		needs = append(needs, traits.HeartBeats)
	}
	return needs
}
