package sweep

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// A series is schedules that differ in one byte offset. A report shows it as a strip.
type series struct {
	name     string
	offsets  []int
	schedule func(at int) play.Schedule
}

// How many offsets a series has at most.
const (
	everyByte  = 2048
	ofRecovery = 96
	some       = 12
)

// spread returns the offsets from 0 to size, or most of them at even distances.
func spread(size, most int) []int {
	offsets := make([]int, min(size+1, most))
	for i := range offsets {
		offsets[i] = i * size / max(1, len(offsets)-1)
	}
	return offsets
}

func broken(link string, f play.Fault) play.Schedule {
	f.During = make(play.Messages, 2)
	return play.Schedule{Steps: []play.Step{{Burst: exchange, Link: link, Fault: &f}}}
}

// bothWays returns a series of f for each direction of a link.
func (w *sweep) bothWays(link, name string, f play.Fault, most int) (all []series) {
	for way, size := range w.sizes[link] {
		f.Back = way == 1
		f := f
		all = append(all, series{name + ", " + play.Way(f.Back), spread(size, most), func(at int) play.Schedule {
			f := f
			f.At = at
			return broken(link, f)
		}})
	}
	return all
}

// secondCuts first plays each first fault alone, to measure the recovery from it.
func (w *sweep) secondCuts(link string) (all []series) {
	for _, first := range []play.Fault{{Kind: proxy.Swallow}, {Kind: proxy.Swallow, Back: true}} {
		then := func(second play.Fault) play.Schedule {
			f := first
			f.Then = &second
			return broken(link, f)
		}
		pilot := w.playOnce(broken(link, first))
		for way, size := range pilot.Passed[link] {
			name := fmt.Sprintf("second cut %s, after bytes %s were dropped", play.Way(way == 1), play.Way(first.Back))
			all = append(all, series{name, spread(size, ofRecovery), func(at int) play.Schedule { return then(play.Fault{Back: way == 1, At: at}) }})
		}
	}
	return all
}

var faults = []struct {
	id, title string
	series    func(w *sweep, link string) []series
}{
	{"cut", "is cut at every byte", func(w *sweep, link string) []series {
		return w.bothWays(link, "cut", play.Fault{}, everyByte)
	}},
	{"swallow", "drops bytes from every offset on, and is then cut", func(w *sweep, link string) []series {
		return w.bothWays(link, "bytes dropped", play.Fault{Kind: proxy.Swallow}, everyByte)
	}},
	{"reset", "is reset", func(w *sweep, link string) []series {
		return w.bothWays(link, "reset", play.Fault{Kind: proxy.Reset}, some)
	}},
	{"half-open", "is half-open", func(w *sweep, link string) []series {
		return append(w.bothWays(link, "half-open at the server", play.Fault{Kind: proxy.StaleServer}, some/2),
			w.bothWays(link, "half-open at the client", play.Fault{Kind: proxy.StaleClient}, some/2)...)
	}},
	{"held-handshake", "is cut, and messages are sent while the reconnect's handshake is held", func(w *sweep, link string) []series {
		return append(w.bothWays(link, "request held", play.Fault{Hold: "request"}, some/2), w.bothWays(link, "reply held", play.Fault{Hold: "reply"}, some/2)...)
	}},
	{"long-outage", "refuses connections for some seconds", func(w *sweep, link string) []series {
		return w.bothWays(link, "long outage", play.Fault{OutageMS: int(w.timing.Reply.Milliseconds()) * 3 / 2}, some/2)
	}},
	{"second-cut", "is cut again during recovery", (*sweep).secondCuts},
}

// bursts are the schedules without a fault. Their offset is the size of a burst.
func bursts(*sweep) (all []series) {
	schedule := func(size int) play.Schedule {
		return play.Schedule{Steps: slices.Repeat([]play.Step{{Burst: make(play.Messages, size)}}, min(10, 40/size))}
	}
	return []series{{"no fault, by the size of a burst", []int{1, 2, 3, 4, 5, 8, 10, 20}, schedule}}
}

// Cases returns the fixed cases.
func Cases() []conformance.Case {
	cases := []conformance.Case{newCase("delivery/no-fault/bursts", "messages are sent in bursts, without a fault", func(w *sweep) {
		defer w.once.Do(func() { close(w.healthy) })
		w.judge(bursts)
	})}
	for _, link := range []string{play.Sender, play.Receiver} {
		for _, f := range faults {
			c := newCase(fmt.Sprintf("delivery/%s-link/%s", link, f.id), fmt.Sprintf("the %s's link %s", link, f.title), func(w *sweep) {
				w.judge(func(w *sweep) []series {
					// The case without faults goes first, so that it meets an idle target. It may not be selected, or wait for long.
					select {
					case <-w.healthy:
					case <-time.After(w.timing.Reply):
					}
					return f.series(w, link)
				})
			})
			c.Needs.Options = []string{link + "-link"}
			cases = append(cases, c)
		}
	}
	return cases
}

func newCase(id, title string, run func(*sweep)) conformance.Case {
	// With Lasts the runner does not repeat the case: a recorded duplicate is proof, and a sweep confirms the rest itself.
	c := conformance.Case{ID: id, Title: title, Lasts: time.Hour, Run: conformance.With(newSweep)(run)}
	for _, a := range deliverymodel.Anomalies() {
		c.Laws = append(c.Laws, a.Law())
	}
	return c
}
