package node

import (
	"fmt"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
)

// nodeExpireCases test that an op is no longer resent after about a week, when the receiver may have forgotten its id.
func nodeExpireCases() []conformance.Case {
	law := suitedef.Laws("SUBSTRATE-OUTBOX-008")
	var out []conformance.Case
	for _, at := range []int64{driver.SendHorizon - 1, driver.SendHorizon, driver.SendHorizon + 1, 8 * driver.Day} {
		title := fmt.Sprintf("a reconnect %d ms after the first transmission", at)
		out = append(out, driver.Case(fmt.Sprintf("expire/reconnect-at-%d", at), title, law, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			expires(t, n, at, func() driver.Effects { n.Disconnect(); return append(n.Advance(at), n.Connect()...) })
		}))
	}
	for _, store := range []string{driver.StoreFile, driver.StoreHost} {
		for _, at := range []int64{driver.SendHorizon - 1, driver.SendHorizon} {
			title := fmt.Sprintf("a restart over store %s %d ms after the first transmission, and a connection at once", store, at)
			out = append(out, driver.Case(fmt.Sprintf("expire/restart-into-%s-at-%d", store, at), title,
				suitedef.Laws("SUBSTRATE-OUTBOX-008"), driver.StoreNeeds(store), func(t *driver.T) {
					n := t.Connected(driver.Setup{Store: store})
					expires(t, n, at, func() driver.Effects { return append(n.RestartAfter(at), n.Connect()...) })
				}))
			title = fmt.Sprintf("a restart over store %s, and a connection %d ms after the first transmission", store, at)
			out = append(out, driver.Case(fmt.Sprintf("expire/restart-%s-at-%d", store, at), title,
				suitedef.Laws("SUBSTRATE-OUTBOX-008"), driver.StoreNeeds(store), func(t *driver.T) {
					n := t.Connected(driver.Setup{Store: store})
					expires(t, n, at, func() driver.Effects { return append(append(n.RestartAfter(at-1), n.Advance(1)...), n.Connect()...) })
				}))
		}
	}
	return append(out,
		driver.Case("expire/bottom-of-the-week", "an op that nobody acks on any connection is sent until the horizon, and not once more",
			law, nil, keepsOn),
		driver.Case("expire/never-sent-never-expires", "what was never sent is sent after 8 days", law, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			n.Disconnect()
			n.Send(o.Addr, "a")
			n.Send(o.Addr, "b")
			n.Silent("SUBSTRATE-OUTBOX-008", "a row that was never transmitted does not expire", n.Advance(8*driver.Day))
			f := n.Sent("SUBSTRATE-OUTBOX-008", "it is sent", n.Connect(), "send")
			n.Advance(5_000)
			n.Sent("SUBSTRATE-OUTBOX-008", "the next never-transmitted row is sent too", n.Ack(f), "send")
		}),
		driver.Case("expire/the-next-one-goes-on", "what was queued behind an op that expires is sent, and says that it follows another",
			suitedef.Laws("SUBSTRATE-OUTBOX-008", "SUBSTRATE-SEQ-009"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Theirs("session")
				taken := n.Sent("", "a send is sent", n.Send(o.Addr, "taken").Did, "send")
				n.Ack(taken)
				old := n.Sent("", "a send is sent", n.Send(o.Addr, "old").Did, "send")
				n.Send(o.Addr, "new")
				n.Disconnect()
				n.Advance(8 * driver.Day)
				f := n.Sent("SUBSTRATE-OUTBOX-008", "the next one is sent", n.Connect(), "send")
				t.Equal("SUBSTRATE-OUTBOX-008", "its body", "new", string(f.Body))
				t.Equal("SUBSTRATE-SEQ-009", "its seq", old.Seq()+1, f.Seq())
				t.Equal("SUBSTRATE-SEQ-009", "an expired op does not count as the predecessor in prev", taken.Seq(), f.Number("prev"))
			}),
		driver.Case("expire/late-ack", "an ack that comes when the op has expired is stale", law, nil, func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			c := n.Send(o.Addr, "old")
			f := n.Sent("", "a send is sent", c.Did, "send")
			n.Disconnect()
			did := n.Advance(8 * driver.Day)
			t.Check(c.Settled(did) != nil, "SUBSTRATE-OUTBOX-008", "the op has expired", "it is settled", did.String())
			n.Connect()
			got := n.Ack(f)
			t.Check(c.Settled(got) == nil && len(got.Of(driver.DidTransmit)) == 0, "SUBSTRATE-OUTBOX-008", "an ack for an expired op has no effect",
				"nothing", got.String())
		}),
		driver.Case("expire/an-open", "an open that expires leaves the name free",
			suitedef.Laws("SUBSTRATE-OUTBOX-008", "SUBSTRATE-OBJ-001"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Object("session")
				c := n.Open(o.Addr, "session")
				n.Disconnect()
				s := c.Settled(n.Advance(8 * driver.Day))
				t.Check(s != nil && s.Code == "expired", "SUBSTRATE-OUTBOX-008", "the open is settled with expired", "expired", driver.Effects{s}.First())
				_, refused := n.TryCall("open", o.Addr, driver.CallRequest{ObjKind: "session"})
				t.Check(refused == nil, "SUBSTRATE-OBJ-001", "the name can be opened again", "a call", "refused")
			}),
	)
}

// expires sends an op that is never acked and lets time pass. The op must be resent before SendHorizon, and purged from then on.
func expires(t *driver.T, n *driver.Node, after int64, pass func() driver.Effects) {
	o := n.Theirs("session")
	c := n.Send(o.Addr, "old")
	f := n.Sent("", "a send is sent", c.Did, "send")
	before := len(n.All)
	pass()
	got := n.All[before:]
	sent, futile := got.Frames("send"), got.Events("bridge/futile")
	if after < driver.SendHorizon {
		ok := t.Check(len(sent) == 1 && sent[0].ID() == f.ID(), "SUBSTRATE-OUTBOX-008", "an unacked op is resent until 7 days minus one hour have passed",
			f.String(), got.String())
		if ok && !t.Lacks(driver.Happenings) {
			t.Equal("SUBSTRATE-OUTBOX-008", "nothing is futile yet", 0, len(futile))
		}
		return
	}
	t.Check(len(sent) == 0, "SUBSTRATE-OUTBOX-008", "an op is not resent once 7 days minus one hour have passed", "nothing", got.String())
	if !t.Lacks(driver.Happenings) {
		ok := len(futile) == 1 && futile[0].Code == "expired" && futile[0].ID == f.ID() && futile[0].Unknown
		t.Check(ok, "SUBSTRATE-OUTBOX-008", "one futile event says expired, outcome unknown",
			"event bridge/futile expired id="+f.ID(), got.String())
	}
	if n.Lives > 0 {
		return // the restart lost the pending call
	}
	s := c.Settled(got)
	t.Check(s != nil && s.Code == "expired" && s.Unknown, "SUBSTRATE-OUTBOX-008", "the call is settled with expired, outcome unknown",
		"settle expired", driver.Effects{s}.First())
}

// keepsOn reconnects every hour for more than a week, and checks when an unacked op is last resent.
func keepsOn(t *driver.T) {
	n := t.Connected(driver.Setup{})
	o := n.Theirs("session")
	n.Send(o.Addr, "a")
	const hour = 60 * 60 * 1000
	last := int64(0)
	for age := int64(hour); age <= 8*driver.Day; age += hour {
		n.Disconnect()
		n.Advance(hour)
		if sent := n.Connect().Frames("send"); len(sent) > 0 {
			last = age
		}
	}
	t.Equal("SUBSTRATE-OUTBOX-008", "the last time it is sent, in hours: an hour before the horizon it is not",
		int64(driver.SendHorizon-hour)/hour, last/hour)
}
