package sseserver

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/eventbustest/internal/wire"
	"github.com/assay/assay/model/eventbusmodel"
)

// A history is what one case publishes in one session. Its events are numbered from 1, and each holds a token with its number.
type history struct {
	*wire.T
	session *wire.Session
	known   behaviour
	prefix  string
	last    int
	refused map[int]bool // the target did not accept these, so they may arrive or not

	began       time.Time
	subscribers []*subscriber
	reader      *subscriber // of the texts that deliver publishes
	choices     []string    // reasons that choseOnce has recorded
	isControl   bool        // it runs no controls of its own
	resumes     bool        // a stream was asked for with Last-Event-ID
	missed      int         // events, before the newest such stream
	largest     int         // octets behind a token
	when        string      // what the case adds to its controls, as the end of a headline
}

func newHistory(w *wire.T) *history {
	known := speak(w)
	return &history{T: w, session: w.Open(), known: known, prefix: w.Unique("assay") + "-n", refused: map[int]bool{}, began: time.Now()}
}

func (h *history) canPublish() bool {
	_, declined := h.Profile().Unsupported[hasPublish]
	return h.HTTP().Publish.Given() && !declined
}

func (h *history) token(n int) string { return fmt.Sprintf("%s%dx", h.prefix, n) }

// numbers returns the numbers of the tokens in an event.
func (h *history) numbers(e *wire.Event) (found []int) {
	for _, rest := range strings.Split(e.Data(), h.prefix)[1:] {
		digits, _, _ := strings.Cut(rest, "x")
		if n, err := strconv.Atoi(digits); err == nil && n > 0 && n <= h.last && !slices.Contains(found, n) {
			found = append(found, n)
		}
	}
	return found
}

// publish publishes plain events, each after the one before was accepted.
func (h *history) publish(count int) {
	for range count {
		h.last++
		h.session.PublishText(h.encode(h.token(h.last)))
	}
}

// offer publishes a token with text around it, which the target may refuse. Fields are as for [wire.Session.Offer].
func (h *history) offer(before, after string, fields ...string) (answer *wire.Stream, accepted bool) {
	if before+after != "" && !h.fits(before+h.token(h.last+1)+after) {
		h.Unsupported("the text of this case is larger than http.largest-event")
	}
	h.last++
	h.largest = max(h.largest, len(after))
	answer = h.session.Offer(h.encode(before+h.token(h.last)+after), fields...)
	answer.Close()
	accepted = h.HTTP().Publish.Worked(answer.Resp.Status)
	h.refused[h.last] = !accepted
	return answer, accepted
}

// expected returns the events up to last that the bus model gives a subscriber who resumes after an event.
func expected(after, last int) (numbers []int) {
	// The model's time grows with the square of the events, and a stall with small ones has thousands.
	if last > 600 {
		for n := after + 1; n <= last; n++ {
			numbers = append(numbers, n)
		}
		return numbers
	}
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

// spans writes numbers as ranges: "events 1-3, 5".
func spans(numbers []int) string {
	if len(numbers) == 0 {
		return "no event"
	}
	var parts []string
	for i := 0; i < len(numbers); i++ {
		first := i
		for i+1 < len(numbers) && numbers[i+1] == numbers[i]+1 {
			i++
		}
		part := strconv.Itoa(numbers[first])
		if i > first {
			part += "-" + strconv.Itoa(numbers[i])
		}
		parts = append(parts, part)
	}
	return "events " + strings.Join(parts, ", ")
}
