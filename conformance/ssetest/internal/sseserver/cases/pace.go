package cases

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// A pace is what the times of arrival say. A stream that is neither prompt nor held shows nothing either way.
type pace struct {
	prompt bool
	held   string // what looks like buffering
}

// watchPace reads a stream that has brought an event until it shows promptness, ends, or has been watched for long enough.
func watchPace(s *feed.Reader) pace {
	f := s.Feed
	// One flush may be a greeting ahead of a buffered body, or a stall of this machine in the middle of one.
	const enough = 2
	within := min(time.Until(s.Events[0].At.Add(f.EventWait())), time.Until(s.Asked.Add(f.Timing().Case*2/3)))
	s.Until(within, func() bool { return judge.Flushes(judge.Batches(s.Tally, s.Events)) >= enough })
	all := judge.Batches(s.Tally, s.Events)
	if judge.Flushes(all) >= enough {
		return pace{prompt: true}
	}
	// A feed whose pace is known should have brought more, so the stream may have stood still since its first events.
	if gap := f.Known.Own.Interval; gap > 0 && !s.Ended() && time.Since(s.LastEventAt()) > f.Timing().Quiet+3*gap {
		f.Outage().Begin(s.LastEventAt())
		s.MissedNext()
	}
	for _, b := range all {
		bulk := b.Events > feed.FewEvents || b.Events > 1 && len(all) == 1 || b.Cut && b.Octets >= judge.LeastBuffer
		// The threshold is the same in every repeat, which must read the same stream in the same way.
		if bulk && b.Silence >= f.Profile().Timing().Quiet {
			return pace{held: fmt.Sprintf("after %v without an event, %d arrived at once", b.Silence.Round(100*time.Millisecond), b.Events)}
		}
	}
	return pace{prompt: judge.Flushes(all) > 0}
}

// requirePrompt ends the case unless the stream showed that its events are sent as they are made.
func requirePrompt(s *feed.Reader, p pace) {
	switch {
	case p.held != "":
		s.Feed.Inconclusive("%s. %s", p.held, judge.BufferingAdvice)
	case !p.prompt:
		s.Feed.CannotTest("the stream does not show whether events are held back (%d arrived): ask for a longer one, or set http.publish in a profile", len(s.Events))
	}
}
