package client

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A sign is one kind of data that shows a server to be alive.
type sign struct {
	name, what string
	versions   []string
	symptom    driver.Symptom
	// prepare returns what gives the i-th of n signs. The last one must leave no frame unfinished.
	prepare func(s *driver.Subscription, n int) func(i int)
}

var signs = []sign{
	{"eol", "EOLs", traits.Since11, ignoresBeats, beatsWith("\n")},
	{"crlf", "CR LF", traits.Only12, ignoresCRLF, beatsWith("\r\n")},
	{"message", "MESSAGE frames", traits.Since11, ignoresFrames, func(s *driver.Subscription, _ int) func(int) {
		return func(i int) { s.Deliver(fmt.Sprintf("in place of beat %d", i)) }
	}},
	{"receipt", "RECEIPT frames", traits.Since11, ignoresLife("RECEIPT frames").After(ignoresBeats, ignoresFrames), confirmsSends},
	{"part-of-head", "parts of a frame's headers", traits.Since11, ignoresParts, trickles(func(frame string) int { return 0 })},
	{"part-of-body", "parts of a frame's body", traits.Since11, ignoresParts, trickles(func(frame string) int { return len(frame) - len(trickledBody) })},
}

const trickledBody = "a-body-with-more-octets-than-there-are-signs"

func beatsWith(eol string) func(*driver.Subscription, int) func(int) {
	return func(s *driver.Subscription, _ int) func(int) {
		return func(int) { s.Conn.RawString(eol) }
	}
}

// trickles sends a MESSAGE octet by octet from an offset on, and the rest with the last sign.
func trickles(from func(frame string) int) func(*driver.Subscription, int) func(int) {
	return func(s *driver.Subscription, n int) func(int) {
		frame := string(s.MessageFrame(trickledBody).Encode(s.Conn.Version))
		written, end := 0, from(frame)
		return func(i int) {
			end++
			// A packet that is or begins with an LF is a matter for other cases.
			if frame[end] == '\n' {
				end++
			}
			if i == n-1 {
				end = len(frame)
			}
			s.Conn.RawString(frame[written:end])
			written = end
		}
	}
}

// confirmsSends returns what has the client ask for a RECEIPT, which the broker gives at once.
func confirmsSends(s *driver.Subscription, _ int) func(int) {
	c := s.Client
	if !c.Has(traits.Receipts) && !c.Has(driver.OwnHeaders) {
		c.Unsupported("a user can ask for a receipt neither by the library's call nor by a header")
	}
	ask := func(i int) (confirmed bool) {
		order := driver.Fields{"destination": "/queue/a", "body": driver.Octets("x"), "text": true, "receipt": true}
		if !c.Has(traits.Receipts) {
			order["receipt"], order["headers"] = false, map[string]string{"receipt": fmt.Sprint("sign-", i)}
		}
		r, err := c.Order("send", order).Try()
		if err != nil || r.Error != "" {
			return false
		}
		f := s.Conn.Await(wire.Is("SEND"), c.Timing().Reply).Frame
		return f != nil && driver.HeaderNamed(f, "receipt")
	}
	// The control: a library that cannot read a RECEIPT, or expects none, does not time the server out.
	if !ask(-1) {
		c.Unsupported("the library sends no SEND that asks for a receipt")
	}
	if e := c.Next(beat(c) / 10); e.Kind != "none" && e.Kind != "receipt" || driver.Over(s.Conn) {
		c.Unsupported("the library does not go on after a RECEIPT: %s", e)
	}
	// One that fails later has ended the session, which the caller sees.
	return func(i int) { ask(i) }
}

func crossedLifeCases() (cases []conformance.Case) {
	for _, s := range signs {
		cases = append(cases, crossedCase("life-by-"+s.name, "a server that sends only "+s.what+" is not given up", s.versions,
			[]string{lifeLaw}, []string{traits.HeartBeats}, s.keepsAlive))
	}
	return cases
}

// lifeIntervals is for how many intervals a server gives only one kind of sign. Libraries allow a silence of up to three, and look
// once in each.
const lifeIntervals = 5

func (s sign) keepsAlive(c *driver.T) {
	const perInterval = 2
	n := beat(c)
	sub := c.Subscribe(beating(c, 0, n, driver.Millis(n)+",0"), "auto")
	began, count := time.Now(), lifeIntervals*perInterval+1
	give := s.prepare(sub, count)
	for i := range count {
		give(i)
		next := time.Now().Add(n / perInterval)
		if i == count-1 {
			next = time.Now()
		}
		s.watch(sub, n, began, next)
	}
}

// watch needs the session to last until a time.
func (s sign) watch(sub *driver.Subscription, n time.Duration, began, until time.Time) {
	c := sub.Client
	c.Step()
	for first := true; first || time.Now().Before(until); first = false {
		e := driver.Event{Kind: "none"}
		if c.Fed.Reader.Partial() {
			// A blocking library may not return from half a frame.
			sub.Conn.Ends(time.Until(until))
		} else {
			e = c.Next(max(time.Until(until), time.Millisecond))
		}
		ended := e.Kind == "error" || e.Kind == "lost" || e.Over() || driver.Over(sub.Conn)
		wire.RequireWithin(c.T.T, c.Fed.LongestSilence(), n)
		switch after := time.Since(began); {
		case !ended:
		case after < n-n/10:
			// No interval has passed since the last frame, so it is the sign itself that the client fails at.
			c.Stopped(conformance.Break{
				Law: lifeLaw, Reason: aliveReason, Expected: "the session lasts", Seen: "ended with " + e.String(), Timed: true,
				Symptom: c.Unread(driver.Failure(nil)).After(timesOutEarly),
			})
		default:
			givenUp(c, s.symptom, lifeLaw, n, "with "+e.String(), after)
		}
	}
}
