package conformance_test

import (
	"context"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
)

// A digitTarget breaks a law on an input with a 3, and dies of one with a 7.
type digitTarget struct {
	wrong, fragile bool
	dead           atomic.Bool
}

func (d *digitTarget) suite() *conformance.Suite {
	alive := func(_ context.Context, t *conformance.T) {
		if d.dead.Load() {
			t.Inconclusive("refused")
		}
	}
	inputs := generate.Inputs[[]int]{
		Runs: 40, AtOnce: 4,
		Draw: func(r *rand.Rand) []int { return generate.UpTo(r, 8, 1, 2, 3, 7) },
		Check: func(digits []int) func(context.Context, *conformance.T) {
			return func(ctx context.Context, t *conformance.T) {
				alive(ctx, t)
				d.dead.CompareAndSwap(false, d.fragile && slices.Contains(digits, 7))
				t.Check(!d.wrong || !slices.Contains(digits, 3), "STOMP-SEND-004", "three is relayed", "3", "nothing")
			}
		},
	}
	return &conformance.Suite{
		Name: "digits", Protocol: "stomp", Alive: alive, Death: "STOMP-DISCONNECT-004",
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{Stop: func() {}}, nil
		},
		Probe: func(context.Context, *conformance.T) conformance.Capabilities { return conformance.Capabilities{} },
		Cases: []conformance.Case{
			{ID: "innocent", Laws: []string{"STOMP-SEND-004"}, Run: alive},
			{ID: "digits", Laws: []string{"STOMP-SEND-004"}, Run: func(_ context.Context, t *conformance.T) { inputs.Judge(t) }},
		},
	}
}

func (d *digitTarget) revive(context.Context) error {
	d.dead.Store(false)
	return nil
}

// fuzz plays one round and returns each fail with its steps.
func (d *digitTarget) fuzz(t *testing.T, corpus string) (fails string) {
	t.Helper()
	res, err := conformance.Run(t.Context(), d.suite(), conformance.Config{
		Target: suitetest.Target(t, "ref"), For: 1, Out: t.TempDir(), Corpus: corpus, Revive: d.revive,
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		if c.Verdict == conformance.Fail {
			replay, err := conformance.ReadReplay(filepath.Join(res.Dir, c.Replay))
			if err != nil {
				t.Fatal(err)
			}
			fails += c.ID + " " + c.Findings[0].Law + " " + strings.Join(strings.Fields(string(replay.Steps)), "")
		}
	}
	return fails
}

func TestCrashIsBlamedAndShrunk(t *testing.T) {
	if got := (&digitTarget{fragile: true}).fuzz(t, ""); got != "digits/round-1 STOMP-DISCONNECT-004 [[7]]" {
		t.Error(got)
	}
}

func TestCorpusResumes(t *testing.T) {
	corpus := t.TempDir()
	const found = "digits/round-2 STOMP-SEND-004 [[3]]"
	for i, want := range []string{"", found, found, "", found} {
		if got := (&digitTarget{wrong: want != ""}).fuzz(t, corpus); got != want {
			t.Errorf("run %d: %q, want %q", i+1, got, want)
		}
	}
}

func TestDamagedCorpusIsRefusedAndKept(t *testing.T) {
	for _, content := range []string{"", "{}", `{"format":2}`, `{"format":1,"next_round":0}`} {
		file := filepath.Join(t.TempDir(), "digits-seed-1-shard-1-of-1.json")
		if err := os.WriteFile(file, []byte(content), 0o600); err != nil {
			t.Fatal(err)
		}
		_, err := conformance.Run(t.Context(), new(digitTarget).suite(), conformance.Config{Target: suitetest.Target(t, "ref"), For: 1, Corpus: filepath.Dir(file)})
		if kept, _ := os.ReadFile(file); err == nil || !strings.Contains(err.Error(), file) || string(kept) != content {
			t.Errorf("%q: error %v, left %q", content, err, kept)
		}
	}
}

// A target that works for one round must not be green for the whole campaign.
func TestTargetThatStopsWorkingIsNotGreen(t *testing.T) {
	for _, dies := range []bool{false, true} {
		d, rounds := new(digitTarget), 0
		suite := d.suite().WithCases(conformance.Case{ID: "once", Laws: []string{"STOMP-SEND-004"}, Run: func(_ context.Context, t *conformance.T) {
			t.Rand()
			rounds++
			if rounds > 1 {
				d.dead.Store(dies)
				t.Inconclusive("nothing is delivered")
			}
		}})
		suite.Death = ""
		res, err := conformance.Run(t.Context(), suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 5 * time.Second})
		if err != nil || res.Footer.Exit != conformance.ExitInconclusive {
			t.Errorf("dies %v: %+v, %v", dies, res.Footer, err)
		}
	}
}

// Such as a refusal by a broker with a connection limit.
func TestFindingThatNeedsConcurrentInputsIsNoFail(t *testing.T) {
	suite := new(digitTarget).suite().WithCases(conformance.Case{ID: "limit", Laws: []string{"STOMP-SEND-004"}, Run: func(_ context.Context, t *conformance.T) {
		var trials atomic.Int32
		generate.Inputs[int]{Runs: 2, AtOnce: 2, Draw: (*rand.Rand).Int, Check: func(int) func(context.Context, *conformance.T) {
			return func(_ context.Context, t *conformance.T) {
				t.Check(trials.Add(1) != 2, "STOMP-SEND-004", "the second of a batch is served", "an answer", "a refusal")
			}
		}}.Judge(t)
	}})
	res, err := conformance.Run(t.Context(), suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 1})
	if err != nil || res.Footer.Exit != conformance.ExitInconclusive {
		t.Errorf("%+v, %v", res.Footer.Counts, err)
	}
}

// One crash must neither hide another nor cost the other generators their turn.
func TestEveryGeneratorRunsBesideCrashes(t *testing.T) {
	d := &digitTarget{fragile: true}
	suite := d.suite()
	other := suite.Cases[1]
	other.ID = "other"
	suite.Cases[0].Run = func(ctx context.Context, t *conformance.T) {
		t.Rand()
		suite.Alive(ctx, t)
	}
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	res, err := conformance.Run(ctx, suite.WithCases(suite.Cases[1], other, suite.Cases[0]), conformance.Config{
		Target: suitetest.Target(t, "ref"), For: time.Minute, Revive: d.revive, Progress: func(p conformance.Progress) {
			if p.Last.ID == "innocent/round-1" {
				stop()
			}
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, c := range res.Cases {
		got = append(got, c.ID+" "+string(c.Verdict))
	}
	slices.Sort(got)
	if !slices.Equal(got, []string{"digits/round-1 fail", "innocent pass", "other/round-1 fail"}) {
		t.Errorf("got %q", got)
	}
}

func TestUnconfirmedFindingHidesNoLaterOne(t *testing.T) {
	for steady, want := range map[bool]conformance.Verdict{true: conformance.Fail, false: conformance.Inconclusive} {
		virtual.Test(t, func(t *testing.T) {
			var rounds atomic.Int32
			suite := new(digitTarget).suite().WithCases(conformance.Case{ID: "race", Laws: []string{"STOMP-SEND-004"}, Run: func(_ context.Context, t *conformance.T) {
				t.Rand()
				generated := t.Replaying() == nil
				if generated {
					time.Sleep(time.Second)
					t.Steps(rounds.Add(1))
				}
				t.Check(!generated && (!steady || string(t.Replaying()) == "1"), "STOMP-SEND-004", "it is relayed", "m", "nothing")
			}})
			res, err := conformance.Run(virtual.Context(t), suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 10 * time.Second})
			if err != nil || len(res.Cases) != 1 || res.Cases[0].Verdict != want {
				t.Errorf("steady %v: %v, %v", steady, res.Footer.Counts, err)
			}
		})
	}
}

// The rounds of a client suite go on while a finding is confirmed, and pass over it.
func TestIndependentRoundsReportAFindingOnce(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	defer stop()
	var passedOver, confirmations atomic.Int32
	enough := make(chan struct{})
	run := func(_ context.Context, t *conformance.T) {
		t.Rand()
		t.Steps(1)
		if t.Replaying() != nil {
			confirmations.Add(1)
			<-enough
		}
		known := t.Reported("STOMP-SEND-004", "it is relayed")
		if known && passedOver.Add(1) == 10 {
			close(enough)
		}
		t.Check(known, "STOMP-SEND-004", "it is relayed", "m", "nothing")
	}
	laws := []string{"STOMP-SEND-004"}
	suite := new(digitTarget).suite().WithCases(conformance.Case{ID: "a", Laws: laws, Run: run}, conformance.Case{ID: "b", Laws: laws, Run: run})
	suite.Clients, suite.Death, suite.Schemes = true, "", []string{"exec"}
	res, err := conformance.Run(ctx, suite, conformance.Config{Target: conformance.ExecTarget([]string{os.Args[0]}), For: time.Minute, Progress: func(p conformance.Progress) {
		if p.Counts[conformance.Fail] > 0 {
			stop()
		}
	}})
	if err != nil || res.Footer.Counts[conformance.Fail] != 1 || confirmations.Load() != 1 {
		t.Errorf("%v after %d confirmations, %v", res.Footer.Counts, confirmations.Load(), err)
	}
}

func sleeper(id string, endless bool, run func(*conformance.T)) conformance.Case {
	return conformance.Case{ID: id, Laws: []string{"STOMP-SEND-004"}, Explores: true, Endless: endless, Run: func(_ context.Context, t *conformance.T) {
		t.Rand()
		t.Steps(1)
		run(t)
	}}
}

func TestSearchGoesOnBesideASlowRoundAndEndsOnTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions := 0
		suite := new(digitTarget).suite().WithCases(
			sleeper("slow", false, func(*conformance.T) { time.Sleep(15 * time.Second) }),
			sleeper("endless", true, func(t *conformance.T) {
				for ; !t.TimeUp(); sessions++ {
					time.Sleep(101 * time.Millisecond)
				}
			}),
		)
		res := suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 14 * time.Second}, time.Hour)
		if sessions < 135 || sessions > 140 {
			t.Errorf("%d sessions of 101 ms in 14 s: %+v", sessions, res.Footer.Search)
		}
	})
}

func TestSearchGoesOnBesideASlowRoundWithMoreGeneratorsThanPlayAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions := 0
		var others atomic.Int32
		other := func(*conformance.T) {
			others.Add(1)
			time.Sleep(time.Second)
		}
		suite := new(digitTarget).suite().WithCases(
			sleeper("slow", false, func(*conformance.T) { time.Sleep(30 * time.Second) }),
			sleeper("endless", true, func(t *conformance.T) {
				for ; !t.TimeUp(); sessions++ {
					time.Sleep(101 * time.Millisecond)
				}
			}),
			sleeper("third", false, other), sleeper("fourth", false, other),
		)
		suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 29 * time.Second, Parallel: 2}, time.Hour)
		if sessions < 250 || others.Load() != 2 {
			t.Errorf("%d sessions of 101 ms in 29 s, and %d rounds of the two other generators", sessions, others.Load())
		}
	})
}

func TestSearchGoesOnWhileAnEndlessRoundShrinksForLong(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		sessions := 0
		suite := new(digitTarget).suite().WithCases(
			sleeper("shrinks", true, func(*conformance.T) { time.Sleep(50 * time.Second) }),
			sleeper("searches", true, func(t *conformance.T) {
				for ; !t.TimeUp(); sessions++ {
					time.Sleep(101 * time.Millisecond)
				}
			}),
		)
		suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 49 * time.Second}, time.Hour)
		if sessions < 450 {
			t.Errorf("%d sessions of 101 ms in 49 s", sessions)
		}
	})
}

func TestOnlyALongCampaignOpensWithSomeGeneratorsAlone(t *testing.T) {
	for length, delay := range map[time.Duration]time.Duration{39 * time.Second: 0, 40 * time.Second: 10 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			began := time.Now()
			var starts []time.Duration
			opener := sleeper("opens", true, func(t *conformance.T) {
				for !t.TimeUp() {
					time.Sleep(101 * time.Millisecond)
				}
			})
			opener.Opens = true
			other := sleeper("other", false, func(*conformance.T) {
				starts = append(starts, time.Since(began))
				time.Sleep(time.Second)
			})
			cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: length}
			suitetest.Whole(t, new(digitTarget).suite().WithCases(opener, other), cfg, time.Hour)
			if len(starts) == 0 || starts[0].Truncate(time.Second) != delay {
				t.Errorf("in a campaign of %v the other generator starts after %v, want %v", length, starts, delay)
			}
		})
	}
}

func TestFindingsOfOneTurnAreConfirmedSideBySide(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var cases []conformance.Case
		for _, id := range []string{"a", "b", "c"} {
			cases = append(cases, sleeper(id, false, func(t *conformance.T) {
				time.Sleep(2 * time.Second)
				t.Check(t.Reported("STOMP-SEND-004", id), "STOMP-SEND-004", id, "m", "nothing")
			}))
		}
		cfg := conformance.Config{Target: suitetest.Target(t, "ref"), For: time.Second}
		f := suitetest.Whole(t, new(digitTarget).suite().WithCases(cases...), cfg, time.Hour).Footer
		if f.Counts[conformance.Fail] != 3 || f.Search.Confirming < 2 || f.Search.Confirming > 5 {
			t.Errorf("%v after %+v", f.Counts, f.Search)
		}
	})
}

func TestTheSearchGoesOnWhileAFindingIsConfirmed(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const law, reason = "STOMP-SEND-004", "a message arrives"
		var confirming atomic.Bool
		var confirmations, beside atomic.Int32
		suite := new(digitTarget).suite().WithCases(conformance.Case{ID: "loses", Laws: []string{law}, Run: func(_ context.Context, t *conformance.T) {
			t.Steps(t.Rand().Int())
			if t.Replaying() != nil {
				confirmations.Add(1)
				confirming.Store(true)
				defer confirming.Store(false)
			} else if confirming.Load() {
				beside.Add(1)
			}
			time.Sleep(t.Timing().Reply)
			t.Expect(t.Reported(law, reason), conformance.Break{Law: law, Reason: reason, Expected: "one", Seen: "none", Timed: true})
		}})
		f := suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 30 * time.Second}, time.Hour).Footer
		if f.Counts[conformance.Fail] != 1 || confirmations.Load() != 1 || beside.Load() < 5 || f.Millis > 35_000 {
			t.Errorf("%v after %.0f ms, %d confirmations with %d rounds beside them", f.Counts, f.Millis, confirmations.Load(), beside.Load())
		}
	})
}

func TestAFindingIsConfirmedWithoutWaitingForSlowerRounds(t *testing.T) {
	virtual.Test(t, func(t *testing.T) {
		const law, reason = "STOMP-SEND-004", "a message arrives"
		began := time.Now()
		var confirmed []time.Duration
		suite := new(digitTarget).suite().WithCases(
			sleeper("slow", false, func(*conformance.T) { time.Sleep(15 * time.Second) }),
			sleeper("loses", false, func(t *conformance.T) {
				time.Sleep(time.Second)
				if t.Replaying() != nil {
					confirmed = append(confirmed, time.Since(began))
				}
				t.Check(t.Reported(law, reason), law, reason, "one", "none")
			}),
		)
		f := suitetest.Whole(t, suite, conformance.Config{Target: suitetest.Target(t, "ref"), For: 10 * time.Second}, time.Hour).Footer
		if f.Counts[conformance.Fail] != 1 || len(confirmed) != 1 || confirmed[0] > 3*time.Second {
			t.Errorf("%v, confirmed at %v", f.Counts, confirmed)
		}
	})
}
