package parsertest

import (
	"bytes"
	"regexp"
	"runtime/debug"
	"strings"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/selftest/rerun"
	"github.com/assay/assay/spec/testtier"
)

func recurse(depth int) int { return recurse(depth+1) + 1 } //lint:ignore SA5007 it overflows on purpose

var loneCR = regexp.MustCompile("\r([^\n]|$)")

// withBugs returns the model with the bugs that a setup names.
func withBugs(setup string) func(*testing.T, []byte) []Event {
	has := func(bug string) bool { return strings.Contains(setup, bug) }
	return func(t *testing.T, body []byte) []Event {
		switch {
		case has("mute"):
			return nil
		case has("skips") && len(body) < 8:
			t.Skip("a reason that nobody needs")
		case has("panic") && bytes.Contains(body, []byte("retry")):
			panic("on purpose")
		case has("overflow") && bytes.Contains(body, []byte("retry")):
			debug.SetMaxStack(1 << 20)
			t.Log(recurse(0))
		}
		if has("cr") {
			body = loneCR.ReplaceAll(body, []byte("x$1"))
		}
		if has("mark") && bytes.HasPrefix(body, []byte("\ufeff")) {
			body = append([]byte("\n"), body...)
		}
		events := whole(t, body)
		for i := range events {
			if has("trim") || has("late") && seedrun.IsWorker() {
				events[i].Data = strings.Trim(events[i].Data, " ")
			}
		}
		return events
	}
}

func FuzzBugs(f *testing.F) { Fuzz(f, Options{}, withBugs(rerun.Setup(f))) }

func FuzzBugsInADiff(f *testing.F) {
	FuzzDiff(f, Diff{A: Parser{Name: "old", Parse: streaming(whole)}, B: Parser{Name: "new", Parse: streaming(withBugs(rerun.Setup(f)))}})
}

const (
	seeds     = "-test.run=^FuzzBugs$"
	trims     = "Misreads a stream with white space around a value"
	knowsNoCR = "Misreads a stream with a lone CR as line ending"
	panics    = "Crashes with a panic in parsertest."
)

var fuzzing = []string{"-test.run=^$", "-test.fuzz=^FuzzBugs$", "-test.fuzztime=500x", "-test.parallel=2"}

func TestEachDefectIsPrintedOnce(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	out := p.Run("cr trim panic skips", seeds).Fails(trims, knowsNoCR, panics, `"data: a\r\r"`, "on purpose", "ASSAY_WRITE_BASELINE=1")
	out.Has(3, "FAIL  ").Has(0, "nobody needs")
	if len(out.Text) > 2500 {
		t.Errorf("it prints %d bytes:\n%s", len(out.Text), out.Text)
	}
	first := regexp.MustCompile(`(?s)(FAIL  [^\n]*).*?go test -run '(.*?)'`).FindStringSubmatch(out.Text)
	p.Run("cr trim panic skips", "-test.run="+first[2]).Fails(first[1])
}

// Both bugs make an event stay away, as one about blank lines would.
func TestADefectBreaksTheLawAboutWhatItNeeds(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Run("cr mark", "-test.run=^FuzzBugs(InADiff)?$").Fails(knowsNoCR).Has(2, "(SSE-WHATWG-002)").Has(2, "(SSE-WHATWG-003)").Has(0, "SSE-WHATWG-009")
}

func TestABaselineExcusesOnlyItsDefects(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Write("cr panic", seeds).Passes(knowsNoCR, panics)
	p.Run("cr panic", seeds, "-test.v").Passes("known: "+knowsNoCR, "known: "+panics)
	p.Run("cr panic", fuzzing...).Passes()
	p.Run("cr panic trim", seeds).Fails(trims).Has(1, "FAIL  ")

	// Only the fuzzer's workers meet this one.
	p.Run("cr panic late", fuzzing...).Fails(trims)
	p.Write("cr panic late", fuzzing...).Passes("added: "+trims).Has(1, "added: ")
	p.Run("cr panic late", fuzzing...).Passes()
}

func TestADiffHasABaseline(t *testing.T) {
	testtier.Slow(t)
	const diff = "-test.run=^FuzzBugsInADiff$"
	p := rerun.NewPackage(t)
	p.Run("trim", diff).Fails("new misreads a stream with white space around a value", "The model agrees with old")
	p.Write("trim", diff).Passes()
	p.Run("trim cr", diff).Fails("new misreads a stream with a lone CR").Has(0, "FAIL  new misreads a stream with white space")
}

func TestABaselineExcusesNoParserThatReadsNothing(t *testing.T) {
	testtier.Slow(t)
	p := rerun.NewPackage(t)
	p.Write("mute", seeds).Fails("nothing was compared")
	p.Run("mute", seeds).Fails("nothing was compared")
}

func TestAFatalErrorNamesItsSeed(t *testing.T) {
	rerun.NewPackage(t).Run("overflow", seeds).Fails("fatal error: stack overflow", "FuzzBugs/seed#")
}
