package client

import (
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// fragileParser knows only data fields and LF. It runs its argument for each line.
const fragileParser = `
import os, sys
sys.dont_write_bytecode = True
sys.path.insert(0, sys.argv[1])
from parser_adapter import serve_parser

def parse(body):
    rest = b""
    for chunk in body:
        *lines, rest = (rest + chunk).split(b"\n")
        for line in lines:
            exec(sys.argv[2])
            if line.startswith(b"data: "):
                yield None, line[6:].decode(), None

serve_parser("fragile", parse)
`

func TestAParserThatDiesOfAStream(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	adapters, _ := filepath.Abs("../../../adapters/sse-python")
	for name, c := range map[string]struct{ code, headline, exception string }{
		"exits":  {`0 in line and (print("panic: NUL", file=sys.stderr, flush=True), os._exit(2))`, "Crashes when a value contains a NUL", "panic: NUL"},
		"raises": {`0 in line and 1 // 0`, "Stops delivering events when a value contains a NUL", "ZeroDivisionError"},
		// No feature explains this, so it may be the adapter's fault.
		"exits by chance": {code: `line == b"data: \0" and os._exit(2)`},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			target, err := conformance.ParseTarget("exec:python3 -c '" + fragileParser + "' '" + adapters + "' '" + c.code + "'")
			if err != nil {
				t.Fatal(err)
			}
			got := suitetest.One(t, Suite(), conformance.Config{Target: target}, "sse/client/field/nul-in-data")
			if c.headline == "" {
				if got.Verdict != conformance.Inconclusive {
					t.Error(suitetest.Told(got))
				}
				return
			}
			if got.Verdict != conformance.Fail || got.Findings[0].Headline != c.headline || !strings.HasPrefix(got.Findings[0].Exception, c.exception) {
				t.Errorf("%s\n%+v", suitetest.Told(got), got.Findings)
			}
		})
	}
}
