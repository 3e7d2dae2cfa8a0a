package client

import (
	"cmp"
	"math"
	"time"

	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/impl/stomp/session"
)

// Rules says what a client does at its limits, and what their defaults are.
type Rules uint8

const (
	// Standard is for applications: at a limit the client waits, and slows the server down. The package's documentation
	// describes these rules.
	Standard Rules = iota
	// MoonSTOMP is the behaviour of the library of that name, which the laws of the role reference-client state and
	// Assay's models test. It loses messages under load, so it is for tests only:
	//
	//   - The client never stops reading. More than Limits.Events or Limits.EventBytes closes it (STOMP-WAIT-008), and
	//     events are measured as JSON in which each body byte is a decimal number (STOMP-WAIT-002).
	//   - A full write buffer closes it, and so does a frame of [Client.SendFrame] or [Client.Receipt] that the session
	//     rejects (STOMP-WAIT-005, STOMP-WAIT-016).
	//   - Whatever closes it drops all unconsumed events, and [Client.Close] drops unwritten data.
	//   - The session is not lenient (see [session.Config]), so the default Tolerance is 100 ms.
	//   - Limits and Timing that are not zero as a whole are used as given, and a zero field is refused
	//     (STOMP-WAIT-017). Backlog, Body, Headers and Line have no effect (STOMP-LIMIT-008).
	//   - [AckOnTake] is [AckAuto], and an invalid frame takes along the frames that were read with it (STOMP-CLIENT-006).
	//   - [Subscription.Next] returns a queued message even if its context is done.
	//   - No allowance is made for particular brokers, so [Dial] connects once (STOMP-WAIT-018).
	MoonSTOMP
)

// Limits returns the default limits under r.
func (r Rules) Limits() Limits {
	if r == MoonSTOMP {
		return Limits{
			Subscriptions: 256, Transactions: 256, Receipts: 256, Deliveries: 1024,
			Events: 1024, EventBytes: 4 << 20, Waiters: 256, WriteBuffer: 2 << 20,
		}
	}
	return Limits{
		Subscriptions: 1 << 20, Transactions: 1 << 20, Receipts: 1024, Deliveries: 1 << 20,
		Events: 1024, EventBytes: 4 << 20, Waiters: 1 << 20, WriteBuffer: 2 << 20,
		Backlog: 256 << 20, Body: 128 << 20, Headers: 2048, Line: 128 << 10,
	}
}

// Timing returns the default intervals under r.
func (r Rules) Timing() Timing {
	if r == MoonSTOMP {
		return Timing{Connect: 5 * time.Second, Receipt: 5 * time.Second, Tick: 25 * time.Millisecond, Write: time.Minute}
	}
	return Timing{Connect: 5 * time.Second, Receipt: 30 * time.Second, Tick: time.Second, Write: time.Minute}
}

// limits returns c.Limits with the defaults filled in.
func (c Config) limits() Limits {
	l, d := c.Limits, Standard.Limits()
	if c.Rules == MoonSTOMP {
		l, d = cmp.Or(l, MoonSTOMP.Limits()), Limits{Backlog: d.Backlog, Body: d.Body, Headers: d.Headers, Line: d.Line}
	}
	defaults := d.fields()
	for i, f := range l.fields() {
		*f.value = cmp.Or(*f.value, *defaults[i].value)
	}
	return l
}

// timing returns c.Timing with the defaults filled in.
func (c Config) timing() Timing {
	if c.Rules == MoonSTOMP {
		return cmp.Or(c.Timing, MoonSTOMP.Timing())
	}
	t, d := c.Timing, Standard.Timing()
	defaults := d.fields()
	for i, f := range t.fields() {
		*f.value = cmp.Or(*f.value, *defaults[i].value)
	}
	return t
}

// session returns the configuration of the client's session, but for its profile.
func (c Config) session() session.Config {
	l := c.limits()
	cfg := session.Config{
		Limits: session.Limits{
			Subscriptions: l.Subscriptions, Transactions: l.Transactions, Receipts: l.Receipts, Deliveries: l.Deliveries,
		},
		Tolerance: c.Tolerance.Milliseconds(),
	}
	if c.Rules == Standard {
		cfg.Lenient = true
		cfg.Frames = frame.Limits{Line: l.Line, Headers: l.Headers, Body: l.Body, Events: math.MaxInt}
	}
	return cfg
}
