package stomptest

import (
	"encoding/json"
	"fmt"
	"maps"
	"os/exec"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec/testtier"
)

// numbers are limits by their keys in a profile.
type numbers map[string]int

var small = numbers{
	"line": 100, "headers": 12, "body": 3000, "send-line": 90, "send-headers": 9, "send-body": 70_000, "subscriptions": 5, "transactions": 3,
	"receipts": 4, "unacknowledged": 7, "queue": 150, "queue-bytes": 40_000, "waiters": 6, "write-buffer": 1 << 20,
}

func (n numbers) with(name string, number int) numbers {
	changed := maps.Clone(n)
	if changed[name] = number; number == 0 {
		delete(changed, name)
	}
	return changed
}

// bounded runs a suite on testdata/bounded.js, which has some limits and a fault, while its profile states others.
func bounded(t *testing.T, suite *conformance.Suite, only string, stated, has numbers, fault, more string) *conformance.Result {
	t.Helper()
	if _, err := exec.LookPath("node"); err != nil || runtime.GOOS != "linux" {
		t.Skip("it needs Node.js and Linux")
	}
	text := "limits:\n" + more
	if fault != "" || !maps.Equal(stated, has) && stated != nil {
		text = "deadlines: {reply: 400ms, close: 400ms, quiet: 80ms}\n" + text // a faulty client uses them up
	}
	for name, n := range stated {
		text += fmt.Sprintf("  %s: %d\n", name, n)
	}
	profile, err := conformance.ParseProfile([]byte(text), ClientSection{})
	if err != nil {
		t.Fatal(err)
	}
	limits, _ := json.Marshal(has)
	res, err := conformance.Run(t.Context(), suite, conformance.Config{
		Target: conformance.ExecTarget([]string{"node", "testdata/bounded.js", string(limits), fault}), Profile: profile,
		Selection: conformance.Selection{Only: []string{only}},
	})
	if err != nil {
		t.Fatal(err)
	}
	return res
}

// outcomes lists the headlines of a run, and each case that it has not decided.
func outcomes(res *conformance.Result) (all []string) {
	for _, c := range res.Cases {
		for _, f := range c.Findings {
			all = append(all, string(f.Verdict)+" "+f.Headline)
		}
		if !c.Verdict.Decided() && c.Verdict != conformance.NotRun {
			all = append(all, c.ID+": "+c.Reason)
		}
	}
	return slices.Compact(all)
}

const strict = "  moonstomp: true\n"

func TestAClientWithItsStatedLimitsPasses(t *testing.T) {
	testtier.Slow(t)
	for name, with := range map[string]struct {
		limits      numbers
		fault, more string
	}{
		"as MoonSTOMP":              {small, "", strict},
		"closing at a refused call": {small, "closes-at-refusal", strict},
		"not counting the CR":       {numbers{"line": 100}, "ignores-cr", ""},
		"counting the CR":           {numbers{"line": 100}, "", ""},
		"on whole frames":           {numbers{"frame": 1070}, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			res := bounded(t, Client(), "stomp/client/limit/*", with.limits, with.limits, with.fault, with.more)
			if got := outcomes(res); got != nil || res.Footer.Counts[conformance.Pass] != len(with.limits)+1 {
				t.Errorf("%q, %v", got, res.Footer.Counts)
			}
		})
	}
}

func TestALimitThatIsMissingOrOffByOneIsNamed(t *testing.T) {
	testtier.Slow(t)
	for _, name := range testtier.Sample(slices.Sorted(maps.Keys(small)), 3) {
		n := small[name]
		rows := map[int]string{0: "Exceeds", n + 1: "Exceeds", n - 1: "Refuses what is within"}
		if name == "queue-bytes" || name == "write-buffer" {
			rows = map[int]string{0: "Exceeds", 4 * n: "Exceeds", n / 4: "Refuses what is within"} // these are not exact
		}
		for has, verb := range rows {
			t.Run(fmt.Sprint(name, "/", has), func(t *testing.T) {
				t.Parallel()
				got := outcomes(bounded(t, Client(), "stomp/client/limit/"+name, numbers{name: n}, numbers{}.with(name, has), "", strict))
				if want := "fail " + verb + " its stated limit: " + name; !slices.Equal(got, []string{want}) {
					t.Errorf("%q, want %q", got, want)
				}
			})
		}
	}
}

func TestFaultsAtALimit(t *testing.T) {
	testtier.Slow(t)
	for _, row := range testtier.Sample([]struct{ fault, limit, more, want string }{
		{"writes-head", "send-body", "", "fail Writes a call that it refuses"},
		{"checks-whole-frames", "line", "", "fail Waits for the rest"},
		{"checks-whole-frames", "headers", "", "fail Waits for the rest"},
		{"waits-for-declared", "body", "", "fail Waits for the rest"},
		{"needs-length", "body", "", "fail Exceeds"},
		{"counts-characters", "line", "", "fail Exceeds"},
		{"ignores-cr", "line", strict, "fail Exceeds"},
		{"truncates", "body", "", "fail Passes on a part"},
		{"skips", "line", "", "lax Silently drops"},
		{"skips", "line", strict, "fail Silently drops"},
		{"throws", "line", "", "fail Ends its process"},
		{"reads-on", "headers", "", "fail Delivers a message after"},
		{"tells-nobody", "line", "", "fail Leaves a caller hanging"},
		{"forgets-waiters", "waiters", "", "fail Leaves a caller hanging"},
		{"drops-calls", "send-line", "", "fail Silently drops"},
		{"drops-calls", "transactions", "", "fail Neither refuses nor takes"},
		{"leaks-slots", "subscriptions", "", "fail Cannot use a free slot"},
		{"leaks-slots", "unacknowledged", "", "fail Cannot use a free slot"},
		{"takes-slot-first", "receipts", "", "fail Cannot use a free slot"},
	}, 3) {
		t.Run(row.fault+"/"+row.limit, func(t *testing.T) {
			t.Parallel()
			got := outcomes(bounded(t, Client(), "stomp/client/limit/"+row.limit, small, small, row.fault, row.more))
			if len(got) != 1 || !strings.HasPrefix(got[0], row.want) {
				t.Errorf("%q, want %q", got, row.want)
			}
		})
	}
}

func TestWithoutAStatedLimitOnlyReservedMemoryCounts(t *testing.T) {
	testtier.Slow(t)
	for fault, want := range map[string][]string{"": nil, "reserves": {"lax Reserves memory for a content-length before the body has come"}} {
		res := bounded(t, Client(), "STOMP-LIMIT-*", nil, numbers{}, fault, "")
		if got := outcomes(res); !slices.Equal(got, want) || res.Footer.Counts[conformance.NotRun] != len(res.Cases)-1 {
			t.Errorf("%q: %q, %v", fault, got, res.Footer.Counts)
		}
	}
}

func TestALimitThatCannotBeReachedDoesNotPass(t *testing.T) {
	testtier.Slow(t)
	limits := numbers{"line": 500, "frame": 300}
	if res := bounded(t, Client(), "stomp/client/limit/line", limits, limits, "", ""); res.Footer.Exit != conformance.ExitInconclusive {
		t.Error(outcomes(res), res.Footer.Counts)
	}
}

func TestMeasuredLimitsAreTheClients(t *testing.T) {
	testtier.Slow(t)
	has := small.with("transactions", 0).with("queue-bytes", 0).with("waiters", 0)
	want := has.with("uncounted-body", has["body"]).with("send-text", has["send-body"])
	// A bisection ends after a few reply deadlines, and has to reach the exact limit on a busy machine too.
	for _, c := range bounded(t, ClientFeatures(), "**", nil, has, "", "deadlines: {reply: 5s}\n").Cases {
		if c.Support == nil {
			t.Errorf("%s: %s", c.ID, c.Reason)
			continue
		}
		got, n := *c.Support.Limit, want[c.Feature.ID]
		switch c.Feature.ID {
		case "transactions":
			if got.Fails != 0 || c.Support.Growth == nil {
				t.Errorf("%s: %+v, growth %v", c.ID, got, c.Support.Growth)
			}
		case "unfinished-line", "write-buffer":
			if !got.Rough || got.Beyond != result.BeyondClose || got.Works < n/2 {
				t.Errorf("%s: %+v", c.ID, got)
			}
		default:
			if got.Works != n || got.Fails != n+1 {
				t.Errorf("%s: %+v, want %d", c.ID, got, n)
			}
		}
	}
}

func BenchmarkClientFeatures(b *testing.B) {
	for b.Loop() {
		began := time.Now()
		res, err := conformance.Run(b.Context(), ClientFeatures(), conformance.Config{Target: conformance.ExecTarget([]string{"node", "testdata/bounded.js", "{}"})})
		if err != nil || res.Footer.Exit != conformance.ExitHeld {
			b.Fatal(err, outcomes(res))
		}
		b.ReportMetric(time.Since(began).Seconds()/20, "of-20s")
	}
}
