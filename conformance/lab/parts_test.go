//go:build linux

package lab

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/partsuite"
	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/spec/testtier"
)

// storedParts are the tests of parts/stores, with the same parts in parts/stores.py, and the law that each breaks.
var storedParts = []struct{ test, adapter, breaks string }{
	{"TestRedisTable", "redis-table 1000 1000", ""},
	{"TestSQLTable", "sql-table 1000 1000", ""},
	{"TestRedisStream", "redis-stream 8", ""},
	{"TestRedisTableWithAShortTTL", "redis-table 2000 1000", partlaw.DedupeRepeat},
	{"TestRedisTableWithALongTTL", "redis-table 1000 60000", partlaw.DedupeExpiry},
	{"TestSQLTableWithAShortTTL", "sql-table 2000 1000", partlaw.DedupeRepeat},
	{"TestRedisStreamWithoutTrimming", "redis-stream 0", partlaw.Bounded},
}

// prepareStores starts the servers, and returns the binary of the Go tests.
func prepareStores(t testing.TB) string {
	for variable, broker := range map[string]*Broker{"ASSAY_REDIS": redis("without a store", "--save", ""), "ASSAY_POSTGRES": postgres()} {
		broker.Suite = "delivery" // which is ready once it accepts connections
		running, err := broker.startWith(t.Context(), Options{ReadyTimeout: 20 * time.Second}, conformance.Profile{})
		if _, missing := errors.AsType[*NotInstalledError](err); missing {
			t.Skip(err)
		} else if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = running.Stop(context.Background()) })
		t.Setenv(variable, strings.TrimPrefix(running.Targets[0].URL, "tcp://"))
	}
	dir := t.TempDir()
	binary := filepath.Join(dir, "stores.test")
	for _, command := range [][]string{
		{"go", "test", "-C", "parts/stores", "-vet=all", "-c", "-o", binary},
		{"python3", "-m", "pip", "install", "--target", dir, "redis==8.2.1", "psycopg[binary]==3.2.10"},
	} {
		if out, err := exec.Command(command[0], command[1:]...).CombinedOutput(); err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
	}
	t.Setenv("PYTHONPATH", dir+string(os.PathListSeparator)+"../adapters/parts")
	return binary
}

// testInGo returns the laws that are broken, and the checks that pass.
func testInGo(t testing.TB, binary, test string) (broken, passed []string) {
	out, _ := exec.Command(binary, "-test.v", "-test.run", "^"+test+"$").CombinedOutput()
	t.Logf("%s", out)
	for _, m := range regexp.MustCompile(`\((PARTS-[A-Z]+-\d+)\)|no verdict on the part|--- PASS: \w+/(\S+)`).FindAllStringSubmatch(string(out), -1) {
		if m[2] != "" {
			passed = append(passed, m[2])
		} else {
			broken = append(broken, m[1])
		}
	}
	return broken, passed
}

func testByAdapter(t testing.TB, arguments string) (broken, passed []string) {
	command := append([]string{"python3", "-B", "parts/stores.py"}, strings.Fields(arguments)...)
	res, err := conformance.Run(t.Context(), partsuite.Suite(), conformance.Config{Target: conformance.ExecTarget(command)})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		switch c.Verdict {
		case conformance.Pass:
			passed = append(passed, filepath.Base(c.ID))
		case conformance.Fail:
			broken = append(broken, c.Findings[0].Law)
		case conformance.Inconclusive:
			if !c.OutOfTime { // on a busy machine a restart outlasts the retention
				broken = append(broken, c.ID)
			}
		}
		if c.Verdict != conformance.NotRun {
			t.Log(c.ID, c.Verdict, c.Reason)
		}
	}
	return broken, passed
}

func TestPartsInStores(t *testing.T) {
	testtier.Long(t)
	binary := prepareStores(t)
	for range 2 {
		busy := exec.CommandContext(t.Context(), "sh", "-c", "while :; do :; done")
		if err := busy.Start(); err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = busy.Wait() })
	}
	for _, part := range storedParts {
		judge := func(t *testing.T, broken, passed []string) {
			needed := []string{"repeats", "retention", "expiry", "volume"}
			if strings.Contains(part.adapter, "stream") {
				needed = []string{"resume", "gaps", "volume", "bounded"}
			}
			lacking := slices.DeleteFunc(needed, func(check string) bool { return slices.Contains(passed, check) })
			if part.breaks == "" && len(broken)+len(lacking) > 0 || part.breaks != "" && !slices.Contains(broken, part.breaks) {
				t.Errorf("broken: %q, want %q; not passed: %q", broken, part.breaks, lacking)
			}
		}
		t.Run(part.test+"/go", func(t *testing.T) {
			t.Parallel()
			broken, passed := testInGo(t, binary, part.test)
			judge(t, broken, passed)
		})
		t.Run(part.test+"/adapter", func(t *testing.T) {
			t.Parallel()
			broken, passed := testByAdapter(t, part.adapter)
			judge(t, broken, passed)
		})
	}
}

func BenchmarkPartsInStores(b *testing.B) {
	binary := prepareStores(b)
	for _, part := range storedParts[:3] {
		for way, run := range map[string]func(testing.TB) ([]string, []string){
			"go":      func(b testing.TB) ([]string, []string) { return testInGo(b, binary, part.test) },
			"adapter": func(b testing.TB) ([]string, []string) { return testByAdapter(b, part.adapter) },
		} {
			b.Run(part.test+"/"+way, func(b *testing.B) {
				began := time.Now()
				if broken, _ := run(b); broken != nil {
					b.Fatal(broken)
				}
				b.ReportMetric(time.Since(began).Seconds()/30, "of-30s")
			})
		}
	}
}
