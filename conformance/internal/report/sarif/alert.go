package sarif

import (
	"cmp"
	"crypto/sha256"
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/owenrumney/go-sarif/v3/pkg/report/v210/sarif"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/spec"
)

// alertKey is the only fingerprint by which GitHub follows an alert from one upload to the next.
const alertKey = "primaryLocationLineHash"

func alertID(key string, occurrence int) string {
	return fmt.Sprintf("%.8x:%d", sha256.Sum256([]byte(key)), occurrence)
}

// sarifCategory names the series of uploads that a run belongs to. It holds neither version nor port: alerts of a category that gets
// no more uploads stay open for ever.
func sarifCategory(m *view.Matrix, t *view.Target) string {
	base := func(t *view.Target) string {
		scheme, _, _ := strings.Cut(t.Header.Target, ":")
		product := t.Header.Software[:strings.IndexAny(t.Header.Software+"/", "/ 0123456789")]
		return path.Join("assay", t.Header.Suite, cmp.Or(t.Header.Profile, product), scheme)
	}
	twins := slices.DeleteFunc(slices.Clone(m.Targets), func(o *view.Target) bool { return base(o) != base(t) })
	if i := slices.Index(twins, t); i > 0 {
		return fmt.Sprintf("%s-%d/", base(t), i+1)
	}
	return base(t) + "/"
}

// sarifOutcome adds an error to a red run that has none: code-scanning views do not look at the exit code.
func sarifOutcome(run *sarif.Run, t *view.Target) {
	if t.Exit == conformance.ExitHeld || slices.ContainsFunc(run.Results, func(r *sarif.Result) bool { return r.Level == sarif.LevelError }) {
		return
	}
	const id = "ASSAY-OUTCOME"
	d := view.Deviation{
		Target: t, Case: view.Case{CaseResult: conformance.CaseResult{ID: "outcome"}},
		Finding: conformance.Finding{Verdict: conformance.Inconclusive, Reason: view.ExitSentence(t)},
		Law:     spec.Law{Title: "The run is incomplete or its baseline is stale", Statement: "A run decides its cases and matches its baseline."},
	}
	result := sarifResult(id, len(run.Tool.Driver.Rules), d).WithLevel(sarif.LevelError)
	result.PartialFingerprints[alertKey] = alertID(id, 1)
	run.Tool.Driver.AddRule(sarifRule(id, d))
	run.AddResult(result)
}
