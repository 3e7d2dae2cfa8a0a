package deliverytest_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/scripttest"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// A journal is an outbox in a file, whose relay sends one line at a time until it is answered. Each field is a deviation.
type journal struct {
	eofIsAck       bool
	emptiesAtStart bool  // what it has recovered is then only in memory
	recoveries     int   // after so many, it recovers nothing
	page           int   // it recovers no more messages than that
	segment        int   // the last message of each is neither recovered nor resent
	resends        int   // of a stream, after which it resends nothing
	wrapsAt        int   // the receiver drops the message with that number
	skipsAtStart   int   // the receiver drops its first message after it has been started that often
	wearsOut       int64 // the receivers hand everything over twice once they have had so many messages together
	hitsNeighbours bool  // when any connection ends, the receivers drop the next message of all others

	received, ended atomic.Int64
}

func number(text string) (n int) {
	_, _ = fmt.Sscanf(text, "m%d", &n)
	return n
}

func (j *journal) endsSegment(text string) bool { return j.segment > 0 && number(text)%j.segment == 0 }

func (j *journal) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	l, err := network.Listen(ctx, e.Address())
	if err != nil {
		return err
	}
	context.AfterFunc(ctx, func() { l.Close() })
	var skips atomic.Bool
	if e.State != "" && j.skipsAtStart > 0 {
		if _, err := os.MkdirTemp(e.State, "start-"); err != nil {
			return err
		}
		starts, _ := filepath.Glob(filepath.Join(e.State, "start-*"))
		skips.Store(len(starts) == j.skipsAtStart)
	}
	serve := func(c net.Conn) {
		defer c.Close()
		for r, ended := bufio.NewReader(c), j.ended.Load(); ; ended = j.ended.Load() {
			line, err := r.ReadString('\n')
			if err != nil {
				time.Sleep(time.Millisecond)
				if ctx.Err() == nil {
					j.ended.Add(1)
				}
				return
			}
			text := strings.TrimSpace(line)
			if deliverytest.Failpoint(events, "received", text) != nil {
				return
			}
			if number(text) != j.wrapsAt && !skips.Swap(false) && !(j.hitsNeighbours && ended != j.ended.Load()) {
				events.Got(text)
			}
			if j.wearsOut > 0 && j.received.Add(1) > j.wearsOut {
				events.Got(text)
			}
			fmt.Fprintln(c)
		}
	}
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			go serve(c)
		}
	}()
	return nil
}

// pending reads the file, in which a text is a message, "-" before a text its answer, and "!" a start.
func (j *journal) pending(name string) (texts []string) {
	data, _ := os.ReadFile(name)
	for _, entry := range strings.Fields(string(data)) {
		if answered, ok := strings.CutPrefix(entry, "-"); ok {
			texts = slices.DeleteFunc(texts, func(text string) bool { return text == answered })
		} else if entry != "!" && !j.endsSegment(entry) {
			texts = append(texts, entry)
		}
	}
	switch {
	case j.emptiesAtStart:
		_ = os.Remove(name)
	case j.recoveries > 0 && strings.Count(string(data), "!") > j.recoveries:
		return nil
	case j.page > 0:
		return texts[:min(len(texts), j.page)]
	}
	return texts
}

func (j *journal) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (func(string), error) {
	queue, log := make(chan string, 1024), io.Discard
	if e.State != "" {
		name := filepath.Join(e.State, "journal")
		for _, text := range j.pending(name) {
			queue <- text
		}
		file, err := os.OpenFile(name, os.O_CREATE|os.O_WRONLY|os.O_APPEND, 0o600)
		if err != nil {
			return nil, err
		}
		context.AfterFunc(ctx, func() { file.Close() })
		log = file
		fmt.Fprintln(log, "!")
	}
	go j.relay(ctx, e, queue, log)
	return func(text string) {
		fmt.Fprintln(log, text)
		events.Acked(text)
		queue <- text
	}, nil
}

func (j *journal) relay(ctx context.Context, e deliverytest.Endpoint, queue <-chan string, log io.Writer) {
	var c net.Conn
	resends := 0
	done := func(text string) bool {
		if c == nil {
			dialled, err := network.Dial(ctx, e.Address())
			if err != nil {
				return false
			}
			context.AfterFunc(ctx, func() { dialled.Close() })
			c = dialled
		}
		fmt.Fprintln(c, text)
		_, err := c.Read(make([]byte, 1))
		if err == nil {
			return true
		}
		c.Close()
		c, resends = nil, resends+1
		return j.eofIsAck && err == io.EOF || j.resends > 0 && resends > j.resends || e.State == "" && j.endsSegment(text)
	}
	for {
		select {
		case <-ctx.Done():
			return
		case text := <-queue:
			for !done(text) && ctx.Err() == nil {
				time.Sleep(20 * time.Millisecond)
			}
			fmt.Fprintln(log, "-"+text)
		}
	}
}

const loses = "Loses acknowledged messages"

// wantDefect checks that a run has one defect, whose headline matches a pattern; if that is empty, that it has held.
func wantDefect(t *testing.T, res *conformance.Result, headlines []string, pattern string) {
	t.Helper()
	if pattern == "" && res.Footer.Exit == conformance.ExitHeld {
		return
	}
	if len(headlines) != 1 || !regexp.MustCompile("^"+pattern+"$").MatchString(headlines[0]) {
		t.Fatalf("defects %q, want %q\n%s", headlines, pattern, told(res))
	}
}

// wantReplay checks that the replay of a run's first fail repeats it.
func wantReplay(t *testing.T, suite *conformance.Suite, cfg conformance.Config, res *conformance.Result) {
	t.Helper()
	failed := res.Cases[slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict == conformance.Fail })]
	replay, err := conformance.ReadReplay(filepath.Join(cfg.Out, failed.Replay))
	if err != nil {
		t.Fatal(err)
	}
	cfg.For, cfg.Out, cfg.Steps, cfg.Selection.Only, cfg.Profile.Sections = 0, "", replay.Steps, []string{replay.Case}, nil
	if again, _ := run(t, suite.ForReplay(replay.Case), cfg); again.Footer.Exit != conformance.ExitBroken {
		t.Errorf("the replay exits %d\n%s", again.Footer.Exit, told(again))
	}
}

func TestTheFirstRoundHasAgeRepeatsAndBystanders(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	type row struct {
		library  *journal
		headline string
	}
	each(t, map[string]row{
		"sound":           {&journal{}, ""},
		"wraps":           {&journal{wrapsAt: 256}, loses + ` without any network fault, at an age of 25\d messages`},
		"segments":        {&journal{segment: 1000}, loses + onTheLink + `, at an age of 999 messages`},
		"three resends":   {&journal{resends: 3}, loses + onTheLink},
		"hits neighbours": {&journal{hitsNeighbours: true}, loses + " in a healthy stream, while other streams have faults"},
	}, func(t *testing.T, want row) {
		cfg, suite := config(suitetest.InGo(), "at-least-once"), deliverytest.SuiteFor(want.library)
		cfg.Selection.Only, cfg.For, cfg.Out, cfg.Sessions = []string{"delivery/fuzz/schedules"}, 1, t.TempDir(), 48
		res, headlines := run(t, suite.Campaign(), cfg)
		if wantDefect(t, res, headlines, want.headline); want.headline != "" {
			wantReplay(t, suite, cfg, res)
		}
	})
}

func TestWhatHeldAtFirstIsTriedAtTheEnd(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := config(suitetest.InGo(), "at-most-once")
		cfg.Selection.Only, cfg.Out = []string{"delivery/no-fault/*"}, t.TempDir()
		res, headlines := run(t, deliverytest.SuiteFor(&journal{wearsOut: 200}), cfg)
		wantDefect(t, res, headlines, `Delivers a message twice in a new stream, once \d+ messages have been sent in others`)
	})
}

func TestACampaignKillsTheBroker(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		broker := startBroker(t)
		cfg := configWith(suitetest.InGo(), deliverytest.Settings{Expect: []string{"at-most-once"}, Broker: broker.address, Crash: []string{"broker"}})
		cfg.Selection.Only, cfg.For, cfg.Sessions = []string{"delivery/fuzz/broker-kills"}, 1, 8
		kills := 0
		cfg.Revive, cfg.Pause = broker.start, broker.pause
		cfg.Kill = func() {
			kills++
			broker.stop()
		}
		res, headlines := run(t, deliverytest.SuiteFor(echoing{"me", new(sync.Map)}).Campaign(), cfg)
		// The library does the same after a mere cut.
		wantDefect(t, res, headlines, "Delivers a message twice"+onTheLink)
		if kills == 0 {
			t.Error("the broker was not killed")
		}
	})
}

func TestACampaignKillsTheSender(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	const killed = loses + " after the sender is killed"
	atOnce(t, map[string]string{
		"journal":                     "",
		"journal that empties":        killed + ", and again during its recovery",
		"journal with two recoveries": killed + " 3 times",
		"journal with a page":         killed + " with 101 messages queued",
		"journal with segments":       killed + ", at an age of 6[0-3] messages", // the burst behind any of these can reach message 64
		"journal that takes EOF":      loses + onTheLink,
	}, func(t *testing.T, headline string) {
		name := strings.ReplaceAll(filepath.Base(t.Name()), "_", " ")
		settings := deliverytest.Settings{Expect: []string{"at-least-once"}, Crash: []string{"sender"}}
		if name == "journal with segments" {
			settings.Backlog = 50 // a longer one would reach the end of a segment too
		}
		cfg := configWith(program(name), settings)
		cfg.Selection.Only, cfg.For, cfg.Out, cfg.Sessions = []string{"delivery/fuzz/sender-kills"}, 1, t.TempDir(), 110
		cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(time.Second), Case: conformance.Duration(time.Minute)}
		res, headlines := run(t, deliverytest.Suite().Campaign(), cfg)
		if wantDefect(t, res, headlines, headline); headline != "" {
			wantReplay(t, deliverytest.Suite(), cfg, res)
			script := scripttest.Of(t, res)
			script.Exits(t, 1, "--", os.Args[0], "toy", name)
		}
	})
}

func TestACampaignKillsTheReceiver(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	atOnce(t, map[string]string{
		"journal":            "",
		"journal that skips": loses + ` after the receiver is killed( twice|, and again during its recovery)( at "received")?`,
	}, func(t *testing.T, headline string) {
		name := strings.ReplaceAll(filepath.Base(t.Name()), "_", " ")
		cfg := configWith(program(name), deliverytest.Settings{Expect: []string{"at-least-once"}, Crash: []string{"receiver"}})
		cfg.Selection.Only, cfg.For, cfg.Sessions = []string{"delivery/fuzz/receiver-kills"}, 1, 110
		cfg.Profile.Deadlines = conformance.ProfileDeadlines{Reply: conformance.Duration(time.Second), Case: conformance.Duration(time.Minute)}
		res, headlines := run(t, deliverytest.Suite().Campaign(), cfg)
		wantDefect(t, res, headlines, headline)
	})
}

func TestNoKillIsBlamedForWhatItsCutDoes(t *testing.T) {
	testtier.Long(t)
	t.Parallel()
	cfg := configWith(program("journal that takes EOF"), deliverytest.Settings{Expect: []string{"at-least-once"}, Crash: []string{"sender", "receiver"}})
	cfg.Selection.Only, cfg.Profile.Deadlines.Reply = []string{"delivery/*-{crash,error}/*"}, conformance.Duration(time.Second)
	res, headlines := run(t, deliverytest.Suite(), cfg)
	wantDefect(t, res, headlines, loses+onTheLink)
}
