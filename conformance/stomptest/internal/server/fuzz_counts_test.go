package server

import (
	"sync"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/spec/testtier"
)

// beyond applies a fault to the frames whose group has had more than limit members before theirs.
func beyond(limit int, place func(*link, *passing) (group, member any), apply func(*link, *passing)) func(*link, *passing) {
	var mu sync.Mutex
	ranks := map[any]map[any]int{}
	return func(l *link, f *passing) {
		group, member := place(l, f)
		mu.Lock()
		if ranks[group] == nil {
			ranks[group] = map[any]int{}
		}
		if ranks[group][member] == 0 {
			ranks[group][member] = len(ranks[group]) + 1
		}
		rank := ranks[group][member]
		mu.Unlock()
		if rank > limit {
			apply(l, f)
		}
	}
}

func linkOfDestination(l *link, f *passing) (group, member any) { return f.Get("destination"), l }
func destinationOfLink(l *link, f *passing) (group, member any) { return l, f.Get("destination") }

func countFaults() []fault {
	drop := func(_ *link, f *passing) { f.drop = true }
	return []fault{
		{"drops-equal-bodies", "^Does not deliver a message when 2 equal messages are sent$", on("SEND", perLink(func(last *string, _ *link, f *passing) {
			this := f.Get("destination") + "\n" + string(f.Body)
			if this == *last {
				f.set("destination", "/topic/nowhere")
			}
			*last = this
		}))},
		{"eleventh-subscriber", "^Does not deliver a message when 11 connections subscribe to one topic$", on("MESSAGE", beyond(10, linkOfDestination, drop))},
		{"seventeenth-destination", "^Does not deliver a message when 17 destinations are in use$", on("MESSAGE", beyond(16, destinationOfLink, drop))},
	}
}

func TestFaultsOfCountsAreNamed(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	senders := fault{"ninth-sender", "when 9 connections send to one destination$", on("SEND", beyond(8, linkOfDestination, func(_ *link, f *passing) {
		f.set("destination", "/topic/nowhere")
	}))}
	for _, f := range append(countFaults(), senders) {
		virtual.Run(t, f.name, func(t *testing.T) {
			_, defects := night(t, fuzzing("counts", 4), f)
			if len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
		})
	}
}

func TestCountsAreNotBlamedForALimitOrAnotherFault(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	limit := fault{name: "limit", apply: on("SUBSCRIBE", beyond(10, linkOfDestination, (*link).refuse))}
	for _, f := range []fault{limit, faultNamed("seventeenth-subscription"), faultNamed("twice"), losesTheNinthReceipt()} {
		virtual.Run(t, f.name, func(t *testing.T) {
			if res, defects := night(t, fuzzing("counts", 4), f); res.Footer.Exit != conformance.ExitHeld {
				t.Errorf("exit %d, %v:%s", res.Footer.Exit, res.Footer.Counts, headlines(defects))
			}
		})
	}
}
