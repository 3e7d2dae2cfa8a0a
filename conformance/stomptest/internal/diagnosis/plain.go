package diagnosis

import (
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A case or a generator names a failure by what it is about. These rules play exchanges that have nothing of that, once in a run, to see
// whether a more basic fault explains it.

// A basicFault is what such an exchange has shown.
type basicFault struct {
	longlock.Mutex
	played bool
	found  *explanation
}

type basicFaultKey struct{ name, version string }

// basic returns what find has returned at its first call under that name; nil if the target does not have the fault.
func (q *inquiry) basic(name string, find func(s *wire.Client, version string) *explanation) *explanation {
	version := cmp.Or(q.a.Version, q.a.Broker.Best())
	known := casecontext.Shared[basicFault](q.t.Context(), basicFaultKey{name, version})
	known.Lock()
	defer known.Unlock()
	if !known.played {
		known.found = find(wire.NewClient(q.t), version)
		known.played = q.t.Context().Err() == nil
	}
	return known.found
}

// followHeldMessages is for a check that has missed a message, and says in its own words what that means. On a target that holds back
// even the plainest message, it means nothing.
func (q *inquiry) followHeldMessages() {
	missed := q.f.Timed || q.x.Anomaly == nil && slices.ContainsFunc(q.ledger().Steps, q.ledger().IsOverdue)
	if !missed || q.e.least.ledger != nil || q.f.Kind == conformance.SymptomCrash || !q.a.Broker.Has(traits.Delivery) {
		return
	}
	if held := q.basic("plain delivery", plainLoss); held != nil {
		q.e = *held
	}
}

// plainLoss returns the explanation of a plain message that does not arrive; nil if it does.
func plainLoss(s *wire.Client, version string) *explanation {
	destination := s.Section().QueueName(s.Known.NamePrefix() + "q-plain")
	if s.Known.NoQueueNames || !s.MakesUpNames() {
		return nil
	}
	lost := &judge.Anomaly{Symptom: monitor.Lost, Class: judge.Undelivered}
	m := newMinimiser(s, lost, &scenario.Scenario{})
	m.Least = m.plainSends(scenario.Step{Frame: literalFrame(wire.NewFrame("SEND", "destination", destination)), Packing: scenario.Packing{Version: version}}, 1, 0)
	d := m.minimise("SEND")
	if d == nil || len(d.needs) > 0 {
		return nil
	}
	return &explanation{Explanation: conformance.Explanation{Symptom: d.symptom(), Law: d.Law, Exchange: d.exchange}, least: d.source()}
}

// nameSharedTransactionIDs is for a refused BEGIN. The connection that has its id open may be one of another session, played beside it.
func (q *inquiry) nameSharedTransactionIDs() {
	refusedAlone := q.e.least.ledger != nil && !slices.ContainsFunc(q.e.needs, func(n need) bool { return n.family == "several transactions" })
	if q.f.Key() != judge.SharesTransactionIDs.Key() || q.e.Symptom.Base() == judge.SharesTransactionIDs.Headline || refusedAlone {
		return
	}
	if shared := q.basic("shared transaction ids", sharedTransactionIDs); shared != nil {
		before := q.e.Symptom
		q.e = *shared
		q.e.Symptom = q.e.Symptom.After(before) // by which baselines know it
	}
}

// sharedTransactionIDs has two connections begin transactions with one id, and as a control with two.
func sharedTransactionIDs(s *wire.Client, version string) *explanation {
	beginning := func(first, second string) *scenario.Scenario {
		sc := &scenario.Scenario{}
		for i, of := range []string{"other", witness} {
			for _, f := range []*wire.Frame{s.ConnectFrame(version), wire.NewFrame("BEGIN", "transaction", []string{first, second}[i])} {
				sc.Steps = append(sc.Steps, scenario.Step{Line: len(sc.Steps) + 1, Of: of, Frame: literalFrame(f), Packing: scenario.Packing{Version: version}})
			}
		}
		return sc
	}
	m := newMinimiser(s, &judge.Anomaly{Class: judge.Refusal}, &scenario.Scenario{})
	same, d := m.play(beginning("a", "a"), true)
	if same != triage.Fails {
		return nil
	}
	if different, _ := m.play(beginning("a", "b"), false); different != triage.Passes {
		return nil
	}
	e := conformance.Explanation{Symptom: monitor.At(d.Evidence, judge.SharesTransactionIDs), Law: "STOMP-TX-003", Exchange: d.exchange}
	return &explanation{Explanation: e, least: d.source()}
}

// lawOfLoss returns the law that a lost message breaks, if its finding cites one about something else; otherwise nothing. The model
// cites the law by which a subscription exists.
func lawOfLoss(f conformance.Finding) string {
	if f.Law == "STOMP-SUBSCRIBE-001" && f.Key() == monitor.Lost.Key() {
		return "STOMP-SEND-004"
	}
	return ""
}
