package main

import (
	"fmt"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// logEvery is how often progress is printed where a line cannot be replaced, so that a log shows that the run goes on.
const logEvery = 30 * time.Second

// progress shows how far a run is.
type progress struct {
	mu   sync.Mutex
	s    streams
	name string
	used bool

	latest  string
	since   time.Time   // when latest was set
	logging *time.Timer // nil: nothing is to be printed
}

func newProgress(s streams, name string) *progress { return &progress{s: s, name: name} }

// show is told of every finished case.
func (p *progress) show(at conformance.Progress) {
	p.line(fmt.Sprintf("%d/%d  pass %d  fail %d  lax %d  %s", at.Done, at.Total,
		at.Counts[conformance.Pass], at.Counts[conformance.Fail], at.Counts[conformance.Lax], spec.Display(at.Last.ID)))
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
