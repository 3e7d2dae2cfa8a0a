package server

import (
	"context"
	"fmt"
	"io"
	"math/rand/v2"
	"slices"
	"strings"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

func TestABaselineHoldsOnAnySlowMachine(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	names := []string{"trims", "no-receipt-for-unsubscribe", "ignores-ack", "drops-empty-bodies", "abort-commits", "no-errors"}
	virtual.Simulate(t, testtier.Seeds(1, 18), func(t *testing.T, r *rand.Rand) {
		name := names[r.IntN(len(names))]
		var results []*conformance.Result
		for _, cost := range []time.Duration{0, time.Duration(1+r.IntN(20)) * time.Millisecond, time.Duration(20+r.IntN(20)) * time.Millisecond} {
			t.Log(name, cost)
			address := virtual.Busy(t, faulty(t, faultNamed(name)).Address, cost, r.Uint64())
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+address)}
			cfg.Selection.Version = "1.2"
			cfg.Selection.Only = testtier.Pick([]string{"{ack,transaction,receipt,subscribe}/*", shownBy[name]}, nil)
			cfg.Selection.Skip = []string{"stomp/server/{robustness,limit}/*", "**/every-*-split*", "**/octet-by-octet"} // thousands of reads each
			results = append(results, suitetest.Whole(t, Suite(), cfg, 10*time.Hour))
		}
		for i, writer := range results {
			written := new(conformance.Baseline).Update("", writer.Cases)
			if len(written.Entries) == 0 || writer.Footer.Stopped != "" {
				t.Fatalf("run %d does not show the fault: %+v", i, writer.Footer)
			}
			for j, reader := range results {
				delta := written.Compare(reader.Cases, time.Now(), false)
				if delta.Exit() == conformance.ExitHeld {
					continue
				}
				t.Errorf("the baseline of run %d gives exit %d in run %d", i, delta.Exit(), j)
				for _, c := range reader.Cases {
					if slices.Contains(slices.Concat(delta.New, delta.Changed, delta.Fixed), c.ID) || c.Verdict == conformance.Inconclusive {
						t.Logf("%s is %s: %s", c.ID, c.Verdict, c.Reason)
					}
				}
			}
		}
	})
}

// lingering relays to a broker, and passes on its close that much later.
func lingering(t *testing.T, address string, by time.Duration) string {
	return virtual.Serve(t, func(client network.Conn) {
		broker, err := network.Dial(virtual.TargetContext(t), address)
		if err != nil {
			return
		}
		defer broker.Close()
		go func() {
			_, _ = io.Copy(broker, client)
			_ = broker.CloseWrite()
		}()
		_, _ = io.Copy(client, broker)
		time.Sleep(by)
	})
}

func TestNoLoadStretchesALateCloseIntoAPass(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const id = "stomp/server/error/closes-the-connection@1.2"
	for after, want := range map[time.Duration]conformance.Verdict{
		time.Second: conformance.Pass, 5 * time.Second: conformance.Inconclusive, 10 * time.Second: conformance.Fail,
	} {
		for load, apply := range map[string]func(*testing.T, string) string{
			"latency": func(t *testing.T, address string) string { return virtual.Distant(t, address, 60*time.Millisecond) },
			"stalls": func(t *testing.T, address string) string {
				for n := range 400 {
					virtual.Inject(t, virtual.Pause{Of: virtual.Assay, Connection: n + 1, After: time.Millisecond, Length: 300 * time.Millisecond})
				}
				return address
			},
		} {
			virtual.Run(t, after.String()+" with "+load, func(t *testing.T) {
				cfg := onReference(t)
				cfg.Target = suitetest.Target(t, "tcp://"+apply(t, lingering(t, cfg.Target.Address, after)))
				if c := suitetest.One(t, Suite(), cfg, id); c.Verdict != want {
					t.Errorf("want %s, got %.400s", want, suitetest.Told(c))
				}
			})
		}
	}
}

func TestNoCaseIsBlamedForABrokerThatWearsOut(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		var served syncatomic.Int32
		wearsOut := fault{apply: on("CONNECT", func(_ *link, f *passing) { f.drop = served.Add(1) >= 200 })}
		cfg := conformance.Config{Target: faulty(t, wearsOut), Selection: conformance.Selection{Only: testtier.Pick([]string{"escape/*"}, nil)}}
		cfg.Revive = func(context.Context) error {
			served.Store(0)
			return nil
		}
		res := suitetest.Whole(t, Suite(), cfg, time.Hour)
		f, wear := res.Footer, res.Cases[len(res.Cases)-1]
		if f.Exit != conformance.ExitBroken || wear.ID != "stomp/process/wears-out" || !strings.Contains(wear.Findings[0].Headline, "after 199 connections") ||
			f.Stopped != "" || f.Millis > 300_000 {
			t.Errorf("exit %d after %.0f ms, %v, stopped: %q; %s", f.Exit, f.Millis, f.Counts, f.Stopped, suitetest.Told(wear))
		}
		if n := f.Counts; n[conformance.Fail] != 1 || n[conformance.Lax] > 0 || n[conformance.Pass] < 10*(n[conformance.Inconclusive]+n[conformance.Blocked]) {
			t.Errorf("want nearly all cases to pass: %v", n)
		}
		served.Store(0)
		cfg.Baseline = new(conformance.Baseline).Update("", res.Cases)
		if f := suitetest.Whole(t, Suite(), cfg, time.Hour).Footer; f.Exit != conformance.ExitHeld {
			t.Errorf("with its baseline: exit %d, %+v", f.Exit, f.Baseline)
		}
	})
}

func TestATimeLimitEndsWithTheBasicCasesJudged(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for want, faults := range map[int][]fault{conformance.ExitInconclusive: nil, conformance.ExitBroken: {faultNamed("refuses-nack")}} {
		virtual.Run(t, fmt.Sprint("exit ", want), func(t *testing.T) {
			slow := virtual.Distant(t, faulty(t, faults...).Address, 20*time.Millisecond)
			cfg := conformance.Config{Target: suitetest.Target(t, "tcp://"+slow), Parallel: 2, TimeLimit: time.Minute}
			res := suitetest.Whole(t, Suite(), cfg, time.Hour)
			if f := res.Footer; f.Exit != want || f.Unfinished == 0 || f.Millis > 70_000 || !strings.Contains(f.Stopped, "time limit") {
				t.Errorf("%+v", f)
			}
			for _, group := range []string{"connect", "send", "ack", "escape", "transaction"} {
				if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool {
					return c.Verdict.Decided() && strings.Contains(c.ID, "/"+group+"/")
				}) {
					t.Errorf("no case of %s was judged", group)
				}
			}
		})
	}
}
