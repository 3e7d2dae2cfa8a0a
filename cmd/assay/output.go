package main

import (
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec"
)

// resultFile is what a run writes into its folder as it goes.
const resultFile = "result.jsonl"

// written lists the files of a report for a person: each of the folder's own, and one word for each folder below it.
func written(dir string, files []string) string {
	var out []string
	below := map[string]int{}
	for _, file := range files {
		rel, err := filepath.Rel(dir, file)
		folder := path.Dir(filepath.ToSlash(rel))
		if err != nil || folder == "." {
			out = append(out, file)
			continue
		}
		below[folder]++
		if below[folder] == 1 {
			out = append(out, folder)
		}
	}
	for i, name := range out {
		if n := below[name]; n > 0 {
			count := fmt.Sprint(n, " files")
			if n == 1 {
				count = "1 file"
			}
			out[i] = fmt.Sprintf("%s%c (%s)", filepath.Join(dir, name), filepath.Separator, count)
		}
	}
	return strings.Join(out, ", ")
}

// nothingJudged returns what stands for a whole report when the probe of the target failed: a table of what was blocked says
// nothing more. It is empty for every other run.
func nothingJudged(res *conformance.Result) string {
	counts := res.Footer.Counts
	if res.Footer.Stopped == "" || counts[conformance.Inconclusive] != 1 ||
		counts[conformance.Inconclusive]+counts[conformance.Blocked]+counts[conformance.NotRun] != res.Footer.Total ||
		!slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool {
			return c.Verdict == conformance.Inconclusive && c.Reason == res.Footer.Stopped
		}) {
		return ""
	}
	var parts []string
	for _, v := range conformance.Verdicts() {
		if n := counts[v]; n > 0 {
			parts = append(parts, fmt.Sprintf("%d %s", n, v))
		}
	}
	text := fmt.Sprintf("nothing was judged of %s: %s\n", report.Line(res.Header.Target), report.Line(res.Footer.Stopped))
	for _, line := range res.Footer.Output {
		text += "  | " + report.Line(strings.ReplaceAll(line, "\t", "    ")) + "\n"
	}
	return fmt.Sprintf("%s%d cases = %s", text, res.Footer.Total, strings.Join(parts, " + "))
}

func formatsOrDefault(formats []string) []string {
	if len(formats) == 0 {
		return []string{"terminal", "md", "html"}
	}
	return formats
}

// print shows the result: for people on out, or, when a program asked for JSON, that on out and the
// rest on err. The files go into --out in either case.
func (c *runFlags) print(s streams, o report.Options, res *conformance.Result) error {
	formats := formatsOrDefault(c.Format)
	files, err := report.WriteFiles(c.Out, formats, o, res)
	if err != nil {
		return err
	}
	people := s.out
	if slices.Contains(formats, "json") {
		if err := report.JSON(s.out, o, res); err != nil {
			return err
		}
		people = s.err
	}
	if text := nothingJudged(res); text != "" {
		fmt.Fprintf(people, "%s; exit %d\n", text, res.Footer.Exit)
	} else if err := report.Terminal(people, o, res); err != nil {
		return err
	}
	fmt.Fprintln(people, "written:", written(c.Out, append([]string{filepath.Join(c.Out, resultFile)}, files...)))
	return nil
}

// conclude reports a run and returns its exit status.
func (c *runFlags) conclude(s streams, res *conformance.Result, fault error) error {
	if res == nil {
		return fault
	}
	laws, err := spec.Load()
	if err == nil {
		err = c.print(s, report.Options{Laws: laws, Color: s.color, Brief: !c.Verbose, Part: c.Shard != ""}, res)
	}
	if err = errors.Join(fault, err); err == nil && res.Footer.Exit != conformance.ExitHeld {
		return exit.Status(res.Footer.Exit)
	}
	return err
}

// concludeWithBaseline is conclude for a command that has --write-baseline.
func (c *runFlags) concludeWithBaseline(s streams, cfg conformance.Config, res *conformance.Result, fault error) error {
	err := c.conclude(s, res, fault)
	if _, isStatus := errors.AsType[exit.Status](err); !c.WriteBaseline || err != nil && !isStatus {
		return err
	}
	if why := res.UnfitForBaseline(); why != "" {
		return fmt.Errorf("%s is not written: %s", c.Baseline, why)
	}
	update := (*conformance.Baseline).Update
	if cfg.For > 0 {
		update = (*conformance.Baseline).UpdateDefects
	}
	known, err := baseline.UpdateFile(c.Baseline, func(b *conformance.Baseline) *conformance.Baseline { return update(b, res.Header.Target, res.Cases) })
	if err != nil {
		return err
	}
	excused := english.Plural(len(known.Entries), "case", "")
	if cfg.For > 0 {
		excused = english.Plural(len(known.Defects), "defect", "")
	}
	for _, d := range defectsOf(res) {
		fmt.Fprintf(s.err, "excused: %-4s %s\n", d.Verdict, d.Headline)
	}
	if delta := res.Footer.Baseline; delta != nil && delta.OutOfTime != nil {
		return fmt.Errorf("wrote %s: it excuses %s, and leaves out the %d that ran out of time; to complete it, run again with less load or longer deadlines",
			c.Baseline, excused, len(delta.OutOfTime))
	}
	fmt.Fprintf(s.err, "assay: wrote %s: it excuses %s from now on; exit %d\n", c.Baseline, excused, res.Footer.Exit)
	return exit.Code(res.Footer.Exit)
}
