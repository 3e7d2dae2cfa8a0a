package driver

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// T is the test context of a node case: the runner's T plus the adapter's greeting. The suite simulates each node's peer and application,
// so it controls every frame, the clock and every write.
type T struct {
	*conformance.T
	Hello adapter.Greeting
}

// onNode adapts a function that takes this package's T to the runner.
var onNode = conformance.With(NewT)

// NewT starts the adapter and exchanges the hello with it.
func NewT(t *conformance.T) *T {
	return &T{T: t, Hello: t.Greet("substrate", Options())}
}

// Case returns a node test case that requires the given options.
func Case(name, title string, laws, options []string, do func(*T)) conformance.Case {
	return conformance.Case{
		ID: "substrate/node/" + name, Title: title, Laws: laws, Run: onNode(do),
		Needs: conformance.Needs{Options: options, Transports: []string{"exec"}},
	}
}

// A Setup configures a node. A zero field selects the target's default.
type Setup struct {
	Local     string // the node's id; empty means "node"
	Remote    string // the simulated peer's id; empty means "peer"
	Form      string
	Store     string
	With      *Node // an existing node whose store the new node shares
	File      *Node // an existing node whose store file the new node also opens
	Feeds     bool
	Remembers *int64 // how long a relay's sink remembers ops, in ms
	Quota     int64  // a journal's size limit, in bytes
	Limits    map[string]int
	Gate      []GateMember
	Observe   []string
}

// New creates a node. If that fails, the case is blocked.
func (t *T) New(o Setup) *Node {
	n, thrown := t.TryNew(o)
	if thrown != nil {
		t.Blocked("prerequisite", "cannot create a node: %s: %s", thrown.Name, thrown.Message)
	}
	return n
}

// TryNew is like New, but returns the target's error.
func (t *T) TryNew(o Setup) (*Node, *adapter.TargetError) {
	n := &Node{
		T: t, Name: t.Unique("n"), Local: cmp.Or(o.Local, "node"), Remote: cmp.Or(o.Remote, "peer"), Epoch: []byte("an epoch"),
		feeding: o.Form == FormRelay,
	}
	q := NewNodeRequest{
		Node: n.Name, Local: n.Local, Remote: n.Remote, Form: o.Form, Store: o.Store, Feeds: o.Feeds, Remembers: o.Remembers,
		Quota: o.Quota, Limits: o.Limits, Gate: o.Gate, Observe: o.Observe,
	}
	if o.With != nil {
		q.With = o.With.Name
	}
	if o.File != nil {
		q.File = o.File.Name
	}
	var r EffectsReply
	if thrown := t.Ask("new", q, &r); thrown != nil {
		return nil, thrown
	}
	n.Own = r.Epoch
	n.noted(r.Did)
	return n, nil
}

// Durable returns a connected node whose store survives a restart.
func (t *T) Durable() *Node { return t.Connected(Setup{Store: t.Lasting()}) }

// Lasting returns a kind of store that survives a restart: the host store if the adapter supports it, else a file.
func (t *T) Lasting() string {
	if _, none := t.Hello.Options[HostStore]; none {
		return StoreFile
	}
	return StoreHost
}

// Connected returns a node that is connected.
func (t *T) Connected(o Setup) *Node {
	n := t.New(o)
	n.Connect()
	return n
}

// Now checks that the outward effects in got match want. Each entry of want is a prefix of the effect's String. The reference is held to
// the exact list. Another target may emit further events, and interleave its frames, deliveries, results and events in any way.
func (t *T) Now(law, reason string, got Effects, want ...string) bool {
	seen := got.Outward()
	if !t.Target().Reference() {
		seen = slices.DeleteFunc(seen, func(d *Effect) bool { return d.incidental(want) })
		slices.SortStableFunc(seen, func(a, b *Effect) int { return byAudience(a.Kind, b.Kind) })
		want = slices.SortedStableFunc(slices.Values(want), byAudience)
	}
	ok := len(seen) == len(want)
	for i := 0; ok && i < len(want); i++ {
		ok = strings.HasPrefix(seen[i].String(), want[i])
	}
	return t.Check(ok, law, reason, listed(want), seen.String())
}

// Outward returns the effects in got that are visible outside the process, without the events that a target adds of its own accord.
func (t *T) Outward(got Effects) Effects {
	return slices.DeleteFunc(got.Outward(), func(d *Effect) bool { return d.incidental(nil) && !t.Target().Reference() })
}

// incidental reports whether d is an event that a check does not ask for and that no law forbids.
func (d *Effect) incidental(want []string) bool {
	asked := slices.ContainsFunc(want, func(text string) bool { return strings.HasPrefix(text, DidEvent+" "+d.Name) })
	return d.Kind == DidEvent && !asked && d.Name != "bridge/futile" && d.Name != "bridge/feed-gap"
}

// byAudience orders two effects, as their String starts, by who sees them. The peer sees both the frames and the end of a connection.
func byAudience(a, b string) int {
	audience := func(effect string) string {
		kind, _, _ := strings.Cut(effect, " ")
		if kind == DidEnd {
			return DidTransmit
		}
		return kind
	}
	return cmp.Compare(audience(a), audience(b))
}

func listed(want []string) string {
	if len(want) == 0 {
		return "nothing"
	}
	return strings.Join(want, "; ")
}

// Effects are what a node did during one request, in order.
type Effects []*Effect

// Of returns the effects of one kind.
func (ds Effects) Of(kind string) (out Effects) {
	for _, d := range ds {
		if d.Kind == kind {
			out = append(out, d)
		}
	}
	return out
}

// Outward drops the effects that are not visible outside the process: commits, failed commits and authorization checks.
func (ds Effects) Outward() (out Effects) {
	for _, d := range ds {
		switch d.Kind {
		case DidCommit, DidRefused, DidAsk:
		default:
			out = append(out, d)
		}
	}
	return out
}

// Frames returns the transmitted frames of the given kinds, or all if no kind is given.
func (ds Effects) Frames(kinds ...string) (out []*wire.Frame) {
	for _, d := range ds.Of(DidTransmit) {
		for _, kind := range kinds {
			if d.Frame.Kind() == kind {
				out = append(out, d.Frame)
			}
		}
		if len(kinds) == 0 {
			out = append(out, d.Frame)
		}
	}
	return out
}

// Events returns the events with that name.
func (ds Effects) Events(name string) (out Effects) {
	for _, d := range ds.Of(DidEvent) {
		if d.Name == name {
			out = append(out, d)
		}
	}
	return out
}

// String lists the effects on one line.
func (ds Effects) String() string {
	if len(ds) == 0 {
		return "nothing"
	}
	all := make([]string, len(ds))
	for i, d := range ds {
		all[i] = d.String()
	}
	return strings.Join(all, "; ")
}

// String formats the effect: its kind, its identifying fields, then its time.
func (d *Effect) String() string {
	var b strings.Builder
	b.WriteString(d.Kind)
	word := func(name, v string) {
		if v != "" {
			fmt.Fprintf(&b, " %s%s", name, v)
		}
	}
	switch d.Kind {
	case DidTransmit:
		b.WriteString(" " + d.Frame.String())
	case DidEnd:
		fmt.Fprintf(&b, " %d", d.Close)
	case DidEvent:
		word("", d.Name)
	}
	if d.From != 0 {
		fmt.Fprintf(&b, " from=%d", d.From)
	}
	if d.To != 0 {
		fmt.Fprintf(&b, " to=%d", d.To)
	}
	if d.Kind != DidTransmit {
		word("", d.Verb)
		word("", d.Code)
		word("id=", d.ID)
		word("obj=", d.Obj)
		word("", d.Level)
	}
	if d.Redelivered {
		b.WriteString(" again")
	}
	if d.Unknown {
		b.WriteString(" outcome-unknown")
	}
	if d.Body != nil {
		fmt.Fprintf(&b, " body=%s", conformance.EscapeMax(d.Body, 60))
	}
	fmt.Fprintf(&b, " at %d ms", d.At)
	return b.String()
}

// Asked returns the indexes of the authorization interceptors that were called, in order.
func (ds Effects) Asked() []int {
	out := []int{}
	for _, d := range ds.Of(DidAsk) {
		if d.Member != nil {
			out = append(out, *d.Member)
		}
	}
	return out
}

// First formats the first effect, or returns "nothing".
func (ds Effects) First() string {
	if len(ds) == 0 || ds[0] == nil {
		return "nothing"
	}
	return ds[0].String()
}

// StoreNeeds returns the options that a kind of store requires.
func StoreNeeds(store string) []string {
	switch store {
	case StoreFile:
		return suitedef.Needs(FileStore)
	case StoreHost:
		return suitedef.Needs(HostStore)
	}
	return nil
}

// Lacks reports whether the adapter declares the option unsupported.
func (t *T) Lacks(option string) bool {
	_, none := t.Hello.Options[option]
	return none
}

// AnswerFor returns a minimal request for the verb: reject and fail need a code.
func AnswerFor(verb string) (q AnswerRequest) {
	if verb == "reject" || verb == "fail" {
		q.Code = "app_error"
	}
	return q
}

// Next acks the first frame in ds, and returns the resulting effects.
func (ds Effects) Next(n *Node) Effects {
	if all := ds.Frames(); len(all) > 0 {
		return n.Ack(all[0])
	}
	return nil
}

// Durations, in ms. Horizon is the retention of a ledger entry, and SendHorizon is how long an outbox row may be resent.
const (
	Day         = 24 * 60 * 60 * 1000
	Horizon     = 7 * Day
	SendHorizon = Horizon - 60*60*1000
)
