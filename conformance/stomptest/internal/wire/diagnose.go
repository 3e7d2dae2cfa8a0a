package wire

import (
	"bytes"
	"cmp"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
)

// A suspicion is what was known of a finding when its check failed.
type suspicion struct {
	*anomaly                      // nil: the check's own symptom stands
	script   script               // the case up to then
	excerpt  []conformance.Record // the connections concerned
	own      conformance.Symptom  // what the case said that it would mean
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
	return suspicion{a, l.script(a), l.s.monitor.journal.excerpt(concerned, a.peer.conn), l.s.meaning}
}

// WhyMissed returns why the frame that p last waited for did not come: by the exchange, by the case, or at least by its kind.
func (p *Conn) WhyMissed() conformance.Symptom {
	if p.awaited == nil {
		return p.T.meaning
	}
	vague := Lost
	if e, _ := p.Socket.Ending(); e != conformance.Open || !p.erred.IsZero() {
		vague = endsSession
	} else if p.awaited(NewFrame("RECEIPT")) {
		vague = Fault(conformance.SymptomMissing, "RECEIPT", conformance.Misbehaves, "Sends no RECEIPT")
	}
	return cmp.Or(p.WhyNot(p.awaited), p.T.meaning, vague)
}

// WhyNot returns why no frame that matches has come; zero if the exchange does not tell.
func (p *Conn) WhyNot(match Match) conformance.Symptom {
	l := p.T.ledger()
	return p.T.suspect(l, l.missed(l.peers[p], match))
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
	if len(s.suspicions) == 0 && s.monitor != nil && f != nil {
		s.monitor.conns[0].Ends(s.Timing().Quiet / 6) // what follows tells a changed message from a second copy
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
		if own.Evidence = conformance.Escape([]byte(f.Command)); found != nil && found.class == unrepeatable && found.Base() != own.Base() {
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
	return s.suspect(l, l.malformed(l.arrival(f), func(f fault) bool { return len(laws) == 0 || slices.Contains(laws, f.Law) }))
}

// Unreadable returns the symptom of a connection whose last frame is not whole.
func (p *Conn) Unreadable() conformance.Symptom {
	return p.WhyNot(func(*Frame) bool { return false })
}

// Showing returns symptom, and has reports show it by this connection and those frames of others alone. Without other evidence
// they mark the last frame sent.
func (p *Conn) Showing(symptom conformance.Symptom, frames ...*Frame) conformance.Symptom {
	s := p.T
	if s.monitor == nil || symptom.Headline == "" {
		return symptom
	}
	if symptom.Kind == conformance.SymptomMissing && symptom.Subject == "ERROR" {
		s.Known.unrefused.Store(symptom.Headline, true)
	}
	var last []byte
	excerpt := s.monitor.journal.excerpt(func(e *entry) bool {
		if e.conn != p || e.wrote == nil {
			return e.got != nil && (e.conn == p || slices.Contains(frames, e.got))
		}
		if e.wrote = bytes.TrimSuffix(e.wrote, p.traffic.sync); len(e.wrote) > 0 {
			last, _, _ = bytes.Cut(e.wrote[:min(len(e.wrote), 20)], []byte("\n"))
		}
		return len(e.wrote) > 0
	}, p)
	symptom.Evidence = cmp.Or(symptom.Evidence, conformance.Escape(last))
	if _, known := s.suspicions[symptom]; !known {
		s.suspicions[symptom] = suspicion{excerpt: excerpt}
	}
	return symptom
}

// Showing returns symptom, and has reports show it by that received frame and the one that it answers. It is zero without a headline.
func (s *T) Showing(symptom conformance.Symptom, f *Frame) conformance.Symptom {
	if symptom.Headline == "" {
		return conformance.Symptom{}
	}
	if _, known := s.suspicions[symptom]; !known && s.monitor != nil {
		a := s.ledger().arrival(f)
		concerned := func(e *entry) bool {
			return e.got == f || a != nil && a.of != nil && e.conn == a.of.peer.conn && e.at.Equal(a.of.At)
		}
		s.suspicions[symptom] = suspicion{excerpt: s.monitor.journal.excerpt(concerned)}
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
		if b.Symptom = s.WhatIsWrong(f, name); !slices.Contains(serverHeaders, name) {
			b.Symptom = cmp.Or(b.Symptom, CompareHeader(Header{name, want}, f, s.Version()))
		}
	}
	return s.Expect(f.Get(name) == want, b)
}

// CheckBody is CheckHeader of the body.
func (s *T) CheckBody(f *Frame, law, reason, want string) bool {
	b := conformance.Break{Law: law, Reason: reason, Expected: Quoted(want, 200), Seen: Quoted(string(f.Body), 200)}
	if string(f.Body) != want {
		b.Symptom = cmp.Or(s.WhatIsWrong(f, ""), CompareBody(want, string(f.Body)))
	}
	return s.Expect(string(f.Body) == want, b)
}

// offerExplanation has the runner come back to a case with findings, once they are confirmed.
func (s *T) offerExplanation() {
	ledger := sync.OnceValue(s.ledger)
	s.Explain(func(t *conformance.T, f conformance.Finding) conformance.Explanation {
		l, x := ledger(), s.suspicions[f.Symptom]
		if f.Kind == conformance.SymptomCrash {
			return l.explainCrash(NewT(t), f)
		}
		// A difference that was seen in a frame stands for itself. What a case concludes may not.
		seen := x.anomaly == nil && x.excerpt != nil || x.anomaly != nil && (x.class == wrongBody || x.class == wrongHeader || x.class == unrepeatable || x.class == malformed)
		if a := l.disruption(); a != nil && !seen && !f.InvalidInput {
			a.basic = true
			x = l.suspicion(a)
		}
		for i := 0; i < len(l.arrivals) && f.Headline == "" && x.anomaly == nil; i++ {
			if a := l.judge(l.arrivals[i], ""); a != nil {
				x = l.suspicion(a) // the check saw a sound frame, and one before it was not
			}
		}
		if f.Kind == conformance.SymptomMissing && f.Subject == "ERROR" && s.Known.neverErrs() {
			f.Headline = "Ignores invalid frames: it never sends an ERROR"
		}
		if f.Kind == conformance.SymptomCloses && f.Subject == "ERROR" && !s.Known.errs.Load() {
			f.Cause = NoErrorAtAll.Cause
		}
		if x.anomaly == nil {
			return conformance.Explanation{Symptom: f.Symptom, Exchange: x.excerpt}
		}
		return x.explain(NewT(t), f.Law)
	})
}

// diagnoses are those that a run has made of one symptom, so that hundreds of findings of one fault take one minimisation.
type diagnoses struct {
	sync.Mutex
	found    []*diagnosis
	failures int
}

// maxFailures is how often a run tries to repeat a symptom that does not come again outside its case.
const maxFailures = 4

func (x suspicion) explain(s *T, law string) conformance.Explanation {
	fallback := conformance.Explanation{Symptom: x.Symptom, Exchange: x.excerpt}
	if x.class == undelivered && x.own.Kind == conformance.SymptomMissing {
		fallback.Symptom = x.own
	}
	if x.basic {
		fallback.Law = x.law
	}
	if x.class == wrongBody {
		fallback.Symptom = x.After(Twice) // a second copy of one message can look like a changed next one
	}
	if x.script == nil {
		return fallback
	}
	stored, _ := s.Known.found.LoadOrStore([3]string{x.Headline, x.Cause, s.Version()}, &diagnoses{})
	known := stored.(*diagnoses)
	known.Lock()
	defer known.Unlock()
	m := newMinimiser(s, x)
	d := m.recognise(known.found)
	if d == nil && known.failures < maxFailures {
		if d = m.minimise(); d == nil {
			known.failures++
		} else {
			known.found = append(known.found, d)
		}
	}
	if d == nil {
		if fallback.Symptom == x.Symptom && x.class == refusal {
			fallback.Symptom = x.For("in some sessions")
		}
		// How bytes fall into packets is chance, so that a fault of that kind may not come again.
		for _, n := range append([]need{splitNeed}, spellingNeeds...) {
			if m.script = x.script.clone().tidy(); m.edited(n.remove) != nil {
				fallback.Symptom = fallback.Symptom.After(conformance.Symptom{Cause: "needs " + n.family})
			}
		}
		return fallback
	}
	e := conformance.Explanation{Symptom: d.symptom(), Exchange: d.exchange}
	if !d.breaks(law) {
		e.Law = d.home(s.Version())
	} else if x.own.Kind == e.Symptom.Kind && x.own.Subject == e.Symptom.Subject && len(d.needs) > 0 && !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session }) {
		e.Symptom.Headline, e.Symptom.When = x.own.Headline, "" // the case has better words for a sequence of frames
	}
	return e
}

// A diagnosis is an anomaly as the least exchange shows it, with what it needs.
type diagnosis struct {
	*anomaly
	needs    []need
	exchange []conformance.Record
}

func (d *diagnosis) symptom() conformance.Symptom {
	s := d.Symptom
	var clauses, families []string
	spelling := false
	for _, n := range d.needs {
		if spelling = spelling || n.spelling; n.spelling || !d.named {
			clauses, families = append(clauses, n.when), append(families, n.family)
		}
	}
	if d.class == wrongBody && slices.ContainsFunc(d.needs, func(n need) bool { return n.family == "several messages" }) {
		s = s.After(Twice)
	}
	if s.Always = len(d.needs) == 0; len(clauses) == 0 {
		return s
	}
	slices.Sort(families)
	families = slices.Compact(families)
	// The same bytes may be refused in one case and ignored in the next, so they name the cause. A sequence of frames does not.
	plain := cmp.Or(s.Cause, s.Base())
	s.Cause = "needs " + strings.Join(families, ", ")
	if !slices.ContainsFunc(d.needs, func(n need) bool { return !n.session && !n.weak }) {
		s.Cause = plain + " " + s.Cause
	}
	if d.class == malformed && !spelling {
		s.Cause = plain
	}
	s.ExplainedBy = strings.TrimPrefix(s.ExplainedBy+"\nneeds "+strings.Join(families, "\nneeds "), "\n")
	for _, family := range families {
		if s = s.After(NotCarriedOut(family)...); d.class == refusal && (family == "ACK" || family == "NACK") {
			s = s.After(IndividualIsCumulative, AckCoversMore, AckCrosses, NackCoversMore) // the message was settled already
		}
	}
	s.When = ""
	return s.For("when " + strings.Join(clauses, " and "))
}

// breaks reports whether the least exchange still has what a law is about.
func (d *diagnosis) breaks(law string) bool {
	about := func(prefix string) bool { return strings.HasPrefix(law, "STOMP-"+prefix) }
	return law == d.law || law == RefusalLaw || d.class == refusal && slices.ContainsFunc(commandLaws[d.step.Command], about) ||
		d.class == malformed && d.named || slices.ContainsFunc(d.needs, func(n need) bool { return slices.ContainsFunc(n.laws, about) })
}

// home returns the law of what the failure needs, or else that of its symptom.
func (d *diagnosis) home(version string) string {
	for _, n := range d.needs {
		if !n.session && len(n.laws) > 0 && (version != "1.0" || !n.since11) {
			return "STOMP-" + n.laws[0]
		}
	}
	if version == "1.0" && d.law == "STOMP-SEND-003" {
		return "STOMP-SEND-004"
	}
	return d.law
}
