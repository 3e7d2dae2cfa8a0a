package property

import (
	"maps"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// STOMP lets a broker give headers a meaning of its own. What it does to such a header is recorded, and is no defect.

const headersLaw = "STOMP-SEND-003"

// interpretations are what the broker has done to headers during a run, by name.
type interpretations struct {
	mu     sync.Mutex
	byName map[string]string
}

type interpretationsKey struct{}

func interpretationsOf(t *conformance.T) *interpretations {
	return casecontext.Shared[interpretations](t.Context(), interpretationsKey{})
}

func (in *interpretations) note(name, what string) {
	in.mu.Lock()
	defer in.mu.Unlock()
	if in.byName == nil {
		in.byName = map[string]string{}
	}
	in.byName[name] = what
}

func (in *interpretations) report(t *conformance.T) {
	in.mu.Lock()
	defer in.mu.Unlock()
	for _, name := range slices.Sorted(maps.Keys(in.byName)) {
		t.Chose(headersLaw, "the broker interprets the "+name+" header", in.byName[name])
	}
}

// refusesInterpreted reports whether a failure is only an ERROR for a header that brokers interpret, and notes that. The least session of
// a steady failure has no header that it does not need. A race may have kept one by chance, so it is played without them.
func (x *search) refusesInterpreted(f *failure, steady bool) bool {
	finding := f.Evidence.found[0]
	h, has := session.FindHeader(f.Input.Steps, session.IsInterpreted)
	if !has || finding.Law != judge.RefusalLaw || finding.Verdict == conformance.Fail {
		return false
	}
	without := session.Of(session.EditIf(f.Input.Steps, session.Sends("SEND"), func(st *step) {
		session.SetUserHeaders(st, slices.DeleteFunc(session.UserHeaders(*st), session.IsInterpreted))
	}))
	if control := *f; !steady && control.Count(2*triage.RacyPlays, without, true) > 0 {
		return false
	}
	interpretationsOf(x.t).note(h.Name.String(), "it refuses the value "+h.Value.String())
	return true
}
