package client

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// faultyScript is a parser of data lines and LF on the kit for JavaScript. Its second argument names a fault.
const faultyScript = `
const { serveParser } = await import(process.argv[2]);
const fault = process.argv[3];
await serveParser({
  software: 'faulty', copies: fault !== 'owns its chunks', options: { 'event-type': 'none', 'event-id': 'none' },
  parse(body, emit, reusable) {
    const shared = {};
    let pending = [];
    async function feed(chunks) {
      for await (const chunk of chunks) {
        const bytes = Buffer.concat([...pending, chunk]), end = bytes.lastIndexOf('\n\n');
        const keeps = fault === 'keeps a chunk' || fault === 'owns its chunks';
        pending = end < 0 && keeps ? [...pending, chunk] : [bytes.subarray(end < 0 ? 0 : end + 2)];
        for (const [, data] of bytes.toString('utf8', 0, end + 1).matchAll(/^data: (.*)/gm)) {
          const e = Object.assign(fault === 'reuses its event' ? shared : {}, { data });
          emit(() => e);
        }
      }
    }
    reusable((next) => {
      if (fault !== 'resets nothing') pending = [];
      return feed(next);
    });
    return feed(body);
  },
});
`

func TestTheHabitsOfTheKitForParsers(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	if _, err := exec.LookPath("node"); err != nil {
		t.Skip("needs node")
	}
	kit, _ := filepath.Abs("../../../adapters/parser.mjs")
	script := filepath.Join(t.TempDir(), "adapter.mjs")
	if err := os.WriteFile(script, []byte(faultyScript), 0o600); err != nil {
		t.Fatal(err)
	}
	const overwrite, keep, reset = `"do":"overwrite","cut":true`, `"do":"keep","behind":2`, `"do":"reopen","leftover":"data: left"`
	for _, c := range []struct {
		fault, input string
		want         conformance.Verdict
	}{
		{"none", overwrite, conformance.Pass},
		{"keeps a chunk", overwrite, conformance.Fail},
		{"owns its chunks", overwrite, conformance.Unsupported},
		{"none", keep, conformance.Pass},
		{"reuses its event", keep, conformance.Lax},
		{"none", reset, conformance.Pass},
		{"resets nothing", reset, conformance.Lax},
	} {
		target, err := conformance.ParseTarget(strings.Join([]string{"exec:node", conformance.Quote(script), conformance.Quote(kit), conformance.Quote(c.fault)}, " "))
		if err != nil {
			t.Fatal(err)
		}
		cfg := conformance.Config{Target: target, Steps: []byte("[{" + c.input + "}]")}
		if got := suitetest.One(t, Suite().Campaign(), cfg, "sse/client/fuzz/applications"); got.Verdict != c.want {
			t.Errorf("%s with %s, want %s: %s", c.fault, c.input, c.want, suitetest.Told(got))
		}
	}
}
