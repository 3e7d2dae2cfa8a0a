package client

import (
	"context"
	"crypto/tls"
	"math"
	"net"
	"strings"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/heartbeat"
	"github.com/assay/assay/impl/stomp/session"
)

// Config configures a connection. The zero Config offers STOMP 1.2 without login and without heart-beats.
type Config struct {
	// Rules is [Standard] unless a test wants [MoonSTOMP].
	Rules Rules
	// Host is the virtual host to request. Empty: the host of the address, or "/" if the server has no virtual host of
	// that name; see [Dial].
	Host string
	// Login and Passcode are sent if they are not empty (STOMP-TLS-001).
	Login, Passcode string
	// PlainLogin allows sending Login and Passcode without TLS to a remote host.
	PlainLogin bool
	// Headers are extra headers for CONNECT.
	Headers []frame.Header
	// Versions are the versions offered, in increasing order. Nil: 1.2 alone (STOMP-NEGOTIATE-007, STOMP-NEGOTIATE-008).
	Versions []frame.Version
	// HeartBeat is what the client can send and wants to receive, in milliseconds. Zero: no heart-beats.
	HeartBeat heartbeat.Pair
	// Tolerance is how long the server may stay silent beyond its heart-beat interval, in whole milliseconds. 0: two
	// more intervals and 100 ms.
	Tolerance time.Duration
	// TLS configures tls:// and wss://. Nil: the system's root certificates. An empty ServerName defaults to the host
	// of the address. The certificate is always verified: InsecureSkipVerify is refused (STOMP-TLS-002).
	TLS *tls.Config
	// Dialer makes the network connection. Nil: [net.Dialer.DialContext].
	Dialer func(ctx context.Context, network, address string) (net.Conn, error)
	// Limits bounds what the client holds. A zero field means that of [DefaultLimits].
	Limits Limits
	// Timing holds intervals. A zero field means that of [DefaultTiming].
	Timing Timing
}

// Limits bounds what a client holds. No field is negative.
type Limits struct {
	// Subscriptions, Transactions, Receipts and Deliveries are those of [session.Limits]. Default 1048576, but 1024
	// for Receipts: a call that asks for another receipt waits for room.
	Subscriptions, Transactions, Receipts, Deliveries int
	// Events is the number of unconsumed events at which the client stops reading ahead. Default 1024.
	Events int
	// EventBytes is the size of unconsumed events at which the client stops reading ahead. An event counts its headers,
	// its body and a few hundred bytes of bookkeeping. Default 4 MiB.
	EventBytes int
	// Waiters limits the number of calls waiting for an event plus outstanding receipts (STOMP-WAIT-004). Default
	// 1048576.
	Waiters int
	// WriteBuffer is the largest number of bytes that wait to be written, unless they are one frame. Default 2 MiB.
	WriteBuffer int
	// Backlog is the size of unconsumed events at which the client stops reading even for a call that waits. It has no
	// effect below Events and EventBytes. Default 256 MiB.
	Backlog int
	// Body, Headers and Line bound a frame in either direction, as in [frame.Limits]. A header that is sent may take
	// half of Line. Default 128 MiB, 2048 and 128 KiB.
	Body, Headers, Line int
}

// DefaultLimits returns the limits of the zero Config.
func DefaultLimits() Limits { return Standard.Limits() }

// Timing holds the intervals of a client. A field that is set is 1 to 2147483647 ms (STOMP-CLOCK-007).
type Timing struct {
	// Connect bounds the whole of connecting: dialing, the handshakes of TLS and WebSocket, and the wait for CONNECTED.
	// Default 5 s.
	Connect time.Duration
	// Receipt bounds the wait for a receipt, and for a message behind a full backlog that nobody consumes. Default 30 s.
	Receipt time.Duration
	// Tick is the longest interval between heart-beat checks, which start once the session is Active. A check also
	// comes whenever something is due. Default 1 s.
	Tick time.Duration
	// Write bounds how long a write of at most 64 KiB may block. Default 60 s.
	Write time.Duration
}

// DefaultTiming returns the intervals of the zero Config.
func DefaultTiming() Timing { return Standard.Timing() }

// field is a number in a Config.
type field[T any] struct {
	name  string
	value *T
}

func (l *Limits) fields() []field[int] {
	return []field[int]{
		{"Subscriptions", &l.Subscriptions},
		{"Transactions", &l.Transactions},
		{"Receipts", &l.Receipts},
		{"Deliveries", &l.Deliveries},
		{"Events", &l.Events},
		{"EventBytes", &l.EventBytes},
		{"Waiters", &l.Waiters},
		{"WriteBuffer", &l.WriteBuffer},
		{"Backlog", &l.Backlog},
		{"Body", &l.Body},
		{"Headers", &l.Headers},
		{"Line", &l.Line},
	}
}

func (t *Timing) fields() []field[time.Duration] {
	return []field[time.Duration]{
		{"Connect", &t.Connect}, {"Receipt", &t.Receipt}, {"Tick", &t.Tick}, {"Write", &t.Write},
	}
}

// longest is the longest interval.
const longest = math.MaxInt32 * time.Millisecond

// inRange reports whether d is an interval that can be waited for (STOMP-WAIT-014).
func inRange(d time.Duration) bool { return d >= time.Millisecond && d <= longest }

// Validate returns an [*Error] with code [Argument] that names the first field out of range, or nil.
func (c Config) Validate() error {
	if err := c.validate(); err != nil {
		return err
	}
	if _, _, err := c.open("validated"); err != nil {
		return err
	}
	return nil
}

func (c Config) validate() *Error {
	const op = "connect"
	if c.Rules > MoonSTOMP {
		return argument(op, "rules", "no such Rules")
	}
	// STOMP-WAIT-017
	if c.Host != "" && strings.TrimSpace(c.Host) == "" {
		return argument(op, "host", "Host is blank")
	}
	for _, t := range [...]struct{ name, value string }{{"Host", c.Host}, {"Login", c.Login}, {"Passcode", c.Passcode}} {
		// STOMP-TLS-001
		if strings.ContainsAny(t.value, "\x00\r\n") {
			return argument(op, strings.ToLower(t.name), "%s holds CR, LF or NUL", t.name)
		}
	}
	for _, h := range c.Headers {
		switch h.Name {
		case "host", "login", "passcode", "accept-version", "heart-beat", "receipt":
			return argument(op, "headers", "Headers may not hold %s", h.Name)
		}
	}
	for i, v := range c.Versions {
		if v > frame.V12 || i > 0 && v <= c.Versions[i-1] {
			return argument(op, "versions", "Versions are not in increasing order")
		}
	}
	if c.Versions != nil && len(c.Versions) == 0 {
		return argument(op, "versions", "Versions is empty")
	}
	if err := c.HeartBeat.Validate(); err != nil {
		e := argument(op, "heart-beat", "HeartBeat is out of range")
		e.Cause = err
		return e
	}
	if c.Tolerance != 0 && !inRange(c.Tolerance) {
		return argument(op, "tolerance", "Tolerance: %v is outside 1ms to %v", c.Tolerance, longest)
	}
	if c.TLS != nil && c.TLS.InsecureSkipVerify {
		// STOMP-TLS-002
		return argument(op, "tls", "TLS.InsecureSkipVerify is set: the certificate is always verified")
	}
	return c.validateNumbers(op)
}

func (c Config) validateNumbers(op string) *Error {
	l := c.limits()
	for _, f := range l.fields() {
		if *f.value < 1 {
			return argument(op, "limits", "Limits.%s: %d is less than 1", f.name, *f.value)
		}
	}
	t := c.timing()
	for _, f := range t.fields() {
		// STOMP-CLOCK-007
		if !inRange(*f.value) {
			return argument(op, "timing", "Timing.%s: %v is outside 1ms to %v", f.name, *f.value, longest)
		}
	}
	return nil
}

// open returns a session that has sent CONNECT, at time 0, and the octets of that: whatever is wrong with it is found
// before any I/O.
func (c Config) open(host string) (*session.Session, []byte, error) {
	const op = "connect"
	cfg := c.session()
	offer := []string{frame.V12.String()}
	if c.Versions != nil {
		offer = offer[:0]
		for _, v := range c.Versions {
			offer = append(offer, v.String())
		}
		if len(offer) > 1 || c.Versions[0] != frame.V12 {
			cfg.Profile = session.MultiVersion
		}
	}
	s, err := session.New(cfg)
	if err != nil {
		return nil, nil, &Error{Op: op, Code: Argument, Reason: "config", Cause: err}
	}
	// STOMP-CONNECT-001, STOMP-CONNECT-006, STOMP-NEGOTIATE-001
	f := frame.New(frame.CONNECT, "accept-version", strings.Join(offer, ","), "host", host)
	if c.Login != "" {
		f.Headers = append(f.Headers, frame.Header{Name: "login", Value: c.Login})
	}
	if c.Passcode != "" {
		f.Headers = append(f.Headers, frame.Header{Name: "passcode", Value: c.Passcode})
	}
	if c.HeartBeat != (heartbeat.Pair{}) {
		f.Headers = append(f.Headers, frame.Header{Name: "heart-beat", Value: c.HeartBeat.String()})
	}
	f.Headers = append(f.Headers, c.Headers...)
	octets, err := s.Send(nil, 0, f)
	if err != nil {
		return nil, nil, declined(op, err)
	}
	return s, octets, nil
}
