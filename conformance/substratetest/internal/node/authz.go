package node

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// scope asks the target whether the given scopes allow a verb.
func scope(t *driver.T, q driver.ScopeRequest) bool {
	var r driver.ScopeReply
	t.MustAsk("scope", q, &r)
	return r.Allows
}

// nodeAuthzCases test the interceptor chain that authorizes inbound operations.
func nodeAuthzCases() []conformance.Case {
	return slices.Concat(authzChainCases(), authzPolicyCases(), authzOtherCases())
}

// upTo returns the numbers from 0 to last.
func upTo(last int) []int {
	out := make([]int, last+1)
	for i := range out {
		out[i] = i
	}
	return out
}

// chainOf returns a chain of four interceptors that allow everything, except at the positions for which the argument then gives another action.
func chainOf(then map[int]driver.GateMember) []driver.GateMember {
	out := slices.Repeat([]driver.GateMember{{Then: "allow"}}, 4)
	for i, m := range then {
		out[i] = m
	}
	return out
}

// authzChainCases test the order in which the chain's members run.
func authzChainCases() []conformance.Case {
	const law = "SUBSTRATE-AUTHZ-005"
	var out []conformance.Case
	for _, verb := range []string{"open", "send", "req", "close"} {
		out = append(out, driver.Case("authz/first-denial-"+verb, "the first denial of a "+verb+" ends the chain", suitedef.Laws(law), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			for at := range 4 {
				n := t.Connected(driver.Setup{Gate: chainOf(map[int]driver.GateMember{at: {Then: "deny", Code: fmt.Sprint("denial_", at)}, 3: {Then: "deny", Code: "denial_3"}})})
				got := n.Gets(n.Object("session").At(verb, 1, ""))
				t.Equal(law, "the interceptors before the denying one run in order, and later ones are not called", upTo(at), got.Asked())
				t.Now(law, "the err carries the code of the first denial", got, fmt.Sprint("transmit err code=denial_", at))
			}
		}))
	}
	for _, x := range [][2]string{{"panic", "panics"}, {"unusable", "returns what is no denial"}} {
		then, what := x[0], x[1]
		out = append(out, driver.Case("authz/member-"+then, "a member that "+what+" denies with unauthorized", suitedef.Laws("SUBSTRATE-AUTHZ-011"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			for at := range 4 {
				n := t.Connected(driver.Setup{Gate: chainOf(map[int]driver.GateMember{at: {Then: then, Verb: "req"}})})
				o := n.Theirs("session")
				got := n.Gets(o.At("req", o.Seq+1, "?"))
				t.Now("SUBSTRATE-AUTHZ-011", "a failing interceptor counts as a denial with code unauthorized", got, "transmit err code=unauthorized")
				t.Equal("SUBSTRATE-AUTHZ-011", "later members are not called", upTo(at), got.Asked())
				f := o.Make("send", "a")
				n.Acked("SUBSTRATE-AUTHZ-011", "the connection and other ops continue", n.Gets(f), f)
			}
		}))
	}
	return append(out,
		driver.Case("authz/silence-allows", "a member that says nothing allows, and all are asked", suitedef.Laws(law), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			n := t.Connected(driver.Setup{Gate: chainOf(map[int]driver.GateMember{1: {Verb: "send", Obj: "another", Then: "deny", Code: "no"}, 2: {Verb: "close", Then: "panic"}})})
			o := n.Theirs("session")
			f := o.Make("send", "a")
			got := n.Gets(f)
			t.Equal(law, "every member is asked, once and in order", upTo(3), got.Asked())
			n.Acked(law, "a member that returns nothing allows", got, f)
			n.Single(law, "it is delivered", got, driver.DidDeliver)
		}),
		driver.Case("authz/asked-each-time", "each copy of an op is asked about anew, and a change of the chain holds at once",
			suitedef.Laws(law, "SUBSTRATE-AUTHZ-012"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Then: "allow"}}})
				o := n.Theirs("session")
				f := o.Make("send", "a")
				n.Acked("", "it is taken", n.Gets(f), f)
				t.Equal(law, "a redelivered op is passed to the interceptors again", []int{0}, n.Gets(f).Asked())
				n.Gate(driver.GateMember{Verb: "send", Then: "deny", Code: "revoked"})
				n.Reconnect()
				t.Now("SUBSTRATE-AUTHZ-012", "the redelivery is denied and not acked again", n.Gets(f), "transmit err code=revoked")
				n.Gate(driver.GateMember{Then: "allow"})
				t.Equal("SUBSTRATE-AUTHZ-012", "the op is delivered exactly once although a copy was denied", 1, delivered(n.All, f))
			}),
		driver.Case("authz/gate-before-store", "the gate is asked before the store is read", suitedef.Laws("SUBSTRATE-AUTHZ-012", "SUBSTRATE-AUTHZ-002"), suitedef.Needs(driver.GateRules, driver.Refusing), func(t *driver.T) {
			n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Then: "allow"}}})
			o := n.Theirs("session")
			f := o.Make("send", "a")
			n.Gets(f)
			n.Gate(driver.GateMember{Then: "deny", Code: "revoked"})
			before := n.Refuse(0, 0)
			n.RefuseCommits(driver.RefuseRequest{Node: n.Name, Times: -1, Reads: true})
			t.Now("SUBSTRATE-AUTHZ-002", "a denied op gets the denial's code even while the store fails", n.Gets(f), "transmit err code=revoked")
			after := n.Refuse(0, 0)
			t.Equal("SUBSTRATE-AUTHZ-012", "a denied duplicate gets the denial: the ledger is not consulted", before, after)
		}),
	)
}

// delivered counts how often a frame was handed to the application.
func delivered(all driver.Effects, f *wire.Frame) (count int) {
	for _, d := range all.Of(driver.DidDeliver) {
		if d.ID == f.ID() {
			count++
		}
	}
	return count
}

// authzPolicyCases test the built-in, scope-based policy.
func authzPolicyCases() []conformance.Case {
	matrix := map[string][]string{"producer": {"open", "send", "close"}, "admin": {"*"}, "mute": {}}
	peers := map[string][]string{
		"pat": {"producer"}, "ada": {"admin"}, "max": {"mute"}, "bea": {"mute", "producer"}, "gus": {"ghost"}, "nil": {}, "eve": {"ghost", "admin"},
	}
	verbs := []string{"open", "send", "req", "close", "chunk"}
	var out []conformance.Case
	for _, peer := range []string{"pat", "ada", "max", "bea", "gus", "nil", "eve", "unknown"} {
		out = append(out, driver.Case("authz/policy-"+peer, fmt.Sprintf("the policy that ships, for a peer with the scopes %v", peers[peer]),
			suitedef.Laws("SUBSTRATE-AUTHZ-006"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Remote: peer, Gate: []driver.GateMember{{Scopes: peers, Matrix: matrix}}})
				for _, verb := range verbs {
					allowed := slices.ContainsFunc(peers[peer], func(scope string) bool {
						return slices.Contains(matrix[scope], verb) || slices.Contains(matrix[scope], "*")
					})
					denied := false
					for _, f := range n.Gets(n.Object("session").At(verb, 1, "")).Frames("err") {
						denied = denied || f.Code() == "unauthorized"
					}
					t.Equal("SUBSTRATE-AUTHZ-006", "allowed only if a scope of the peer maps to the verb or to *: "+verb, !allowed, denied)
				}
			}))
	}
	return append(out,
		driver.Case("authz/answers-need-no-scope", "a peer without scopes can answer, and nothing else",
			suitedef.Laws("SUBSTRATE-AUTHZ-008", "SUBSTRATE-AUTHZ-006"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
				n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Scopes: map[string][]string{"peer": {}}, Matrix: matrix}}})
				o := n.Object("session")
				open := n.Sent("", "an open is sent", n.Open(o.Addr, o.Kind).Did, "open")
				n.Ack(open)
				accept := o.Answer("accept", open, "")
				if !n.Acked("SUBSTRATE-AUTHZ-008", "accept settles an op of this side", n.Gets(accept), accept) {
					return
				}
				for _, verb := range []string{"res", "end"} {
					req := n.Sent("", "a req is sent", n.Req(o.Addr, "?").Did, "req")
					n.Ack(req)
					answer := o.Answer(verb, req, "")
					n.Acked("SUBSTRATE-AUTHZ-008", verb+" settles an op of this side", n.Gets(answer), answer)
				}
				t.Now("SUBSTRATE-AUTHZ-006", "a send is refused", n.Gets(o.At("send", o.Seq+1, "a")), "transmit err code=unauthorized")
			}),
		driver.Case("authz/one-rule", "the rule of scopes is one, whoever asks", suitedef.Laws("SUBSTRATE-AUTHZ-007"), suitedef.Needs(driver.GateRules, driver.ScopeRule), func(t *driver.T) {
			rand := t.Rand()
			pick := func(from []string, most int) (out []string) {
				for range rand.IntN(most + 1) {
					out = append(out, from[rand.IntN(len(from))])
				}
				return append(out, []string{}...)
			}
			n := t.Connected(driver.Setup{Gate: []driver.GateMember{{}}})
			for range 150 {
				table := map[string][]string{}
				for _, scope := range pick([]string{"a", "b", "c", "*", ""}, 4) {
					table[scope] = pick(append(verbs, "*", "", "Send"), 3)
				}
				scopes := pick([]string{"a", "b", "c", "d", "*", ""}, 3)
				verb := verbs[rand.IntN(len(verbs))]
				n.Gate(driver.GateMember{Scopes: map[string][]string{"peer": scopes}, Matrix: table})
				got := n.Gets(n.Object("session").At(verb, 1, ""))
				gate := !slices.ContainsFunc(got.Frames("err"), func(f *wire.Frame) bool { return f.Code() == "unauthorized" })
				rule := scope(t, driver.ScopeRequest{Scopes: append([]string{}, scopes...), Matrix: table, Verb: verb})
				t.Equal("SUBSTRATE-AUTHZ-007", fmt.Sprintf("scopes %q, matrix %q, %s: both give the same result", scopes, table, verb), rule, gate)
			}
		}),
	)
}

// authzOtherCases test the authorization of streams, capability tokens, and the allow-all policy.
func authzOtherCases() []conformance.Case {
	return []conformance.Case{
		driver.Case("authz/allow-all", "a side that asks nobody allows every op", suitedef.Laws("SUBSTRATE-AUTHZ-001"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			run := func(s driver.Setup) []string {
				n := t.Connected(s)
				o := n.Theirs("session")
				for _, verb := range []string{"send", "req", "chunk", "res", "close"} {
					n.Gets(o.Make(verb, "x"))
				}
				n.Gets(wire.NewFrame("kind", "establish", "obj", o.Addr, "objKind", "stream", "id", t.Unique("i")))
				out := []string{}
				for _, d := range n.All.Outward() {
					code := d.Code
					if d.Frame != nil {
						code = d.Frame.Kind() + " " + d.Frame.Code()
					}
					out = append(out, strings.Join([]string{d.Kind, d.Verb, code}, " "))
				}
				return out
			}
			free := run(driver.Setup{})
			t.Equal("SUBSTRATE-AUTHZ-001", "allowing all ops has the same effects as an interceptor that always allows", run(driver.Setup{Gate: []driver.GateMember{{Then: "allow"}}}), free)
			for _, line := range free {
				t.Check(!strings.Contains(line, "unauthorized"), "SUBSTRATE-AUTHZ-001", "every op of any authenticated peer is allowed", "no denial", line)
			}
		}),
		driver.Case("authz/streams", "an establish passes the same chain, a hundred times", suitedef.Laws("SUBSTRATE-AUTHZ-009"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			const law = "SUBSTRATE-AUTHZ-009"
			n := t.Connected(driver.Setup{Gate: chainOf(map[int]driver.GateMember{2: {Verb: "establish", Then: "deny", Code: "unauthorized"}})})
			establish := func() *wire.Frame {
				return wire.NewFrame("kind", "establish", "obj", t.Unique("o"), "objKind", "stream", "id", t.Unique("i"), "cap", []byte("token"))
			}
			for range 100 {
				f := establish()
				got := n.Gets(f)
				t.Equal(law, "an establish is offered to the chain", upTo(2), got.Asked())
				fail := n.Sent(law, "it is refused with establish_fail", got, "establish_fail")
				t.Check(fail.Code() == "unauthorized" && !fail.Has("label") && fail.ID() == f.ID(), law, "a denied establish fails with unauthorized and gets no label", "establish_fail unauthorized without a label", fail.String())
				for _, d := range got.Of(driver.DidAsk) {
					t.Equal(law, "each interceptor sees the cap of the establish", "token", string(d.Cap))
				}
			}
			n.Gate(chainOf(nil)...)
			got := n.Gets(establish())
			t.Equal(law, "an allowed establish is passed to every interceptor", upTo(3), got.Asked())
			t.Check(!slices.ContainsFunc(got.Frames(), func(f *wire.Frame) bool { return f.Code() == "unauthorized" }), law, "an allowed establish is not refused as unauthorized", "anything else", got.String())
		}),
		driver.Case("authz/cap", "the token of an open reaches the chain and the application octet by octet", suitedef.Laws("SUBSTRATE-AUTHZ-010"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			const law = "SUBSTRATE-AUTHZ-010"
			n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Then: "allow"}, {Then: "allow"}}})
			for _, octets := range []int{0, 1, 2, 31, 255, 256, 1023, 1024, 4095, 4096} {
				token := make([]byte, octets)
				for i := range token {
					token[i] = byte(t.Rand().UintN(256))
				}
				o := n.Object("session")
				got := n.Gets(o.Make("open", "").With("cap", token))
				for _, d := range append(got.Of(driver.DidAsk), n.Single("", "the open is delivered", got, driver.DidDeliver)) {
					t.Check(d.Cap != nil && slices.Equal(d.Cap, token), law, fmt.Sprintf("ctx.cap is byte-identical, of %d octets: %s", octets, d.Kind), wire.ShortHex(token), wire.ShortHex(d.Cap))
				}
			}
			none := n.Gets(n.Object("session").Make("open", ""))
			for _, d := range append(none.Of(driver.DidAsk), none.Of(driver.DidDeliver)...) {
				t.Check(d.Cap == nil, law, "an open without a cap reaches the interceptors and the application without one", "none", wire.ShortHex(d.Cap))
			}
		}),
		driver.Case("authz/cap-is-not-told", "a token is in no measurement, log line, event or span", suitedef.Laws("SUBSTRATE-AUTHZ-010"), suitedef.Needs(driver.GateRules, driver.Signals, driver.Refusing), func(t *driver.T) {
			const token = "Zq7-a-token-that-is-nowhere-else"
			n := t.Connected(driver.Setup{Gate: []driver.GateMember{{Verb: "send", Then: "deny", Code: "unauthorized"}, {Obj: "denied", Then: "deny", Code: "unauthorized"}}})
			o := n.Object("session")
			for range 2 {
				n.Gets(o.At("open", 1, "").With("cap", []byte(token)))
			}
			n.Gets((&driver.Object{Node: n, Addr: "denied", Kind: "session"}).At("open", 1, "").With("cap", []byte(token)))
			n.Gets(o.At("open", 2, "").With("cap", []byte(token)))
			n.Refuse(0, -1)
			n.Gets(n.Object("session").At("open", 1, "").With("cap", []byte(token)))
			n.TryCall("open", "ours", driver.CallRequest{ObjKind: "session", Cap: []byte(token)})
			n.Refuse(0, 0)
			n.Call("open", "ours", driver.CallRequest{ObjKind: "session", Cap: []byte(token)})
			seen := fmt.Sprintf("%+v", n.Signals())
			t.Check(len(seen) > 200, "", "the observers record some output", "measurements", seen)
			t.Check(!strings.Contains(seen, token), "SUBSTRATE-AUTHZ-010", "the cap never appears in metrics, logs, events or spans", "no token", seen)
		}),
	}
}
