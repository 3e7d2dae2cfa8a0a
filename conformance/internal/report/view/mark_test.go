package view

import (
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/sample"
)

func TestTheMarkIsOnTheFrameThatLacksAHeader(t *testing.T) {
	program := sample.ShortestProgram()
	program.Expect = repro.Expectation{Conn: "a", Match: repro.Matching("MESSAGE", "\x00")}
	program.Expect.Match.Lacks = repro.TextOf("\ncontent-length:")
	c := sample.FailingWith("a", "Sends no length", program)
	c.Findings[0].Evidence = "MESSAGE"
	c.Minimal = map[string][]conformance.Record{"Sends no length": {
		{Conn: "a", Dir: "<", Text: `MESSAGE\n\na\0`},
		{Conn: "a", Dir: "<", Text: `MESSAGE\ncontent-length:1\n\nb\0`},
	}}
	m := Options{}.Join(sample.ResultWith(c))
	if steps := m.Defects(m.Targets[0])[0].Exchange; steps[0].Mark == "" || steps[1].Mark != "" {
		t.Errorf("%+v", steps)
	}
}
