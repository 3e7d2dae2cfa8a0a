package sseserver

import (
	"fmt"
	"net/http"
	"regexp"
	"strconv"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
)

// streamCases mostly bring about traffic, which the monitor then judges.
func streamCases() []conformance.Case {
	return []conformance.Case{
		newCase("stream/status", "a stream is answered with status 200", lawStatus, func(h *history) {
			status := h.head().Resp.Status
			if r := h.HTTP().Stream; status != http.StatusOK && r.Given() && r.Method != http.MethodGet {
				h.Chose(lawStatus, "EventSource sends only GET; other clients take any successful status", fmt.Sprint(status))
				return
			}
			if status != http.StatusOK {
				h.requireChecked(lawStatus)
			}
		}),
		newCase("stream/media-type", "the media type is text/event-stream", lawType, func(h *history) {
			h.head()
			h.requireChecked(lawType)
		}),
		newCase("stream/utf-8", "the stream is valid UTF-8", lawUTF8, func(h *history) {
			lines := strings.Join(h.sampleLines(), "\n")
			if found := replacement.FindString(lines); found != "" && utf8.ValidString(lines) {
				h.Chose(lawUTF8, "the stream has U+FFFD, which often means that multi-byte characters were split between chunks and decoded apart", strconv.Quote(found))
			}
		}, hasEvents),
		newCase("stream/no-ignored-lines", "a browser can use every line", lawLines, func(h *history) { h.sampleLines() }),
		newCase("stream/complete", "the response is well framed and does not end inside an event", lawComplete, complete),
		newCase("stream/events-arrive", "an event is sent without waiting for more", lawPrompt, eventsArrive),
		newCase("stream/large-events-arrive", "a large event is sent to its end without waiting for more", lawPrompt, largeEventsArrive, hasPublish),
		newCase("stream/events-arrive-with-gzip", "compression does not hold events back", lawGzip, eventsArriveWithGzip, hasEvents),
	}
}

var (
	// replacement finds U+FFFD, also as JSON escapes it, with some text around it.
	replacement = regexp.MustCompile(`.{0,30}(\x{FFFD}|\\u(?i:fffd)).{0,30}`)
	dataLine    = regexp.MustCompile(`(^|[\r\n])data:`)
)

// requireChecked keeps a case from passing on a response that the monitor did not take for an event stream.
func (h *history) requireChecked(law string) {
	if h.monitor.Checked(law) == 0 {
		h.Inconclusive("the response is not recognised as an event stream")
	}
}

// patience is how long the first event of a stream may take.
func (h *history) patience() time.Duration { return h.Timing().Reply + 2*h.known.delay }

// head returns a stream whose response has begun.
func (h *history) head() *subscriber {
	s := h.open("stream", "", "identity")
	if h.canPublish() && !s.sync() {
		h.push()
	}
	s.until(h.patience(), func() bool { return s.Typed() || s.hasEvent() })
	s.requireStream()
	return s
}

// sample returns a stream that has been read for a while.
func (h *history) sample() *subscriber {
	s := h.head()
	if h.canPublish() {
		h.offer("", " gr\u00f6\u00dfe \u65e5\u672c")
		s.sync()
	} else {
		// The window is the same in every repeat, which must see the same part of the stream.
		s.until(h.Profile().Timing().Reply+h.known.delay, func() bool { return len(s.Events) > 5000 })
	}
	return s
}

// sampleLines returns the lines of a sample, of which there is at least one.
func (h *history) sampleLines() []string {
	lines := h.sample().lines()
	if len(lines) == 0 {
		h.Unsupported("the stream was empty")
	}
	return lines
}

// lines returns all complete lines so far.
func (s *subscriber) lines() (lines []string) {
	for _, e := range s.Events {
		lines = append(lines, e.Lines...)
	}
	for _, c := range s.Blocks.Comments {
		lines = append(lines, strings.Split(c.Text, "\n")...)
	}
	rest := string(s.Blocks.Rest())
	return append(lines, strings.FieldsFunc(rest[:strings.LastIndexAny(rest, "\r\n")+1], func(r rune) bool { return r == '\r' || r == '\n' })...)
}

func complete(h *history) {
	s := h.sample()
	if h.HTTP().Shut.Given() && h.session.ID != "" {
		h.session.Shut()
		s.Read(h.Timing().Quiet)
	}
	// Over HTTP/2 a library reads the frames, which leaves only the content coding to judge.
	if h.HTTP2 && !s.Resp.End.Clean() && !s.Resp.End.Malformed() {
		h.Unsupported("HTTP/2 has no chunked framing to judge, and the stream did not come to an end (%s)", s.Resp.State())
	}
	if !s.ended() && len(s.Blocks.Rest()) == 0 && len(s.lines()) == 0 {
		h.Unsupported("the stream was empty")
	}
}
