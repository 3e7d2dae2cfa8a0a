package check

import (
	"cmp"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A Refusal is a finding under [judge.RefusalLaw].
type Refusal struct {
	conformance.Break
	Loose bool // lax, and not fail
	conn  *Conn
}

// TakeRefusal returns the refusal of a connection that has sent only valid frames, nil if none was read. The caller reports it.
func (p *Conn) TakeRefusal() *Refusal {
	seen := p.Conn.TakeRefusal()
	if seen == nil {
		return nil
	}
	if seen.Reply.Error != nil {
		mayBeFull(p.T.Context()).Store(true)
	}
	b, loose := judge.Refused(seen)
	return &Refusal{b, loose, p}
}

// Why returns the symptom of the refusal.
func (r *Refusal) Why() conformance.Symptom { return cmp.Or(r.conn.WhyRefused(), monitor.EndsSession) }

// Report records the refusal.
func (r *Refusal) Report(s *T) {
	r.Symptom = r.Why()
	if r.Loose {
		s.Tolerated(r.Break)
		return
	}
	s.Broken(r.Break)
}

// StopIfDeclined ends the case if the target has turned a frame down in a way that is only lax, and so has shown nothing about a law.
func (p *Conn) StopIfDeclined(law string) {
	if r := p.TakeRefusal(); r != nil && r.Loose {
		r.Report(p.T)
		p.T.Untested(law)
		p.T.Stop()
	}
}

// reportRefusals reports the worst refusal, unless the case is as bad already: it has then probably found the same.
func reportRefusals(s *T) {
	var worst *Refusal
	for _, p := range s.Conns() {
		p.ReadOn()
		if found := s.With(p).TakeRefusal(); found != nil && (worst == nil || worst.Loose && !found.Loose) {
			worst = found
		}
	}
	if v := s.Verdict(); worst != nil && v != conformance.Fail && (v != conformance.Lax || !worst.Loose) {
		worst.Report(s)
	}
}
