package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// observeIngressCases test the metrics of incoming frames.
func observeIngressCases() []conformance.Case {
	const ingress = "ingress.op"
	is := func(verb string) string { return ingress + " verb=" + verb + " +1" }
	out := []conformance.Case{
		driver.Case("observe/ingress", "each valid frame is counted by its kind, before the gate and whatever becomes of it",
			suitedef.Laws("SUBSTRATE-OBSERVE-006"), suitedef.Needs(driver.Signals, driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Verb: "req", Then: "deny", Code: "unauthorized"}}})
				o := n.Theirs("session")
				n.Signals()
				const law = "SUBSTRATE-OBSERVE-006"
				send := o.Make("send", "a")
				for range 2 {
					n.Gets(send)
				}
				n.Measured(law, "a duplicate counts too", ingress, times(2, is("send"))...)
				n.Gets(o.At("req", o.Seq+1, "?"))
				n.Measured(law, "a denied frame is counted in ingress.op, which is incremented before authorization", ingress, is("req"))
				n.Gets(o.At("send", o.Seq+900, "far"))
				n.Measured(law, "a frame beyond the window is counted in ingress.op", ingress, is("send"))
				for _, f := range []*wire.Frame{
					wire.AckOf(send), wire.BounceOf(send, "closed"), wire.NewFrame("kind", "resync", "obj", o.Addr, "objKind", o.Kind, "fromSeq", 1),
					o.At("res", 90, "nobody asked"), o.At("close", 900, ""),
				} {
					n.Gets(f)
					n.Measured(law, "each is labelled by its kind", ingress, is(f.Kind()))
				}
			}),
		driver.Case("observe/ingress-of-invalid-frames", "a frame that is not valid is not counted", suitedef.Laws("SUBSTRATE-OBSERVE-006"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			n.Signals()
			for _, f := range []*wire.Frame{
				o.At("propose", 9, ""), o.At("send", 9, "").With("obj", o.Addr+"@x"), o.At("send", 9, "").With("obj", o.Addr+" "),
				o.At("send", 9, "").Without("seq"), o.At("send", 9, "").With("objKind", "stream"),
			} {
				n.Gets(f)
				n.Measured("SUBSTRATE-OBSERVE-006", "a frame that fails codec, address or verb validation is not counted in ingress.op: "+f.String(), ingress)
			}
		}),
		driver.Case("observe/ingress-of-old-connections", "a frame on a connection that was superseded is not counted", suitedef.Laws("SUBSTRATE-OBSERVE-006"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			old := n.Conn
			n.Connect()
			n.Signals()
			n.GetsOn(old, o.Make("send", "late"))
			n.Measured("SUBSTRATE-OBSERVE-006", "a frame on a superseded connection is not counted in ingress.op", ingress)
		}),
	}
	return slices.Concat(out, observeSequenceCases(), observeDeniedCases())
}

// observeSequenceCases test the counters of duplicate and early frames.
func observeSequenceCases() []conformance.Case {
	const both = "dedupe.duplicate seq.deferred"
	both7 := suitedef.Laws("SUBSTRATE-OBSERVE-007")
	const law, dup, deferred = "SUBSTRATE-OBSERVE-007", "dedupe.duplicate +1", "seq.deferred +1"
	return []conformance.Case{
		driver.Case("observe/duplicates", "what was committed before counts as a duplicate", both7, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			f := o.Make("send", "a")
			n.Signals()
			n.Gets(f)
			n.Measured(law, "the first delivery of an op is not counted as a duplicate", both)
			n.Gets(f)
			n.Measured(law, "a frame whose id is in the ledger is counted as a duplicate", both, dup)
			n.Reconnect()
			n.Gets(f)
			n.Measured(law, "a duplicate on another connection is counted too", both, dup)
			n.Gets(o.At("send", 1, "another op"))
			n.Measured(law, "a frame below the frontier", both, dup)
		}),
		driver.Case("observe/deferred", "what is placed in the gap buffer counts as deferred", both7, suitedef.Needs(driver.Signals, driver.Lowered), func(t *driver.T) {
			n := t.Connected(driver.Setup{Limits: map[string]int{"window": 3}})
			o := n.Theirs("session")
			o.Make("send", "lost")
			ahead := o.Make("send", "ahead")
			n.Signals()
			n.Gets(ahead)
			n.Measured(law, "a frame ahead of its turn is deferred", both, deferred)
			n.Gets(ahead)
			n.Measured(law, "a duplicate of a buffered frame is not counted as deferred", both)
			n.Gets(o.At("send", o.Seq+1, "further"))
			n.Measured(law, "the next is deferred too", both, deferred)
			n.Gets(o.At("send", o.Seq+40, "beyond"))
			n.Measured(law, "a frame beyond the window is not counted as deferred", both)
		}),
		driver.Case("observe/deferred-frames-are-no-duplicates", "a deferred frame is counted once, and not again when its turn comes", both7, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			lost, ahead := o.Make("send", "lost"), o.Make("send", "ahead")
			n.Gets(ahead)
			n.Signals()
			got := n.Gets(lost)
			t.Equal("", "both are acked", 2, len(got.Frames("ack")))
			n.Measured(law, "releasing a buffered frame counts neither as a duplicate nor as deferred", both)
		}),
	}
}

// observeDeniedCases test the counters of denials and bounces.
func observeDeniedCases() []conformance.Case {
	var out []conformance.Case
	for _, verb := range []string{"open", "send", "req", "close", "chunk", "accept", "res"} {
		out = append(out, driver.Case("observe/denied-"+verb, "a denied "+verb+" is counted with verb, objKind and code, and nothing else",
			suitedef.Laws("SUBSTRATE-OBSERVE-008"), suitedef.Needs(driver.Signals, driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Then: "deny", Code: "too_curious"}}})
				for _, kind := range []string{"session", "queue"} {
					f := n.Object(kind).At(verb, 1, "body")
					if verb == "open" {
						f = f.With("cap", []byte("secret"))
					}
					n.Signals()
					for range 2 {
						n.Gets(f)
					}
					n.Measured("SUBSTRATE-OBSERVE-008", "+1 per denial with exactly these three labels", "authorize.denied",
						times(2, fmt.Sprintf("authorize.denied code=too_curious objKind=%s verb=%s +1", kind, verb))...)
				}
			}))
	}
	return append(out,
		driver.Case("observe/denied-is-not-allowed", "what the gate lets pass is no denial", suitedef.Laws("SUBSTRATE-OBSERVE-008"), suitedef.Needs(driver.Signals, driver.GateRules), func(t *driver.T) {
			n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Then: "allow"}, {Verb: "req", Then: "deny", Code: "unauthorized"}}})
			o := n.Theirs("session")
			n.Gets(o.Make("send", "a"))
			n.Gets(o.At("send", 900, "beyond"))
			n.Measured("SUBSTRATE-OBSERVE-008", "a bounce is no denial", "authorize.denied")
		}),
		driver.Case("observe/bounces", "each err that is sent as a bounce or a denial is counted, and none that is swallowed",
			suitedef.Laws("SUBSTRATE-OBSERVE-009"), suitedef.Needs(driver.Signals, driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Verb: "req", Then: "deny", Code: "unauthorized"}}})
				o := n.Theirs("session")
				const law, bounce = "SUBSTRATE-OBSERVE-009", "bounce"
				for _, f := range []*wire.Frame{o.At("req", 2, "?"), n.Object("session").At("send", 1, "nobody"), o.At("chunk", 2, "")} {
					n.Signals()
					n.Gets(f)
					n.Measured(law, "+1 per err that is sent", bounce, "bounce +1")
					n.Gets(f)
					n.Measured(law, "a swallowed redelivery is not counted", bounce)
					n.Reconnect()
					n.Gets(f)
					n.Measured(law, "on a later connection one is sent again", bounce, "bounce +1")
				}
				f := o.At("send", 900, "beyond")
				n.Signals()
				n.Gets(f)
				n.Measured(law, "out of the window", bounce, "bounce +1")
			}),
		driver.Case("observe/errs-of-the-application-are-no-bounces", "an err that is an answer is not counted as a bounce", suitedef.Laws("SUBSTRATE-OBSERVE-009"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			d := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
			n.Signals()
			n.Sent("", "an err is sent", n.Answer("fail", d, driver.AnswerRequest{Code: "app_error"}), "err")
			n.Measured("SUBSTRATE-OBSERVE-009", "only bounces and denials count", "bounce futile")
		}),
		driver.Case("observe/futile", "each bridge/futile event is counted by its code", suitedef.Laws("SUBSTRATE-OBSERVE-009"), suitedef.Needs(driver.Signals, driver.Happenings), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			for _, code := range []string{"unauthorized", "app_error", "some_code_of_the_peer", "no_such_object"} {
				o := n.Ours("session")
				f := n.Sent("", "a send is sent", n.Send(o.Addr, "a").Did, "send")
				n.Signals()
				got := n.Gets(wire.BounceOf(f, code)).Events("bridge/futile")
				t.Equal("", "one event is seen", 1, len(got))
				n.Measured("SUBSTRATE-OBSERVE-009", "futile +1 per event, labelled by code", "futile", "futile code="+code+" +1")
			}
		}),
	)
}

// observeConnCases test the connection counters.
func observeConnCases() []conformance.Case {
	const conn, ready, ended = "conn.ready conn.ended", "conn.ready +1", "conn.ended +1"
	both := suitedef.Laws("SUBSTRATE-OBSERVE-010")
	const law = "SUBSTRATE-OBSERVE-010"
	return []conformance.Case{
		driver.Case("observe/connections", "ready and ended are counted once each", both, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.New(driver.Setup{})
			n.Connect()
			n.Measured(law, "ready +1 when a connection becomes ready", conn, ready)
			first := n.Conn
			n.Disconnect()
			n.Measured(law, "ended +1 when it ends", conn, ended)
			n.Do("disconnect", driver.ConnRequest{Node: n.Name, Conn: first})
			n.Measured(law, "conn.ready and conn.ended are incremented once per connection", conn)
			n.Connect()
			n.Measured(law, "the next connection increments conn.ready again", conn, ready)
		}),
		driver.Case("observe/superseded-connections", "a connection that is superseded has ended", both, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			old := n.Conn
			n.Signals()
			n.Connect()
			r := n.Signals()
			t.Equal(law, "ready - ended is the number of live connections", []float64{1, 1}, []float64{r.Count("substrate.conn.ready"), r.Count("substrate.conn.ended")})
			n.Do("disconnect", driver.ConnRequest{Node: n.Name, Conn: old})
			n.Measured(law, "its end was counted", conn)
		}),
		driver.Case("observe/connections-that-the-node-ends", "a connection that the node ends has ended once", both, suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			n.Signals()
			got := n.Do("frame", driver.NodeFrameRequest{Node: n.Name, Conn: n.Conn, Octets: []byte{0xff}})
			n.Single("", "octets that are no frame end the connection", got, driver.DidEnd)
			n.Measured(law, "ended +1 when it ends", conn, ended)
			n.Disconnect()
			n.Measured(law, "conn.ready and conn.ended are incremented once per connection", conn)
		}),
	}
}
