package check

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// RequireApart is for a case about splits. It waits longer for each read, and does not pass if a stall has joined pieces even so.
func (p *Conn) RequireApart() {
	p.ReadWait = p.T.WithoutUtmost(p.T.Timing().Reply) / 2
	p.T.controls = append(p.T.controls, control{run: func(s *T) {
		if p.Unheeded {
			s.OutOfTime("the target read nothing for %v, so it may have read several pieces as one; raise deadlines.reply", p.ReadWait)
		}
	}})
}

// A Conn is a connection whose waits can be checks.
type Conn struct {
	*wire.Conn
	T *T
}

// With returns a connection of the client of s with its checks; nil for nil.
func (s *T) With(p *wire.Conn) *Conn {
	if p == nil {
		return nil
	}
	return &Conn{p, s}
}

// Open is [wire.Client.Open].
func (s *T) Open(name string) *Conn { return s.With(s.Client.Open(name)) }

// Wrap is [wire.Client.Wrap].
func (s *T) Wrap(name string, c *conformance.Conn) *Conn { return s.With(s.Client.Wrap(name, c)) }

// TrySession is [wire.Client.TrySession].
func (s *T) TrySession(name string) *Conn { return s.With(s.Client.TrySession(name)) }

// Connect opens a session under the case's version; more headers go into CONNECT. A target that
// does not answer CONNECTED blocks the case: connecting is judged by cases of its own.
func (s *T) Connect(name string, kv ...string) *Conn {
	v := s.Version()
	if v == "" {
		v = s.Best()
	}
	return s.ConnectAs(name, v, kv...)
}

// ConnectAs is Connect under a version of the caller's choice.
func (s *T) ConnectAs(name, version string, kv ...string) *Conn {
	p := s.Open(name)
	p.Send(s.ConnectFrame(version, kv...))
	f := p.Expect("", "connecting as "+name, "CONNECTED", wire.Is("CONNECTED"))
	got := f.Get("version")
	if got == "" {
		got = "1.0"
	}
	if got != version {
		s.Blocked("stomp/server/negotiate/single-version", "offered %s alone, got %s", version, got)
	}
	p.Version = version
	return p
}

// Subscribe subscribes and waits until the target has dealt with it. Extra headers follow.
func (p *Conn) Subscribe(id, destination, ack string, kv ...string) {
	f := wire.NewFrame("SUBSCRIBE", "id", id, "destination", destination)
	if ack != "" {
		f.With("ack", ack)
	}
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	p.Confirmed(f)
	if p.T.Receipts("SUBSCRIBE") {
		p.Sync()
	}
}

// Sync waits until the target has dealt with what p sent, as a prerequisite.
func (p *Conn) Sync() { p.SyncUnder("", "the target deals with the frames sent so far") }

// SyncUnder is Sync where a refusal of what was sent breaks law.
func (p *Conn) SyncUnder(law, reason string) {
	p.T.Step()
	if o := p.Barrier(); o.Frame == nil {
		p.Miss(law, reason, "the session goes on", o)
	}
}

// Accepted sends a frame whose refusal breaks law.
func (p *Conn) Accepted(law, reason string, f *wire.Frame) {
	p.T.Step()
	if o := p.Ask(f); o.Frame == nil {
		p.Miss(law, reason, f.Command+" is accepted", o)
	}
}

// Confirmed sends a frame and waits until the target has dealt with it, as a prerequisite.
func (p *Conn) Confirmed(f *wire.Frame) { p.Accepted("", f.Command+" is processed", f) }

// CatchUp is [wire.Client.CatchUp].
func (s *T) CatchUp(waiting ...*Conn) (prompt bool) {
	conns := make([]*wire.Conn, len(waiting))
	for i, p := range waiting {
		conns[i] = p.Conn
	}
	return s.Client.CatchUp(conns...)
}

// MoveTo gives a connection that is not recorded to another attempt.
func (p *Conn) MoveTo(s *T) { p.T, p.Client = s, s.Client }
