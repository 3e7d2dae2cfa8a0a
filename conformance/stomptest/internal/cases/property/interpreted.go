package property

import (
	"maps"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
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

// isSafe reports whether a header gives a broker no reason to lose a message. Shrinking could otherwise turn a distant expiry into a past one.
func (h header) isSafe() bool {
	name := string(h.Name)
	return !h.isReserved() || words.WellFormed(words.Header{Name: name, Value: string(h.Value)})
}

func (h header) isReserved() bool {
	return h.Name != "" && (words.RoleOf(string(h.Name)) != words.Opaque || monitor.IsServerHeader(string(h.Name)))
}

// noteInterpreted compares the headers of a MESSAGE that the broker may change.
func (d *dialogue) noteInterpreted(sent, got *wire.Frame) {
	for _, h := range sent.Headers {
		value, present := got.Lookup(h.Name)
		if value == h.Value {
			continue
		}
		switch role := words.RoleOf(h.Name); {
		case role != words.Opaque && present:
			interpretationsOf(d.s.T).note(h.Name, "it changes the value")
		case role == words.Interpreted:
			interpretationsOf(d.s.T).note(h.Name, "it does not pass the header on")
		default:
			continue
		}
		d.interpreted = d.interpreted || !monitor.IsServerHeader(h.Name)
	}
}

// hear adds the headers to the dictionary that the broker has put into a MESSAGE.
func (d *dialogue) hear(sent, got *wire.Frame) {
	// A broker that damages headers would teach it pieces of drawn texts, so only a plain first message counts.
	if casecontext.SearchOf(d.s.Context()).Words == nil || len(d.judge.book.hands) > 0 || slices.ContainsFunc(d.played, func(m move) bool { return m.Name != "" || m.Headers != nil }) {
		return
	}
	sent = d.s.WithProfile(sent)
	for _, h := range got.Headers {
		_, own := sent.Lookup(h.Name)
		if line := h.Name + ":" + h.Value; !own && casecontext.EvidenceOf(d.s.Context()).Masker().Text(line) == line && !mask.MayBeIssued(h.Name, h.Value) {
			casecontext.SearchOf(d.s.Context()).Words.Hear(h.Name, h.Value)
		}
	}
}

func headerIn(moves []move, match func(header) bool) (header, bool) {
	for _, m := range moves {
		if i := slices.IndexFunc(m.Headers, match); i >= 0 {
			return m.Headers[i], true
		}
	}
	return header{}, false
}

func (h header) isInterpreted() bool { return words.RoleOf(string(h.Name)) == words.Interpreted }

// refusesInterpreted reports whether a failure is only an ERROR for a header that brokers interpret, and notes that. The least session of
// a steady failure has no header that it does not need. A race may have kept one by chance, so it is played without them.
func (x *search) refusesInterpreted(f *failure, steady bool) bool {
	finding := f.Evidence.found[0]
	h, has := headerIn(f.Input, header.isInterpreted)
	if !has || finding.Law != judge.RefusalLaw || finding.Verdict == conformance.Fail {
		return false
	}
	without := changed(f.Input, func(m *move) { m.Headers = slices.DeleteFunc(m.Headers, header.isInterpreted) })
	if control := *f; !steady && control.Count(2*triage.RacyPlays, without, true) > 0 {
		return false
	}
	interpretationsOf(x.t).note(string(h.Name), "it refuses the value "+string(h.Value))
	return true
}
