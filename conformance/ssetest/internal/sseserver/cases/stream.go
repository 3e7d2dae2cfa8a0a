package cases

import (
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/probe"
)

// streamCases mostly bring about traffic, which the monitor then judges.
func streamCases() []conformance.Case {
	return []conformance.Case{
		check.NewCase("stream/status", "a stream is answered with status 200", judge.LawStatus, func(t *check.T) {
			status := answer(t).Resp.Status
			if r := t.HTTP().Stream; status != http.StatusOK && r.Given() && r.Method != http.MethodGet {
				t.Chose(judge.LawStatus, "EventSource sends only GET; other clients take any successful status", fmt.Sprint(status))
				return
			}
			if status != http.StatusOK {
				requireChecked(t, judge.LawStatus)
			}
		}),
		check.NewCase("stream/media-type", "the media type is text/event-stream", judge.LawType, func(t *check.T) {
			answer(t)
			requireChecked(t, judge.LawType)
		}),
		check.NewCase("stream/utf-8", "the stream is valid UTF-8", judge.LawUTF8, func(t *check.T) {
			lines := strings.Join(sampleLines(t), "\n")
			if found := replacement.FindString(lines); found != "" && utf8.ValidString(lines) {
				t.Chose(judge.LawUTF8, "the stream has U+FFFD, which often means that multi-byte characters were split between chunks and decoded apart", strconv.Quote(found))
			}
		}, feed.HasEvents),
		check.NewCase("stream/no-ignored-lines", "a browser can use every line", judge.LawLines, func(t *check.T) { sampleLines(t) }),
		check.NewCase("stream/complete", "the response is well framed and does not end inside an event", judge.LawComplete, complete),
		check.NewCase("stream/events-arrive", "an event is sent without waiting for more", judge.LawPrompt, eventsArrive),
		check.NewCase("stream/large-events-arrive", "a large event is sent to its end without waiting for more", judge.LawPrompt, largeEventsArrive, feed.HasPublish),
		check.NewCase("stream/events-arrive-with-gzip", "compression does not hold events back", judge.LawGzip, eventsArriveWithGzip, feed.HasEvents),
	}
}

// requireChecked keeps a case from passing on a response that the monitor did not take for an event stream.
func requireChecked(t *check.T, law string) {
	if t.Monitor.Checked(law) == 0 {
		t.Inconclusive("the response is not recognised as an event stream")
	}
}

// answer is head for a case that needs no event.
func answer(t *check.T) *feed.Reader {
	s := t.Request("stream", "", "identity")
	if t.Known.HeadAtOnce && s.Until(t.Timing().Quiet, s.Answered) && s.Streams() {
		return s
	}
	return begun(t, s)
}

// head returns a stream whose response has begun.
func head(t *check.T) *feed.Reader { return begun(t, t.Request("stream", "", "identity")) }

func begun(t *check.T, s *feed.Reader) *feed.Reader {
	if t.CanPublish() && !s.Sync() {
		t.Push()
	}
	s.Until(t.EventWait(), func() bool { return s.Typed() || s.HasEvent() })
	if !s.Answered() {
		s.MissedNext()
	}
	probe.RequireStream(s)
	return s
}

// sample returns a stream that has been read for a while.
func sample(t *check.T) *feed.Reader {
	s := head(t)
	if t.CanPublish() {
		t.Offer("", " gr\u00f6\u00dfe \u65e5\u672c")
		switch {
		case s.Sync() || s.Ended():
		case t.Known.Sign == feed.PublishedEvent:
			t.Inconclusive("published events have stopped arriving on the stream: %s", s)
		case onlyComments(s.Lines()):
			t.CannotTest("what was published has not arrived, and the stream has had only comments")
		}
	} else {
		// The window is the same in every repeat, which must see the same part of the stream.
		s.Until(t.Profile().Timing().Reply+t.Known.Delay, func() bool { return len(s.Events) > 5000 })
		if t.Known.Sign == feed.OwnEvent && !s.Until(t.NextEventWait(), s.HasEvent) && !s.Ended() {
			t.Outage().Begin(s.Asked)
			s.MissedNext()
			t.OutOfTime("the stream has brought no event")
		}
	}
	return s
}

func onlyComments(lines []string) bool {
	return len(lines) > 0 && !slices.ContainsFunc(lines, func(line string) bool { return line != "" && line[0] != ':' })
}

// sampleLines returns the lines of a sample, of which there is at least one.
func sampleLines(t *check.T) []string {
	lines := sample(t).Lines()
	if len(lines) == 0 {
		t.Unsupported("the stream was empty")
	}
	return lines
}

func complete(t *check.T) {
	s := sample(t)
	if t.HTTP().Shut.Given() && t.Session.ID != "" {
		t.Session.Shut()
		s.Read(t.Timing().Quiet)
	}
	// Over HTTP/2 a library reads the frames, which leaves only the content coding to judge.
	if t.HTTP2 && !s.Resp.End.Clean() && !s.Resp.End.Malformed() {
		t.Unsupported("HTTP/2 has no chunked framing to judge, and the stream did not come to an end (%s)", s.Resp.State())
	}
	if !s.Ended() && len(s.Blocks.Rest()) == 0 && len(s.Lines()) == 0 {
		t.Unsupported("the stream was empty")
	}
}

// replacement finds U+FFFD, also as JSON escapes it, with some text around it.
var replacement = regexp.MustCompile(`.{0,30}(\x{FFFD}|\\u(?i:fffd)).{0,30}`)
