// Package stored reads the sessions of replays and corpora. Those of today are scenarios. Earlier releases have lists of moves, or inputs
// of generators that are gone, and each becomes the scenario with the same frames.
package stored

import (
	"cmp"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// A Session is one as JSON holds it: the text of its scenario, or a list of moves.
type Session []session.Step

// MarshalJSON implements [json.Marshaler].
func (s Session) MarshalJSON() ([]byte, error) { return json.Marshal(session.Text(s)) }

// UnmarshalJSON implements [json.Unmarshaler].
func (s *Session) UnmarshalJSON(data []byte) (err error) {
	var text string
	if json.Unmarshal(data, &text) == nil {
		*s, err = session.Parse(text)
		return err
	}
	var moves []oldMove
	if err = json.Unmarshal(data, &moves); err != nil {
		return err
	}
	*s, err = fromMoves(moves)
	return err
}

// FromCorpus returns the session of an entry; nil if the entry is damaged.
func FromCorpus(entry []byte) []session.Step {
	var s Session
	if s.UnmarshalJSON(entry) != nil {
		s, _ = session.Parse(string(entry))
	}
	return s
}

// An oldMove is a step in the files of releases up to c62bafb2. Sub and Tx are places for an id on the connection.
type oldMove struct {
	Op, Mode, Leaves, Setting, Type, Framing                      string
	Conn, Dest, Sub, Tx, Pick, Awaits, More, Churn, Seconds, Size int
	Cut                                                           uint8
	Name, Suffix, Receipt, Body                                   vary.Text
	Headers                                                       []oldHeader

	Bare, SameReceipt, Insists, DefaultMode, ByDestination, Unconfirmed bool
	Nested, Omitted, Empty, Typed, Repeats, Tagged, Uncounted           bool
}

type oldHeader struct {
	Name, Value vary.Text
	Custom      bool
}

const oldTopic = 2

var oldWays = map[string]string{
	"": scenario.ByReset, "close": scenario.ByClosing, "cut": scenario.ByCutting, "refusal": scenario.ByRefusal,
	"DISCONNECT": scenario.ByDisconnecting, "last UNSUBSCRIBE": scenario.ByUnsubscribing, "missed heart-beat": scenario.BySilence,
	"full buffer": scenario.ByOverflow, "close before the flood": scenario.BeforeFlood,
}

func fromMoves(moves []oldMove) (steps []session.Step, err error) {
	destinations := []string{session.Queue, session.OtherQueue, session.Topic}
	if slices.ContainsFunc(moves, func(m oldMove) bool { return m.Nested }) {
		destinations[1] = scenario.NameNested
	}
	for i, m := range moves {
		inRange := m.Conn < session.MaxPeers && m.Dest <= oldTopic && min(m.Conn, m.Dest, m.Sub, m.Tx, m.Pick, m.More, m.Churn, m.Size) >= 0
		if m.Op == "end" {
			continue // every session has one
		}
		var st session.Step
		if inRange {
			st, inRange = m.step(destinations[m.Dest])
		}
		if !inRange {
			return nil, fmt.Errorf("step %d is none that a session has", i+1)
		}
		if m.Awaits > 0 {
			steps = append(steps, session.Step{Do: scenario.Await, Of: st.Of, Count: m.Awaits})
		}
		if m.Churn > 0 {
			steps = append(steps, generator.Churn(st, m.Churn))
		}
		steps = append(steps, st)
	}
	return session.Spell(steps), nil
}

func (m oldMove) step(destination string) (st session.Step, known bool) {
	sub := fmt.Sprint("s", m.Sub)
	switch m.Op {
	case "watch":
		return session.Watch, true
	case "pause":
		return session.Pause(m.Seconds), m.Seconds > 0
	case "setting":
		return session.Step{Do: map[bool]scenario.Action{false: scenario.With, true: scenario.Without}[m.Omitted], Argument: m.Setting}, true
	case "drop", "leave":
		if st = session.Leave(m.Conn, oldWays[m.Leaves]); m.Op == "leave" {
			st.Of, st.Unordered = scenario.Visitors, m.Bare
		}
		st.Packing.Position = m.Cut
		return st, st.Argument != ""
	case "connect":
		return session.Frame(m.Conn, "CONNECT"), true
	case "visit":
		st = session.Visit(m.More + 1)
	case "subscribe":
		if st = session.Subscribe(m.Conn, sub, destination, m.Mode); m.DefaultMode && m.Mode == "auto" {
			st.Frame.Remove("ack")
		}
	case "unsubscribe":
		if st = session.Frame(m.Conn, "UNSUBSCRIBE", "id", sub); m.ByDestination {
			st = generator.UnsubscribeByDestination(m.Conn, sub)
			session.SetDestination(&st, destination)
		}
	case "send":
		st = m.message(destination)
	case "ack", "nack", "begin", "commit", "abort", "disconnect":
		st = session.Frame(m.Conn, strings.ToUpper(m.Op))
		st.Frame.Pick = m.Pick
	default:
		return st, false
	}
	m.adorn(&st)
	return st, true
}

func (m oldMove) adorn(st *session.Step) {
	st.Again, st.Unordered = m.More, m.Bare || m.Unconfirmed
	if m.Framing != "" {
		st.Packing = scenario.Packing{Framing: m.Framing, Position: m.Cut}
	}
	if m.Tx > 0 && st.Sends("SEND", "ACK", "NACK", "BEGIN", "COMMIT", "ABORT") {
		st.Frame.Set("transaction", scenario.Literal(fmt.Sprint("t", m.Tx)))
	}
	if m.Name != "" && session.Opens(*st) {
		session.Rename(st, string(m.Name))
	}
	if m.Suffix != "" && st.Sends("SEND", "SUBSCRIBE") {
		session.SetSuffix(st, string(m.Suffix))
	}
	session.SetReceipt(st, string(m.Receipt))
	session.MarkReceipt(st, scenario.NameAgain, m.SameReceipt)
	session.MarkReceipt(st, scenario.NameAlways, m.Insists)
}

func (m oldMove) message(destination string) session.Step {
	st := session.Send(m.Conn, destination)
	if session.SetBody(&st, string(m.Body), m.Size); m.Empty && st.Frame.Body == nil {
		st.Frame.Body = scenario.Literal("")
	}
	if m.Typed || m.Type != "" {
		st.Frame.Set("content-type", scenario.Literal(cmp.Or(m.Type, session.MadeUpType)))
	}
	var headers []scenario.Header
	for _, h := range m.Headers {
		header := session.Header(string(h.Name), string(h.Value))
		if h.Custom && h.Name != "" {
			header.Name = append(scenario.Text{{Name: scenario.NameOwn}}, header.Name...)
		}
		headers = append(headers, header)
	}
	session.SetUserHeaders(&st, headers)
	session.SetUncounted(&st, m.Uncounted)
	if m.Repeats {
		session.Repeat(&st)
	}
	if m.Tagged {
		session.Tag(&st)
	}
	return st
}
