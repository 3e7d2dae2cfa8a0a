package deliverytest_test

import (
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec"
	"github.com/assay/assay/spec/testtier"
)

// programs are the libraries that the test binary serves as a driver.
var programs = map[string]deliverytest.Library{
	"sound": toy{}, "duplicates": toy{noDedupe: true}, "panics": toy{panicOnHalfAck: true}, "turns": toy{oldTakesTurns: true},
	"window": toy{window: 20}, "loses": toy{ackOnWrite: true}, "mute": toy{forgetsAnswers: true},
	"slow":    toy{halfLines: true, slowStart: 1500 * time.Millisecond},
	"crowded": &crowded{most: 20}, "dies in a crowd": &crowded{most: 20, dies: true},
	"delays":        delaying{toy{halfLines: true}, 1800 * time.Millisecond},
	"loses, delays": delaying{toy{ackOnWrite: true}, 1800 * time.Millisecond},
	"sound, delays": delaying{toy{}, 1800 * time.Millisecond},
	"atomic inbox":  inbox{}, "effect first": inbox{first: "effect"}, "mark first": inbox{first: "mark"},
	"atomic, no points": inbox{pause: 20 * time.Millisecond}, "mark first, no points": inbox{first: "mark", pause: 10 * time.Millisecond},
	"reports nothing at work": unreporting{inbox{pause: time.Millisecond}},
	"queue":                   driver.Queue{}, "queue that goes on": faultyQueue{goesOn: true}, "queue that marks starts": faultyQueue{marksStarts: true},
	"queue without handlers": faultyQueue{silent: true},
	"delays too long":        delaying{toy{}, 6 * time.Second},

	"shop": shop{}, "shop without an outbox": shop{noOutbox: true}, "shop that posts first": shop{postsFirst: true},
	"shop without a scan": shop{noScan: true}, "shop that checks first": shop{checksFirst: true},
	"dies of many faults": &fragile{}, "repeats late": repeating(1500 * time.Millisecond),

	"journal": &journal{}, "journal that empties": &journal{emptiesAtStart: true}, "journal with two recoveries": &journal{recoveries: 2},
	"journal with a page": &journal{page: 100}, "journal with segments": &journal{segment: 64}, "journal that takes EOF": &journal{eofIsAck: true},
	"journal that skips": &journal{skipsAtStart: 3},
}

// crowded hangs for good, or dies, once too many runs are open.
type crowded struct {
	toy
	most int64
	dies bool
	open atomic.Int64
	hung atomic.Bool
}

func (c *crowded) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	context.AfterFunc(ctx, func() { c.open.Add(-1) })
	if c.open.Add(1) > c.most || c.hung.Load() {
		if c.dies {
			panic("too many")
		}
		c.hung.Store(true)
		<-ctx.Done()
	}
	return c.toy.Receiver(ctx, e, events)
}

// fragile dies once the faults of several runs have made sends fail, so that no schedule does that alone.
type fragile struct {
	toy
	failedRuns atomic.Int64
}

type onFailed struct {
	deliverytest.Events
	failed func()
}

func (o onFailed) Failed(text string) {
	o.failed()
	o.Events.Failed(text)
}

func (f *fragile) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	return toy{failsUnacked: true}.Sender(ctx, e, onFailed{events, sync.OnceFunc(func() {
		if f.failedRuns.Add(1) == 6 {
			panic("a rare race")
		}
	})})
}

func TestExitsAreCountedAcrossSchedules(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	cfg := config(program("dies of many faults"), sound)
	cfg.Selection.Only, cfg.Out, cfg.Parallel, cfg.Sessions = []string{"*/cut"}, t.TempDir(), 4, 0
	// An exit that follows a void run is not counted, and with these deadlines only a long stall makes one void.
	cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(3 * time.Second), Quiet: conformance.Duration(2 * time.Second)}
	res, _ := run(t, deliverytest.Suite(), cfg)
	if text := written(t, res); res.Footer.Exit != conformance.ExitBroken || !strings.Contains(text, "times with this error") || !strings.Contains(text, "a rare race") {
		t.Error(text)
	}
}

func program(name string) conformance.Target {
	return conformance.ExecTarget([]string{os.Args[0], "toy", name})
}

// written returns the terminal report of a run.
func written(t *testing.T, res *conformance.Result) string {
	t.Helper()
	laws, _ := spec.Load() // run has loaded them
	if _, err := report.WriteFiles(res.Dir, []string{"terminal"}, report.Options{Laws: laws, Brief: true}, res); err != nil {
		t.Fatal(err)
	}
	text, _ := os.ReadFile(filepath.Join(res.Dir, "result.txt"))
	return string(text)
}

func TestDefectsOfADriverProgram(t *testing.T) {
	testtier.Slow(t)
	testtier.LongUnderRace(t)
	t.Parallel()
	type row struct {
		settings             deliverytest.Settings
		only, headline, says string
	}
	expect := func(names string) deliverytest.Settings {
		return deliverytest.Settings{Expect: strings.Split(names, ",")}
	}
	silent := deliverytest.Settings{Expect: []string{"ordered"}, Keepalive: conformance.Duration(time.Second)}
	backlog := deliverytest.Settings{Expect: []string{"ordered"}, Backlog: 50}
	// On a busy machine the sends of a recovery must still come while both connections live.
	overlapping := expect(sound)
	overlapping.HalfOpen = conformance.Duration(4 * time.Second)
	rows := map[string]row{
		"panics": {expect(sound), "*/cut", "Crashes the process" + onTheLink, "the library says: panic: half an ack"},
		"turns":  {overlapping, "*/half-open", "Delivers messages out of order" + onTheLink, "during the recovery"},
		"window": {backlog, "*/backlog", "Stops delivering after a backlog on the sender's link", "m4-"},
		"sound":  {silent, "*/keepalive", "Keeps a silent connection for longer than promised", "--keepalive is 1s"},
		"loses":  {expect(sound), "*/cut", "Loses acknowledged messages" + onTheLink, "within 9s"},
	}
	if testtier.Full() {
		rows["duplicates"] = row{expect(sound), "*/second-cut", "Delivers a message twice" + onTheLink, "arrived again"}
		rows["slow"] = row{expect(sound), "*/cut", "Delivers a text that was never sent" + onTheLink, "arrived and was never sent"}
		rows["mute"] = row{expect("answered"), "*/swallow", "Never answers a send" + onTheLink, "had no answer"}
	}
	atOnce(t, rows, func(t *testing.T, want row) {
		name := filepath.Base(t.Name())
		cfg := configWith(program(name), want.settings)
		cfg.Selection.Only, cfg.Out, cfg.Sessions = []string{want.only}, t.TempDir(), 12
		if name == "panics" || name == "slow" {
			cfg.Sessions = 100 // all of them, since few cut inside an ack or a text
		}
		cfg.Profile.Deadlines.Reply = conformance.Duration(time.Second)
		res, headlines := run(t, deliverytest.Suite(), cfg)
		text := written(t, res)
		if !slices.Equal(headlines, []string{want.headline}) || !strings.Contains(text, want.says) {
			t.Fatal(text)
		}
		script := scripttest.Of(t, res)
		script.Exits(t, 1, "--", os.Args[0], "toy", name)
		if name != "sound" && testtier.Full() {
			script.Exits(t, 0, "--", os.Args[0], "toy", "sound")
		}
	})
}

func TestAnotherConnectionIsNoNoticeOfSilence(t *testing.T) {
	t.Parallel()
	each(t, map[string]toy{"pool": {spare: true}, "replaces": {spare: true, replaces: true}}, func(t *testing.T, library toy) {
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"at-least-once"}, Keepalive: conformance.Duration(3 * time.Second)})
		cfg.Selection.Only = []string{"*/sender-link/keepalive"}
		res, headlines := run(t, deliverytest.SuiteFor(library), cfg)
		if held := res.Footer.Exit == conformance.ExitHeld; headlines != nil || held != library.replaces {
			t.Errorf("exit %d\n%s", res.Footer.Exit, told(res))
		}
	})
}

func TestDriverThatCannotServeManyRuns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	atOnce(t, map[string]int{"crowded": conformance.ExitHeld, "dies in a crowd": conformance.ExitInconclusive}, func(t *testing.T, exit int) {
		cfg := config(program(strings.ReplaceAll(filepath.Base(t.Name()), "_", " ")), sound)
		cfg.Selection.Only, cfg.Out, cfg.Parallel, cfg.Sessions = []string{"*/cut"}, t.TempDir(), 8, 28
		res, headlines := run(t, deliverytest.Suite(), cfg)
		says := "--parallel"
		if exit == conformance.ExitInconclusive {
			says = "process_test.go" // in the stack of its panic
		}
		if text := written(t, res); headlines != nil || res.Footer.Exit != exit || !strings.Contains(text, says) {
			t.Errorf("exit %d\n%s", res.Footer.Exit, text)
		}
	})
}

func TestHeadlineSaysHowMuchWasPlayed(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), sound)
		cfg.Selection.Only, cfg.Out, cfg.Sessions = []string{"*/cut"}, t.TempDir(), 2
		res, _ := run(t, deliverytest.SuiteFor(toy{}), cfg)
		// There is a schedule for each byte of the measured exchange, which is longer on a busy machine.
		text := written(t, res)
		left := regexp.MustCompile(`; (\d+) more were not`).FindStringSubmatch(text)
		if left == nil {
			t.Fatal(text)
		}
		skipped, _ := strconv.Atoi(left[1])
		all := cfg.Sessions + skipped
		if want := fmt.Sprintf("No defects. Played 2 of %d schedules (%d%%), in", all, 200/all); !strings.Contains(text, want) || strings.Contains(text, "100%") {
			t.Errorf("want %s in:\n%s", want, text)
		}
	})
}

func TestReplayCarriesWhatWasExpected(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), "at-most-once")
		cfg.Selection.Only, cfg.Out = []string{"*/cut"}, t.TempDir()
		suite := deliverytest.SuiteFor(toy{noDedupe: true})
		run(t, suite, cfg)
		replay, err := conformance.ReadReplay(filepath.Join(cfg.Out, "replays", "delivery_sender-link_cut.json"))
		if err != nil {
			t.Fatal(err)
		}
		cfg.Out, cfg.Steps, cfg.Profile.Sections = "", replay.Steps, nil
		if res, _ := run(t, suite, cfg); res.Footer.Exit != conformance.ExitBroken {
			t.Errorf("exit %d\n%s", res.Footer.Exit, told(res))
		}
	})
}

func TestSidesAreKilled(t *testing.T) {
	testtier.Slow(t)
	testtier.LongUnderRace(t)
	t.Parallel()
	reference, _ := conformance.ParseTarget("ref")
	type row struct {
		target conformance.Target
		side   string
		want   []string
	}
	atOnce(t, map[string]row{
		"sender of the reference":   {reference, "sender", nil},
		"receiver of the reference": {reference, "receiver", nil},
		"receiver without a store":  {program("sound"), "receiver", nil},
		// A new sender numbers from 1 again, and the receiver takes that for a duplicate.
		"sender without a store": {program("sound"), "sender", []string{"Stops delivering after the sender is killed"}},
	}, func(t *testing.T, row row) {
		cfg := configWith(row.target, deliverytest.Settings{Expect: strings.Split(sound, ","), Crash: []string{row.side}})
		cfg.Selection.Only, cfg.Sessions, cfg.Profile.Deadlines.Reply = []string{"delivery/" + row.side + "-crash/*"}, 6, conformance.Duration(time.Second)
		res, headlines := run(t, deliverytest.Suite(), cfg)
		for i, headline := range headlines {
			headlines[i] = strings.Replace(headline, "Loses acknowledged messages", "Stops delivering", 1) // once its numbers have caught up
		}
		if unproven := strings.Contains(told(res), "exactly-once is not proven"); unproven != (row.side == "receiver" && !row.target.Reference()) {
			t.Errorf("said to be unproven: %v", unproven)
		}
		if strings.Contains(res.Footer.Caveat, "is not proven") == row.target.Reference() {
			t.Errorf("caveat %q", res.Footer.Caveat)
		}
		if !slices.Equal(slices.Compact(headlines), row.want) || res.Footer.Counts[conformance.Inconclusive] > 0 {
			t.Errorf("defects %q\n%s", headlines, told(res))
		}
	})
}

// restartable is a broker that echoes, and can be started again at its address.
type restartable struct {
	ctx     context.Context
	address string
	stop    func()
	paused  longlock.Mutex
}

// startBroker starts one that ends with the test.
func startBroker(t *testing.T) *restartable {
	b := &restartable{ctx: virtual.TargetContext(t), address: "127.0.0.1:0"}
	if err := b.start(b.ctx); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { b.stop() })
	return b
}

func (b *restartable) start(context.Context) error {
	l, err := network.Listen(b.ctx, b.address)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(context.Background())
	b.address, b.stop = l.Addr().String(), func() {
		l.Close()
		cancel()
	}
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			context.AfterFunc(ctx, func() { c.Close() })
			go func() { _, _ = io.Copy(pausable{c, &b.paused}, c) }()
		}
	}()
	return nil
}

func (b *restartable) pause() (resume func(), err error) {
	b.paused.Lock()
	return b.paused.Unlock, nil
}

type pausable struct {
	w      io.Writer
	paused *longlock.Mutex
}

func (p pausable) Write(data []byte) (int, error) {
	p.paused.Lock()
	defer p.paused.Unlock()
	return p.w.Write(data)
}

func TestBrokerIsKilledAndPaused(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		broker := startBroker(t)
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"at-most-once"}, Broker: broker.address, Crash: []string{"broker"}})
		kills := 0
		cfg.Selection.Only, cfg.Sessions, cfg.Revive = []string{"delivery/broker-crash/{kill,pause}"}, 12, broker.start
		cfg.Kill = func() {
			kills++
			broker.stop()
		}
		cfg.Pause = broker.pause
		res, headlines := run(t, deliverytest.SuiteFor(echoing{"me", new(sync.Map)}), cfg)
		// One kill serves the twelve schedules, and one the repeats. The library does the same after a mere cut.
		if !slices.Equal(headlines, []string{"Delivers a message twice" + onTheLink}) || kills != 2 || res.Footer.Counts[conformance.Pass] != 1 {
			t.Errorf("%d kills, defects %q\n%s", kills, headlines, told(res))
		}
	})
}
