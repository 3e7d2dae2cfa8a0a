package diagnosis

import (
	"bytes"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// witness names the connection that shows an anomaly.
const witness = "witness"

func label(p *judge.Peer) string { return "c" + strconv.Itoa(p.Index) }

// leadingTo returns what the clients of a case did before an anomaly; nil if no experiment can repeat it.
func leadingTo(l *judge.Ledger, a *judge.Anomaly) *scenario.Scenario {
	if a.Class == judge.Unrepeatable || a.Step == nil {
		return nil
	}
	sc := &scenario.Scenario{}
	for _, s := range l.Steps {
		// Connections that were cut or sent junk are left out, unless they are concerned.
		if s.Peer != a.Peer && s.Peer != a.Step.Peer && (!s.Peer.Connected || s.Peer.Invalid) {
			continue
		}
		st := inScenario(s.Step, label(s.Peer))
		if s.Peer == a.Peer {
			st.Of = witness
		}
		if s == a.Step {
			st.Marked, st.Focus = true, a.Header
		}
		sc.Steps = append(sc.Steps, st)
	}
	return sc
}

func inScenario(s record.Step, of string) scenario.Step {
	st := scenario.Step{Line: s.ID, Of: of, Frame: literalFrame(&s.Frame), Packing: s.Packing}
	switch {
	case s.Reset:
		st.Do = scenario.Reset
	case s.HangsUp:
		st.Do = scenario.HangUp
	case s.Leaves:
		st.Do = scenario.Close
	case s.Settles != 0:
		st.Frame.Settles = "m" + strconv.Itoa(s.Settles)
	case s.Command == "SEND":
		st.Capture = "m" + strconv.Itoa(s.ID)
	}
	return st
}

func literalHeader(h wire.Header) scenario.Header {
	return scenario.Header{Name: scenario.Literal(h.Name), Value: scenario.Literal(h.Value)}
}

func headerOf(h scenario.Header) wire.Header {
	return wire.Header{Name: h.Name.String(), Value: h.Value.String()}
}

func literalFrame(f *wire.Frame) scenario.Frame {
	written := scenario.Frame{Command: f.Command, Body: scenario.Literal(string(f.Body))}
	for _, h := range f.Headers {
		written.Headers = append(written.Headers, literalHeader(h))
	}
	return written
}

func addHeader(st *scenario.Step, name, value string) {
	st.Frame.Headers = append(st.Frame.Headers, literalHeader(wire.Header{Name: name, Value: value}))
}

// changeBody keeps content-length right.
func changeBody(st *scenario.Step, body string) {
	f := record.FrameOf(st.Frame, scenario.Text.String)
	codec.SetBody(f, body)
	other := literalFrame(f)
	st.Frame.Headers, st.Frame.Body = other.Headers, other.Body
}

// withOwnNames has the player make up the destinations and the transactions, so that one play does not meet what another has left.
func withOwnNames(s *wire.Client, sc *scenario.Scenario) *scenario.Scenario {
	names := map[string]string{}
	return sc.Edited(func(st *scenario.Step) {
		for i, written := range st.Frame.Headers {
			h, kind := headerOf(written), "tx"
			switch {
			case h.Name == "destination" && s.IsQueue(h.Value):
				kind = "queue"
			case h.Name == "destination":
				kind = "topic"
			case h.Name != "transaction":
				continue
			}
			if names[h.Value] == "" {
				names[h.Value] = kind + strconv.Itoa(len(names)+1)
			}
			st.Frame.Headers[i].Value = scenario.Text{{Name: names[h.Value]}}
		}
	})
}

func marked(sc *scenario.Scenario) *scenario.Step {
	if i := slices.IndexFunc(sc.Steps, func(st scenario.Step) bool { return st.Marked }); i >= 0 {
		return &sc.Steps[i]
	}
	return nil
}

func packetsOf(st scenario.Step) [][]byte {
	if st.Ends() {
		return nil
	}
	return record.Packets(record.FrameOf(st.Frame, scenario.Text.String), st.Packing)
}

// sizeOf returns how many bytes a scenario writes.
func sizeOf(sc *scenario.Scenario) (n int) {
	for _, st := range sc.Steps {
		n += len(bytes.Join(packetsOf(st), nil))
	}
	return n
}

// bytesOf is the same for scenarios that write the same packets.
func bytesOf(sc *scenario.Scenario) string {
	var b strings.Builder
	for _, st := range sc.Steps {
		fmt.Fprintln(&b, st.Of, st.Packing.Packed, st.Ends(), st.Packing.Version)
		for _, packet := range packetsOf(st) {
			b.Write(packet)
			b.WriteByte('|')
		}
	}
	return b.String()
}

// tidy drops the steps whose Line an edit has set to 0, and connections that do nothing. It does not pack a frame with one that was not
// its neighbour.
func tidy(sc *scenario.Scenario) *scenario.Scenario {
	busy := map[string]bool{witness: true}
	for _, st := range sc.Steps {
		busy[st.Of] = busy[st.Of] || st.Line != 0 && (st.Marked || !st.Sends("CONNECT") && !st.Ends())
	}
	sc = sc.Without(func(st scenario.Step) bool { return st.Line == 0 || !busy[st.Of] })
	for i := range sc.Steps {
		st := &sc.Steps[i]
		st.Packing.Packed = st.Packing.Packed && i > 0 && sc.Steps[i-1].Of == st.Of && sc.Steps[i-1].Frame.Command != "" && !st.Ends()
	}
	return sc
}

func shrinkerOf(sc *scenario.Scenario) reducer.Shrinker {
	return reducer.Shrinker{Shrinker: &triage.Shrinker[*scenario.Scenario]{Least: sc, Key: bytesOf}, Tidy: tidy}
}

// singly makes each optional step a group of its own.
func singly(optional func(scenario.Step) bool) func(scenario.Step) string {
	return func(st scenario.Step) string {
		if optional(st) {
			return strconv.Itoa(st.Line)
		}
		return ""
	}
}

func editable(st scenario.Step) bool { return !st.Ends() && st.Packing.Invalid == nil }

// ofFrames keeps an edit to the steps that are written from their frame.
func ofFrames(change func(*scenario.Step)) func(*scenario.Step) {
	return func(st *scenario.Step) {
		if editable(*st) {
			change(st)
		}
	}
}

// changed returns a scenario after an edit of its frames; nil if that changes nothing.
func changed(sc *scenario.Scenario, change func(*scenario.Step)) *scenario.Scenario {
	return shrinkerOf(sc).Changed(ofFrames(change))
}
