package leak

import (
	"maps"
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/process/gauge"
)

// A pass needs a gauge that is seen to follow the clients. This file finds out which do, at once or at their next refresh.

// longestRefresh outlasts a timer that updates a gauge every 5 or 10 s.
const longestRefresh = 11 * time.Second

// A sight is what the gauges have shown of the clients of the first cycle.
type sight struct {
	followed bool            // some gauge has changed with them
	initial  gauge.Reading   // before the first of them
	unmoved  map[string]bool // gauges that should have changed with them, and have not so far
	lagging  []string        // gauges that are pursued, and that a timer updates
	waited   time.Duration   // for their refreshes
}

// A visit holds the readings around one batch of clients.
type visit struct{ before, during, after gauge.Reading }

func (v visit) changed(name string) bool {
	g, read := v.during[name]
	return read && (g.Value != v.before[name].Value || g.Value != v.after[name].Value)
}

func (v visit) rose(name string, by float64) bool {
	return v.during[name].Value-v.before[name].Value >= by
}

func (v visit) roseAndFell(name string, by float64) bool {
	return v.rose(name, by) && v.during[name].Value-v.after[name].Value >= by
}

// calibrate warms the server up. It also finds out whether a gauge shows the clients, since a page of another server would pass any test.
func (r *run) calibrate() {
	c, first := r.cycles[0], visit{before: r.latest}
	if !r.warmUp(c, r.readInto(&first.during)) {
		r.t.Unsupported("the server takes no further client for now: %v", c.failed)
	}
	first.after = r.settle()
	if err := r.meter.Missing(first.before, first.during, first.after); err != nil {
		r.t.Inconclusive("%v", err)
	}
	half := max(1, float64(c.AtOnce)/2)
	if r.meter.InProcess && !first.rose(gauge.Goroutines, half) {
		if r.meter.Sources = r.server.Meter().Sources; len(r.meter.Sources) == 0 {
			r.t.Unsupported("clients add no goroutine to this process, so the server seems to run in another. Give its metrics page as Profile.Leak.Metrics")
		}
		delete(first.during, gauge.Goroutines)
		delete(first.during, gauge.LiveHeap)
	}
	r.noteFalls(first, half)
	var falling []string
	for name, g := range first.during {
		if g.Meaning == gauge.Held && !g.Bytes && first.roseAndFell(name, half) {
			falling = append(falling, name)
		}
	}
	r.sight = sightOf(first, r.visitQuietly(c, falling, half))
	for _, c := range r.cycles[1:] {
		r.warmUpFurther(c)
	}
	r.settle()
}

// noteFalls has those numbers of unknown meaning judged that have risen with the clients of a visit and fallen again, as no counter does.
func (r *run) noteFalls(v visit, by float64) (found bool) {
	for name, g := range v.during {
		if g.Meaning == gauge.Unknown && v.roseAndFell(name, by) {
			r.seenToFall[name], g.Meaning, found = true, gauge.Held, true
			v.during[name] = g
		}
	}
	return found
}

// warmUpFurther looks again at the numbers that may be counters, since the first cycle may be just the one that leaks.
func (r *run) warmUpFurther(c *cycle) {
	v := visit{before: r.latest}
	mayCount := func(name string) bool {
		g := v.before[name]
		return g.Meaning == gauge.Unknown && g.Value > r.sight.initial[name].Value
	}
	if !slices.ContainsFunc(v.before.Names(), mayCount) {
		r.warmUp(c, func() {})
		return
	}
	if r.warmUp(c, r.readInto(&v.during)) {
		v.after = r.settle()
		r.sight.followed = r.noteFalls(v, max(1, float64(c.AtOnce)/2)) || r.sight.followed
	}
}

// readInto returns a function for the time in which clients are present. The next reading reports an error.
func (r *run) readInto(reading *gauge.Reading) func() {
	return func() { *reading, _ = r.tryRead() }
}

// sightOf takes two visits, since the timer of a gauge may have run out during one of them.
func sightOf(first, second visit) sight {
	s, prompt := sight{initial: first.before, unmoved: map[string]bool{}}, map[string]bool{}
	for name, g := range second.during {
		// Resident memory changes in any process, such as the client of a container's engine.
		if g.Meaning == gauge.Held && (name != gauge.Memory || g.Named) {
			s.followed = s.followed || first.changed(name) || second.changed(name)
			prompt[gauge.Metric(name)] = prompt[gauge.Metric(name)] || first.changed(name) && second.changed(name)
		}
	}
	for name, g := range second.during {
		isExpected := g.Named || gauge.CountsClients(name) || !s.followed
		if g.Meaning == gauge.Held && !g.Bytes && isExpected && !prompt[gauge.Metric(name)] {
			s.unmoved[name] = true
		}
	}
	return s
}

// visitQuietly plays a batch, and causes no traffic behind it at first. Later rounds stir the server, which hides that it keeps the clients
// of a quiet channel. falling are the counts that have fallen once it was stirred.
func (r *run) visitQuietly(c *cycle, falling []string, by float64) visit {
	v := visit{before: r.latest}
	if _, err := r.batch(c, c.AtOnce, r.readInto(&v.during)); err != nil || v.during == nil {
		v.during, v.after = v.before, r.settle()
		return v
	}
	isUp := func(name string) bool { return r.latest[name].Value-v.before[name].Value >= by }
	kept, quiet := slices.Clone(falling), r.t.Timing().Reply
	for start := time.Now(); r.Stir != nil && len(kept) > 0 && time.Since(start) < quiet; {
		r.sleep(r.t.Timing().Quiet / 20)
		r.read()
		kept = slices.DeleteFunc(kept, func(name string) bool { return !isUp(name) })
	}
	v.after = r.settle()
	if kept = slices.DeleteFunc(kept, isUp); r.Stir != nil && len(kept) > 0 {
		r.t.Note(NoteKey, "%s still counted clients that had left %v before, and fell only after further traffic. Without keep-alives, a quiet "+
			"channel may keep them for good", r.safeName(slices.Min(kept)), quiet)
	}
	return v
}

// searchLagging waits with clients for the gauges that have not moved. It pursues those that turn out to count earlier clients too.
func (r *run) searchLagging() {
	c, names := r.cycles[0], slices.Sorted(maps.Keys(r.sight.unmoved))
	if names == nil || c.failed != nil {
		return
	}
	var during gauge.Reading
	if _, err := r.batch(c, c.AtOnce, func() { during = r.awaitRefresh(names) }); err != nil {
		r.t.Note("gauges", "those that a timer may update were not awaited: %v", err)
		return
	}
	for _, name := range names {
		growth := during[name].Value - r.sight.initial[name].Value
		if _, read := during[name]; read && growth != 0 {
			// One refresh has come, so those that still stand have no need to move.
			r.sight.followed, r.sight.unmoved = true, nil
		}
		if growth >= float64(c.AtOnce+leastGrowth) {
			r.sight.lagging = append(r.sight.lagging, name)
		}
	}
	if r.sight.lagging == nil {
		return
	}
	r.settle()
	for _, c := range r.cycles {
		if len(r.explained) == 0 {
			r.pursue([]*cycle{c}, r.sight.lagging)
		}
	}
}

// awaitRefresh reads until one of some gauges changes, or would have been refreshed. It may run inside a batch, so it ends no case.
func (r *run) awaitRefresh(names []string) (now gauge.Reading) {
	if names == nil {
		return nil
	}
	start := time.Now()
	defer func() { r.sight.waited += time.Since(start) }()
	from, err := r.tryRead()
	hasChanged := func(name string) bool { return now[name].Value != from[name].Value }
	for now = from; err == nil && time.Since(start) < longestRefresh && !slices.ContainsFunc(names, hasChanged); {
		time.Sleep(longestRefresh / 50)
		now, err = r.tryRead() // the next reading reports an error
	}
	return now
}
