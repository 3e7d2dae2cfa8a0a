package view

import (
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/report/sample"
	"github.com/assay/assay/spec"
)

func onlyDefect(t *testing.T, cases ...conformance.CaseResult) Defect {
	t.Helper()
	laws, err := spec.Load()
	if err != nil {
		t.Fatal(err)
	}
	m := Options{Laws: laws}.Join(sample.ResultWith(cases...))
	defects := m.Defects(m.Targets[0])
	if len(defects) != 1 {
		t.Fatalf("%+v", defects)
	}
	return defects[0]
}

// showing returns a case whose finding has the case's id in each of its texts.
func showing(id, headline, law string, program *conformance.Repro) conformance.CaseResult {
	c := sample.FailingWith(id, headline, program)
	f := &c.Findings[0]
	c.Laws, c.Transcript[0].Text = []string{law}, id
	f.Law, f.Reason, f.Expected, f.Seen, f.Example = law, id, id, id, id
	return c
}

func TestAllPartsOfADefectAreOfOneFinding(t *testing.T) {
	plain, scripted := showing("a", "Loses", "STOMP-SEND-004", nil), showing("b", "Refuses", "STOMP-ERROR-014", sample.ShortestProgram())
	plain.Findings[0].Cause, scripted.Findings[0].Cause = "one bug", "one bug"

	lax, explained := showing("a", "Accepts", "STOMP-HDR-001", sample.ShortestProgram()), showing("b", "Refuses", "STOMP-ERROR-014", sample.ShortestProgram())
	lax.Verdict, lax.Findings[0].Verdict, explained.Findings[0].ExplainedBy = conformance.Lax, conformance.Lax, "Accepts"

	for name, d := range map[string]Defect{"only one has a script": onlyDefect(t, plain, scripted), "a lax explains a fail": onlyDefect(t, lax, explained)} {
		got := strings.Join([]string{d.Headline, d.Law, d.Rule, d.Expected, d.Seen, d.Exchange[0].Text, d.Repro}, ", ")
		if want := "Refuses: b, STOMP-ERROR-014, b, b, b, b, repro/refuses.py"; got != want {
			t.Errorf("%s: %s, want %s", name, got, want)
		}
	}
}

func TestAScriptFromACaseAboutSomethingElseDoesNotBringItsRule(t *testing.T) {
	const trims, usual = "Trims whitespace", "STOMP-HDR-007"
	d := onlyDefect(t, showing("a", trims, usual, nil), showing("b", trims, usual, nil), showing("utf-8", trims, "STOMP-FRAME-014", sample.ShortestProgram()))
	if d.Law != usual || d.Rule == "utf-8" || d.Seen != "utf-8" || d.Headline != trims+": utf-8" || !strings.Contains(d.Python, usual) {
		t.Errorf("%+v", d)
	}
}
