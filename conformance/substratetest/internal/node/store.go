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

// nodeStoreCases test the choice, contents, failures and ownership of stores.
func nodeStoreCases() []conformance.Case {
	return slices.Concat(storeChoiceCases(), storeNothingCases(), storeReleaseCases(), storeScopeCases(), storeKeptCases(), storeFailureCases(), storeOwnerCases())
}

// storageOptions returns a listener's storage options, highest precedence first.
func storageOptions() []string { return []string{"storageFor", "storage", "dbPathFor", "dbPath"} }

// each returns the elements of the list, each prefixed with text and a space.
func each(of []string, text string) []string {
	out := []string{}
	for _, x := range of {
		out = append(out, text+" "+x)
	}
	return out
}

// storeChoiceCases test all sixteen subsets of the storage options.
func storeChoiceCases() []conformance.Case {
	var out []conformance.Case
	for subset := range 16 {
		var options []string
		for i, option := range storageOptions() {
			if subset>>i&1 == 1 {
				options = append(options, option)
			}
		}
		name := strings.Join(options, "+")
		if name == "" {
			name = "none"
		}
		out = append(out, driver.Case("store/choice-"+strings.ToLower(name), "a listener with the options "+name+" keeps things in the first of them, and closes what it opened",
			suitedef.Laws("SUBSTRATE-STORE-002", "SUBSTRATE-STORE-003"), suitedef.Needs(driver.StoreChoice), func(t *driver.T) {
				peers := []string{"p1", "p2"}
				// Pass the options in reverse order of precedence, so that a target that uses the first one given fails.
				given := slices.Clone(options)
				slices.Reverse(given)
				r := t.Storage(driver.StorageRequest{Options: append([]string{}, given...), Peers: peers})
				called, kept, closed := []string{}, []string{}, []string{}
				if len(options) > 0 {
					first := options[0]
					kept = each(peers, first)
					switch first {
					case "storageFor":
						called = each(peers, first)
					case "dbPathFor":
						called, closed = each(peers, first), []string{first, first}
					case "dbPath":
						closed = []string{first}
					}
				}
				const first, own = "SUBSTRATE-STORE-003", "SUBSTRATE-STORE-002"
				t.Equal(first, "the first present is used, for each peer", kept, r.Kept)
				t.Equal(first, "the others are not called", called, r.Called)
				t.Equal(own, "what the substrate opened is closed by it, and nothing else", closed, r.Closed)
				t.Equal(first, "each peer is let in", []string{}, r.Refused)
			}))
	}
	return append(out, driver.Case("store/memory-starts-empty", "without a store a restart starts empty, and an op comes twice",
		suitedef.Laws("SUBSTRATE-STORE-003"), suitedef.Needs(driver.Kept), func(t *driver.T) {
			const law = "SUBSTRATE-STORE-003"
			n := t.Connected(driver.Setup{})
			o := n.Theirs("session")
			f := o.Make("send", "once")
			n.Gets(f)
			n.Send(o.Addr, "lost")
			n.Restart()
			k := n.Kept()
			t.Equal(law, "a restart starts empty", 0, len(k.Outbox)+len(k.Inbox)+len(k.Objects))
			n.Connect()
			open := n.Object("session")
			open.Addr = o.Addr
			n.Accept(n.Single(law, "nothing is known of the object", n.Gets(open.Make("open", "")), driver.DidDeliver))
			t.Equal(law, "the expected duplicate: an op that was taken before is taken again", 1, delivered(n.Gets(f), f))
		}))
}

// storeNothingCases test storage functions that return no store for a peer, or fail.
func storeNothingCases() []conformance.Case {
	var out []conformance.Case
	for _, option := range []string{"storageFor", "dbPathFor"} {
		for _, how := range []string{"nothing", "fails"} {
			out = append(out, driver.Case("store/"+strings.ToLower(option)+"-"+how, option+" that has nothing for a peer refuses it ("+how+")",
				suitedef.Laws("SUBSTRATE-STORE-004", "SUBSTRATE-STORE-002"), suitedef.Needs(driver.StoreChoice), func(t *driver.T) {
					const law = "SUBSTRATE-STORE-004"
					peers := []string{"p1", "p2", "p3"}
					q := driver.StorageRequest{Options: []string{option, "dbPath"}, Peers: peers, Release: how == "fails"}
					if how == "nothing" {
						q.Nothing = []string{"p2"}
					} else {
						q.Fails = []string{"p2"}
					}
					if option == "storageFor" {
						q.Options = append(q.Options, "storage", "dbPathFor")
					}
					r := t.Storage(q)
					t.Equal(law, "that peer is refused", []string{"p2"}, r.Refused)
					t.Equal(law, "it never falls through to the next option, and others are unaffected", each([]string{"p1", "p3"}, option), r.Kept)
					t.Equal(law, "no other function is asked instead", each(peers, option), r.Called)
					closed := []string{}
					if option == "dbPathFor" {
						closed = []string{option, option}
					}
					t.Equal("SUBSTRATE-STORE-002", "what was opened is closed, and nothing else", closed, r.Closed)
				}))
		}
	}
	return append(out, driver.Case("store/unavailable", "a peer without a store is turned away with 1011 once it is ready, and that is logged at error",
		suitedef.Laws("SUBSTRATE-STORE-004"), suitedef.Needs(driver.Meeting), func(t *driver.T) {
			const law, attempts = "SUBSTRATE-STORE-004", 2
			r := meet(t, driver.GreetRequest{Listener: side("node", "keys"), Dialer: side("peer", "keys"), Times: attempts, Nothing: true})
			t.Equal(law, "before ready the id is only claimed", attempts, r.Ready)
			t.Equal(law, "the close code is 1011", slices.Repeat([]int{1011}, attempts), r.Codes)
			at := 0
			for _, l := range r.Listen {
				if l.Level == "error" && strings.Contains(l.Msg, "store_unavailable") {
					at++
				}
			}
			t.Check(at >= attempts, law, "store_unavailable is logged at error", fmt.Sprint(attempts, " lines"), fmt.Sprint(r.Listen))
		}))
}

// storeReleaseCases test peers that are loaded again after a release or a restart of the listener.
func storeReleaseCases() []conformance.Case {
	var out []conformance.Case
	for _, option := range append(storageOptions(), "") {
		name, options := option, []string{option}
		if option == "" {
			name, options = "memory", []string{}
		}
		for _, again := range []string{"released", "restarted"} {
			law := "SUBSTRATE-STORE-006"
			if again == "restarted" {
				law = "SUBSTRATE-STORE-003"
			}
			out = append(out, driver.Case("store/"+again+"-"+strings.ToLower(name), "what a peer has in "+name+" when it comes again, the listener "+again,
				suitedef.Laws(law), suitedef.Needs(driver.StoreChoice), func(t *driver.T) {
					peers := []string{"p1", "p2"}
					r := t.Storage(driver.StorageRequest{Options: options, Peers: peers, Release: again == "released", Again: again})
					want := peers
					if again == "restarted" && option == "" {
						want = []string{}
					}
					t.Equal(law, "release changes no row, and a later accept resumes from them; memory does not outlive the listener", want, r.Resumed)
				}))
		}
	}
	return out
}

// storeScopeCases test peers that share a store.
func storeScopeCases() []conformance.Case {
	var out []conformance.Case
	for _, kind := range []string{driver.StoreHost, driver.StoreFile} {
		option := map[string]string{driver.StoreHost: driver.HostStore, driver.StoreFile: driver.FileStore}[kind]
		out = append(out, driver.Case("store/peers-share-"+kind, "two peers with the same names and ids in one store ("+kind+") do as with two stores",
			suitedef.Laws("SUBSTRATE-STORE-005"), suitedef.Needs(option, driver.Kept), func(t *driver.T) {
				alone := []*driver.Node{t.Connected(driver.Setup{Store: kind, Remote: "a"}), t.Connected(driver.Setup{Store: kind, Remote: "b"})}
				first := t.Connected(driver.Setup{Store: kind, Remote: "a"})
				shared := []*driver.Node{first, t.Connected(driver.Setup{With: first, Remote: "b"})}
				apart, together := sideBySide(t, alone), sideBySide(t, shared)
				for i, peer := range []string{"a", "b"} {
					t.Equal("SUBSTRATE-STORE-005", "peers never see, free, dedupe or count each other's rows: "+peer, apart[i], together[i])
				}
			}))
	}
	return append(out, driver.Case("store/peers-share-a-file", "peers of one listener that name the same file share it",
		suitedef.Laws("SUBSTRATE-STORE-009", "SUBSTRATE-STORE-005"), suitedef.Needs(driver.StoreChoice), func(t *driver.T) {
			peers := []string{"p1", "p2"}
			r := t.Storage(driver.StorageRequest{Options: []string{"dbPathFor"}, Peers: peers, Same: true})
			t.Equal("SUBSTRATE-STORE-009", "no peer is refused", []string{}, r.Refused)
			t.Equal("SUBSTRATE-STORE-005", "each peer finds its own rows in the shared file", each(peers, "dbPathFor"), r.Kept)
		}))
}

// sideBySide runs one interleaved scenario on the nodes, with equal names and ids but different bodies. It returns each node's effects and
// stored state.
func sideBySide(t *driver.T, nodes []*driver.Node) [][]string {
	const obj, id = "shared", "the-same-id"
	objs := make([]*driver.Object, len(nodes))
	for i, n := range nodes {
		objs[i] = &driver.Object{Node: n, Addr: obj, Kind: "session"}
		n.Gets(objs[i].Make("open", "").With("id", id))
	}
	var heads []*wire.Frame
	const law, reason = "SUBSTRATE-STORE-005", "a peer is not told apart by the names and ids of another"
	for i, n := range nodes {
		n.Accept(n.Single(law, reason, n.All, driver.DidDeliver))
		heads = append(heads, n.Sent(law, reason, n.All, "accept"))
		n.Gets(objs[i].Make("send", n.Remote).With("id", "second"))
	}
	nodes[0].Ack(heads[0])
	for _, n := range nodes {
		_, refused := n.TryCall("send", obj, driver.CallRequest{ID: "out", Body: []byte(n.Remote)})
		t.Check(refused == nil, law, reason, "a send", fmt.Sprint(refused))
	}
	nodes[1].Ack(heads[1])
	for i, n := range nodes {
		n.Gets(objs[i].At("send", objs[i].Seq, n.Remote).With("id", "second"))
		if taken := n.All.Of(driver.DidDeliver); t.Check(len(taken) == 2, law, reason, "two deliveries", taken.String()) {
			n.Handled(taken[1])
		}
	}
	nodes[0].Gets(objs[0].Make("close", "").With("id", "end"))
	for _, n := range nodes {
		n.Reconnect()
	}
	out := make([][]string, len(nodes))
	for i, n := range nodes {
		for _, d := range n.All {
			line := strings.Join([]string{d.Kind, d.Verb, d.Obj, d.ID, d.Code, string(d.Body)}, " ")
			if d.Frame != nil {
				line = strings.Join([]string{d.Frame.Kind(), d.Frame.ID(), fmt.Sprint(d.Frame.Seq()), d.Frame.Code(), string(d.Frame.Body)}, " ")
			}
			out[i] = append(out[i], line)
		}
		out[i] = append(out[i], fmt.Sprint(n.Kept()))
	}
	return out
}
