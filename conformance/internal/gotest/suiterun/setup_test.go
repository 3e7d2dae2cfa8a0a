package suiterun_test

import (
	"database/sql"
	"fmt"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// The tests in this file count how often a user's set-up runs.

const setUpLog = "set-ups"

// setUp writes + into the log, and - when the test ends.
func setUp(t testing.TB) {
	mark(t, "+")
	t.Cleanup(func() { mark(t, "-") })
}

func mark(t testing.TB, sign string) {
	log, err := os.OpenFile(setUpLog, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		t.Error(err)
		return
	}
	defer log.Close()
	fmt.Fprint(log, sign)
}

func TestUsersSetUp(t *testing.T) {
	shape := rerun.Setup(t)
	testFeed := func(t *testing.T) { ssetest.TestServer(t, newFeed(t, "sound"), "/events", feedOptions("sound")) }
	open := func(folder string) {
		file, err := os.Create(filepath.Join(folder, "shop.db"))
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = file.Close() })
	}
	switch shape {
	case "a parent":
		setUp(t)
		t.Run("feed", testFeed)
	case "parallel subtests":
		setUp(t)
		for _, name := range []string{"one", "other"} {
			t.Run(name, func(t *testing.T) {
				t.Parallel()
				testFeed(t)
			})
		}
	case "an earlier subtest":
		t.Run("migrate", func(t *testing.T) { setUp(t) })
		testFeed(t)
	case "an open file":
		setUp(t)
		open(".")
		testFeed(t)
	case "a database without a connection":
		setUp(t)
		db := sql.OpenDB(nil)
		defer db.Close()
		testFeed(t)
	case "a broker with a deferred tear-down":
		stomptest.TestListener(t, func(t testing.TB, l net.Listener) {
			mark(t, "+")
			defer mark(t, "-")
			defer time.Sleep(100 * time.Millisecond)
			serveBroker("sound")(t, l)
		}, brokerOptions)
	case "a temporary file":
		open(t.TempDir())
		testFeed(t)
	case "a factory":
		o := feedOptions("sound")
		o.Only = append(o.Only, "sse/server/leak/departures")
		ssetest.TestHandler(t, func(t testing.TB) http.Handler {
			setUp(t)
			return newFeed(t, "sound")
		}, "/events", o)
	}
}

// runSetUp returns the output and the log of a test that has passed.
func runSetUp(t *testing.T, shape string) (rerun.Output, string) {
	user := rerun.NewPackage(t)
	user.Env = []string{"TMPDIR=" + t.TempDir(), "GOTMPDIR="} // or the package itself would be temporary
	out := user.Run(shape, "-test.v", "-test.run=^TestUsersSetUp$").Passes()
	log, _ := os.ReadFile(filepath.Join(user.Folder, setUpLog))
	return out, string(log)
}

func TestSetUpOutsideTheTestFunctionRunsOnce(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for shape, reason := range map[string]string{
		"a parent":           "would run the parent test again. If that does no harm, call suitetest.AllowRestarts",
		"parallel subtests":  "would run the parent test again",
		"an earlier subtest": "would run the earlier subtests again",
		"an open file":       "shop.db)",

		"a database without a connection": "would share the database",
	} {
		t.Run(shape, func(t *testing.T) {
			if shape == "an open file" && runtime.GOOS == "windows" {
				t.Skip("a process cannot list its files")
			}
			t.Parallel()
			if out, log := runSetUp(t, shape); log != "+-" || !strings.Contains(out.Text, reason) {
				t.Errorf("the set-ups and tear-downs are %s, and the output should have %q:\n%s", log, reason, out.Text)
			}
		})
	}
}

func TestATemporaryFileIsNotShared(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	out, _ := runSetUp(t, "a temporary file")
	out.Has(1, onVirtual)
}

func TestAFactoryHasOneLiveResult(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, shape := range []string{"a factory", "a broker with a deferred tear-down"} {
		out, log := runSetUp(t, shape)
		if out.Has(1, onVirtual); len(log) < 4 || strings.ReplaceAll(log, "+-", "") != "" {
			t.Errorf("%s: the set-ups and tear-downs are %s", shape, log)
		}
	}
}

func TestOptionsThatWouldTestNothingFail(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	runUsers(t, "TestUsersServer", "has a pointer").Fails("leave out the &")
	runUsers(t, "TestUsersServer", "cannot publish").Fails("tested too little")
}

func TestACrashOfTheTestsOwnProcessLeavesANote(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	out := runUsers(t, "TestUsersServer", "trims, then exits")
	out.Fails("Under way:\n        sse/server/data/large\n", "Found so far:\n        FAIL  Trims", "ASSAY_IN_PROCESS is set")
	runUsers(t, "TestUsersServer", "asks to stay").Passes().Has(0, "the process has ended")
}

func TestUsersRemoteBroker(t *testing.T) {
	stomptest.TestBroker(t, rerun.Setup(t), suitetest.Options{Only: []string{"stomp/server/**/content-type-is-kept@1.2"}})
}

// go test caches a result only if the log of its inputs begins with this line.
const inputLogHeader = "# test log\n"

func TestOnlyATargetInTheBinaryIsCached(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	l := listen(t)
	go serveBroker("sound")(t, l)
	for url, cached := range map[string]bool{"tcp://" + l.Addr().String(): false, "": true} {
		file := filepath.Join(t.TempDir(), "inputs")
		rerun.NewPackage(t).Run(url, "-test.run=^TestUsersRemoteBroker$", "-test.testlogfile="+file).Passes()
		if log, err := os.ReadFile(file); err != nil || strings.HasPrefix(string(log), inputLogHeader) != cached {
			t.Errorf("%q: the log begins with %.20q (%v)", url, log, err)
		}
	}
}
