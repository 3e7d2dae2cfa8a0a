package deliverymodel

import (
	"slices"
	"time"
)

// LeastOverlap is for how long a handler has to go on after the start of another, to have overlapped it. Workers report on ways of
// their own, so that an end may be seen a moment after a start that followed it.
const LeastOverlap = 200 * time.Millisecond

// workers is what a history knows of competing consumers whose handlers take time.
type workers struct {
	competing  bool
	timed      bool // a handler has reported its start
	running    []handler
	starts     map[string]int
	overlapped []string
}

type handler struct {
	worker   int
	text     string
	rivalled bool
	rivalAt  time.Duration // when the next handler of the message started
}

// Start notes that a worker has begun to handle a message. A second start is Duplicated, unless the receiver has a store, and the
// message counts as delivered once a handler has finished it. Times are on any one clock.
func (h *History) Start(worker int, text string, at time.Duration) {
	h.timed = true
	if _, sent := h.numbers[text]; !sent {
		if !h.stores {
			h.invented = append(h.invented, text)
		}
		return
	}
	if h.starts == nil {
		h.starts = map[string]int{}
	}
	if h.starts[text]++; h.starts[text] > 1 && !h.stores {
		h.repeated = append(h.repeated, text)
	}
	for i, other := range h.running {
		if other.text == text && !other.rivalled {
			h.running[i].rivalled, h.running[i].rivalAt = true, at
		}
	}
	h.running = append(h.running, handler{worker: worker, text: text})
}

// Finish notes that a worker has done the work of a message, and reports whether it is the first to do so.
func (h *History) Finish(worker int, text string, at time.Duration) (first bool) {
	if own, ran := h.end(worker, text); ran && own.rivalled && at-own.rivalAt >= LeastOverlap {
		h.overlapped = append(h.overlapped, text)
	}
	n, sent := h.numbers[text]
	return sent && h.states[n]&Delivered == 0 && h.deliver(n)
}

// Abort notes that a handler has ended without its work being done, as one does that finds its lease gone. It overlaps no later one.
func (h *History) Abort(worker int, text string) { h.end(worker, text) }

func (h *History) end(worker int, text string) (own handler, ran bool) {
	i := slices.IndexFunc(h.running, func(r handler) bool { return r.worker == worker && r.text == text })
	if i < 0 {
		return own, false
	}
	own = h.running[i]
	h.running = slices.Delete(h.running, i, i+1)
	return own, true
}

// Running returns the messages that a worker has started and not ended.
func (h *History) Running(worker int) (texts []string) {
	for _, r := range h.running {
		if r.worker == worker {
			texts = append(texts, r.text)
		}
	}
	return texts
}

// Starts returns how often the handling of a message has begun.
func (h *History) Starts(text string) int { return h.starts[text] }

// Timed reports whether any handler has reported its start.
func (h *History) Timed() bool { return h.timed }
