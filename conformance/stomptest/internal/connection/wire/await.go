package wire

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
)

// Rejection returns the first ERROR of a connection, even if a wait has taken it, or else its end by the target.
func (p *Conn) Rejection() (o Reply, rejected bool) {
	p.TakeIn()
	if p.failure != nil {
		return Reply{Error: p.failure}, true
	}
	e, _ := p.Socket.Ending()
	return Reply{Ended: e, Code: p.Socket.CloseCode()}, e != conformance.Open && e != conformance.Ours
}

// Await waits for the first frame that matches and takes it out of the inbox. It ends early when an
// ERROR arrives that does not match, or the connection ends. It gives no verdict.
func (p *Conn) Await(match Match, within time.Duration) (o Reply) {
	if within > 0 {
		p.Awaited = match // and not a glance at what else has come
	}
	o.Timed = true
	p.wait(within, func(deadline time.Time) bool {
		if o.Timed {
			o = p.awaitUntil(match, deadline)
		}
		return !o.Timed
	})
	if o.Timed {
		p.noteOverdue(match, within)
	}
	if o.Frame != nil && o.Frame.Command == "CONNECTED" {
		p.liveHistory(o.Frame)
	}
	return o
}

func (p *Conn) awaitUntil(match Match, deadline time.Time) Reply {
	var over *Reply
	for seen := 0; ; {
		for ; seen < len(p.Inbox); seen++ {
			f := p.Inbox[seen]
			if match(f) {
				p.Inbox = slices.Delete(p.Inbox, seen, seen+1)
				return Reply{Frame: f}
			}
			if f.Command == "ERROR" {
				p.Inbox = slices.Delete(p.Inbox, seen, seen+1)
				return Reply{Error: f}
			}
		}
		if over != nil {
			return *over
		}
		if p.Pull(deadline) {
			continue
		}
		over = &Reply{Timed: true}
		if e, at := p.Socket.Ending(); e != conformance.Open {
			// An ERROR and the end may both have come since the deadline. What was sent before the end counts.
			for p.Pull(at) {
			}
			over = &Reply{Ended: e, Code: p.Socket.CloseCode()}
		}
	}
}

// Ends waits for the end of the connection and tells whether it came. It gives no verdict.
func (p *Conn) Ends(within time.Duration) bool {
	deadline := time.Now().Add(within)
	for p.Pull(deadline) {
	}
	e, _ := p.Socket.Ending()
	return e != conformance.Open
}

// Watch waits for a frame that matches, for the whole of within; nil when none came. Unlike Await
// it does not end early at an ERROR, and records the window of the absence.
func (p *Conn) Watch(match Match, within time.Duration) (found *Frame) {
	p.wait(within, func(deadline time.Time) bool {
		for seen, more := 0, true; found == nil; more = p.Pull(deadline) {
			if i := slices.IndexFunc(p.Inbox[seen:], match); i >= 0 {
				found = p.Inbox[seen+i]
				p.Inbox = slices.Delete(p.Inbox, seen+i, seen+i+1)
				return true
			}
			if !more {
				break
			}
			seen = len(p.Inbox)
		}
		how, _ := p.Socket.Ending()
		return found != nil || how != conformance.Open
	})
	if found == nil {
		p.Client.Watched(within)
	}
	return found
}

// Drain takes every frame that matches out of the inbox, without waiting.
func (p *Conn) Drain(match Match) []*Frame {
	for p.Pull(time.Now()) {
	}
	var out []*Frame
	p.Inbox = slices.DeleteFunc(p.Inbox, func(f *Frame) bool {
		if match(f) {
			out = append(out, f)
			return true
		}
		return false
	})
	return out
}

// Refusal quotes an ERROR that has arrived, or says that the target ended the connection; empty if neither.
func (p *Conn) Refusal() string {
	for p.Pull(time.Now()) {
	}
	if i := slices.IndexFunc(p.Inbox, Is("ERROR")); i >= 0 {
		return Reply{Error: p.Inbox[i]}.Objection()
	}
	if e, _ := p.Socket.Ending(); e != conformance.Open && e != conformance.Ours {
		return Reply{Ended: e, Code: p.Socket.CloseCode()}.String()
	}
	return ""
}
