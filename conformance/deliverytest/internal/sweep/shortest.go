package sweep

import (
	"runtime"
	"slices"

	"github.com/assay/assay/conformance/deliverytest/internal/play"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

// many is how often a fault comes that comes more than twice.
const many = 4

// boundaries are the numbers of messages at which segments, pages, windows and counters commonly end. Each row is a list of its own.
// The first also meets every size that divides its numbers.
var boundaries = [][]int{{100, 128}, {1000, 1024}, {256, 10, 16, 32, 64, 512}, {4096, 10_000, 2048, 8192, 16_384, 32_768, 65_536}}

// newAgenda lists the shortest schedules of a generator: each fault once, twice and many times, and beside each boundary.
func (w *sweep) newAgenda() *agenda {
	switch {
	case w.competing:
		return &agenda{lists: w.shortestAmongWorkers()}
	case w.crash == "":
		return &agenda{lists: w.shortestFaults()}
	}
	pilot := &play.Outcome{}
	if w.crash != play.Broker {
		pilot = w.pilot(play.Receiver)
	}
	if w.crash == play.Sender && pilot.Committed != nil {
		pilot = w.pilot(play.Sender)
	} else if w.crash == play.Sender {
		pilot.Points = nil // see findPoints
	}
	return &agenda{lists: w.shortestKills(pilot), points: pilot.Points}
}

func (w *sweep) shortestFaults() [][]play.Schedule {
	var places []play.Step
	for _, f := range []play.Fault{
		{Kind: proxy.Swallow}, {Kind: proxy.Swallow, Back: true}, {At: play.AtTheEnd}, {Kind: proxy.Reset}, {Kind: proxy.StaleServer}, {Kind: proxy.StaleClient},
	} {
		for _, link := range w.Links() {
			places = append(places, broken(link, f, false).Steps[0])
		}
	}
	inRecovery := func(n int) (all []play.Schedule) {
		for _, s := range times(places, 1) {
			if s = s.Clone(); !play.IsDatabase(s.Steps[0].Link) { // see databaseFaults
				for f := s.Steps[0].Fault; s.Faults() < n; f = f.Then {
					f.Then = new(*f)
				}
				all = append(all, s)
			}
		}
		return all
	}
	lists := [][]play.Schedule{times(places, 1), times(places, 2), inRecovery(2), times(places, many), inRecovery(many)}
	for _, row := range boundaries {
		lists = append(lists, aged(places[:3*len(w.Links())], row...))
	}
	return lists
}

func (w *sweep) shortestKills(pilot *play.Outcome) [][]play.Schedule {
	places := w.killPlaces(pilot.Points)
	var inRecovery []play.Step
	var manyInRecovery, backlogs []play.Schedule
	for _, step := range places {
		inRecovery = append(inRecovery, duringRecovery(step))
		manyInRecovery = append(manyInRecovery, play.Schedule{Steps: append([]play.Step{step}, slices.Repeat([]play.Step{duringRecovery(step)}, many-1)...)})
	}
	for _, size := range []int{11, 101, 129, 257, 513, 1025} {
		for _, link := range w.LinksOf(w.crash) {
			if size <= w.settings.Backlog && !play.IsDatabase(link) {
				backlogs = append(backlogs, crashing(play.Crash{Process: w.crash, Offline: true}, link, make(play.Messages, size)))
			}
		}
	}
	// A recovery may also fail between the messages that it finds.
	inBurst := slices.Clone(places)
	for i := range inBurst {
		inBurst[i].Burst = exchange
	}
	twice := slices.Concat(pairs(places, inRecovery)[:len(places)], pairs(inBurst, inRecovery))
	// A slow target gets only a few kills in a short campaign, so the very first also meets the first boundaries.
	firstAged, atBoundary := aged(places, boundaries[0]...), len(places)*len(boundaries[0])
	once := slices.Concat(times(places, 1), firstAged[:atBoundary], inTurns(append(w.killsAtPointsOf(pilot), w.kills()...)))
	lists := [][]play.Schedule{
		once, twice, firstAged[atBoundary:], manyInRecovery, aged(places, boundaries[1]...), backlogs,
		times(places, 2), aged(places, boundaries[2]...), times(places, many), aged(places, boundaries[3]...),
	}
	if w.hasStore(w.crash) {
		lists = slices.Insert(lists, 1, inTurns([]series{w.killsAtWork(workBursts[0]), w.killsAtWork(workBursts[1])}))
	}
	if w.crash == play.Broker && w.Acks {
		lists = slices.Insert(lists, 3, inTurns(w.afterAcks()))
	}
	return lists
}

// killPlaces returns a step for each state in which a kill can find a message.
func (w *sweep) killPlaces(points []play.Point) (places []play.Step) {
	for _, link := range w.LinksOf(w.crash) {
		dropped, passed := play.Crash{}, play.Crash{Back: true}
		if w.measured.Readable(link) {
			dropped, passed = play.Crash{Message: play.Dropped}, play.Crash{Message: play.Passed}
		}
		places = append(places, w.killAt(link, dropped), w.killAt(link, passed), w.killAt(link, play.Crash{Offline: true}))
	}
	for _, point := range points {
		places = append(places, w.killAt("", play.Crash{Point: point.Name}))
	}
	return append(places, w.killAt("", play.Crash{LeadMS: int(play.MaxLead.Milliseconds())}))
}

func (w *sweep) killAt(link string, c play.Crash) play.Step {
	c.Process = w.crash
	return play.Step{Burst: exchange[:1], Link: link, Crash: &c}
}

// duringRecovery returns the step that kills at the same place of a recovery. A link that was down then drops bytes from the start.
func duringRecovery(step play.Step) play.Step {
	c := *step.Crash
	c.Recovering, c.Offline, c.LeadMS = true, false, 0
	return play.Step{Link: step.Link, Crash: &c}
}

func workerFaults() []string {
	if runtime.GOOS == "windows" {
		return []string{"", play.Cut}
	}
	return []string{"", play.Cut, play.Pause, play.Stop}
}

func (w *sweep) shortestAmongWorkers() (lists [][]play.Schedule) {
	middle := (w.settings.Receivers + 1) / 2 // so that healthy workers have joined both before and after it
	for _, how := range workerFaults() {
		c := play.Crash{How: how, Worker: middle}
		lists = append(lists, w.amongWorkers(c))
		switch how {
		case "":
			lists = append(lists, w.amongWorkers(play.Crash{}, play.Crash{Worker: 2, Recovering: true}))
		case play.Cut, play.Pause:
			lists = append(lists, w.amongWorkers(c, c))
		}
	}
	return lists
}

// amongWorkers returns the workloads with these faults. It adds a worker if the last would else meet one.
func (w *sweep) amongWorkers(crashes ...play.Crash) []play.Schedule {
	schedules := inTurns(w.workloads())
	for i := range schedules {
		s := &schedules[i]
		plain := s.Steps[0]
		s.Steps = nil
		for _, c := range crashes {
			c.Process, c.During = play.Worker, plain.Crash.During
			step := play.Step{Burst: plain.Burst, Crash: &c}
			if c.Recovering {
				step.Burst = nil
			}
			s.Workers, s.Steps = max(s.Workers, c.Worker+1), append(s.Steps, step)
		}
	}
	return schedules
}

// times returns a schedule for each step, which has it n times.
func times(steps []play.Step, n int) (all []play.Schedule) {
	for _, step := range steps {
		all = append(all, play.Schedule{Steps: slices.Repeat([]play.Step{step}, n)})
	}
	return all
}

// pairs returns each of the first steps followed by each of the second, beginning with those at the same index.
func pairs(first, second []play.Step) (all []play.Schedule) {
	for shift := range second {
		for i, step := range first {
			all = append(all, play.Schedule{Steps: []play.Step{step, second[(i+shift)%len(second)]}})
		}
	}
	return all
}

// aged returns schedules in which each step meets the message with the number of a boundary, then the next, then the one before. A
// burst goes on across the boundary in the last.
func aged(steps []play.Step, boundaries ...int) (all []play.Schedule) {
	for _, beside := range []int{0, 1, -1} {
		for _, boundary := range boundaries {
			for _, step := range steps {
				if beside < 0 {
					step.Burst = exchange
				}
				all = append(all, play.Schedule{Age: boundary + beside - 1, Steps: []play.Step{step}})
			}
		}
	}
	return all
}

// youngerAges returns 0, and the ages that lie beside smaller boundaries as age does beside its own.
func youngerAges(age int) (ages []int) {
	if age == 0 {
		return nil
	}
	all, beside := slices.Concat(boundaries...), 0
	for _, boundary := range all {
		if age <= boundary && boundary-age < play.Backlog {
			beside = age - boundary
		}
	}
	for _, boundary := range all {
		if boundary+beside < age && boundary <= firstAges {
			ages = append(ages, boundary+beside)
		}
	}
	return append(ages, 0)
}

// inTurns returns the first schedule of each series, then the second of each, and so on.
func inTurns(all []series) (schedules []play.Schedule) {
	for i := 0; slices.ContainsFunc(all, func(s series) bool { return i < len(s.offsets) }); i++ {
		for _, s := range all {
			if i < len(s.offsets) {
				schedules = append(schedules, s.schedule(s.offsets[i]))
			}
		}
	}
	return schedules
}
