package partsuite

import (
	"context"
	"io"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// slowTable takes so long for a claim, and forgets its first key once it has more than most; 0: never.
func slowTable(claim time.Duration, most int, contract map[string]any) reference {
	return reference{contract: contract, open: func() (parts.Instance, error) {
		order := map[[2]string]int{}
		return func(call parts.Call) parts.Result {
			time.Sleep(claim)
			key := [2]string{call.Scope.Value, call.Text.Value}
			n, known := order[key]
			if !known {
				order[key] = len(order)
			}
			return parts.Result{First: !known || n == 0 && most > 0 && len(order) > most}
		}, nil
	}}
}

func TestASlowPartPassesOnlyAtItsFullVolume(t *testing.T) {
	testtier.Slow(t)
	const slow = 10 * time.Millisecond
	for name, row := range map[string]struct {
		table reference
		want  conformance.Verdict
		says  string
	}{
		"forgets beyond what it is quick enough for": {slowTable(slow, 2000, nil), conformance.Fail, "A repeat is known"},
		"is too slow to tell":                        {slowTable(slow, 0, nil), conformance.Inconclusive, "state volume: "},
		"states its volume":                          {slowTable(slow, 0, map[string]any{"volume": 700}), conformance.Pass, "700 entries"},
		"forgets within its stated volume":           {slowTable(slow, 690, map[string]any{"volume": 700}), conformance.Fail, "A repeat is known"},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := conformance.Config{Target: suitetest.InGo(), Accept: true, Baseline: &conformance.Baseline{}}
			cfg.Selection.Only = []string{"parts/dedupe-table/volume"}
			cfg.Adapter = func(ctx context.Context, in io.Reader, out io.Writer) error {
				return serve(ctx, in, out, map[string]reference{parts.DedupeTable.Name: row.table})
			}
			res, err := conformance.Run(virtual.Context(t), Suite(), cfg)
			if err != nil {
				t.Fatal(err)
			}
			if unfit := res.UnfitForBaseline(); res.Footer.Counts[row.want] != 1 || (unfit != "") != (row.want == conformance.Inconclusive) {
				t.Errorf("%v; unfit for a baseline: %q", res.Footer.Counts, unfit)
			}
			for _, c := range res.Cases {
				if c.Verdict != conformance.NotRun && !strings.Contains(suitetest.Told(c), row.says) {
					t.Error(suitetest.Told(c))
				}
			}
		})
	}
}
