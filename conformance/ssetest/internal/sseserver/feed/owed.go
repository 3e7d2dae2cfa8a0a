package feed

import (
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/model/eventbusmodel"
)

// Expected returns the events up to last that the bus model gives a subscriber who resumes after an event.
func Expected(after, last int) (numbers []int) {
	// The model's time grows with the square of the events, and a stall with small ones has thousands, for each reader.
	if last > 150 {
		for n := after + 1; n <= last; n++ {
			numbers = append(numbers, n)
		}
		return numbers
	}
	known, found := modelled.Load([2]int{after, last})
	if !found {
		known, _ = modelled.LoadOrStore([2]int{after, last}, replayOfModel(after, last))
	}
	return slices.Clone(known.([]int))
}

// modelled has the results of replayOfModel, which every session asks for again.
var modelled syncmap.Map

func replayOfModel(after, last int) (numbers []int) {
	bus, err := eventbusmodel.NewBus(eventbusmodel.BusConfig{RingSize: last + 1, Slots: 1})
	if err != nil {
		panic(err)
	}
	state := bus.Init()
	do := func(a eventbusmodel.BusAction) (out eventbusmodel.BusOutput) {
		state, out, _ = bus.Do(state, a)
		return out
	}
	for range last {
		do(eventbusmodel.BusAction{Op: eventbusmodel.OpPublish, Input: eventbusmodel.Input{Type: "message"}})
	}
	do(eventbusmodel.BusAction{Op: eventbusmodel.OpSubscribe, Cursor: true, After: int64(after)})
	for {
		item := do(eventbusmodel.BusAction{Op: eventbusmodel.OpNext}).Item
		if item == nil {
			return numbers
		}
		if item.ID != 0 {
			numbers = append(numbers, int(item.ID))
		}
	}
}

// Complete reports whether a resumed stream has brought all that it had missed.
func (s *Reader) Complete() bool {
	for n := s.After + 1; n <= s.Published; n++ {
		if s.ByNumber[n] == nil && !s.Feed.Refused[n] {
			return false
		}
	}
	return s.Resp.Status == http.StatusOK
}

// isExcused reports whether event n may or may not come on the stream.
func (s *Reader) isExcused(n int) bool {
	return s.Feed.Refused[n] || s.mayFollow(n) || s.Feed.Witness != nil && s.Feed.Witness.Excuses(s, n)
}

// Compare returns what the stream should have brought up to its newest event, and what it did.
func (s *Reader) Compare() (want, got []int) {
	lossy := s.Feed.HTTP().Lossy
	optional := func(n int) bool {
		_, unmarked := s.Feed.Alone[n]
		return lossy && s.ByNumber[n] == nil || s.isExcused(n) || unmarked || s.Query.After == "" && n <= s.After
	}
	return slices.DeleteFunc(Expected(s.After, max(s.After, s.Newest)), optional), slices.DeleteFunc(slices.Clone(s.Got), optional)
}

// Spans writes the numbers of events for a report. Those of a witness mean nothing to a reader, who knows the ids.
func (f *Feed) Spans(numbers []int) string {
	const most = 6
	w := f.Witness
	if w == nil || !w.ByID || len(numbers) == 0 {
		return traffic.Spans(numbers)
	}
	var parts []string
	for i := 0; i < len(numbers) && len(parts) < most; i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		part := fmt.Sprintf("%q", w.Entry(numbers[first]).LastID)
		if i > first {
			part += fmt.Sprintf(" to %q", w.Entry(numbers[i]).LastID)
		}
		if parts = append(parts, part); len(parts) == most && i+1 < len(numbers) {
			parts = append(parts, "…")
		}
	}
	return "ids " + strings.Join(parts, ", ")
}

// Lacking returns the numbers of all that are not among some.
func Lacking(all, some []int) (rest []int) {
	has := map[int]bool{}
	for _, n := range some {
		has[n] = true
	}
	for _, n := range all {
		if !has[n] {
			rest = append(rest, n)
		}
	}
	return rest
}

// FirstDifference returns the first event that is wrong or missing in got.
func FirstDifference(want, got []int) int {
	for i, n := range got {
		if i >= len(want) {
			return n
		} else if n != want[i] {
			return min(n, want[i])
		}
	}
	return want[min(len(got), len(want)-1)]
}
