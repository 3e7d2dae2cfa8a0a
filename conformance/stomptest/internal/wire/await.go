package wire

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// A Match tells whether a frame is the one waited for.
type Match func(*Frame) bool

// Is matches frames by command and header values.
func Is(command string, kv ...string) Match {
	return func(f *Frame) bool {
		if f.Command != command {
			return false
		}
		for i := 0; i+1 < len(kv); i += 2 {
			if v, ok := f.Lookup(kv[i]); !ok || v != kv[i+1] {
				return false
			}
		}
		return true
	}
}

// HasBody matches a MESSAGE with that body.
func HasBody(body string) Match {
	return func(f *Frame) bool { return f.Command == "MESSAGE" && string(f.Body) == body }
}

// Reply is what waiting for a frame came to.
type Reply struct {
	Frame *Frame // the frame, nil if it did not come
	Error *Frame // an ERROR that came instead
	Ended conformance.Ending
	Code  int  // of a WebSocket that the target closed
	Timed bool // the deadline passed with the connection open
}

// TooBig reports whether a WebSocket was closed for a message's size (RFC 6455, section 7.4.1).
func (o Reply) TooBig() bool { return o.Code == 1009 }

// String says what was seen, for a report.
func (o Reply) String() string {
	switch {
	case o.Frame != nil:
		return o.Frame.String()
	case o.Error != nil:
		return o.Error.String()
	case o.TooBig():
		return "WebSocket closed with status 1009: the message is over a size limit"
	case o.Code != 0:
		return fmt.Sprintf("WebSocket closed with status %d", o.Code)
	case o.Ended != conformance.Open:
		return "connection " + o.Ended.String()
	default:
		return "nothing"
	}
}

// Objection is like String, with only the text of an ERROR.
func (o Reply) Objection() string {
	if o.Error == nil {
		return o.String()
	}
	// The body is often a stack trace, of which the first line says enough.
	body, _, _ := strings.Cut(strings.TrimSpace(string(o.Error.Body)), "\n")
	text := o.Error.Get("message")
	if len(text) < 30 && body != "" && body != text {
		text = strings.TrimPrefix(text+": "+body, ": ")
	}
	return "ERROR " + Quoted(text, 200)
}

// Rejection returns the first ERROR of a connection, even if a wait has taken it, or else its end by the target.
func (p *Conn) Rejection() (o Reply, rejected bool) {
	p.TakeIn()
	if p.failure != nil {
		return Reply{Error: p.failure}, true
	}
	e, _ := p.Socket.Ending()
	return Reply{Ended: e, Code: p.Socket.CloseCode()}, e != conformance.Open && e != conformance.Ours
}

// Kind says what was seen without anything that differs from run to run.
func (o Reply) Kind() string {
	switch {
	case o.Frame != nil:
		return o.Frame.Command
	case o.Error != nil:
		return "ERROR"
	case o.Ended != conformance.Open:
		return "connection " + o.Ended.String()
	default:
		return "no answer"
	}
}

// Await waits for the first frame that matches and takes it out of the inbox. It ends early when an
// ERROR arrives that does not match, or the connection ends. It gives no verdict.
func (p *Conn) Await(match Match, within time.Duration) (o Reply) {
	if within > 0 {
		p.awaited = match // and not a glance at what else has come
	}
	o.Timed = true
	p.wait(within, func(deadline time.Time) bool {
		if o.Timed {
			o = p.awaitUntil(match, deadline)
		}
		return !o.Timed
	})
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

// Expect waits for a frame. When it does not come law is broken and the case ends; with an empty
// law the frame is a prerequisite, and the case is blocked.
func (p *Conn) Expect(law, reason, what string, match Match) *Frame {
	p.T.Step()
	o := p.Await(match, p.T.Patience())
	if o.Frame == nil {
		p.Miss(law, reason, what, o)
	}
	return o.Frame
}

func (p *Conn) Miss(law, reason, what string, o Reply) {
	if o.TooBig() {
		p.T.Unsupported("%s", o)
	}
	// No heart-beat goes out during a wait, so a target that was slow to answer may have given the client up.
	RequireWithin(p.T.T, max(p.longestSilence, p.Silence()), p.Promise)
	b := conformance.Break{Law: law, Reason: reason, Expected: what, Seen: o.String(), Timed: o.Timed}
	if law != "" {
		b.Symptom = p.WhyMissed()
	}
	p.T.Missed(b, o.Ended)
}

// NoError returns the symptom of a target that answers an invalid frame otherwise than with ERROR. what is a noun: "an unknown command".
func NoError(what string, o Reply) conformance.Symptom {
	return monitor.NoError(what, o.Ended != conformance.Open)
}

// Receipt waits for the RECEIPT of an id.
func (p *Conn) Receipt(law, reason, id string) *Frame {
	return p.Expect(law, reason, "RECEIPT receipt-id:"+id, Is("RECEIPT", "receipt-id", id))
}

// Message waits for the next MESSAGE.
func (p *Conn) Message(law, reason string) *Frame {
	return p.Expect(law, reason, "MESSAGE", Is("MESSAGE"))
}

// MessageOf waits for the MESSAGE with that body.
func (p *Conn) MessageOf(law, reason, body string) *Frame {
	return p.Expect(law, reason, fmt.Sprintf("MESSAGE with body %q", conformance.EscapeMax([]byte(body), 80)), HasBody(body))
}

// Error waits for the ERROR that answers what. An end of the connection without it breaks law.
func (p *Conn) Error(law, reason, what string) *Frame {
	p.T.Step()
	o := p.Await(Is("ERROR"), p.T.Patience())
	if o.Frame == nil {
		p.T.Means(p.Showing(NoError(what, o)))
		p.Miss(law, reason, "ERROR", o)
	}
	return o.Frame
}

// End waits for the target to end the connection, counting from its ERROR; frames that arrive meanwhile stay in the inbox.
func (p *Conn) End(law, reason string) {
	p.T.Step()
	within := p.T.Timing().Close
	if !p.erred.IsZero() {
		within -= time.Since(p.erred)
	}
	if p.Ends(max(p.T.Profile().Timing().Quiet, within)) {
		return
	}
	if p.traffic != nil {
		p.T.CatchUp(p)
	}
	// A late close may come from a target that was paused, or from its idle timeout. The two look the same, so neither pass nor fail is safe.
	if p.Ends(p.T.Profile().Timing().Quiet) {
		p.T.OutOfTime("the connection ended later than %v; if that is intended, raise deadlines.close in the profile", p.T.Timing().Close)
	}
	symptom := monitor.StaysOpen
	symptom.InvalidInput, symptom.Evidence = true, "ERROR"
	p.T.Broken(conformance.Break{
		Law: law, Reason: reason, Timed: true, Symptom: p.Showing(symptom),
		Expected: fmt.Sprintf("end of the connection within %v", p.T.Timing().Close), Seen: "connection still open",
	})
}

// Ends waits for the end of the connection and tells whether it came. It gives no verdict.
func (p *Conn) Ends(within time.Duration) bool {
	deadline := time.Now().Add(within)
	for p.Pull(deadline) {
	}
	e, _ := p.Socket.Ending()
	return e != conformance.Open
}

// Quiet watches for the quiet window and breaks law if a frame arrives that matches.
func (p *Conn) Quiet(law, reason string, match Match) bool {
	p.T.Step()
	f := p.Watch(match, p.T.Timing().Quiet)
	if f == nil {
		return true
	}
	p.T.Broken(conformance.Break{Law: law, Reason: reason, Expected: "no such frame", Seen: f.String(), Symptom: p.T.Unexpected(f)})
	return false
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
		p.T.Watched(within)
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

// AnyFrame matches every frame.
func AnyFrame(*Frame) bool { return true }
