package virtual

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/assay/assay/impl/pipenet"
)

// A Victim is what stands still in a pause.
type Victim string

// The victims. Timers go on in a pause, as if each fired before its process had looked at its sockets.
const (
	Assay      Victim = "Assay"
	Target     Victim = "the target"
	Connection Victim = "a connection" // one of Assay's, in both directions
)

// A Pause begins some time after one of Assay's connections has been opened, so that it falls where something happens.
type Pause struct {
	Of Victim
	// Connection counts Assay's connections from 1. It is the victim, if that is one.
	Connection    int
	After, Length time.Duration
}

func (p Pause) String() string {
	return fmt.Sprintf("%s for %v, %v after connection %d is opened", p.Of, p.Length, p.After, p.Connection)
}

type timedPause struct {
	Pause
	socket   *pipenet.Socket // nil: it has not been opened
	from, to time.Time
}

// Inject adds pauses to a test under [Test].
func Inject(t testing.TB, pauses ...Pause) {
	w := worldOf(t)
	w.mu.Lock()
	defer w.mu.Unlock()
	for _, p := range pauses {
		p.Connection += w.connections
		w.pauses = append(w.pauses, &timedPause{Pause: p})
	}
}

// Connections returns how many Assay has opened or accepted in a test under [Test].
func Connections(t testing.TB) int {
	w := worldOf(t)
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.connections
}

func (w *world) opened(s *pipenet.Socket) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.connections++
	for _, p := range w.pauses {
		if p.Connection == w.connections {
			p.socket, p.from, p.to = s, time.Now().Add(p.After), time.Now().Add(p.After+p.Length)
		}
	}
}

func (w *world) pausedUntil(who Victim, s *pipenet.Socket) (until time.Time) {
	w.mu.Lock()
	defer w.mu.Unlock()
	now := time.Now()
	for _, p := range w.pauses {
		hit := p.Of == who || p.Of == Connection && p.socket == s
		if hit && p.socket != nil && !now.Before(p.from) && p.to.After(until) {
			until = p.to
		}
	}
	return until
}

// The lengths of pauses that [Draw] chooses between.
const shortestPause, longestPause = 10 * time.Millisecond, 20 * time.Second

// Draw returns one to three pauses for a run that opens about so many connections. Each order of magnitude is as likely as any other.
func Draw(r *rand.Rand, connections int) (pauses []Pause) {
	between := func(least, most time.Duration) time.Duration {
		return time.Duration(float64(least) * math.Pow(float64(most)/float64(least), r.Float64())).Round(time.Microsecond)
	}
	for range 1 + r.IntN(3) {
		p := Pause{Of: []Victim{Assay, Target, Connection}[r.IntN(3)], Connection: 1 + r.IntN(connections), Length: between(shortestPause, longestPause)}
		if r.IntN(3) > 0 {
			p.After = between(time.Microsecond, 100*time.Millisecond)
		}
		pauses = append(pauses, p)
	}
	return pauses
}

// Simulate runs f under [Test] for so many seeds, each as a subtest named after it.
func Simulate(t *testing.T, seeds uint64, f func(t *testing.T, r *rand.Rand)) {
	t.Helper()
	for seed := range seeds {
		Run(t, fmt.Sprint("seed-", seed), func(t *testing.T) { f(t, rand.New(rand.NewPCG(seed, 0))) })
	}
}
