package schedule

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/runner/plan"
	"github.com/assay/assay/conformance/result"
)

// A process that is exiting cuts a case's connection and still passes the check after it, so its death is noticed only later.
func TestAClaimThatOnlyAnExitingProcessHasShownIsVoid(t *testing.T) {
	for name, row := range map[string]struct {
		cut      int   // so many of the first attempts fail
		restarts []int // the attempts at whose end the target has been restarted
		want     result.Verdict
	}{
		"noticed during the repeat":       {1, []int{2}, result.Pass},
		"noticed when it is alone":        {1, []int{3}, result.Pass},
		"cut again when it was a suspect": {2, []int{1, 3}, result.Pass},
		"no death":                        {1, nil, result.Inconclusive},
	} {
		t.Run(name, func(t *testing.T) {
			w := scope{cases: make([]plan.Case, 2), parallel: 2, restartable: true}.Init()
			var tasks []Task
			for _, p := range w.pending {
				tasks = append(tasks, p.Task)
			}
			attempts, got := 0, result.CaseResult{}
			for ; len(tasks) > 0; tasks = tasks[1:] {
				var event Event
				switch a := tasks[0].Action.(type) {
				case Record:
					if tasks[0].Case == 0 {
						got = a.Result
					}
					continue
				case Check:
					event = Checked{}
				case Play:
					played := Played{Result: result.CaseResult{Verdict: result.Pass, Attempts: a.Number}, Restarts: w.now.Restarts}
					if a.Case == 0 {
						if attempts++; attempts <= row.cut {
							played.Result.Verdict, played.Result.Findings = result.Lax, []result.Finding{{Verdict: result.Lax}}
							played.Result.ClosedByTarget = true
						}
						if slices.Contains(row.restarts, attempts) {
							w.now.Restarts++
						}
					}
					event = played
				}
				tasks = append(tasks, w.machine.Step(w.now, tasks[0].Case, event)...)
			}
			if got.Verdict != row.want {
				t.Errorf("after %d attempts the case is %s, want %s", attempts, got.Verdict, row.want)
			}
			if noted := slices.ContainsFunc(got.Notes, func(n result.Note) bool { return n.Key == "restart" }); noted != (row.restarts != nil) {
				t.Errorf("the notes are %v", got.Notes)
			}
		})
	}
}
