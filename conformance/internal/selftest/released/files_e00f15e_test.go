package released

import (
	"bytes"
	"os"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
)

// third has the files of e00f15e. Those of delivery come from one run of this package's driver without its dedupe, the replay of
// sse-proxy from nginx 1.22.1, and stomp.jsonl from the server of go-stomp 3.1.5.
const third = "testdata/e00f15e/"

func TestResultsKeepTheirHeadlines(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	for file, want := range map[string]struct {
		defects  int
		headline string
	}{
		"delivery.jsonl.gz": {1, "Delivers a message twice after a fault on the sender"},
		"stomp.jsonl.gz":    {6, "Stops serving all clients after a SEND without destination"},
	} {
		res := readResult(t, unzip(t, third+file))
		m := report.Join(laws, res)
		equal(t, want.defects, len(m.Defects(m.Targets[0])))
		for _, format := range report.Formats() {
			var out bytes.Buffer
			check(t, format.Write(&out, report.Options{Laws: laws}, res))
			hasHeadlines := slices.Contains([]string{"terminal", "md", "html", "json"}, format.Name)
			if out.Len() == 0 || hasHeadlines && !bytes.Contains(out.Bytes(), []byte(want.headline)) {
				t.Errorf("%s as %s lacks %q:\n%.2000s", file, format.Name, want.headline, &out)
			}
		}
	}
}

// The driver, the replay and the baseline of the release must still give its verdict together.
func TestDeliveryDriverReplayAndBaseline(t *testing.T) {
	r := readReplay(t, third+"delivery-replay.json")
	baseline, err := conformance.LoadBaseline(third + "delivery-baseline.yaml")
	check(t, err)
	stored := readResult(t, unzip(t, third+"delivery.jsonl.gz"))
	equal(t, 1, baseline.Compare(stored.Cases, time.Now(), false).Known)

	section := deliverytest.Section{Delivery: deliverytest.Settings{Expect: []string{"exactly-once", "ordered"}}}
	for mode, want := range map[string]conformance.Verdict{"repeats": conformance.Fail, "dedupes": conformance.Pass} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			got := suitetest.One(t, deliverytest.Suite(), conformance.Config{
				Target:  conformance.ExecTarget([]string{os.Args[0], "driver", mode}),
				Profile: conformance.Profile{Sections: []conformance.Section{section}}, Seed: r.Seed, Steps: r.Steps,
			}, r.Case)
			known := baseline.Compare([]conformance.CaseResult{got}, time.Now(), false).Known == 1
			if got.Verdict != want || known != (want == conformance.Fail) {
				t.Errorf("known to the baseline: %v; %s", known, suitetest.Told(got))
			}
		})
	}
}

func TestProxyReplayRuns(t *testing.T) {
	r := readReplay(t, third+"sse-proxy-replay.json")
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Seed: r.Seed, Steps: r.Steps}
	got := suitetest.One(t, ssetest.Proxy().ForReplay(r.Case), cfg, r.Case)
	if r.Verdict != conformance.Lax || got.Verdict != conformance.Pass || !slices.Contains(got.Laws, r.Laws[0]) {
		t.Errorf("was %s by %s, and is %s", r.Verdict, r.Laws, suitetest.Told(got))
	}
}
