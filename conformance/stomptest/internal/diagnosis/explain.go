package diagnosis

import (
	"cmp"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
)

// An inquiry is one confirmed finding on its way to a headline.
type inquiry struct {
	a         *judge.Attempt
	t         *conformance.T
	ledger    func() *judge.Ledger
	generated bool

	f conformance.Finding
	x judge.Suspicion
	e explanation
}

// suspectRules say which anomaly a finding is put down to. Each sees what those before it have chosen.
var suspectRules = []func(*inquiry){
	(*inquiry).blameDisruption,
	(*inquiry).blameEarlierArrival,
	(*inquiry).borrowExample,
	(*inquiry).noteAbsentErrors,
}

// sourceRules say where the explanation comes from. The first that reports true has set it.
var sourceRules = []func(*inquiry) bool{
	(*inquiry).fromBurst,
	(*inquiry).fromCrash,
	(*inquiry).fromCheck,
	(*inquiry).fromRefusalOfOthers,
	(*inquiry).fromExperiments,
}

// headlineRules finish the explanation, in this order.
var headlineRules = []func(*inquiry){
	(*inquiry).keepGeneratorsWords,
	(*inquiry).followHeldMessages,
	(*inquiry).nameSharedTransactionIDs,
	(*inquiry).nameVersion,
	(*inquiry).deferMonitoredFault,
	(*inquiry).followBrokenFraming,
	(*inquiry).followStoppage,
	(*inquiry).followBurstLoss,
	(*inquiry).offerReproducer,
	(*inquiry).putBurstLossAfterPacking,
}

// Diagnose has the runner come back to an attempt with findings, once they are confirmed.
func Diagnose(t *conformance.T, attempt any) {
	switch a := attempt.(type) {
	case *judge.Attempt:
		ledger := sync.OnceValue(a.Ledger)
		t.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
			q := &inquiry{a: a, t: t, ledger: ledger, generated: a.Generated || a.Varied, f: f, x: a.Suspicions[f.Symptom]}
			e := q.answer()
			e.Law = cmp.Or(e.Law, lawOfLoss(f))
			return e
		})
	case judge.Stoppages:
		t.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
			casecontext.EvidenceOf(t.Context()).Reproduce(stoppageReproducer(wire.NewClient(t), f.Symptom, a[f.Headline]))
			return conformance.Explanation{Symptom: f.Symptom}
		})
	}
}

func (q *inquiry) answer() conformance.Explanation {
	f, crashed := q.f, q.f.Kind == conformance.SymptomCrash
	// The generator has found what the failure needs. An experiment would change the headers of a setting, which are neutral only as they are.
	if q.a.Record.Added != nil && !crashed && f.Conditional {
		casecontext.EvidenceOf(q.t.Context()).Reproduce(reproducer(wire.NewClient(q.t), f.Symptom, nil, q.ownSource(q.x.On)))
		return conformance.Explanation{Symptom: f.Symptom}
	}
	if f.Subject == judge.OfUser || q.a.Shared && !crashed {
		return conformance.Explanation{Symptom: f.Symptom}
	}
	if f.Symptom != judge.LosesInBurst && !crashed {
		for _, rule := range suspectRules {
			rule(q)
		}
	}
	for _, rule := range sourceRules {
		if rule(q) {
			break
		}
	}
	q.f = f // the headline rules compare with what the check has said
	for _, rule := range headlineRules {
		rule(q)
	}
	return q.e.Explanation
}

// ownSource returns the exchange of the attempt itself.
func (q *inquiry) ownSource(on record.ConnID) source {
	return source{ledger: q.ledger(), conn: on, shared: q.a.Shared}
}

// blameDisruption prefers a more basic fault to what a case concludes. A difference that was seen in a frame stands for itself.
func (q *inquiry) blameDisruption() {
	x := q.x
	seen := x.Anomaly == nil && x.Excerpt != nil || x.Anomaly != nil && slices.Contains([]judge.Class{judge.WrongBody, judge.WrongHeader, judge.Unrepeatable, judge.Malformed}, x.Class)
	if a := q.ledger().Disruption(); a != nil && !seen && !q.f.InvalidInput && (!q.f.Conditional || x.Anomaly != nil) {
		a.Basic = true
		q.x = q.ledger().Suspicion(a, q.x.Own)
	}
}

// blameEarlierArrival is for a check that saw a sound frame, where one before it was not.
func (q *inquiry) blameEarlierArrival() {
	l := q.ledger()
	for i := 0; i < len(l.Arrivals) && q.f.Headline == "" && q.x.Anomaly == nil; i++ {
		if a := l.Judge(l.Arrivals[i], ""); a != nil {
			q.x = l.Suspicion(a, q.x.Own)
		}
	}
}

// borrowExample finds a changed text, since a generator gives no example.
func (q *inquiry) borrowExample() {
	if !q.generated || q.x.Anomaly != nil {
		return
	}
	if a := q.ledger().ChangeLike(q.f.Symptom); a != nil {
		q.x = q.ledger().Suspicion(a, q.x.Own)
	}
}

// noteAbsentErrors makes one defect of a target's sending no ERROR in the whole run.
func (q *inquiry) noteAbsentErrors() {
	switch {
	case q.f.Subject != "ERROR":
	case q.f.Kind == conformance.SymptomMissing && check.NeverErrs(wire.NewClient(q.t)):
		q.f.Headline = "Ignores invalid frames: it never sends an ERROR"
	case q.f.Kind == conformance.SymptomCloses && !wire.NewClient(q.t).HasSeenError():
		q.f.Cause = monitor.NoErrorAtAll.Cause
	}
}

func (q *inquiry) fromBurst() bool {
	if q.f.Symptom != judge.LosesInBurst {
		return false
	}
	q.e.Symptom = q.f.Symptom
	return true
}

func (q *inquiry) fromCrash() bool {
	if q.f.Kind != conformance.SymptomCrash {
		return false
	}
	q.e = explainCrash(q.ledger(), wire.NewClient(q.t), q.f)
	return true
}

// fromCheck lets the check's own symptom stand where the ledger has no anomaly.
func (q *inquiry) fromCheck() bool {
	if q.x.Anomaly != nil {
		return false
	}
	q.e.Symptom, q.e.Exchange, q.e.on = q.f.Symptom, q.x.Excerpt, q.x.On
	return true
}

// fromRefusalOfOthers makes no experiment. It would meet the target as the case has left it, and conclude that it refuses every CONNECT.
func (q *inquiry) fromRefusalOfOthers() bool {
	x := q.x
	if x.Own.Subject != judge.OtherClients || x.Class != judge.Refusal || x.Peer.Connected || !slices.ContainsFunc(q.ledger().Steps, func(s *judge.Sent) bool { return s.Peer.Connected }) {
		return false
	}
	q.e.Symptom, q.e.Exchange, q.e.on = x.Own, x.Excerpt, x.On
	return true
}

func (q *inquiry) fromExperiments() bool {
	q.e = explain(q.x, wire.NewClient(q.t), q.f.Law)
	return true
}

// keepGeneratorsWords is for a finding that its generator has shrunk already, in ways that no experiment here has.
func (q *inquiry) keepGeneratorsWords() {
	if !q.generated {
		return
	}
	f, basic := q.f, q.e.Symptom
	exemplified := basic.Example != "" && q.ledger().ChangeLike(f.Symptom) != nil
	alike := exemplified || f.Headline == basic.Headline
	if shrunk := f.When != "" || f.Cause != "" && alike && !basic.Always; !shrunk {
		return
	}
	q.e.Symptom = f.Symptom
	if basic.Key() != f.Key() && basic.Headline != "" {
		q.e.Symptom = f.After(basic)
	}
	if exemplified {
		q.e.Symptom.Example = basic.Example
	}
	if exemplified && (basic.OnlyExample || !f.Conditional) {
		q.e.Symptom = reworded(q.e.Symptom, basic)
	}
}

func (q *inquiry) nameVersion() {
	q.e.Symptom = monitor.InVersion(q.e.Symptom, cmp.Or(q.a.Version, q.a.Broker.Best()))
}

// deferMonitoredFault is for a fault that the monitor sees in exchanges that no experiment can repeat. Another case may have found what
// it needs.
func (q *inquiry) deferMonitoredFault() {
	if symptom := q.e.Symptom; q.f.Monitored && symptom.Cause == "" && !symptom.Always {
		q.e.Symptom = symptom.After(symptom)
	}
}

func (q *inquiry) followBrokenFraming() {
	if q.a.Generated && (q.f.Kind == conformance.SymptomMissing || q.f.Subject == monitor.Bodies) {
		q.e.Symptom = q.e.Symptom.After(q.ledger().BrokenFraming()...)
	}
}

func (q *inquiry) followStoppage() {
	if q.e.mayFollowStoppage(q.ledger()) {
		q.e.Symptom = q.e.Symptom.After(judge.StopsWorking)
	}
}

func (q *inquiry) followBurstLoss() {
	if q.e.mayBeLostInBurst(q.ledger()) {
		q.e.Symptom = q.e.Symptom.After(judge.LosesInBurst)
	}
}

func (q *inquiry) offerReproducer() {
	if e := q.e; e.Symptom.Headline != "" {
		casecontext.EvidenceOf(q.t.Context()).Reproduce(reproducer(wire.NewClient(q.t), e.Symptom, e.needs, e.least, q.ownSource(e.on)))
	}
}

func (q *inquiry) putBurstLossAfterPacking() {
	if q.e.Symptom == judge.LosesInBurst {
		q.e.Symptom = q.e.Symptom.After(monitor.PackedFrames)
	}
}

// mayBeLostInBurst reports whether one of many messages has been lost, and no experiment has found what that needs.
func (e explanation) mayBeLostInBurst(l *judge.Ledger) bool {
	sends := 0
	for _, list := range l.Sends {
		sends += len(list)
	}
	return e.Symptom.Base() == monitor.Lost.Headline && e.least.ledger == nil && sends >= probe.SmallBurst
}
