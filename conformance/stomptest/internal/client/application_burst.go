package client

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// refused is the event with which a testee says that a call of a habit has failed.
const refused = "refused"

// mostUnderWay bounds the bytes of a burst that the application has not seen. A testee may read only when it is ordered to, so a
// write that waited for room would wait for ever.
const mostUnderWay = 256 << 10

// A burst is the messages of one subscription, which the broker writes without waiting for the application.
type burst struct {
	*driver.Subscription
	count, size int // size is the least of each body

	written, bytes int            // bytes: of the messages that are under way
	underWay       map[string]int // their sizes, by body as an event has it
	refusal        string         // the error of a call of a habit
	silence        time.Duration  // before the latest event
}

// write sends as many of the remaining messages as have room.
func (s *burst) write() {
	if s.underWay == nil {
		s.underWay = map[string]int{}
	}
	var frames []*wire.Frame
	for ; s.written < s.count && s.bytes < mostUnderWay; s.written++ {
		body := fmt.Sprint("message ", s.written+1, s.Client.Repeated(".", s.size))
		f := s.MessageFrame(body)
		size := len(f.Encode(s.Conn.Version))
		frames, s.underWay[driver.Shown(body)], s.bytes = append(frames, f), size, s.bytes+size
	}
	if s.Client.Traits.NoSharing || s.Client.Traits.NoSpanning {
		for _, f := range frames {
			s.Conn.Send(f)
		}
	} else if frames != nil {
		s.Conn.SendAll(frames...)
	}
}

// next returns the next event that is no message of the burst, or a zero one as soon as all of those have come.
func (s *burst) next(within time.Duration, goesOn bool) driver.Event {
	for {
		asked := time.Now()
		e := s.Client.Next(within)
		s.silence = time.Since(asked)
		size, isOwn := s.underWay[e.Body]
		if e.Kind == refused {
			s.refusal = e.Reason
		}
		if e.Kind != "message" || !isOwn {
			return e
		}
		delete(s.underWay, e.Body)
		if s.bytes -= size; !goesOn {
			continue
		}
		if s.write(); len(s.underWay) == 0 {
			return driver.Event{}
		}
	}
}

// nextBesideRefusals is like next, and passes over a call that fails promptly, as a library may have it. One that fails after a silence
// has waited for the library's own time limit, although the broker takes all that is written.
func (s *burst) nextBesideRefusals(goesOn bool) driver.Event {
	for range len(habits) * s.count {
		if e := s.next(s.Client.Timing().Reply, goesOn); e.Kind != refused || s.silence > s.Client.Profile().Timing().Reply {
			return e
		}
	}
	return s.next(s.Client.Timing().Reply, goesOn)
}

func (s *burst) timedOut(e driver.Event) *conformance.Break {
	b := hung("each call returns at once", fmt.Sprintf("%s, and then nothing for %v, until a call fails: %s", s.shown(), s.silence.Round(time.Second), e.Reason))
	b.Symptom.Headline = "Hangs until a call times out"
	return b
}

func (s *burst) shown() string {
	return fmt.Sprintf("%d of %d messages", s.written-len(s.underWay), s.count)
}

func crashed(e driver.Event) *conformance.Break {
	return &conformance.Break{
		Reason: "the library does not crash", Expected: "each call returns, with or without an error", Seen: e.String(),
		Symptom: driver.Symptom{Kind: conformance.SymptomCrash, Subject: "a habit", Consequence: conformance.Crashes, Headline: "Crashes", Exception: e.Reason},
	}
}

func hung(expected, seen string) *conformance.Break {
	return &conformance.Break{
		Reason: "the library does not hang", Expected: expected, Seen: seen, Timed: true,
		Symptom: driver.Symptom{Kind: conformance.SymptomMissing, Subject: "progress", Consequence: conformance.Crashes, Headline: "Hangs"},
	}
}

// awaitHabits demands each message, and the frames that the habits make of it.
func (s *burst) awaitHabits(habits []habit) *conformance.Break {
	b := s.awaitMessages()
	if b == nil && s.refusal == "" {
		b = s.awaitFrames(habits)
	}
	if b == nil && s.refusal != "" {
		s.Client.Unsupported("the library refuses a call from its callback, as it may: %s", s.refusal)
	}
	return b
}

// awaitMessages demands that the application gets each message once.
func (s *burst) awaitMessages() *conformance.Break {
	c := s.Client
	e := s.nextBesideRefusals(true)
	switch {
	case e.Kind == "":
		return nil
	case e.Kind == refused:
		return s.timedOut(e)
	case e.Kind == "lost" && !e.Hangs:
		return crashed(e)
	case e.Kind == "message":
		return &conformance.Break{
			Reason: "each message is delivered once and unchanged", Expected: "a message that is under way", Seen: e.String(),
			Symptom: driver.LosesData(conformance.SymptomChanged, "messages of a burst", "Repeats or changes a message"),
		}
	case e.Over() || e.Kind == "error" || driver.Over(s.Conn):
		if s.count > bursts[dozens] || s.size > 0 {
			c.Unsupported("the client ends the session after %s, which may be over a limit of its queue: %s", s.shown(), e)
		}
		return &conformance.Break{
			Reason: "the session goes on", Expected: "the session goes on", Seen: e.String(),
			Symptom: driver.Misbehaves(conformance.SymptomCloses, "session", "Ends the session"),
		}
	}
	expected, seen := fmt.Sprint("the application gets ", s.count, " messages"), s.shown()+", and the connection stays open"
	// A further message tells a loss from a library that stands still.
	if s.Deliver("afterwards"); !e.Hangs && c.Next(c.Timing().Quiet).Body == "afterwards" {
		return &conformance.Break{
			Reason: "no message is lost", Expected: expected, Seen: seen, Timed: true,
			Symptom: driver.LosesData(conformance.SymptomMissing, "messages of a burst", "Silently loses messages"),
		}
	}
	return hung(expected, seen)
}

// awaitFrames demands the frames of the habits, none of which the library has refused.
func (s *burst) awaitFrames(of []habit) *conformance.Break {
	due := map[string]int{}
	for _, h := range of {
		due[h.command] += s.count
	}
	if s.Ack == "client" {
		due["ACK"], due["NACK"] = min(due["ACK"], 1), min(due["NACK"], 1) // one may stand for all before it
	}
	for _, command := range []string{"SEND", "ACK", "NACK"} {
		got := s.countFrames(command, due[command])
		if got == due[command] || got > due[command] && s.Ack == "client" && command != "SEND" {
			continue
		}
		expected, seen := fmt.Sprint(due[command], " ", command, " frames"), fmt.Sprint(got, ", and no call has failed")
		if got > due[command] {
			return &conformance.Break{Reason: "each call leads to one frame", Expected: expected, Seen: seen, Symptom: driver.SendsTwice(command)}
		}
		switch e := s.next(s.Client.Timing().Quiet, false); {
		case e.Kind == refused:
			return nil
		case e.Kind == "lost" && !e.Hangs:
			return crashed(e)
		}
		return &conformance.Break{
			Reason: "each call leads to its frame", Expected: expected, Seen: seen, Timed: true,
			Symptom: driver.LosesData(conformance.SymptomMissing, command+" of a habit", "Does not send every "+command),
		}
	}
	return nil
}

// countFrames waits for so many, as long as they keep coming.
func (s *burst) countFrames(command string, due int) (got int) {
	for {
		if got += len(s.Conn.Drain(wire.Is(command))); got >= due || s.Conn.Await(wire.Is(command), s.Client.Timing().Reply).Frame == nil {
			return got
		}
		got++
	}
}

// awaitEnd demands that the application learns of the end of the connection, and that its calls until then do no harm.
func (s *burst) awaitEnd() *conformance.Break {
	c := s.Client
	if !c.Has(driver.ClosedEvents) {
		c.Unsupported("the library does not report a closed connection")
	}
	e := s.next(c.Timing().Reply, false)
	if e.Kind == "none" || e.Hangs {
		return hung("the application learns that the connection has ended", s.shown()+", and then nothing")
	}
	b := s.survives(e)
	if b == nil && len(s.underWay) == s.written {
		c.Unsupported("the library delivers none of the messages that came before the end, so that no habit is tried")
	}
	return b
}

// awaitLeaving demands that the callback which unsubscribes or disconnects returns. What is under way may be delivered or dropped.
func (s *burst) awaitLeaving() *conformance.Break {
	e := s.nextBesideRefusals(false)
	if e.Kind == refused {
		return s.timedOut(e)
	} else if e.Kind == "none" || e.Hangs {
		return hung("the callback returns", s.shown()+", and then nothing")
	}
	return s.survives(e)
}

// survives takes the events that are left behind e, during which the habits go on, and demands only that there is no crash.
func (s *burst) survives(e driver.Event) *conformance.Break {
	for range (len(habits) + 1) * s.count {
		if e.Kind == "none" || e.Kind == "lost" {
			break
		}
		e = s.next(s.Client.Timing().Quiet/10, false)
	}
	if e.Kind == "lost" && !e.Hangs {
		return crashed(e)
	}
	return nil
}
