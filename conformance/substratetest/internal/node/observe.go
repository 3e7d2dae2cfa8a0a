package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// nodeObserveCases test a node's observability: which measurements it reports, when, and with which labels.
func nodeObserveCases() []conformance.Case {
	return slices.Concat(
		observeSentCases(), observeFreedCases(), observeDepthCases(), observeLatencyCases(), observeIngressCases(), observeConnCases(),
		observeRunCases(), observeBagCases(), observeSinkCases(),
	)
}

// times returns count copies of text.
func times(count int, text string) []string { return slices.Repeat([]string{text}, count) }

// observeSentCases test the counter of enqueued rows.
func observeSentCases() []conformance.Case {
	const enqueued = "ops.enqueued"
	counted := suitedef.Laws("SUBSTRATE-OBSERVE-003")
	return []conformance.Case{
		driver.Case("observe/enqueued", "each row that is written is counted as enqueued, whatever it is", counted, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			n.Signals()
			const law, reason = "SUBSTRATE-OBSERVE-003", "enqueued +1 per durable enqueue, without a label"
			o := n.Ours("session")
			n.Measured(law, reason+": an open", enqueued, enqueued+" +1")
			n.Send(o.Addr, "a")
			n.Measured(law, reason+": a send", enqueued, enqueued+" +1")
			n.Req(o.Addr, "b")
			n.Measured(law, reason+": a req that waits behind it", enqueued, enqueued+" +1")
			got := n.Gets(o.Make("req", "c"))
			n.Respond(n.Single("", "a req is delivered", got, driver.DidDeliver), "d")
			n.Measured(law, reason+": an answer", enqueued, enqueued+" +1")
			n.Close(o.Addr)
			n.Measured(law, reason+": a close", enqueued, enqueued+" +1")
		}),
		driver.Case("observe/resends-are-not-enqueued", "nothing that is sent again counts as enqueued", counted, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Send(o.Addr, "a")
			n.Signals()
			n.Sent("", "the head is sent again", n.Advance(10_000), "send")
			n.Sent("", "the head is sent again", n.Reconnect(), "send")
			n.Measured("SUBSTRATE-OBSERVE-003", "a resend does not increment ops.enqueued", enqueued)
		}),
		driver.Case("observe/failed-writes-are-not-enqueued", "what the store refuses does not count as enqueued", counted, suitedef.Needs(driver.Signals, driver.Refusing), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Signals()
			n.Refuse(0, -1)
			_, refused := n.TryCall("send", o.Addr, driver.CallRequest{Body: []byte("a")})
			t.Check(refused != nil && refused.Name == driver.ErrStoreRefused, "", "the store refuses the call", driver.ErrStoreRefused, fmt.Sprint(refused))
			n.Refuse(0, 0)
			n.Measured("SUBSTRATE-OBSERVE-003", "a failed write does not increment ops.enqueued", enqueued+" outbox.depth ops.purged")
		}),
		driver.Case("observe/refused-calls-are-not-enqueued", "what a rule of this side refuses does not count as enqueued", counted, suitedef.Needs(driver.Signals, driver.Lowered), func(t *driver.T) {
			n := t.New(driver.Setup{Limits: map[string]int{"outbox": 2}})
			o := n.Object("session")
			n.Open(o.Addr, "session")
			n.Signals()
			n.TryCall("send", o.Addr, driver.CallRequest{})
			n.TryCall("open", o.Addr, driver.CallRequest{ObjKind: "session"})
			n.TryCall("send", "no address", driver.CallRequest{})
			n.Measured("SUBSTRATE-OBSERVE-003", "a locally refused call changes neither ops.enqueued nor outbox.depth", enqueued+" outbox.depth")
		}),
	}
}

// observeFreedCases test the counters of rows that leave the outbox: acked, answered and purged.
func observeFreedCases() []conformance.Case {
	const freed = "ops.acked ops.answered ops.purged"
	return []conformance.Case{
		driver.Case("observe/acked", "each row that an ack frees is counted as acked, and no stale ack", suitedef.Laws("SUBSTRATE-OBSERVE-003"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			f := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
			n.Signals()
			const law = "SUBSTRATE-OBSERVE-003"
			n.Ack(f.With("receipt", []byte("another")))
			n.Measured(law, "an ack with another receipt frees nothing", freed)
			n.Ack(f)
			n.Measured(law, "acked +1 per row that is freed", freed, "ops.acked +1")
			n.Ack(f)
			n.Measured(law, "a duplicate ack does not increment ops.acked", freed)
		}),
		driver.Case("observe/answered", "a row that an answer frees is counted as answered", suitedef.Laws("SUBSTRATE-OBSERVE-012", "SUBSTRATE-OBSERVE-003"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Object("session")
			open := n.Sent("", "an open is sent", n.Open(o.Addr, o.Kind).Did, "open")
			n.Signals()
			const law = "SUBSTRATE-OBSERVE-012"
			n.Gets(o.Answer("accept", open, ""))
			n.Measured(law, "an accept ahead of the ack frees the open", freed, "ops.answered +1")
			n.Ack(open)
			n.Measured("SUBSTRATE-OBSERVE-003", "the ack after it is stale", freed)
			req := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
			n.Ack(req)
			n.Gets(o.Answer("res", req, "!"))
			n.Measured(law, "an answer to a row that is gone frees nothing more", freed, "ops.acked +1")
			late := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
			n.Gets(o.Answer("end", late, ""))
			n.Measured(law, "an end frees it as well", freed, "ops.answered +1")
		}),
		driver.Case("observe/purged-by-bounce", "a row that a bounce purges is counted as purged", suitedef.Laws("SUBSTRATE-OBSERVE-012", "SUBSTRATE-OBSERVE-009"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			f := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
			n.Signals()
			n.Gets(wire.BounceOf(f, "busy"))
			n.Measured("SUBSTRATE-OBSERVE-012", "a retryable code purges nothing", freed+" futile")
			f = n.Sent("", "the send is sent again", n.Advance(1_000), "send")
			n.Gets(wire.BounceOf(f, "unauthorized"))
			n.Measured("SUBSTRATE-OBSERVE-012", "purged +1 per row that a bounce purges", freed+" futile", "ops.purged +1", "futile code=unauthorized +1")
			n.Gets(wire.BounceOf(f, "unauthorized"))
			n.Measured("SUBSTRATE-OBSERVE-009", "a repeated bounce for a purged row changes no counter", freed+" futile")
		}),
		driver.Case("observe/purged-by-death", "all rows of an object that dies are counted as purged",
			suitedef.Laws("SUBSTRATE-OBSERVE-012", "SUBSTRATE-OBSERVE-009", "SUBSTRATE-OBSERVE-004"), suitedef.Needs(driver.Signals), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o, other := n.Ours("session"), n.Ours("session")
				for range 3 {
					n.Send(o.Addr, "a")
				}
				n.Send(other.Addr, "b")
				n.Signals()
				n.Gets(o.Make("close", ""))
				r := n.Signals()
				t.Equal("SUBSTRATE-OBSERVE-012", "purged +1 per row of the object, and of no other", 3.0, r.Count("substrate.ops.purged"))
				t.Equal("SUBSTRATE-OBSERVE-009", "futile +1 for each", 3.0, r.Count("substrate.futile"))
				for _, m := range r.Measures {
					if m.Name == "substrate.futile" {
						t.Equal("SUBSTRATE-OBSERVE-009", "futile is labelled by the code", map[string]string{"code": "closed"}, m.Labels)
					}
				}
				t.Equal("SUBSTRATE-OBSERVE-004", "the depth is 0 in the end", 0.0, last(&r, "substrate.outbox.depth", o.Addr))
			}),
		driver.Case("observe/purged-by-expiry", "a row that expires is counted as purged", suitedef.Laws("SUBSTRATE-OBSERVE-012"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Send(o.Addr, "a")
			n.Disconnect()
			n.Signals()
			n.Advance(8 * 24 * 3_600_000)
			n.Connect()
			n.Measured("SUBSTRATE-OBSERVE-012", "purged +1 per row that expires", freed, "ops.purged +1")
		}),
	}
}

// last returns the latest value of an object's gauge, or -1 if it was never set.
func last(r *driver.SignalsReply, name, obj string) float64 {
	v := -1.0
	for _, m := range r.Measures {
		if m.Name == name && m.As == "gauge" && m.Labels["obj"] == obj {
			v = m.Value
		}
	}
	return v
}

// observeDepthCases test the gauge of an object's outbox depth.
func observeDepthCases() []conformance.Case {
	const depth = "outbox.depth"
	backlog := suitedef.Laws("SUBSTRATE-OBSERVE-004")
	is := func(o *driver.Object, v int) string { return fmt.Sprintf("%s obj=%s =%d", depth, o.Addr, v) }
	return []conformance.Case{
		driver.Case("observe/depth", "the depth is set at every enqueue, free and purge, for its object", backlog, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			a, b := n.Ours("session"), n.Ours("session")
			n.Signals()
			const law, reason = "SUBSTRATE-OBSERVE-004", "the gauge is the number of unfreed rows of that object"
			f := n.Sent("", "a send is sent", n.Send(a.Addr, "1").Did, "send")
			n.Measured(law, reason+", at an enqueue", depth, is(a, 1))
			n.Send(a.Addr, "2")
			n.Measured(law, reason+", behind another", depth, is(a, 2))
			n.Send(b.Addr, "3")
			n.Measured(law, reason+", of another object", depth, is(b, 1))
			next := n.Sent("", "the next send is sent", n.Ack(f), "send")
			n.Measured(law, reason+", at a free", depth, is(a, 1))
			n.Ack(f)
			n.Measured(law, reason+": a stale ack changes nothing", depth)
			n.Gets(wire.BounceOf(next, "unauthorized"))
			n.Measured(law, reason+", at a purge", depth, is(a, 0))
		}),
		driver.Case("observe/depth-after-restart", "the depth of each object is restored after a restart", backlog, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Durable()
			a, b, c := n.Ours("session"), n.Ours("queue"), n.Ours("session")
			for range 3 {
				n.Send(a.Addr, "1")
			}
			n.Send(b.Addr, "2")
			n.Ack(n.Sent("", "a send is sent", n.Send(c.Addr, "3").Did, "send"))
			n.Signals()
			n.Restart()
			r := n.Signals()
			got := []float64{last(&r, "substrate.outbox.depth", a.Addr), last(&r, "substrate.outbox.depth", b.Addr), max(0, last(&r, "substrate.outbox.depth", c.Addr))}
			t.Equal("SUBSTRATE-OBSERVE-004", "restored after restart", []float64{3, 1, 0}, got)
		}),
		driver.Case("observe/depth-of-a-failed-write", "the depth is what it was when the store refuses", backlog, suitedef.Needs(driver.Signals, driver.Refusing), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Send(o.Addr, "1")
			n.Refuse(0, 1)
			n.TryCall("send", o.Addr, driver.CallRequest{Body: []byte("2")})
			n.Refuse(0, 0)
			n.Signals()
			n.Send(o.Addr, "3")
			n.Measured("SUBSTRATE-OBSERVE-004", "a failed write does not change outbox.depth", depth, is(o, 2))
		}),
	}
}

// observeLatencyCases test the ack and answer latency metrics.
func observeLatencyCases() []conformance.Case {
	const ack, answer = "ack.latency_ms", "answer.latency_ms"
	latency := suitedef.Laws("SUBSTRATE-OBSERVE-005")
	const law = "SUBSTRATE-OBSERVE-005"
	return []conformance.Case{
		driver.Case("observe/ack-latency", "the latency of an ack counts from the first transmission", latency, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			f := n.Sent("", "a send is sent", n.Send(o.Addr, "1").Did, "send")
			n.Send(o.Addr, "2")
			n.Signals()
			n.Advance(1_234)
			next := n.Sent("", "the next send is sent", n.Ack(f), "send")
			n.Measured(law, "first transmission to free by ack", ack+" "+answer, ack+" <1234")
			n.Advance(7)
			n.Ack(next)
			n.Measured(law, "time queued behind another op is not part of the ack latency", ack+" "+answer, ack+" <7")
		}),
		driver.Case("observe/ack-latency-across-resends", "the latency of an ack goes on across resends and reconnects", latency, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Send(o.Addr, "1")
			n.Signals()
			n.Sent("", "the send is sent again", n.Advance(10_000), "send")
			n.Disconnect()
			n.Advance(500)
			f := n.Sent("", "the send is sent again", n.Connect(), "send")
			n.Advance(20)
			n.Ack(f)
			n.Measured(law, "one sample per op, from the very first transmission", ack, ack+" <10520")
		}),
		driver.Case("observe/ack-latency-offline", "the time without a connection before the first transmission does not count", latency, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Disconnect()
			n.Send(o.Addr, "1")
			n.Advance(3_000)
			f := n.Sent("", "the send is sent", n.Connect(), "send")
			n.Signals()
			n.Advance(40)
			n.Ack(f)
			n.Measured(law, "first transmission to free by ack", ack, ack+" <40")
		}),
		driver.Case("observe/ack-latency-after-the-clock-was-set-back", "no latency is below zero, whatever became of the wall clock over a restart",
			latency, suitedef.Needs(driver.Signals, driver.HostStore, driver.WallClock), func(t *driver.T) {
				n := t.Connected(driver.Setup{Store: driver.StoreHost})
				n.Send(n.Ours("session").Addr, "1")
				n.Clock(driver.StartOfTime - driver.Day)
				n.Restart()
				f := n.Sent("", "the send is sent again", n.Connect(), "send")
				n.Signals()
				n.Ack(f)
				for _, m := range n.Signals().Measures {
					t.Check(m.As != "sample" || m.Value >= 0, law, "a latency is the time that has passed", "0 ms at the least", fmt.Sprint(m.Value))
				}
			}),
		driver.Case("observe/answer-latency", "the latency of an answer counts from the enqueue", latency, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.New(driver.Setup{})
			o := n.Object("session")
			n.Open(o.Addr, o.Kind)
			n.Advance(2_000)
			open := n.Sent("", "the open is sent", n.Connect(), "open")
			n.Ack(open)
			n.Signals()
			n.Advance(500)
			accept := o.Answer("accept", open, "")
			n.Gets(accept)
			n.Measured(law, "enqueue of an open to its answer", ack+" "+answer, answer+" <2500")
			n.Gets(accept)
			n.Measured(law, "one sample per op: a redelivered answer makes none", ack+" "+answer)
			n.Send(o.Addr, "before")
			n.Req(o.Addr, "?")
			n.Advance(60)
			n.Signals()
			req := n.Sent("", "the req is sent", n.Reconnect().Next(n), "req")
			n.Ack(req)
			n.Signals()
			n.Advance(5)
			n.Gets(o.Answer("res", req, "!"))
			n.Measured(law, "enqueue of a req to its answer", ack+" "+answer, answer+" <65")
		}),
		driver.Case("observe/answer-latency-of-no-answer", "an op that has no answer makes no sample of one", latency, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Signals()
			n.Ack(n.Sent("", "a send is sent", n.Send(o.Addr, "1").Did, "send"))
			n.Ack(n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close"))
			n.Measured(law, "only a req and an open have an answer", answer)
		}),
	}
}
