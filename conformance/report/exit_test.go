package report_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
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
		for format, red := range map[string]string{"junit": `<failure|<error`, "sarif": `"level": "error"`, "badge": `"(red|orange|lightgrey)"`} {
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
