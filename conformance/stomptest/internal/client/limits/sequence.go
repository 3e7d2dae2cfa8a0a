package limits

import (
	"math/rand/v2"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

// A sequence is one session about one limit. Its numbers are relative to the limit, so that it suits any. It is shrunk as JSON.
type sequence struct {
	Limit framelimits.Name `json:"limit"`
	Steps []step           `json:"steps,omitempty"`
}

// A step has a frame of some size, or takes a slot. A sequence about slots begins with all but one of them taken.
type step struct {
	// Over is the distance from the largest size that is taken; 1 is the least that is refused.
	Over int              `json:"over,omitempty"`
	Form framelimits.Form `json:"form,omitempty"`
	// Cuts are where a received frame is split, as distances from the byte at which the next larger one crosses the limit.
	Cuts []int `json:"cuts,omitempty"`
	// Unfinished has a received frame go on past the limit without an end.
	Unfinished bool `json:"unfinished,omitempty"`

	// Free frees the oldest slot instead.
	Free bool `json:"free,omitempty"`
	// Oversized makes the call one that is over a limit on what is sent.
	Oversized bool `json:"oversized,omitempty"`
}

var (
	sentLimits = []framelimits.Name{framelimits.SendLine, framelimits.SendHeaders, framelimits.SendBody}
	slotLimits = []framelimits.Name{framelimits.Subscriptions, framelimits.Transactions, framelimits.Receipts, framelimits.Unacknowledged, framelimits.Queue}
)

func formsOf(name framelimits.Name, limits clientlimits.Limits) []framelimits.Form {
	switch {
	case name == framelimits.SendLine && limits.MoonSTOMP:
		return []framelimits.Form{"", framelimits.LongName, framelimits.Multibyte, framelimits.Escaped}
	case name == framelimits.SendLine:
		return []framelimits.Form{"", framelimits.LongName, framelimits.Multibyte}
	case name == framelimits.SendHeaders:
		return []framelimits.Form{""}
	case name == framelimits.SendBody:
		return []framelimits.Form{"", asText}
	}
	return limits.Forms(name)
}

// fixedSequences begin with the plainest, whose failure is the easiest to read.
func fixedSequences(name framelimits.Name, limits clientlimits.Limits) (all []sequence) {
	add := func(steps ...step) { all = append(all, sequence{name, steps}) }
	switch take, free := (step{}), (step{Free: true}); {
	case slices.Contains(framelimits.Received, name):
		forms, around := formsOf(name, limits), []int{-1, 0, 1, 2}
		for _, form := range forms {
			add(step{Form: form}, step{Form: form, Over: 1})
		}
		add(step{Cuts: around}, step{Cuts: around, Over: 1})
		add(step{Unfinished: true})
		if slices.Contains(forms, framelimits.Uncounted) {
			add(step{Form: framelimits.Uncounted, Cuts: around}, step{Form: framelimits.Uncounted, Cuts: around, Over: 1})
			add(step{Form: framelimits.Uncounted, Unfinished: true})
		}
	case slices.Contains(sentLimits, name):
		for _, form := range formsOf(name, limits) {
			add(step{Form: form}, step{Form: form, Over: 1}, step{Form: form})
		}
	case slices.Contains(slotLimits, name):
		// A client may close when it refuses, so the freed slot comes first.
		add(take, free, take, take, free, take, take)
		if name == framelimits.Subscriptions || name == framelimits.Receipts {
			add(step{Oversized: true}, take)
		}
	default:
		add()
	}
	return all
}

// drawSequence returns one sequence, or none for a limit that has only its fixed one.
func drawSequence(name framelimits.Name, limits clientlimits.Limits, r *rand.Rand) []sequence {
	q := sequence{Limit: name}
	switch {
	case slices.Contains(slotLimits, name):
		for range 4 + r.IntN(12) {
			q.Steps = append(q.Steps, step{Free: r.IntN(2) == 0, Oversized: r.IntN(8) == 0})
		}
		q.Steps = append(q.Steps, slices.Repeat([]step{{}}, len(q.Steps)/2+2)...)
	case slices.Contains(framelimits.Received, name), slices.Contains(sentLimits, name):
		forms := formsOf(name, limits)
		for range 1 + r.IntN(3) {
			one := step{Form: forms[r.IntN(len(forms))], Over: -r.IntN(3)}
			for range r.IntN(4) {
				one.Cuts = append(one.Cuts, r.IntN(9)-4-r.IntN(2)*r.IntN(limits.Of(name)))
			}
			q.Steps = append(q.Steps, one)
		}
		q.Steps[len(q.Steps)-1].Over = 1 + r.IntN(2)*r.IntN(100)
	default:
		return nil
	}
	return []sequence{q}
}

func (q sequence) features() []string {
	all := []string{string(q.Limit)}
	for _, s := range q.Steps {
		has := map[string]bool{string(s.Form): s.Form != "", "cut": len(s.Cuts) > 0, "free": s.Free, "oversized": s.Oversized}
		for feature, present := range has {
			if present {
				all = append(all, feature)
			}
		}
	}
	slices.Sort(all)
	return slices.Compact(all)
}

// play opens a session and judges the sequence in it.
func (q sequence) play(c *driver.T, limits clientlimits.Limits, reached *sides) {
	e, known := enforcementOf(q.Limit)
	if !known || limits.Of(q.Limit) == 0 {
		c.Unsupported("the profile does not state limits.%s", q.Limit)
	}
	j := newJudge(open(c), e, limits, reached)
	switch {
	case slices.Contains(framelimits.Received, q.Limit):
		j.playReceived(q.Steps)
	case slices.Contains(sentLimits, q.Limit):
		j.playSent(q.Steps)
	case slices.Contains(slotLimits, q.Limit):
		j.playSlots(q.Steps)
	case q.Limit == framelimits.QueueBytes:
		j.playQueueBytes()
	case q.Limit == framelimits.Waiters:
		j.playWaiters()
	default:
		j.playWriteBuffer()
	}
}
