package main

import (
	"cmp"
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
)

// logEvery is how often progress is printed where a line cannot be replaced, so that a log shows that the run goes on.
const logEvery = 30 * time.Second

// progress shows how far a run is.
type progress struct {
	mu   sync.Mutex
	s    streams
	name string
	used bool

	counts  string   // of the cases that have ended
	running []string // ids
	found   findings

	latest  string
	since   time.Time   // when latest was set
	logging *time.Timer // nil: nothing is to be printed
}

func newProgress(s streams, name string) *progress { return &progress{s: s, name: name} }

// follow has a run report to p.
func (p *progress) follow(cfg *conformance.Config) {
	cfg.Progress, cfg.Running = p.show, p.showRunning
}

// show is told of every finished case.
func (p *progress) show(at conformance.Progress) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, defect := range p.found.add(at.Last) {
		if p.s.terminal {
			fmt.Fprint(p.s.err, "\r\x1b[K")
		}
		fmt.Fprintln(p.s.err, p.name, defect)
	}
	p.counts = fmt.Sprintf("%d/%d  pass %d  fail %d  lax %d", at.Done, at.Total, at.Counts[conformance.Pass], at.Counts[conformance.Fail], at.Counts[conformance.Lax])
	p.showState()
}

func (p *progress) showRunning(ids []string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	changed := len(ids) == 0 || len(p.running) == 0 || ids[0] != p.running[0]
	if p.running = ids; changed {
		p.showState()
	}
}

// showState names the case that has been running longest, since that is the one which a stuck run waits for.
func (p *progress) showState() {
	text := cmp.Or(p.counts, "no case has ended yet")
	if len(p.running) > 0 {
		text += "  running " + p.running[0]
	}
	p.replace(text)
}

// calibrating is told of every case that the reference has kept under this binary.
func (p *progress) calibrating(at conformance.Progress) {
	if at.Done == at.Total {
		p.line("testing the target; no case has ended yet")
		return
	}
	p.line(fmt.Sprintf("calibrating: this binary judges the reference, once: %d/%d", at.Done, at.Total))
}

// line replaces what is shown.
func (p *progress) line(text string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.replace(text)
}

func (p *progress) replace(text string) {
	p.latest, p.since = text, time.Now()
	switch {
	case p.s.terminal:
		p.used = true
		fmt.Fprintf(p.s.err, "\r\x1b[K%s %s", p.name, text)
	case p.logging == nil:
		p.logging = time.AfterFunc(logEvery, p.log)
	}
}

func (p *progress) log() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.logging == nil {
		return
	}
	text := p.latest
	// A line may state the elapsed time, which would seem to stand still.
	if age := time.Since(p.since).Round(time.Second); age > logEvery {
		text += fmt.Sprintf(" (as of %v ago; still running)", age)
	}
	fmt.Fprintln(p.s.err, p.name, text)
	p.logging.Reset(logEvery)
}

// done clears the line.
func (p *progress) done() {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.logging != nil {
		p.logging.Stop()
		p.logging = nil
	}
	if p.used {
		fmt.Fprint(p.s.err, "\r\x1b[K")
	}
}
