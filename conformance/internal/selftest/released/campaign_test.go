package released

import (
	"encoding/json"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

var fuzzReplays = []string{
	second + "property-replay.json",
	second + "fuzz/replays/stomp_server_fuzz_acks_round-2_1.2.json",
	second + "fuzz/replays/stomp_server_fuzz_handshakes_round-2.json",
	fifth + "sessions-replay.json",
}

func replay(t *testing.T, r *conformance.Replay, cfg conformance.Config) conformance.CaseResult {
	t.Helper()
	cfg.Seed, cfg.Steps = r.Seed, r.Steps
	return suitetest.One(t, stomptest.Server().ForReplay(r.Case), cfg, r.Case)
}

// sent returns the command of each frame that was sent, with the headers that the steps choose.
func sent(wire []conformance.Record) (frames []string) {
	for _, r := range wire {
		if r.Dir != ">" {
			continue
		}
		lines := strings.Split(r.Text, `\n`)
		frames = append(frames, lines[0])
		for _, line := range lines {
			if strings.HasPrefix(line, "ack:") || strings.HasPrefix(line, "accept-version:") {
				frames = append(frames, line)
			}
		}
	}
	return frames
}

// The reference has none of the defects, and needs no substitute for a missing RECEIPT, so the number of frames may differ.
func TestFuzzReplaysSendWhatWasRecorded(t *testing.T) {
	for _, file := range fuzzReplays {
		r := readReplay(t, file)
		got := replay(t, r, conformance.Config{Target: suitetest.Target(t, "ref")})
		want, now := sent(r.Wire), sent(got.Transcript)
		missing := slices.ContainsFunc(want, func(one string) bool { return !slices.Contains(now, one) })
		if got.Verdict != conformance.Pass || len(want) == 0 || missing {
			t.Errorf("%s: recorded %q, now %q; %s", file, want, now, suitetest.Told(got))
		}
	}
}

type storedCorpus struct {
	Next     int `json:"next_round"`
	Findings []struct {
		Case  string `json:"case"`
		Steps any    `json:"steps"`
	} `json:"findings"`
}

func TestCorpusResumes(t *testing.T) {
	dir := t.TempDir()
	check(t, os.CopyFS(dir, os.DirFS(second+"corpus")))
	load := func() (c storedCorpus) {
		check(t, json.Unmarshal(read(t, filepath.Join(dir, "stomp-seed-1-shard-1-of-1.json")), &c))
		return c
	}
	want := load()
	var passed []string
	_, err := conformance.Run(t.Context(), stomptest.Server().Campaign(), conformance.Config{
		Target: suitetest.Target(t, "ref"), Corpus: dir, For: time.Nanosecond, Sessions: 1,
		Selection: conformance.Selection{Only: []string{"**/fuzz/frames@1.2", "**/fuzz/acks@1.2", "**/fuzz/handshakes", "**/property/one-connection@1.2"}},
		Progress: func(p conformance.Progress) {
			if p.Last.Verdict == conformance.Pass {
				passed = append(passed, p.Last.ID)
			}
		},
	})
	check(t, err)
	ids := []string{"stomp/server/fuzz/acks/round-3@1.2"}
	for _, f := range want.Findings {
		ids = append(ids, f.Case)
	}
	for _, id := range ids {
		if !slices.Contains(passed, id) {
			t.Errorf("%s is not among the rounds that passed: %q", id, passed)
		}
	}
	want.Next++
	equal(t, want, load())
}

// The broker that the files were written against must give today's code the same findings.
func TestFindingsComeAgainOnGoStomp(t *testing.T) {
	testtier.Long(t)
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+startGoStomp(t)), Profile: initProfile(t)}
	for _, file := range fuzzReplays {
		r := readReplay(t, file)
		got := replay(t, r, cfg)
		same := func(f conformance.Finding) bool { return f.Law == r.Laws[0] }
		if r.Laws[0] == "STOMP-NACK-002" {
			// The refusal of any valid frame has a law of its own.
			same = func(f conformance.Finding) bool { return f.Law == "STOMP-ERROR-014" && f.Key() == "refused:NACK" }
		}
		if got.Verdict != r.Verdict || !slices.ContainsFunc(got.Findings, same) {
			t.Errorf("%s was %s by %s, and is %s", file, r.Verdict, r.Laws[0], suitetest.Told(got))
		}
	}
	for _, file := range []string{"testdata/baseline.yaml", second + "baseline.yaml", fifth + "baseline.yaml"} {
		b, err := conformance.LoadBaseline(file)
		check(t, err)
		got := suitetest.One(t, stomptest.Server(), cfg, b.Entries[0].Case)
		if d := b.Compare([]conformance.CaseResult{got}, time.Now(), false); d.Known != 1 {
			t.Errorf("%s: %+v; %s", file, d, suitetest.Told(got))
		}
	}
}

func startGoStomp(t *testing.T) (addr string) {
	t.Helper()
	program := filepath.Join(t.TempDir(), "gostompd.exe")
	if out, err := exec.CommandContext(t.Context(), "go", "build", "-o", program, "../../../lab/gostompd").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	addr = l.Addr().String()
	check(t, l.Close())
	server := exec.CommandContext(t.Context(), program, addr)
	check(t, server.Start())
	t.Cleanup(func() { _ = server.Wait() }) // the test's context has killed it
	for range 600 {
		var c io.Closer
		if c, err = net.Dial("tcp", addr); err == nil {
			check(t, c.Close())
			break
		}
		time.Sleep(50 * time.Millisecond)
	}
	check(t, err)
	return addr
}
