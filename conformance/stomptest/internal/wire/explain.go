package wire

import (
	"cmp"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// OtherClients is the subject of the symptom that a target fails new sessions after what a case has done to it.
const OtherClients = "other clients"

// OfUser is the subject of the symptom that a user's own expectation does not hold. No law of STOMP explains that.
const OfUser = "scenario"

// An inquiry is one confirmed finding on its way to a headline.
type inquiry struct {
	s         *T // of the case
	t         *conformance.T
	ledger    func() *ledger
	generated bool

	f conformance.Finding
	x suspicion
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
	(*inquiry).nameVersion,
	(*inquiry).deferMonitoredFault,
	(*inquiry).followBrokenFraming,
	(*inquiry).followStoppage,
	(*inquiry).followBurstLoss,
	(*inquiry).offerReproducer,
	(*inquiry).putBurstLossAfterPacking,
}

// offerExplanation has the runner come back to a case with findings, once they are confirmed.
func (s *T) offerExplanation() {
	ledger, generated := sync.OnceValue(s.ledger), s.Generated || s.varying != nil
	s.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
		// The generator has found what the failure needs. An experiment would change the headers of a setting, which are neutral only as they are.
		if s.settings != nil && f.Kind != conformance.SymptomCrash && f.Conditional {
			casecontext.EvidenceOf(t.Context()).Reproduce(NewT(t).reproducer(f.Symptom, nil, source{s.recorder, s.suspicions[f.Symptom].on}))
			return conformance.Explanation{Symptom: f.Symptom}
		}
		if f.Subject == OfUser || s.shared && f.Kind != conformance.SymptomCrash {
			return conformance.Explanation{Symptom: f.Symptom}
		}
		q := &inquiry{s: s, t: t, ledger: ledger, generated: generated, f: f, x: s.suspicions[f.Symptom]}
		if f.Symptom != LosesInBurst && f.Kind != conformance.SymptomCrash {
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
	})
}

// blameDisruption prefers a more basic fault to what a case concludes. A difference that was seen in a frame stands for itself.
func (q *inquiry) blameDisruption() {
	x := q.x
	seen := x.anomaly == nil && x.excerpt != nil || x.anomaly != nil && slices.Contains([]class{wrongBody, wrongHeader, unrepeatable, malformed}, x.class)
	if a := q.ledger().disruption(); a != nil && !seen && !q.f.InvalidInput && (!q.f.Conditional || x.anomaly != nil) {
		a.basic = true
		q.x = q.ledger().suspicion(a)
	}
}

// blameEarlierArrival is for a check that saw a sound frame, where one before it was not.
func (q *inquiry) blameEarlierArrival() {
	l := q.ledger()
	for i := 0; i < len(l.arrivals) && q.f.Headline == "" && q.x.anomaly == nil; i++ {
		if a := l.judge(l.arrivals[i], ""); a != nil {
			q.x = l.suspicion(a)
		}
	}
}

// borrowExample finds a changed text, since a generator gives no example.
func (q *inquiry) borrowExample() {
	if !q.generated || q.x.anomaly != nil {
		return
	}
	if a := q.ledger().changeLike(q.f.Symptom); a != nil {
		q.x = q.ledger().suspicion(a)
	}
}

// noteAbsentErrors makes one defect of a target's sending no ERROR in the whole run.
func (q *inquiry) noteAbsentErrors() {
	switch {
	case q.f.Subject != "ERROR":
	case q.f.Kind == conformance.SymptomMissing && q.s.Known.neverErrs():
		q.f.Headline = "Ignores invalid frames: it never sends an ERROR"
	case q.f.Kind == conformance.SymptomCloses && !q.s.Known.errs.Load():
		q.f.Cause = monitor.NoErrorAtAll.Cause
	}
}

func (q *inquiry) fromBurst() bool {
	if q.f.Symptom != LosesInBurst {
		return false
	}
	q.e.Symptom = q.f.Symptom
	return true
}

func (q *inquiry) fromCrash() bool {
	if q.f.Kind != conformance.SymptomCrash {
		return false
	}
	q.e = q.ledger().explainCrash(NewT(q.t), q.f)
	return true
}

// fromCheck lets the check's own symptom stand where the ledger has no anomaly.
func (q *inquiry) fromCheck() bool {
	if q.x.anomaly != nil {
		return false
	}
	q.e.Symptom, q.e.Exchange, q.e.on = q.f.Symptom, q.x.excerpt, q.x.on
	return true
}

// fromRefusalOfOthers makes no experiment. It would meet the target as the case has left it, and conclude that it refuses every CONNECT.
func (q *inquiry) fromRefusalOfOthers() bool {
	x := q.x
	if x.own.Subject != OtherClients || x.class != refusal || x.peer.connected || !slices.ContainsFunc(q.ledger().steps, func(s *sent) bool { return s.peer.connected }) {
		return false
	}
	q.e.Symptom, q.e.Exchange, q.e.on = x.own, x.excerpt, x.on
	return true
}

func (q *inquiry) fromExperiments() bool {
	q.e = q.x.explain(NewT(q.t), q.f.Law)
	return true
}

// keepGeneratorsWords is for a finding that its generator has shrunk already, in ways that no experiment here has.
func (q *inquiry) keepGeneratorsWords() {
	if !q.generated {
		return
	}
	f, basic := q.f, q.e.Symptom
	exemplified := basic.Example != "" && q.ledger().changeLike(f.Symptom) != nil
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
	q.e.Symptom = monitor.InVersion(q.e.Symptom, cmp.Or(q.s.Version(), q.s.Best()))
}

// deferMonitoredFault is for a fault that the monitor sees in exchanges that no experiment can repeat. Another case may have found what
// it needs.
func (q *inquiry) deferMonitoredFault() {
	if symptom := q.e.Symptom; q.f.Monitored && symptom.Cause == "" && !symptom.Always {
		q.e.Symptom = symptom.After(symptom)
	}
}

func (q *inquiry) followBrokenFraming() {
	if q.s.Generated && (q.f.Kind == conformance.SymptomMissing || q.f.Subject == monitor.Bodies) {
		q.e.Symptom = q.e.Symptom.After(q.ledger().brokenFraming()...)
	}
}

func (q *inquiry) followStoppage() {
	if q.e.mayFollowStoppage(q.ledger()) {
		q.e.Symptom = q.e.Symptom.After(stopsWorking)
	}
}

func (q *inquiry) followBurstLoss() {
	if q.e.mayBeLostInBurst(q.ledger()) {
		q.e.Symptom = q.e.Symptom.After(LosesInBurst)
	}
}

func (q *inquiry) offerReproducer() {
	if e := q.e; e.Symptom.Headline != "" {
		casecontext.EvidenceOf(q.t.Context()).Reproduce(NewT(q.t).reproducer(e.Symptom, e.needs, e.least, source{q.s.recorder, e.on}))
	}
}

func (q *inquiry) putBurstLossAfterPacking() {
	if q.e.Symptom == LosesInBurst {
		q.e.Symptom = q.e.Symptom.After(monitor.PackedFrames)
	}
}
