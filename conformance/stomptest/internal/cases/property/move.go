package property

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// What a move does.
const (
	opConnect     = "connect"     // a closed connection opens again
	opDrop        = "drop"        // the connection is reset
	opDisconnect  = "disconnect"  // DISCONNECT with a receipt, then the connection is closed
	opSubscribe   = "subscribe"   // SUBSCRIBE
	opUnsubscribe = "unsubscribe" // UNSUBSCRIBE
	opSend        = "send"        // SEND of a body of its own
	opAck         = "ack"         // ACK of a delivery that waits for one
	opNack        = "nack"        // NACK of one
	opBegin       = "begin"       // BEGIN
	opCommit      = "commit"      // COMMIT
	opAbort       = "abort"       // ABORT
	opVisit       = "visit"       // further connections, which are not judged, subscribe to the topic
	opLeave       = "leave"       // all of those leave; the move's connection sends meanwhile
	opWatch       = "watch"       // nothing is sent for a moment
	opPause       = "pause"       // nothing is sent for some seconds
	opSetting     = "setting"     // the whole session has a setting that should change nothing
	opEnd         = "end"         // what is owed is waited for, and what is left in the queues is looked at
)

// Sizes of what a sequence plays with.
const (
	maxPeers      = 6
	propertyDests = 3 // two queues and a topic
	propertySubs  = 3 // of one connection
	propertyTxs   = 2 // of one connection
	topicDest     = propertyDests - 1
)

// A move is one command of a generated session: a plain value, chosen before anything is sent, so that a
// sequence can be shrunk, saved and played again.
type move struct {
	Op   string `json:"op"`
	Conn int    `json:"conn"`           // from 0
	Dest int    `json:"dest,omitempty"` // from 0; the last is the topic
	Sub  int    `json:"sub,omitempty"`  // slot of the subscription on its connection, from 0
	Mode string `json:"mode,omitempty"` // ack mode of SUBSCRIBE
	Tx   int    `json:"tx,omitempty"`   // slot of the transaction on its connection, from 1; 0 is none
	// Pick says which of the deliveries that wait for an ACK on the connection is meant, counted from the
	// oldest and starting again behind the newest.
	Pick int `json:"pick,omitempty"`
	// Bare leaves out the receipt that otherwise waits until the target has dealt with the frame.
	Bare bool `json:"bare,omitempty"`
	// SameReceipt asks for the receipt that the connection got last.
	SameReceipt bool `json:"sameReceipt,omitempty"`
	// Awaits is how many open deliveries the connection waits for first, for at most the quiet window.
	Awaits int `json:"awaits,omitempty"`
	// Insists asks for the receipt even if the probe got none for such a frame.
	Insists bool `json:"insists,omitempty"`
	// DefaultMode leaves out the ack header of a SUBSCRIBE in auto mode.
	DefaultMode bool `json:"defaultMode,omitempty"`
	// ByDestination makes a 1.0 UNSUBSCRIBE name the destination.
	ByDestination bool `json:"byDestination,omitempty"`
	// More is how many others of its kind come first: SENDs, ACKs, or subscriptions and transactions that stay open.
	More int `json:"more,omitempty"`
	// Churn is how many other subscriptions are made and ended right before a SUBSCRIBE, without a wait.
	Churn int `json:"churn,omitempty"`
	// Unconfirmed sends an UNSUBSCRIBE without a receipt, and without a wait behind it.
	Unconfirmed bool `json:"unconfirmed,omitempty"`
	// Nested makes the name of the second queue begin with that of the first, for the whole session.
	Nested bool `json:"nested,omitempty"`
	// Seconds is the length of a pause.
	Seconds int `json:"seconds,omitempty"`
	// Leaves is how a connection is dropped; empty: by a reset.
	Leaves string `json:"leaves,omitempty"`
	// Setting is the text of one. With Omitted the session is played as if it had the setting, but without its headers.
	Setting string `json:"setting,omitempty"`
	Omitted bool   `json:"omitted,omitempty"`

	// Each of the texts is a plain one if it is empty, or in use.
	Name    vary.Text `json:"name,omitempty"`    // of the subscription or transaction that the move begins
	Suffix  vary.Text `json:"suffix,omitempty"`  // of the destination's name, for the whole session
	Receipt vary.Text `json:"receipt,omitempty"` // that the frame asks for
	Headers []header  `json:"headers,omitempty"`
	Body    vary.Text `json:"body,omitempty"`
	Empty   bool      `json:"empty,omitempty"` // the body is
	Size    int       `json:"size,omitempty"`  // to which the body is padded
	Typed   bool      `json:"typed,omitempty"` // the SEND has a content-type
	Type    string    `json:"type,omitempty"`  // a content-type that the body fits
	// Repeats adds a header twice, with two values.
	Repeats bool `json:"repeats,omitempty"`
	// Tagged adds a header that names the message, and so shows if it turns up in another.
	Tagged    bool `json:"tagged,omitempty"`
	Uncounted bool `json:"uncounted,omitempty"` // the SEND has no content-length, if it can do without

	Framing string `json:"framing,omitempty"` // a key of framings
	Cut     uint8  `json:"cut,omitempty"`     // where a frame is split, in 256ths; or which of invalidFrames is sent
}

// A header is one of the user's. One without a name has a plain one.
type header struct {
	Name  vary.Text `json:"name,omitempty"`
	Value vary.Text `json:"value"`
	// Custom says that the name is from the user's dictionary, so that the broker may well give it a meaning.
	Custom bool `json:"custom,omitempty"`
}

// Other ways to drop a connection.
const (
	byClosing = "close"
	byCutting = "cut"     // in the middle of a SEND
	byRefusal = "refusal" // of an invalid frame
	// Only visitors leave in these ways.
	byDisconnecting = "DISCONNECT"
	byUnsubscribing = "last UNSUBSCRIBE"
	bySilence       = "missed heart-beat"
	byOverflow      = "full buffer"
	beforeFlood     = "close before the flood" // the control of byOverflow
)

// command returns the command of the frame that the move sends, empty if it sends none.
func (m move) command() string {
	switch m.Op {
	case opSubscribe, opUnsubscribe, opSend, opAck, opNack, opBegin, opCommit, opAbort, opDisconnect:
		return strings.ToUpper(m.Op)
	}
	return ""
}

// String says the move in a few words.
func (m move) String() string {
	words := []string{fmt.Sprintf("c%d %s", m.Conn, m.Op)}
	add := func(applies bool, format string, args ...any) {
		if applies {
			words = append(words, fmt.Sprintf(format, args...))
		}
	}
	switch m.Op {
	case opWatch, opEnd:
		return m.Op
	case opSetting:
		setting, _ := scenario.ParseSetting(m.Setting)
		if m.Omitted || setting.Frames == nil {
			return "no setting " + setting.Label
		}
		return "throughout, " + setting.Name()
	case opPause:
		return fmt.Sprintf("pause for over %d s", m.Seconds)
	case opVisit:
		words[0] = "a visitor subscribes to the topic"
	case opLeave:
		words[0] = "the visitors leave"
		add(m.Bare, "while c%d sends", m.Conn)
	case opSubscribe:
		words[0] += fmt.Sprintf(" s%d to %s, ack %s", m.Sub, destLabel(m.Dest), m.Mode)
	case opUnsubscribe:
		words[0] += fmt.Sprintf(" s%d", m.Sub)
		if m.ByDestination {
			words[0] += " by destination"
		}
	case opSend:
		words[0] += " to " + destLabel(m.Dest)
	case opAck, opNack:
		words[0] += fmt.Sprintf(" of waiting delivery %d", m.Pick)
	case opBegin, opCommit, opAbort:
		words[0] += fmt.Sprintf(" t%d", m.Tx)
	}
	if m.inTransaction() {
		words[0] += fmt.Sprintf(" in t%d", m.Tx)
	}
	add(m.More > 0, "%d times", m.More+1)
	add(m.Churn > 0, "right after making and ending %d others", m.Churn)
	add(m.Nested, "whose name begins with that of queue 0")
	add(m.Leaves != "", "by a %s", m.Leaves)
	add(m.Name != "", "named %s", wire.Quoted(string(m.Name), 40))
	add(m.Suffix != "", "whose name ends with %s", wire.Quoted(string(m.Suffix), 40))
	for _, h := range m.Headers {
		add(true, "header %s:%s", wire.Quoted(string(h.Name), 40), wire.Quoted(string(h.Value), 40))
	}
	add(m.Body != "", "body %s", wire.Quoted(string(m.Body), 40))
	add(m.Empty, "no body")
	add(m.Size > 0, "%d bytes", m.Size)
	add(m.Typed, "content-type")
	add(m.Type != "", "of type %s", m.Type)
	add(m.Repeats, "a repeated header")
	add(m.Tagged, "tagged")
	add(m.Uncounted, "no content-length")
	add(m.Framing != "", "framing %s", m.Framing)
	add(m.Receipt != "", "receipt %s", wire.Quoted(string(m.Receipt), 40))
	add(m.SameReceipt, "the same receipt again")
	add(m.DefaultMode, "no ack header")
	add(m.Bare || m.Unconfirmed, "no receipt")
	return strings.Join(words, ", ")
}

// inTransaction reports whether the move joins a transaction, and does not begin or end one.
func (m move) inTransaction() bool {
	return m.Tx > 0 && (m.Op == opSend || m.Op == opAck || m.Op == opNack)
}

func (m move) hasDestination() bool { return m.Op == opSend || m.Op == opSubscribe || m.Op == opVisit }

func destLabel(dest int) string {
	if dest == topicDest {
		return "the topic"
	}
	return fmt.Sprintf("queue %d", dest)
}

// lines words a sequence on one line.
func lines(moves []move) string {
	var out []string
	for _, m := range moves {
		out = append(out, m.String())
	}
	return strings.Join(out, "; ")
}

// changed returns a copy of moves after change has seen each. It drops those whose Op it has cleared.
func changed(moves []move, change func(*move)) []move {
	moves = slices.Clone(moves)
	for i := range moves {
		moves[i].Headers = slices.Clone(moves[i].Headers)
		change(&moves[i])
	}
	return slices.DeleteFunc(moves, func(m move) bool { return m.Op == "" })
}

func sameMoves(a, b []move) bool {
	return slices.EqualFunc(a, b, func(x, y move) bool {
		same := slices.Equal(x.Headers, y.Headers)
		x.Headers, y.Headers = nil, nil
		return same && reflect.DeepEqual(x, y)
	})
}
