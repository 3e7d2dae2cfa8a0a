package server

import (
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// acks are what a connection has been sent, and has acknowledged.
type acks struct {
	delivered, named []string
}

// onRepeatedAck returns a fault that does something with an ACK whose id has been used before.
func onRepeatedAck(do func(a *acks, l *link, f *passing)) func(*link, *passing) {
	return perLink(func(a *acks, l *link, f *passing) {
		switch {
		case f.is("MESSAGE"):
			a.delivered = append(a.delivered, f.Get("ack"))
		case f.is("ACK") && slices.Contains(a.named, f.Get("id")):
			do(a, l, f)
		case f.is("ACK"):
			a.named = append(a.named, f.Get("id"))
		}
	})
}

func confirmsItself(l *link, f *passing) {
	f.drop = true
	_, _ = l.client.Write(wire.NewFrame("RECEIPT", "receipt-id", f.Get("receipt")).Encode(l.version))
}

// validatesAtCommit confirms a repeated ACK in a transaction, and refuses the COMMIT with an ERROR that names one of the connection's
// receipts, which it gets in the order of their frames. With confirms, a RECEIPT for the COMMIT comes first.
func validatesAtCommit(confirms bool, names func(receipts []string) string) func(*link, *passing) {
	type transaction struct {
		named, receipts []string
		isSpoilt        bool
	}
	return perLink(func(tx *transaction, l *link, f *passing) {
		if f.is("BEGIN", "ACK") {
			tx.receipts = append(tx.receipts, f.Get("receipt"))
		}
		switch {
		case f.is("ACK") && slices.Contains(tx.named, f.Get("id")):
			tx.isSpoilt = true
			confirmsItself(l, f)
		case f.is("ACK"):
			tx.named = append(tx.named, f.Get("id"))
		case f.is("COMMIT") && tx.isSpoilt:
			if confirms {
				confirmsItself(l, f)
			}
			f.set("receipt", names(tx.receipts))
			l.refuse(f)
		}
	})
}

// sharesAckIDs gives the second copy of a topic message the ack header of the first.
func sharesAckIDs(refuses bool) func(*link, *passing) {
	type copies struct {
		first, second string
		used          bool
	}
	return perLink(func(c *copies, l *link, f *passing) {
		switch {
		case f.is("MESSAGE") && c.first == "":
			c.first = f.Get("ack")
		case f.is("MESSAGE") && f.Get("ack") != "":
			c.second = f.Get("ack")
			f.set("ack", c.first)
		case f.is("ACK") && c.second != "" && !c.used:
			c.used = true
		case f.is("ACK") && c.second != "" && refuses:
			l.refuse(f)
		case f.is("ACK") && c.second != "":
			f.set("id", c.second)
		}
	})
}

// keepsFirstSubscription loses track of a subscription when another takes its id.
func keepsFirstSubscription() func(*link, *passing) {
	return perLink(func(subscribes *int, l *link, f *passing) {
		if f.is("SUBSCRIBE") {
			*subscribes++
		}
		if f.is("SUBSCRIBE", "UNSUBSCRIBE") && *subscribes > 1 {
			confirmsItself(l, f)
		}
	})
}

// flagsOnlyAfterDisconnect sets redelivered only for a queue whose consumer has said goodbye.
func flagsOnlyAfterDisconnect() func(*link, *passing) {
	var left sync.Map
	return perLink(func(queue *string, _ *link, f *passing) {
		switch _, isFlagged := left.Load(f.Get("destination")); {
		case f.is("SUBSCRIBE"):
			*queue = f.Get("destination")
		case f.is("DISCONNECT"):
			left.Store(*queue, true)
		case f.is("MESSAGE") && !isFlagged:
			f.Without("redelivered")
		}
	})
}

func TestAFaultBehindAPermittedChoiceIsFound(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	const inTransactions = "doubtful/{second-ack-in,ack-beside}-a-transaction"
	first, last := func(r []string) string { return r[0] }, func(r []string) string { return r[len(r)-1] }
	confirmsAndRefuses := func(_ *acks, l *link, f *passing) {
		confirmsItself(l, f)
		l.refuse(f)
	}
	for name, c := range map[string]struct {
		apply          func(*link, *passing)
		only, headline string // no headline: the behaviour is legal
	}{
		"refuses a second ACK": {onRepeatedAck(func(_ *acks, l *link, f *passing) { l.refuse(f) }), "doubtful/*", ""},
		"ignores a second ACK": {onRepeatedAck(func(_ *acks, l *link, f *passing) { confirmsItself(l, f) }), "doubtful/*", ""},
		"confirms it and then refuses": {
			onRepeatedAck(confirmsAndRefuses), "doubtful/second-ack",
			"^Confirms a frame with RECEIPT, and then sends ERROR when a message is acknowledged twice$",
		},
		"confirms it and then refuses, in a transaction": {
			onRepeatedAck(confirmsAndRefuses), "doubtful/second-ack-in-a-transaction", "^Confirms a frame with RECEIPT, and then sends ERROR when a transaction",
		},
		"refuses the COMMIT, and names the ACK":   {validatesAtCommit(false, last), inTransactions, ""},
		"refuses the COMMIT, and names the BEGIN": {validatesAtCommit(false, first), inTransactions, ""},
		"confirms the COMMIT, and names the ACK":  {validatesAtCommit(true, last), inTransactions, "^Confirms a frame with RECEIPT, and then sends ERROR"},
		"lets it settle another message": {
			onRepeatedAck(func(a *acks, _ *link, f *passing) { f.set("id", a.delivered[len(a.delivered)-1]) }), "doubtful/second-ack*",
			"^Loses a message that no ACK has named when .* twice$",
		},
		"keeps a subscription":           {keepsFirstSubscription(), "doubtful/second-subscribe", "^Keeps a subscription that no UNSUBSCRIBE can end when a SUBSCRIBE has the id"},
		"shares an ack header":           {sharesAckIDs(true), "ack/each-copy-of-a-topic-message", "^Gives two copies of a message the same ack header, and refuses the second ACK$"},
		"shares it, and takes both ACKs": {sharesAckIDs(false), "ack/each-copy-of-a-topic-message", ""},
		"forgets deliveries":             {flagsOnlyAfterDisconnect(), "leaving/*", "^The feature redelivered-flag stops working when a client closes its connection without DISCONNECT$"},
		"drops what follows a cut frame": {
			perLink(func(wasCut *bool, _ *link, f *passing) {
				if f.is("SEND") {
					f.drop, *wasCut = *wasCut && f.behind, f.split
				}
			}), "frame/every-*split*", "^Does not deliver|^Loses",
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			res, defects := withSettings(t, Suite(), conformance.Config{Target: faulty(t, fault{apply: c.apply})}, c.only)
			if c.headline == "" && (len(defects) > 0 || res.Footer.Counts[conformance.Pass] == 0 || res.Footer.Exit != conformance.ExitHeld) {
				t.Errorf("%v:%s", res.Footer.Counts, headlines(defects))
			}
			if c.headline != "" && (len(defects) != 1 || !regexp.MustCompile(c.headline).MatchString(defects[0].Headline)) {
				t.Errorf("want one like %q: %v%s", c.headline, res.Footer.Counts, headlines(defects))
			}
		})
	}
}

func TestADoubtfulFrameIsNotPassedByABrokerThatIgnoresAcks(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		cfg := conformance.Config{Target: faulty(t, fault{apply: on("ACK", confirmsItself)})}
		if got := suitetest.One(t, Suite(), cfg, "stomp/server/doubtful/second-ack"); got.Verdict != conformance.Unsupported {
			t.Error(suitetest.Told(got))
		}
	})
}

func TestAMessageThatNothingExplainsIsNoted(t *testing.T) {
	t.Parallel()
	virtual.Test(t, func(t *testing.T) {
		twice := on("MESSAGE", func(l *link, f *passing) {
			if f.Get("subscription") == "other" {
				f.out = slices.Repeat([]string{l.encode(f.Frame)}, 2)
			}
		})
		cfg := conformance.Config{Target: faulty(t, fault{apply: twice})}
		cfg.Selection.Only = []string{"ack/cumulative-ack-stays-on-its-subscription"}
		isNoted := func(c conformance.CaseResult) bool {
			return c.Verdict == conformance.Pass && slices.ContainsFunc(c.Notes, func(n conformance.Note) bool {
				return n.Key == result.NoteUnexplained && strings.HasPrefix(n.Value, "a message came again")
			})
		}
		if res := suitetest.Whole(t, Suite(), cfg, time.Hour); !slices.ContainsFunc(res.Cases, isNoted) {
			t.Error(res.Footer.Counts)
		}
	})
}
