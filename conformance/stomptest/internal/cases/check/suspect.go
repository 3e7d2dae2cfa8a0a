package check

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// Means says what a failure of the following checks means, unless the exchange shows a more basic fault.
func (s *T) Means(symptom conformance.Symptom) *T {
	s.meaning = symptom
	s.OnFailure(symptom)
	return s
}

// suspect keeps an anomaly for the experiments that follow a confirmed verdict, and returns its symptom.
func (s *T) suspect(l *judge.Ledger, a *judge.Anomaly) conformance.Symptom {
	if a == nil {
		return conformance.Symptom{}
	}
	if _, known := s.suspicions[a.Symptom]; !known {
		s.suspicions[a.Symptom] = l.Suspicion(a, s.meaning)
	}
	return a.Symptom
}

// WhyMissed returns why the frame that p last waited for did not come: by the exchange, by the case, or at least by its kind.
func (p *Conn) WhyMissed() conformance.Symptom {
	if p.Awaited == nil {
		return p.T.meaning
	}
	vague := monitor.Lost
	if e, _ := p.Socket.Ending(); e != conformance.Open || !p.Erred.IsZero() {
		vague = monitor.EndsSession
	} else if p.Awaited(wire.NewFrame("RECEIPT")) {
		vague = monitor.Fault(conformance.SymptomMissing, "RECEIPT", conformance.Misbehaves, "Sends no RECEIPT")
	}
	return cmp.Or(p.WhyNot(p.Awaited), p.T.meaning, vague)
}

// WhyNot returns why no frame that matches has come; zero if the exchange does not tell.
func (p *Conn) WhyNot(match wire.Match) conformance.Symptom {
	l := p.T.ledger()
	return p.T.suspect(l, l.Missed(l.Peers[p.ID], func(f *wire.Frame) bool { return match(p.T.AsTheCaseSees(f)) }))
}

// WhyRefused returns the symptom of a session that was refused although its frames were valid; zero if it was not.
func (p *Conn) WhyRefused() conformance.Symptom {
	l := p.T.ledger()
	if l.Peers[p.ID] == nil {
		return conformance.Symptom{}
	}
	return p.T.suspect(l, l.Refusal(l.Peers[p.ID]))
}

// WhatIsWrong returns what is wrong with a received frame, or with its header of that name; zero if the exchange does not tell.
func (s *T) WhatIsWrong(f *wire.Frame, header string) conformance.Symptom {
	if len(s.suspicions) == 0 && s.watch != nil && f != nil {
		s.Conns()[0].Ends(s.Timing().Quiet / 6) // what follows tells a changed message from a second copy
	}
	l := s.ledger()
	return s.suspect(l, l.Judge(l.Arrival(s.AsRecorded(f)), header))
}

// Unexpected returns the symptom of a frame that should not have come. Where it is the message that was sent, the case knows best why.
func (s *T) Unexpected(f *wire.Frame) conformance.Symptom {
	l := s.ledger()
	a := l.Arrival(s.AsRecorded(f))
	found := l.Judge(a, "")
	if f.Command == "ERROR" && a != nil {
		found = l.Refusal(a.Peer)
	}
	if own := s.meaning; own.Headline != "" && (found == nil || found.Class == judge.Unrepeatable || found.Class == judge.WrongBody) {
		own.Evidence = conformance.Escape([]byte(f.Command))
		if found != nil && found.Class == judge.Unrepeatable && found.Base() != own.Base() {
			return own.After(found.Symptom)
		}
		return own
	}
	return s.suspect(l, found)
}

// Malformed returns the symptom of a received frame's fault under one of those laws.
func (s *T) Malformed(f *wire.Frame, laws ...string) conformance.Symptom {
	l := s.ledger()
	if l.Arrival(s.AsRecorded(f)) == nil {
		return conformance.Symptom{}
	}
	return s.suspect(l, l.Malformed(l.Arrival(s.AsRecorded(f)), func(f codec.Fault) bool { return len(laws) == 0 || slices.Contains(laws, f.Law) }))
}

// Unreadable returns the symptom of a connection whose last frame is not whole.
func (p *Conn) Unreadable() conformance.Symptom {
	return p.WhyNot(func(*wire.Frame) bool { return false })
}

// Showing returns symptom, and has reports show it by this connection and those frames of others alone. Without other evidence
// they mark the last frame sent.
func (p *Conn) Showing(symptom conformance.Symptom, frames ...*wire.Frame) conformance.Symptom {
	s := p.T
	if s.watch == nil || symptom.Headline == "" {
		return symptom
	}
	if symptom.Kind == conformance.SymptomMissing && symptom.Subject == "ERROR" {
		casecontext.Shared[unrefused](s.Context(), unrefusedKey{}).LoadOrStore(symptom.Headline, true)
	}
	var last []byte
	taken := s.Record()
	excerpt := taken.Excerpt(func(e *record.Entry) bool {
		if e.Conn != p.ID || e.Wrote == nil {
			return e.Got != nil && (e.Conn == p.ID || slices.Contains(frames, e.Got))
		}
		e.Wrote = bytes.TrimSuffix(e.Wrote, taken.Conn(p.ID).Sync)
		if len(e.Wrote) > 0 {
			last, _, _ = bytes.Cut(e.Wrote[:min(len(e.Wrote), 20)], []byte("\n"))
		}
		return len(e.Wrote) > 0
	}, p.ID)
	symptom.Evidence = cmp.Or(symptom.Evidence, conformance.Escape(last))
	if _, known := s.suspicions[symptom]; !known {
		s.suspicions[symptom] = judge.Suspicion{Excerpt: excerpt, On: p.ID}
	}
	return symptom
}

// Showing returns symptom, and has reports show it by that received frame and the one that it answers. It is zero without a headline.
func (s *T) Showing(symptom conformance.Symptom, f *wire.Frame) conformance.Symptom {
	if symptom.Headline == "" {
		return conformance.Symptom{}
	}
	if _, known := s.suspicions[symptom]; !known && s.watch != nil {
		a := s.ledger().Arrival(s.AsRecorded(f))
		concerned := func(e *record.Entry) bool {
			return e.Got == f || a != nil && a.Of != nil && e.Conn == a.Of.Peer.Conn.ID && e.At.Equal(a.Of.At)
		}
		x := judge.Suspicion{Excerpt: s.Record().Excerpt(concerned)}
		if a != nil {
			x.On = a.Peer.Conn.ID
		}
		s.suspicions[symptom] = x
	}
	return symptom
}

// ledger reads the record, after taking in what has arrived.
func (s *T) ledger() *judge.Ledger {
	s.TakeIn()
	return judge.Read(s.Record(), s.Broker, s.Generated)
}

// unrefused holds the headlines of the invalid frames that have got no ERROR in a run.
type unrefused struct{ syncmap.Map }

type unrefusedKey struct{}

// NeverErrs reports whether several kinds of invalid frame have gone without an ERROR in the run, and no frame has had one.
func NeverErrs(s *wire.Client) bool {
	return casecontext.Shared[unrefused](s.Context(), unrefusedKey{}).Len() >= 3 && !s.HasSeenError()
}
