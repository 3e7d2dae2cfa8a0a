package campaign

import (
	"cmp"
	"hash/maphash"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/result"
)

// Bounds of what a campaign keeps, however long it runs.
const (
	maxPoints = 1 << 20
	maxGrowth = 400
)

// Coverage is what the sessions of a run have reached. A point is any text by which a generator tells situations apart. It is safe for
// concurrent use, and its zero value is empty.
type Coverage struct {
	mu         sync.Mutex
	began      time.Time
	suspended  time.Time // zero: the search goes on
	confirming time.Duration
	limit      time.Duration // of the time searched; 0: none
	rounds     int
	sessions   int
	points     map[uint64]struct{}
	goals      map[string]struct{}
	growth     []result.Growth
	settings   []result.Setting
	met        map[[2]string]int // sessions, by the names of two settings
}

var pointSeed = maphash.MakeSeed()

// Played counts a session, and reports whether it has reached a point that none did before.
func (c *Coverage) Played(points ...string) (grew bool) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.sessions++
	return c.reach(points)
}

// Reached adds points to a session that its generator counts with Played.
func (c *Coverage) Reached(points ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.reach(points)
}

func (c *Coverage) reach(points []string) (grew bool) {
	if c.points == nil {
		c.points = map[uint64]struct{}{}
	}
	before := len(c.points)
	for _, point := range points[:min(len(points), maxPoints-before)] {
		c.points[maphash.String(pointSeed, point)] = struct{}{}
	}
	if len(c.points) == before {
		return false
	}
	c.grew(result.Growth{Seconds: c.searched().Seconds(), Coverage: len(c.points)})
	return true
}

// grew keeps the curve short by dropping the entries that lie close behind another.
func (c *Coverage) grew(now result.Growth) {
	if len(c.growth) == maxGrowth {
		step, kept := 2*now.Seconds/maxGrowth, c.growth[:1]
		for _, g := range c.growth[1:] {
			if g.Seconds > kept[len(kept)-1].Seconds+step {
				kept = append(kept, g)
			}
		}
		c.growth = kept
	}
	c.growth = append(c.growth, now)
}

// Aim names points that are worth a mention if no session reaches them.
func (c *Coverage) Aim(goals ...string) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.goals == nil {
		c.goals = map[string]struct{}{}
	}
	for _, goal := range goals {
		c.goals[goal] = struct{}{}
	}
}

// Summary returns the search so far.
func (c *Coverage) Summary() result.Search {
	c.mu.Lock()
	defer c.mu.Unlock()
	s := result.Search{
		Seconds: c.searched().Seconds(), Confirming: c.confirming.Seconds(), Rounds: c.rounds, Sessions: c.sessions, Growth: slices.Clone(c.growth),
		Settings: c.settingsSoFar(),
	}
	for goal := range c.goals {
		if _, reached := c.points[maphash.String(pointSeed, goal)]; !reached {
			s.Unreached = append(s.Unreached, goal)
		}
	}
	slices.Sort(s.Unreached)
	return s
}

// searched never goes back, although the time that a round spent on shrinking is known only at its end.
func (c *Coverage) searched() time.Duration {
	if c.began.IsZero() {
		return 0
	}
	latest := result.Search{Growth: c.growth}.Latest()
	searched := max(cmp.Or(c.suspended, time.Now()).Sub(c.began)-c.confirming, time.Duration(latest.Seconds*float64(time.Second)))
	return min(searched, cmp.Or(c.limit, searched))
}

func (c *Coverage) elapsed() time.Duration {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.searched()
}

// running is false while the findings of earlier campaigns are checked.
func (c *Coverage) running() bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return !c.began.IsZero()
}

func (c *Coverage) begin() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.began, c.confirming = time.Now(), 0
}

func (c *Coverage) end() { c.suspend(time.Now()) }

// suspend stops the clock of the search as of some time, since the campaign deals with a finding.
func (c *Coverage) suspend(since time.Time) (resume func()) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !c.suspended.IsZero() {
		return func() {}
	}
	c.suspended = since
	return func() {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.confirming, c.suspended = c.confirming+time.Since(since), time.Time{}
	}
}

// after returns when the search will have lasted that long, if nothing more is found. Of the time that confirming has
// taken, at most some is made up for.
func (c *Coverage) after(d, most time.Duration) time.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.began.Add(min(c.confirming, most) + d)
}

func (c *Coverage) countRound() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.rounds++
}
