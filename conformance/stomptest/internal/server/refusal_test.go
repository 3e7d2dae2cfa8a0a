package server

import (
	"context"
	"slices"
	"strings"
	"sync"
	syncatomic "sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// refusing refuses the n-th frame of each connection that matches.
func refusing(n int, match wire.Match) func() func(*wire.Frame) {
	return func() func(*wire.Frame) {
		seen := 0
		return func(f *wire.Frame) {
			if match(f) {
				seen++
				if seen == n {
					refuse(f)
				}
			}
		}
	}
}

func transactionalAck(f *wire.Frame) bool { return f.Command == "ACK" && f.Get("transaction") != "" }

// globalTransactions refuses an id that any connection has begun.
func globalTransactions() func() func(*wire.Frame) {
	var begun sync.Map
	return each(func(f *wire.Frame) {
		if f.Command == "BEGIN" {
			if _, used := begun.LoadOrStore(f.Get("transaction"), true); used {
				refuse(f)
			}
		}
	})
}

func closingSilently(s *setup) *setup {
	s.drop("ERROR\n")
	return s
}

func TestRefusalOfValidFramesIsAFinding(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	secondRound := wire.Match(func(f *wire.Frame) bool { return f.Command == "SEND" && string(f.Body) == "round 1" })
	for name, tc := range map[string]struct {
		broker  *setup
		id, law string
		want    conformance.Verdict
	}{
		"UNSUBSCRIBE":            {hasty(refusing(2, wire.Is("UNSUBSCRIBE"))), "unsubscribe/subscribe-again", judge.RefusalLaw, conformance.Fail},
		"UNSUBSCRIBE under load": {hasty(refusing(1, wire.Is("UNSUBSCRIBE", "receipt", "gone"))), "unsubscribe/with-messages-in-flight", judge.RefusalLaw, conformance.Fail},
		"a second ACK":           {hasty(refusing(2, transactionalAck)), "transaction/one-ack-after-another", judge.RefusalLaw, conformance.Fail},
		"an ACK nobody awaits":   {hasty(refusing(1, wire.Is("ACK"))), "subscribe/every-ack-mode-is-accepted", judge.RefusalLaw, conformance.Fail},
		"SEND, with ERROR":       {hasty(refusing(1, wire.Is("SEND", "x-user", "1"))), "ambiguity/headers-of-message", judge.RefusalLaw, conformance.Lax},
		"SEND, without ERROR":    {closingSilently(hasty(refusing(1, wire.Is("SEND", "x-user", "1")))), "ambiguity/headers-of-message", judge.RefusalLaw, conformance.Fail},
		"a case that says so":    {hasty(refusing(1, secondRound)), "unsubscribe/subscribe-again", "STOMP-SEND-004", conformance.Fail},
		"an id of another":       {hasty(globalTransactions()), "transaction/belongs-to-its-connection", "STOMP-TX-003", conformance.Fail},
		"a forged subscription": {
			func() *setup {
				s := replacing(`(?s)^MESSAGE\n(.*)subscription:w\n(.*)x-was:(forged)\n`, "MESSAGE\n${1}subscription:$3\n$2")
				s.edit = each(func(f *wire.Frame) {
					if f.Command == "SEND" && f.Get("message-id") != "" {
						refuse(f)
					} else if f.Command == "SEND" && f.Get("subscription") != "" {
						f.With("x-was", f.Get("subscription"))
					}
				})
				return s
			}(),
			"send/cannot-forge-the-subscription", "STOMP-SUBSCRIBE-010", conformance.Fail,
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			cfg := tc.broker.start(t)
			c := suitetest.One(t, Suite(), cfg, "stomp/server/"+tc.id+"@1.2")
			if len(c.Findings) != 1 || c.Findings[0].Law != tc.law || c.Findings[0].Verdict != tc.want {
				t.Errorf("want %s under %s, got %s", tc.want, tc.law, suitetest.Told(c))
			}
		})
	}
}

func TestRefusedCommandIsNoMissingReceipt(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		for want, broker := range map[string]*setup{
			"":        hasty(globalTransactions()),
			"refused": hasty(refusing(1, wire.Is("COMMIT"))),
		} {
			caps, err := conformance.Probe(virtual.Context(t), Suite(), broker.start(t))
			if err != nil {
				t.Fatal(err)
			}
			notes := map[string]string{}
			for _, n := range caps.Behaviour {
				notes[n.Key] = n.Value
			}
			if notes["receipts"] != "for every command tried" || strings.Contains(notes["refused"], "COMMIT") != (want != "") {
				t.Errorf("%v", notes)
			}
		}
	})
}

func TestGeneratedSessionThatIsRefusedIsShrunk(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := hasty(refusing(2, wire.Is("BEGIN"))).start(t)
		cfg.For, cfg.Selection = 1, conformance.Selection{Only: []string{"property/one-connection@1.2"}}
		res := suitetest.Whole(t, Suite().Campaign(), cfg, 2*time.Minute)
		i := slices.IndexFunc(res.Cases, func(c conformance.CaseResult) bool { return c.Verdict != conformance.NotRun })
		c := res.Cases[i]
		moves := slices.DeleteFunc(slices.Clone(c.Notes), func(n conformance.Note) bool { return !strings.HasPrefix(n.Key, "move") })
		if c.Verdict != conformance.Fail || c.Findings[0].Law != judge.RefusalLaw || len(moves) > 3 {
			t.Errorf("%v: %s", moves, suitetest.Told(c))
		}
	})
}

// The fault needs a large body and several subscribers at once.
func TestFeaturesAreCombined(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		s := hasty(nil)
		var copies sync.Map
		s.rewrite = append(s.rewrite, func(f string) string {
			_, id, _ := strings.Cut(f, "\ndestination:")
			id, _, _ = strings.Cut(id, "\n")
			n, _ := copies.LoadOrStore(id+f[len(f)-min(len(f), 40):], new(syncatomic.Int32))
			if len(f) > 100_000 && n.(*syncatomic.Int32).Add(1) == 3 {
				return ""
			}
			return f
		})
		cfg := s.start(t)
		cfg.For, cfg.Selection = time.Minute, conformance.Selection{Only: []string{"fuzz/deliveries@1.2"}}
		ctx, stop := context.WithCancel(virtual.Context(t))
		defer stop()
		cfg.Progress = func(p conformance.Progress) {
			if p.Counts[conformance.Fail] > 0 {
				stop()
			}
		}
		res, err := conformance.Run(ctx, Suite().Campaign(), cfg)
		if err != nil || !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool {
			return c.Verdict == conformance.Fail && strings.Contains(c.Findings[0].Headline, " bytes or more")
		}) {
			t.Errorf("%v, %v:%s", res.Footer.Counts, err, headlines(report.Join(nil, res).Summary().Targets[0].Defects))
		}
	})
}
