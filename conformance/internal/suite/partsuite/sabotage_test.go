package partsuite

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"iter"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/sabotage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// replies is the [sabotage.Protocol] of an adapter. The results of calls are its messages.
func replies(r *bufio.Reader) iter.Seq[sabotage.Unit] {
	return func(yield func(sabotage.Unit) bool) {
		for role := sabotage.Greeting; ; role = sabotage.Answer {
			line, err := r.ReadBytes('\n')
			if bytes.Contains(line, []byte(`"results"`)) {
				role = sabotage.Message
			}
			// Spaces may come before any reply, so they end no conversation, as a stray line would.
			if err != nil || !yield(sabotage.Unit{Bytes: line, Role: role, Noise: []byte(" ")}) {
				return
			}
		}
	}
}

// runSabotaged runs the suite on its reference behind a saboteur.
func runSabotaged(t *testing.T, s *sabotage.Saboteur, cfg conformance.Config) *sabotage.Run {
	// An adapter has no context of its case, by which the saboteur knows whose answer it spoils. Cases run one at a time.
	suite, playing := Suite(), context.Background()
	for i, c := range suite.Cases {
		suite.Cases[i].Run = func(ctx context.Context, t *conformance.T) {
			playing = context.WithoutCancel(ctx)
			c.Run(ctx, t)
		}
	}
	cfg.Adapter = func(process context.Context, in io.Reader, out io.Writer) error {
		ctx, cancel := context.WithCancel(playing)
		defer cancel()
		defer context.AfterFunc(process, cancel)()
		from, to := io.Pipe()
		defer from.Close()
		go func() { _ = to.CloseWithError(serveReference(ctx, in, to)) }()
		_ = s.Copy(ctx, out, from, replies) // however it ends, the process does
		return nil
	}
	// The probe waits for an adapter in this process as long as a case may last, and for any other 15 s.
	cfg.Target, cfg.Profile.Deadlines.Case = suitetest.InGo(), conformance.Duration(15*time.Second)
	return s.Run(t, suite, cfg)
}

// lightCases returns up to n cases of one role that the reference decides with few calls.
func lightCases(r *rand.Rand, n int) (ids []string) {
	roles := [][]string{
		{"replay-buffer", "resume", "gaps", "payloads"},
		{"queues", "below-cap", "overflow", "isolation", "leaving", "payloads"},
		{"sequencer", "order", "duplicates", "window", "payloads"},
		{"dedupe-table", "repeats", "retention", "expiry"},
	}
	role := roles[r.IntN(len(roles))]
	checks := slices.Clone(role[1:])
	r.Shuffle(len(checks), func(i, k int) { checks[i], checks[k] = checks[k], checks[i] })
	for _, check := range checks[:1+r.IntN(n)] {
		ids = append(ids, "parts/"+role[0]+"/"+check)
	}
	return ids
}

func TestSabotagedRuns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for i, kind := range sabotage.Kinds() {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			virtual.Simulate(t, testtier.Seeds(2, 30), func(t *testing.T, r *rand.Rand) {
				r = rand.New(rand.NewPCG(r.Uint64(), uint64(i)))
				cfg := conformance.Config{Selection: conformance.Selection{Only: lightCases(r, 3)}, Accept: r.IntN(2) == 0}
				if cfg.Accept {
					cfg.Baseline = &conformance.Baseline{}
				}
				t.Log(cfg.Selection.Only)
				counter := sabotage.New(sabotage.Fault{})
				calm := runSabotaged(t, counter, cfg)
				if calm.Footer.Exit != conformance.ExitHeld {
					t.Fatalf("the reference exits with %d", calm.Footer.Exit)
				}
				run := runSabotaged(t, sabotage.New(sabotage.Draw(r, kind, 1, counter.Units())), cfg)
				run.Check(t, calm, calm.Took+90*time.Second)
				for _, c := range run.Cases {
					if c.Verdict != conformance.NotRun {
						t.Log(c.ID, suitetest.Told(c))
					}
				}
			})
		})
	}
}
