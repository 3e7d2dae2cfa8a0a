package sseproxy

import (
	"cmp"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

func endCases() []conformance.Case {
	return []conformance.Case{
		newCase("end/in-order", "the response ends when the upstream's does", lawEnding, endsInOrder),
		newCase("end/broken-upstream", "a stream that broke does not look complete", lawEnding, showsBreak),
		newCase("end/broken-inside-a-line", "an upstream that breaks inside a line yields no half event", lawHalf, func(t *T) { halfEvent(t, 4, true) }),
		newCase("end/broken-before-the-blank-line", "an upstream that breaks before the blank line yields no event", lawHalf, func(t *T) { halfEvent(t, 1, true) }, anyEvents),
		newCase("end/ended-before-the-blank-line", "an upstream that ends before the blank line yields no event", lawHalf, func(t *T) { halfEvent(t, 1, false) }, anyEvents),
		newCase("end/client-leaves", "the upstream request is closed when the client leaves", lawLeave, func(t *T) { clientLeaves(t, false) }),
		newCase("end/client-leaves-while-idle", "the upstream request is closed when the client leaves an idle stream", lawLeave, func(t *T) { clientLeaves(t, true) }),
	}
}

// flowing opens a stream and sends one event. A relay that buffers gets a moment for it, and is judged all the same.
func (t *T) flowing() *exchange {
	x := t.open("", ask{})
	x.start()
	x.say("first.")
	x.await(t.Timing().Quiet, func() bool { return x.has("first.") })
	return x
}

// retried reports whether the relay has asked the upstream again, which is a way to go on with a stream.
func (x *exchange) retried() bool {
	calls, _ := x.t.upstream.counts(x.expected)
	return calls > 1
}

var staysOpen = misbehaves(conformance.SymptomStaysOpen, "", "Leaves the client's stream open after the upstream's has ended")

func endsInOrder(t *T) {
	x := t.flowing()
	x.finish()
	x.claims(lawEnding, atClient(true, "END"))
	x.await(t.Timing().Reply, x.ended)
	x.needIntact()
	b := conformance.Break{Law: lawEnding, Reason: "the end of the stream is passed on", Expected: "a complete response", Seen: x.client.Resp.State()}
	b.Symptom = misbehaves(conformance.SymptomCloses, "", "Breaks the client's connection when the upstream's stream ends in order")
	if !x.ended() {
		b.Symptom, b.Timed = staysOpen, true
	}
	t.Expect(x.client.Resp.End.Clean() || x.retried(), b)
}

func showsBreak(t *T) {
	x := t.flowing()
	x.abort(true)
	x.await(t.Timing().Reply, x.ended)
	x.claims(lawEnding, atClient(false, "END"))
	if !x.ended() {
		ends := atClient(true, "END")
		ends.Closes = true
		x.claims(lawEnding, ends)
	}
	events := x.relay.Events()
	told := len(events) > t.Greetings && !strings.Contains(events[len(events)-1].Data, "first.") && events[len(events)-1].Data != t.Farewell
	if x.down.llm() {
		told = raises(x.down.follow(events))
	}
	b := conformance.Break{Law: lawEnding, Reason: "a broken stream must not look complete", Expected: "a broken response, or an error event", Seen: x.client.Resp.State()}
	b.Symptom = misbehaves(conformance.SymptomChanged, "ending", "Ends the response normally although the upstream's connection broke").After(inventsEnding)
	if !x.ended() {
		b.Symptom, b.Timed = misbehaves(conformance.SymptomStaysOpen, "break", "Leaves the client's stream open after the upstream's connection broke").After(staysOpen), true
	}
	t.Expect(told || x.client.Resp.Status >= 500 || x.ended() && !x.client.Resp.End.Clean() || !x.ended() && x.retried(), b)
}

// halfEvent leaves so many bytes of an event unsent.
func halfEvent(t *T, unsent int, broken bool) {
	const text = "unfinished event"
	x := t.flowing()
	whole := x.up.event(text)
	if unsent > 1 {
		unsent += len(whole) - strings.Index(whole, text) - len(text)
	}
	x.write(whole[:len(whole)-unsent])
	// A reset discards what the relay has not read yet, and a sound relay gives no sign of having read half an event.
	time.Sleep(5 * pause)
	if broken {
		x.abort(true)
	} else {
		x.end()
	}
	x.await(t.Timing().Reply, x.ended)
	if _, found := x.relay.HalfEvent(); !found && !x.ended() && t.endsResponse(broken) {
		x.outwait()
	}
	x.claims(lawHalf, atClient(false, "EVENT", "unfinished"))
	b, found := x.relay.HalfEvent()
	if found {
		b = t.explainHalf(b, unsent == 1)
	}
	b.Monitored = true
	t.Expect(!found, b)
}

// endsResponse reports whether the relay ends the client's response after the upstream's, in a stream of whole events.
func (t *T) endsResponse(broken bool) bool {
	if !broken {
		return t.passesEndOn
	}
	control := t.trial(func(t *T) {
		t.Outwaits = true
		x := t.flowing()
		x.abort(true)
		if !x.await(t.Timing().Reply, x.ended) {
			t.Unsupported("the response stays open")
		}
	})
	return control.Verdict != conformance.Unsupported
}

// explainHalf names the defects that would also complete half an event: a relay that takes every read or line for an event does the
// same in the middle of a stream.
func (t *T) explainHalf(b conformance.Break, lineEnded bool) conformance.Break {
	if lineEnded {
		b.Symptom = b.Symptom.After(endsEachLine)
	}
	plain, cut := samples[0], samples[2]
	if res, broken, _ := t.simplerFailure(cut.script(t.format).features(), []sample{plain, cut}); broken {
		b.Symptom = b.Symptom.After(res.Findings[0].Symptom)
	}
	return b
}

// fewSteps leaves room in a script for a few events behind the client's leaving.
const fewSteps = 6

func clientLeaves(t *T, idle bool) {
	x := t.flowing()
	if x.call.Context().Err() != nil {
		t.Inconclusive("the proxy closed the upstream request before the client left; the client has: %s", x.client.Answer())
	}
	x.client.Close()
	x.logged(repro.Step{Conn: clientConn, Do: repro.Close})
	leaves := repro.Expectation{Conn: upstreamConn, Closes: true, Wanted: true}
	x.claims(lawLeave, leaves)
	keepsReading := misbehaves(conformance.SymptomStaysOpen, "upstream", "Keeps the upstream request open after the client has left")
	b := conformance.Break{
		Law: lawLeave, Reason: "the upstream request is closed when the client leaves", Expected: "closed", Timed: true,
		Seen: fmt.Sprintf("still open after %v", t.Timing().Reply), Symptom: keepsReading,
	}
	if idle {
		b.Symptom = misbehaves(conformance.SymptomStaysOpen, "idle upstream", "Does not notice that the client has left until the next event").After(keepsReading)
	}
	closed := false
	for until := time.Now().Add(t.Timing().Reply); !closed && time.Now().Before(until); {
		select {
		case <-x.call.Context().Done():
			closed = true
			casecontext.ConnectionsOf(t.Context()).SawClose()
		case <-time.After(t.Timing().Reply / 20):
			if !idle {
				x.say("more.")
			}
			if x.claim.steps < len(x.steps) && len(x.steps) <= fewSteps {
				x.claims(lawLeave, leaves)
			}
		}
	}
	if !x.has("first.") {
		b.Symptom = b.Symptom.After(buffering) // a relay that never writes cannot notice
	}
	t.Expect(closed, b)
}

func forwardCases() []conformance.Case {
	cases := []conformance.Case{
		newCase("forward/last-event-id", "Last-Event-ID reaches the upstream", lawForward, func(t *T) {
			const id = "event-4711"
			x := t.open("", ask{header: map[string]string{"Last-Event-ID": id}})
			x.claims(lawForward, repro.Expectation{Conn: upstreamConn, Match: repro.Matching("", id), Wanted: true})
			seen := x.call.Header.Get("Last-Event-ID")
			t.OnFailure(loses(conformance.SymptomMissing, "Last-Event-ID", "Does not pass Last-Event-ID on, so that a client which reconnects cannot resume"))
			t.Check(seen == id || strings.Contains(x.call.URL.RawQuery, id), lawForward, "Last-Event-ID is passed on", id, cmp.Or(seen, "no such header"))
		}, anyEvents),
		newCase("forward/status-204", "status 204 reaches the client", lawForward, func(t *T) { forwardsStatus(t, http.StatusNoContent) }, anyEvents),
		newCase("forward/status-429", "status 429 reaches the client", lawForward, func(t *T) { forwardsStatus(t, http.StatusTooManyRequests) }),
	}
	// A gateway may stop using an upstream for a while after 429, so that case is the very last.
	cases[2].Alone = true
	return cases
}

func forwardsStatus(t *T, status int) {
	x := t.open("", ask{refusal: status})
	t.Event(x.name, fmt.Sprint("answers with status ", status))
	refuse(x.call.w, status)
	fields := "Content-Length: 0\r\n"
	if status == http.StatusTooManyRequests {
		fields += retryAfter + ": " + retryAfterSeconds + "\r\n"
	}
	x.loggedHead(status, fields)
	x.end()
	x.claims(lawForward, atClient(true, fmt.Sprint("HTTP/1.1 ", status)))
	// A gateway may try again a few times.
	if !x.await(5*t.Timing().Reply, func() bool { return x.client.Resp.Status != 0 }) && !x.ended() {
		t.Inconclusive("no answer within %v", 5*t.Timing().Reply)
	}
	s := misbehaves(conformance.SymptomChanged, "status", "Does not pass on the upstream's status").For(fmt.Sprint("for ", status))
	s.Evidence, s.BrokenOff = "HTTP/1.", x.client.Resp.Status == 0 && !x.client.Resp.End.Malformed()
	t.OnFailure(s)
	t.Equal(lawForward, "the status is passed on", status, x.client.Resp.Status)
	if status != http.StatusTooManyRequests || x.client.Resp.Status != status {
		return
	}
	x.claims(lawForward, atClient(true, "HTTP/1.1 429", "\nretry-after:"))
	s = misbehaves(conformance.SymptomMissing, retryAfter, "Drops Retry-After from the upstream's status 429")
	s.Effect, s.Evidence = "clients try again after their own backoff, while the limit still holds", "HTTP/1."
	// A gateway may know better than the upstream when it will serve again, so any value counts.
	_, passed := x.client.Resp.Field(retryAfter)
	t.Expect(passed, conformance.Break{Law: lawForward, Reason: "Retry-After is passed on", Expected: retryAfter, Seen: "no such header", Symptom: s})
}
