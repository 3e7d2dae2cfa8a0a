package leak

import (
	"cmp"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

const (
	// defaultRelease outlasts a sweep that runs every minute.
	defaultRelease = 65 * time.Second
	// firstRounds is the time for the first rounds of all cycles, which is all that a sound server mostly gets.
	firstRounds = 2 * time.Second
)

// A run is one attempt of the case.
type run struct {
	Server
	t      *conformance.T
	server casecontext.Server
	limits casecontext.Limits
	law    string
	open   func(*conformance.T) Server
	meter  gauge.Meter
	cycles []*cycle
	// time is that of each first round, and scale multiplies its size.
	time  time.Duration
	scale int

	waited     bool // for a release
	sight      sight
	latest     gauge.Reading
	resident   *series         // the first growth of resident memory that was too small to pursue
	seenToFall map[string]bool // gauges of unknown meaning that have risen with clients, and fallen when those left
	explained  map[string]bool // gauges that have a finding
	doubted    map[string]bool
	mayCount   map[string]bool // gauges of unknown meaning that have grown with the cycles
}

// inProcess keeps parallel tests from reading each other's cycles.
var inProcess sync.Mutex

const howToGauge = "there is no gauge to read. Pass --start, so that Assay reads the descriptors, threads and memory of the server (on Linux); " +
	"--metrics URL, for a Prometheus or JSON page; or --gauge-command 'COMMAND', which prints a number"

// newRun ends the case unless it has gauges, and may use up the server. The case has to call done when it ends.
func newRun(t *conformance.T, law string) (r *run, done func()) {
	r = &run{
		t: t, server: casecontext.ServerOf(t.Context()), limits: casecontext.LimitsOf(t.Context()), law: law, scale: 1,
		seenToFall: map[string]bool{}, explained: map[string]bool{}, doubted: map[string]bool{}, mayCount: map[string]bool{},
	}
	r.meter = *r.server.Meter()
	r.requireSetUp()
	if !r.meter.InProcess {
		return r, func() {}
	}
	inProcess.Lock()
	r.meter.Sources = append(slices.Clip(r.meter.Sources), gauge.OfRuntime)
	return r, inProcess.Unlock
}

// release is how long the server may keep what it no longer needs.
func (r *run) release() time.Duration {
	return cmp.Or(time.Duration(r.t.Profile().Leak.Release), r.Release, defaultRelease)
}

func judge(t *conformance.T, law string, open func(*conformance.T) Server) {
	r, done := newRun(t, law)
	defer done()
	r.open = open
	if now := r.read(); r.isWorn(now) {
		r.restart()
	} else {
		r.connect()
	}
	r.time = firstRounds / time.Duration(len(r.cycles))
	r.calibrate()
	r.search()
	// A server that is slow to release would only be exhausted by long rounds.
	if spare := r.limits.Spare; spare > firstRounds && !r.waited {
		r.time, r.scale = spare/time.Duration(len(r.cycles)), mostScale
		r.search()
	}
	if len(r.explained) == 0 {
		r.searchLagging()
	}
	r.conclude()
}

func (r *run) search() {
	// A gauge is pursued under the first cycle that raises it. If that cycle is innocent, each cycle gets a turn of its own.
	mixed, memory := r.pursue(r.cycles, nil)
	for _, c := range r.cycles {
		if mixed = slices.DeleteFunc(mixed, func(name string) bool { return r.explained[name] }); len(mixed) > 0 {
			r.pursue([]*cycle{c}, mixed)
		}
	}
	if len(r.explained) == 0 {
		r.pursueMemory(memory)
	}
}

// mostScale bounds the first round of a campaign, so that one more leaves room below the 28,000 ports of a client.
const mostScale = 50

func (r *run) requireSetUp() {
	host, _, _ := net.SplitHostPort(r.t.Target().Address)
	local := host == "localhost" || net.ParseIP(host).IsLoopback() || r.server.Target().Kill != nil
	switch {
	case len(r.meter.Sources) == 0 && !r.meter.InProcess:
		r.t.Unsupported(howToGauge)
	case !local && !r.limits.AllowRemote:
		r.t.Unsupported("this can exhaust a server that is not on this machine: pass --allow-remote if it is yours to test")
	}
}

func (r *run) connect() {
	r.Server = r.open(r.t)
	for i, c := range r.Cycles {
		if i == len(r.cycles) {
			r.cycles = append(r.cycles, new(cycle))
		}
		r.cycles[i].Cycle, r.cycles[i].warm = c, false
	}
}

// isWorn reports a process that is worth a quick restart: the memory that earlier cases have freed would hide a leak, or they have used up
// its descriptors.
func (r *run) isWorn(now gauge.Reading) bool {
	const slack, quickStart = 64 << 20, 1500 * time.Millisecond
	memory, descriptors, initial := now[gauge.Memory], now[gauge.Descriptors], r.meter.Initial
	grown := !memory.Lazy && memory.Value-initial[gauge.Memory].Value > slack && r.server.Target().Startup < quickStart
	return r.server.Target().Kill != nil && (grown || descriptors.Ceiling > 0 && descriptors.Value > descriptors.Ceiling/8)
}

func (r *run) restart() {
	if err := r.server.Target().Restart(r.t.Context()); err != nil {
		r.t.Inconclusive("the target did not start again: %v", err)
	}
	r.connect()
	r.read()
}

// conclude says what has been played, and keeps a run that has tested nothing from passing.
func (r *run) conclude() {
	judged := 0
	for _, g := range r.latest {
		if g.Meaning == gauge.Held {
			judged++
		}
	}
	r.t.Step()
	r.t.Note("gauges", "%d of %d numbers were judged", judged, len(r.latest))
	for _, c := range r.cycles {
		switch {
		case c.failed == nil:
			r.t.Note(c.ID, "%d %s", c.played, c.Plural)
		case c.screened:
			r.t.Note(c.ID, "cut short %v", c.failed)
		default:
			r.t.Note(c.ID, "not judged: %v", c.failed)
		}
	}
	if r.t.Verdict().Deviation() {
		return
	}
	if s := r.resident; s != nil {
		r.t.Note("resident memory", "%s, which a collector may explain", figures(s))
	}
	if names := r.shown(r.mayCount); names != nil {
		r.t.Note(NoteKey, "%s grew with each client, as a counter does too. If that is a gauge, name it with --gauge", strings.Join(names, ", "))
	}
	if names := r.shown(r.sight.unmoved); names != nil && r.sight.followed {
		r.t.Note(NoteKey, "%s did not change while clients were connected for %v, and so showed nothing", strings.Join(names, ", "), longestRefresh)
	}
	switch {
	case !slices.ContainsFunc(r.cycles, func(c *cycle) bool { return c.screened }):
		r.t.Unsupported("the server has not taken a whole round of clients: %v", r.cycles[0].failed)
	case !r.sight.followed && r.t.Verdict() == conformance.Pass:
		r.t.Unsupported("no gauge has changed while clients were connected, so none seems to be about this server")
	}
}
