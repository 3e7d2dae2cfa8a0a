package wire

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
	"github.com/assay/assay/spec"
)

// Invariants are the laws that are checked in whatever a broker sends.
var Invariants = append(monitor.Laws(conformance.ServerSide), RefusalLaw)

// unconditional are the reasons of findings that every case reports.
var unconditional = []string{monitor.ReceiptOnce, monitor.UniqueMessageID, monitor.BehindFatalError, monitor.TextIsUTF8}

// found keeps the first finding of each kind.
func (r *recorder) found(f monitor.Finding) {
	alike := func(o monitor.Finding) bool {
		return o.Law == f.Law && o.Reason == f.Reason && o.Symptom.Headline == f.Symptom.Headline
	}
	if f.Side == conformance.ServerSide && !slices.ContainsFunc(r.findings, alike) {
		r.findings = append(r.findings, f)
	}
}

// notePlainFaults keeps what the monitor has found in the frames of a plain delivery, which the crossed cases will show again.
func (r *recorder) notePlainFaults() {
	for _, f := range r.findings {
		if f.Frame != nil && fromServer(f.Frame) && f.Frame.Command != "ERROR" {
			r.s.Known.plainFaults = append(r.s.Known.plainFaults, f.Symptom.Headline)
		}
	}
}

// report adds what the case has not said itself.
func (r *recorder) report() {
	s := r.s
	defer r.reportRefusals()
	s.Known.leave(r.undrawn)
	now := time.Now()
	r.takeIn()
	r.judgeSilence(now)
	r.monitor.Finish()
	r.findInvalidText()
	findings := slices.DeleteFunc(r.findings, func(f monitor.Finding) bool { return s.Found(f.Law) || !r.concerns(f) })
	for _, f := range findings {
		f.Symptom = r.symptomOf(f)
		if f.Loose {
			s.Tolerated(f.Break)
		} else {
			s.Broken(f.Break)
		}
	}
}

// judgeSilence holds the broker to its heart-beats on every connection that the case has left open. Under heavy traffic the case may
// not have read all that the broker wrote.
func (r *recorder) judgeSilence(now time.Time) {
	if r.heavy || r.s.Verdict() != conformance.Pass || r.s.Context().Err() != nil {
		return
	}
	for _, p := range r.conns {
		p.judgeSilence(now)
	}
}

func (p *Conn) judgeSilence(now time.Time) {
	if ending, _ := p.Socket.Ending(); ending == conformance.Open && p.traffic != nil && len(p.Inbox) < maxInbox {
		p.traffic.monitored.JudgeSilence(conformance.ServerSide, now)
	}
}

// MissedBeats returns what the monitor finds about the broker's present silence, for a case that can name its condition.
func (p *Conn) MissedBeats() []monitor.Finding {
	now := time.Now()
	p.TakeIn()
	before := len(p.traffic.findings)
	p.judgeSilence(now)
	return p.traffic.findings[before:]
}

func (r *recorder) findInvalidText() {
	for _, p := range r.conns {
		if text := p.Socket.InvalidText(); text != nil {
			f := monitor.Finding{Compared: true}
			f.Side, f.Break = conformance.ServerSide, conformance.Break{
				Law: "STOMP-WS-002", Reason: monitor.TextIsUTF8, Expected: "a binary message", Symptom: monitor.InvalidText, Monitored: true,
				Seen: "a text message with invalid UTF-8: " + Quoted(string(text[max(0, len(text)-60):]), 60),
			}
			r.found(f)
		}
	}
}

// concerns reports whether the case is to report a finding. One that is about something else reports only a certain fail, and not
// one that even the probe has shown: that would fail every case, and say nothing of any.
func (r *recorder) concerns(f monitor.Finding) bool {
	s := r.s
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
	return casecontext.EvidenceOf(s.Context()).Level(f.Law) == spec.Must && !f.Loose && !slices.Contains(s.Known.plainFaults, f.Symptom.Headline)
}

// symptomOf prefers the ledger's reading of the frame, which experiments can then refine as they do a case's own findings.
func (r *recorder) symptomOf(f monitor.Finding) conformance.Symptom {
	s := r.s
	var symptom conformance.Symptom
	switch got := r.received(f); {
	case got == nil || f.Compared:
	case f.Reason == monitor.UniqueMessageID:
		return r.sameIDSymptom(got, f.Symptom)
	case len(got.Faults) > 0 && f.Header == "" || !fromServer(got):
		symptom = s.Malformed(got, filedUnder(got, f)...)
	case f.Header != "" || f.Law == "STOMP-SEND-004" || f.Law == "STOMP-RECEIPT-001":
		symptom = s.WhatIsWrong(got, f.Header)
	}
	if symptom == (conformance.Symptom{}) && f.Exchange != nil {
		x := suspicion{excerpt: f.Exchange}
		if i := slices.IndexFunc(r.conns, func(p *Conn) bool { return p.traffic != nil && p.traffic.monitored == f.On }); i >= 0 {
			x.on = r.conns[i]
		}
		s.suspicions[f.Symptom] = x
	}
	return cmp.Or(symptom, f.Symptom)
}

// filedUnder returns the law under which the reader has filed the fault of a finding, if the finding is about one.
func filedUnder(got *Frame, f monitor.Finding) []string {
	for _, fault := range got.Faults {
		if fault.OfLength() && f.Law == "STOMP-BODY-008" || !fault.OfLength() && monitor.Malformed(fault, f.Version).Headline == f.Symptom.Headline {
			return []string{fault.Law}
		}
	}
	return []string{f.Law}
}

// received returns the journal's copy of the frame that shows a finding; nil if it has none.
func (r *recorder) received(f monitor.Finding) *codec.Frame {
	for _, e := range r.journal.entries {
		if f.Frame != nil && e.got != nil && e.conn.traffic.monitored == f.On && e.got.Number == f.Frame.Number && e.got.Head == f.Frame.Head {
			return e.got
		}
	}
	return nil
}

// sameIDSymptom tells a message-id that a sender chose from one of the target's own.
func (r *recorder) sameIDSymptom(f *Frame, plain conformance.Symptom) conformance.Symptom {
	if a := r.s.ledger().arrival(f); a != nil && a.of != nil && a.of.Get("message-id") != "" {
		chosen := monitor.Fault(conformance.SymptomChanged, "message-id", conformance.Misbehaves, "Lets a sender set the message-id, so that ids repeat")
		return monitor.At("message-id:", chosen.After(plain))
	}
	return plain
}

// reportRefusals reports the worst refusal, unless the case is as bad already: it has then probably found the same.
func (r *recorder) reportRefusals() {
	var worst *Refusal
	for _, p := range r.conns {
		p.awaitRefusal()
		if found := p.TakeRefusal(); found != nil && (worst == nil || worst.Loose && !found.Loose) {
			worst = found
		}
	}
	if v := r.s.Verdict(); worst != nil && v != conformance.Fail && (v != conformance.Lax || !worst.Loose) {
		worst.Report(r.s)
	}
}
