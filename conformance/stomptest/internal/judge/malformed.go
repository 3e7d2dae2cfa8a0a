package judge

import (
	"bytes"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// unreadable returns the anomaly of a connection on which a frame was not where it should be, so that later ones may be lost too.
func (l *Ledger) unreadable(p *Peer) *Anomaly {
	if a := uncountedNUL(p); a != nil {
		return a
	}
	for _, a := range p.got {
		if !codec.FromServer(a.Frame) || slices.ContainsFunc(a.Faults, codec.Fault.OfLength) {
			return l.Malformed(a, codec.Fault.OfLength)
		}
	}
	if p.Conn.Unfinished == nil {
		return nil
	}
	a := &Anomaly{Class: Malformed, Peer: p}
	a.Symptom, a.Law = monitor.Unfinished(p.Conn.Unfinished)
	return a
}

// BrokenFraming returns the faults of the exchange after which any message may seem lost or changed.
func (l *Ledger) BrokenFraming() (faults []conformance.Symptom) {
	for _, conn := range l.Record.Conns {
		if p := l.Peers[conn.ID]; p != nil {
			if a := l.unreadable(p); a != nil {
				faults = append(faults, a.Symptom)
			}
		}
	}
	return faults
}

// uncountedNUL returns the anomaly of a MESSAGE that ends early for want of content-length, and whose rest is read as another frame.
func uncountedNUL(p *Peer) *Anomaly {
	for i, a := range p.got {
		_, counted := a.Lookup("content-length")
		if counted || a.Command != "MESSAGE" || a.Of == nil || !slices.Contains(a.Of.Body, 0) {
			continue
		}
		if i+1 < len(p.got) && !codec.FromServer(p.got[i+1].Frame) || i+1 == len(p.got) && p.Conn.Unfinished != nil {
			found := &Anomaly{Symptom: monitor.UncountedNUL, Law: "STOMP-BODY-006", Step: a.Of, Peer: p, Basic: true}
			if p.Conn.Version == "1.0" {
				found.Law = "STOMP-SEND-004"
			}
			return found
		}
	}
	return nil
}

// Malformed returns the anomaly of a frame's first fault that match accepts, or of its unknown command.
func (l *Ledger) Malformed(a *Arrival, match func(codec.Fault) bool) *Anomaly {
	found := &Anomaly{Class: Malformed, Step: a.Of, Peer: a.Peer, Named: true}
	i := slices.IndexFunc(a.Faults, match)
	if i < 0 {
		if codec.FromServer(a.Frame) {
			return nil
		}
		if before := uncountedNUL(a.Peer); before != nil {
			return before
		}
		found.Symptom, found.Law = monitor.UnknownCommand, "STOMP-FRAME-004"
		found.Evidence = conformance.Escape([]byte(a.Command))
		return found
	}
	f := a.Faults[i]
	if f.OfLength() {
		return badLength(a, found)
	}
	found.Symptom, found.Law = monitor.Malformed(f, a.Peer.Conn.Version), f.Law
	found.Evidence = conformance.EscapeMax([]byte(f.Line), codec.MaxKeptRaw)
	return found
}

// badLength completes the anomaly of a frame whose content-length is wrong, which may follow from another fault.
func badLength(a *Arrival, found *Anomaly) *Anomaly {
	found.Symptom, found.Law, found.Named = monitor.BadLength(a.Get("content-length"), len(a.Body)), "STOMP-BODY-008", false
	switch {
	case a.Of == nil:
	case slices.ContainsFunc(a.Of.Headers, func(h codec.Header) bool {
		return strings.Contains(h.Value, "\n\n") && bytes.Contains(a.Raw, []byte(h.Value))
	}):
		found.Symptom, found.Law, found.Named = monitor.Unescaped("LF"), "STOMP-SEND-003", true // the headers ended early
	case a.Command != "MESSAGE":
	case monitor.CompareBody(string(a.Of.Body), string(a.Body)).Kind == conformance.SymptomRecoded:
		// The length is that of the body before it was changed.
		found.Symptom, found.Law, found.Class, found.Named = monitor.CompareBody(string(a.Of.Body), string(a.Body)), "STOMP-SEND-004", WrongBody, true
		found.Evidence = BodyLine(a.Body)
	case bytes.Contains(a.Raw, a.Of.Body[:min(len(a.Of.Body), len(a.Body))]):
		found.Symptom = monitor.BadLength(a.Get("content-length"), len(a.Of.Body))
	}
	return found
}

// FiledUnder returns the law under which the reader has filed the fault of a monitor's finding, if the finding is about one.
func FiledUnder(got *codec.Frame, f monitor.Finding) []string {
	for _, fault := range got.Faults {
		if fault.OfLength() && f.Law == "STOMP-BODY-008" || !fault.OfLength() && monitor.Malformed(fault, f.Version).Headline == f.Symptom.Headline {
			return []string{fault.Law}
		}
	}
	return []string{f.Law}
}
