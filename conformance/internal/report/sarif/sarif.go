// Package sarif writes a report as SARIF 2.1.0.
package sarif

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"net/url"
	"strings"

	"github.com/owenrumney/go-sarif/v3/pkg/report/v210/sarif"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Write writes one SARIF 2.1.0 run for each target, for code-scanning views. A rule is a law; a result is
// a finding: fail is an error, lax a warning, info a note. With a baseline, what it excuses is a note and what
// differs from it an error. What could not be decided is a notification of
// the invocation, since it is no result about the target.
func Write(w io.Writer, m *view.Matrix) error {
	log := sarif.NewReport()
	for _, t := range m.Targets {
		log.AddRun(sarifRun(m, t))
	}
	data, err := withoutDefaults(log)
	if err != nil {
		return fmt.Errorf("sarif: %w", err)
	}
	_, err = w.Write(data)
	return err
}

const repository = "https://github.com/assay/assay"

// maxSARIFDescription leaves room for the mark of a cut within the 1,000 characters that GitHub takes of a rule's description.
const maxSARIFDescription = 970

func sarifRun(m *view.Matrix, t *view.Target) *sarif.Run {
	driver := sarif.NewToolComponent().WithName("Assay").WithInformationURI(repository).WithShortDescription(
		sarif.NewMultiformatMessageString().WithText("Judges messaging software by numbered laws."))
	if t.Header.Assay != "" {
		driver.WithVersion(t.Header.Assay)
	}
	run := sarif.NewRun().WithTool(sarif.NewTool().WithDriver(driver))
	run.WithAutomationDetails(sarif.NewRunAutomationDetails().WithID(sarifCategory(m, t)))
	run.AddInvocation(sarifInvocation(m, t))
	rules, seen := map[string]int{}, map[string]int{}
	for _, v := range []conformance.Verdict{conformance.Fail, conformance.Lax, conformance.Info} {
		for _, d := range m.Deviations(t, v) {
			id := cmp.Or(d.Law.ID, "unknown-law")
			index, ok := rules[id]
			if !ok {
				index = len(rules)
				rules[id] = index
				driver.AddRule(sarifRule(id, d))
			}
			result := sarifResult(id, index, d)
			sarifKnown(result, d)
			key := d.Case.ID + " " + id
			seen[key]++
			result.PartialFingerprints[alertKey] = alertID(key, seen[key])
			run.AddResult(result)
		}
	}
	sarifOutcome(run, t)
	run.WithProperties(sarif.NewPropertyBag().
		Add("target", t.Header.Target).Add("name", t.Header.Name).Add("kind", t.Header.Kind).Add("software", t.Header.Software).
		Add("calibration", view.CalibrationLine(t.Header)).Add("totals", view.Sum(t.Counts)).Add("scope", t.Header.Scope))
	return run
}

func sarifInvocation(m *view.Matrix, t *view.Target) *sarif.Invocation {
	inv := sarif.NewInvocation().WithExecutionSuccessful(t.Stopped == "").WithExitCode(t.Exit).WithExitCodeDescription(view.ExitSentence(t))
	if len(t.Runs) > 0 && !t.Runs[0].Started.IsZero() {
		inv.WithStartTimeUtc(t.Runs[0].Started.UTC().Format("2006-01-02T15:04:05.000Z"))
	}
	note := func(level, text string) {
		inv.AddToolExecutionNotification(sarif.NewNotification().WithLevel(level).WithMessage(sarif.NewTextMessage(text)))
	}
	if unread := t.UnreadText(); unread != "" {
		note("warning", unread)
	}
	if t.Stopped != "" {
		note("error", "the run ended early: "+t.Stopped)
	}
	if missing := t.MissingText(); missing != "" {
		note("error", missing)
	}
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked} {
		for _, r := range t.Reasons(v) {
			ids := make([]string, 0, view.MaxCases)
			for _, c := range r.Cases[:min(len(r.Cases), view.MaxCases)] {
				ids = append(ids, c.ID)
			}
			note("warning", fmt.Sprintf("%s (%s): %s: %s", v, plain.Count(len(r.Cases), "case"), r.Text, strings.Join(ids, ", ")))
		}
	}
	return inv
}

func sarifLevel(v conformance.Verdict) string {
	switch v {
	case conformance.Fail:
		return sarif.LevelError
	case conformance.Lax:
		return sarif.LevelWarning
	default:
		return sarif.LevelNote
	}
}

func sarifRule(id string, d view.Deviation) *sarif.ReportingDescriptor {
	l := d.Law
	help := d.Sentence()
	if l.Source != "" {
		help += "\n\nSource: " + l.Source
	}
	if l.Check != "" {
		help += "\n\nCheck: " + l.Check
	}
	if l.Notes != "" {
		help += "\n\nNotes: " + l.Notes
	}
	properties := sarif.NewPropertyBag().WithTags(append([]string{"conformance", view.LawGroup(id)}, l.Versions...))
	if l.Level != "" {
		properties.Add("level", string(l.Level)).Add("role", l.Role)
	}
	rule := sarif.NewRule(id)
	if l.File != "" {
		rule.WithHelpURI(fmt.Sprintf("%s/blob/main/spec/%s#L%d", repository, l.File, max(1, l.Line)))
	}
	return rule.
		WithName(strings.ReplaceAll(id, "-", "")).
		WithShortDescription(sarif.NewMultiformatMessageString().WithText(oneline.Clean(cmp.Or(l.Title, id), maxSARIFDescription))).
		WithFullDescription(sarif.NewMultiformatMessageString().WithText(oneline.Clean(d.Sentence(), maxSARIFDescription))).
		WithHelp(sarif.NewMultiformatMessageString().WithText(help)).
		WithProperties(properties)
}

func sarifResult(id string, index int, d view.Deviation) *sarif.Result {
	f, c := d.Finding, d.Case
	text := cmp.Or(view.CheckReason(f), view.Meaning(f.Verdict))
	if f.Headline != "" {
		text = f.Headline + "\nRule: " + text
	}
	if f.Expected != "" {
		text += "\nExpected: " + f.Expected
	}
	if f.Seen != "" {
		text += "\nSeen: " + f.Seen
	}
	text += fmt.Sprintf("\nTarget: %s. Case: %s.", d.Target.Label, c.ID)
	if known := c.Known(); known != "" {
		text += "\nKnown: " + known
	}
	replay, command := view.Again(c)
	if replay != "" {
		text += "\nReplay: " + replay
	}
	if command != "" {
		text += "\nRun again: " + command
	}
	location := sarif.NewLocation().WithPhysicalLocation(sarifPlace(d.Target)).
		AddLogicalLocation(sarif.NewLogicalLocation().WithFullyQualifiedName(c.ID).WithKind("function"))
	hash := sha256.Sum256([]byte(strings.Join([]string{d.Target.Label, c.ID, id, string(f.Verdict), f.Reason}, "\x00")))
	result := sarif.NewRuleResult(id).WithRuleIndex(index).WithKind("fail").WithLevel(sarifLevel(f.Verdict)).
		WithMessage(sarif.NewTextMessage(withoutSARIFLinks(text))).AddLocation(location).
		WithPartialFingerprints(map[string]string{"assayFinding/v1": hex.EncodeToString(hash[:16])})
	properties := sarif.NewPropertyBag().Add("case", c.ID).Add("verdict", string(f.Verdict)).Add("step", f.Step)
	if c.Replay != "" {
		properties.Add("replay", c.Replay)
	}
	if c.Varies != nil {
		properties.Add("varies", view.VariesText(c.Varies))
	}
	return result.WithProperties(properties)
}

// sarifPlace returns where a target's findings are shown. GitHub needs a line of a file, and looks for that file in the repository to
// which the log is uploaded. Assay does not know the target's source, so it takes the file that sets up the run, or else its result.
func sarifPlace(t *view.Target) *sarif.PhysicalLocation {
	file := url.URL{Path: cmp.Or(t.Header.SetupFile, "result.jsonl")}
	return sarif.NewPhysicalLocation().
		WithArtifactLocation(sarif.NewArtifactLocation().WithURI(file.String())).
		WithRegion(sarif.NewRegion().WithStartLine(1).WithStartColumn(1).WithEndLine(1).WithEndColumn(1))
}

// withoutSARIFLinks keeps a target's text from becoming a link, which even a plain message may hold (SARIF 2.1.0, 3.11.6).
func withoutSARIFLinks(text string) string { return strings.ReplaceAll(text, "](", "] (") }
