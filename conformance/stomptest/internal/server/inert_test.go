package server

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// ignore turns a frame into one that does nothing, and still gets its receipt.
func ignore(f *wire.Frame) {
	idle := wire.NewFrame("SEND", "destination", "/topic/nobody")
	if id, ok := f.Lookup("receipt"); ok {
		idle.With("receipt", id)
	}
	*f = *idle
}

// refuse turns a frame into one that the broker answers with ERROR.
func refuse(f *wire.Frame) { f.Command = "REFUSED" }

func each(edit func(*wire.Frame)) func() func(*wire.Frame) {
	return func() func(*wire.Frame) { return edit }
}

// hasty has short deadlines, since much of what a faulty broker is asked for never comes.
func hasty(edit func() func(*wire.Frame)) *setup {
	s := replacing("^$", "")
	s.edit = edit
	return s
}

func isUserHeader(h wire.Header) bool {
	return !slices.Contains([]string{
		"destination", "content-length", "content-type", "receipt", "transaction", "id", "ack", "accept-version", "host", "heart-beat",
	}, h.Name)
}

func isOneOf(f *wire.Frame, commands ...string) bool { return slices.Contains(commands, f.Command) }

func ignoreAcks(f *wire.Frame) {
	if isOneOf(f, "ACK", "NACK") {
		ignore(f)
	}
}

const (
	transactionCasesGlob = "{transaction/*,robustness/{unfinished-transactions,cut-commit,cut-abort}}"
	settlingCasesGlob    = "{ack/*,nack/*,transaction/*ack*,subscribe/ack-defaults-to-auto}"
)

// inert are brokers that lack a feature without saying so, each with the cases that are about it.
var inert = []struct {
	name, about string
	setup       func() *setup
}{
	{"no acknowledgements", settlingCasesGlob, func() *setup {
		s := hasty(each(ignoreAcks))
		s.drop("\nredelivered:true\n")
		return s
	}},
	{"NACK ignored", "nack/*", func() *setup {
		return hasty(each(func(f *wire.Frame) {
			if f.Command == "NACK" {
				ignore(f)
			}
		}))
	}},
	{"transactions ignored", transactionCasesGlob, func() *setup {
		return hasty(each(func(f *wire.Frame) {
			f.Without("transaction")
			if isOneOf(f, "BEGIN", "COMMIT", "ABORT") {
				ignore(f)
			}
		}))
	}},
	{"transactions never committed", transactionCasesGlob, func() *setup {
		return hasty(each(func(f *wire.Frame) {
			if f.Command == "COMMIT" {
				f.Command = "ABORT"
			}
		}))
	}},
	{"transactions refused", "transaction/*", func() *setup {
		return hasty(each(func(f *wire.Frame) {
			if isOneOf(f, "BEGIN", "COMMIT", "ABORT") {
				refuse(f)
			}
		}))
	}},
	{
		"no user headers",
		"{send/{user-*,cannot-forge-*},header/{empty-value,letter-*,spaces-*,raw-colons-*,first-user-*,repeats-*,100-*,unicode-*,control-*,*-for-1.0}," +
			"escape/{in-values*,in-names*,*cr-*,single-pass,none-*,*coded-*,server-*},frame/{cr-is-data-*,server-sends-no-bare-cr}}",
		func() *setup {
			return hasty(each(func(f *wire.Frame) {
				if f.Command == "SEND" {
					f.Headers = slices.DeleteFunc(f.Headers, isUserHeader)
				}
			}))
		},
	},
	{
		"unknown headers refused",
		"{send/{user-*,cannot-forge-*},header/{[a-em-n1lrsu]*,invalid-*,first-user-*,padded-name-*},subscribe/unknown-headers-*," +
			"escape/{every-*,undefined-escape-in-{name,any-command,stomp-frame},dangling-*,r-in-1.1},frame/{bare-cr,nul-in-a-line}}",
		func() *setup {
			return hasty(each(func(f *wire.Frame) {
				if isOneOf(f, "SEND", "SUBSCRIBE", "STOMP") && slices.ContainsFunc(f.Headers, isUserHeader) {
					refuse(f)
				}
			}))
		},
	},
}

func TestInertVariantsPassNothingOfTheirFeature(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, v := range inert {
		virtual.Run(t, v.name, func(t *testing.T) {
			cfg := v.setup().start(t)
			cfg.Selection = conformance.Selection{Only: []string{"stomp/server/" + v.about}, Skip: []string{"stomp/server/header/later-*"}}
			if !testtier.Full() {
				cfg.Selection.Version, cfg.Selection.Skip = "1.2", append(cfg.Selection.Skip, "**/cut-*")
			}
			res := suitetest.Whole(t, Suite(), cfg, 10*time.Minute)
			for _, c := range res.Cases {
				if c.Verdict == conformance.Pass {
					t.Errorf("%s passes", c.ID)
				}
			}
			if f := res.Footer; f.Stopped != "" || f.Total-f.Counts[conformance.NotRun] < 4 {
				t.Errorf("too little was tried: %v %s", f.Counts, f.Stopped)
			}
		})
	}
}

func TestIgnoredNackIsNotCalledDiscarded(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		c := suitetest.One(t, Suite(), inert[0].setup().start(t), "stomp/server/ambiguity/nack-effect@1.2")
		if c.Verdict != conformance.Info || strings.Contains(c.Findings[0].Seen, "discarded") {
			t.Error(suitetest.Told(c))
		}
	})
}

func TestGeneratorsDoNotVouchForIgnoredAcks(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := inert[0].setup().start(t)
		cfg.For, cfg.Sessions, cfg.Selection = 1, 3, conformance.Selection{Only: []string{"{fuzz/acks,property/one-connection}@1.2"}}
		res := suitetest.Whole(t, Suite().Campaign(), cfg, time.Minute)
		for _, c := range res.Cases {
			if c.Verdict != conformance.NotRun && (!c.Verdict.Decided() || slices.Contains(c.Laws, "STOMP-SUBSCRIBE-006")) {
				t.Errorf("%s is %s, about %v", c.ID, c.Verdict, c.Laws)
			}
		}
	})
}
