// Package recording turns the traffic of a watch into scenarios (docs/features-reference.md).
//
// A [Recorder] links each MESSAGE to its SEND and its ACK while the traffic passes, and drops the messages that repeat earlier ones. At
// the end it leaves out what a race or an unwatched client may have decided, and writes the rest as steps.
package recording

import (
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A moment is a place in the traffic. The zero moment has not happened.
type moment struct {
	number int
	at     time.Time
}

func (m moment) happened() bool { return m.number > 0 }

// An event is a frame that has passed. It keeps the text of its head, which costs no copy, and is parsed again only if it is written.
type event struct {
	moment
	conn      *connection
	head      string
	receipted moment
}

// frame returns one without a command if the event has no head.
func (e *event) frame() *codec.Frame {
	if e.head == "" {
		return &codec.Frame{}
	}
	return codec.ParseHead(e.head, e.conn.version)
}

// A connection is the session of one client.
type connection struct {
	opened     moment
	connect    *codec.Frame // without its credentials
	withheld   []string     // the names of those
	connected  []string     // the names of the headers of CONNECTED
	version    string       // empty until CONNECTED
	webSocket  bool
	shape      uint64
	disconnect *event
	ended      moment
	reset      bool
	cutOff     bool   // by the broker, or by a fault that kept it from being read
	refused    *event // by an ERROR
	latest     *event // of the client's frames; nil if the recording has no step for it

	beats bool          // the client sends heart-beats
	spoke time.Time     // when the client sent its latest frame
	pause time.Duration // the longest time in which it sent none

	pipelines bool // it has gone on in a transaction without waiting for a RECEIPT
	forgets   bool // some of its deliveries are not followed, so that an ACK may name one that is unknown

	subscriptions map[string]*subscription
	transactions  map[string]*transaction
	receipts      map[string]*event
	unsettled     map[string]*delivery // by what an ACK names
}

// A destination is what the traffic has shown of one name.
type destination struct {
	name    string
	shape   uint64
	live    []*subscription
	backlog *backlog
	fansOut bool // one message has gone to two subscriptions
	copies  bool // and both were to this very destination, and no browsers
	forgot  bool // a message was dropped before it was delivered, so that an unknown one need not come from outside
	// overlooked says that such a message has been delivered, so that the backlogs are incomplete.
	overlooked bool
}

// A backlog is the messages that have waited in a destination at one time. Which of them a broker drops may depend on all the others.
type backlog struct {
	incomplete bool // one that was delivered is no longer kept
}

// A subscription is made by a SUBSCRIBE, or by a broker for the replies to a temporary queue.
type subscription struct {
	event       // without a head if the broker has made it
	id          string
	destination *destination
	mode        string // empty: it needs no ACK
	shape       uint64
	unsubscribe *event
	plain       bool // no header makes it durable, or has it get earlier messages
	surplus     bool // enough others are like it, so that its deliveries are not kept
	settles     bool // it has sent an ACK or a NACK
	outstanding int
	uncovered   []*delivery // in client mode, where an ACK covers the earlier ones
	latest      *message
	served      moment // of its first MESSAGE
}

// end returns when the subscription has ended.
func (s *subscription) end() moment {
	switch {
	case s.unsubscribe != nil:
		return s.unsubscribe.moment
	case s.conn.disconnect != nil:
		return s.conn.disconnect.moment
	}
	return s.conn.ended
}

// A transaction is kept as long as one of its messages is.
type transaction struct {
	begin   event
	end     *event
	commits bool
}

// A message is a SEND with all that came of it.
type message struct {
	send        event // without a head if its producer bypasses the watch
	destination *destination
	body        body
	shape       uint64
	transaction *transaction
	backlog     *backlog  // nil: a consumer was ready for it
	request     *delivery // whose reply-to it is sent to
	deliveries  []*delivery
	sameBody    *message // the next
	common      bool     // another message has its body
	crossed     bool     // it was delivered as its consumer left
	partial     bool     // some of its deliveries are not kept
	dropped     bool

	// Most messages are delivered once, which then takes no allocation.
	first  delivery
	single [1]*delivery
}

func (m *message) fromOutside() bool { return m.send.head == "" }

// A delivery is a MESSAGE.
type delivery struct {
	event
	message      *message
	subscription *subscription
	again        bool // the message has come back from an earlier delivery
	answered     bool // by a SEND to its reply-to
	settlement   *settlement
}

// A settlement is an ACK or a NACK, which may cover several deliveries.
type settlement struct {
	event
	rejects     bool
	transaction *transaction
	shape       uint64
}

// takesEffect reports whether the settlement removes its messages from the broker.
func (s *settlement) takesEffect() bool {
	return s != nil && !s.rejects && (s.transaction == nil || s.transaction.commits)
}

// heard notes that the client has sent a frame, or that its connection has ended.
func (c *connection) heard(at time.Time) {
	c.pause, c.spoke = max(c.pause, at.Sub(c.spoke)), at
}

// kind is the same for connections that a broker would treat alike.
func (c *connection) kind() uint64 {
	return combine(c.shape, flag(c.webSocket), flag(c.pause > longPause))
}
