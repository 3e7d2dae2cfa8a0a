package property

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// A Difference is a shrunk session on which two brokers behave differently. A and B describe the behaviour of each.
type Difference struct {
	Steps []string
	A, B  string
	Moves json.RawMessage // the steps in the format of a replay

	features map[string]bool
}

// A comparison plays the same sessions on two brokers, within what both can do.
type comparison struct {
	sides     [2]*conformance.T
	abilities abilities
	mute      map[string]bool
	quiet     time.Duration

	mu       sync.Mutex
	found    []Difference
	compared int
}

func newComparison(a, b *conformance.T) *comparison {
	left, right := check.NewT(a), check.NewT(b)
	both, other := abilitiesOf(left, 2), abilitiesOf(right, 2)
	both.acks, both.individual, both.nack = both.acks && other.acks, both.individual && other.individual, both.nack && other.nack
	both.txs, both.topics, both.reorders = both.txs && other.txs, both.topics && other.topics, both.reorders || other.reorders
	both.noLoopback = both.noLoopback || other.noLoopback
	mute := unreceipted(left)
	maps.Copy(mute, unreceipted(right))
	return &comparison{sides: [2]*conformance.T{a, b}, abilities: both, mute: mute, quiet: max(a.Timing().Quiet, b.Timing().Quiet)}
}

// Repeat plays the moves of a [Difference] on two brokers, and returns it if it shows again.
func Repeat(a, b *conformance.T, steps json.RawMessage) ([]Difference, error) {
	c := newComparison(a, b)
	var moves []move
	if err := json.Unmarshal(steps, &moves); err != nil {
		return nil, fmt.Errorf("the steps of the replay cannot be read: %w", err)
	}
	if len(moves) == 0 || !sameMoves(moves, c.abilities.determinate(moves)) {
		return nil, errors.New("the steps of the replay make no sense, or a broker cannot do one of them")
	}
	if !c.confirm(moves) {
		return nil, errors.New("a broker could not play the session, or played it differently from run to run")
	}
	return c.found, nil
}

// Compare plays generated sessions until end. It returns the differences and how many sessions ran on both brokers.
func Compare(a, b *conformance.T, end time.Time, progress func(compared, found int)) ([]Difference, int) {
	c := newComparison(a, b)
	var wg sync.WaitGroup
	for range min(12, a.Parallel()) {
		r := rand.New(rand.NewPCG(a.Rand().Uint64(), 0))
		wg.Go(func() {
			for first := true; (first || time.Now().Before(end)) && b.Context().Err() == nil; first = false {
				if !c.examine(c.draw(r)) {
					return
				}
				c.mu.Lock()
				c.compared++
				progress(c.compared, len(c.found))
				c.mu.Unlock()
			}
		})
	}
	wg.Wait()
	slices.SortStableFunc(c.found, func(x, y Difference) int { return len(x.Steps) - len(y.Steps) })
	return c.found, c.compared
}

// draw returns a session without the moves that would make it show a known difference again.
func (c *comparison) draw(r *rand.Rand) (moves []move) {
	drawn := changed(plainSwarm(c.abilities, r).extend(nil, 8+r.IntN(16), r), func(m *move) { m.Leaves = "" })
	// A new consumer at the end shows what is left in the queue.
	for _, m := range append(drawn, move{Op: opDrop}, move{Op: opDrop, Conn: 1}, move{Op: opConnect}, move{Op: opSubscribe, Mode: "auto"}) {
		if longer := c.abilities.determinate(append(moves, m)); !c.known(longer) {
			moves = longer
		}
	}
	return moves
}

// kindsOfMove returns those of a session. One that has all those of a known difference is taken to show that one.
func kindsOfMove(moves []move) map[string]bool {
	set := map[string]bool{}
	for _, m := range moves {
		if m.Op != opConnect { // whether a connection is new or another one makes no difference
			set[m.Op] = true
		}
		if m.Tx > 0 {
			set[m.Op+" in a transaction"] = true
		}
		if m.Dest == topicDest {
			set["topic"] = true
		}
	}
	return set
}

func includes(set, part map[string]bool) bool {
	return !slices.ContainsFunc(slices.Collect(maps.Keys(part)), func(f string) bool { return !set[f] })
}

func (c *comparison) known(moves []move) bool {
	c.mu.Lock()
	defer c.mu.Unlock()
	return slices.ContainsFunc(c.found, func(d Difference) bool { return includes(kindsOfMove(moves), d.features) })
}

// play runs a session several times on each broker, all at once. A side is empty unless its runs agree.
func (c *comparison) play(moves []move, pause time.Duration, times int) (a, b string) {
	seen := make([]string, 2*times)
	var wg sync.WaitGroup
	for i := range seen {
		wg.Go(func() { seen[i] = c.outcome(c.sides[i/times], moves, pause) })
	}
	wg.Wait()
	steady := func(runs []string) string {
		if len(slices.Compact(runs)) > 1 {
			return ""
		}
		return runs[0]
	}
	return steady(seen[:times]), steady(seen[times:])
}

func differ(a, b string) bool { return a != b && a != "" && b != "" }

// examine compares one session, and shrinks and confirms a difference. It reports whether both brokers played it.
func (c *comparison) examine(moves []move) bool {
	quick := c.quiet / 10
	if a, b := c.play(moves, quick, 1); !differ(a, b) {
		return a != "" && b != ""
	}
	if !differ(c.play(moves, quick, 3)) {
		return true
	}
	shrink.Minimise(moves, time.Now().Add(2*c.sides[0].Timing().Case), func(fewer []move) bool {
		fewer = c.abilities.determinate(fewer)
		shows := sameMoves(fewer, moves) || len(fewer) <= len(moves) && !c.known(fewer) && differ(c.play(fewer, quick, 2))
		if shows {
			moves = fewer
		}
		return shows
	})
	c.confirm(moves)
	return true
}

// confirm keeps the difference that a session shows, and reports whether each broker played it the same way every time.
func (c *comparison) confirm(moves []move) bool {
	// Ten times slower, so that a broker which is only late makes no difference.
	a, b := c.play(moves, c.quiet, 8)
	if differ(a, b) {
		d := Difference{A: a, B: b, features: kindsOfMove(moves)}
		for _, m := range moves {
			d.Steps = append(d.Steps, m.String())
		}
		d.Moves, _ = json.Marshal(moves) // plain fields
		c.add(d)
	}
	return a != "" && b != ""
}

// add keeps d unless a simpler difference covers it, and drops those that d covers.
func (c *comparison) add(d Difference) {
	covers := func(x, y Difference) bool {
		return includes(y.features, x.features) && (len(x.features) < len(y.features) || len(x.Steps) <= len(y.Steps))
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	if !slices.ContainsFunc(c.found, func(old Difference) bool { return covers(old, d) }) {
		c.found = append(slices.DeleteFunc(c.found, func(old Difference) bool { return covers(d, old) }), d)
	}
}
