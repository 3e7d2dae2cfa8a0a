package resp

import (
	"cmp"
	"flag"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
)

var (
	target = flag.String("target", "", "a server to test, such as tcp://127.0.0.1:6379; default: the small one")
	out    = flag.String("out", "", "folder for the report on the mutant")
)

func suite(t *testing.T) *conformance.Suite {
	s, err := Suite()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestServer(t *testing.T) {
	suitetest.Run(t, suite(t), conformance.Config{Target: suitetest.Target(t, cmp.Or(*target, serve(t, false)))})
}

func TestMutant(t *testing.T) {
	cfg := conformance.Config{Target: suitetest.Target(t, serve(t, true)), Out: cmp.Or(*out, t.TempDir())}
	res, err := conformance.Run(t.Context(), suite(t), cfg)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := report.WriteFiles(cfg.Out, []string{"html", "junit"}, report.Options{}, res); err != nil {
		t.Fatal(err)
	}
	page, _ := os.ReadFile(filepath.Join(cfg.Out, "result.html"))
	if res.Footer.Counts[conformance.Fail] != 1 || !strings.Contains(string(page), "Bulk strings hold any bytes") {
		t.Errorf("want one fail, and its law in the report: %v", res.Footer.Counts)
	}

	replay, err := conformance.ReadReplay(filepath.Join(cfg.Out, "replays", "resp_server_any-bytes.json"))
	if err != nil {
		t.Fatal(err)
	}
	again, err := conformance.Run(t.Context(), suite(t), replay.Configure(conformance.Config{Target: cfg.Target}))
	if err != nil || again.Footer.Exit != conformance.ExitBroken {
		t.Errorf("the replay does not show the fault: %v", err)
	}
}
