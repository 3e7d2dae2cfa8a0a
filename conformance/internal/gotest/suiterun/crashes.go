package suiterun

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/result"
)

// The functions in this file word the crash of a [Library] as a result.

const crashReason = "a library must not end the process that uses it"

// keptRequests is how many of the last requests before a crash are its evidence.
const keptRequests = 12

// crashIn returns the result of a case that crashes the process by itself. requests are the lines that its adapter has been sent.
func (r *run) crashIn(in conformance.Instance, report *crash.Report, requests string) conformance.CaseResult {
	res := crashResult(report, cmp.Or(r.suite.Crash, in.Case.Laws[0]))
	res.ID, res.Title, res.Version, res.Attempts = in.ID(), in.Case.Title, in.Version, 2
	lines := slices.Collect(strings.Lines(requests))
	for _, line := range lines[max(0, len(lines)-keptRequests):] {
		text := r.secrets.Text(conformance.Escape([]byte(strings.TrimSuffix(line, "\n"))))
		res.Transcript = append(res.Transcript, conformance.Record{Conn: "adapter", Dir: ">", Text: text})
		res.Findings[0].Evidence = text
	}
	res.Findings[0].Effect = "the case that brings it about: " + in.Case.Title
	return res
}

// untracedCrash returns the result of a crash that none of the suspects has brought about again.
func (r *run) untracedCrash(report *crash.Report, suspects []string) conformance.CaseResult {
	res := crashResult(report, cmp.Or(r.suite.Crash, r.suite.Cases[0].Laws[0]))
	res.ID, res.Title = result.ProcessID(r.suite.Name, report.Key), "the process keeps running"
	res.Findings[0].Doubt = liveness.UnknownTrigger(suspects)
	res.Findings[0].Seen += ". " + res.Findings[0].Doubt
	return res
}

func crashResult(report *crash.Report, law string) conformance.CaseResult {
	return conformance.CaseResult{
		Type: "case", Verdict: conformance.Fail, Reason: crashReason, Laws: []string{law}, Output: report.Output,
		Findings: []conformance.Finding{{
			Law: law, Level: "MUST", Verdict: conformance.Fail, Check: crash.Check, Reason: crashReason,
			Expected: "an answer", Seen: "the process crashed (" + report.Status + ")", Symptom: report.Symptom(),
		}},
	}
}
