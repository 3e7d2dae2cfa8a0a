package client

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// shortestBeat is the shortest interval that a client is asked to keep: some libraries take none below a second.
const shortestBeat = time.Second

const aliveReason = "a server is alive until the negotiated interval has passed without an octet"

const afterSilence = "a MESSAGE that arrives after the session was idle"

// beatLaw says how the intervals are agreed on, and so how long a silence may be.
const beatLaw = "STOMP-HEARTBEAT-003"

// lifeLaw says what breaks a silence: any octet.
const lifeLaw = "STOMP-HEARTBEAT-007"

var (
	timesOutEarly   = driver.Misbehaves(conformance.SymptomCloses, "heart-beat", "Times the server out before the negotiated heart-beat interval has passed")
	timesOutUnasked = driver.Misbehaves(conformance.SymptomCloses, "heart-beat", "Times the server out although it owes no heart-beats")
	ignoresBeats    = ignoresLife("heart-beats")
	ignoresCRLF     = ignoresLife("CR LF heart-beats").After(ignoresBeats)
	ignoresFrames   = ignoresLife("frames").After(ignoresBeats)
	ignoresParts    = ignoresLife("parts of a frame").After(ignoresBeats, ignoresFrames)
)

// ignoresLife is the symptom of a client that gives up a server which keeps sending that.
func ignoresLife(what string) driver.Symptom {
	return driver.Misbehaves(conformance.SymptomCloses, "heart-beat", "Times the server out although it keeps sending "+what).After(timesOutEarly)
}

func clientHeartBeatCases() []conformance.Case {
	beats := conformance.Needs{Options: []string{traits.HeartBeats}}
	return []conformance.Case{
		{
			ID:       "stomp/client/heart-beat/idle-at-zero",
			Title:    "a client sends no flood of EOLs when no heart-beats were negotiated",
			Laws:     []string{"STOMP-HEARTBEAT-017"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				for _, offer := range []int{0, 1000} {
					if offer > 0 && !c.Has(traits.HeartBeats) {
						break
					}
					p := c.ConnectWith(driver.Fields{"beats": []int{offer, offer}})
					p.Ends(c.Timing().Quiet)
					// Some libraries put an EOL behind each frame.
					c.Holds(p.EOLs() <= 3, driver.Misbehaves(conformance.SymptomUnexpected, "heart-beat", "Sends heart-beats although none were negotiated"),
						"STOMP-HEARTBEAT-017", "an interval of 0 means no heart-beats", "no EOLs",
						fmt.Sprintf("%d EOLs in %v at heart-beat:0,0", p.EOLs(), c.Timing().Quiet))
					p.Close()
				}
			}),
		},
		{
			ID:    "stomp/client/heart-beat/interval-is-what-the-client-asked",
			Title: "a server that can beat more often than the client asked need not",
			Laws:  []string{"STOMP-HEARTBEAT-003"},
			Needs: conformance.Needs{Options: []string{traits.HeartBeats}},
			Run: driver.Run(func(c *driver.T) {
				n := 2 * beat(c)
				p := beating(c, 0, n, driver.Millis(100*time.Millisecond)+",0")
				staysAlive(c, timesOutEarly, beatLaw, p, n, n*9/10, n*9/10, nil)
				c.Meets(afterSilence)
				sessionWorks(c, p, "STOMP-HEARTBEAT-003", "a session in which beats come every MAX of both values works")
			}),
		},
		{
			ID:       "stomp/client/heart-beat/keeps-its-promise",
			Title:    "an idle client sends octets at least every negotiated interval",
			Laws:     []string{"STOMP-HEARTBEAT-005", "STOMP-HEARTBEAT-003", "STOMP-HEARTBEAT-006"},
			Versions: traits.Since11,
			Needs:    beats,
			Alone:    true,
			Idles:    true,
			Run:      driver.Run(keepsItsPromise),
		},
		{
			ID:    "stomp/client/heart-beat/beats-are-signs-of-life",
			Title: "a server that sends one EOL per interval is not given up",
			Laws:  []string{lifeLaw, "STOMP-FRAME-010"},
			Needs: beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := beating(c, 0, n, driver.Millis(n)+",0")
				staysAlive(c, ignoresBeats, lifeLaw, p, n, n*4/10, 3*n, func(int) { p.RawString("\n") })
				sessionWorks(c, p, "STOMP-FRAME-010", "EOLs between frames change nothing")
			}),
		},
		{
			ID:       "stomp/client/heart-beat/crlf-beats",
			Title:    "a 1.2 server may beat with CR LF",
			Laws:     []string{lifeLaw, "STOMP-FRAME-006"},
			Versions: traits.Only12,
			Needs:    beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := beating(c, 0, n, driver.Millis(n)+",0")
				staysAlive(c, ignoresCRLF, lifeLaw, p, n, n*4/10, 3*n, func(int) { p.RawString("\r\n") })
				sessionWorks(c, p, "STOMP-FRAME-006", "an EOL of 1.2 may be CR LF")
			}),
		},
		{
			ID:    "stomp/client/heart-beat/messages-are-signs-of-life",
			Title: "a server that sends messages in place of beats is not given up",
			Laws:  []string{lifeLaw},
			Needs: beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := beating(c, 0, n, driver.Millis(n)+",0")
				s := c.Subscribe(p, "auto")
				staysAlive(c, ignoresFrames, lifeLaw, p, n, n*4/10, 3*n, func(i int) { s.Deliver(fmt.Sprintf("in place of beat %d", i)) })
				s.Deliver("at last")
				for c.Delivered(lifeLaw, "a session in which messages come in place of beats works").Body != "at last" {
				}
			}),
		},
		{
			ID:    "stomp/client/heart-beat/any-octet-is-a-sign-of-life",
			Title: "a server that trickles one long frame is not given up",
			Laws:  []string{lifeLaw},
			Needs: beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := beating(c, 0, n, driver.Millis(n)+",0")
				s := c.Subscribe(p, "auto")
				octets := raw(s, "", trickledBody)
				tail := len(octets) - 2*lifeIntervals
				p.RawString(octets[:tail])
				began := time.Now()
				givenUp := func(silence time.Duration) {
					wire.RequireWithin(c.T.T, silence, n)
					givenUp(c, ignoresParts, lifeLaw, n,
						"while an octet of a frame came every half interval", time.Since(began))
				}
				for i := tail; i < len(octets); i++ {
					from := time.Now()
					if p.Ends(n / 2) {
						givenUp(c.Fed.LongestSilence())
					}
					wire.RequirePunctual(c.T.T, from, n)
					p.RawString(octets[i : i+1])
				}
				const reason = "a frame that trickles in is delivered when it is whole"
				silence := c.Fed.LongestSilence()
				e := c.Await("message")
				if e.Kind == "closed" { // a library may give the session up and leave its connection open
					givenUp(silence)
				}
				c.Matches(c.ShownBody(trickledBody, c.RequireMessage(e, lifeLaw, reason)), lifeLaw, reason, trickledBody, e.Body)
			}),
		},
		{
			ID:    "stomp/client/heart-beat/interval-is-the-larger",
			Title: "the interval of the server's beats is the larger of what it can and what the client wants",
			Laws:  []string{"STOMP-HEARTBEAT-003"},
			Needs: beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := beating(c, 0, n, driver.Millis(3*n)+",0")
				staysAlive(c, timesOutEarly, beatLaw, p, 3*n, n*5/2, n*5/2, nil)
				c.Meets(afterSilence)
				sessionWorks(c, p, "STOMP-HEARTBEAT-003", "a session in which beats come every MAX of both values works")
			}),
		},
		{
			ID:    "stomp/client/heart-beat/zero-means-none",
			Title: "a server that offers 0,0 is not given up for its silence",
			Laws:  []string{"STOMP-HEARTBEAT-003"},
			Needs: beats,
			Run:   driver.Run(func(c *driver.T) { idles(c, beatLaw, beat(c), "0,0") }),
		},
		{
			ID:    "stomp/client/heart-beat/missing-means-none",
			Title: "a server that sends no heart-beat header is not given up for its silence",
			Laws:  []string{"STOMP-HEARTBEAT-002", "STOMP-CONNECT-018"},
			Needs: beats,
			Run:   driver.Run(func(c *driver.T) { idles(c, "STOMP-HEARTBEAT-002", beat(c), "") }),
		},
		{
			ID:    "stomp/client/heart-beat/unwanted-means-none",
			Title: "a client that wants no beats does not give a silent server up",
			Laws:  []string{"STOMP-HEARTBEAT-003"},
			Run:   driver.Run(func(c *driver.T) { idles(c, beatLaw, 0, driver.Millis(beat(c))+","+driver.Millis(beat(c))) }),
		},
		{
			ID:    "stomp/client/heart-beat/silence",
			Title: "a server that promised beats and is silent is not given up before the interval",
			Laws:  []string{"STOMP-HEARTBEAT-003", "STOMP-HEARTBEAT-008"},
			Needs: beats,
			Run:   driver.Run(noticesSilence),
		},
		{
			ID:       "stomp/client/ambiguity/heart-beat-in-1.0",
			Title:    "heart-beat header in a 1.0 session",
			Laws:     []string{"STOMP-HEARTBEAT-016"},
			Versions: traits.Only10,
			Needs:    beats,
			Run: driver.Run(func(c *driver.T) {
				n := beat(c)
				p := c.ConnectWith(driver.Fields{"beats": []int64{n.Milliseconds(), n.Milliseconds()}}, "heart-beat", driver.Millis(n)+","+driver.Millis(n))
				e := c.Next(n * 5 / 2)
				c.Chose("STOMP-HEARTBEAT-016", "heart-beats are not defined in 1.0", fmt.Sprintf("sends EOLs: %v; gives a silent server up: %v", p.EOLs() > 0, e.Over() || driver.Over(p)))
			}),
		},
	}
}

// beat returns the interval that heart-beat cases negotiate.
func beat(c *driver.T) time.Duration { return max(c.Timing().HeartBeat, shortestBeat) }

// beating opens a session in which the client was told to send and to want beats, and answers with a heart-beat
// header; none if it is empty. A client that offers anything else in its CONNECT cannot be asked this.
func beating(c *driver.T, send, want time.Duration, connected string) *check.Conn {
	p, _ := beatingAs(c, send, want, connected)
	return p
}

// beatingAs is beating for what needs the interval that the client promised.
func beatingAs(c *driver.T, send, want time.Duration, connected string) (p *check.Conn, promised time.Duration) {
	if c.Version() == "" && c.Best() == "1.0" {
		c.Unsupported("the client speaks 1.0 only, which has no heart-beats")
	}
	p, f, o := c.Dial(driver.Fields{"beats": []int64{send.Milliseconds(), want.Milliseconds()}})
	c.NeedsOffer(f)
	// The library may add to what it was told, as a margin.
	cx, cy, _ := strings.Cut(f.Get("heart-beat"), ",")
	for _, offer := range []struct {
		told time.Duration
		sent string
	}{{send, cx}, {want, cy}} {
		if n, err := strconv.Atoi(offer.sent); (err != nil || n == 0) != (offer.told == 0) || n > 2*int(offer.told.Milliseconds()) {
			c.Unsupported("the client was told to offer %s,%s and offers heart-beat %q", driver.Millis(send), driver.Millis(want), f.Get("heart-beat"))
		}
	}
	p.Receipts = true
	answer := driver.ConnectedFrame(p, f, "heart-beat", connected)
	if connected == "" {
		answer.Headers = slices.DeleteFunc(answer.Headers, func(h wire.Header) bool { return h.Name == "heart-beat" })
	}
	p.Send(answer)
	if connected == "" {
		c.Meets("a CONNECTED without a heart-beat header")
		c.Suspect(driver.Symptom{Cause: driver.Reading(driver.BareConnected)})
		succeeds(c, o, "STOMP-CONNECT-018", "heart-beat is an optional header of CONNECTED")
	} else {
		o.Done()
	}
	n, _ := strconv.Atoi(cx)
	return p, time.Duration(n) * time.Millisecond
}

func givenUp(c *driver.T, s driver.Symptom, law string, n time.Duration, when string, after time.Duration) {
	c.Stopped(conformance.Break{
		Law: law, Reason: aliveReason, Expected: fmt.Sprintf("the session lasts, at an interval of %v", n),
		Seen: fmt.Sprintf("ended %s, after %v", when, after.Round(time.Millisecond)), Timed: true, Symptom: s.After(c.Basics("")...),
	})
}

// staysAlive has the broker send something at a pace for as long as given, or nothing, and needs the session to last.
// n is the interval that was negotiated, zero for none.
func staysAlive(c *driver.T, s driver.Symptom, law string, p *check.Conn, n, pace, long time.Duration, feed func(i int)) {
	c.Step()
	c.Promise = n
	began := time.Now()
	for i := 0; time.Since(began) < long; i++ {
		if feed != nil {
			feed(i)
		}
		last := time.Now()
		for next := last.Add(pace); time.Now().Before(next); {
			e := c.Next(max(time.Until(next), time.Millisecond))
			wire.RequirePunctual(c.T.T, last, n)
			if e.Kind == "error" || e.Kind == "lost" || e.Over() || driver.Over(p) {
				wire.RequireWithin(c.T.T, c.Fed.LongestSilence(), n)
				givenUp(c, s, law, n, "with "+e.String(), time.Since(began))
			}
		}
	}
}

// idles lets a session without beats from the server be idle.
func idles(c *driver.T, law string, offer time.Duration, connected string) {
	p := beating(c, offer, offer, connected)
	staysAlive(c, timesOutUnasked, law, p, 0, beat(c)*5/2, beat(c)*5/2, nil)
	c.Meets(afterSilence)
	sessionWorks(c, p, law, "an idle session without heart-beats goes on working")
}

// keepsItsPromise watches an idle client for four intervals. The runner repeats what rests on a deadline.
func keepsItsPromise(c *driver.T) {
	n := beat(c)
	p, promised := beatingAs(c, n, 0, "0,"+driver.Millis(n))
	n = max(n, promised)
	from := time.Now()
	c.Next(4 * n)
	to := time.Now()
	if _, at := p.Socket.Ending(); driver.Over(p) {
		givenUp(c, timesOutUnasked, beatLaw, 0, "though the server promised no beats", at.Sub(from))
	}
	gap := wire.LongestGap(from, p.Arrivals, to)
	c.Note("heart-beats", "longest gap %v at a promise of %v", gap.Round(time.Millisecond), n)
	c.Step()
	if gap > n+wire.BeatTolerance {
		c.Broken(conformance.Break{
			Law: "STOMP-HEARTBEAT-005", Reason: "a client that promised a beat every n ms sends octets at least that often",
			Expected: fmt.Sprintf("a gap of at most %v, tolerance %v", n, wire.BeatTolerance), Seen: fmt.Sprintf("a gap of %v", gap.Round(time.Millisecond)), Timed: true,
			Symptom: monitor.SendsLate(gap >= to.Sub(from)-n/10),
		})
	}
	if c.Version() == "1.1" {
		c.Holds(p.Reader.CR == 0 && !p.Reader.Partial(), monitor.BeatsNotWithLF, "STOMP-HEARTBEAT-006", "a heart-beat of 1.1 is a single LF",
			"LF octets only", fmt.Sprintf("%d CR octets among the beats, %d octets of something else", p.Reader.CR, len(p.Reader.Buf)))
	}
}

// noticesSilence watches a client whose server promised beats and sends none.
func noticesSilence(c *driver.T) {
	n := beat(c)
	p := beating(c, 0, n, driver.Millis(n)+",0")
	from := time.Now().Add(-c.Fed.LongestSilence()) // when CONNECTED was sent
	var after time.Duration
	for after = 0; after < 5*n; after = time.Since(from) {
		if e := c.Next(n / 4); e.Kind != "none" || driver.Over(p) {
			break
		}
	}
	seen := "kept for over 5 intervals"
	if after < 5*n {
		if _, at := p.Socket.Ending(); driver.Over(p) && at.Sub(from) < after {
			after = at.Sub(from)
		} else {
			after = time.Since(from)
		}
		if after < n-n/10 {
			givenUp(c, timesOutEarly, beatLaw, n, "in silence", after)
		}
		seen = fmt.Sprintf("given up after about %d intervals", int(after/n))
	}
	c.Chose("STOMP-HEARTBEAT-008", "a client may take a silent server for dead, and should allow a margin", seen)
}
