package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// roomCases test feed frames that arrive while the inbox is full.
func roomCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-004"
	return []conformance.Case{
		browserCase("last-waits-for-room", "a frame that finds the inbox full has not come: it is asked for, and last stays", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			b := newBrowser(t, driver.Setup{Limits: map[string]int{"inbox": 2}})
			s := b.Follows("", 0, 5, 9, 12)
			first := b.Single(law, "the first is handed over", b.Gets(s.Frame(5)), driver.DidDeliver)
			b.Gets(s.Frame(9))
			b.Gets(s.Frame(12))
			b.Reconnected(law, "last advances only to the newest frame that fit into the inbox", s, 10)
			second := b.Single(law, "the second follows", b.Handled(first), driver.DidDeliver)
			b.Handled(second)
			got := b.Takes(s.Frame(12))
			d := b.Single(law, "the dropped feed frame is delivered when it is resent and the inbox has room", got, driver.DidDeliver)
			t.Equal(law, "the delivered frame is the one that the full inbox had dropped", uint64(12), d.Seq)
		}),
		browserCase("full-inbox-asks-again", "a frame that finds the inbox full is asked for later", suitedef.Laws(law), suitedef.Needs(driver.Lowered), func(t *driver.T) {
			b := newBrowser(t, driver.Setup{Limits: map[string]int{"inbox": 2}})
			s := b.Follows("", 0, 5, 9, 12)
			for _, seq := range s.seqs {
				b.Gets(s.Frame(seq))
			}
			got := b.Advance(10_001)
			if t.Check(len(got.Frames("resync")) > 0, law, "a feed frame dropped by a full inbox is requested with a resync", "a resync", got.String()) {
				t.Equal(law, "fromSeq follows the last frame that fit into the inbox", uint64(10), got.Frames("resync")[0].Number("fromSeq"))
			}
		}),
	}
}

// handoverCases test feed frames that were received but not handled.
func handoverCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-004"
	return []conformance.Case{
		browserCase("crash-before-handover", "what was received and not handled comes again after a crash", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{Store: t.Lasting()})
			s := b.Follows("", 0, 5, 9, 12)
			d := b.Single("", "the first is handed over", b.Gets(s.Frame(5)), driver.DidDeliver)
			b.Gets(s.Frame(9))
			t.Equal(law, "nothing is handled", uint64(0), b.Followed(s.Addr))
			b.Handled(d)
			t.Equal(law, "one frame is handled", uint64(5), b.Followed(s.Addr))
			b.Gets(s.Frame(12))
			b.Restart()
			b.Follow(s.Addr, s.Kind, 5)
			b.Asks(law, "after a restart the feed resumes after the last handled frame", b.Connect(), s, 6)
			for _, seq := range []uint64{9, 12} {
				d := b.Single(law, "it comes again", b.Takes(s.Frame(seq)), driver.DidDeliver)
				t.Equal(law, "in order", seq, d.Seq)
			}
			t.Equal(law, "and is handled", uint64(12), b.Followed(s.Addr))
		}),
		browserCase("denied-frame-leaves-last", "a frame that the gate denies is bounced, and last does not move", suitedef.Laws(law), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			b := newBrowser(t, driver.Setup{Gate: []driver.GateMember{{Verb: "send", Then: "deny", Code: "unauthorized"}}})
			s := b.Follows("", 0, 5, 9)
			got := b.Gets(s.Frame(5))
			t.Equal(law, "it is bounced", "unauthorized", b.Sent(law, "a denial is answered", got, "err").Code())
			t.Check(len(got.Of(driver.DidDeliver)) == 0, law, "a denied feed frame is not delivered", "no delivery", got.String())
			b.Gate()
			b.Asks(law, "a denied frame does not advance last, so the next frame triggers a resync", b.Gets(s.Frame(9)), s, 1)
		}),
		browserCase("loss-ends-with-its-connection", "on another connection what is missing is asked for once", suitedef.Laws(law, "SUBSTRATE-FEED-007"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9, 12)
			b.Takes(s.Frame(5))
			b.Asks(law, "a loss is asked for", b.Takes(s.Frame(12)), s, 6)
			b.Disconnect()
			b.Quietly(law, "no resync is sent while disconnected", b.Advance(60_000))
			b.Asks("SUBSTRATE-FEED-007", "the missing feed frames are requested as soon as the next connection is ready", b.Connect(), s, 6)
			b.Takes(s.Frame(9))
			b.Takes(s.Frame(12))
			b.Silent(law, "nothing is missing any more", b.Advance(60_000))
		}),
	}
}

// Reconnected reconnects and checks that the node requests s from that seq.
func (b *browser) Reconnected(law, reason string, s *stream, from uint64) {
	b.Disconnect()
	b.Asks(law, reason, b.Connect(), s, from)
}

// trimmedCases test streams whose oldest entries are gone.
func trimmedCases() (out []conformance.Case) {
	const law = "SUBSTRATE-FEED-006"
	base := func(s *stream, f uint64) *wire.Frame {
		return wire.NewFrame("kind", "resync", "obj", s.Addr, "objKind", s.Kind, "base", f)
	}
	for _, x := range []struct {
		name       string
		last, base uint64
		from, to   uint64 // the range of seqs expected in the gap event; 0 if no event is expected
	}{
		{"from-the-beginning", 0, 9, 1, 8},
		{"in-the-middle", 5, 12, 6, 11},
		{"one-frame", 5, 7, 6, 6},
		{"next-frame", 5, 6, 0, 0},
		{"last-frame", 5, 5, 0, 0},
		{"before", 5, 2, 0, 0},
	} {
		out = append(out, browserCase("trimmed-"+x.name, "what is trimmed is told once, by its exact range", suitedef.Laws(law), suitedef.Needs(driver.Happenings), func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", x.last, 30, 31)
			got := b.Gets(base(s, x.base)).Events("bridge/feed-gap")
			want, seen := "no event", "no event"
			if x.from != 0 {
				want = fmt.Sprintf("%s %d..%d", s.Addr, x.from, x.to)
			}
			if len(got) == 1 {
				seen = fmt.Sprintf("%s %d..%d", got[0].Obj, got[0].From, got[0].To)
			} else if len(got) > 1 {
				seen = got.String()
			}
			t.Equal(law, "the bridge/feed-gap event names the trimmed range", want, seen)
			again := b.Gets(base(s, x.base))
			t.Check(len(again.Events("bridge/feed-gap")) == 0, law, "once", "no event", again.String())
			b.Reconnected(law, "last is the seq before the base, and never less than it was", s, max(x.last+1, x.base))
		}))
	}
	return append(out, browserCase("trimmed-and-goes-on", "after a gap the first frame that is kept is in order", suitedef.Laws(law), nil, func(t *driver.T) {
		b := newBrowser(t, driver.Setup{})
		s := b.Follows("", 0, 5, 9, 12, 20)
		b.Takes(s.Frame(5))
		b.Asks(law, "a loss is asked for", b.Takes(s.Frame(20)), s, 6)
		b.Quietly(law, "a base is not answered", b.Gets(base(s, 12)))
		for _, seq := range []uint64{12, 20} {
			got := b.Takes(s.Frame(seq))
			b.Single(law, "an in-order feed frame is delivered to the application", got, driver.DidDeliver)
			b.Quietly(law, "the first frame after a base triggers no resync, although its prev was trimmed", got)
		}
		b.Quietly(law, "nothing is missing", b.Advance(60_000))
	}))
}

// followCases test the resyncs that a browser sends on a new connection.
func followCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-007"
	return []conformance.Case{
		browserCase("asks-for-each-after-ready", "on each connection every known stream is asked for at once, and no other", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			one, two, unknown := b.Follows("", 0, 5, 9), b.Follows("", 7, 8, 20), newStream(b.Node, 1)
			b.Gets(unknown.Frame(1))
			b.Disconnect()
			b.AsksAll(law, "each followed feed is resynced right after ready", b.Connect(), one.Resync(1), two.Resync(8))
			b.Takes(one.Frame(5))
			b.Takes(two.Frame(8))
			b.Takes(two.Frame(20))
			b.Disconnect()
			b.AsksAll(law, "each resync starts after the last frame received on that feed", b.Connect(), one.Resync(6), two.Resync(21))
			b.AsksAll(law, "feeds are also resynced on a connection that supersedes another", b.Connect(), one.Resync(6), two.Resync(21))
		}),
		browserCase("known-before-there-is-a-connection", "a stream that is known before the first connection is asked for on it", suitedef.Laws(law), nil, func(t *driver.T) {
			b := &browser{Node: t.New(driver.Setup{Feeds: true})}
			s := newStream(b.Node, 5)
			b.Quietly(law, "no resync is sent while disconnected", b.Follow(s.Addr, s.Kind, 4))
			b.Asks(law, "each followed feed is resynced right after ready", b.Connect(), s, 5)
			b.Single(law, "after the resync, feed frames are delivered", b.Takes(s.Frame(5)), driver.DidDeliver)
		}),
		driver.Case("feed/nothing-is-asked-without-feeds", "a node that follows no feeds asks for none", suitedef.Laws(law), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			n.Gets(o.Make("send", "x"))
			n.Quietly(law, "no resync after ready", n.Reconnect())
		}),
	}
}
