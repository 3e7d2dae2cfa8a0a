package sseproxy

import (
	"crypto/rand"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A hold is a part of a stream that a relay may delay: an event, the head or a comment.
type hold struct {
	id, title, law string
	what           string // for a headline
	when           string
	header         map[string]string // of the request
	gzip           bool
	sizes          []int // of events

	// Of a hold that crosses features; see crossing.
	crossed  bool
	lineEnd  string
	format   *format // nil: the relay's own
	features []feature
	varies   string // the end of when, in which holds with one cause may differ
}

var holds = []hold{
	{id: "event", title: "each event arrives before the next is sent", law: lawPrompt, what: "events", sizes: []int{0, 0, 0}},
	{id: "large-event", title: "a large event arrives before the next is sent", law: lawPrompt, what: "the end of a large event", sizes: []int{5000, 20_000, 60_000}},
	{
		id: "client-accepts-gzip", title: "events arrive one by one if the client accepts gzip", law: lawPrompt, what: "events", when: "when the client accepts gzip",
		header: acceptsGzip, sizes: []int{0, 2000, 0},
	},
	{
		id: "gzip-upstream", title: "the events of a gzip upstream arrive one by one", law: lawPrompt, what: "events", when: "when the upstream uses gzip",
		header: acceptsGzip, gzip: true, sizes: []int{0, 0, 0},
	},
	{id: "head", title: "the response head arrives before any event", law: lawHead, what: "the response head"},
	{id: "comment", title: "a comment arrives by itself", law: lawComments, what: "keep-alive comments"},
}

var (
	buffering   = conformance.Symptom{Cause: "response buffering"}
	compressing = conformance.Symptom{Cause: "buffering in gzip"}
)

func promptCases() (cases []conformance.Case) {
	for _, h := range holds {
		cases = append(cases, newCase("prompt/"+h.id, h.title, h.law, func(t *T) { t.checkHold(h) }))
	}
	return cases
}

// held sends one thing at a time, and returns the test for the first that does not arrive; nil if all do.
func (t *T) held(h hold, name string, fields ...string) (x *exchange, arrived func() bool) {
	x = t.open(name, ask{header: h.header})
	x.circumstance, x.features, x.lineEnd = when(h.when), h.features, h.lineEnd
	t.sent.add(h.features...)
	if h.format != nil {
		x.speak(h.format, h.format)
	}
	if h.gzip {
		x.needGzip()
		fields = append(fields, "Content-Encoding", "gzip")
	}
	x.head(fields...)
	missing := func(test func() bool) bool {
		arrived = test
		return !x.await(wire.ShortReply(t.T.T), test)
	}
	x.claims(lawHead, atClient(true, "HTTP/"))
	if h.law == lawHead && missing(func() bool { return x.client.Resp.Status != 0 }) {
		return x, arrived
	}
	x.write(x.up.opening)
	if h.law == lawComments {
		// Some relays send nothing before the first event, which another case reports.
		x.say("first.")
		x.await(t.Timing().Quiet, func() bool { return x.has("first.") })
		from := len(x.received)
		t.sent.add(commented)
		x.write(": " + upstreamComment + "\n\n")
		if missing(func() bool { return commentLine.Match(x.received[from:]) }) {
			return x, x.hasUpstreamComment
		}
	}
	for n, size := range h.sizes {
		end := fmt.Sprint("end", n, ".")
		x.say(strings.Repeat("x", size) + end)
		x.claims(lawPrompt, atClient(true, "EVENT", end))
		if missing(func() bool { return x.has(end) }) {
			return x, arrived
		}
	}
	// A broken upstream kills some relays, which is for the cases about it to show.
	t.Cleanup(func() {
		x.finish()
		x.await(t.Timing().Quiet, x.ended)
	})
	return x, nil
}

// release finds out what makes the relay let go; empty if nothing does.
func (x *exchange) release(arrived func() bool) string {
	if len(x.sent) == 0 {
		x.write(x.up.opening)
	}
	x.say("next.")
	if x.await(x.t.Timing().Quiet, arrived) {
		return "until the next event is sent"
	}
	// What a later event has overtaken is lost, and no buffer needs filling.
	for n := 0; n < 128 && (n > 0 || !x.has("next.")); n++ {
		// Random text fills the buffer of a compressor too.
		var text strings.Builder
		for text.Len() < 2000 {
			text.WriteString(rand.Text())
		}
		x.say(text.String())
	}
	if x.await(2*x.t.Timing().Quiet, arrived) {
		return "until a buffer is full"
	}
	x.finish()
	x.drain()
	if arrived() {
		return "until the upstream ends the stream"
	}
	return ""
}

// remedy returns a function that tries, once, whether X-Accel-Buffering: no keeps the relay from holding back.
func (t *T) remedy(h hold) (isCured func() bool) {
	var trying longlock.Mutex
	var tried conformance.CaseResult
	return func() bool {
		trying.Lock()
		defer trying.Unlock()
		if tried.Verdict == "" {
			tried = t.trial(func(t *T) {
				_, arrived := t.held(h, "", "X-Accel-Buffering", "no")
				t.Check(arrived == nil, h.law, h.title, "", "")
			})
		}
		return tried.Verdict == conformance.Pass
	}
}

func (t *T) checkHold(h hold) {
	isCured := t.remedy(h)
	if !t.oneAtATime && !h.crossed {
		// On a relay that buffers both streams wait out the deadline, so they overlap.
		early := time.AfterFunc(t.Timing().Quiet, func() { isCured() })
		defer func() {
			if !early.Stop() {
				isCured()
			}
		}()
	}
	b, isHeld := t.observeHold(h)
	if !isHeld {
		return
	}
	if h.crossed {
		t.Stopped(b) // simplestHold finds its conditions
	}
	if h.when != "" {
		control := triage.Of(t.tryHold(crossing{}))
		if control == triage.Passes && slices.Max(h.sizes) > 0 {
			large := t.trial(func(t *T) { t.checkHold(h.withoutGzip()) })
			if large.Verdict == conformance.Lax {
				t.adoptSimpler(h, large)
				return
			}
			control = triage.Of(large)
		}
		b.Symptom = triage.Narrowed(b.Symptom, triage.Beside(control, h.when))
	}
	b.Symptom = h.withCause(b.Symptom, isCured())
	t.Broken(b)
}

// observeHold plays a hold, and says what was held back and until when. It ends the case if that never arrives.
func (t *T) observeHold(h hold) (b conformance.Break, isHeld bool) {
	x, arrived := t.held(h, "")
	t.Step()
	if arrived == nil {
		return b, false
	}
	watched := h.law == lawComments && x.has("first.") // a relay that buffers events would hold its keep-alives too
	if watched && x.sendsOwnKeepAlive() {
		t.Note("comments", "the upstream's did not arrive, and the relay sends keep-alives of its own")
		x.finish()
		x.drain()
		return b, false
	}
	if watched && (x.ended() || arrived()) {
		// A timer of the relay has acted meanwhile, so this stream no longer shows what releases a comment.
		watched = false
		x.abort(false)
		if x, arrived = t.held(h, "again"); arrived == nil {
			t.OutOfTime("a comment arrived in time on only one of two streams")
		}
	}
	until := x.release(arrived)
	b = conformance.Break{Law: h.law, Reason: h.title, Expected: "it arrives with nothing behind it", Timed: true}
	if until == "" {
		x.needIntact(split, large, commented, gzipped)
		if h.law != lawComments {
			t.Inconclusive("the client has: %s", x.client.Answer())
		}
		b.Seen, b.Symptom, b.Timed = "the upstream's comment had not arrived by the end of the stream", dropsComments, false
		if watched {
			b.Seen = fmt.Sprintf("it never came, nor a keep-alive in %v; raise deadlines.case to wait longer", t.keepAliveWindow())
		}
		t.Stopped(b)
	}
	if h.law == lawHead {
		until = strings.Replace(until, "next", "first", 1)
	}
	x.abort(false) // or a relay that serves one stream at a time would keep the trial waiting
	b.Seen = fmt.Sprintf("nothing within %v; it was held %s", wire.ShortReply(t.T.T), until)
	b.Symptom = misbehaves(conformance.SymptomDelayed, h.id, fmt.Sprintf("Holds back %s %s", h.what, until))
	return b, true
}

// withCause completes the symptom of a hold, so that all which one buffer explains become one defect.
func (h hold) withCause(s conformance.Symptom, cured bool) conformance.Symptom {
	cure := "despite"
	if cured {
		cure = "unless the upstream sends"
	}
	s.Headline, s.When = s.Headline+", "+cure+" X-Accel-Buffering: no", ""
	switch {
	case h.id == "event":
		s.Cause, s.Always = buffering.Cause, true
	case cured && h.id == "large-event":
		s.Cause = buffering.Cause
	case h.id == "client-accepts-gzip":
		s = s.After(buffering)
		s.Cause = compressing.Cause
	case h.gzip:
		s = s.After(buffering, compressing)
	default:
		s = s.After(buffering)
	}
	return s
}

// withoutGzip returns the control of a hold that has both gzip and a large event.
func (h hold) withoutGzip() hold {
	large := crossing{size: 1}.hold()
	large.sizes = h.sizes
	return large
}

// adoptSimpler reports a hold whose large event is held back without gzip too. Gzip is to blame only if it also holds back small events.
func (t *T) adoptSimpler(h hold, large conformance.CaseResult) {
	h.sizes = make([]int, len(h.sizes))
	if small := t.trial(func(t *T) { t.checkHold(h) }); small.Verdict == conformance.Lax {
		t.adopt(small, false)
		return
	}
	t.adopt(large, false)
}
