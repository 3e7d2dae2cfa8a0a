package released

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
)

func unzip(t *testing.T, name string) []byte {
	t.Helper()
	f, err := os.Open(name)
	check(t, err)
	defer f.Close()
	z, err := gzip.NewReader(f)
	check(t, err)
	data, err := io.ReadAll(z)
	check(t, err)
	return data
}

// readResult reads a result file, and fails unless it is written back the same, so that no field was dropped.
func readResult(t *testing.T, data []byte) *conformance.Result {
	t.Helper()
	res, err := conformance.ReadResult(bytes.NewReader(data))
	check(t, err)
	var again bytes.Buffer
	w := conformance.NewWriter(&again)
	check(t, w.Header(res.Header))
	for _, c := range res.Cases {
		check(t, w.Case(c))
	}
	check(t, w.Footer(res.Footer))
	equal(t, string(data), again.String())
	return res
}

// readReplay is readResult for a replay file.
func readReplay(t *testing.T, file string) *conformance.Replay {
	t.Helper()
	r, err := conformance.ReadReplay(file)
	check(t, err)
	again, err := json.MarshalIndent(r, "", "  ")
	check(t, err)
	equal(t, string(read(t, file)), string(again)+"\n")
	return r
}

// readBaseline is readResult for a baseline.
func readBaseline(t *testing.T, file string) *conformance.Baseline {
	t.Helper()
	b, err := conformance.LoadBaseline(file)
	check(t, err)
	again := filepath.Join(t.TempDir(), filepath.Base(file))
	check(t, b.Write(again))
	equal(t, string(read(t, file)), string(read(t, again)))
	return b
}

func read(t *testing.T, file string) []byte {
	t.Helper()
	data, err := os.ReadFile(file)
	check(t, err)
	return data
}

// The result, the replay and the baseline come from one run with profile.yaml against the server of go-stomp 3.1.5.

func TestReplay(t *testing.T) {
	equal(t, conformance.Fail, readReplay(t, "testdata/replay.json").Verdict)
}

func TestResultAndBaseline(t *testing.T) {
	b, err := conformance.LoadBaseline("testdata/baseline.yaml")
	check(t, err)
	res := readResult(t, unzip(t, "testdata/result.jsonl.gz"))
	if d := b.Compare(res.Cases, time.Now(), false); d.Exit() != conformance.ExitHeld || d.Known != 1 {
		t.Errorf("%+v", d)
	}
}

func TestProfile(t *testing.T) {
	p, err := conformance.LoadProfile("testdata/profile.yaml", suites.Sections()...)
	check(t, err)
	equal(t, stomptest.Section{Login: "guest", Passcode: "guest", Host: "${host}", Queue: "/queue/{name}", Topic: "/topic/{name}"},
		conformance.SectionOf[stomptest.Section](p))
	equal(t, []any{"mine", "My broker", []string{"1.1", "1.2"}, map[string]string{"nack": "planned"}, 3 * time.Second, "baseline.yaml", "mq.test"},
		[]any{p.Name, p.Title, p.Versions, p.Unsupported, p.Timing().Reply, p.Baseline, p.TLS.ServerName})
}
