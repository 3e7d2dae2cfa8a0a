package diagnosis

import (
	"cmp"
	"slices"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// An explanation knows the exchanges that have shown its symptom.
type explanation struct {
	conformance.Explanation
	least source        // that of an experiment
	on    record.ConnID // the connection of the case
	needs []need        // that the experiment has found
}

// diagnoses are those that a run has made of one symptom, so that hundreds of findings of one fault take one minimisation.
type diagnoses struct {
	longlock.Mutex
	found    []*diagnosis
	failures int
}

type symptomKey struct{ headline, cause, version string }

// failsSplitsKey is that of the knowledge that an experiment has failed for nothing but a frame in two packets.
type failsSplitsKey struct{}

// maxFailures is how often a run tries to repeat a symptom that does not come again outside its case.
const maxFailures = 4

func explain(x judge.Suspicion, s *wire.Client, law string) explanation {
	fallback := explanation{Explanation: conformance.Explanation{Symptom: x.Symptom, Exchange: x.Excerpt}, on: x.On}
	if x.Class == judge.Undelivered && x.Own.Kind == conformance.SymptomMissing {
		fallback.Symptom = x.Own
	}
	if x.Basic {
		fallback.Law = x.Law
	}
	if x.Class == judge.WrongBody {
		fallback.Symptom = x.After(monitor.Twice) // a second copy of one message can look like a changed next one
	}
	played := leadingTo(x.Ledger, x.Anomaly)
	if played == nil {
		return fallback
	}
	known := casecontext.Shared[diagnoses](s.Context(), symptomKey{x.Headline, x.Cause, s.Version()})
	failsSplits := casecontext.Shared[atomic.Bool](s.Context(), failsSplitsKey{})
	known.Lock()
	defer known.Unlock()
	m := newMinimiser(s, x.Anomaly, played)
	d := m.recognise(known.found)
	// No server reads a long exchange at once. Where one frame in two pieces is known to fail, where it is cut would be chance.
	long := sizeOf(played) > traits.OneRead
	byChance := long && failsSplits.Load() && (x.Class == judge.Refusal || x.Absent())
	if d == nil && known.failures < maxFailures && !byChance {
		survived := casecontext.ServerOf(s.Context()).Survival()
		d = m.minimise(x.Step.Command)
		// The case has seen a plain CONNECT accepted. Without restarts, its refusal now is the only sign that the target has died.
		refusesAll := d != nil && len(d.needs) == 0 && x.Peer.Connected && !d.Peer.Connected
		// A dying target drops connections at any point. Such a diagnosis would be wrong, and reused for later findings.
		if !survived() || refusesAll {
			return fallback
		}
		if d == nil {
			known.failures++
		} else {
			known.found = append(known.found, d)
			if len(d.needs) == 1 && d.needs[0].family == splitNeed.family {
				failsSplits.Store(true)
			}
		}
	}
	if d == nil {
		if fallback.Symptom == x.Symptom && (x.Class == judge.Refusal || x.Absent()) {
			// Without a condition, the headline would say that the target always does so.
			fallback.Symptom = triage.Unexplained(x.Symptom)
		}
		if x.UnconfirmedBefore() != nil && traits.Synchronises(&x.Step.Frame) {
			fallback.Symptom = triage.Unexplained(stopsAnswering(x.Symptom, x.UnconfirmedBefore()).For(""))
		}
		// How bytes fall into packets is chance, so that a fault of that kind may not come again.
		for _, n := range append([]need{splitNeed}, spellingNeeds...) {
			if _, had := n.Without(tidy(played)); had {
				fallback.Symptom = fallback.Symptom.After(conformance.Symptom{Cause: "needs " + n.family})
			}
		}
		if long {
			fallback.Symptom = fallback.Symptom.After(monitor.SplitFrames)
		}
		return fallback
	}
	e := explanation{conformance.Explanation{Symptom: d.symptom(), Exchange: d.exchange}, d.source(), x.On, d.needs}
	if !d.breaks(law) {
		e.Law = d.home(s.Version())
	} else if d.stopsAt == nil && !d.heldBack && x.Own.Kind == e.Symptom.Kind && x.Own.Subject == e.Symptom.Subject && len(d.needs) > 0 && !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session }) {
		e.Symptom.Headline, e.Symptom.When, e.Symptom.Conditional = x.Own.Headline, "", false // the case has better words for a sequence of frames
	}
	// Whitespace beyond ASCII is met in cases about UTF-8, whose law says nothing of trimming.
	if e.Symptom.Kind == conformance.SymptomTrimmed && e.Symptom.Subject == "headers" && cmp.Or(e.Law, law) == "STOMP-FRAME-014" {
		e.Law = "STOMP-HDR-007"
	}
	return e
}
