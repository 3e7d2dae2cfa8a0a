package node

import (
	"context"
	"io"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/selftest/tiersize"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/bridge"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/property"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/impl/substrate/engine"
	"github.com/assay/assay/spec/testtier"
)

// A nodeDeviant is the reference with hooks that break a law.
type nodeDeviant struct {
	law, name string
	only      string              // of substrate/node/; empty: all that cite the law
	hooks     func() bridge.Hooks // fresh for each adapter
}

// nodeDeviants are all of them.
func nodeDeviants() []nodeDeviant {
	return slices.Concat(
		relayDeviants(), feedDeviants(), journalDeviants(),
		timeDeviants(),
		frameDeviantsOfNodes(),
		storeDeviants(),
		callDeviants(),
		answerDeviants(),
		configDeviants(), limitDeviants(), keepDeviants(), measureDeviants(), observerDeviants(), sinkDeviants(), authzDeviants(),
	)
}

// adapter serves nodes with fresh hooks each time.
func (d nodeDeviant) adapter() adapter.Adapter {
	return func(ctx context.Context, r io.Reader, w io.Writer) error { return bridge.Serve(d.hooks())(ctx, r, w) }
}

// is reports whether a deed is the transmission of a frame of a kind.
func is(d *driver.Effect, kind string) bool {
	return d.Kind == driver.DidTransmit && wire.Decode(d.Octets).Kind() == kind
}

// sends changes what is transmitted; nil: it is not.
func sends(change func(n *bridge.Node, d *driver.Effect, f *wire.Frame) *wire.Frame) func() bridge.Hooks {
	return changing(func(n *bridge.Node, d *driver.Effect) *driver.Effect {
		if d.Kind != driver.DidTransmit {
			return d
		}
		f := change(n, d, wire.Decode(d.Octets))
		if f == nil {
			return nil
		}
		c := *d
		c.Octets = f.Octets()
		return &c
	})
}

// changing changes each deed; nil: it does not happen.
func changing(change func(n *bridge.Node, d *driver.Effect) *driver.Effect) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Did: func(n *bridge.Node, did driver.Effects) (out driver.Effects) {
			for _, d := range did {
				d = change(n, d)
				if d != nil {
					out = append(out, d)
				}
			}
			return out
		}}
	}
}

// dropping keeps deeds from happening.
func dropping(which func(n *bridge.Node, d *driver.Effect) bool) func() bridge.Hooks {
	return changing(func(n *bridge.Node, d *driver.Effect) *driver.Effect {
		if which(n, d) {
			return nil
		}
		return d
	})
}

// drifting makes the clock of a node wrong by ms whenever time passes.
func drifting(ms int) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Op: func(n *bridge.Node, op string) {
			if op == "advance" {
				n.Now = n.Now.Add(time.Duration(ms) * time.Millisecond)
			}
		}}
	}
}

// saying changes the codes of refused calls.
func saying(code, instead string) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Code: func(c string) string {
			if c == code {
				return instead
			}
			return c
		}}
	}
}

// deaf keeps frames from arriving.
func deaf(which func(n *bridge.Node, f *wire.Frame) bool) func() bridge.Hooks {
	return func() bridge.Hooks {
		return bridge.Hooks{Frame: func(n *bridge.Node, f *wire.Frame) *wire.Frame {
			if which(n, f) {
				return nil
			}
			return f
		}}
	}
}

// setUp changes how engines are set up.
func setUp(change func(*engine.Config)) func() bridge.Hooks {
	return func() bridge.Hooks { return bridge.Hooks{Config: change} }
}

func unlimited(c *engine.Config) { c.Limits = engine.Limits{} }

// timeDeviants are those that do something too early, too late or not at all.
func timeDeviants() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-SEQ-006", name: "no resync", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "resync") })},
		{law: "SUBSTRATE-SEQ-007", name: "a clock that runs ahead", hooks: drifting(1)},
		{law: "SUBSTRATE-SEQ-007", name: "never gives up", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidEnd })},
		{
			law: "SUBSTRATE-SEQ-014", name: "waits for the gap", only: "seq/gap-holds-nobody-else-up",
			hooks: deaf(func(n *bridge.Node, _ *wire.Frame) bool { return n.Millis() > 20_000 }),
		},
		{law: "SUBSTRATE-SEQ-002", name: "acks one of two", only: "seq/gap-filled*", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
				if len(did) > 1 && is(did[len(did)-1], "ack") {
					return did[:len(did)-1]
				}
				return did
			}}
		}},
		{
			law: "SUBSTRATE-SEQ-013", name: "loses what waited", only: "seq/gap-goes*",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				return d.Kind == driver.DidDeliver && string(d.Body) == "ahead"
			}),
		},
		{
			law: "SUBSTRATE-OUTBOX-008", name: "forgets within 8 days", only: "expire/never*",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				return d.Kind == driver.DidTransmit && d.At >= 8*driver.Day
			}),
		},
		{
			law: "SUBSTRATE-OUTBOX-008", name: "tells no caller", only: "expire/{late-ack,an-open}",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidSettle }),
		},
		{
			law: "SUBSTRATE-TOMBSTONE-004", name: "deaf in another life", only: "dedupe/tombstone-is*",
			hooks: deaf(func(n *bridge.Node, f *wire.Frame) bool { return n.Lives > 1 && f.Kind() == "send" }),
		},
		{
			law: "SUBSTRATE-SEQ-014", name: "a failure that spreads", only: "fail/others*",
			hooks: deaf(func(_ *bridge.Node, f *wire.Frame) bool { return string(f.Body) == "good" }),
		},
		{
			law: "SUBSTRATE-OUTBOX-005", name: "never escalates", only: "outbox/ladder",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidEnd }),
		},
		{
			law: "SUBSTRATE-OUTBOX-005", name: "never resends", only: "outbox/ladder-of-an-answer",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidTransmit && d.At > 0 }),
		},
		{law: "SUBSTRATE-OUTBOX-005", name: "resends a little early", only: "outbox/ladder-*", hooks: drifting(3)},
		{law: "SUBSTRATE-OUTBOX-008", name: "a clock that lags", only: "expire/*", hooks: drifting(-1)},
		{law: "SUBSTRATE-OUTBOX-008", name: "a clock that runs ahead", only: "expire/*", hooks: drifting(1)},
		{
			law: "SUBSTRATE-OUTBOX-008", name: "says nothing of it", only: "expire/*",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Name == "bridge/futile" }),
		},
		{law: "SUBSTRATE-FINALITY-007", name: "does not back off", only: "outbox/back*", hooks: drifting(-40)},
		{
			law: "SUBSTRATE-TOMBSTONE-004", name: "a tombstone for ever", only: "dedupe/tombstone-ages",
			hooks: deaf(func(n *bridge.Node, _ *wire.Frame) bool { return n.Millis() > driver.Horizon }),
		},
	}
}

// frameDeviantsOfNodes are those that send something else than they should.
func frameDeviantsOfNodes() []nodeDeviant {
	return []nodeDeviant{
		{law: "SUBSTRATE-OUTBOX-004", name: "a receipt for each time", only: "outbox/*", hooks: sends(func(_ *bridge.Node, d *driver.Effect, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" && d.At > 0 {
				return f.With("receipt", []byte{1, byte(d.At / 1000)})
			}
			return f
		})},
		{
			law: "SUBSTRATE-OUTBOX-006", name: "forgets within a day", only: "outbox/silence*",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidTransmit && d.At >= driver.Day }),
		},
		{law: "SUBSTRATE-OUTBOX-002", name: "two in flight", only: "crash/host-01", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) (out driver.Effects) {
				for _, d := range did {
					out = append(out, d)
					if is(d, "send") {
						c := *d
						c.Octets = wire.Decode(d.Octets).With("id", "more").Octets()
						out = append(out, &c)
					}
				}
				return out
			}}
		}},
		{law: "SUBSTRATE-OUTBOX-003", name: "an id for each life", only: "crash/host-*", hooks: sends(func(n *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame {
			if f.Kind() == "send" && n.Lives > 1 {
				return f.With("id", "again-"+f.ID())
			}
			return f
		})},
		{
			law: "SUBSTRATE-OUTBOX-007", name: "a restart skips a seq", only: "outbox/restart",
			hooks: sends(func(n *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame {
				if n.Lives > 1 && string(f.Body) == "4" {
					return f.With("seq", int(f.Seq()+1)).With("prev", int(f.Seq()-1))
				}
				return f
			}),
		},
		{law: "SUBSTRATE-ACK-005", name: "one receipt for all lives", only: "outbox/restart", hooks: oneReceipt},
		{law: "SUBSTRATE-RECONNECT-003", name: "heads by name", only: "outbox/heads-first", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
				slices.SortStableFunc(did, func(a, b *driver.Effect) int {
					return strings.Compare(wire.Decode(a.Octets).Obj(), wire.Decode(b.Octets).Obj())
				})
				return did
			}}
		}},
		{
			law: "SUBSTRATE-RECONNECT-005", name: "loses one", only: "outbox/offline-order",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				return d.Kind == driver.DidTransmit && string(wire.Decode(d.Octets).Body) == "50"
			}),
		},
		{
			law: "SUBSTRATE-SEQ-009", name: "no prev", only: "expire/the-next*",
			hooks: sends(func(_ *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame { return f.Without("prev") }),
		},
		{
			law: "SUBSTRATE-ACK-006", name: "acks once", only: "dedupe/never-too-often",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return is(d, "ack") && d.At > 0 }),
		},
		{law: "SUBSTRATE-DEDUPE-002", name: "acks once", only: "dedupe/outlives-*", hooks: func() bridge.Hooks {
			acked := map[string]bool{}
			return dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				id := wire.Decode(d.Octets).ID()
				known := is(d, "ack") && acked[id]
				acked[id] = acked[id] || is(d, "ack")
				return known
			})()
		}},
		{
			law: "SUBSTRATE-STORE-008", name: "loses the next one", only: "fail/free",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				return d.Kind == driver.DidTransmit && string(wire.Decode(d.Octets).Body) == "b"
			}),
		},
		{law: "SUBSTRATE-ANSWER-002", name: "answers are not kept", only: "fail/answer-*", hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
			return is(d, "accept") || is(d, "reject") || is(d, "res") || is(d, "end") || is(d, "err")
		})},
		{
			law: "SUBSTRATE-FINALITY-009", name: "no ack for a close that crosses", only: "cross/closes",
			hooks: deaf(func(_ *bridge.Node, f *wire.Frame) bool { return f.Kind() == "close" }),
		},
		{
			law: "SUBSTRATE-OBJ-010", name: "no ack for a close that crosses", only: "cross/close-and-open",
			hooks: deaf(func(_ *bridge.Node, f *wire.Frame) bool { return f.Kind() == "close" }),
		},
		{law: "SUBSTRATE-OBJ-006", name: "another code", only: "limit/refusals", hooks: sends(func(_ *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame {
			if f.Kind() == "reject" {
				return f.With("code", "busy")
			}
			return f
		})},
		{
			law: "SUBSTRATE-RECONNECT-001", name: "a message in the wrong object", only: "cross/two-nodes",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool {
				return d.Kind == driver.DidDeliver && string(d.Body) == "later"
			}),
		},
	}
}

// oneReceipt is for sends of which each has the receipt that it had in the life before.
func oneReceipt() bridge.Hooks {
	minted := map[string]any{}
	h := sends(func(_ *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame {
		if f.Kind() != "send" {
			return f
		}
		minted[f.ID()] = f.Env["receipt"]
		return f.With("receipt", []byte("of "+f.ID()))
	})()
	h.Frame = func(_ *bridge.Node, f *wire.Frame) *wire.Frame {
		if receipt, sent := minted[f.ID()]; sent {
			return f.With("receipt", receipt)
		}
		return f
	}
	return h
}

// callDeviants are those whose calls, answers and limits are wrong.
func callDeviants() []nodeDeviant {
	settling := func(when func(d *driver.Effect) bool) func() bridge.Hooks {
		return func() bridge.Hooks {
			return bridge.Hooks{Did: func(n *bridge.Node, did driver.Effects) driver.Effects {
				for _, d := range did {
					for id, call := range n.Calls {
						if when(d) {
							return append(did, &driver.Effect{Kind: driver.DidSettle, Call: call, ID: id, Code: "open_conflict"})
						}
					}
				}
				return did
			}}
		}
	}
	return []nodeDeviant{
		{
			law: "SUBSTRATE-OBJ-011", name: "gives its own open up", only: "cross/glare*",
			hooks: settling(func(d *driver.Effect) bool { return d.Kind == driver.DidDeliver }),
		},
		{
			law: "SUBSTRATE-ANSWER-007", name: "no answer gets in", only: "cross/*",
			hooks: deaf(func(_ *bridge.Node, f *wire.Frame) bool { return wire.LedgerClass(f) == "answer" && f.Kind() != "ack" }),
		},
		{law: "SUBSTRATE-ANSWER-001", name: "settles twice", only: "crash/*", hooks: func() bridge.Hooks {
			return bridge.Hooks{Did: func(_ *bridge.Node, did driver.Effects) driver.Effects {
				return append(did, did.Of(driver.DidSettle)...)
			}}
		}},
		{law: "SUBSTRATE-ANSWER-008", name: "another code", only: "cross/answer-of*", hooks: saying("closed", "not_live")},
		{law: "SUBSTRATE-ANSWER-008", name: "pending is not live", only: "cross/answer-of-a-f*", hooks: saying("not_pending", "not_live")},
		{law: "SUBSTRATE-OBJ-012", name: "closed is not live", only: "local/closed*", hooks: saying("closed", "not_live")},
		{law: "SUBSTRATE-OBJ-012", name: "not live is closed", only: "local/{idle,opening,rejected}*", hooks: saying("not_live", "closed")},
		{law: "SUBSTRATE-OBJ-012", name: "no name twice", only: "local/live*", hooks: saying("already_exists", "not_live")},
		{law: "SUBSTRATE-OBJ-010", name: "another code", only: "cross/close-of*", hooks: saying("not_live", "closed")},
		{law: "SUBSTRATE-ADDR-003", name: "another code", only: "local/addresses", hooks: saying("routing_not_supported", "bad_address")},
		{
			law: "SUBSTRATE-VERB-002", name: "no call ends", only: "cross/two-nodes",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidSettle }),
		},
		{law: "SUBSTRATE-VERB-001", name: "closed is not live", only: "cross/two-nodes", hooks: saying("closed", "not_live")},
		{
			law: "SUBSTRATE-FINALITY-006", name: "no call ends", only: "local/idle*",
			hooks: dropping(func(_ *bridge.Node, d *driver.Effect) bool { return d.Kind == driver.DidSettle }),
		},
		{law: "SUBSTRATE-LIMIT-002", name: "no limit", only: "limit/*box", hooks: setUp(unlimited)},
		{law: "SUBSTRATE-LIMIT-003", name: "no limit", only: "limit/objects", hooks: setUp(unlimited)},
		{law: "SUBSTRATE-LIMIT-006", name: "no limit", only: "limit/names", hooks: setUp(unlimited)},
		{law: "SUBSTRATE-LIMIT-007", name: "no limit", only: "limit/refusals", hooks: setUp(unlimited)},
		{law: "SUBSTRATE-TOMBSTONE-004", name: "no limit", only: "limit/tombstones", hooks: setUp(unlimited)},
		{law: "SUBSTRATE-LIMIT-008", name: "no limit", only: "limit/answers-*", hooks: setUp(unlimited)},
		{
			law: "SUBSTRATE-LIMIT-008", name: "one answer more", only: "limit/answers-unacked",
			hooks: setUp(func(c *engine.Config) { c.Limits.Outbox++ }),
		},
		{law: "SUBSTRATE-LIMIT-008", name: "closes are refused", only: "limit/answers-exempt", hooks: deaf(func(_ *bridge.Node, f *wire.Frame) bool {
			return f.Kind() == "close"
		})},
		{law: "SUBSTRATE-LIMIT-008", name: "no op gives way", only: "limit/deadlock-broken", hooks: setUp(func(c *engine.Config) { c.Limits.Outbox++ })},
		{law: "SUBSTRATE-LIMIT-008", name: "an op gives way too soon", only: "limit/deadlock-not-yet", hooks: setUp(func(c *engine.Config) {
			c.Limits.Outbox--
		})},
		{law: "SUBSTRATE-LIMIT-008", name: "an op that gives way is not told of", only: "limit/deadlock-broken", hooks: dropping(
			func(_ *bridge.Node, d *driver.Effect) bool { return d.Name == "bridge/futile" },
		)},
		{
			law: "SUBSTRATE-TOMBSTONE-003", name: "one tombstone", only: "limit/tombstones",
			hooks: setUp(func(c *engine.Config) { c.Limits.Tombstones = 1 }),
		},
	}
}

// For each law here there is a node that breaks it, and the suite says so.
func TestNodesThatBreakALawAreFoundOut(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	var all []suitetest.Broken
	for _, d := range nodeDeviants() {
		b := suitetest.Broken{Name: d.law + " " + d.name, Law: d.law, Suite: Suite(), Config: conformance.Config{
			Target: suitetest.InGo(), Adapter: d.adapter(), Profile: conformance.Profile{Deadlines: suitedef.InProcessDeadlines()}, Parallel: 2,
		}}
		if d.law == "SUBSTRATE-DEDUPE-003" {
			// Only the reference has to forget on time.
			b.Config.Target = suitetest.Target(t, "ref")
		}
		if d.only != "" {
			b.Only = []string{"substrate/node/" + d.only}
		}
		all = append(all, b)
	}
	tiersize.GoesRed(t, 2, all, ownNodeCases())
}

// No case about frames runs on a node behind an adapter, so any case that sees a malformed one reports it.
func TestMalformedFrameOfANodeIsAFinding(t *testing.T) {
	t.Parallel()
	d := nodeDeviant{hooks: sends(func(_ *bridge.Node, _ *driver.Effect, f *wire.Frame) *wire.Frame { return f.With("kind", "greeting") })}
	suitetest.GoesRed(t, 1, []suitetest.Broken{{
		Name: "unknown kind", Law: "SUBSTRATE-WIRE-003", Only: []string{"substrate/node/seq/*"}, Suite: Suite(),
		Config: conformance.Config{Target: suitetest.InGo(), Adapter: d.adapter()},
	}}, nil)
}

// ownNodeCases are those of which each must be turned red by one of the nodes here.
func ownNodeCases() []conformance.Case {
	return slices.Concat(
		nodeRelayCases(), nodeFeedCases(), nodeJournalCases(),
		nodeSeqCases(), nodeOutboxCases(), nodeExpireCases(), nodeFailCases(), nodeDedupeCases(),
		nodeCrossCases(), nodeAnswerCases(), nodeLocalCases(), property.CrashCases(),
		nodeConfigCases(), nodeLimitCases(), nodeAnswerLimitCases(), nodeStoreCases(), nodeObserveCases(), nodeAuthzCases(),
	)
}
