package suiterun_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

// A usersRun is what go test has printed for a test in users_test.go.
type usersRun struct {
	t      *testing.T
	output string
	passed bool
}

// runUsers runs a test of a user in a folder. Each of more is a flag or a variable.
func runUsers(t *testing.T, folder, test, quirk string, more ...string) usersRun {
	t.Helper()
	binary, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), binary, "-test.v", "-test.run=^"+test+"$")
	cmd.Dir, cmd.Env = folder, append(os.Environ(), quirkVariable+"="+quirk)
	for _, word := range more {
		if strings.HasPrefix(word, "-") {
			cmd.Args = append(cmd.Args, word)
		} else {
			cmd.Env = append(cmd.Env, word)
		}
	}
	output, err := cmd.CombinedOutput()
	return usersRun{t, string(output), err == nil}
}

// ends requires an outcome, and each text exactly once.
func (r usersRun) ends(passed bool, texts ...string) {
	r.t.Helper()
	for _, text := range texts {
		if n := strings.Count(r.output, text); n != 1 {
			r.t.Errorf("%q is printed %d times", text, n)
		}
	}
	if r.passed != passed || r.t.Failed() {
		r.t.Fatalf("passed: %t\n%s", r.passed, r.output)
	}
}

const (
	onVirtual = "Played on virtual time."
	trimming  = "FAIL Trims"
)

func TestASoundHandlerPassesWhereverItHasToRun(t *testing.T) {
	testtier.Slow(t)
	taken := listen(t).Addr().String()
	free := listen(t)
	_ = free.Close()
	for quirk, remark := range map[string]string{
		"sound":                 onVirtual,
		"has a global worker":   "synctest channel from outside bubble",
		"has a socket":          "stops the virtual clock",
		"is parallel":           "try ssetest.TestHandler",
		"trims on virtual time": "since on virtual time sse/server/data/leading-spaces is fail, and not pass (Trims",
		"has a new token":       "its profile or path is different in each process",
		"has a fixed port":      "the test ends before it gets to the helper",
		"has a client":          "which a second copy of it would share",
	} {
		t.Run(quirk, func(t *testing.T) {
			if quirk == "has a client" && runtime.GOOS == "windows" {
				t.Skip("a process cannot list its sockets")
			}
			t.Parallel()
			runUsers(t, t.TempDir(), "TestUsersServer", quirk, "SUITERUN_QUEUE="+taken, "SUITERUN_PORT="+free.Addr().String()).
				ends(true, remark, "No defects. Decided 4 of 4")
		})
	}
}

func TestTheRunOutlivesItsTarget(t *testing.T) {
	testtier.Slow(t)
	for name, want := range map[string][]string{
		"TestUsersServer panics":    {"FAIL Crashes with panic in suiterun_test.explode", "| panic: a quirk", "PASS: TestUsersServer/sse/server/data/large "},
		"TestUsersServer complains": {"a complaint of the handler"},
		"TestUsersListener panics":  {"FAIL Crashes with panic in suiterun_test.explode", "> SEND", "--- PASS: TestUsersListener/stomp/server/transaction/commit"},
		"TestUsersBroker panics":    {"FAIL Crashes with panic in suiterun_test.explode", "> SEND", "--- PASS: TestUsersBroker/stomp/server/transaction/commit"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			test, quirk, _ := strings.Cut(name, " ")
			runUsers(t, t.TempDir(), test, quirk).ends(false, want...)
		})
	}
}

func TestADeadlockShowsItsStack(t *testing.T) {
	testtier.Long(t) // a hang is confirmed for half a minute
	t.Parallel()
	runUsers(t, t.TempDir(), "TestUsersServer", "deadlocks").
		ends(false, "FAIL Hangs", "| 1 goroutine, waiting for a mutex", "PASS: TestUsersServer/sse/server/data/large ")
}

func TestARecoveredPanicIsShown(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, t.TempDir(), "TestUsersServer", "panics in a request").ends(true, "net/http has recovered", "suiterun_test.explode at")
}

func TestAFactoryGetsVirtualTimeAnywhere(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, t.TempDir(), "TestUsersListener", "sound").ends(true, onVirtual)
	run := runUsers(t, t.TempDir(), "TestUsersHandlers", "trims")
	run.ends(false, "No defects.", trimming)
	if n := strings.Count(run.output, onVirtual); n != 2 {
		t.Errorf("%d calls had virtual time\n%s", n, run.output)
	}
}

func TestATargetStaysInTheProcessOnRequest(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, t.TempDir(), "TestUsersServer", "trims", "ASSAY_IN_PROCESS=1").ends(false, trimming, "ran in the test's own process")
}

func TestFromADefectToAGreenBaseline(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const again = "^TestUsersServer$/sse/server/data/^leading-spaces$"
	folder := t.TempDir()
	run := func(quirk string, more ...string) usersRun {
		return runUsers(t, folder, "TestUsersServer", quirk, more...)
	}

	first := run("trims", "-test.artifacts", "-test.outputdir="+folder)
	first.ends(false, trimming, "go test -run '"+again+"'", "ASSAY_WRITE_BASELINE=1 go test", "The whole report:")
	_, page, _ := strings.Cut(first.output, "The whole report: ")
	page, _, _ = strings.Cut(page, "\n")
	if text, err := os.ReadFile(page); err != nil || !strings.Contains(string(text), "Trims white space") {
		t.Errorf("the page lacks the defect: %v", err)
	}
	if _, err := conformance.ReadResultFile(filepath.Join(filepath.Dir(page), "result.jsonl")); err != nil {
		t.Error(err)
	}
	run("trims", "-test.run="+again).ends(false, trimming, "Decided 1 of 1")

	run("trims on virtual time", "ASSAY_WRITE_BASELINE=1").ends(true, "it excuses 0 cases")
	run("trims", "ASSAY_WRITE_BASELINE=1").ends(true, "Wrote "+filepath.Join("testdata", "assay", "TestUsersServer.yaml")+": it excuses 1 case")
	run("trims").ends(true, "known: Trims")
	run("sound").ends(false, "no longer deviates", "To bring the baseline up to date")
}
