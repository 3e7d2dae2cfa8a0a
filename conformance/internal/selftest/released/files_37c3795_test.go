package released

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

// second has the files of 37c3795. stress.jsonl comes from the reference, and the others from the server of go-stomp 3.1.5: assay init
// wrote profile.yaml, assay test the baseline and its result, and assay fuzz the rest.
const second = "testdata/37c3795/"

func initProfile(t *testing.T) conformance.Profile {
	t.Helper()
	t.Setenv("ASSAY_PASSCODE", "guest")
	p, err := conformance.LoadProfile(second+"profile.yaml", suites.Sections()...)
	check(t, err)
	return p
}

func TestProfileOfInit(t *testing.T) {
	p := initProfile(t)
	check(t, stomptest.Server().Understands(p))
	s := conformance.SectionOf[stomptest.Section](p)
	equal(t, []any{"stompd", []string{"1.1", "1.2"}, 0, "127.0.0.1", "guest", "guest", "/queue/a", "/topic/a"},
		[]any{p.Name, p.Versions, len(p.Unsupported), s.Host, s.Login, s.Passcode, s.QueueName("a"), s.TopicName("a")})
}

func TestBaselineWithChecks(t *testing.T) {
	cases := readResult(t, unzip(t, second+"result.jsonl.gz")).Cases
	const other = "other"
	for name, c := range map[string]struct {
		change func(*conformance.BaselineEntry)
		known  int
	}{
		"as written":     {func(*conformance.BaselineEntry) {}, 1},
		"by checks":      {func(e *conformance.BaselineEntry) { e.Fingerprint = other }, 1},
		"by fingerprint": {func(e *conformance.BaselineEntry) { e.Checks = other }, 1},
		"by neither":     {func(e *conformance.BaselineEntry) { e.Fingerprint, e.Checks = other, other }, 0},
	} {
		b, err := conformance.LoadBaseline(second + "baseline.yaml")
		check(t, err)
		c.change(&b.Entries[0])
		if d := b.Compare(cases, time.Now(), false); d.Known != c.known || (d.Exit() == conformance.ExitHeld) != (c.known == 1) {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

func TestFuzzAndStressResultsRender(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	for file, want := range map[string]string{"fuzz/result.jsonl": "the NACK of an unsettled message is accepted", "stress.jsonl": "279400 confirmed"} {
		res := readResult(t, read(t, second+file))
		for _, format := range report.Formats() {
			var out bytes.Buffer
			check(t, format.Write(&out, report.Options{Laws: laws, Brief: true}, res))
			forPeople := slices.Contains([]string{"terminal", "md", "html"}, format.Name)
			if out.Len() == 0 || forPeople && !bytes.Contains(out.Bytes(), []byte(want)) {
				t.Errorf("%s as %s lacks %q:\n%.2000s", file, format.Name, want, &out)
			}
		}
	}
}

func TestManifestClearsOnlyItsFiles(t *testing.T) {
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS(second+"fuzz")))
	const edited = "replays/stomp_server_fuzz_handshakes_round-2.json"
	for _, name := range []string{edited, "replays/mine.json"} {
		check(t, os.WriteFile(filepath.Join(dir, name), []byte("mine"), 0o644))
	}
	check(t, report.Clear(dir))
	left, err := fs.Glob(os.DirFS(dir), "re*")
	check(t, err)
	replays, err := fs.Glob(os.DirFS(dir), "replays/*")
	check(t, err)
	equal(t, []string{"replays", "result.jsonl", "replays/mine.json", edited}, append(left, replays...))
}
