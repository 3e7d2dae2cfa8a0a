package node

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// observeBagCases test the handling of observers: none, several, slow or panicking.
func observeBagCases() []conformance.Case {
	var out []conformance.Case
	for _, x := range []struct {
		name, title string
		observe     []string
	}{
		{"none", "nobody observes", []string{"none"}},
		{"panics", "an observer fails at every call", []string{"panics"}},
		{"slow", "an observer is slow", []string{"slow"}},
		{"all", "there are several, some of which fail", []string{"panics", "copy", "panics", "copy"}},
	} {
		out = append(out, driver.Case("observe/changes-nothing-"+x.name, "a node does the same when "+x.title,
			suitedef.Laws("SUBSTRATE-OBSERVE-002", "SUBSTRATE-OBSERVE-001"), suitedef.Needs(driver.Signals, driver.Kept, driver.GateRules, driver.Refusing), func(t *driver.T) {
				gate := []driver.GateMember{{Verb: "req", Obj: "denied", Then: "deny", Code: "unauthorized"}}
				plain := observed(t, driver.Setup{Gate: gate})
				other := observed(t, driver.Setup{Gate: gate, Observe: x.observe})
				t.Equal("SUBSTRATE-OBSERVE-002", "trace, state and results equal those of a run without observers", plain, other)
			}))
	}
	return append(out,
		driver.Case("observe/none-is-told-nothing", "a node without observers tells nobody", suitedef.Laws("SUBSTRATE-OBSERVE-001"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{Observe: []string{"none"}})
			o := n.Theirs("session")
			n.Gets(o.Make("send", "a"))
			r := n.Signals()
			t.Check(len(r.Measures)+len(r.Logs)+len(r.Events)+len(r.Spans) == 0, "SUBSTRATE-OBSERVE-001", "a node without observers records no metrics, logs, events or spans", "nothing", fmt.Sprint(r))
		}),
		driver.Case("observe/later-members-run", "an observer behind one that fails is told everything", suitedef.Laws("SUBSTRATE-OBSERVE-002"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			told := func(observe ...string) []string {
				n := t.Connected(driver.Setup{Observe: observe})
				runScenario(n, "o")
				r := n.Signals()
				return lines(&r, 0)
			}
			plain := told()
			t.Check(len(plain) > 10, "", "the observers record the run of a node", "more than ten calls", fmt.Sprint(plain))
			t.Equal("SUBSTRATE-OBSERVE-002", "a panicking member is isolated and later members still run", plain, told("panics"))
		}),
		driver.Case("observe/composite", "each call goes to all members, in order", suitedef.Laws("SUBSTRATE-OBSERVE-001"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{Observe: []string{"copy", "copy"}})
			runScenario(n, "o")
			n.Refuse(0, 1)
			n.TryCall("send", "o", driver.CallRequest{Body: []byte("refused")})
			r := n.Signals()
			for concern, turns := range turns(&r) {
				t.Check(len(turns) > 0, "", "there are "+concern, "some", "none")
				t.Equal("SUBSTRATE-OBSERVE-001", "each of the "+concern+" goes to all members, in order", slices.Repeat([]int{1, 2, 0}, len(turns)/3), turns)
			}
			for by := range 2 {
				t.Equal("SUBSTRATE-OBSERVE-001", "three recordings are equal", lines(&r, 0), lines(&r, by+1))
			}
		}),
		driver.Case("observe/events", "observers are told of the events that happen, with their levels",
			suitedef.Laws("SUBSTRATE-OBSERVE-001", "SUBSTRATE-OBSERVE-009"), suitedef.Needs(driver.Signals, driver.Happenings), func(t *driver.T) {
				n := t.Connected(driver.Setup{})
				n.Signals()
				before := len(n.All)
				runScenario(n, "o")
				want, got := []string{}, []string{}
				for _, d := range n.All[before:].Of(driver.DidEvent) {
					want = append(want, fmt.Sprint(d.Name, d.Level, d.Obj, d.ID, d.Code))
				}
				for _, e := range n.Signals().Events {
					got = append(got, fmt.Sprint(e.Name, e.Level, e.Obj, e.ID, e.Code))
				}
				t.Check(len(want) >= 5, "", "events happen", "five or more", fmt.Sprint(want))
				t.Equal("SUBSTRATE-OBSERVE-001", "each event is passed on as it is", want, got)
			}),
		driver.Case("observe/spans", "a call has a span from its enqueue to its end", suitedef.Laws("SUBSTRATE-OBSERVE-001"), suitedef.Needs(driver.Signals), func(t *driver.T) {
			n := t.Connected(driver.Setup{})
			o := n.Ours("session")
			n.Signals()
			c := n.Req(o.Addr, "?")
			n.Advance(300)
			n.Gets(o.Answer("res", n.Sent("", "a req is sent", c.Did, "req"), "!"))
			got := []string{}
			for _, s := range n.Signals().Spans {
				if s.Name == "substrate.op" {
					got = append(got, fmt.Sprint(s.ID == c.ID, s.Ends, s.At))
				}
			}
			t.Equal("SUBSTRATE-OBSERVE-001", "the tracer is told of its beginning and of its end", []string{"true false 0", "true true 300"}, got)
		}),
	)
}

// runScenario runs a varied scenario on one object of a connected node, to produce many kinds of signals.
func runScenario(n *driver.Node, obj string) {
	call := func(verb string, o driver.CallRequest) driver.Effects {
		o.ID = n.T.Unique("fixed")
		return n.Call(verb, obj, o).Did
	}
	o := &driver.Object{Node: n, Addr: obj, Kind: "session"}
	open := n.Sent("", "an open is sent", call("open", driver.CallRequest{ObjKind: "session", Cap: []byte("secret")}), "open")
	n.Gets(o.Answer("accept", open, ""))
	req := n.Sent("", "a req is sent", call("req", driver.CallRequest{Body: []byte("?")}), "req")
	call("send", driver.CallRequest{Body: []byte("queued")})
	n.Advance(10_000)
	in := o.Make("send", "in")
	n.Gets(in)
	n.Gets(o.At("send", o.Seq+2, "early"))
	n.Gets(o.At("send", o.Seq, "late"))
	n.Gets(n.Object("queue").At("send", 1, "nobody"))
	n.Gets((&driver.Object{Node: n, Addr: "denied", Kind: "session"}).At("req", 1, "?"))
	n.Ack(req)
	n.Ack(req)
	n.Gets(o.At("res", o.Seq+1, "!").With("id", req.ID()))
	if sends := n.All.Frames("send"); len(sends) > 0 {
		n.Gets(wire.BounceOf(sends[0], "app_error"))
	}
	n.Gets(in.Carrying([]byte("another")))
	n.Reconnect()
	n.Gets(o.At("res", o.Seq+3, "nobody asked"))
	n.Gets(o.At("close", o.Seq+4, ""))
}

// observed runs runScenario and a failed store write, and returns the node's effects and stored state with random values removed.
func observed(t *driver.T, s driver.Setup) []string {
	n := t.Connected(s)
	runScenario(n, "o")
	n.Refuse(0, 1)
	n.TryCall("open", "p", driver.CallRequest{ObjKind: "session", ID: t.Unique("fixed")})
	n.Refuse(0, 0)
	n.TryCall("open", "p", driver.CallRequest{ObjKind: "session", ID: t.Unique("fixed")})
	n.Advance(100_000)
	drawn := regexp.MustCompile(`(receipt|id|obj)=\S+( \(\d+ octets\))?|fixed\S*|` + n.Name + `\S*`)
	out := []string{}
	for _, d := range n.All {
		out = append(out, drawn.ReplaceAllString(d.String(), ""))
	}
	kept := n.Kept()
	for _, row := range kept.Outbox {
		out = append(out, fmt.Sprintf("row %s %s %d %s", row.Obj, row.Verb, row.Seq, row.Body))
	}
	return append(out, fmt.Sprintf("%d in the inbox, objects %v", len(kept.Inbox), kept.Objects))
}

// lines formats the signals received by one observer, whose number is given in by.
func lines(r *driver.SignalsReply, by int) (out []string) {
	drawn := regexp.MustCompile(`\S*\d+\S*\.\S*`)
	for _, m := range r.Measures {
		if m.By == by {
			out = append(out, m.String())
		}
	}
	for _, l := range r.Logs {
		if l.By == by {
			out = append(out, "log "+l.Level+" "+drawn.ReplaceAllString(l.Msg, ""))
		}
	}
	for _, e := range r.Events {
		if e.By == by {
			out = append(out, strings.Join([]string{"event", e.Name, e.Level, e.Code}, " "))
		}
	}
	for _, s := range r.Spans {
		if s.By == by {
			out = append(out, fmt.Sprint("span ", s.Name, s.Ends, s.At))
		}
	}
	return out
}

// turns returns, for each type of signal, the order in which the observers received it.
func turns(r *driver.SignalsReply) map[string][]int {
	t := map[string][]int{}
	for _, m := range r.Measures {
		t["measurements"] = append(t["measurements"], m.By)
	}
	for _, l := range r.Logs {
		t["log lines"] = append(t["log lines"], l.By)
	}
	for _, e := range r.Events {
		t["events"] = append(t["events"], e.By)
	}
	for _, s := range r.Spans {
		if s.Name == "substrate.op" && !s.Ends {
			t["spans"] = append(t["spans"], s.By)
		}
	}
	return t
}
