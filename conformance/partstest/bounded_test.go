package partstest

import (
	"maps"
	"math"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/spec/testtier"
)

func TestGrowthThatProvesNothingIsNoPassBesideTrafficWithoutGrowth(t *testing.T) {
	testtier.Long(t)
	c := DedupeContract{Capacity: 8, Retention: 10 * time.Millisecond, VirtualTime: true}
	x := patient(t, c.tester(func(t testing.TB) DedupeTable { return newTable(t, "applies only its expiry", c) }))
	if got := outcome(t, x, "bounded"); !strings.Contains(got, "expire too soon") {
		t.Errorf("got %q", got)
	}
}

// A holdingTable holds as many bytes beside its keys as size says for the number of claims so far.
type holdingTable struct {
	DedupeTable
	size   func(claims int) int
	claims int
	held   []*[holdingUnit]byte
}

const holdingUnit = 16 << 10

func (h *holdingTable) Claim(scope, id string) (bool, error) {
	h.claims++
	for len(h.held)*holdingUnit < h.size(h.claims) {
		h.held = append(h.held, new([holdingUnit]byte))
	}
	return h.DedupeTable.Claim(scope, id)
}

// ordinaryRounds is how long a flood is played before it asks whether one doubling explains the growth.
const ordinaryRounds = 120

func TestOneDoublingOfTheHeapIsToldFromALeak(t *testing.T) {
	testtier.Long(t)
	for name, row := range map[string]struct {
		room float64 // that the table takes early on, in bytes
		// more is the later growth, in multiples of room. at is the share of the ordinary rounds that has been played.
		more func(at float64) float64
		want string
	}{
		"doubles at the end":         {1e6, func(at float64) float64 { return min(1, math.Floor(at/0.9)) }, "pass"},
		"doubles little by little":   {1e6, func(at float64) float64 { return min(1, at) }, "pass"},
		"leaks two bytes for a key":  {0.37e6, func(at float64) float64 { return 0.8 * at }, parts.Grows.ID},
		"leaks into a growing table": {1e6, func(at float64) float64 { return 0.6 * math.Exp2(math.Floor(math.Log2(at/0.9))) }, parts.Grows.ID},
	} {
		t.Run(name, func(t *testing.T) {
			c := DedupeContract{Capacity: 8}
			var perRound float64
			size := func(claims int) int {
				if perRound == 0 || float64(claims) < 3*perRound {
					return 0
				}
				return int(row.room * (1 + row.more(float64(claims)/(ordinaryRounds*perRound))))
			}
			x := patient(t, c.tester(func(t testing.TB) DedupeTable { return &holdingTable{DedupeTable: newTable(t, "", c), size: size} }))
			for steps := range x.sequences(checkNamed(x, "bounded")) {
				perRound = float64(steps[0].N)
			}
			if got := outcome(t, x, "bounded"); got != row.want {
				t.Errorf("got %q, want %q", got, row.want)
			}
		})
	}
}

// A slowStarter takes most of a check's time for its first claim.
type slowStarter struct {
	DedupeTable
	started bool
}

func (s *slowStarter) Claim(scope, id string) (bool, error) {
	if !s.started {
		s.started = true
		time.Sleep(testBudget.search * 2 / 3)
	}
	return s.DedupeTable.Claim(scope, id)
}

func TestALeakIsConfirmedAlthoughItsFloodTookMostOfTheTime(t *testing.T) {
	testtier.Long(t)
	synctest.Test(t, func(t *testing.T) {
		c := DedupeContract{Capacity: 8}
		x := c.tester(func(t testing.TB) DedupeTable {
			return &slowStarter{DedupeTable: &holdingTable{DedupeTable: newTable(t, "", c), size: func(claims int) int { return 64 * claims }}}
		})
		x.budget.suspect = x.budget.confirm
		if got := outcome(t, x, "bounded"); got != parts.Grows.ID {
			t.Errorf("got %q", got)
		}
	})
}

// A lockingTable expires its keys in real time, and keeps a lock beside each.
type lockingTable struct {
	ends       map[string]time.Time
	locks      map[string]*sync.Mutex
	leaks      bool
	sweepEvery time.Duration
	swept      time.Time
}

const lockingLife = 200 * time.Millisecond

func (l *lockingTable) Claim(_, id string) (bool, error) {
	now := time.Now()
	if now.Sub(l.swept) >= l.sweepEvery {
		l.swept = now
		maps.DeleteFunc(l.ends, func(_ string, end time.Time) bool { return !now.Before(end) })
		maps.DeleteFunc(l.locks, func(id string, _ *sync.Mutex) bool { return !l.leaks && l.ends[id].IsZero() })
	}
	first := !now.Before(l.ends[id])
	if first {
		l.ends[id], l.locks[id] = now.Add(lockingLife), new(sync.Mutex)
	}
	return first, nil
}

func TestTheHeapAfterExpiryInRealTime(t *testing.T) {
	testtier.Long(t)
	for name, row := range map[string]struct {
		table      lockingTable
		freesAfter time.Duration
		want       string
	}{
		"frees all":               {lockingTable{sweepEvery: lockingLife}, 2 * lockingLife, "pass"},
		"keeps its locks":         {lockingTable{sweepEvery: lockingLife, leaks: true}, 2 * lockingLife, parts.KeepsExpired.ID},
		"sweeps late, and may":    {lockingTable{sweepEvery: time.Hour}, 0, "state FreesAfter"},
		"sweeps too late to wait": {lockingTable{sweepEvery: time.Minute}, 2 * time.Minute, "nothing tells"},
	} {
		t.Run(name, func(t *testing.T) {
			c := DedupeContract{Retention: lockingLife, ForgetsAfter: lockingLife, FreesAfter: row.freesAfter, Unscoped: true, RealTime: true}
			x := patient(t, c.tester(func(testing.TB) DedupeTable {
				table := row.table
				table.ends, table.locks = map[string]time.Time{}, map[string]*sync.Mutex{}
				return &table
			}))
			if got := outcome(t, x, "bounded"); !strings.Contains(got, row.want) {
				t.Errorf("got %q, want %q", got, row.want)
			}
		})
	}
}
