package partstest

import (
	"errors"
	"os"
	"runtime"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/spec/testtier"
)

// outsider runs jobs on a goroutine that belongs to no part and to no bubble.
var outsider = sync.OnceValue(func() chan<- func() {
	jobs := make(chan func())
	go func() {
		for job := range jobs {
			job()
		}
	}()
	return jobs
})

func dieOnAGoroutine() { panic("on purpose") }

// A janitored table is built as those of many caches: it has a goroutine, which is stopped when the table is collected.
type janitored struct {
	claimFunc
	stop chan bool
}

func newJanitored(claim claimFunc, withCleanup bool) *janitored {
	j := &janitored{claim, make(chan bool)}
	go func(stop chan bool) { <-stop }(j.stop)
	if withCleanup {
		runtime.AddCleanup(j, func(stop chan bool) { close(stop) }, j.stop)
	} else {
		runtime.SetFinalizer(j, func(j *janitored) { j.stop <- true })
	}
	return j
}

// userTable returns the factory and the contract of a table with the traits that a setup names.
func userTable(setup string) (func(testing.TB) DedupeTable, DedupeContract) {
	has := func(trait string) bool { return strings.Contains(setup, trait) }
	c := DedupeContract{Unscoped: true, Volume: 128}
	if has("timed") {
		c.Retention = time.Hour
	}
	c.Concurrent = has("overlap")
	return func(t testing.TB) DedupeTable {
		if has("skips") {
			t.Skip("there is no server")
		}
		sound := newTable(t, "", c)
		var running atomic.Int32
		var claim claimFunc = func(scope, id string) (first bool, err error) {
			running.Add(1)
			defer running.Add(-1)
			runtime.Gosched()
			switch overlaps := running.Load() > 1; {
			case has("overlap is fatal") && overlaps:
				new(sync.Mutex).Unlock()
			case has("overlap is wrong") && overlaps:
				return true, nil
			case has("refuses"):
				return false, errors.New("no")
			case has("dies") && id == "a%20b", has("stillborn"):
				go dieOnAGoroutine()
			case has("exits") && id == "a%20b":
				os.Exit(3)
			case has("folds") && len(id) == 1:
				id = strings.ToLower(id)
			}
			if has("trims") {
				id = strings.TrimSpace(id)
			}
			if has("outsider") {
				done := make(chan bool)
				outsider() <- func() { close(done) }
				<-done
			}
			return sound.Claim(scope, id)
		}
		if has("finalizer") || has("cleanup") {
			return newJanitored(claim, has("cleanup"))
		}
		return claim
	}, c
}

func TestUserTable(t *testing.T) {
	setup := rerun.Setup(t)
	if strings.Contains(setup, "alone") {
		// As with a port or a lock that the first process holds.
		if err := os.Mkdir("lock", 0o700); err != nil {
			t.Fatal(err)
		}
	}
	factory, c := userTable(setup)
	TestDedupeTable(t, factory, c)
}

func FuzzUserTable(f *testing.F) {
	factory, c := userTable(rerun.Setup(f))
	FuzzDedupeTable(f, factory, c)
}

// A dispatched hub publishes on a goroutine of its package.
type dispatched struct{ Queues }

func (d dispatched) Publish(data string) error {
	outsider() <- func() { _ = d.Queues.Publish(data) }
	return nil
}

func TestUserQueues(t *testing.T) {
	trait := rerun.Setup(t)
	outsider()
	c := QueuesContract{Cap: 2, Policy: DropNewest, Volume: 128}
	TestQueues(t, func(t testing.TB) Queues {
		actual := c
		if trait == "too small" {
			actual.Cap = 1
		}
		return dispatched{newHub(t, "", actual)}
	}, c)
}

const (
	wholeTest = "-test.run=^TestUserTable$"
	seeds     = "-test.run=^FuzzUserTable$"
	dies      = "Crashes with a panic in partstest.dieOnAGoroutine"
	folds     = "Takes a new key for a repeat; needs a capital in a key"
	trims     = "Takes a new key for a repeat; needs white space"
	realTime  = "the part runs in real time"
)

var underFuzz = []string{"-test.run=^$", "-test.fuzz=^FuzzUserTable$", "-test.fuzztime=300x", "-test.parallel=2"}

func TestAPartMayEndItsProcess(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Run("dies", wholeTest, "-test.v").Fails("FAIL  "+dies, "panic: on purpose", `part.Claim("", "a%20b")`, "--- PASS: TestUserTable/volume").Has(1, "part.Claim")
	p.Run("dies", seeds).Fails("FAIL  " + dies)
	p.Run("stillborn", wholeTest).Fails("FAIL  "+dies, `part.Claim("", "k1")`)
	p.Run("exits", wholeTest).Fails("FAIL  Ends its process", "exit status 3")
}

func TestAPartWithAFinalizerKeepsVirtualTime(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	for _, setup := range []string{"timed finalizer", "timed cleanup"} {
		p.Run(setup, wholeTest+"/retention", "-test.v").Passes("--- PASS: TestUserTable/retention").Has(0, realTime)
	}
	p.Run("timed finalizer", underFuzz...).Passes()
}

func TestAPartThatCannotLiveInABubble(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Run("timed outsider", wholeTest, "-test.v").Passes(realTime, "--- PASS: TestUserTable/repeats", "--- SKIP: TestUserTable/retention")
	p.Run("timed outsider folds", wholeTest).Fails("FAIL  " + folds)
	p.Run("timed outsider", underFuzz...).Passes(realTime)
	p.Run("sound", "-test.run=^TestUserQueues$/^(below-cap|overflow)$", "-test.v").Passes(realTime).Has(0, "--- SKIP")
	p.Run("too small", "-test.run=^TestUserQueues$/^(below-cap|overflow)$").Fails("FAIL  Skips an event")
}

func TestTheBaselineOfAPart(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Run("folds", wholeTest).Fails("FAIL  "+folds, "go test -run '^TestUserTable$/^related-keys$'", "ASSAY_WRITE_BASELINE=1")
	p.Write("folds dies", wholeTest).Passes("added: "+folds, "added: "+dies).Has(2, "added: ")
	p.Run("folds dies", wholeTest, "-test.v").Passes("known: "+folds, "known: "+dies)
	p.Run("folds dies trims", wholeTest).Fails("FAIL  "+trims).Has(1, "FAIL  ")
	p.Run("folds", wholeTest).Fails("STALE  "+dies).Has(1, "STALE")
	p.Run("folds", wholeTest+"/repeats").Passes()
	p.Write("folds", wholeTest).Passes("dropped: " + dies)
	p.Run("folds", wholeTest).Passes()
}

func TestARaceIsOneDefect(t *testing.T) {
	testtier.Long(t)
	const concurrent = wholeTest + "/concurrent"
	p := rerun.NewPackage(t)
	p.Run("overlap is fatal", concurrent).Fails("FAIL  Crashes with a fatal error", "wg.Wait()")
	p.Write("overlap is wrong", concurrent).Passes("added: ")
	p.Run("overlap is fatal", concurrent).Passes()
}

func TestAKnownDefectDoesNotStopTheFuzzer(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Write("folds dies", underFuzz...).Passes("added: "+folds, "added: "+dies).Has(2, "added: ")
	p.Run("folds dies", underFuzz...).Passes()
	p.Run("folds dies trims", underFuzz...).Fails(trims)
}

func TestABaselineExcusesNoPartThatDoesNothing(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	for _, test := range []string{wholeTest, seeds} {
		p.Write("refuses", test).Fails("nothing was tested")
		p.Run("refuses", test).Fails("nothing was tested")
	}
}

func TestAFactoryMaySkip(t *testing.T) {
	rerun.NewPackage(t).Run("skips", wholeTest, "-test.v").Passes("there is no server", "--- SKIP: TestUserTable")
}

func TestAPartMayStayInTheProcess(t *testing.T) {
	const stays = "runs in the test's own process"
	rerun.NewPackage(t).Run("alone", wholeTest+"/repeats", "-test.v").Passes(stays, "--- PASS: TestUserTable/repeats")
	t.Setenv(second.InProcessVariable, "1")
	rerun.NewPackage(t).Run("timed finalizer", wholeTest+"/retention", "-test.v").Passes(stays, "--- PASS: TestUserTable/retention")
}
