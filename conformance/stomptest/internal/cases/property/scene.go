package property

import (
	"slices"

	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// abilities are what the generator may use: connections, version, and what the target can do.
type abilities struct {
	peers                               int
	version                             string
	acks, individual, nack, txs, topics bool
	reorders                            bool // so that nobody knows what a cumulative ACK covers
	noLoopback                          bool // so that the first connection only sends, and the others only subscribe
	beats                               bool // it has heart-beats
	floods                              bool // it may be sent megabytes that a subscriber does not read
	binary                              bool
	// The target reads a stream, in which frames may be split and packed; and the stream is a WebSocket.
	stream, webSocket bool
	// The largest that it is known to take; 0: no limit was found.
	maxBody, maxHeader, maxHeaders int
}

// Bounds of one session, whatever a replay file says.
const (
	mostMessages = 1100 // that are sent, and that arrive if each subscription gets each
	largestBody  = 4<<20 + 1
	mostBytes    = 24 << 20 // of the bodies that arrive
	mostOpen     = 130      // subscriptions or transactions of one move
	mostChurn    = 32
)

// A scene is what a sequence of moves has come to, as far as it can be known before it is played. It is a
// value: After returns a new one.
type scene struct {
	abilities
	conns [maxPeers]sceneConn
	sent  [propertyDests]int // SENDs so far
	// The messages and bytes that were sent, and the subscriptions that were made.
	messages, bytes, subscriptions int
	visitors                       int // that have not left
	flooded                        bool
	ended                          bool
}

type sceneConn struct {
	open bool
	subs [propertySubs]sceneSub
	txs  [propertyTxs]bool // whether it is open
}

type sceneSub struct {
	open bool
	dest int
	mode string
}

// newScene returns the scene in which every sequence begins.
func newScene(a abilities) scene {
	s := scene{abilities: a}
	for i := range a.peers {
		s.conns[i].open = true
	}
	return s
}

// Allows reports whether m makes sense: everything that is legal of a client, the odd but legal included.
func (s scene) Allows(m move) bool {
	if s.ended {
		return false
	}
	if m.Op == opWatch || m.Op == opEnd {
		return true
	}
	if m.Op == opSetting {
		_, err := scenario.ParseSetting(m.Setting)
		return err == nil
	}
	if m.Op == opPause {
		return m.Seconds > 0 && m.Seconds <= longestPause
	}
	if m.Conn < 0 || m.Conn >= s.peers || m.Dest < 0 || m.Dest >= propertyDests ||
		m.Sub < 0 || m.Sub >= propertySubs || m.Tx < 0 || m.Tx > propertyTxs || m.Pick < 0 {
		return false
	}
	c := s.conns[m.Conn]
	if c.open == (m.Op == opConnect) || !s.carries(m) || !s.hasRoomFor(m) {
		return false
	}
	if m.Tx > 0 && m.Op != opBegin && !c.txs[m.Tx-1] {
		return false
	}
	switch m.Op {
	case opConnect, opDrop, opDisconnect:
		return true
	case opVisit:
		return s.topics && m.Dest == topicDest && s.visitors+m.More < mostVisitors
	case opLeave:
		return s.visitors > 0 && (!s.noLoopback || m.Conn == 0) && (!overflows(m) || !s.flooded && s.subscriptions <= few)
	case opSubscribe:
		return !c.subs[m.Sub].open && s.modeKnown(m.Mode) && (m.Dest != topicDest || s.topics) && (!s.noLoopback || m.Conn > 0) &&
			// In 1.0 an ACK names a message alone, which two subscriptions might share.
			(s.version != "1.0" || !c.subscribed(m.Dest) && m.More == 0 && m.Churn == 0)
	case opUnsubscribe:
		// One without a receipt has to be Unconfirmed, so that the end of the session checks it.
		return c.subs[m.Sub].open && !m.Bare && (!m.ByDestination || s.version == "1.0")
	case opSend:
		return (m.Dest != topicDest || s.topics) && (!s.noLoopback || m.Conn == 0)
	case opAck, opNack:
		return (m.Op == opAck || s.nack) && s.waits(c)
	case opBegin:
		return s.txs && m.Tx > 0 && !c.txs[m.Tx-1]
	case opCommit, opAbort:
		return m.Tx > 0
	}
	return false
}

// hasRoomFor reports whether the session stays within its bounds.
func (s scene) hasRoomFor(m move) bool {
	if m.Churn < 0 || m.Churn > mostChurn || m.More < 0 || m.More >= mostMessages || m.Size < 0 || m.Size > largestBody || m.Op != opSend && m.More >= mostOpen {
		return false
	}
	s.count(m)
	copies := max(1, s.subscriptions)
	return s.messages*copies <= mostMessages && s.bytes*copies <= mostBytes
}

// sceneOf has only the counts of a session.
func sceneOf(moves []move) (s scene) {
	for _, m := range moves {
		s.count(m)
	}
	return s
}

func (s *scene) count(m move) {
	switch m.Op {
	case opSend:
		s.messages, s.bytes = s.messages+m.More+1, s.bytes+(m.More+1)*m.Size
	case opVisit:
		s.visitors += m.More + 1
	case opLeave:
		s.visitors, s.flooded = 0, s.flooded || overflows(m)
		s.messages += 2 * inFlight * one(m.Bare)
	case opSubscribe:
		// Of the subscriptions to queues, one gets each message.
		if m.Dest == topicDest || m.More > 0 {
			s.subscriptions += m.More + 1
		}
	}
}

// carries reports whether the version and the target take the texts of a move, and the way in which it is written.
func (a abilities) carries(m move) bool {
	if m.Framing != "" && (framings[m.Framing].allowed == nil || !framings[m.Framing].allowed(a)) {
		return false
	}
	const others = 4 // a tag, content-type, receipt and transaction
	if a.maxHeaders > 0 && len(m.Headers) > max(0, a.maxHeaders-others) {
		return false
	}
	texts := []vary.Text{m.Name, m.Receipt, vary.Text(m.Type)}
	for _, h := range m.Headers {
		texts = append(texts, h.Name, h.Value)
		if !h.isSafe() || h.Value == "" && a.version == "1.0" || a.maxHeader > 0 && len(h.Name)+len(h.Value) > a.maxHeader {
			return false
		}
	}
	return !slices.ContainsFunc(texts, func(text vary.Text) bool { return !codec.Carries(a.version, string(text)) }) &&
		traits.IsSuffix(string(m.Suffix)) && (a.binary || codec.IsText(string(m.Body))) && (a.maxBody == 0 || m.Size <= a.maxBody) &&
		a.mayLeave(m)
}

func (s scene) modeKnown(mode string) bool {
	switch mode {
	case "auto":
		return true
	case "client":
		return s.acks && !s.reorders
	case "client-individual":
		return s.acks && s.individual
	}
	return false
}

func (c sceneConn) subscribed(dest int) bool {
	for _, sub := range c.subs {
		if sub.open && sub.dest == dest {
			return true
		}
	}
	return false
}

// waits reports whether a delivery may wait for an ACK on c.
func (s scene) waits(c sceneConn) bool {
	for _, sub := range c.subs {
		if sub.open && sub.mode != "auto" && s.sent[sub.dest] > 0 {
			return true
		}
	}
	return false
}

// After returns the scene that m leads to.
func (s scene) After(m move) scene {
	s.count(m)
	if m.Op == opEnd {
		s.ended = true
		return s
	}
	if m.Op == opSetting {
		setting, _ := scenario.ParseSetting(m.Setting) // Allows has read it
		s.noLoopback = s.noLoopback || setting.Needs(scenario.OthersSend)
		return s
	}
	if m.Op == opWatch || m.Op == opPause {
		return s
	}
	c := &s.conns[m.Conn]
	switch m.Op {
	case opConnect:
		*c = sceneConn{open: true}
	case opDrop, opDisconnect:
		*c = sceneConn{}
	case opSubscribe:
		c.subs[m.Sub] = sceneSub{open: true, dest: m.Dest, mode: m.Mode}
	case opUnsubscribe:
		c.subs[m.Sub] = sceneSub{}
	case opSend:
		s.sent[m.Dest]++
	case opBegin:
		c.txs[m.Tx-1] = true
	case opCommit, opAbort:
		c.txs[m.Tx-1] = false
	}
	return s
}

// possible returns moves without those that make no sense where they stand.
func (a abilities) possible(moves []move) (kept []move) {
	s := newScene(a)
	for _, m := range moves {
		if s.Allows(m) {
			s, kept = s.After(m), append(kept, m)
		}
	}
	return kept
}
