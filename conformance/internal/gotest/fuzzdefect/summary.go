package fuzzdefect

import (
	"cmp"
	"fmt"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/result"
)

const indent = "      "

// A summary has at most so many notes and records, each of at most so many bytes.
const (
	shownNotes   = 12
	shownRecords = 12
	shownBytes   = 200
)

func headline(f result.Finding) string { return oneline.Safe(cmp.Or(f.Headline, f.Reason)) }

// summary returns the lines that show one defect.
func summary(res result.CaseResult, f result.Finding) string {
	lines := []string{fmt.Sprintf("%s (%s) in %s: %s", f.Law, f.Level, res.ID, f.Reason)}
	for _, detail := range [][2]string{{"", f.Effect}, {"expected ", f.Expected}, {"seen     ", f.Seen}} {
		if detail[1] != "" {
			lines = append(lines, detail[0]+detail[1])
		}
	}
	exchange, isMinimal := res.Minimal[f.Headline]
	if !isMinimal {
		exchange = res.Transcript
		// The notes have the moves of the session, which a smaller exchange does not follow.
		for _, n := range res.Notes[:min(len(res.Notes), shownNotes)] {
			lines = append(lines, n.Key+": "+n.Value)
		}
		if left := len(res.Notes) - shownNotes; left > 0 {
			lines = append(lines, fmt.Sprintf("(%d notes left out)", left))
		}
	}

	lines = append(lines, excerpt(exchange, f.Evidence)...)
	if f.Kind == result.SymptomCrash {
		for _, line := range res.Output {
			lines = append(lines, "| "+strings.ReplaceAll(line, "\t", "    "))
		}
	}

	var out strings.Builder
	out.WriteString("FAIL  " + headline(f) + "\n")
	for _, line := range lines {
		out.WriteString(indent + oneline.Unprefixed(oneline.Clean(line, shownBytes)) + "\n")
	}
	return out.String()
}

// excerpt returns the records that lead up to the last one with the evidence, or else to the last one with bytes.
func excerpt(exchange []result.Record, evidence string) (lines []string) {
	exchange = slices.DeleteFunc(slices.Clone(exchange), isRoutine)
	end := len(exchange)
	for i, r := range slices.Backward(exchange) {
		if r.Dir != "-" && strings.Contains(r.Text, evidence) {
			end = min(end, i+2) // the next record may be the target's answer, or its close
			break
		}
	}
	start := max(0, end-shownRecords)
	if start > 0 {
		lines = append(lines, fmt.Sprintf("(%d earlier records left out)", start))
	}
	for _, r := range exchange[start:end] {
		lines = append(lines, r.Conn+" "+r.Dir+" "+r.Text)
	}
	return lines
}

func isRoutine(r result.Record) bool {
	return r.Dir == "-" && (r.Text == transport.EventConnected || transport.IsOrderlyEnd(r.Text))
}

// keep writes a whole result into the artifacts of t, and returns a line that says where it is.
func keep(t *testing.T, told string) string {
	if !second.KeepsArtifacts() {
		return "go test -artifacts keeps the whole transcript"
	}
	file := filepath.Join(t.ArtifactDir(), "transcript.txt")
	if err := outdir.WriteFile(file, []byte(told+"\n")); err != nil {
		return "the transcript could not be written: " + err.Error()
	}
	return "whole transcript: " + file
}
