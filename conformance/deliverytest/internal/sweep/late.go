package sweep

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// A duplicate may wait for a lease or a retry timer, which commonly lasts 30 s. A sweep cannot afford that wait in each of its schedules.

// noDuplicates is the option of the cases that need a guarantee which forbids duplicates.
const noDuplicates = "at-most-once"

// lateCases have few schedules, which mostly wait. They start first, so that the other cases run meanwhile.
func lateCases() (cases []conformance.Case) {
	for _, link := range []string{play.Sender, play.Receiver} {
		title := "no timer delivers a message again long after a fault of " + play.LinkName(link)
		c := newCase(fmt.Sprintf("delivery/%s-link/late-duplicates", link), title, kind{late: true}, func(w *sweep) {
			w.judge(func(w *sweep) []series { return w.lateDuplicates(link) })
		})
		c.Needs.Options = []string{link + "-link", noDuplicates}
		cases = append(cases, c)
	}
	return cases
}

// lateDuplicates leave a message or its answer lost, so that a timer runs. The schedule without a fault shows whether it takes one.
func (w *sweep) lateDuplicates(link string) []series {
	watch := max(w.Patience, w.Redelivery) + w.timing.Reply
	watched := func(name string, s play.Schedule) series {
		s.WatchMS = int(watch.Milliseconds())
		return series{name: name, offsets: []int{0}, schedule: func(int) play.Schedule { return s }}
	}
	return []series{
		watched("bytes dropped, "+play.Way(link, true), broken(link, play.Fault{Kind: proxy.Swallow, Back: true}, false)),
		watched("bytes dropped, "+play.Way(link, false), broken(link, play.Fault{Kind: proxy.Swallow}, false)),
		watched("cut while idle", broken(link, play.Fault{At: play.AtTheEnd}, false)),
		watched("no fault", play.Schedule{Steps: []play.Step{{Burst: exchange}}}),
	}
}

// watchesForTimer reports whether a run that has had its kill or its error stays open. While another run waits for a message, the timer
// that brings this one's duplicate may be running too, and the round could not end anyway.
func (w *sweep) watchesForTimer(waited time.Duration) bool {
	w.mu.Lock()
	defer w.mu.Unlock()
	leased := w.Redelivery > 0 && (w.crash == play.Receiver || w.crash == play.Worker || w.held == play.Receiver)
	return time.Since(w.lastWait) < w.timing.Reply || leased && waited < w.Redelivery
}

// reportWatch says for how long a case has looked for duplicates, beyond which its pass says nothing.
func (w *sweep) reportWatch(played tally) {
	var longest time.Duration
	for _, o := range played {
		longest = max(longest, o.Lingered+o.Watched)
	}
	if w.Expect.Forbid(deliverymodel.Duplicated) && longest > 0 {
		w.t.Note("duplicates", "watched for up to %v after the last message", longest.Round(100*time.Millisecond))
	}
}
