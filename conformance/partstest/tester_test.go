package partstest

import (
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/spec/testtier"
)

// Plain parts with sizes as in production.
var (
	bufferContract    = ReplayContract{Count: 100, Age: time.Minute, SignalsGaps: true, Concurrent: true}
	queuesContract    = QueuesContract{Cap: 64, Policy: Evict, Concurrent: true}
	sequencerContract = SequencerContract{Window: 64, First: 1, Concurrent: true}
	tableContract     = DedupeContract{Retention: time.Hour, ForgetsAfter: time.Hour, Durable: true, Concurrent: true}
)

func plainBuffer(testing.TB) ReplayBuffer { return &buffer{c: bufferContract} }

func plainQueues(t testing.TB) Queues { return newHub(t, "", queuesContract) }

func plainSequencer(testing.TB) Sequencer {
	return &reorderer{c: sequencerContract, next: 1, held: map[uint64]string{}}
}

func plainTable(t testing.TB) DedupeTable { return newTable(t, "", tableContract) }

func TestPlain(t *testing.T) {
	testtier.Long(t)
	t.Run("Buffer", func(t *testing.T) { TestReplayBuffer(t, plainBuffer, bufferContract) })
	t.Run("Queues", func(t *testing.T) { TestQueues(t, plainQueues, queuesContract) })
	t.Run("Sequencer", func(t *testing.T) { TestSequencer(t, plainSequencer, sequencerContract) })
	t.Run("Table", func(t *testing.T) { TestDedupeTable(t, plainTable, tableContract) })
}

// fuzzing skips the seeds in the quick tier, since they include the large counts.
func fuzzing(f *testing.F) *testing.F {
	if flag.Lookup("test.fuzz").Value.String() == "" {
		testtier.Long(f)
	}
	return f
}

func FuzzPlainBuffer(f *testing.F) { FuzzReplayBuffer(fuzzing(f), plainBuffer, bufferContract) }

func FuzzPlainQueues(f *testing.F) { FuzzQueues(fuzzing(f), plainQueues, queuesContract) }

func FuzzPlainSequencer(f *testing.F) { FuzzSequencer(fuzzing(f), plainSequencer, sequencerContract) }

func FuzzPlainTable(f *testing.F) { FuzzDedupeTable(fuzzing(f), plainTable, tableContract) }

// BenchmarkParts measures the Test and Fuzz functions in processes of their own, since they need a testing.T and the fuzzer's workers.
func BenchmarkParts(b *testing.B) {
	const inputs = 30_000
	instrumented := filepath.Join(b.TempDir(), "fuzz.test")
	cpu := func(b *testing.B, command ...string) float64 {
		cmd := exec.Command(command[0], command[1:]...)
		cmd.Env = append(cmd.Environ(), "ASSAY_FULL=1")
		if out, err := cmd.CombinedOutput(); err != nil {
			b.Fatalf("%v\n%s", err, out)
		}
		return (cmd.ProcessState.UserTime() + cmd.ProcessState.SystemTime()).Seconds()
	}
	cpu(b, "go", "test", "-vet=off", "-c", "-fuzz", ".", "-o", instrumented)
	for _, part := range []string{"Buffer", "Queues", "Sequencer", "Table"} {
		b.Run(part, func(b *testing.B) {
			b.ReportMetric(cpu(b, os.Args[0], "-test.run=^TestPlain$/"+part), "cpu-s/test")
			fuzz := func(n int) float64 {
				return cpu(b, instrumented, "-test.run=^$", "-test.fuzz=FuzzPlain"+part, "-test.parallel=1",
					fmt.Sprintf("-test.fuzztime=%dx", n), "-test.fuzzcachedir="+b.TempDir())
			}
			// A run of any length plays all seeds once.
			b.ReportMetric(inputs/(fuzz(inputs)-fuzz(1)), "sequences/cpu-s")
		})
	}
}

func TestBadSetupsAreNamed(t *testing.T) {
	noReopen := func(t testing.TB) DedupeTable { return struct{ DedupeTable }{plainTable(t)} }
	for want, x := range map[string]*tester{
		"Count is -1":              ReplayContract{Count: -1}.tester(plainBuffer),
		"Age is 60ns":              ReplayContract{Age: 60}.tester(plainBuffer),
		`Policy is ""`:             QueuesContract{Cap: 1}.tester(plainQueues),
		"Cap must be at least 1":   QueuesContract{Policy: Evict}.tester(plainQueues),
		"Window is over half":      SequencerContract{Window: 129, WrapAfter: 255}.tester(plainSequencer),
		"ForgetsAfter needs":       DedupeContract{ForgetsAfter: time.Hour}.tester(plainTable),
		"no method Reopen() error": tableContract.tester(noReopen),
		"no method Topic":          ReplayContract{Topics: true}.tester(plainBuffer),
		"Window needs Keys":        DedupeContract{Window: 8}.tester(plainTable),
		"Unordered needs":          QueuesContract{Cap: 1, Policy: Evict, Unordered: true}.tester(plainQueues),
		"has returned nil":         tableContract.tester(func(testing.TB) DedupeTable { return nil }),
		"the factory: panic":       queuesContract.tester(func(testing.TB) Queues { panic("no") }),
		"factory does not return":  queuesContract.tester(func(testing.TB) Queues { select {} }),
	} {
		if err := x.prepare(t); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %s", err, want)
		}
	}
}

func TestALawPassesOnlyIfItIsReached(t *testing.T) {
	for trait, want := range map[string]bool{"plain": true, "never evicts": false} {
		x := patient(t, bufferContract.tester(func(testing.TB) ReplayBuffer { return &buffer{trait: trait, c: bufferContract} }))
		checks := x.Role.Checks()
		gaps := checks[slices.IndexFunc(checks, func(c parts.Check) bool { return c.Name == "gaps" })]
		passed := false
		t.Run(trait, func(t *testing.T) {
			x.conclude(t, gaps, x.search(t, gaps, x.sequences(gaps)))
			passed = true
		})
		if passed != want {
			t.Errorf("%s: passed is %t", trait, passed)
		}
	}
}

func TestAMissingDelayIsSuggested(t *testing.T) {
	x := patient(t, queuesContract.tester(func(t testing.TB) Queues { return newHub(t, "delivers on a timer", queuesContract) }))
	if report := x.report(t, x.playInput(t, parts.RandomInput(rand.New(rand.NewPCG(1, 1)), 40))); !strings.Contains(report, "state Delay") {
		t.Error(report)
	}
}

// The calls that are printed for each bug compile, and fail where they assert something.
func TestPrintedCallsCanBePasted(t *testing.T) {
	testtier.Long(t)
	source := `package partstest
		import ("fmt"; "strings"; "sync"; "testing"; "testing/synctest"; "time")
	`
	var asserting []string
	for i, v := range variants() {
		if v.fault == legal || v.calls > 2000 || v.fault == parts.Hangs {
			continue
		}
		code, name := v.tester.Code(firstFailure(t, patient(t, v.tester), drawnSequences, ""), "newPart"), fmt.Sprint("TestCompiled", i)
		if strings.Contains(code, "t.Errorf") {
			name = fmt.Sprint("TestPasted", i)
			asserting = append(asserting, name)
		}
		source += fmt.Sprintf("func %s(t *testing.T) {\nnewPart := variants()[%d].factory.(%T)\n%s\n}\n", name, i, v.factory, code)
	}
	pasted, overlay := filepath.Join(t.TempDir(), "pasted_test.go"), filepath.Join(t.TempDir(), "overlay.json")
	replace, _ := json.Marshal(map[string]any{"Replace": map[string]string{"pasted_test.go": pasted}})
	for file, text := range map[string]string{pasted: strings.ReplaceAll(source, "partstest.", ""), overlay: string(replace)} {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	out, _ := exec.Command("go", "test", "-vet=off", "-overlay", overlay, "-run", "^TestPasted").CombinedOutput()
	for _, name := range asserting {
		if !strings.Contains(string(out), "--- FAIL: "+name+" ") {
			t.Fatalf("%s does not fail:\n%s", name, out)
		}
	}
}

// A slowingTable takes a long time for each claim after the first thousand.
type slowingTable struct {
	DedupeTable
	claims int
}

func (s *slowingTable) Claim(scope, id string) (bool, error) {
	if s.claims++; s.claims > 1000 {
		time.Sleep(20 * time.Millisecond)
	}
	return s.DedupeTable.Claim(scope, id)
}

func TestACheckThatIsCutDownDoesNotPass(t *testing.T) {
	testtier.Slow(t)
	var c DedupeContract
	var x *tester
	x = c.tester(func(t testing.TB) DedupeTable {
		// The first search has its deadline by now. The second shall not run out of time on a starved machine.
		x.budget.search = 5 * time.Minute
		return &slowingTable{DedupeTable: newTable(t, "", c)}
	})
	x.budget = budget{search: 2 * time.Second, suspect: time.Minute, confirm: time.Minute}
	if out := x.searchInTime(t, checkNamed(x, "volume")); out.Failure != nil || !errors.Is(out.Undecided, parts.ErrTooSlow) {
		t.Errorf("%+v", out)
	}
}
