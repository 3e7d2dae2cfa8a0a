package monitor

import (
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
)

// A client may ask again too soon, or when it was told to stop. New clients ask at any time, so only a series of requests counts.

// seriesOf returns how many requests like r make a series. Last-Event-ID tells that a request continues a stream.
func seriesOf(r traffic.Request) int {
	if r.LastEventID != "" {
		return timelyRepeats
	}
	return 10
}

// judgeRetry judges when a request has come, given the stream that it seems to continue.
func (s *Stream) judgeRetry(old *Stream) {
	retry, waited := old.ids.retry, s.At.Sub(old.ended)
	if retry < leastRetry || old.ending != traffic.Whole && old.ending != traffic.Closed || !s.Accepts || s.Method != http.MethodGet {
		return
	}
	s.ids.retry = retry
	if waited >= retry/2 {
		if s.LastEventID != "" && waited >= retry-retry/20 {
			s.m.checked[LawRetry]++
		}
		return
	}
	if s.ids.early = old.ids.early + 1; s.ids.early >= seriesOf(s.Request) {
		exchange := append(old.exchange(fmt.Sprintf("retry: %d\n", retry.Milliseconds())), s.requestRecord())
		s.blameClient(conformance.Break{
			Law: LawRetry, Reason: "a client waits for the reconnection time", Expected: fmt.Sprint("a wait of ", retry), Timed: true,
			Seen:    fmt.Sprintf("a request after %v; %d in a row came early", waited.Round(time.Millisecond), s.ids.early),
			Symptom: At("retry:", misbehaves(conformance.SymptomChanged, "retry", "Ignores the retry field, and reconnects sooner")),
		}, false, exchange)
	}
}

// A dismissal is a request for a stream that was answered with 204.
type dismissal struct {
	stream  *Stream // the latest with that request
	repeats int
}

const (
	maxDismissals = 64
	// dismissedFor is longer than clients wait before they reconnect. A request that comes later is a new client's.
	dismissedFor = 10 * time.Second
)

func (m *Monitor) dismissalOf(r traffic.Request) *dismissal {
	for _, d := range m.dismissed {
		if d.stream.Resource == r.Resource && d.stream.LastEventID == r.LastEventID {
			return d
		}
	}
	return nil
}

func (m *Monitor) dismiss(s *Stream) {
	if !s.Accepts || s.Method != http.MethodGet {
		return
	}
	if d := m.dismissalOf(s.Request); d != nil {
		d.stream = s
		return
	}
	m.dismissed = append(m.dismissed[max(0, len(m.dismissed)+1-maxDismissals):], &dismissal{stream: s})
}

// judgeDismissed judges a request that may have been answered with 204 before.
func (m *Monitor) judgeDismissed(s *Stream) {
	d := m.dismissalOf(s.Request)
	if d == nil || d.stream.ids.answered {
		return
	}
	d.stream.ids.answered = true
	if d.repeats++; d.repeats >= seriesOf(s.Request) {
		s.blameClient(conformance.Break{
			Law: LawNoContent, Reason: "status 204 tells a client to stop reconnecting", Expected: "no further request",
			Seen:    fmt.Sprintf("the same request again, %d times in a row", d.repeats),
			Symptom: At(s.Method+" ", misbehaves(conformance.SymptomUnexpected, "request", "Reconnects after status 204")),
		}, true, append(d.stream.exchange(""), s.requestRecord()))
	}
}

// Tick lets time pass in a monitor of endless traffic.
func (m *Monitor) Tick(now time.Time) {
	m.dismissed = slices.DeleteFunc(m.dismissed, func(d *dismissal) bool {
		over := now.Sub(d.stream.At) > dismissedFor
		if over && d.repeats == 0 {
			m.checked[LawNoContent]++
		}
		return over
	})
}
