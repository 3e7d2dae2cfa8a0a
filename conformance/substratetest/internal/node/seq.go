package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeSeqCases test the timers of sequence gaps.
func nodeSeqCases() []conformance.Case {
	gap := slices.Clip(suitedef.Laws("SUBSTRATE-SEQ-006", "SUBSTRATE-SEQ-007"))
	return []conformance.Case{
		driver.Case("seq/gap-asks-after-30-s", "a gap that stays for more than 30 s is asked about", gap, nil, gapAsks),
		driver.Case("seq/gap-asks-thrice-and-ends", "three resyncs without an answer, then the connection is ended",
			append(gap, "SUBSTRATE-SEQ-013"), nil, gapGivesUp),
		driver.Case("seq/gap-in-one-go", "what falls due while time passes in one go is done at its time", gap, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			leaveGap(n, n.Theirs("session"))
			got := t.Outward(n.Advance(200_000))
			var at []int64
			for _, d := range got {
				at = append(at, d.At)
			}
			t.Now("SUBSTRATE-SEQ-007", "three resyncs and the end", got, "transmit resync", "transmit resync", "transmit resync", "end 4008")
			t.Equal("SUBSTRATE-SEQ-007", "they are 30 s apart, from the first ms at which the gap is older than 30 s",
				fmt.Sprint([]int64{30_001, 60_001, 90_001, 120_001}), fmt.Sprint(at))
		}),
		driver.Case("seq/gap-filled-is-over", "a gap that is filled is never asked about",
			append(gap, "SUBSTRATE-SEQ-002", "SUBSTRATE-SEQ-003"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				missing, _ := leaveGap(n, o)
				n.Silent("SUBSTRATE-SEQ-007", "no resync is sent while the gap is younger than 30 s", n.Advance(29_000))
				got := n.Gets(missing)
				t.Now("SUBSTRATE-SEQ-002", "buffered frames are released in seq order when the missing op arrives", got, "transmit ack", "deliver send", "transmit ack")
				t.Equal("SUBSTRATE-SEQ-003", "the missing one comes first",
					missing.ID(), n.Single("SUBSTRATE-SEQ-003", "one at a time", got, driver.DidDeliver).ID)
				n.Handled(got.Of(driver.DidDeliver)[0])
				n.Silent("SUBSTRATE-SEQ-007", "filling the gap cancels the timer", n.Advance(300_000))
			}),
		driver.Case("seq/gap-age-is-of-its-first-frame", "frames that join a gap do not make it younger",
			append(gap, "SUBSTRATE-SEQ-013"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				leaveGap(n, o)
				for range 5 {
					n.Silent("SUBSTRATE-SEQ-007", "no resync is sent while the gap is younger than 30 s", n.Advance(6_000))
					n.Silent("SUBSTRATE-SEQ-013", "what is ahead is not acked", n.Gets(o.Make("send", "more")))
				}
				n.Sent("SUBSTRATE-SEQ-007", "the age is that of the first frame of the gap", n.Advance(1), "resync")
			}),
		driver.Case("seq/new-gap-new-age", "a gap after a gap has an age of its own", gap, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			missing, _ := leaveGap(n, o)
			n.Advance(20_000)
			n.Handled(n.Single("", "the gap is filled", n.Gets(missing), driver.DidDeliver))
			leaveGap(n, o)
			n.Silent("SUBSTRATE-SEQ-007", "no resync is sent when the new gap is 30000 ms old", n.Advance(30_000))
			n.Sent("SUBSTRATE-SEQ-007", "a resync is sent when the new gap is 30001 ms old", n.Advance(1), "resync")
		}),
		driver.Case("seq/second-hole-new-age", "a hole behind the one that is filled is as old as the first frame that waits for it", gap, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			missing, _ := leaveGap(n, o)
			n.Advance(20_000)
			leaveGap(n, o)
			n.Advance(5_000)
			n.Handled(n.Single("", "the first hole is filled", n.Gets(missing), driver.DidDeliver))
			n.Silent("SUBSTRATE-SEQ-007", "no resync is sent 30000 ms after the first frame beyond the second gap arrived", n.Advance(25_000))
			n.Sent("SUBSTRATE-SEQ-007", "a resync is sent 30001 ms after the first frame beyond the second gap arrived", n.Advance(1), "resync")
		}),
		driver.Case("seq/gap-of-each-object", "each object has its own gap, age and resync", append(gap, "SUBSTRATE-SEQ-014"), nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			a, b := n.Theirs("session"), n.Theirs("queue")
			leaveGap(n, a)
			n.Advance(10_000)
			leaveGap(n, b)
			ask := n.Sent("SUBSTRATE-SEQ-006", "the object with the older gap sends its resync first", n.Advance(20_001), "resync")
			t.Equal("SUBSTRATE-SEQ-006", "it names its object", a.Addr, ask.Obj())
			ask = n.Sent("SUBSTRATE-SEQ-006", "the object with the newer gap sends its resync later", n.Advance(10_000), "resync")
			t.Equal("SUBSTRATE-SEQ-006", "it names its object", b.Addr, ask.Obj())
		}),
		driver.Case("seq/gap-goes-with-the-connection", "the end of a connection discards what waits in a gap",
			suitedef.Laws("SUBSTRATE-SEQ-013", "SUBSTRATE-SEQ-007"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				missing, ahead := leaveGap(n, o)
				n.Reconnect()
				n.Silent("SUBSTRATE-SEQ-007", "there is no gap any more", n.Advance(60_000))
				n.Handled(n.Single("SUBSTRATE-SEQ-013", "only the missing one is delivered", n.Gets(missing), driver.DidDeliver))
				got := n.Gets(ahead)
				n.Acked("SUBSTRATE-SEQ-013", "a frame discarded with the connection is accepted when it is resent", got, ahead)
				t.Equal("SUBSTRATE-SEQ-013", "and delivered once", 1, len(got.Of(driver.DidDeliver)))
			}),
		driver.Case("seq/gap-holds-nobody-else-up", "an object with a gap delays no other for as long as it lasts",
			suitedef.Laws("SUBSTRATE-SEQ-014"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				a, b := n.Theirs("session"), n.Theirs("session")
				leaveGap(n, a)
				for range 100 {
					n.Advance(1_000)
					f := b.Make("send", "on")
					got := n.Gets(f)
					n.Acked("SUBSTRATE-SEQ-014", "an op of another object is acked at once", got, f)
					n.Handled(n.Single("SUBSTRATE-SEQ-014", "and delivered at once", got, driver.DidDeliver))
				}
			}),
	}
}

// leaveGap makes the peer's next two ops, delivers only the second, and returns both.
func leaveGap(n *driver.Node, o *driver.Object) (missing, ahead *wire.Frame) {
	missing, ahead = o.Make("send", "missing"), o.Make("send", "ahead")
	n.Silent("", "a frame ahead of its turn is neither acked nor delivered", n.Gets(ahead))
	return missing, ahead
}

func gapAsks(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	missing, _ := leaveGap(n, o)
	n.Silent("SUBSTRATE-SEQ-007", "at an age of 29999 ms nothing is sent", n.Advance(29_999))
	n.Silent("SUBSTRATE-SEQ-007", "at an age of 30000 ms nothing is sent", n.Advance(1))
	ask := n.Sent("SUBSTRATE-SEQ-006", "at an age of 30001 ms one resync is sent", n.Advance(1), "resync")
	t.Equal("SUBSTRATE-SEQ-006", "fromSeq of the resync is nextExpected", missing.Seq(), ask.Number("fromSeq"))
}

func gapGivesUp(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	missing, ahead := leaveGap(n, o)
	now := int64(0)
	for _, at := range []int64{30_001, 60_001, 90_001} {
		n.Silent("SUBSTRATE-SEQ-007", fmt.Sprintf("before %d ms nothing is sent", at), n.Advance(at-1-now))
		now = at
		n.Sent("SUBSTRATE-SEQ-007", fmt.Sprintf("at %d ms one resync is sent", at), n.Advance(1), "resync")
	}
	n.Silent("SUBSTRATE-SEQ-007", "the receiver waits 30 s after the third resync before closing", n.Advance(29_999))
	end := n.Single("SUBSTRATE-SEQ-007", "after the third the connection is ended", n.Advance(1), driver.DidEnd)
	t.Equal("SUBSTRATE-SEQ-007", "the close code", 4008, end.Close)
	n.Connect()
	for _, f := range []*wire.Frame{missing, ahead} {
		got := n.Gets(f)
		n.Acked("SUBSTRATE-SEQ-013", "the missing op is accepted on the next connection", got, f)
		n.Handled(n.Single("SUBSTRATE-SEQ-013", "and delivered", got, driver.DidDeliver))
	}
}
