package play

import (
	"context"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
)

// MaxPoints is how many points of a side are tried.
const MaxPoints = 16

// A Point is a place between two steps of an application, at which it waits for Assay.
type Point struct {
	Name   string
	Raises bool // the application can fail there
}

// points is what a run knows of the points that one side names. The run's lock guards it.
type points struct {
	role   string          // of that side; empty: neither stops at its points
	over   <-chan struct{} // closed when the run has ended
	named  []Point         // in the order in which they were first reached
	visits map[visit]int
	armed  string // the point at which handlers are held; empty: none
	toPass int    // how many get past it before that
	only   string // if not empty, all other messages get past it
	held   []heldHandler
}

type visit struct{ point, text string }

// A heldHandler waits at the armed point until it is sent what the point is to return.
type heldHandler struct {
	side    side
	text    string
	release chan error
}

// Reach implements [driver.Handler].
func (s side) Reach(point, text string) { _ = s.reach(Point{Name: point}, text) }

// Failpoint is what [driver.Failpoint] calls.
func (s side) Failpoint(point, text string) error {
	return s.reach(Point{Name: point, Raises: true}, text)
}

func (s side) reach(point Point, text string) error {
	release := s.arriveAt(point, bounded(text))
	if release == nil {
		return nil
	}
	if c := s.outcome.Schedule.Crash(); c != nil && c.Idle && s.role == Sender {
		// Otherwise a relay that polls would deliver the message before the kill.
		link := s.links[s.LinksOf(Sender)[0]]
		link.Break()
		link.Refuse()
	}
	select {
	case err := <-release:
		return err
	case <-s.points.over:
		return nil
	}
}

// arriveAt notes that a handler is at a point, and returns nil unless it is to be held there.
func (s side) arriveAt(point Point, text string) (release chan error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	p := &s.points
	if s.role != p.role {
		return nil
	}
	if len(p.named) < MaxPoints && !slices.Contains(p.named, point) {
		p.named = append(p.named, point)
	}
	if p.armed == "" {
		return nil
	}
	if len(p.visits) < s.maxEvents {
		p.visits[visit{point.Name, text}]++
	}
	if p.armed != point.Name || s.history.WasSent(text) && !strings.HasPrefix(text, p.only) {
		return nil
	}
	if p.toPass > 0 {
		p.toPass--
		return nil
	}
	release = make(chan error, 1)
	p.held = append(p.held, heldHandler{s, text, release})
	return release
}

// arm has handlers stop at a point once so many have passed it; an empty name: at none. Those that are held stay there.
func (r *run) arm(point string, toPass int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.points.armed, r.points.toPass, r.points.only, r.points.visits = point, toPass, "", map[visit]int{}
}

// armFor is arm for one message, named without its padding. A point that names no message stops a side too.
func (r *run) armFor(point, message string) {
	r.arm(point, 0)
	r.mu.Lock()
	defer r.mu.Unlock()
	r.points.only = message
}

// forgetHeld drops the handlers of a process that has been killed.
func (r *run) forgetHeld() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.points.held = nil
}

func (r *run) held() []heldHandler {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.points.held)
}

func (r *run) holdsOne() bool { return len(r.held()) > 0 }

// sendToPoint sends a burst, and waits until a handler stands at a point.
func (r *run) sendToPoint(ctx context.Context, burst Messages, point string, toPass int) {
	r.arm(point, toPass)
	r.send(burst...)
	r.outcome.InVain = !r.await(ctx, r.Patience/3, r.holdsOne)
}

// Quoted returns the name of a point as a report shows it.
func Quoted(point string) string { return `"` + conformance.EscapeMax([]byte(point), 60) + `"` }
