package released

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// fourth has the files of a146f21e. The crossed cases ran on the server of go-stomp 3.1.5, the watch on the reference broker with the
// traffic of TestWatchBaselineStillHolds, the crash on this package's driver as it defers, and own-laws on the example suite's mutant.
const fourth = "testdata/a146f21e/"

func TestResultsOfTheFourthReleaseRender(t *testing.T) {
	laws, err := spec.Load()
	check(t, err)
	for file, want := range map[string]struct {
		text    string
		scripts int
	}{
		"crossed.jsonl.gz":  {"Answers a valid NACK with ERROR", 2},
		"watch.jsonl.gz":    {"Client: Acknowledges by message-id", 0},
		"crash.jsonl.gz":    {"Loses acknowledged messages after the receiver is killed", 1},
		"own-laws.jsonl.gz": {"A bulk string ends where its length says", 0},
	} {
		res, dir := readResult(t, unzip(t, fourth+file)), t.TempDir()
		for _, format := range report.Formats() {
			var out bytes.Buffer
			check(t, format.Write(&out, report.Options{Laws: laws}, res))
			if out.Len() == 0 || slices.Contains([]string{"md", "html"}, format.Name) && !strings.Contains(out.String(), want.text) {
				t.Errorf("%s as %s lacks %q:\n%.2000s", file, format.Name, want.text, &out)
			}
		}
		_, err := report.WriteFiles(dir, []string{"json"}, report.Options{Laws: laws}, res)
		check(t, err)
		scripts, err := filepath.Glob(filepath.Join(dir, "repro", "*.py"))
		check(t, err)
		equal(t, want.scripts, len(scripts))
	}
}

func TestBaselinesMatchTheirResults(t *testing.T) {
	for name, known := range map[string]int{"crossed": 3, "watch": 2} {
		b, err := conformance.LoadBaseline(fourth + name + "-baseline.yaml")
		check(t, err)
		d := b.Compare(readResult(t, unzip(t, fourth+name+".jsonl.gz")).Cases, time.Now(), false)
		if d.Known != known || d.Exit() != conformance.ExitHeld {
			t.Errorf("%s: %+v", name, d)
		}
	}
}

// The crash cases of that baseline need a restart, and the lab's own baseline of go-stomp has them.
func TestCrossedBaselineStillHolds(t *testing.T) {
	testtier.Long(t)
	b, err := conformance.LoadBaseline(fourth + "crossed-baseline.yaml")
	check(t, err)
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+startGoStomp(t)), Profile: initProfile(t), Baseline: b}
	cfg.Selection = conformance.Selection{Only: []string{"stomp/server/crossed/**"}, Skip: []string{"**/required-headers"}}
	if f := suitetest.Whole(t, stomptest.Server(), cfg, 5*time.Minute).Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 1 {
		t.Errorf("exit %d: %+v", f.Exit, f.Baseline)
	}
}

// exchange writes frames, and reads until one with that command has come.
func exchange(t *testing.T, c *bufio.ReadWriter, frames, answer string) {
	t.Helper()
	_, err := io.WriteString(c, strings.ReplaceAll(frames, "|", "\n"))
	check(t, err)
	check(t, c.Flush())
	for got := ""; !strings.HasPrefix(strings.TrimSpace(got), answer); {
		got, err = c.ReadString(0)
		check(t, err)
	}
}

func session(t *testing.T, address string) *bufio.ReadWriter {
	t.Helper()
	c, err := net.Dial("tcp", address)
	check(t, err)
	t.Cleanup(func() { _ = c.Close() })
	check(t, c.SetDeadline(time.Now().Add(time.Minute)))
	rw := bufio.NewReadWriter(bufio.NewReader(c), bufio.NewWriter(c))
	exchange(t, rw, "CONNECT|accept-version:1.2|host:h||\x00", "CONNECTED")
	return rw
}

func startBroker(t *testing.T) (address string) {
	t.Helper()
	b, err := broker.New(broker.Config{})
	check(t, err)
	l, err := net.Listen("tcp", "127.0.0.1:0")
	check(t, err)
	go func() { _ = b.Serve(t.Context(), l) }() // ends with the test
	return l.Addr().String()
}

// The baseline lists as a fail what another producer may have sent, which is lax today.
func TestWatchBaselineStillHolds(t *testing.T) {
	server := startBroker(t)
	baseline, err := conformance.LoadBaseline(fourth + "watch-baseline.yaml")
	check(t, err)
	traffic := func(_ context.Context, address string) error {
		const order = "destination:/queue/q|content-length:15||order 2f0c-9a41\x00"
		watched := session(t, address)
		exchange(t, watched, "SUBSCRIBE|id:s|destination:/queue/q|receipt:1||\x00", "RECEIPT")
		exchange(t, watched, "BEGIN|transaction:t||\x00SEND|transaction:t|"+order+"ABORT|transaction:t|receipt:2||\x00", "RECEIPT")
		exchange(t, session(t, server), "SEND|receipt:1|"+order, "RECEIPT")
		exchange(t, watched, "", "MESSAGE")
		exchange(t, watched, "ACK|message-id:1||\x00", "ERROR")
		return nil
	}
	cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+server), Baseline: baseline}
	res, err := conformance.Watch(t.Context(), stomptest.Watcher(), cfg, conformance.WatchOptions{During: traffic})
	check(t, err)
	if f := res.Footer; f.Exit != conformance.ExitHeld || f.Baseline.Known != 2 {
		t.Errorf("exit %d: %+v", f.Exit, f.Baseline)
	}
}

func TestCrashReplayGivesItsVerdict(t *testing.T) {
	testtier.Slow(t)
	r := readReplay(t, fourth+"crash-replay.json")
	settings := deliverytest.Settings{Expect: []string{"exactly-once"}, Crash: []string{"receiver"}, Patience: conformance.Duration(500 * time.Millisecond)}
	for mode, loses := range map[string]bool{"defers": true, "dedupes": false} {
		t.Run(mode, func(t *testing.T) {
			t.Parallel()
			if !loses {
				testtier.Long(t)
			}
			got := suitetest.One(t, deliverytest.Suite(), conformance.Config{
				Target:  conformance.ExecTarget([]string{os.Args[0], "driver", mode}),
				Profile: conformance.Profile{Sections: []conformance.Section{deliverytest.Section{Delivery: settings}}}, Seed: r.Seed, Steps: r.Steps,
			}, r.Case)
			if (got.Verdict == r.Verdict && got.Findings[0].Law == r.Laws[0]) != loses || !got.Verdict.Decided() {
				t.Error(suitetest.Told(got))
			}
		})
	}
}
