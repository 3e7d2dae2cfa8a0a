package report

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/markdown"
	"github.com/assay/assay/conformance/internal/report/sample"
	"github.com/assay/assay/conformance/internal/report/view"
)

func TestADefectHasItsScriptOrAReason(t *testing.T) {
	program := sample.ShortestProgram()
	res := sample.ResultWith(
		sample.FailingWith("a", "Loses a message", nil), sample.FailingWith("b", "Loses a message", program), sample.FailingWith("c", "Loses the message", program),
		sample.FailingWith("d", "../../Escapes", program), sample.FailingWith("e", "Beats late", &conformance.Repro{None: "it is timing"}), sample.FailingWith("f", "Other", nil),
	)
	dir := t.TempDir()
	if _, err := WriteFiles(dir, []string{"html"}, Options{}, res); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		"Loses a message": "repro/loses-message.py", "Loses the message": "repro/loses-message_2.py", "../../Escapes": "repro/escapes.py",
		"Beats late": "it is timing", "Other": "this kind of finding has none",
	}
	m := Join(nil, res)
	for _, d := range m.Defects(m.Targets[0]) {
		if got := d.Repro + d.NoRepro; got != want[d.Headline] {
			t.Errorf("%s: %q, want %q", d.Headline, got, want[d.Headline])
		}
		if d.Repro == "" {
			continue
		}
		script, err := os.ReadFile(filepath.Join(dir, d.Repro))
		if err != nil || !strings.Contains(string(script), d.Headline) || !strings.Contains(markdown.BugReport(m.Targets[0], d), string(script)) {
			t.Errorf("%s: the file or the bug report lacks the script: %v", d.Headline, err)
		}
	}
}

func TestAMatrixNamesOnlyScriptsThatAreWritten(t *testing.T) {
	program := sample.ShortestProgram()
	one, other := sample.ResultWith(sample.FailingWith("a", "Loses a message", program)), sample.ResultWith()
	other.Header.Target = "tcp://127.0.0.1:2"
	for dir, want := range map[string]bool{"": false, "out": true} {
		var text strings.Builder
		if err := markdown.Write(&text, view.Options{Dir: dir}.JoinLaws(one, other)); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(text.String(), "loses-message.py"); got != want {
			t.Errorf("with the folder %q, a script is named: %v, want %v", dir, got, want)
		}
	}
}

func TestACommentFitsAndNamesTheProduct(t *testing.T) {
	res := sample.ResultWith()
	for i := range 300 {
		res.Cases = append(res.Cases, sample.FailingWith(fmt.Sprint("case-", i), fmt.Sprint("Fault ", i), nil))
	}
	var b strings.Builder
	if err := markdown.WriteComment(&b, view.Options{}.JoinLaws(res)); err != nil {
		t.Fatal(err)
	}
	for _, want := range []string{"### stomp: Broker/2\n", "Fault 299", `x:a\cb`, "Not everything fits"} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("the comment lacks %q", want)
		}
	}
	if b.Len() > 60_000 {
		t.Errorf("%d bytes", b.Len())
	}
}

func TestTheTerminalNamesTheVariablesOfAScript(t *testing.T) {
	program := sample.ShortestProgram()
	program.Names = []repro.Name{{Token: "LOGIN", Text: "login", Variable: "STOMP_LOGIN"}}
	var out strings.Builder
	if err := Terminal(&out, Options{Brief: true, Dir: "out"}, sample.ResultWith(sample.FailingWith("a", "Loses a message", program))); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), "set STOMP_LOGIN") {
		t.Error(out.String())
	}
}
