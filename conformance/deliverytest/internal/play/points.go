package play

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
)

// MaxPoints is how many points of a handler are tried.
const MaxPoints = 16

// points is what a run knows of the points that the receiver's handler names. The run's lock guards it.
type points struct {
	over   <-chan struct{} // closed when the run has ended
	named  []string        // in the order in which they were first reached
	armed  *Crash
	passed int // messages, at the point of that crash
	held   bool
}

// Reach implements [driver.Handler].
func (r *run) Reach(point, _ string) {
	r.mu.Lock()
	p := &r.points
	if len(p.named) < MaxPoints && !slices.Contains(p.named, point) {
		p.named = append(p.named, point)
	}
	holds := false
	if p.armed != nil && p.armed.Point == point {
		holds = p.passed >= p.armed.At
		p.passed, p.held = p.passed+1, p.held || holds
	}
	r.mu.Unlock()
	if holds {
		<-p.over
	}
}

// sendToPoint sends the burst of a step, and waits until the handler stands at the point of its crash.
func (r *run) sendToPoint(ctx context.Context, step Step) {
	r.arm(step.Crash)
	r.send(step.Burst...)
	r.outcome.InVain = !r.await(ctx, r.Patience/3, func() bool {
		r.mu.Lock()
		defer r.mu.Unlock()
		return r.points.held
	})
}

// arm has handlers stop at the point of a crash; nil: at none.
func (r *run) arm(c *Crash) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.points.armed = c
}

// Quoted returns the name of a point as a report shows it.
func Quoted(point string) string { return `"` + conformance.EscapeMax([]byte(point), 60) + `"` }
