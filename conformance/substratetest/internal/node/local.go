package node

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// localStates lists the object states that the local API distinguishes. Each has a function that reaches the state, and the expected result
// of open, send, req and close: an error code, or "" if the call is accepted.
func localStates() []struct {
	name                   string
	make                   func(n *driver.Node) *driver.Object
	open, send, req, close string
} {
	type state = struct {
		name                   string
		make                   func(n *driver.Node) *driver.Object
		open, send, req, close string
	}
	return []state{
		{"idle", func(n *driver.Node) *driver.Object { return n.Object("session") }, "", "", "", "not_live"},
		{"opening-by-this-side", func(n *driver.Node) *driver.Object {
			o := n.Object("session")
			n.Ack(n.Sent("", "an open is sent", n.Open(o.Addr, "session").Did, "open"))
			return o
		}, "already_exists", "not_live", "not_live", ""},
		{"opening-by-the-peer", func(n *driver.Node) *driver.Object {
			o := n.Object("session")
			n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
			return o
		}, "already_exists", "not_live", "not_live", "not_live"},
		{"live", func(n *driver.Node) *driver.Object { return n.Theirs("session") }, "already_exists", "", "", ""},
		{"live-queue", func(n *driver.Node) *driver.Object { return n.Ours("queue") }, "already_exists", "", "unsupported", ""},
		{"rejected-by-this-side", func(n *driver.Node) *driver.Object {
			o := n.Object("session")
			d := n.Single("", "an open is delivered", n.Gets(o.Make("open", "")), driver.DidDeliver)
			n.Ack(n.Sent("", "a reject is sent", n.Answer("reject", d, driver.AnswerRequest{Code: "app_error"}), "reject"))
			return o
		}, "", "not_live", "not_live", "not_live"},
		{"rejected-by-the-peer", func(n *driver.Node) *driver.Object {
			o := n.Object("session")
			open := n.Sent("", "an open is sent", n.Open(o.Addr, "session").Did, "open")
			n.Ack(open)
			n.Gets(o.Answer("reject", open, "").With("code", "app_error"))
			return o
		}, "", "not_live", "not_live", "not_live"},
		{"closed-by-this-side", func(n *driver.Node) *driver.Object {
			o := n.Theirs("session")
			n.Ack(n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close"))
			return o
		}, "", "closed", "closed", "closed"},
		{"closed-by-the-peer", func(n *driver.Node) *driver.Object {
			o := n.Theirs("session")
			n.Gets(o.Make("close", ""))
			return o
		}, "", "closed", "closed", "closed"},
	}
}

// nodeLocalCases test which calls the local API accepts, and the configurable limits.
func nodeLocalCases() []conformance.Case {
	var out []conformance.Case
	for _, s := range localStates() {
		out = append(out, driver.Case("local/"+s.name, "what the local interface takes of an object that is "+s.name,
			suitedef.Laws("SUBSTRATE-OBJ-012", "SUBSTRATE-OBJ-005"), nil,
			func(t *driver.T) {
				localCall(t, s.make, "open", s.open)
				localCall(t, s.make, "send", s.send)
				localCall(t, s.make, "req", s.req)
				localCall(t, s.make, "close", s.close)
			}))
	}
	return append(out,
		driver.Case("local/addresses", "the local interface refuses what is no address",
			suitedef.Laws("SUBSTRATE-ADDR-003", "SUBSTRATE-ADDR-002"), nil, func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				for _, addr := range []string{"", "A", "a b", "a@b", "A@"} {
					code := "bad_address"
					if strings.Contains(addr, "@") {
						code = "routing_not_supported"
					}
					for _, verb := range []string{"open", "send", "req", "close"} {
						_, refused := n.TryCall(verb, addr, driver.CallRequest{})
						t.Check(refused != nil && refused.Code == code, "SUBSTRATE-ADDR-003", fmt.Sprintf("%s on %q is refused",
							verb, addr), code, refused.String())
					}
				}
				n.Silent("SUBSTRATE-ADDR-003", "nothing is sent", n.Reconnect())
			}),
		driver.Case("local/idle-send-is-bounced", "a send on an idle name is sent, and ends as the peer says",
			suitedef.Laws("SUBSTRATE-OBJ-012", "SUBSTRATE-FINALITY-006"), nil,
			func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				o := n.Object("session")
				c := n.Send(o.Addr, "a")
				f := n.Sent("SUBSTRATE-OBJ-012", "it is sent", c.Did, "send")
				t.Equal("SUBSTRATE-OBJ-012", "as objKind session", "session", f.ObjKind())
				got := n.Gets(wire.BounceOf(f, "no_such_object"))
				s := c.Settled(got)
				t.Check(s != nil && s.Code == "no_such_object", "SUBSTRATE-FINALITY-006", "the call ends with the code",
					"settle no_such_object", got.String())
				n.Silent("SUBSTRATE-FINALITY-006", "the row is gone", n.Reconnect())
			}),
		driver.Case("limit/names", "of 4 names that may be remembered a fifth is bounced rate_limited",
			suitedef.Laws("SUBSTRATE-LIMIT-006"), suitedef.Needs(driver.Lowered), names),
		driver.Case("limit/refusals", "of 4 rejects that may await their ack a fifth open is bounced busy",
			suitedef.Laws("SUBSTRATE-LIMIT-007", "SUBSTRATE-OBJ-006"), suitedef.Needs(driver.Lowered), checkRefusals),
		driver.Case("limit/outbox", "of 2 rows that may wait a third call is refused, answers and close are not",
			suitedef.Laws("SUBSTRATE-LIMIT-002"), suitedef.Needs(driver.Lowered), fullOutbox),
		driver.Case("limit/inbox", "of 2 ops that may wait for the application a third is asked to come later",
			suitedef.Laws("SUBSTRATE-LIMIT-002"), suitedef.Needs(driver.Lowered), fullInbox),
		driver.Case("limit/objects", "of 2 objects a third open is rejected, and a local one refused",
			suitedef.Laws("SUBSTRATE-LIMIT-003"), suitedef.Needs(driver.Lowered), fullObjects),
		driver.Case("limit/tombstones", "of 3 tombstones the oldest makes room",
			suitedef.Laws("SUBSTRATE-TOMBSTONE-003", "SUBSTRATE-TOMBSTONE-004"), suitedef.Needs(driver.Lowered), func(t *driver.T) {
				n := t.Connected(driver.Setup{Limits: map[string]int{"tombstones": 3}})
				var all []*wire.Frame
				for range 4 {
					f := n.Object("session").Make("send", "x")
					all = append(all, f)
					n.Sent("", "a send on no object is bounced", n.Gets(f), "err")
				}
				for _, f := range all[1:] {
					n.Silent("SUBSTRATE-TOMBSTONE-003", "a resent op with a tombstone gets no reply", n.Gets(f))
				}
				n.Sent("SUBSTRATE-TOMBSTONE-004", "the oldest was evicted", n.Gets(all[0]), "err")
			}),
	)
}

// localCall makes a call on the object that make returns. It must succeed if code is "", else fail with code and change nothing.
func localCall(t *driver.T, make func(n *driver.Node) *driver.Object, verb, code string) {
	n := t.Connected(driver.Setup{})
	o := make(n)
	before := ""
	if !t.Lacks(driver.Kept) {
		before = fmt.Sprint(n.Kept())
	}
	c, refused := n.TryCall(verb, o.Addr, driver.CallRequest{})
	if code == "" {
		if t.Check(refused == nil, "SUBSTRATE-OBJ-012", verb+" is taken", "a call", refused.String()) {
			n.Sent("SUBSTRATE-OBJ-012", verb+" is sent", c.Did, verb)
		}
		return
	}
	t.Check(refused != nil && refused.Code == code, "SUBSTRATE-OBJ-012", verb+" is refused", code, refused.String())
	n.Silent("SUBSTRATE-OBJ-012", "nothing is sent", n.Advance(9_000))
	if before != "" {
		t.Equal("SUBSTRATE-OBJ-012", "a refused call leaves the stored state unchanged", before, fmt.Sprint(n.Kept()))
	}
}

// names has the peer open more distinct names than the node may remember.
func names(t *driver.T) {
	n := t.Connected(driver.Setup{Limits: map[string]int{"names": 4}})
	var known []*driver.Object
	for range 4 {
		o := n.Theirs("session")
		n.Ack(n.Sent("", "a close is sent", n.Close(o.Addr).Did, "close"))
		known = append(known, o)
	}
	fifth := n.Object("session")
	f := fifth.Make("open", "")
	got := n.Gets(f)
	t.Now("SUBSTRATE-LIMIT-006", "nothing is committed, acked or delivered", got, "transmit err code=rate_limited")
	got = n.Gets(f)
	t.Now("SUBSTRATE-LIMIT-006", "the code is retryable: it leaves no tombstone", got, "transmit err code=rate_limited")
	again := known[0].Make("open", "")
	got = n.Gets(again)
	n.Acked("SUBSTRATE-LIMIT-006", "a name that is known is not affected", got, again)
	n.Single("SUBSTRATE-LIMIT-006", "its open is delivered", got, driver.DidDeliver)
}

// checkRefusals exceeds the limit on rejects that the peer has not acked.
func checkRefusals(t *driver.T) {
	n := t.Connected(driver.Setup{Limits: map[string]int{"refusals": 4}})
	o := n.Theirs("session")
	var head *wire.Frame
	for range 4 {
		f := o.Make("open", "")
		got := n.Gets(f)
		n.Acked("SUBSTRATE-OBJ-006", "an open of a live name is taken", got, f)
		if sent := got.Frames("reject"); len(sent) > 0 {
			head = sent[0]
		}
	}
	t.Check(head != nil, "SUBSTRATE-OBJ-006", "and rejected", "a reject", "none")
	f := o.Make("open", "")
	t.Now("SUBSTRATE-LIMIT-007", "beyond the limit an open is bounced", n.Gets(f), "transmit err code=busy")
	if head == nil {
		return
	}
	t.Equal("SUBSTRATE-OBJ-006", "the code of the rejects", "already_exists", head.Code())
	n.Ack(head)
	got := n.Gets(f)
	n.Acked("SUBSTRATE-LIMIT-007", "once a reject is acked, the next open is accepted", got, f)
}

// fullOutbox checks that a full outbox refuses sends and reqs, but not answers or a close.
func fullOutbox(t *driver.T) {
	n := t.Connected(driver.Setup{Limits: map[string]int{"outbox": 2}})
	o := n.Theirs("session")
	d := n.Single("", "a req is delivered", n.Gets(o.Make("req", "?")), driver.DidDeliver)
	first := n.Sent("", "a send is sent", n.Send(o.Addr, "1").Did, "send")
	n.Send(o.Addr, "2")
	for _, verb := range []string{"send", "req"} {
		_, refused := n.TryCall(verb, o.Addr, driver.CallRequest{})
		t.Check(refused != nil && refused.Code == "queue_full", "SUBSTRATE-LIMIT-002", verb+" is refused", "queue_full", refused.String())
	}
	_, refused := n.TryAnswer("respond", d, driver.AnswerRequest{})
	t.Check(refused == nil, "SUBSTRATE-LIMIT-002", "answers are exempt", "an answer", refused.String())
	got := n.Ack(n.Sent("", "the second send is sent", n.Ack(first), "send"))
	n.Ack(n.Sent("SUBSTRATE-LIMIT-002", "the answer follows in its turn", got, "res"))
	for range 2 {
		_, refused = n.TryCall("send", o.Addr, driver.CallRequest{})
		t.Check(refused == nil, "SUBSTRATE-LIMIT-002", "when rows are freed there is room", "a call", refused.String())
	}
	_, refused = n.TryCall("close", o.Addr, driver.CallRequest{})
	t.Check(refused == nil, "SUBSTRATE-LIMIT-002", "close is exempt", "a call", refused.String())
}

// fullInbox checks that a full inbox refuses an op with queue_full, and accepts it once there is room.
func fullInbox(t *driver.T) {
	n := t.Connected(driver.Setup{Limits: map[string]int{"inbox": 2}})
	o := n.Theirs("session")
	d := n.Single("", "a send is delivered", n.Gets(o.Make("send", "1")), driver.DidDeliver)
	f := o.Make("send", "2")
	n.Acked("SUBSTRATE-LIMIT-002", "the second waits", n.Gets(f), f)
	third := o.Make("send", "3")
	t.Now("SUBSTRATE-LIMIT-002", "the third is not taken", n.Gets(third), "transmit err code=queue_full")
	n.Handled(d)
	got := n.Gets(third)
	n.Acked("SUBSTRATE-LIMIT-002", "the bounced op is accepted once there is room: nextExpected has not moved", got, third)
}

// fullObjects exceeds the limit on open objects.
func fullObjects(t *driver.T) {
	n := t.Connected(driver.Setup{Limits: map[string]int{"objects": 2}})
	n.Theirs("session")
	second := n.Theirs("session")
	third := n.Object("session")
	f := third.Make("open", "")
	got := n.Gets(f)
	n.Acked("SUBSTRATE-LIMIT-003", "the open of a third is taken", got, f)
	reject := n.Sent("SUBSTRATE-LIMIT-003", "and rejected", got, "reject")
	t.Equal("SUBSTRATE-LIMIT-003", "with rate_limited", "rate_limited", reject.Code())
	n.Ack(reject)
	_, refused := n.TryCall("open", n.Object("session").Addr, driver.CallRequest{ObjKind: "session"})
	t.Check(refused != nil && refused.Code == "rate_limited", "SUBSTRATE-LIMIT-003", "a local open is refused",
		"rate_limited", refused.String())
	n.Gets(second.Make("close", ""))
	got = n.Gets(third.Make("open", ""))
	n.Single("SUBSTRATE-LIMIT-003", "when one is closed there is room", got, driver.DidDeliver)
}
