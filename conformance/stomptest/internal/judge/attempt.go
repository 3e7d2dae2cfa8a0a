package judge

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// An Attempt is a finished play of a case, as a diagnosis gets it.
type Attempt struct {
	Broker  *traits.Broker
	Record  *record.Record
	Version string // of the case; empty if it picks its own
	// Suspicions has, by symptom, what was known of each finding when its check failed.
	Suspicions map[conformance.Symptom]Suspicion
	Generated  bool // a generator has played it, and finds out by itself what a failure needs
	Varied     bool // it was played with choices
	Shared     bool // it has used destinations or extensions whose meaning Assay does not know
}

// Ledger reads the record.
func (a *Attempt) Ledger() *Ledger { return Read(a.Record, a.Broker, a.Generated) }

// Stoppages are the attempt of the case about destinations that stop working, by the headlines of their findings.
type Stoppages map[string]traits.Stoppage

// A Suspicion is what was known of a finding when its check failed.
type Suspicion struct {
	*Anomaly                      // nil: the check's own symptom stands
	Ledger   *Ledger              // that has the anomaly
	Excerpt  []conformance.Record // the connections concerned
	Own      conformance.Symptom  // what the case said that it would mean
	On       record.ConnID        // that has shown it; 0: unknown
}

// Suspicion returns that of an anomaly, in a case that has said own of it.
func (l *Ledger) Suspicion(a *Anomaly, own conformance.Symptom) Suspicion {
	on := a.Peer.Conn.ID
	concerned := func(e *record.Entry) bool { return e.Conn == on || a.Step != nil && e.Conn == a.Step.Peer.Conn.ID }
	return Suspicion{a, l, l.Record.Excerpt(concerned, on), own, on}
}
