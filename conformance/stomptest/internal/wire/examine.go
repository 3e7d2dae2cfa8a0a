package wire

import (
	"bytes"
	"cmp"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// A suspicion is what was known of a finding when its check failed.
type suspicion struct {
	*anomaly                      // nil: the check's own symptom stands
	played   *scenario.Scenario   // the case up to then; nil: no experiment can repeat it
	excerpt  []conformance.Record // the connections concerned
	own      conformance.Symptom  // what the case said that it would mean
	on       *Conn                // that has shown it; nil: unknown
}

// Means says what a failure of the following checks means, unless the exchange shows a more basic fault.
func (s *T) Means(symptom conformance.Symptom) *T {
	s.meaning = symptom
	s.OnFailure(symptom)
	return s
}

// suspect keeps an anomaly for the experiments that follow a confirmed verdict, and returns its symptom.
func (s *T) suspect(l *ledger, a *anomaly) conformance.Symptom {
	if a == nil {
		return conformance.Symptom{}
	}
	if _, known := s.suspicions[a.Symptom]; !known {
		s.suspicions[a.Symptom] = l.suspicion(a)
	}
	return a.Symptom
}

func (l *ledger) suspicion(a *anomaly) suspicion {
	concerned := func(e *entry) bool { return e.conn == a.peer.conn || a.step != nil && e.conn == a.step.peer.conn }
	return suspicion{a, l.leadingTo(a), l.s.recorder.journal.excerpt(concerned, a.peer.conn), l.s.meaning, a.peer.conn}
}

// WhyMissed returns why the frame that p last waited for did not come: by the exchange, by the case, or at least by its kind.
func (p *Conn) WhyMissed() conformance.Symptom {
	if p.awaited == nil {
		return p.T.meaning
	}
	vague := monitor.Lost
	if e, _ := p.Socket.Ending(); e != conformance.Open || !p.erred.IsZero() {
		vague = monitor.EndsSession
	} else if p.awaited(NewFrame("RECEIPT")) {
		vague = monitor.Fault(conformance.SymptomMissing, "RECEIPT", conformance.Misbehaves, "Sends no RECEIPT")
	}
	return cmp.Or(p.WhyNot(p.awaited), p.T.meaning, vague)
}

// WhyNot returns why no frame that matches has come; zero if the exchange does not tell.
func (p *Conn) WhyNot(match Match) conformance.Symptom {
	l := p.T.ledger()
	return p.T.suspect(l, l.missed(l.peers[p], func(f *Frame) bool { return match(p.T.varying.incoming(f)) }))
}

// WhyRefused returns the symptom of a session that was refused although its frames were valid; zero if it was not.
func (p *Conn) WhyRefused() conformance.Symptom {
	l := p.T.ledger()
	if l.peers[p] == nil {
		return conformance.Symptom{}
	}
	return p.T.suspect(l, l.refusal(l.peers[p]))
}

// WhatIsWrong returns what is wrong with a received frame, or with its header of that name; zero if the exchange does not tell.
func (s *T) WhatIsWrong(f *Frame, header string) conformance.Symptom {
	if len(s.suspicions) == 0 && s.recorder != nil && f != nil {
		s.recorder.conns[0].Ends(s.Timing().Quiet / 6) // what follows tells a changed message from a second copy
	}
	l := s.ledger()
	return s.suspect(l, l.judge(l.arrival(f), header))
}

// Unexpected returns the symptom of a frame that should not have come. Where it is the message that was sent, the case knows best why.
func (s *T) Unexpected(f *Frame) conformance.Symptom {
	l := s.ledger()
	a := l.arrival(f)
	found := l.judge(a, "")
	if f.Command == "ERROR" && a != nil {
		found = l.refusal(a.peer)
	}
	if own := s.meaning; own.Headline != "" && (found == nil || found.class == unrepeatable || found.class == wrongBody) {
		own.Evidence = conformance.Escape([]byte(f.Command))
		if found != nil && found.class == unrepeatable && found.Base() != own.Base() {
			return own.After(found.Symptom)
		}
		return own
	}
	return s.suspect(l, found)
}

// Malformed returns the symptom of a received frame's fault under one of those laws.
func (s *T) Malformed(f *Frame, laws ...string) conformance.Symptom {
	l := s.ledger()
	if l.arrival(f) == nil {
		return conformance.Symptom{}
	}
	return s.suspect(l, l.malformed(l.arrival(f), func(f codec.Fault) bool { return len(laws) == 0 || slices.Contains(laws, f.Law) }))
}

// Unreadable returns the symptom of a connection whose last frame is not whole.
func (p *Conn) Unreadable() conformance.Symptom {
	return p.WhyNot(func(*Frame) bool { return false })
}

// Showing returns symptom, and has reports show it by this connection and those frames of others alone. Without other evidence
// they mark the last frame sent.
func (p *Conn) Showing(symptom conformance.Symptom, frames ...*Frame) conformance.Symptom {
	s := p.T
	if s.recorder == nil || symptom.Headline == "" {
		return symptom
	}
	if symptom.Kind == conformance.SymptomMissing && symptom.Subject == "ERROR" {
		s.Known.unrefused.LoadOrStore(symptom.Headline, true)
	}
	var last []byte
	excerpt := s.recorder.journal.excerpt(func(e *entry) bool {
		if e.conn != p || e.wrote == nil {
			return e.got != nil && (e.conn == p || slices.Contains(frames, e.got))
		}
		e.wrote = bytes.TrimSuffix(e.wrote, p.traffic.sync)
		if len(e.wrote) > 0 {
			last, _, _ = bytes.Cut(e.wrote[:min(len(e.wrote), 20)], []byte("\n"))
		}
		return len(e.wrote) > 0
	}, p)
	symptom.Evidence = cmp.Or(symptom.Evidence, conformance.Escape(last))
	if _, known := s.suspicions[symptom]; !known {
		s.suspicions[symptom] = suspicion{excerpt: excerpt, on: p}
	}
	return symptom
}

// Showing returns symptom, and has reports show it by that received frame and the one that it answers. It is zero without a headline.
func (s *T) Showing(symptom conformance.Symptom, f *Frame) conformance.Symptom {
	if symptom.Headline == "" {
		return conformance.Symptom{}
	}
	if _, known := s.suspicions[symptom]; !known && s.recorder != nil {
		a := s.ledger().arrival(f)
		concerned := func(e *entry) bool {
			return e.got == f || a != nil && a.of != nil && e.conn == a.of.peer.conn && e.at.Equal(a.of.At)
		}
		x := suspicion{excerpt: s.recorder.journal.excerpt(concerned)}
		if a != nil {
			x.on = a.peer.conn
		}
		s.suspicions[symptom] = x
	}
	return symptom
}

// CheckFrame is Check of a received frame, or of its header of that name.
func (s *T) CheckFrame(f *Frame, header string, ok bool, law, reason, expected, seen string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: expected, Seen: seen}
	if !ok {
		b.Symptom = s.WhatIsWrong(f, header)
	}
	return s.Expect(ok, b)
}

// CheckHeader breaks law unless a received frame's header has that value; the case goes on.
func (s *T) CheckHeader(f *Frame, law, reason, name, want string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: Quoted(want, 200), Seen: Quoted(f.Get(name), 200)}
	if f.Get(name) != want {
		b.Symptom = s.WrongHeader(f, name, want)
	}
	return s.Expect(f.Get(name) == want, b)
}

// WrongHeader returns the symptom of a received header that does not have that value.
func (s *T) WrongHeader(f *Frame, name, want string) conformance.Symptom {
	if slices.Contains(serverHeaders, name) {
		return s.WhatIsWrong(f, name)
	}
	return cmp.Or(s.WhatIsWrong(f, name), monitor.CompareHeader(Header{Name: name, Value: want}, f, s.Version()))
}

// CheckBody is CheckHeader of the body.
func (s *T) CheckBody(f *Frame, law, reason, want string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: Quoted(want, 200), Seen: Quoted(string(f.Body), 200)}
	if string(f.Body) != want {
		b.Symptom = cmp.Or(s.WhatIsWrong(f, ""), monitor.CompareBody(want, string(f.Body)))
	}
	return s.Expect(string(f.Body) == want, b)
}
