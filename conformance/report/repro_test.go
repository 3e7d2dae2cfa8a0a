package report

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

func failingWith(id, headline string, program *conformance.Repro) conformance.CaseResult {
	return conformance.CaseResult{
		ID: id, Verdict: conformance.Fail, Laws: []string{"STOMP-SEND-004"}, Repros: map[string]*conformance.Repro{headline: program},
		Findings:   []conformance.Finding{{Law: "STOMP-SEND-004", Verdict: conformance.Fail, Symptom: conformance.Symptom{Headline: headline}}},
		Transcript: []conformance.Record{{Conn: "a", Dir: ">", Text: `SEND\nx:a\\cb\n\n` + strings.Repeat("body ", 70) + `\0`}},
	}
}

func shortestProgram() *conformance.Repro {
	return &conformance.Repro{
		Protocol: repro.STOMP, Scheme: "tcp", Steps: []repro.Step{{Conn: "a", Do: repro.Open}}, Expect: repro.Expectation{Conn: "a", Closes: true},
	}
}

func resultWith(cases ...conformance.CaseResult) *conformance.Result {
	return &conformance.Result{Header: conformance.Header{Suite: "stomp", Target: "tcp://127.0.0.1:1", Software: "Broker/2"}, Cases: cases}
}

func TestADefectHasItsScriptOrAReason(t *testing.T) {
	program := shortestProgram()
	res := resultWith(
		failingWith("a", "Loses a message", nil), failingWith("b", "Loses a message", program), failingWith("c", "Loses the message", program),
		failingWith("d", "../../Escapes", program), failingWith("e", "Beats late", &conformance.Repro{None: "it is timing"}), failingWith("f", "Other", nil),
	)
	dir := t.TempDir()
	if _, err := WriteFiles(dir, []string{"html"}, Options{}, res); err != nil {
		t.Fatal(err)
	}
	want := map[string]string{
		"Loses a message": "repro/loses-message.py", "Loses the message": "repro/loses-message_2.py", "../../Escapes": "repro/escapes.py",
		"Beats late": "it is timing", "Other": errNoProgram.Error(),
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
		if err != nil || !strings.Contains(string(script), d.Headline) || !strings.Contains(bugReport(m.Targets[0], d), string(script)) {
			t.Errorf("%s: the file or the bug report lacks the script: %v", d.Headline, err)
		}
	}
}

func TestAMatrixNamesOnlyScriptsThatAreWritten(t *testing.T) {
	program := shortestProgram()
	one, other := resultWith(failingWith("a", "Loses a message", program)), resultWith()
	other.Header.Target = "tcp://127.0.0.1:2"
	for dir, want := range map[string]bool{"": false, "out": true} {
		var text strings.Builder
		if err := Markdown(&text, Options{Dir: dir}, one, other); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(text.String(), "loses-message.py"); got != want {
			t.Errorf("with the folder %q, a script is named: %v, want %v", dir, got, want)
		}
	}
}

func TestWireTextIsShownAsItIs(t *testing.T) {
	for escaped, want := range map[string]string{
		`x:a\\cb\\r`: `x:a\cb\r`, `a\rb\0`: "a^Mb^@", `\xc3\xa9\xff`: "é<ff>", `\x1b[2J\xe2\x80\xae`: "^[[2J<e2><80><ae>", `a … \\`: `a … \`,
	} {
		if got := wireText(escaped); got != want {
			t.Errorf("%s: %q, want %q", escaped, got, want)
		}
	}
}

func TestACommentFitsAndNamesTheProduct(t *testing.T) {
	res := resultWith()
	for i := range 300 {
		res.Cases = append(res.Cases, failingWith(fmt.Sprint("case-", i), fmt.Sprint("Fault ", i), nil))
	}
	var b strings.Builder
	if err := Comment(&b, Options{}, res); err != nil {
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
	program := shortestProgram()
	program.Names = []repro.Name{{Token: "LOGIN", Text: "login", Variable: "STOMP_LOGIN"}}
	var out strings.Builder
	if err := Terminal(&out, Options{Brief: true, Dir: "out"}, resultWith(failingWith("a", "Loses a message", program))); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(out.String(), "set STOMP_LOGIN") {
		t.Error(out.String())
	}
}

func TestTheMarkIsOnTheFrameThatLacksAHeader(t *testing.T) {
	program := shortestProgram()
	program.Expect = repro.Expectation{Conn: "a", Match: repro.Matching("MESSAGE", "\x00")}
	program.Expect.Match.Lacks = repro.TextOf("\ncontent-length:")
	c := failingWith("a", "Sends no length", program)
	c.Findings[0].Evidence = "MESSAGE"
	c.Minimal = map[string][]conformance.Record{"Sends no length": {
		{Conn: "a", Dir: "<", Text: `MESSAGE\n\na\0`},
		{Conn: "a", Dir: "<", Text: `MESSAGE\ncontent-length:1\n\nb\0`},
	}}
	m := Join(nil, resultWith(c))
	if steps := m.Defects(m.Targets[0])[0].Exchange; steps[0].Mark == "" || steps[1].Mark != "" {
		t.Errorf("%+v", steps)
	}
}
