package wire

import (
	"bytes"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// unreadable returns the anomaly of a connection on which a frame was not where it should be, so that later ones may be lost too.
func (l *ledger) unreadable(p *peer) *anomaly {
	if a := uncountedNUL(p); a != nil {
		return a
	}
	for _, a := range p.got {
		if !fromServer(a.Frame) || slices.ContainsFunc(a.Faults, codec.Fault.OfLength) {
			return l.malformed(a, codec.Fault.OfLength)
		}
	}
	if !p.conn.Reader.Partial() {
		return nil
	}
	a := &anomaly{class: malformed, peer: p}
	a.Symptom, a.law = monitor.Unfinished(p.conn.Reader.Buf)
	return a
}

// brokenFraming returns the faults of the exchange after which any message may seem lost or changed.
func (l *ledger) brokenFraming() (faults []conformance.Symptom) {
	for _, conn := range l.s.recorder.conns {
		if p := l.peers[conn]; p != nil {
			if a := l.unreadable(p); a != nil {
				faults = append(faults, a.Symptom)
			}
		}
	}
	return faults
}

// uncountedNUL returns the anomaly of a MESSAGE that ends early for want of content-length, and whose rest is read as another frame.
func uncountedNUL(p *peer) *anomaly {
	for i, a := range p.got {
		_, counted := a.Lookup("content-length")
		if counted || a.Command != "MESSAGE" || a.of == nil || !slices.Contains(a.of.Body, 0) {
			continue
		}
		if i+1 < len(p.got) && !fromServer(p.got[i+1].Frame) || i+1 == len(p.got) && p.conn.Reader.Partial() {
			found := &anomaly{Symptom: monitor.UncountedNUL, law: "STOMP-BODY-006", step: a.of, peer: p, basic: true}
			if p.conn.Version == "1.0" {
				found.law = "STOMP-SEND-004"
			}
			return found
		}
	}
	return nil
}

func fromServer(f *Frame) bool {
	return slices.Contains([]string{"CONNECTED", "MESSAGE", "RECEIPT", "ERROR"}, f.Command)
}

// malformed returns the anomaly of a frame's first fault that match accepts, or of its unknown command.
func (l *ledger) malformed(a *arrival, match func(codec.Fault) bool) *anomaly {
	found := &anomaly{class: malformed, step: a.of, peer: a.peer, named: true}
	i := slices.IndexFunc(a.Faults, match)
	if i < 0 {
		if fromServer(a.Frame) {
			return nil
		}
		if before := uncountedNUL(a.peer); before != nil {
			return before
		}
		found.Symptom, found.law = monitor.UnknownCommand, "STOMP-FRAME-004"
		found.Evidence = conformance.Escape([]byte(a.Command))
		return found
	}
	f := a.Faults[i]
	if f.OfLength() {
		return badLength(a, found)
	}
	found.Symptom, found.law = monitor.Malformed(f, a.peer.conn.Version), f.Law
	found.Evidence = conformance.EscapeMax([]byte(f.Line), codec.MaxKeptRaw)
	return found
}

// badLength completes the anomaly of a frame whose content-length is wrong, which may follow from another fault.
func badLength(a *arrival, found *anomaly) *anomaly {
	found.Symptom, found.law, found.named = monitor.BadLength(a.Get("content-length"), len(a.Body)), "STOMP-BODY-008", false
	switch {
	case a.of == nil:
	case slices.ContainsFunc(a.of.Headers, func(h Header) bool {
		return strings.Contains(h.Value, "\n\n") && bytes.Contains(a.Raw, []byte(h.Value))
	}):
		found.Symptom, found.law, found.named = monitor.Unescaped("LF"), "STOMP-SEND-003", true // the headers ended early
	case a.Command != "MESSAGE":
	case monitor.CompareBody(string(a.of.Body), string(a.Body)).Kind == conformance.SymptomRecoded:
		// The length is that of the body before it was changed.
		found.Symptom, found.law, found.class, found.named = monitor.CompareBody(string(a.of.Body), string(a.Body)), "STOMP-SEND-004", wrongBody, true
		found.Evidence = bodyLine(a.Body)
	case bytes.Contains(a.Raw, a.of.Body[:min(len(a.of.Body), len(a.Body))]):
		found.Symptom = monitor.BadLength(a.Get("content-length"), len(a.of.Body))
	}
	return found
}
