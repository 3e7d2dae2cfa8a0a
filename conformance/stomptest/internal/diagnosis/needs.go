package diagnosis

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/defect/reducer"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

func formNeed(f traits.Form) need {
	return need{when: f.Command + " has no " + f.Name + " header", family: "no " + f.Name, laws: []string{f.Law, "SUBSCRIBE-005"}, remove: func(st *scenario.Step) {
		if st.Sends(f.Command) && st.Frame.Value(f.Name) == nil {
			addHeader(st, f.Name, f.Value)
		}
	}}
}

// A need is a feature of an exchange without which an anomaly does not show.
type need struct {
	when   string               // as a clause of the headline
	family string               // needs that one fault would share
	laws   []string             // starts of the ids of the laws about it, without STOMP-; the first is a whole one
	remove func(*scenario.Step) // takes it out of a step; a Line of 0 drops the step
	// control takes the place of remove for a need of the least scenario as a whole, such as a number of frames.
	control *scenario.Scenario
	refines string // the family that it says more exactly
	follows string // the family of a more basic fault that would need it too
	quotes  string // the name of the part whose text it quotes, for want of a class

	since11      bool // its first law does not hold for 1.0
	spelling     bool // it is in how frames are written, not in what they say
	session      bool // it is in which frames are sent
	impliedByAck bool // an exchange with an ACK cannot do without it, which is no news
	weak         bool // it is worth naming only if nothing else is
}

// Needs describes the feature.
func (n need) Needs() []triage.Need { return []triage.Need{{When: n.when, Family: n.family}} }

func (n need) Without(sc *scenario.Scenario) (*scenario.Scenario, bool) {
	if n.control != nil {
		return n.control, true
	}
	less := changed(sc, n.remove)
	return less, less != nil
}

// in reports whether a step has the feature.
func (n need) in(st scenario.Step) bool {
	if n.remove == nil || !editable(st) {
		return n.family == st.Frame.Command
	}
	with := &scenario.Scenario{Steps: []scenario.Step{st}}
	without := with.Edited(n.remove)
	return without.Steps[0].Line == 0 || bytesOf(without) != bytesOf(with)
}

// commandLaws are those that a refusal of the command breaks.
var commandLaws = map[string][]string{
	"CONNECT": {"CONNECT-007", "NEGOTIATE"}, "SUBSCRIBE": {"SUBSCRIBE-004", "SUBSCRIBE-005"}, "UNSUBSCRIBE": {"UNSUBSCRIBE"},
	"ACK": {"SUBSCRIBE-005", "SUBSCRIBE-006", "SUBSCRIBE-007", "ACK", "TX-004"}, "NACK": {"NACK"},
	"BEGIN": {"TX"}, "COMMIT": {"TX"}, "ABORT": {"TX"}, "DISCONNECT": {"DISCONNECT-003"},
}

var spellingNeeds = []need{
	{when: "frames arrive in one packet", family: "packed", laws: []string{"FRAME-012", "NEGOTIATE-006", "DISCONNECT-003"}, remove: func(st *scenario.Step) { st.Packing.Packed = false }},
	{when: "an EOL stands between two frames", family: "EOL", laws: []string{"FRAME-010", "WS-004"}, remove: func(st *scenario.Step) { st.Packing.EOLs = "" }},
	{when: "a CR LF stands between two frames", family: "CR LF", refines: "EOL", laws: []string{"FRAME-006"}, remove: func(st *scenario.Step) { st.Packing.EOLs = strings.ReplaceAll(st.Packing.EOLs, "\r", "") }},
	{when: "several EOLs stand between two frames", family: "EOL", refines: "EOL", laws: []string{"FRAME-010"}, remove: func(st *scenario.Step) {
		st.Packing.EOLs = st.Packing.EOLs[:strings.IndexByte(st.Packing.EOLs, '\n')+1]
	}},
	{when: "lines end with CR LF", family: "CR LF", laws: []string{"FRAME-006"}, remove: func(st *scenario.Step) { st.Packing.LineEnds = nil }},
	{when: "lines end with both LF and CR LF", family: "CR LF", refines: "CR LF", laws: []string{"FRAME-006"}, remove: func(st *scenario.Step) {
		if st.Packing.LineEnds != nil {
			st.Packing.LineEnds = []string{"\r\n"}
		}
	}},
}

const severalMessages = "several messages" // the family of that need

var splitNeed = need{when: "a frame is split across packets", family: "split", laws: []string{"FRAME-012", "WS-001"}, spelling: true, remove: func(st *scenario.Step) { st.Packing.Cuts = nil }}

var repeatNeed = need{when: "a header is repeated", family: "repeated header", laws: []string{"SEND-004", "HDR-009", "HDR-01"}, remove: func(st *scenario.Step) {
	seen := map[string]bool{}
	st.Frame.Headers = slices.DeleteFunc(st.Frame.Headers, func(h scenario.Header) bool {
		repeated := seen[h.Name.String()]
		seen[h.Name.String()] = true
		return repeated
	})
}}

// leadingHeaders stand before all others, and in this order, in the frames of most cases.
var leadingHeaders = []string{"accept-version", "id", "message-id", "destination", "subscription", "ack", "transaction"}

func usualPlace(h scenario.Header) int {
	if at := slices.Index(leadingHeaders, h.Name.String()); at >= 0 {
		return at
	}
	return len(leadingHeaders)
}

// headerNeeds are tried before bodies and headers are taken away, since that may end them too and so give the fault a wrong condition.
var headerNeeds = []need{
	{when: respell.InUnusualOrder, family: respell.ByHeaderOrder, remove: func(st *scenario.Step) {
		slices.SortStableFunc(st.Frame.Headers, func(a, b scenario.Header) int { return usualPlace(a) - usualPlace(b) })
	}},
	{when: "content-length has a leading zero", family: "leading zero", laws: []string{"SEND-004", "BODY"}, remove: func(st *scenario.Step) {
		for i, written := range st.Frame.Headers {
			if h := headerOf(written); h.Name == "content-length" {
				h.Value = strings.TrimPrefix(h.Value, codec.LeadingZeros(h.Value))
				st.Frame.Headers[i] = literalHeader(h)
			}
		}
	}},
}

var sessionNeeds = []need{
	{when: "it is in a transaction", family: "transaction", laws: []string{"TX"}, remove: func(st *scenario.Step) {
		st.Frame.Remove("transaction")
		if st.Frame.Command == "BEGIN" || st.Frame.Command == "COMMIT" || st.Frame.Command == "ABORT" {
			st.Line = 0
		}
	}},
	{when: "the ack mode is client-individual", family: "ack mode", laws: []string{"SUBSCRIBE-004", "SUBSCRIBE-007"}, remove: ackMode("client-individual", "client")},
	{when: "the ack mode is client", family: "ack mode", laws: []string{"SUBSCRIBE-004", "SUBSCRIBE-005", "SUBSCRIBE-006"}, impliedByAck: true, remove: ackMode("client", "auto")},
	{when: "CONNECT has no accept-version", family: "no accept-version", laws: []string{"NEGOTIATE-002"}, remove: func(st *scenario.Step) {
		if st.Frame.Command == "CONNECT" && st.Frame.Get("accept-version") == "" {
			addHeader(st, "accept-version", st.Packing.Version)
		}
	}},
	{when: "SUBSCRIBE has no id", family: "no id", laws: []string{"NEGOTIATE-002", "UNSUBSCRIBE-002"}, remove: func(st *scenario.Step) {
		if st.Frame.Command == "SUBSCRIBE" && st.Frame.Get("id") == "" {
			addHeader(st, "id", strconv.Itoa(st.Line))
		}
	}},
}

func ackMode(from, to string) func(*scenario.Step) {
	return func(st *scenario.Step) {
		if st.Frame.Command == "SUBSCRIBE" && st.Frame.Get("ack") == from {
			st.Frame.Remove("ack")
			addHeader(st, "ack", to)
		}
	}
}

// dropFeatures tries each feature of the scenario's frames.
func (m *minimiser) dropFeatures() {
	// Offsets lose their meaning when a frame changes, so only a failure at any offset is minimised further.
	anywhere := m.try(splitNeed) || m.simplify(func(st *scenario.Step) {
		if st.Packing.Cuts != nil {
			st.Packing.Cuts = []int{-1}
		}
	})
	for _, n := range spellingNeeds {
		n.spelling = true
		m.try(n)
	}
	if !anywhere {
		return
	}
	for _, f := range m.Known.Forms {
		m.try(formNeed(f))
	}
	for _, n := range sessionNeeds {
		settles := slices.ContainsFunc(m.Least.Steps, func(st scenario.Step) bool { return st.Frame.Settles != "" })
		n.session = true
		if !settles || !n.impliedByAck {
			m.try(n)
		}
	}
	version := m.Least.Steps[len(m.Least.Steps)-1].Packing.Version
	if target := marked(m.Least); target != nil {
		version = target.Packing.Version
	}
	m.try(need{when: "sender and subscriber speak different STOMP versions", family: "versions", laws: []string{"SEND-004", "ESC", "HDR-003"}, weak: true, remove: func(st *scenario.Step) {
		if st.Frame.Command == "CONNECT" && st.Packing.Version != version {
			st.Frame.Headers = literalFrame(m.ConnectFrame(version)).Headers
		}
		st.Packing.Version = version
	}})
	m.try(need{when: "it has a body", family: "body", laws: []string{"BODY-002"}, remove: func(st *scenario.Step) {
		if st.Frame.Command != "SEND" {
			changeBody(st, "")
		}
	}})
	for _, n := range headerNeeds {
		m.try(n)
	}
	m.dropBodies()
	m.dropHeaders()
}

// size returns the family of a need for a large part. One limit on frames refuses any large part, but parts that are cut or lost
// have buffers of their own.
func (m *minimiser) size(part string) string {
	if m.class == judge.Refusal {
		return "size"
	}
	return "size of " + part
}

// optional reports whether a frame is valid without a header.
func (m *minimiser) optional(st *scenario.Step, h wire.Header) bool {
	switch {
	case slices.Contains(m.Section().Headers.Of(st.Frame.Command), h):
		return false
	case slices.ContainsFunc(m.Known.Forms, func(f traits.Form) bool { return f.Command == st.Frame.Command && f.Name == h.Name }):
		return false
	case st.Frame.Command == "CONNECT":
		return !slices.Contains(m.ConnectFrame(st.Packing.Version).Headers, h)
	case h.Name == "content-length":
		return !strings.Contains(st.Frame.Body.String(), "\x00")
	}
	return h.Name == "content-type" || !slices.Contains(validity.CommandHeaders[st.Frame.Command], h.Name) || h == wire.Header{Name: "ack", Value: "auto"}
}

// ownHeaders are optional, and mean something to the protocol.
var ownHeaders = []string{"content-length", "content-type", "receipt", "heart-beat", "ack", "subscription", "message-id"}

// eachHeader returns the edit that applies change to the optional headers.
func (m *minimiser) eachHeader(change func(wire.Header) wire.Header) func(*scenario.Step) {
	return func(st *scenario.Step) {
		focus := st.Focus
		for i, written := range st.Frame.Headers {
			if h := headerOf(written); m.optional(st, h) {
				other := change(h)
				st.Frame.Headers[i] = literalHeader(other)
				if h.Name == focus {
					st.Focus = other.Name
				}
			}
		}
		st.Frame.Remove("")
	}
}

func (m *minimiser) dropHeaders() {
	m.try(repeatNeed)
	optional := func(st *scenario.Step, h scenario.Header) bool { return editable(*st) && m.optional(st, headerOf(h)) }
	names := m.DropHeaders(optional)
	if len(names) > 3 {
		m.needs = append(m.needs, need{
			when: fmt.Sprintf("a frame has %d user headers or more", len(names)), family: m.size("header list"), laws: []string{"SEND-003", "LIMIT"},
			since11: true, remove: reducer.DroppingHeaders(optional, names[len(names)-1]),
		})
		return
	}
	for _, name := range names {
		n := need{when: "a frame has a user header", family: "user header", laws: []string{"SEND-003", "SUBSCRIBE-009"}, since11: true, weak: true, remove: m.eachHeader(func(h wire.Header) wire.Header {
			if slices.Contains(ownHeaders, h.Name) {
				return h
			}
			return wire.Header{}
		})}
		// A user header of the same shape shows whether it is the meaning that matters.
		alike := "x" + strings.Repeat("-name", min(1, strings.Count(name, "-")))
		if slices.Contains(ownHeaders, name) && !m.simplify(m.eachHeader(func(h wire.Header) wire.Header {
			if h.Name == name {
				h.Name = alike
			}
			return h
		})) {
			n = need{when: "a frame has a " + name + " header", family: name, weak: true, remove: reducer.DroppingHeaders(optional, name), laws: ownHeaderLaws[name]}
		}
		if target := marked(m.Least); target == nil || target.Focus != name && target.Focus != alike && (name != "receipt" || m.class != judge.Unanswered && m.class != judge.WrongReceipt) {
			m.needs = append(m.needs, n)
		}
	}
	m.reduceTexts(m.headerNames())
	m.reduceTexts(m.headerValues())
}

var ownHeaderLaws = map[string][]string{
	"content-length": {"SEND-004", "BODY", "HDR-011"}, "content-type": {"SEND-004", "HDR-014"}, "receipt": {"RECEIPT-001", "RECEIPT", "DISCONNECT-003"},
	"heart-beat": {"CONNECT-007", "HEARTBEAT", "WS-004"}, "subscription": {"SUBSCRIBE-010", "SUBSCRIBE-002"}, "message-id": {"SUBSCRIBE-010"},
}
