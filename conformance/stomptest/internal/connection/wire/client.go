package wire

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A Client opens the connections of one attempt, and knows what they have in common.
type Client struct {
	*place.Names
	Settings *setting.Session // nil: it has none; set it before the first connection is opened
	// Hasty says that a frame counts as missing after only the quiet window. That speeds up shrinking.
	Hasty bool
	// Lacking is [record.Record.Lacking].
	Lacking bool

	recorder   *recorder   // nil: nothing is recorded, as where the suite plays the broker
	varying    *varied     // nil: the case is played as it is written
	pauseCheck *pauseCheck // only in the probe
	markers    *markers
	overdue    []overdueAnswer
	forMarkers string // empty: a fresh topic
	asWritten  bool
	heldUp     bool      // flow control has ended the case
	unanswered bool      // a connection has not answered a frame that was written aside
	busyUntil  time.Time // by when a slow target can have worked off what was sent
}

// NewClient returns one whose connections are not recorded.
func NewClient(t *conformance.T) *Client {
	return &Client{Names: place.NewNames(t)}
}

// Unrecorded returns a client for connections beside those of the record.
func (s *Client) Unrecorded() *Client {
	names := *s.Names
	names.ForSync = ""
	return &Client{Names: &names}
}

// Disconnect leaves as the specification recommends.
func (p *Conn) Disconnect() {
	if p.Client.Receipts("DISCONNECT") {
		p.Ask(NewFrame("DISCONNECT"))
	} else {
		p.Send(NewFrame("DISCONNECT"))
		p.Ends(p.Client.Timing().Quiet)
	}
	p.Close()
}

// Abandon ends a consumer's connection, so that its unacknowledged messages may come again. That is a reset, unless the target is known
// to overlook one.
func (p *Conn) Abandon() {
	if p.Client.Known.OverlooksResets {
		p.Disconnect()
	} else {
		p.Reset()
	}
}

// TrySession opens a session in the best version. It returns nil, and gives no verdict, if the target grants none.
func (s *Client) TrySession(name string) *Conn { return s.TrySessionIn(s.Known.Best, name) }

func (s *Client) TrySessionIn(version, name string) *Conn {
	c, err := s.TryDial(name)
	if err != nil {
		return nil
	}
	p := s.Wrap(name, c)
	p.Version = version
	p.Send(s.ConnectFrame(p.Version))
	if p.Await(Is("CONNECTED"), s.Timing().Reply).Frame == nil {
		return nil
	}
	return p
}

// Open opens a connection without a CONNECT. Until CONNECTED it speaks by the rules of the case's
// version, or of 1.2 when the case has none.
func (s *Client) Open(name string) *Conn {
	return s.Wrap(name, s.Dial(name))
}

func (s *Client) Wrap(name string, c *conformance.Conn) *Conn {
	v := s.Version()
	if v == "" {
		v = "1.2"
	}
	p := &Conn{Name: name, Client: s, Socket: c, Reader: Reader{Version: v}, Version: v, Opened: time.Now()}
	if s.recorder != nil {
		s.recorder.watch(p)
	}
	return p
}

// Deliver sends one message for each body.
func (p *Conn) Deliver(destination string, bodies ...string) {
	for _, b := range bodies {
		p.Send(NewFrame("SEND", "destination", destination).Carrying(b))
	}
}

// AckFrame returns the ACK or NACK of a message by the session's version.
func (p *Conn) AckFrame(command string, m *Frame) *Frame {
	return traits.AckFrame(command, m, p.Version, p.Client != nil && p.Client.Known.AcksBySubscription)
}

// Bodies of n numbered messages: prefix-1 to prefix-n.
func NumberedBodies(prefix string, n int) []string {
	out := make([]string, n)
	for i := range out {
		out[i] = fmt.Sprintf("%s-%d", prefix, i+1)
	}
	return out
}
