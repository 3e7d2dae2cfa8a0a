package sweep

import (
	"fmt"
	"path"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/model/deliverymodel"
)

// A series is schedules that differ in one number, most often a byte offset. A report shows it as a strip.
type series struct {
	name     string
	offsets  []int // the most telling first
	last     int   // of the range that they are drawn from; 0: the highest of them
	schedule func(at int) play.Schedule
}

// How many offsets a series has at most.
const (
	everyByte  = 2048
	ofRecovery = 96
	several    = 24
	some       = 6
)

// broken returns the schedule of a fault. With busy, messages are sent all through the recovery, which takes a second longer.
func broken(link string, f play.Fault, busy bool) play.Schedule {
	if f.During == nil {
		f.During = make(play.Messages, 2)
	}
	if busy {
		f.After = make(play.Messages, 8)
	}
	return play.Schedule{Steps: []play.Step{{Burst: exchange, Link: link, Fault: &f}}}
}

// busyEvery is at which offsets of a long series the recovery is busy.
const busyEvery = 16

// bothWays returns a series of f for each direction of a link.
func (w *sweep) bothWays(link, name string, f play.Fault, most int) (all []series) {
	for way, size := range w.measured.Passed[link] {
		f := f
		f.Back = way == 1
		all = append(all, series{name + ", " + play.Way(link, f.Back), offsets(size, w.measured.Reads[link][way], most), size, func(at int) play.Schedule {
			f := f
			f.At = at
			return broken(link, f, most == some || at%busyEvery == 1)
		}})
	}
	return all
}

// secondCuts first plays each first fault alone, to measure the recovery from it.
func (w *sweep) secondCuts(link string) (all []series) {
	for _, first := range []play.Fault{{Kind: proxy.Swallow}, {Kind: proxy.Swallow, Back: true}} {
		pilot := w.playOnce(broken(link, first, false), play.Options{})
		for way, size := range pilot.Passed[link] {
			name := fmt.Sprintf("second cut %s, after bytes %s were dropped", play.Way(link, way == 1), play.Way(link, first.Back))
			all = append(all, series{name, offsets(size, pilot.Reads[link][way], ofRecovery), size, func(at int) play.Schedule {
				f := first
				f.Then = &play.Fault{Back: way == 1, At: at}
				return broken(link, f, at%busyEvery == 1)
			}})
		}
	}
	return all
}

// backlogPadding makes a quarter of the default backlog pass a megabyte, the usual limit of a batch or a buffer.
const backlogPadding = 8000

// backlogs cut an idle link. Their offset is how many messages are sent until it is restored.
func (w *sweep) backlogs(link string) (all []series) {
	w.backlog = true
	for padding, most := range map[int]int{0: w.settings.Backlog, backlogPadding: w.settings.Backlog / 4} {
		s := series{name: "backlog, by the number of short messages", schedule: func(n int) play.Schedule {
			// A library that is only kept waiting may think that it is connected, and queue nothing.
			refused := int(w.timing.Quiet.Milliseconds())
			return broken(link, play.Fault{At: play.AtTheEnd, OutageMS: refused, During: slices.Repeat(play.Messages{padding}, n)}, false)
		}}
		if padding > 0 {
			s.name = "backlog, by the number of messages of 8 KB"
		}
		for n := most; n >= play.Backlog; n /= 2 {
			s.offsets = slices.Insert(s.offsets, 0, n)
		}
		all = append(all, s)
	}
	slices.SortFunc(all, func(a, b series) int { return strings.Compare(b.name, a.name) })
	return all
}

// silences leave an idle link silent. Their offset is how many messages are sent into it.
func (w *sweep) silences(link string) []series {
	return []series{{name: "silence, by the messages sent into it", offsets: []int{0, 1, 10}, schedule: func(n int) play.Schedule {
		promised := int(time.Duration(w.settings.Keepalive).Milliseconds())
		return broken(link, play.Fault{Kind: proxy.Silent, At: play.AtTheEnd, NoticeMS: promised, During: make(play.Messages, n)}, false)
	}}}
}

func (w *sweep) outageMS() int { return int(time.Duration(w.settings.Outage).Milliseconds()) }

func (w *sweep) halfOpens(link string) []series {
	return append(w.bothWays(link, "half-open at the server", play.Fault{Kind: proxy.StaleServer}, some),
		w.bothWays(link, "half-open at the client", play.Fault{Kind: proxy.StaleClient}, some)...)
}

func (w *sweep) longOutages(link string) []series {
	return w.bothWays(link, "long outage", play.Fault{OutageMS: w.outageMS()}, some)
}

// A linkFault is a case for each link.
type linkFault struct {
	id, title string
	series    func(w *sweep, link string) []series
}

// on returns the function of the case for one link.
func (f linkFault) on(link string) func(*sweep) {
	return func(w *sweep) {
		w.judge(func(w *sweep) []series {
			w.awaitHealthy()
			return f.series(w, link)
		})
	}
}

var faults = []linkFault{
	{"cut", "is cut at every byte", func(w *sweep, link string) []series {
		return w.bothWays(link, "cut", play.Fault{}, everyByte)
	}},
	{"swallow", "drops bytes from every offset on, and is then cut", func(w *sweep, link string) []series {
		return w.bothWays(link, "bytes dropped", play.Fault{Kind: proxy.Swallow}, everyByte)
	}},
	{"reset", "is reset", func(w *sweep, link string) []series {
		return w.bothWays(link, "reset", play.Fault{Kind: proxy.Reset}, several)
	}},
	{"half-open", "is half-open", (*sweep).halfOpens},
	{"held-handshake", "is cut, and messages are sent while the reconnect's handshake is held", func(w *sweep, link string) []series {
		return append(w.bothWays(link, "request held", play.Fault{Hold: "request"}, some), w.bothWays(link, "reply held", play.Fault{Hold: "reply"}, some)...)
	}},
	{"long-outage", "refuses connections for some seconds", (*sweep).longOutages},
	{"second-cut", "is cut again during recovery", (*sweep).secondCuts},
	{"backlog", "is cut, and many messages are sent before it is restored", (*sweep).backlogs},
}

// bursts are the schedules without a fault. Their offset is the size of a burst.
func bursts(w *sweep) (all []series) {
	sizes := []int{1, 2, 3, 4, 5, 8, 10, 20}
	for n := 40; n <= w.largestBurst; n *= 2 {
		sizes = append(sizes, n)
	}
	schedule := func(size int) play.Schedule {
		return play.Schedule{Steps: slices.Repeat([]play.Step{{Burst: make(play.Messages, size)}}, min(10, max(1, 40/size)))}
	}
	return []series{{name: "no fault, by the size of a burst", offsets: sizes, schedule: schedule}}
}

// Cases returns the fixed cases.
func Cases() []conformance.Case {
	cases := []conformance.Case{newCase("delivery/no-fault/bursts", "messages are sent in bursts, without a fault", kind{}, func(w *sweep) {
		defer w.once.Do(func() { close(w.healthy) })
		w.judge(bursts)
	})}
	cases = slices.Concat(cases, lateCases(), timerCases())
	for _, link := range []string{play.Sender, play.Receiver} {
		for _, f := range faults {
			c := newCase(fmt.Sprintf("delivery/%s-link/%s", link, f.id), fmt.Sprintf("the %s's link %s", link, f.title), kind{}, f.on(link))
			c.Needs.Options = []string{link + "-link"}
			cases = append(cases, c)
		}
		c := newCase(fmt.Sprintf("delivery/%s-link/keepalive", link), fmt.Sprintf("the %s's link goes silent", link), kind{silent: true}, func(w *sweep) {
			w.judge(func(w *sweep) []series { return w.silences(link) })
		})
		c.Needs.Options, c.Alone = []string{link + "-link", "keepalive"}, true
		cases = append(cases, c)
	}
	return slices.Concat(cases, databaseCases(), raiseCases(), workerCases(), crashCases(), []conformance.Case{lastCase()})
}

// awaitHealthy lets the case without faults go first, so that it meets an idle target. It may not be selected, or wait for long.
func (w *sweep) awaitHealthy() {
	select {
	case <-w.healthy:
	case <-time.After(w.timing.Reply):
	}
}

// A kind says what a case does beyond breaking links, and so which laws it cites.
type kind struct {
	crash string // the process
	// generated says that the schedules are those of a campaign, and so longer than they need be.
	generated bool
	last      bool // it repeats the first exchange, which is also what a control would play
	silent    bool
	slow      bool   // its faults outlast the library's own timers
	late      bool   // it watches for longer than those
	held      string // the side that is held at its points, and not killed
	database  bool   // it breaks a link to the database
	// competing says that there are workers, and how what is done to one of them, if it is the crash's process.
	competing bool
	how       string
}

// mostlyWaits reports whether the runs of such a case are few and long.
func (k kind) mostlyWaits() bool { return k.slow || k.late }

// law returns the law that forbids an anomaly; empty if such a case cannot show it.
func (k kind) law(a deliverymodel.Anomaly) string {
	switch {
	case a == deliverymodel.Unnoticed && !k.silent, a == deliverymodel.Overlapped && !k.competing, a == deliverymodel.Reordered && k.competing:
		return ""
	case a == deliverymodel.Stranded && k.crash != play.Sender && k.crash != play.Receiver:
		return ""
	case a == deliverymodel.Rejected && (k.slow || k.database || k.held != ""):
		return "" // a send may time out, and one that cannot be committed has to fail
	case k.held != "" && (a == deliverymodel.Reordered || a == deliverymodel.Overlapped):
		return "" // a message that is held or has failed may be overtaken, and it is Assay that keeps its handler running
	case k.held != "" && (a == deliverymodel.Crashed || a == deliverymodel.Unanswered):
		return "" // what an application does with an exception of its own is not the library's doing
	case k.crash != "" && k.how != play.Cut:
		return a.LawAcrossCrash()
	}
	return a.Law()
}

// longestCase only ends a case that hangs; see allowance for how long one plays.
const longestCase = 24 * time.Hour

func newCase(id, title string, k kind, run func(*sweep)) conformance.Case {
	start := func(t *conformance.T) *sweep { return newSweep(t, path.Dir(id), k) }
	// With Lasts the runner does not repeat the case: a recorded duplicate is proof, and a sweep confirms the rest itself.
	return conformance.Case{ID: id, Title: title, Laws: k.laws(), Lasts: longestCase, Run: conformance.With(start)(run)}
}

func (k kind) laws() (all []string) {
	for _, a := range deliverymodel.Anomalies() {
		laws := []string{k.law(a)}
		if k.generated {
			laws = append(laws, kind{}.law(a)) // it also plays streams that meet no crash
		}
		for _, law := range laws {
			if law != "" && !slices.Contains(all, law) {
				all = append(all, law)
			}
		}
	}
	return all
}
