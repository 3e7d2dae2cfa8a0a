package report_test

import (
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/spec/testtier"
)

func render(t *testing.T, format string, res *conformance.Result) string {
	t.Helper()
	var b strings.Builder
	f, err := report.FormatByName(format)
	if err == nil {
		err = f.Write(&b, report.Options{}, res)
	}
	if err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func oneCase(v conformance.Verdict, f conformance.Footer) *conformance.Result {
	return &conformance.Result{Cases: []conformance.CaseResult{{ID: "a", Verdict: v, Laws: []string{"STOMP-ACK-001"}}}, Footer: f}
}

// redSigns match what makes each format for machines red.
var redSigns = map[string]string{"junit": `<failure|<error`, "sarif": `"level": "error"`, "badge": `"(red|orange|lightgrey)"`, "json": `"exit": [123]`}

func TestFormatsAgreeWithTheExitStatus(t *testing.T) {
	type delta = conformance.BaselineDelta
	a := []string{"a"}
	for name, res := range map[string]*conformance.Result{
		"new lax":         oneCase(conformance.Lax, conformance.Footer{Exit: 1, Baseline: &delta{New: a}}),
		"expired":         oneCase(conformance.Lax, conformance.Footer{Exit: 3, Baseline: &delta{Expired: a}}),
		"fixed":           oneCase(conformance.Pass, conformance.Footer{Exit: 3, Baseline: &delta{Fixed: a}}),
		"case is gone":    oneCase(conformance.Pass, conformance.Footer{Exit: 3, Baseline: &delta{Fixed: []string{"b"}}}),
		"interrupted":     oneCase(conformance.Pass, conformance.Footer{Exit: 2, Stopped: "interrupted"}),
		"nothing decided": oneCase(conformance.Unsupported, conformance.Footer{Exit: 2}),
		"known fail":      oneCase(conformance.Fail, conformance.Footer{Baseline: &delta{Known: 1}}),
		"lax":             oneCase(conformance.Lax, conformance.Footer{}),
	} {
		for format, red := range redSigns {
			if regexp.MustCompile(red).MatchString(render(t, format, res)) != (res.Footer.Exit != 0) {
				t.Errorf("%s: %s disagrees with exit %d", name, format, res.Footer.Exit)
			}
		}
	}
}

func TestAlertsSurviveAnUpgrade(t *testing.T) {
	identity := func(version string) []string {
		res := oneCase(conformance.Fail, conformance.Footer{Exit: 1})
		res.Header = conformance.Header{Suite: "stomp", Name: "Broker " + version, Software: "Broker/" + version, Target: "tcp://h:" + version}
		res.Cases[0].Reason = version
		return regexp.MustCompile(`"assay/.*|"primaryLocationLineHash.*`).FindAllString(render(t, "sarif", res), -1)
	}
	if before, after := identity("3"), identity("4"); len(before) != 2 || !slices.Equal(before, after) {
		t.Errorf("%q, then %q", before, after)
	}
}

// An upload closes each alert of its category that it lacks.
func TestRunsThatTestDifferentThingsHaveDifferentCategories(t *testing.T) {
	run := func(selection ...string) *conformance.Result {
		res := oneCase(conformance.Pass, conformance.Footer{})
		res.Header = conformance.Header{Suite: "stomp", Software: "Broker/3", Target: "ws://h:1", Selection: selection}
		return res
	}
	category := func(results ...*conformance.Result) string {
		return regexp.MustCompile(`"(assay/.*)"`).FindStringSubmatch(write(t, "sarif", results...))[1]
	}
	fuzz, fuzzShard, watch, stress, endpoint := run(), run("--shard 1/2"), run(), run(), run()
	fuzz.Footer.Search, fuzzShard.Footer.Search, watch.Header.Watched = &conformance.Search{}, &conformance.Search{}, true
	stress.Cases[0].ID, endpoint.Header.Target = "stomp/server/stress/every-message", "ws://h:1/other"
	seen := map[string]bool{}
	for _, results := range [][]*conformance.Result{
		{run()},
		{fuzz},
		{fuzzShard},
		{watch},
		{stress},
		{endpoint},
		{run(), fuzz},
		{run("--shard 1/2")},
		{run("--shard 2/2")},
		{run("--shard 1/3")},
		{run("--shard 1/3"), run("--shard 2/3")},
		{run("--only ack/*")},
		{run("--skip ack/*")},
		{run("--version 1.1")},
		{run("--version 1.2")},
	} {
		c := category(results...)
		if seen[c] {
			t.Errorf("%s is the category of two different runs", c)
		}
		seen[c] = true
	}
	for want, got := range map[string]string{
		"assay/stomp/Broker/ws/":                     category(run("--shard 2/2"), run("--shard 1/2")),
		"assay/stomp/Broker/ws/fuzz-shard-1-of-2/":   category(fuzzShard),
		category(run(), fuzz):                        category(fuzz, run(), run("--shard 1/2")),
		category(run("--only a", "--only b")):        category(run("--only b", "--only a")),
		"assay/stomp/Broker/ws/test-cases-85827afc/": category(run("--version 1.2")),
	} {
		if got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

// drawRun returns a result whose exit status follows from its cases, as that of a run does.
func drawRun(r *rand.Rand) *conformance.Result {
	drawCase := func(id string) conformance.CaseResult {
		c := conformance.CaseResult{ID: id, Verdict: conformance.Pass, Laws: []string{"STOMP-ACK-001"}, Reason: "why"}
		if r.IntN(2) == 0 {
			c.Verdict = conformance.Verdicts()[r.IntN(len(conformance.Verdicts()))]
		}
		c.OutOfTime = c.Verdict == conformance.Inconclusive && r.IntN(2) == 0
		if c.Verdict == conformance.Fail || c.Verdict == conformance.Lax {
			c.Findings = []conformance.Finding{{Law: c.Laws[0], Verdict: c.Verdict, Symptom: conformance.Symptom{Headline: "Loses " + id}}}
		}
		return c
	}
	res := oneCase(conformance.Pass, conformance.Footer{Counts: conformance.Counts{}})
	res.Cases = append(res.Cases, drawCase("b"), drawCase("c"))
	for _, c := range res.Cases {
		res.Footer.Counts[c.Verdict]++
	}
	res.Footer.Exit = res.Footer.Counts.Exit()
	if r.IntN(3) > 0 {
		earlier := append(slices.Clone(res.Cases[:2]), drawCase("c"))
		res.Footer.Baseline = new(conformance.Baseline).Update("", earlier).Compare(res.Cases, time.Time{}, false)
		res.Footer.Exit = res.Footer.Baseline.Exit()
	}
	if r.IntN(8) == 0 {
		res.Footer.Stopped, res.Footer.Exit = "interrupted", conformance.ExitInconclusive
	}
	return res
}

func TestTheFirstWordsAgreeWithTheExitStatus(t *testing.T) {
	testtier.Slow(t)
	words := map[int]string{
		conformance.ExitHeld:         `No defects|Nothing new|\d defects? \(\d lax\)\.`,
		conformance.ExitBroken:       `Differs from the baseline: \d|\d defects? \(\d fail[^)]*\)\.`,
		conformance.ExitInconclusive: `Inconclusive: \w`,
		conformance.ExitBaseline:     `The baseline is stale: \d`,
	}
	const behindTheTitle = `\A.*\n+`
	r, seen := rand.New(rand.NewPCG(1, 0)), map[int]int{}
	for range 200 {
		res := drawRun(r)
		exit := res.Footer.Exit
		seen[exit]++
		var brief strings.Builder
		if err := report.Terminal(&brief, report.Options{Brief: true}, res); err != nil {
			t.Fatal(err)
		}
		opens := func(format, text, where string) {
			if !regexp.MustCompile(where + "(" + words[exit] + ")").MatchString(strings.ReplaceAll(text, `\`, "")) {
				t.Fatalf("%s of exit %d:\n%.400s", format, exit, text)
			}
		}
		opens("brief", brief.String(), behindTheTitle)
		for _, format := range report.Formats() {
			text := render(t, format.Name, res)
			red, hasColours := redSigns[format.Name]
			switch {
			case hasColours:
				if regexp.MustCompile(red).MatchString(text) != (exit != 0) {
					t.Fatalf("%s of exit %d:\n%s", format.Name, exit, text)
				}
			case format.Name == "html":
				opens("html", text, `<p class="stats"><b>`)
			default:
				opens(format.Name, text, behindTheTitle)
			}
		}
	}
	if len(seen) != len(words) {
		t.Errorf("drawn: %v", seen)
	}
}
