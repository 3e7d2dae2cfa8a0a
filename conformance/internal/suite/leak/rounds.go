package leak

import (
	"errors"
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/process/gauge"
)

// A cycle is a Cycle on this server.
type cycle struct {
	Cycle
	warm     bool
	screened bool  // its first round has come to its end
	failed   error // why it cannot be played
	played   int   // in rounds
}

var errRefused = errors.New("the server has refused all of them")

// batch plays up to n cycles at once.
func (r *run) batch(c *cycle, n int, present func()) (int, error) {
	played, err := c.Play(n, present)
	if r.t.Context().Err() != nil {
		r.t.Stop()
	}
	if err == nil && played == 0 {
		err = errRefused
	}
	return played, err
}

// warmUp lets the server make what it makes once, and finds out how many cycles it takes at once.
func (r *run) warmUp(c *cycle, present func()) bool {
	if c.warm || c.failed != nil {
		return c.failed == nil
	}
	played, err := r.batch(c, c.AtOnce, present)
	if _, hopeless := errors.AsType[NotReached](err); err != nil && !hopeless && c.AtOnce > 1 {
		played, err = r.batch(c, 1, present)
	}
	c.AtOnce, c.warm, c.failed = played, true, err
	return err == nil
}

// NotReached is the error of a cycle whose situation the server has not got into, so that it is not tried again.
type NotReached string

func (e NotReached) Error() string { return string(e) }

// leastRound is the size below which a round says too little, however slow the server is.
const leastRound = 10

// round plays so many cycles, or fewer if the time is up. It returns how many it has played.
func (r *run) round(c *cycle, size int, within time.Duration) (played int, err error) {
	for start := time.Now(); played < size && (played < leastRound || time.Since(start) < within); {
		n, err := r.batch(c, min(c.AtOnce, size-played), func() {})
		if err != nil {
			return played, fmt.Errorf("after %d %s: %w", c.played, c.Plural, err)
		}
		played, c.played = played+n, c.played+n
	}
	return played, nil
}

// control causes the traffic of a round without its cycles, and lasts as long, so that a clock shows too. It returns the suspects whose
// growth that does not explain.
func (r *run) control(c *cycle, suspects []*series, size int, lasts time.Duration) (unexplained []*series) {
	before, start := r.latest, time.Now()
	// A control may need a client of its own, which must weigh little beside the cycles that it stands for.
	const callsAtOnce = 10
	for left := (size + c.AtOnce - 1) / c.AtOnce; left > 0; left -= callsAtOnce {
		if err := c.Control(min(left, callsAtOnce), c.AtOnce); err != nil {
			r.doubt(suspects, "the control could not be played: %v", err)
			return nil
		}
	}
	r.sleep(lasts - time.Since(start))
	after := r.settle()
	for _, s := range suspects {
		if after[s.name].Value-before[s.name].Value < s.slope()*float64(size)/4 {
			unexplained = append(unexplained, s)
		}
	}
	return unexplained
}

// read ends the case if the gauges cannot be read twice in a row.
func (r *run) read() gauge.Reading {
	reading, err := r.tryRead()
	if err != nil {
		r.sleep(r.t.Timing().Quiet)
		reading, err = r.tryRead()
	}
	if err != nil {
		if r.t.Verdict().Deviation() {
			r.t.Note("cut short", "%v", err)
			r.t.Stop()
		}
		r.t.Inconclusive("%v", err)
	}
	return reading
}

func (r *run) tryRead() (gauge.Reading, error) {
	reading, err := r.meter.Read(r.t.Context())
	if err != nil {
		return nil, err
	}
	if r.AssayGrows {
		delete(reading, gauge.LiveHeap)
	}
	for name := range r.seenToFall {
		if g, ok := reading[name]; ok {
			g.Meaning = gauge.Held
			reading[name] = g
		}
	}
	r.latest = reading
	return reading, nil
}

// settle reads the gauges once the server has dealt with the clients that have just left: when no count is above its earlier value,
// or none falls any more.
func (r *run) settle() gauge.Reading {
	before, pause := r.latest, r.t.Timing().Quiet/20
	_ = r.stir() // a lost connection shows in the next round, or in the wait for the release
	r.sleep(pause)
	r.awaitRefresh(r.sight.lagging)
	began := time.Now()
	now := r.read()
	// A slow reading has given the server its time.
	for moving := time.Since(began) < 10*pause && countFalls(now, before, leastGrowth); moving && pause < r.t.Timing().Quiet; {
		pause *= 2
		r.sleep(pause)
		before, now = now, r.read()
		moving = countFalls(before, now, 1)
	}
	return now
}

// countFalls reports whether a count of things that the server holds is lower in b than in a, by at least so much.
func countFalls(a, b gauge.Reading, by float64) bool {
	for name, g := range a {
		if g.Meaning == gauge.Held && !g.Bytes && g.Value-b[name].Value >= by {
			return true
		}
	}
	return false
}

func (r *run) stir() error {
	if r.Stir == nil {
		return nil
	}
	return r.Stir()
}

func (r *run) sleep(d time.Duration) {
	if d <= 0 {
		return
	}
	select {
	case <-time.After(d):
	case <-r.t.Context().Done():
		r.t.Stop()
	}
}

// awaitRelease stirs the server and reads its gauges, until they have fallen or its time for that is over.
func (r *run) awaitRelease(fallen func(gauge.Reading) bool) gauge.Reading {
	const longestPause = 2 * time.Second
	end := time.Now().Add(r.release())
	if r.sight.lagging != nil {
		end = end.Add(longestRefresh)
	}
	r.waited = true
	for pause := r.t.Timing().Quiet / 3; ; pause = min(pause*3/2, longestPause) {
		if err := r.stir(); err != nil && !r.t.Verdict().Deviation() {
			r.t.Inconclusive("a connection that had to stay is lost, and with it what the server may have kept: %v", err)
		}
		r.sleep(min(pause, time.Until(end)))
		over := !time.Now().Before(end)
		if now := r.read(); over || fallen(now) {
			return now
		}
	}
}
