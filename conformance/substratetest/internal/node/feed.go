package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A stream is the feed of one object behind an edge. Its seqs increase but need not be consecutive.
type stream struct {
	*driver.Object
	seqs []uint64
}

// newStream returns the stream of a fresh object.
func newStream(n *driver.Node, seqs ...uint64) *stream {
	return &stream{Object: n.Object("session"), seqs: seqs}
}

// prev returns the stream's seq before seq, or 0 if there is none.
func (s *stream) prev(seq uint64) (prev uint64) {
	for _, x := range s.seqs {
		if x >= seq {
			break
		}
		prev = x
	}
	return prev
}

// from returns the stream's seqs that are at least seq.
func (s *stream) from(seq uint64) []uint64 {
	return slices.DeleteFunc(slices.Clone(s.seqs), func(x uint64) bool { return x < seq })
}

// Push has an edge push the frame with the given seq.
func (s *stream) Push(seq uint64) driver.Effects {
	return s.Node.Feed(driver.FeedRequest{
		Obj: s.Addr, ObjKind: s.Kind, Verb: "send", ID: fmt.Sprint("f", seq), Seq: seq, Prev: s.prev(seq), Body: fmt.Append(nil, seq),
	})
}

// Frame returns the feed frame with that seq, as a browser receives it.
func (s *stream) Frame(seq uint64) *wire.Frame {
	return s.At("send", seq, fmt.Sprint(seq)).Without("receipt").With("id", fmt.Sprint("f", seq)).With("prev", s.prev(seq))
}

// Resync returns a browser's request for the stream from that seq on.
func (s *stream) Resync(from uint64) *wire.Frame {
	return wire.NewFrame("kind", "resync", "obj", s.Addr, "objKind", s.Kind, "fromSeq", from)
}

// passed formats the kind, seq, prev and body of each frame in got.
func passed(got driver.Effects) string {
	all := []string{}
	for _, f := range got.Frames() {
		all = append(all, fmt.Sprintf("%s %d(%d) %s", f.Kind(), f.Seq(), f.Number("prev"), f.Body))
	}
	return fmt.Sprint(all)
}

// passes returns what the function passed should return for sends with these seqs.
func (s *stream) passes(seqs []uint64) string {
	all := []string{}
	for _, seq := range seqs {
		all = append(all, fmt.Sprintf("send %d(%d) %d", seq, s.prev(seq), seq))
	}
	return fmt.Sprint(all)
}

// feedCase returns a feed test case for an edge.
func feedCase(name, title string, laws, options []string, do func(*driver.T)) conformance.Case {
	return driver.Case("feed/"+name, title, laws, append(suitedef.Needs(driver.RelayForm), options...), do)
}

// nodeFeedCases test both ends of a feed: the edge and the browser.
func nodeFeedCases() []conformance.Case {
	return slices.Concat(feedingCases(), resumedCases(), gatedCases(), shedCases(), orderCases(), apartCases(), lossCases(), askingCases(), roomCases(),
		handoverCases(), trimmedCases(), followCases())
}

// feedingCases test the feed frames that an edge sends.
func feedingCases() []conformance.Case {
	out := []conformance.Case{
		feedCase("seq-and-prev-of-the-stream", "frames carry the seq of the stream, and prev is that of the frame before in the object", suitedef.Laws("SUBSTRATE-FEED-001"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			a, b := newStream(e.Node, 5, 9, 12, 13), newStream(e.Node, 1, 7, wire.MaxSeq)
			var gotA, gotB driver.Effects
			for _, x := range []struct {
				s   *stream
				seq uint64
			}{{b, 1}, {a, 5}, {b, 7}, {a, 9}, {a, 12}, {b, wire.MaxSeq}, {a, 13}} {
				did := x.s.Push(x.seq)
				if x.s == a {
					gotA = append(gotA, did...)
				} else {
					gotB = append(gotB, did...)
				}
			}
			t.Equal("SUBSTRATE-FEED-001", "seq and prev of the first object's frames follow its stream", a.passes(a.seqs), passed(gotA))
			t.Equal("SUBSTRATE-FEED-001", "seq and prev of the second object's frames follow its stream", b.passes(b.seqs), passed(gotB))
		}),
		feedCase("no-receipt-and-no-row", "frames of a feed have no receipt, wait for no ack, and are not sent again", suitedef.Laws("SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			s := newStream(e.Node, 2, 3, 4, 8, 20)
			for _, seq := range s.seqs {
				got := s.Push(seq)
				t.Equal("SUBSTRATE-FEED-005", "a feed frame is sent without waiting for an ack of the previous one", s.passes([]uint64{seq}), passed(got))
				for _, f := range got.Frames() {
					t.Check(!f.Has("receipt"), "SUBSTRATE-FEED-005", "no receipt", "a frame without receipt", f.String())
				}
			}
			e.Quietly("SUBSTRATE-FEED-005", "nothing is sent again as time passes", e.Advance(120_000))
			e.Quietly("SUBSTRATE-FEED-005", "feed frames are not resent on a new connection without a resync", e.Reconnect())
		}),
	}
	for _, verb := range []string{"open", "close", "req", "accept", "reject", "res", "end", "err"} {
		out = append(out, feedCase("feeds-"+verb, "what is fed may be of any kind: "+verb, suitedef.Laws("SUBSTRATE-FEED-001"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			o := e.Object("session")
			q := driver.FeedRequest{Obj: o.Addr, ObjKind: o.Kind, Verb: verb, ID: "an-id", Seq: 9, Prev: 4, Body: []byte("b")}
			want := wire.NewFrame("kind", verb, "obj", o.Addr, "objKind", o.Kind, "id", "an-id", "seq", 9, "prev", 4).Carrying(q.Body)
			if verb == "reject" || verb == "err" {
				q.Code, q.Msg = "app_error", "no"
				want = want.With("code", q.Code).With("msg", q.Msg)
			}
			t.Equal("SUBSTRATE-FEED-001", "a feed frame carries the fields and body that were published", want.String(), e.Sent("SUBSTRATE-FEED-001", "it is sent", e.Feed(q), verb).String())
		}))
	}
	return out
}

// resumedCases test that a new edge resumes a stream from the seq that the browser requests.
func resumedCases() (out []conformance.Case) {
	any := suitedef.Laws("SUBSTRATE-FEED-003")
	seqs := []uint64{3, 4, 9, 11, 30}
	for cut := range len(seqs) + 1 {
		out = append(out, feedCase(fmt.Sprintf("another-replica-after-%d-of-%d", cut, len(seqs)), "another replica pushes what the browser asks for", any, nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			s, other := newStream(e.Node, seqs...), newStream(e.Node, 1, 2)
			resumes(t, e, s, 1)
			var got driver.Effects
			for _, seq := range seqs[:cut] {
				got = append(got, s.Push(seq)...)
			}
			e.Restart()
			e.Quietly("SUBSTRATE-FEED-003", "nothing is pushed without being asked for", e.Connect())
			last := s.prev(wire.MaxSeq)
			if cut < len(seqs) {
				last = s.prev(seqs[cut])
			}
			from := last + 1
			resumes(t, e, s, from)
			resumes(t, e, other, 1)
			for _, seq := range s.from(from) {
				got = append(got, s.Push(seq)...)
			}
			t.Equal("SUBSTRATE-FEED-003", "the pushed frames are the stream's entries, in order and once each", s.passes(seqs), passed(got))
		}))
	}
	return out
}

// gatedCases test trimmed streams and denied resyncs.
func gatedCases() []conformance.Case {
	return []conformance.Case{
		feedCase("begins-where-it-is-kept", "where a stream is trimmed the edge says where it begins, and goes on from there", suitedef.Laws("SUBSTRATE-FEED-006"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			s := newStream(e.Node, 5, 9, 12)
			resumesBy(t, "SUBSTRATE-FEED-006", e, s, 1)
			got := e.Feed(driver.FeedRequest{Obj: s.Addr, ObjKind: s.Kind, Base: 9})
			base := e.Sent("SUBSTRATE-FEED-006", "a resync with the base", got, "resync")
			want := wire.NewFrame("kind", "resync", "obj", s.Addr, "objKind", s.Kind, "base", 9)
			t.Equal("SUBSTRATE-FEED-006", "base is the first seq that the stream retains", want.String(), base.String())
			got = append(s.Push(9), s.Push(12)...)
			t.Equal("SUBSTRATE-FEED-006", "after the resync with base, the edge pushes the stream from that seq on", s.passes([]uint64{9, 12}), passed(got))
		}),
		feedCase("gate-on-resume", "a resync is offered to the gate, and a denial pushes nothing and is not answered", suitedef.Laws("SUBSTRATE-FEED-007"), suitedef.Needs(driver.GateRules), func(t *driver.T) {
			e := newEdge(t, driver.Setup{Gate: []driver.GateMember{{Then: "allow"}}})
			no, yes := newStream(e.Node, 1, 2), newStream(e.Node, 3, 4)
			e.Gate(driver.GateMember{Verb: "resync", Obj: no.Addr, Then: "deny", Code: "unauthorized"}, driver.GateMember{Then: "allow"})
			got := e.Gets(no.Resync(1))
			asks := got.Of(driver.DidAsk)
			if t.Check(len(asks) > 0, "SUBSTRATE-FEED-007", "the gate is asked", "an ask", got.String()) {
				t.Equal("SUBSTRATE-FEED-007", "the interceptor sees verb resync and the object's name", "resync "+no.Addr, asks[0].Verb+" "+asks[0].Obj)
			}
			t.Check(len(got.Of(driver.DidResume)) == 0, "SUBSTRATE-FEED-007", "a denial resumes nothing", "no resume", got.String())
			e.Quietly("SUBSTRATE-FEED-007", "a denial is not answered", got)
			resumesBy(t, "SUBSTRATE-FEED-007", e, yes, 1)
			e.Gate()
			resumesBy(t, "SUBSTRATE-FEED-007", e, no, 1)
		}),
		feedCase("denied-resume-is-counted", "a denial of a resync is counted", suitedef.Laws("SUBSTRATE-FEED-007"), suitedef.Needs(driver.GateRules, driver.Signals), func(t *driver.T) {
			e := newEdge(t, driver.Setup{Gate: []driver.GateMember{{Verb: "resync", Then: "deny", Code: "unauthorized"}}})
			s := newStream(e.Node, 1)
			e.Signals()
			for range 3 {
				e.Gets(s.Resync(1))
			}
			r := e.Signals()
			t.Equal("SUBSTRATE-FEED-007", "each denial is counted", 3, int(r.Count("substrate.authorize.denied")))
		}),
	}
}

// resumes sends the edge a resync, and checks that it resumes the stream from that seq.
func resumes(t *driver.T, e *edge, s *stream, from uint64) {
	resumesBy(t, "SUBSTRATE-FEED-003", e, s, from)
}

func resumesBy(t *driver.T, law string, e *edge, s *stream, from uint64) {
	got := e.Gets(s.Resync(from))
	d := e.Node.Single(law, "a resync makes the edge resume the object's stream", got, driver.DidResume)
	t.Equal(law, "the edge resumes the requested object at fromSeq, inclusive", fmt.Sprintf("%s %s %d", s.Addr, s.Kind, from), fmt.Sprintf("%s %s %d", d.Obj, d.ObjKind, d.From))
	e.Quietly(law, "the edge sends no reply of its own to a feed resync", got)
}

// shedCases test when an edge may drop feed frames: under load, or without a connection.
func shedCases() []conformance.Case {
	return []conformance.Case{
		feedCase("sheds-nothing-in-silence", "a frame that an edge does not send is followed by a later one, or by the end of the connection", suitedef.Laws("SUBSTRATE-FEED-008"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			a, b := newStream(e.Node), newStream(e.Node)
			for i := range uint64(150) {
				a.seqs, b.seqs = append(a.seqs, 2*i+1), append(b.seqs, 2*i+2)
			}
			resumesBy(t, "SUBSTRATE-FEED-008", e, a, 1)
			resumesBy(t, "SUBSTRATE-FEED-008", e, b, 1)
			for i := range a.seqs {
				a.Push(a.seqs[i])
				b.Push(b.seqs[i])
			}
			ended := len(e.All.Of(driver.DidEnd)) > 0
			for _, s := range []*stream{a, b} {
				var last uint64
				for _, f := range e.All.Frames("send") {
					if f.Obj() == s.Addr {
						last = f.Seq()
					}
				}
				newest := s.seqs[len(s.seqs)-1]
				t.Check(ended || last == newest, "SUBSTRATE-FEED-008", "the newest frame is sent, or the connection ends", fmt.Sprint("frame ", newest, ", or an end"), fmt.Sprint("frame ", last, " last"))
			}
		}),
		feedCase("sheds-nothing-on-another-connection", "what is pushed while there is no connection is not held for the next", suitedef.Laws("SUBSTRATE-FEED-008", "SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			e := newEdge(t, driver.Setup{})
			s := newStream(e.Node, 1, 2, 3)
			resumesBy(t, "SUBSTRATE-FEED-008", e, s, 1)
			s.Push(1)
			e.Disconnect()
			e.Quietly("SUBSTRATE-FEED-005", "there is no connection to send it on", s.Push(2))
			e.Quietly("SUBSTRATE-FEED-005", "a frame pushed while disconnected is not sent on the next connection", e.Connect())
			resumesBy(t, "SUBSTRATE-FEED-008", e, s, 2)
			got := append(s.Push(2), s.Push(3)...)
			t.Equal("SUBSTRATE-FEED-008", "the frame is sent on the next connection when it is pushed again", s.passes([]uint64{2, 3}), passed(got))
		}),
	}
}
