package view

import (
	"math"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

// Bounds of the lists of one case. The runner keeps fewer; a file that holds more was not written by it.
const (
	maxListed  = 100
	maxRecords = 500
)

// isLawID reports whether s has the form of a law id, PROTOCOL-GROUP-NNN.
func isLawID(s string) bool {
	parts := strings.Split(s, "-")
	if len(parts) != 3 || len(s) > 80 || len(parts[2]) != 3 || strings.Trim(parts[2], "0123456789") != "" {
		return false
	}
	for _, p := range parts[:2] {
		if p == "" || p[0] < 'A' || p[0] > 'Z' || strings.Trim(p, "ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789") != "" {
			return false
		}
	}
	return true
}

// tidyHeader returns h with every text cleaned.
func tidyHeader(h conformance.Header) conformance.Header {
	for _, s := range []*string{
		&h.Assay, &h.Suite, &h.Title, &h.Target, &h.Name, &h.Kind, &h.Profile, &h.Software, &h.Nonce, &h.Scope,
		&h.Calibration.Laws, &h.Calibration.Binary, &h.Calibration.Platform, &h.Calibration.Reference, &h.Calibration.At,
	} {
		*s = oneline.Clean(*s, 400)
	}
	if h.Name == "" {
		h.Name = h.Target
	}
	h.Scope, h.Command = oneline.Clean(h.Scope, maxText), tidyCommand(h.Command)
	h.Behaviour = tidyCase(conformance.CaseResult{Notes: h.Behaviour}).Notes
	h.Versions = cleanAll(h.Versions, 40)
	h.Selection = cleanAll(h.Selection, 400)
	return h
}

// tidyCase returns c with every text cleaned, every list bounded and every verdict a known one.
func tidyCase(c conformance.CaseResult) conformance.CaseResult {
	c.ID = oneline.Clean(c.ID, 300)
	c.Title = oneline.Clean(c.Title, 400)
	c.Verdict = known(c.Verdict)
	c.Laws = cleanAll(c.Laws, 100)
	c.Version = oneline.Clean(c.Version, 40)
	c.Reason = oneline.Clean(c.Reason, maxText)
	c.Timing = oneline.Clean(c.Timing, 40)
	c.Replay = oneline.Clean(c.Replay, 600)
	c.Command = tidyCommand(c.Command)
	c.Millis = finite(c.Millis)
	c.Output = tidyOutput(c.Output)
	findings := make([]conformance.Finding, 0, min(len(c.Findings), maxListed))
	for _, f := range c.Findings[:min(len(c.Findings), maxListed)] {
		f.Law, f.Level, f.Verdict = oneline.Clean(f.Law, 100), oneline.Clean(f.Level, 40), known(f.Verdict)
		f.Reason, f.Expected, f.Seen = oneline.Clean(f.Reason, maxText), oneline.Clean(f.Expected, maxText), oneline.Clean(f.Seen, maxText)
		f.Checked, f.Symptom = oneline.Clean(f.Checked, 100), tidySymptom(f.Symptom)
		findings = append(findings, f)
	}
	notes := make([]conformance.Note, 0, min(len(c.Notes), maxListed))
	for _, n := range c.Notes[:min(len(c.Notes), maxListed)] {
		notes = append(notes, conformance.Note{Key: oneline.Clean(n.Key, 200), Value: oneline.Clean(n.Value, maxText)})
	}
	records, minimal := tidyRecords(c.Transcript), map[string][]conformance.Record{}
	for headline, exchange := range c.Minimal {
		minimal[oneline.Clean(headline, maxHeadline)] = tidyRecords(exchange)
	}
	c.Minimal = minimal
	programs := map[string]*conformance.Repro{}
	for headline, program := range c.Repros {
		programs[oneline.Clean(headline, maxHeadline)] = program // its script quotes every text
	}
	c.Repros = programs
	c.Feature, c.Support = tidyFeature(c.Feature), tidySupport(c.Support)
	c.Findings, c.Notes, c.Transcript = findings, notes, records
	return c
}

func tidyFeature(given *result.Feature) *result.Feature {
	if given == nil {
		return nil
	}
	f := *given
	for _, text := range []*string{&f.ID, &f.Title, &f.Spelling, &f.Source, &f.Unit, &f.Recording} {
		*text = oneline.Clean(*text, maxHeadline)
	}
	if !strings.HasPrefix(f.Source, "https://") && !strings.HasPrefix(f.Source, "http://") || strings.ContainsAny(f.Source, " <>()|\"`\\") {
		f.Source = ""
	}
	f.Uses, f.Laws = cleanAll(f.Uses, maxHeadline), cleanAll(f.Laws, 100)
	return &f
}

func tidySupport(given *result.Support) *result.Support {
	if given == nil {
		return nil
	}
	s := *given
	for _, text := range []*string{&s.Spelling, &s.Detail, &s.Answer, &s.Control} {
		*text = oneline.Clean(*text, maxHeadline)
	}
	s.Added = cleanAll(s.Added, 100)
	s.Played = s.Played.WithTexts(func(text string) string { return oneline.Clean(text, 2*maxHeadline) })
	return &s
}

// tidyCommand returns a command as it can be given, or nothing where it cannot be shown as it is.
func tidyCommand(s string) string {
	if oneline.Clean(s, maxText) != s {
		return ""
	}
	pasted, _ := shell.WithVariables(s)
	return withoutDefaultSeed(pasted)
}

// tidyOutput returns the lines of a process, cleaned. A stack trace is indented with tabs.
func tidyOutput(lines []string) (out []string) {
	for _, line := range lines[:min(len(lines), maxListed)] {
		out = append(out, oneline.Clean(strings.ReplaceAll(line, "\t", "    "), 400))
	}
	return out
}

func cleanAll(list []string, limit int) []string {
	out := make([]string, 0, min(len(list), maxListed))
	for _, s := range list[:min(len(list), maxListed)] {
		out = append(out, oneline.Clean(s, limit))
	}
	return out
}

// known maps a word that is no verdict to inconclusive: it must neither vanish from a sum nor blame.
func known(v conformance.Verdict) conformance.Verdict {
	if _, err := conformance.ParseVerdict(string(v)); err != nil {
		return conformance.Inconclusive
	}
	return v
}

func tidyRecords(list []conformance.Record) []conformance.Record {
	records := make([]conformance.Record, 0, min(len(list), maxRecords))
	for _, r := range list[:min(len(list), maxRecords)] {
		text := oneline.Clean(r.Text, maxRecord)
		r.Cut = r.Cut || len(r.Text) > maxRecord
		r.Millis, r.Conn, r.Dir, r.Text = finite(r.Millis), oneline.Clean(r.Conn, 100), oneline.Clean(r.Dir, 10), text
		records = append(records, r)
	}
	return records
}

const maxHeadline = 300

func tidySymptom(s conformance.Symptom) conformance.Symptom {
	for _, text := range []*string{(*string)(&s.Kind), &s.Subject, (*string)(&s.Consequence), &s.Headline, &s.Example, &s.Cause, &s.When, &s.Effect, &s.Occurred, &s.Crash} {
		*text = oneline.Clean(*text, maxHeadline)
	}
	s.Evidence, s.ExplainedBy = oneline.Clean(s.Evidence, maxRecord), strings.Join(cleanAll(strings.Split(s.ExplainedBy, "\n"), maxHeadline), "\n")
	return s
}

// Bounds of one text after cleaning, in bytes. A transcript entry is bounded by the runner to 2 KiB of
// bytes, which are at most 8 KiB when each is written as \xNN.
const (
	maxText   = 4 << 10
	maxRecord = oneline.Max
)

// finite keeps a figure that JSON can carry.
func finite(f float64) float64 {
	if math.IsNaN(f) || math.IsInf(f, 0) {
		return 0
	}
	return f
}
