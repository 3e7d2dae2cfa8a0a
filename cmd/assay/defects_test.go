package main

import (
	"path/filepath"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec/testtier"
)

func TestFromADefectToItsFix(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const stray, notUTF8 = "Sends a line that is neither a known field nor a comment", "Sends text that is not UTF-8"
	var stream atomic.Value
	url, dir := ticking(t, func() string { return stream.Load().(string) }), t.TempDir()
	known, profile := filepath.Join(dir, "known.yaml"), writeFile(t, briefDeadlines)
	expect := func(exit int, words []string, args ...string) {
		t.Helper()
		status, text := command(t, args...)
		for _, want := range words {
			if status != exit || !strings.Contains(strings.Join(strings.Fields(text), " "), want) {
				t.Fatalf("want exit %d and %q, got %d: %s", exit, want, status, text)
			}
		}
	}
	test := func(out string, more ...string) []string {
		return append([]string{"test", "sse-server", url, "--profile", profile, "-o", filepath.Join(dir, out)}, more...)
	}
	const both = "--only=**/stream/{utf-8,no-ignored-lines}"

	stream.Store("stray\ndata: 1\n\n")
	expect(conformance.ExitHeld, []string{"excused: lax " + stray}, test("before", both, "--baseline", known, "--write-baseline")...)
	expect(conformance.ExitHeld, []string{"Decided 1 of 1"}, test("one", "--only", "known field", "--baseline", known)...)
	expect(conformance.ExitHeld, []string{"Decided 1 of 1", stray}, test("one", "--only", "known field")...)
	expect(conformance.ExitUsage, []string{"with those words"}, test("one", "--only", "no such defect")...)

	worse := writeFile(t, "entries: [{case: sse/server/stream/no-ignored-lines, verdict: fail, reason: Loses all}]")
	expect(conformance.ExitBroken, []string{"from fail (Loses all) to lax (" + stray + ")"}, test("one", both, "--baseline", worse)...)

	stream.Store("data: \xff\n\n")
	expect(conformance.ExitBroken, []string{notUTF8}, test("after", both)...)
	expect(conformance.ExitBroken, []string{"New in the later run: " + notUTF8, "Fixed in the later run: " + stray},
		"report", filepath.Join(dir, "after", resultFile), filepath.Join(dir, "before", resultFile))
}
