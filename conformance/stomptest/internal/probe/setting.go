package probe

import (
	"cmp"
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// STOMP lets a broker refuse a header, or give it any meaning. So a setting is used only where the plainest session works with it.

// An acceptance is what the plainest session has shown of a setting in one version.
type acceptance struct {
	playing longlock.Mutex
	why     string // it is not used
	// A busy broker may be late, so a silence stands only once it has come back mostSilences times, well apart.
	certain  bool
	silences int
	tried    time.Time
	// A broker that was down has said nothing of the setting. The setting itself may bring it down, so only mostOutages are excused.
	outages int
}

const mostSilences, mostOutages = 3, 3

// BrokerDown is why a setting is not used this time. The broker is asked again next time.
const BrokerDown = "the broker was down when the setting was tried"

// Unanswered is why a setting is not used on a broker that may only have been slow.
const Unanswered = "the broker neither confirms nor refuses a frame"

// Undelivered is why a setting is not used on a broker that has accepted it.
const Undelivered = "the broker delivers nothing"

type acceptanceKey struct{ version, setting string }

// Usable returns the settings that the target accepts alone, and why it does not get each of the others, by their names.
func Usable(s *wire.Client, version string, all []scenario.Setting) (usable []scenario.Setting, unused map[string]string) {
	const atOnce = 6
	why := make([]string, len(all))
	triage.SideBySide(len(all), min(atOnce, s.Parallel()), func(i int) { why[i] = WhyUnusable(s, version, all[i]) })
	unused = map[string]string{}
	for i, one := range all {
		if why[i] == "" {
			usable = append(usable, one)
		} else {
			unused[one.Name()] = why[i]
		}
	}
	return usable, unused
}

func WhyUnusable(s *wire.Client, version string, one scenario.Setting) string {
	ofProfile := func(f scenario.Frame) bool {
		return slices.ContainsFunc(s.Section().Headers.Of(f.Command), func(h wire.Header) bool { return f.Value(h.Name) != nil })
	}
	switch {
	case !s.MakesUpNames():
		return "the profile lists its destinations, which a setting could change for good"
	case !s.Receipts("SEND") || !s.Receipts("SUBSCRIBE"):
		return "without receipts nothing tells whether the broker has accepted it"
	case slices.ContainsFunc(one.Frames, ofProfile):
		return "the profile sets one of its headers"
	case one.Needs(scenario.Queues) && !s.Has(traits.Queues), one.Needs(scenario.Topics) && !s.Has(traits.Topics):
		return "the broker lacks that kind of destination"
	}
	version = cmp.Or(version, s.Best())
	a := casecontext.Shared[acceptance](s.Context(), acceptanceKey{version, one.Text})
	a.playing.Lock()
	defer a.playing.Unlock()
	recent := a.silences > 0 && time.Since(a.tried) < 5*s.Profile().Timing().Reply
	if a.certain || recent && !casecontext.PaceOf(s.Context()).Patient() {
		return a.why
	}
	try := func(play func(*wire.Client)) {
		run := func(_ context.Context, t *conformance.T) { play(wire.NewClient(t)) }
		s.TryCase(variation.Without(s.Context()), conformance.Instance{Case: &conformance.Case{ID: casecontext.CaseOf(s.Context()).ID, Run: run}, Version: version})
	}
	restarts := casecontext.ServerOf(s.Context()).Restarts()
	a.why = Unanswered
	alone := func(s *wire.Client) { a.why, a.certain = tryAlone(s, one) }
	if try(alone); a.why == Undelivered {
		try(alone) // one lost message looks the same
	}
	if a.why != "" && a.outages < mostOutages {
		connected := false
		try(func(s *wire.Client) {
			_, reply := askToConnect(s, "control")
			connected = reply.Frame != nil
		})
		if !connected || casecontext.ServerOf(s.Context()).Restarts() != restarts {
			a.certain, a.outages = false, a.outages+1
			return BrokerDown
		}
	}
	if !a.certain && s.Context().Err() == nil {
		a.silences, a.tried = a.silences+1, time.Now()
		a.certain = a.silences == mostSilences
	}
	return a.why
}

// askToConnect leaves a refusal to its caller.
func askToConnect(s *wire.Client, name string) (*wire.Conn, wire.Reply) {
	p := s.Open(name)
	p.Send(s.ConnectFrame(s.Version()))
	return p, p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
}

// tryAlone sends one message to each kind of destination that a setting is for. A broker that delivers it at only one of them has
// understood the setting, so that the other is worth a finding.
func tryAlone(s *wire.Client, one scenario.Setting) (why string, certain bool) {
	s.Settings = setting.New(s.Names, []scenario.Setting{one}, false)
	s.StartRecord(nil, false)
	defer s.LeaveUndrawn()
	defer cleanup.RemoveLater(s, false)
	var places []string
	if !one.Needs(scenario.Topics) {
		places = append(places, s.Place())
	}
	if !one.Needs(scenario.Queues) && s.Has(traits.Topics) {
		places = append(places, s.Topic())
	}
	// A refusal counts as one even if it is of the CONNECT.
	subscriber, first := askToConnect(s, "subscriber")
	sender, second := askToConnect(s, "sender")
	o := first
	if o.Frame != nil {
		o = second
	}
	ask := func(p *wire.Conn, f *wire.Frame) {
		if o.Frame != nil {
			o = p.Ask(f)
		}
	}
	delivered := false
	for _, place := range places {
		id := s.Unique("s")
		ask(subscriber, wire.NewFrame("SUBSCRIBE", "id", id, "destination", place))
		if o.Frame != nil {
			o = subscriber.Barrier() // some brokers confirm a subscription before it exists
		}
		ask(sender, wire.NewFrame("SEND", "destination", place).Carrying("alone"))
		if o.Frame != nil {
			if got := subscriber.Await(wire.Is("MESSAGE"), s.Patience()); !got.Timed {
				o, delivered = got, true
			}
		}
		if one.Headers("UNSUBSCRIBE") != nil {
			ask(subscriber, wire.NewFrame("UNSUBSCRIBE", "id", id))
		}
	}
	switch {
	case o.Timed:
		return Unanswered, false
	case o.Frame == nil:
		return "the broker refuses it: " + o.Objection(), true
	case !delivered:
		return Undelivered, false
	}
	return "", true
}
