package wire

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/longlock"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/internal/variation"
	"github.com/assay/assay/conformance/internal/vary"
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
const Unanswered = "the broker gives no answer to it"

type acceptanceKey struct{ version, setting string }

// Usable returns the settings that the target accepts alone, and why it does not get each of the others, by their names.
func (s *T) Usable(version string, all []scenario.Setting) (usable []scenario.Setting, unused map[string]string) {
	const atOnce = 6
	why := make([]string, len(all))
	triage.SideBySide(len(all), min(atOnce, s.Parallel()), func(i int) { why[i] = s.whyUnusable(version, all[i]) })
	unused = map[string]string{}
	for i, setting := range all {
		if why[i] == "" {
			usable = append(usable, setting)
		} else {
			unused[setting.Name()] = why[i]
		}
	}
	return usable, unused
}

// AimAtSettings has the report of a campaign list the settings, and their pairs.
func (s *T) AimAtSettings(all []scenario.Setting) {
	usable, unused := s.Usable(s.Best(), all)
	for _, setting := range all {
		var partners []string
		for _, other := range usable {
			if unused[setting.Name()] == "" && setting.Meets(other) {
				partners = append(partners, other.Name())
			}
		}
		casecontext.SearchOf(s.Context()).Coverage.AimAtSetting(setting.Name(), casecontext.EvidenceOf(s.Context()).Masker().Text(unused[setting.Name()]), partners) // it may quote the target
	}
}

func (s *T) whyUnusable(version string, setting scenario.Setting) string {
	ofProfile := func(f scenario.Frame) bool {
		return slices.ContainsFunc(s.Section().Headers.of(f.Command), func(h Header) bool { return f.Value(h.Name) != nil })
	}
	switch {
	case !s.MakesUpNames():
		return "the profile lists its destinations, which a setting could change for good"
	case !s.Receipts("SEND") || !s.Receipts("SUBSCRIBE"):
		return "without receipts nothing tells whether the broker has accepted it"
	case slices.ContainsFunc(setting.Frames, ofProfile):
		return "the profile sets one of its headers"
	case setting.Needs(scenario.Queues) && !s.Has(Queues), setting.Needs(scenario.Topics) && !s.Has(Topics):
		return "the broker lacks that kind of destination"
	}
	version = cmp.Or(version, s.Best())
	shared, _ := s.Known.accepted.LoadOrStore(acceptanceKey{version, setting.Text}, &acceptance{})
	a := shared.(*acceptance)
	a.playing.Lock()
	defer a.playing.Unlock()
	if a.certain || a.silences > 0 && time.Since(a.tried) < 5*s.Profile().Timing().Reply {
		return a.why
	}
	try := func(play func(*T)) {
		s.TryCase(variation.Without(s.Context()), conformance.Instance{Case: &conformance.Case{ID: casecontext.CaseOf(s.Context()).ID, Run: Run(play)}, Version: version})
	}
	restarts := casecontext.ServerOf(s.Context()).Restarts()
	a.why = Unanswered
	try(func(s *T) { a.why, a.certain = s.tryAlone(setting) })
	if a.why != "" && a.outages < mostOutages {
		connected := false
		try(func(s *T) {
			_, reply := s.askToConnect("control")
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
func (s *T) askToConnect(name string) (*Conn, Reply) {
	p := s.Open(name)
	p.Send(s.ConnectFrame(s.Version()))
	return p, p.Await(Is("CONNECTED"), s.Timing().Reply)
}

// tryAlone sends one message to each kind of destination that a setting is for. A broker that delivers it at only one of them has
// understood the setting, so that the other is worth a finding.
func (s *T) tryAlone(setting scenario.Setting) (why string, certain bool) {
	s.useSettings([]scenario.Setting{setting})
	s.settings.accepted = false
	var places []string
	if !setting.Needs(scenario.Topics) {
		places = append(places, s.Place())
	}
	if !setting.Needs(scenario.Queues) && s.Has(Topics) {
		places = append(places, s.Topic())
	}
	// A refusal counts as one even if it is of the CONNECT.
	subscriber, first := s.askToConnect("subscriber")
	sender, second := s.askToConnect("sender")
	o := first
	if o.Frame != nil {
		o = second
	}
	ask := func(p *Conn, f *Frame) {
		if o.Frame != nil {
			o = p.Ask(f)
		}
	}
	delivered := false
	for _, place := range places {
		id := s.Unique("s")
		ask(subscriber, NewFrame("SUBSCRIBE", "id", id, "destination", place))
		if o.Frame != nil {
			o = subscriber.Barrier() // some brokers confirm a subscription before it exists
		}
		ask(sender, NewFrame("SEND", "destination", place).Carrying("alone"))
		if o.Frame != nil {
			if got := subscriber.Await(Is("MESSAGE"), s.Patience()); !got.Timed {
				o, delivered = got, true
			}
		}
		if setting.Headers("UNSUBSCRIBE") != nil {
			ask(subscriber, NewFrame("UNSUBSCRIBE", "id", id))
		}
	}
	switch {
	case o.Timed:
		return Unanswered, false
	case o.Frame == nil:
		return "the broker refuses it: " + o.Objection(), true
	case !delivered:
		return "the broker delivers nothing with it", false
	}
	return "", true
}

// SettingDimensions returns one for each kind of setting. takes says whether a case may get those of a kind.
func SettingDimensions(all []scenario.Setting, takes func(in conformance.Instance, kind string) bool) (dimensions []vary.Dimension) {
	for _, ofKind := range ByKind(all) {
		kind := ofKind[0].Kind
		dimensions = append(dimensions, vary.Dimension{
			Name: settingFamily + kind,
			Fits: func(in conformance.Instance) bool { return takes(in, kind) },
			Values: func(t *conformance.T, version string) (texts []string) {
				usable, _ := NewT(t).Usable(version, ofKind)
				for _, setting := range usable {
					texts = append(texts, setting.Text)
				}
				return texts
			},
			Reduce: func(text string, _ func(string) bool) (string, []triage.Need) {
				setting, _ := scenario.ParseSetting(text) // it has been played
				return text, []triage.Need{NeedOf(setting)}
			},
		})
	}
	return dimensions
}

// ByKind groups settings, in the order in which their kinds first appear.
func ByKind(all []scenario.Setting) (kinds [][]scenario.Setting) {
	for _, setting := range all {
		at := slices.IndexFunc(kinds, func(kind []scenario.Setting) bool { return kind[0].Kind == setting.Kind })
		if at < 0 {
			at, kinds = len(kinds), append(kinds, nil)
		}
		kinds[at] = append(kinds[at], setting)
	}
	return kinds
}
