package check

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/spec"
)

// unconditional are the reasons of findings that every case reports.
var unconditional = []string{monitor.ReceiptOnce, monitor.UniqueMessageID, monitor.BehindFatalError, monitor.TextIsUTF8}

// Sightings returns how many kinds of finding the monitor has for the case so far.
func (s *T) Sightings() int { return len(s.watch.Findings) }

// reportMonitored adds what the case has not said itself.
func reportMonitored(s *T) {
	defer noteUnexplained(s)
	defer reportRefusals(s)
	s.LeaveUndrawn()
	now := time.Now()
	s.TakeIn()
	// Under heavy traffic the case may not have read all that the broker wrote.
	if !s.Heavy() && s.Verdict() == conformance.Pass && s.Context().Err() == nil {
		for _, p := range s.Conns() {
			s.With(p).judgeSilence(now)
		}
	}
	s.watch.Finish()
	for _, p := range s.Conns() {
		if text := p.Socket.InvalidText(); text != nil {
			s.watch.InvalidText(text)
		}
	}
	findings := slices.DeleteFunc(s.watch.Findings, func(f monitor.Finding) bool { return s.Found(f.Law) || !concerns(s, f) })
	for _, f := range findings {
		f.Symptom = symptomOf(s, f)
		if f.Loose {
			s.Tolerated(f.Break)
		} else {
			s.Broken(f.Break)
		}
	}
}

// judgeSilence holds the broker to its heart-beats, if the connection is open.
func (p *Conn) judgeSilence(now time.Time) []monitor.Finding {
	if ending, _ := p.Socket.Ending(); ending != conformance.Open || p.InboxIsFull() {
		return nil
	}
	return p.T.watch.JudgeSilence(p.ID, now)
}

// MissedBeats returns what the monitor finds about the broker's present silence, for a case that can name its condition.
func (p *Conn) MissedBeats() []monitor.Finding {
	now := time.Now()
	p.TakeIn()
	return p.judgeSilence(now)
}

// concerns reports whether the case is to report a finding. One that is about something else reports only a certain fail, and not
// one that even the probe has shown: that would fail every case, and say nothing of any.
func concerns(s *T, f monitor.Finding) bool {
	running := casecontext.CaseOf(s.Context())
	switch {
	case slices.Contains(unconditional, f.Reason):
		return true
	case s.Verdict() == conformance.Fail && !running.Monitored:
		return false // the same fault has probably led to both, and the case has the better words for it
	case f.Racy:
		return false // the cases about these laws try often enough
	case running.Monitored || slices.Contains(running.Laws, f.Law):
		return true
	}
	return casecontext.EvidenceOf(s.Context()).Level(f.Law) == spec.Must && !f.Loose && !slices.Contains(s.Known.PlainFaults, f.Symptom.Headline)
}

// symptomOf prefers the ledger's reading of the frame, which experiments can then refine as they do a case's own findings.
func symptomOf(s *T, f monitor.Finding) conformance.Symptom {
	var symptom conformance.Symptom
	switch got := s.watch.FrameOf(f, s.Record()); {
	case got == nil || f.Compared:
	case f.Reason == monitor.UniqueMessageID:
		return s.ledger().SameID(got, f.Symptom)
	case len(got.Faults) > 0 && f.Header == "" || !codec.FromServer(got):
		symptom = s.Malformed(got, judge.FiledUnder(got, f)...)
	case f.Header != "" || f.Law == "STOMP-SEND-004" || f.Law == "STOMP-RECEIPT-001":
		symptom = s.WhatIsWrong(got, f.Header)
	}
	if symptom == (conformance.Symptom{}) && f.Exchange != nil {
		s.suspicions[f.Symptom] = judge.Suspicion{Excerpt: f.Exchange, On: s.watch.ConnOf(f)}
	}
	return cmp.Or(symptom, f.Symptom)
}
