package suiterun_test

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/spec/testtier"
)

// runUsers runs a test of users_test.go in a new folder.
func runUsers(t *testing.T, test, quirk string) rerun.Output {
	return rerun.NewPackage(t).Run(quirk, "-test.v", "-test.run=^"+test+"$")
}

const (
	onVirtual = "Played on virtual time: "
	trimming  = "FAIL Trims"
)

func TestASoundHandlerPassesWhereverItHasToRun(t *testing.T) {
	testtier.Slow(t)
	taken, free := listen(t), listen(t)
	_ = free.Close()
	for quirk, remark := range map[string]string{
		"sound":               onVirtual,
		"has a global worker": "synctest channel from outside bubble",
		"has a socket":        "stops the virtual clock",
		"is parallel":         "try ssetest.TestHandler",
		"has a new token":     "its profile or path is different in each process",
		"asks to stay":        "ASSAY_IN_PROCESS is set",

		"has a fixed port at " + free.Addr().String(): "the test ends before it gets to the helper",
		"has a client at " + taken.Addr().String():    "would share what this one has open (a connection to port",

		"has a client and allows restarts at " + taken.Addr().String(): "which a second copy of it would share",
	} {
		name, _, _ := strings.Cut(quirk, " at ")
		t.Run(name, func(t *testing.T) {
			if strings.HasPrefix(name, "has a client") && runtime.GOOS == "windows" {
				t.Skip("a process cannot list its sockets")
			}
			t.Parallel()
			runUsers(t, "TestUsersServer", quirk).Passes(remark, "No defects. Decided 5 of 5")
		})
	}
}

func TestVirtualTimeAccusesNobody(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	out := rerun.NewPackage(t).Write("mangles on virtual time", "-test.v", "-test.run=^TestUsersListener$")
	out.Passes("since on virtual time stomp/server/", "it excuses 0 cases")
}

func TestWorkTakesTime(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, "TestUsersServer", "has a short timeout").Fails("FAIL Loses events")
}

func TestTheRunOutlivesItsTarget(t *testing.T) {
	testtier.Slow(t)
	const crash = "FAIL Crashes with panic in suiterun_test.explode"
	for name, want := range map[string][]string{
		"TestUsersServer panics":    {crash, "| panic: a quirk", "PASS: TestUsersServer/sse/server/data/large "},
		"TestUsersServer exits":     {"FAIL Crashes with exit status 1", "last words"},
		"TestUsersServer complains": {"a complaint of the handler"},
		"TestUsersListener panics":  {crash, "> SEND", "PASS: TestUsersListener/stomp/server/transaction/commit"},
		"TestUsersBroker panics":    {crash, "> SEND", "PASS: TestUsersBroker/stomp/server/transaction/commit"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test, quirk, _ := strings.Cut(name, " ")
			runUsers(t, test, quirk).Fails(want...)
		})
	}
}

func TestAFuzzTestGetsPastAKnownCrash(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const selected = "-test.run=^FuzzUsersServer$"
	user := rerun.NewPackage(t)
	user.Run("panics", selected).Fails("FAIL  Crashes with panic in suiterun_test.explode", "| panic: a quirk")
	user.Write("panics", selected).Passes()
	user.Run("panics", selected).Passes()
}

func TestAFailedProbeIsShort(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, "TestUsersListener", "hangs up").Fails("The run ended early").Has(1, "    --- FAIL")
}

func TestADeadlockShowsItsStack(t *testing.T) {
	testtier.Long(t) // a hang is confirmed for half a minute
	t.Parallel()
	runUsers(t, "TestUsersServer", "deadlocks").Fails("FAIL Hangs", "| 1 goroutine, waiting for a mutex", "PASS: TestUsersServer/sse/server/data/large ")
}

func TestARecoveredPanicIsShown(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, "TestUsersServer", "panics in a request").Passes("net/http has recovered", "suiterun_test.explode at")
}

func TestAFactoryGetsVirtualTimeAnywhere(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, "TestUsersListener", "sound").Passes(onVirtual)
	runUsers(t, "TestUsersHandlers", "trims").Fails("No defects.", trimming).Has(2, onVirtual)
}

func TestFromADefectToAGreenBaseline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const whole, again = "-test.run=^TestUsersServer$", "^TestUsersServer$/sse/server/data/^leading-spaces$"
	user := rerun.NewPackage(t)

	first := user.Run("trims", whole, "-test.artifacts", "-test.outputdir="+user.Folder)
	first.Fails(trimming, "go test -run '"+again+"'", "ASSAY_WRITE_BASELINE=1 go test")
	_, page, _ := strings.Cut(first.Text, "The whole report: ")
	page, _, _ = strings.Cut(page, "\n")
	if text, err := os.ReadFile(page); err != nil || !strings.Contains(string(text), "Trims white space") {
		t.Errorf("the page lacks the defect: %v", err)
	}
	if _, err := conformance.ReadResultFile(filepath.Join(filepath.Dir(page), "result.jsonl")); err != nil {
		t.Error(err)
	}
	user.Run("trims", "-test.run="+again).Fails(trimming, "Decided 1 of 1")

	user.Write("trims", whole).Passes("Wrote " + filepath.Join("testdata", "assay", "TestUsersServer.yaml") + ": it excuses 1 case")
	user.Run("trims", whole, "-test.v").Passes("known: Trims")
	user.Run("sound", whole).Fails("no longer deviates", "To bring the baseline up to date")
}
