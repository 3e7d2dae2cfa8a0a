package stomptest

import (
	"bytes"
	"context"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/conformance/suitetest/peer"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

func FuzzReferenceBroker(f *testing.F) {
	testtier.Slow(f)
	FuzzBroker(f, "", suitetest.Options{})
}

func FuzzABrokerThatTakesAListener(f *testing.F) {
	FuzzListener(f, func(t testing.TB, l net.Listener) {
		b, err := broker.New(reference.Config())
		if err != nil {
			t.Error(err)
			return
		}
		t.Cleanup(func() { _ = b.Close() })
		_ = b.Serve(context.Background(), l)
	}, suitetest.Options{Profile: reference.Profile(), Only: []string{"property/one-connection@1.2"}})
}

func newFuzzer(tb testing.TB, cfg conformance.Config) *conformance.Fuzzer {
	tb.Helper()
	return newFuzzerIn(tb.Context(), tb, cfg)
}

func newFuzzerIn(ctx context.Context, tb testing.TB, cfg conformance.Config) *conformance.Fuzzer {
	tb.Helper()
	fuzzer, err := conformance.NewFuzzer(ctx, Server().Campaign(), cfg)
	if err != nil {
		tb.Fatal(err)
	}
	tb.Cleanup(func() {
		if err := fuzzer.Close(context.WithoutCancel(ctx)); err != nil {
			tb.Error(err)
		}
	})
	return fuzzer
}

func TestSeedsFindAnAbortThatCommits(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	ref, err := Server().Reference(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	address := peer.Serve(t, peer.Relays(ref.Address, strings.NewReplacer("ABORT\n", "COMMIT\n").Replace))
	fuzzer := newFuzzer(t, suitetest.Options{Profile: ref.Profile, Only: []string{"property/*"}}.Config(suitetest.Target(t, "tcp://"+address)))
	for _, seed := range brokerInputs.Seeds(fuzzer.Generators()) {
		generator, steps := brokerInputs.Pick(fuzzer.Generators(), seed)
		c, err := fuzzer.Play(t.Context(), generator, steps)
		if err != nil {
			t.Fatal(err)
		}
		if c.Verdict == conformance.Fail {
			if c.Findings[0].Law != "STOMP-TX-003" || c.Attempts != 2 {
				t.Error(suitetest.Told(c))
			}
			return
		}
	}
	t.Error("no seed fails")
}

// These generators only watch for a frame that must not come, so they need some time to watch.
func TestQuickSessionsStillSeeWhatMustNotCome(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	ref, err := Server().Reference(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	// Every ACK becomes a frame that does nothing and still gets its receipt.
	address := peer.Serve(t, peer.Relays(ref.Address, strings.NewReplacer("NACK\n", "NACK\n", "ACK\n", "SEND\ndestination:/topic/nobody\n").Replace))
	cfg := suitetest.Options{Profile: ref.Profile, Only: []string{"fuzz/acks@1.2"}}.Config(suitetest.Target(t, "tcp://"+address))
	cfg.Profile.Deadlines.Close = conformance.Duration(100 * time.Millisecond)
	fuzzer, fails := newFuzzer(t, cfg), 0
	for b := range byte(40) {
		input := make([]byte, 32)
		_, _ = rand.NewChaCha8([32]byte{b}).Read(input)
		c, err := fuzzer.Play(t.Context(), fuzzer.Generators()[0], input)
		if err != nil {
			t.Fatal(err)
		}
		if c.Verdict == conformance.Fail {
			fails++
			if fails == 3 {
				return
			}
		}
	}
	t.Errorf("%d of 40 inputs see that an acknowledged message comes back", fails)
}

// The first moves of two inputs that begin alike are the same, which is what lets coverage guide a fuzzer.
func TestBytesChooseTheMoves(t *testing.T) {
	t.Parallel()
	fuzzer := newFuzzer(t, suitetest.Options{Only: []string{"property/one-connection@1.2"}}.Config(suitetest.Target(t, "ref")))
	commands := func(input []byte) (sent []string) {
		c, err := fuzzer.Play(t.Context(), fuzzer.Generators()[0], input)
		if err != nil || c.Verdict != conformance.Pass {
			t.Fatal(err, suitetest.Told(c))
		}
		for _, r := range c.Transcript {
			if command, _, _ := strings.Cut(r.Text, `\n`); r.Dir == ">" {
				sent = append(sent, command)
			}
		}
		return sent
	}
	short, long := commands([]byte("-abcdefghijklm")), commands([]byte("-abcdefghijklmnopqrstuvwxyz0123456789ABCDEFGHIJKLMNOP"))
	// Behind CONNECT and the moves come the frames with which every session ends.
	const alike = 3
	if len(short) < alike || len(long) <= len(short) || !slices.Equal(long[:alike], short[:alike]) {
		t.Errorf("%v\n%v", short, long)
	}
}

// Released versions saved inputs that choose their generator by its position.
func TestNewGeneratorsDoNotMoveSavedInputs(t *testing.T) {
	t.Parallel()
	released, err := os.ReadFile("../internal/selftest/released/testdata/326287ca/generators.txt")
	if err != nil {
		t.Fatal(err)
	}
	generators := conformance.Instances(Server().Campaign().Cases)
	for b := range byte(255) {
		if in, _ := brokerInputs.Pick(generators, []byte{b}); !bytes.Contains(released, []byte(in.Case.ID)) {
			t.Fatalf("%d picks %s", b, in.ID())
		}
	}
}

const childVariable = "ASSAY_TEST_FAULTY_BROKER"

// FuzzFaultyBroker is run by the test below. Its only generator cannot see the fault.
func FuzzFaultyBroker(f *testing.F) {
	url := os.Getenv(childVariable)
	if url == "" {
		f.Skip("it needs a broker from TestASavedInputIsPlayedWhateverIsSelected")
	}
	FuzzBroker(f, url, suitetest.Options{Profile: reference.Profile(), Only: []string{"fuzz/handshakes"}})
}

func TestASavedInputIsPlayedWhateverIsSelected(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	ref, err := Server().Reference(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(ref.Stop)
	address := peer.Serve(t, peer.Relays(ref.Address, strings.NewReplacer("\n\nm", "\n\nM").Replace))
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.CommandContext(t.Context(), self, "-test.run=FuzzFaultyBroker/saved")
	cmd.Dir, cmd.Env = t.TempDir(), append(os.Environ(), childVariable+"=tcp://"+address)
	input := fmt.Appendf(nil, "go test fuzz v1\n[]byte(%q)\n", "stomp/server/property/one-connection@1.2\nabcdefghijklmnopqrstuvwxyz")
	if err := os.CopyFS(cmd.Dir, fstest.MapFS{"testdata/fuzz/FuzzFaultyBroker/saved": {Data: input}}); err != nil {
		t.Fatal(err)
	}
	out, err := cmd.CombinedOutput()
	if err == nil || !bytes.Contains(out, []byte("STOMP-SEND-004")) || !bytes.Contains(out, []byte("\nc0 > CONNECT")) {
		t.Errorf("want the finding, and each frame as it is sent; got %v:\n%s", err, out)
	}
}

// BenchmarkFuzzBroker plays the seeds with new bytes. Its peer is one round of every generator.
func BenchmarkFuzzBroker(b *testing.B) {
	cfg := conformance.Config{Target: suitetest.Target(b, "ref")}
	ctx := network.With(b.Context(), virtual.Network())
	fuzzer := newFuzzerIn(ctx, b, cfg)
	fuzzer.Brief = true
	seeds, r := brokerInputs.Seeds(brokerInputs.Quick(fuzzer.Generators())), rand.NewChaCha8([32]byte{1})
	for n := 0; b.Loop(); n++ {
		generator, steps := brokerInputs.Pick(fuzzer.Generators(), bytes.Clone(seeds[n%len(seeds)]))
		_, _ = r.Read(steps)
		if c, err := fuzzer.Play(ctx, generator, steps); err != nil || c.Verdict == conformance.Fail {
			b.Fatal(err, suitetest.Told(c))
		}
	}
	rate, start := float64(b.N)/b.Elapsed().Seconds(), time.Now()
	cfg.For, cfg.Sessions = 1, 3
	if _, err := conformance.Run(b.Context(), Server().Campaign(), cfg); err != nil {
		b.Fatal(err)
	}
	b.ReportMetric(rate, "inputs/s")
	b.ReportMetric(rate*time.Since(start).Seconds(), "inputs/round")
}
