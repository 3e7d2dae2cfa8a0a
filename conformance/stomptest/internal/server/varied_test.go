package server

import (
	"bytes"
	"context"
	"io"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/stomp/broker"
	"github.com/assay/assay/spec/testtier"
)

// fuzzUntilFound runs generators until they have a defect, and returns what they have found.
func fuzzUntilFound(t *testing.T, cfg conformance.Config, only ...string) []report.Defect {
	t.Helper()
	ctx, stop := context.WithCancel(virtual.Context(t))
	defer stop()
	cfg.For, cfg.Sessions, cfg.Selection = time.Hour, 60, conformance.Selection{Only: only}
	cfg.Progress = func(p conformance.Progress) {
		if p.Counts[conformance.Fail]+p.Counts[conformance.Lax] > 0 || p.Search != nil && p.Search.Rounds > 20 {
			stop()
		}
	}
	res, err := conformance.Run(ctx, Suite().Campaign(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Log("seed", cfg.Seed, report.Explored(*res.Footer.Search))
	return report.Join(nil, res).Summary().Targets[0].Defects
}

// perLink returns a fault with a state of its own for each connection.
func perLink[S any](apply func(state *S, l *link, f *passing)) func(*link, *passing) {
	var states sync.Map
	return func(l *link, f *passing) {
		state, _ := states.LoadOrStore(l, new(S))
		apply(state.(*S), l, f)
	}
}

// firstSubscriberOwnsTopic ends the deliveries of a topic when the connection of its first subscriber is gone.
func firstSubscriberOwnsTopic() func(*link, *passing) {
	var owners sync.Map
	return func(l *link, f *passing) {
		if topic := f.Get("destination"); f.is("SUBSCRIBE") && strings.HasPrefix(topic, "/topic/") {
			owners.LoadOrStore(topic, l)
		} else if owner, owned := owners.Load(topic); owned && f.is("MESSAGE") {
			f.drop = owner.(*link).gone.Load()
		}
	}
}

// Each of these needs an input that no case has.
func unwrittenFaults() []fault {
	return []fault{
		{"underscores", "^Drops a user header when a header name contains an underscore$", on("MESSAGE", func(_ *link, f *passing) {
			f.user(func(h *wire.Header) {
				if strings.Contains(h.Name, "_") {
					h.Name = ""
				}
			})
		})},
		// Two spellings of one number become one id, of which the broker refuses the second.
		{"numeric-ids", "^The subscription header of a MESSAGE is not .* when a subscription id (is a number with a leading zero|looks like a number|is \"\\+1\")" +
			"|^Answers a valid SUBSCRIBE with ERROR when a subscription id is much like another$", on("SUBSCRIBE", func(_ *link, f *passing) {
			if n, err := strconv.Atoi(f.Get("id")); err == nil && n >= 0 {
				f.set("id", strconv.Itoa(n))
			}
		})},
		{"small-transactions", "^Does not deliver a message when it is in a transaction and 101 messages are sent$", perLink(func(staged *map[string]int, _ *link, f *passing) {
			if tx := f.Get("transaction"); f.is("BEGIN") {
				*staged = map[string]int{}
			} else if f.is("SEND") && tx != "" && *staged != nil {
				if (*staged)[tx]++; (*staged)[tx] > 100 {
					f.set("destination", "/topic/nowhere")
				}
			}
		})},
		{"large-escapes", "before its COMMIT when the body has 10241 bytes or more$", on("SEND", func(_ *link, f *passing) {
			if len(f.Body) > 10<<10 {
				f.Without("transaction")
			}
		})},
		{"first-subscriber", "^Does not deliver a message when (a client's connection ends and the destination is a topic|an earlier subscriber of the topic)", firstSubscriberOwnsTopic()},
	}
}

func TestSessionsFindWhatNoCaseHas(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, f := range testtier.Sample(unwrittenFaults(), 3) {
		virtual.Run(t, f.name, func(t *testing.T) {
			defects := fuzzUntilFound(t, conformance.Config{Target: faulty(t, f), Seed: testtier.Seed()}, "fuzz/sessions@1.2")
			if len(defects) != 1 || !f.isNamedBy(defects[0]) {
				t.Errorf("want one defect like %q:%s", f.headline, headlines(defects))
			}
		})
	}
}

// beatsUntilAMessage returns the reference behind a proxy that passes no heart-beat once the connection has had a MESSAGE.
func beatsUntilAMessage(t *testing.T) conformance.Target {
	t.Helper()
	return proxied(t, broker.Config{HeartBeat: reference.Config().HeartBeat}, func(_ *broker.Broker, client, server network.Conn) {
		var wg sync.WaitGroup
		defer wg.Wait()
		wg.Go(func() {
			_, _ = io.Copy(server, client)
			_ = server.CloseWrite()
		})
		served, buf := false, make([]byte, 8<<10)
		for {
			n, err := server.Read(buf)
			served = served || bytes.Contains(buf[:n], []byte("MESSAGE\n"))
			if !served || string(buf[:n]) != "\n" {
				_, _ = client.Write(buf[:n])
			}
			if err != nil {
				_ = client.CloseWrite()
				return
			}
		}
	})
}

func TestVariedCasesFindWhatNeedsAHistory(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Run(t, "beats", func(t *testing.T) {
		defects := fuzzUntilFound(t, conformance.Config{Target: beatsUntilAMessage(t), Seed: testtier.Seed()}, "varied/cases")
		if len(defects) != 1 || !regexp.MustCompile("heart-beat.* when the connection has received a MESSAGE$").MatchString(defects[0].Headline) {
			t.Errorf("found:%s", headlines(defects))
		}
	})
}

func TestCommandInLowerCaseHidesNoOtherDefect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	lower := fault{apply: on("MESSAGE", func(_ *link, f *passing) { f.Command = "message" })}
	commits := fault{apply: on("ABORT", func(_ *link, f *passing) { f.Command = "COMMIT" })}
	virtual.Run(t, "both", func(t *testing.T) {
		cfg := conformance.Config{Target: faulty(t, lower, commits), Selection: conformance.Selection{Only: []string{"transaction/*", "STOMP-FRAME-004"}, Version: "1.2"}}
		res := suitetest.Whole(t, Suite(), cfg, time.Hour)
		found := headlines(report.Join(nil, res).Summary().Targets[0].Defects)
		if res.Footer.Counts[conformance.Blocked] > 0 || !strings.Contains(found, "lower case") || !strings.Contains(found, "aborted transaction") {
			t.Errorf("%v:%s", res.Footer.Counts, found)
		}
	})
}

func TestVariedCasesHoldOnTheReference(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Simulate(t, testtier.Seeds(1, 20), func(t *testing.T, r *rand.Rand) {
		cfg := onReference(t, "varied/cases")
		cfg.For, cfg.Sessions, cfg.Seed = 1, testtier.Pick(100, 600), r.Uint64()
		if r.IntN(2) == 0 {
			cfg.Target = suitetest.Target(t, "ref") // which is held to more
		}
		res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Hour)
		for _, c := range res.Cases {
			if c.Verdict.Deviation() {
				t.Errorf("%v: %s", c.Notes, suitetest.Told(c))
			}
		}
		if played := res.Footer.Search.Sessions; played < cfg.Sessions/2 {
			t.Errorf("only %d of %d were decided", played, cfg.Sessions)
		}
	})
}
