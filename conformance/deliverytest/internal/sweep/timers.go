package sweep

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// pastTimers are just longer than the timeouts that libraries commonly have: 1, 5, 10, 30 and 60 s.
var pastTimers = []time.Duration{1500 * time.Millisecond, 6 * time.Second, 12 * time.Second, 32 * time.Second, 63 * time.Second}

var timerLinks = []string{play.Sender, play.Receiver}

// timerCases have few schedules, which mostly wait. They start first, and so cost next to nothing beside the others.
func timerCases() (cases []conformance.Case) {
	for _, link := range timerLinks {
		title := play.LinkName(link) + " is down, or its handshake is held, for longer than common timeouts"
		c := newCase(fmt.Sprintf("delivery/%s-link/timers", link), title, kind{slow: true}, func(w *sweep) {
			all := w.timers(link)
			defer w.keepBrokerUp()()
			w.judge(func(*sweep) []series { return all })
		})
		c.Needs.Options = []string{link + "-link"}
		cases = append(cases, c)
	}
	return cases
}

// timerGenerators play the schedules of timerCases once in a campaign, beside its rounds.
func timerGenerators() (generators []conformance.Case) {
	for _, c := range timerCases() {
		run := c.Run
		c.ID, c.Explores, c.Idles = "delivery/fuzz/"+c.Needs.Options[0]+"-timers", true, true
		c.Run = func(ctx context.Context, t *conformance.T) {
			t.Rand() // a campaign takes a round that draws nothing for one that was not played
			run(ctx, t)
		}
		generators = append(generators, c)
	}
	return generators
}

// keepBrokerUp lets the first broker kills of a campaign go first, and prevents further ones until release.
func (w *sweep) keepBrokerUp() (release func()) {
	if slices.Contains(w.settings.Crash, play.Broker) && !casecontext.SearchOf(w.ctx).Until.IsZero() {
		time.Sleep(w.timing.Quiet)
	}
	return w.takeBroker(1)
}

// takeBroker waits for so many places in brokerUp.
func (w *sweep) takeBroker(places int) (release func()) {
	for range places {
		w.brokerUp <- struct{}{}
	}
	return func() {
		for range places {
			<-w.brokerUp
		}
	}
}

// longestTimer returns for how long a link may stay unusable without making the run longer.
func (w *sweep) longestTimer() time.Duration {
	if until := casecontext.SearchOf(w.ctx).Until; !until.IsZero() {
		return time.Until(until) * 3 / 4
	}
	if !casecontext.SearchOf(w.ctx).End.IsZero() {
		return 0 // a campaign of under a second
	}
	return max(w.timing.Case, casecontext.LimitsOf(w.ctx).TimeLimit/2)
}

// timers cut an idle link. Their offset is for how many milliseconds it stays unusable.
func (w *sweep) timers(link string) []series {
	var lengths []int
	for i, length := range pastTimers {
		if i == 0 || length < w.longestTimer() {
			lengths = append(lengths, int(length.Milliseconds()))
		}
	}
	return []series{
		{name: "outage, by its milliseconds", offsets: lengths, schedule: func(ms int) play.Schedule {
			return broken(link, play.Fault{At: play.AtTheEnd, OutageMS: ms}, false)
		}},
		{name: "handshake held, by its milliseconds", offsets: lengths, schedule: func(ms int) play.Schedule {
			return broken(link, play.Fault{At: play.AtTheEnd, Hold: "reply", HoldMS: ms}, false)
		}},
	}
}

// gaveUp reports whether the library has not come back after a long fault. Many limit their attempts, or back off for minutes, by design.
func (w *sweep) gaveUp(o *play.Outcome) bool {
	return w.slow && o.Err == nil && (o.Stall >= play.Disconnected || o.Incomplete)
}
