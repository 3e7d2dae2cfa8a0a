package guide

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// Paused reports whether the session has had a pause.
func (g *Guide) Paused() bool { return !g.resumed.IsZero() }

// pause sends nothing. Meanwhile a broker may expire the messages that are not settled, and delete a destination that nobody reads.
func (g *Guide) pause(length time.Duration) {
	const slice = session.PauseMargin / 2
	g.Collect(min(slice, length))
	for _, key := range g.Judge.MayExpire() {
		g.mayExpire[key] = true
	}
	for _, dest := range g.places.all {
		used := slices.ContainsFunc(g.Played, func(st Step) bool { return g.places.of(st) == dest })
		if used && g.Judge.Subscribers(dest) == 0 {
			g.Judge.MayLose(dest)
		}
	}
	g.resumed = time.Now().Add(length - slice)
	for g.Going() && time.Now().Before(g.resumed) && !g.needless() {
		time.Sleep(min(time.Until(g.resumed), slice))
		g.drain()
	}
}

// Excused returns why what a session has found may be legal after a pause; empty if there is no such reason.
func (g *Guide) Excused() string {
	switch f := g.Judge.Found; {
	case g.Paused() && g.Cause == Refused:
		return "the target has ended a session that was idle"
	case f == nil:
		return ""
	case g.mayExpire[f.Key]:
		return "a message may have timed out"
	case g.Paused() && f.Timed && casecontext.PaceOf(g.s.Context()).Stalled(g.resumed) >= g.s.Timing().Reply/2:
		return "Assay itself has stood still"
	}
	return ""
}
