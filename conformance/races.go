package conformance

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/race"
	"github.com/assay/assay/conformance/internal/process/shell"
)

// raceVariables returns what a testee or an adapter needs to tell of its data races.
func (e *environment) raceVariables() ([]string, error) {
	if e.suite.Race == "" {
		return nil, nil
	}
	variable, err := e.races.Variable()
	return []string{variable}, err
}

// raced returns a result for each data race in a testee or an adapter. No case is blamed, since a process serves many, and the detector
// reports a race only once.
func (p *player) raced([]CaseResult) (own []CaseResult) {
	reports, err := p.races.Take()
	if err != nil {
		p.faults = append(p.faults, fmt.Errorf("reports of the race detector: %w", err))
	}
	for _, report := range reports {
		res := p.resultOfRace(report)
		for _, line := range report.Output {
			res.Output = append(res.Output, shell.Shorten(line))
		}
		own = append(own, evidence.Masked(res, p.masker))
	}
	return own
}

func (e *environment) resultOfRace(report race.Report) CaseResult {
	law, _ := e.laws.Law(e.suite.Race)
	res := CaseResult{Type: "case", ID: e.processID("data race in " + report.Key), Title: "the library has no data race", Laws: []string{law.ID}}
	res.OfRun, res.Intermittent = true, true
	if !report.InLibrary {
		res.Verdict, res.Reason = Info, "a data race in "+report.Key+" involves the program around the library, and is not held against the library"
		return res
	}
	res.Verdict, res.Reason = Lax, "goroutines share memory only under synchronisation"
	res.Findings = []Finding{{
		Law: law.ID, Level: string(law.Level), Verdict: Lax, Check: "no-data-race", Reason: res.Reason,
		Expected: "no report of the race detector", Seen: "a data race in " + report.Key,
		Symptom: Symptom{Kind: SymptomUnexpected, Subject: "data race in " + report.Key, Consequence: Misbehaves, Headline: "Has a data race in " + report.Key},
	}}
	return res
}
