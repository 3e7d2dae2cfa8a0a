package client

import (
	"context"
	"io"
	"net"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/testee"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/client/fuzzer"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/spec/testtier"
)

// misreading is the suite with a reference that gets each packet of the broker as change returns it. An empty one ends the connection.
func misreading(change func(string) string) *conformance.Suite {
	suite := Suite()
	run := func(ctx context.Context, address string) error {
		relay, stop, err := peer.Listen(peer.Nth(func(n int64) peer.Handler {
			if n == 1 {
				return peer.Relays(address, nil)
			}
			return func(c *net.TCPConn, _ <-chan struct{}) { relayChanged(c, address, change) }
		}))
		if err != nil {
			return err
		}
		defer stop()
		return testee.Run(ctx, relay)
	}
	suite.Reference = func(context.Context) (*conformance.Reference, error) {
		return &conformance.Reference{Testee: run, Profile: conformance.Profile{Name: "ref", Versions: traits.AllVersions}, Stop: func() {}}, nil
	}
	return suite
}

func relayChanged(client *net.TCPConn, address string, change func(string) string) {
	broker, err := net.Dial("tcp", address)
	if err != nil {
		return
	}
	var wg sync.WaitGroup
	defer wg.Wait()
	defer client.Close()
	wg.Go(func() {
		_, _ = io.Copy(broker, client)
		broker.Close()
	})
	for buf := make([]byte, 1<<20); ; {
		n, _ := broker.Read(buf)
		packet := change(string(buf[:n]))
		if _, err := io.WriteString(client, packet); err != nil || packet == "" {
			return
		}
	}
}

// fuzzed runs one generator in 1.2 until it has that many findings, or for one round if none is wanted.
func fuzzed(t *testing.T, suite *conformance.Suite, generator string, findings int) (found []conformance.CaseResult, res *conformance.Result) {
	t.Helper()
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	cfg := conformance.Config{
		Target: suitetest.Target(t, "ref"), For: 1, Out: t.TempDir(), Selection: conformance.Selection{Only: []string{"stomp/client/fuzz/" + generator}, Version: "1.2"},
	}
	if findings > 0 {
		cfg.For, cfg.Progress = 30*time.Second, func(p conformance.Progress) {
			if p.Counts[conformance.Fail] >= findings {
				stop()
			}
		}
	}
	res, err := conformance.Run(ctx, suite.Campaign(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return slices.DeleteFunc(slices.Clone(res.Cases), func(c conformance.CaseResult) bool { return !c.Verdict.Deviation() }), res
}

func TestFuzzingPassesTheReference(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	if _, res := fuzzed(t, Suite(), "{headers,bodies,framing,packets,sends,orders}", 0); res.Footer.Counts[conformance.Pass] != len(fuzzer.Generators()) {
		t.Error(res.Footer.Counts, res.Cases)
	}
}

func TestAPassNamesOnlyTheLawsThatItsInputsTested(t *testing.T) {
	t.Parallel()
	for _, c := range []struct{ id, kind, tested, untested string }{
		{"headers@1.1", "escape", "STOMP-ESC-002", "STOMP-ESC-001"},
		{"bodies@1.2", "text", "STOMP-FRAME-001", "STOMP-ESC-001"},
		{"sends@1.2", "text", driver.SendCarries, driver.EncodingLaw("1.2")},
		{"sends@1.2", "escape", driver.EncodingLaw("1.2"), driver.EncodingLaw("1.1")},
		{"orders@1.2", "ack", driver.AckLaw("1.2"), driver.JoinsTransaction},
	} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(`[{"kind":"` + c.kind + `"}]`)}
		got := suitetest.One(t, Suite().Campaign(), cfg, "stomp/client/fuzz/"+c.id)
		if got.Verdict != conformance.Pass || !slices.Contains(got.Laws, c.tested) || slices.Contains(got.Laws, c.untested) {
			t.Errorf("%v: %s, laws %v", c, got.Verdict, got.Laws)
		}
	}
}

func TestFuzzingNamesTheCause(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	transaction := regexp.MustCompile(`transaction:.*`)
	for _, c := range []struct {
		generator, headline, steps string
		suite                      *conformance.Suite
	}{
		{"headers", "Trims whitespace from received header values", "padded-value", misreading(strings.NewReplacer(": v", ":v", ":\tv", ":v", ":  v", ":v").Replace)},
		{"bodies", "Misreads a frame with a long body", "long-body", misreading(func(p string) string {
			if len(p) > 5000 && strings.HasPrefix(p, "MESSAGE\ndestination") && !strings.Contains(p, driver.Plain) {
				return p[:4096] + "?" + p[4097:]
			}
			return p
		})},
		{"packets", "Fails on a frame that arrives in several packets (split inside a UTF-8 character of the body)", "non-ascii split-character", misreading(func(p string) string {
			if head, body, _ := strings.Cut(p, "\n\n"); !strings.Contains(body, "\x00") && strings.ToValidUTF8(body, "") != body && len(head) < 200 && len(body) < 16 {
				return ""
			}
			return p
		})},
		{"sends", "Does not escape the header values that it sends (CR)", "escaped-cr", spoilt(inFrame("SEND", `a\rz`, "a\rz"))},
		{"orders", "Sends NACK without the transaction header", "nack-in-transaction", spoilt(inFrame("NACK", "transaction:", "x-transaction:"))},
		{"orders", monitor.SameTransactions.Headline, "begin begin", spoilt(func(f string) string { return transaction.ReplaceAllString(f, "transaction:one") })},
	} {
		t.Run(c.steps, func(t *testing.T) {
			if c.generator != "headers" && c.generator != "orders" {
				testtier.Long(t)
			}
			t.Parallel()
			found, res := fuzzed(t, c.suite, c.generator, 1)
			if len(found) == 0 {
				t.Fatal("nothing found")
			}
			if got := found[0].Findings[0].Headline; got != c.headline || found[0].Attempts < 2 {
				t.Errorf("got %q after %d attempts, want %q", got, found[0].Attempts, c.headline)
			}
			replay, err := conformance.ReadReplay(filepath.Join(res.Dir, found[0].Replay))
			if err != nil || strings.Count(string(replay.Steps), `"kind"`) != len(strings.Fields(c.steps)) || !strings.Contains(string(replay.Steps), c.steps[strings.LastIndex(c.steps, " ")+1:]) {
				t.Errorf("shrunk to %s, want %s; %v", replay.Steps, c.steps, err)
			}
		})
	}
}

func TestFuzzingGoesOnBehindADefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	found, _ := fuzzed(t, misreading(strings.NewReplacer(`x-twice:first`, `x-twice:other`, `X-Case`, `x-case`, `\cz`, `\\cz`).Replace), "headers", 2)
	var reasons []string
	for _, c := range found {
		reasons = append(reasons, c.Reason)
	}
	slices.Sort(reasons)
	if len(reasons) < 2 || len(slices.Compact(slices.Clone(reasons))) != len(reasons) {
		t.Errorf("want each of several defects once: %q", reasons)
	}
}

func TestALimitIsNoDefectButAFailureAtOneSizeIs(t *testing.T) {
	t.Parallel()
	for want, refuses := range map[conformance.Verdict]func(size int) bool{
		conformance.Unsupported: func(size int) bool { return size > 2000 },
		conformance.Fail:        func(size int) bool { return size == 4096 },
	} {
		suite := misreading(func(p string) string {
			if refuses(len(p)) {
				return ""
			}
			return p
		})
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(`[{"kind":"frame-size","n":4096}]`)}
		if got := suitetest.One(t, suite.Campaign(), cfg, "stomp/client/fuzz/bodies@1.2"); got.Verdict != want {
			t.Errorf("want %s: %s", want, suitetest.Told(got))
		}
	}
}

// A client that reads one EOL and fails at two must not be said to fail at one.
func TestRepetitionIsPartOfTheCause(t *testing.T) {
	t.Parallel()
	suite := misreading(func(p string) string {
		if strings.HasPrefix(p, "\n\n") {
			return ""
		}
		return p
	})
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(`[{"kind":"eol"},{"kind":"eol"}]`)}
	got := suitetest.One(t, suite.Campaign(), cfg, "stomp/client/fuzz/framing@1.2")
	if len(got.Findings) != 1 || got.Findings[0].Headline != "Fails on a frame that follows an EOL (more than once)" || !strings.HasSuffix(got.Reason, "(more than once)") {
		t.Error(got.Findings)
	}
}

func TestTesteeThatIgnoresTheSizeIsNotAccused(t *testing.T) {
	t.Parallel()
	once := regexp.MustCompile(`(?s)content-length:\d+\n(.*?\n\n|\n)(0123456789abcdef).*`)
	suite := spoilt(func(f string) string { return once.ReplaceAllString(f, "$1$2\x00") })
	cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(`[{"kind":"long-body","n":2049}]`)}
	if got := suitetest.One(t, suite.Campaign(), cfg, "stomp/client/fuzz/sends@1.2"); got.Verdict != conformance.Unsupported {
		t.Error(suitetest.Told(got))
	}
}

func TestAckModeIsJudgedOnlyWhereTheUserChoosesIt(t *testing.T) {
	t.Parallel()
	suite := spoilt(inFrame("SUBSCRIBE", "SUBSCRIBE\n", "SUBSCRIBE\nack:client\n"))
	for _, chooses := range []bool{true, false} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref")}
		if !chooses {
			cfg.Profile = conformance.Profile{File: "p.yaml", Unsupported: map[string]string{driver.ChoiceOfAck: "fixed"}}
		}
		fixed := suitetest.One(t, suite, cfg, "stomp/client/subscribe/ack-auto@1.2")
		cfg.Steps = []byte(`[{"kind":"subscribe"}]`)
		for _, got := range []conformance.CaseResult{fixed, suitetest.One(t, suite.Campaign(), cfg, "stomp/client/fuzz/orders@1.2")} {
			if (got.Verdict == conformance.Fail) != chooses {
				t.Errorf("chooses %v: %s", chooses, suitetest.Told(got))
			}
		}
	}
}

func TestDamagedReplayIsNotJudged(t *testing.T) {
	t.Parallel()
	for steps, want := range map[string]string{
		`{}`:                                 "cannot be read",
		`[{"kind":"nope"}]`:                  `no kind of edit is named "nope"`,
		`[{"kind":"long-body","n":1048577}]`: "allowed are 0 to 1048576",
		`[{"kind":"text","text":["\n"]}]`:    "has no text",
		`[{"kind":"crlf"}]`:                  "crlf does not apply",
	} {
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Steps: []byte(steps)}
		if got := suitetest.One(t, Suite().Campaign(), cfg, "stomp/client/fuzz/bodies@1.1"); got.Verdict.Decided() || !strings.Contains(got.Reason, want) {
			t.Errorf("%s: %s", steps, suitetest.Told(got))
		}
	}
}
