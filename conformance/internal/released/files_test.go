package released

import (
	"bytes"
	"compress/gzip"
	"encoding/json"
	"io"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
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

// The result, the replay and the baseline come from one run with profile.yaml against the server of go-stomp 3.1.5.
func result(t *testing.T) (*conformance.Result, []byte) {
	t.Helper()
	data := unzip(t, "testdata/result.jsonl.gz")
	res, err := conformance.ReadResult(bytes.NewReader(data))
	check(t, err)
	return res, data
}

func TestResult(t *testing.T) {
	res, data := result(t)
	var again bytes.Buffer
	w := conformance.NewWriter(&again)
	check(t, w.Header(res.Header))
	for _, c := range res.Cases {
		check(t, w.Case(c))
	}
	check(t, w.Footer(res.Footer))
	equal(t, string(data), again.String())
}

func TestReplay(t *testing.T) {
	r, err := conformance.ReadReplay("testdata/replay.json")
	check(t, err)
	data, err := os.ReadFile("testdata/replay.json")
	check(t, err)
	again, err := json.MarshalIndent(r, "", "  ")
	check(t, err)
	equal(t, string(data), string(again)+"\n")
}

func TestBaseline(t *testing.T) {
	b, err := conformance.LoadBaseline("testdata/baseline.yaml")
	check(t, err)
	res, _ := result(t)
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

// ids.txt.gz has a line for each case of each suite, and for each law.
func TestIDs(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	cases := map[string]bool{}
	for _, s := range suites.All() {
		for _, in := range conformance.Instances(s.Cases) {
			cases[in.ID()] = true
		}
	}
	for id := range strings.FieldsSeq(string(unzip(t, "testdata/ids.txt.gz"))) {
		if _, law := laws.Law(id); !law && !cases[id] {
			t.Errorf("%s was released and is gone", id)
		}
	}
}
