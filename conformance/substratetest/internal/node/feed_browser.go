package node

import (
	"fmt"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A browser is a node that follows feeds. The suite acts as its edge.
type browser struct {
	*driver.Node
}

// newBrowser returns a connected node with feeds enabled.
func newBrowser(t *driver.T, o driver.Setup) *browser {
	o.Feeds = true
	return &browser{Node: t.Connected(o)}
}

// browserCase returns a feed test case for a browser.
func browserCase(name, title string, laws, options []string, do func(*driver.T)) conformance.Case {
	return driver.Case("feed/"+name, title, laws, append(suitedef.Needs(driver.Feeds), options...), do)
}

// Follows has the node follow a new stream from the seq after last. If law is set, it checks that the node sends a resync.
func (b *browser) Follows(law string, last uint64, seqs ...uint64) *stream {
	s := newStream(b.Node, seqs...)
	got := b.Follow(s.Addr, s.Kind, last)
	if law != "" {
		b.Asks(law, "following a feed sends a resync for its stream", got, s, last+1)
	}
	return s
}

// Asks checks that the only frame in got is a resync of s from that seq.
func (b *browser) Asks(law, reason string, got driver.Effects, s *stream, from uint64) bool {
	return b.AsksAll(law, reason, got, s.Resync(from))
}

// AsksAll checks that the frames in got are exactly these resyncs, in any order.
func (b *browser) AsksAll(law, reason string, got driver.Effects, want ...*wire.Frame) bool {
	texts := func(all []*wire.Frame) (out []string) {
		for _, f := range all {
			out = append(out, f.String())
		}
		slices.Sort(out)
		return out
	}
	return b.T.Equal(law, reason, texts(want), texts(got.Frames()))
}

// Takes gives the node a feed frame and has the application handle every resulting delivery.
func (b *browser) Takes(f *wire.Frame) driver.Effects {
	did := b.Gets(f)
	for i := 0; i < len(did); i++ {
		if did[i].Kind == driver.DidDeliver {
			did = append(did, b.Handled(did[i])...)
		}
	}
	return did
}

// Seqs returns the seqs of the stream's delivered frames, in order.
func (b *browser) Seqs(s *stream) []uint64 {
	seqs := []uint64{}
	for _, d := range b.All.Of(driver.DidDeliver) {
		if d.Obj == s.Addr {
			seqs = append(seqs, d.Seq)
		}
	}
	return seqs
}

// orderCases test feed frames that are in order, and duplicates.
func orderCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-002"
	return []conformance.Case{
		browserCase("jump-is-no-loss", "a seq that jumps is in order if its prev has come", suitedef.Laws(law, "SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9, 12, 1000, wire.MaxSeq)
			for _, seq := range s.seqs {
				got := b.Takes(s.Frame(seq))
				b.Quietly("SUBSTRATE-FEED-005", "an in-order feed frame is not acked and triggers no resync", got)
				d := b.Single(law, "an in-order feed frame is delivered to the application", got, driver.DidDeliver)
				t.Equal(law, "the delivered feed frame has the kind, id, seq and body that were sent", fmt.Sprintf("send f%d %d %d", seq, seq, seq), fmt.Sprintf("%s %s %d %s", d.Verb, d.ID, d.Seq, d.Body))
			}
		}),
		browserCase("duplicates-are-ignored", "a frame whose seq has come is ignored, whatever its id", suitedef.Laws(law, "SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9, 12)
			for _, seq := range s.seqs {
				b.Takes(s.Frame(seq))
			}
			for _, seq := range s.seqs {
				for _, f := range []*wire.Frame{s.Frame(seq), s.Frame(seq).With("id", "another")} {
					b.Silent(law, "a feed frame whose seq was already received is ignored and triggers no resync", b.Gets(f))
				}
			}
			b.Silent(law, "a feed frame below last is ignored even if its seq was never in the stream", b.Gets(s.Frame(7)))
			t.Equal(law, "each feed frame is delivered exactly once", s.seqs, b.Seqs(s))
		}),
		browserCase("same-id-under-another-seq", "frames of a feed are told apart by seq and not by the ledger", suitedef.Laws("SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9)
			b.Takes(s.Frame(5))
			got := b.Takes(s.Frame(9).With("id", "f5"))
			b.Single("SUBSTRATE-FEED-005", "a feed frame with a known id and a new seq is delivered", got, driver.DidDeliver)
		}),
		browserCase("prev-before-last", "a frame whose prev is before the last one is in order", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9, 12)
			b.Takes(s.Frame(5))
			b.Takes(s.Frame(9))
			got := b.Takes(s.Frame(12).With("prev", 5))
			b.Single(law, "seq > last with prev <= last is in order", got, driver.DidDeliver)
			b.Quietly(law, "a feed frame with prev <= last triggers no resync", got)
		}),
	}
}

// apartCases test where a followed stream starts, and that streams are independent.
func apartCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-002"
	return []conformance.Case{
		browserCase("starts-where-it-is-told", "a stream that is followed from a seq on begins behind it", suitedef.Laws(law, "SUBSTRATE-FEED-003"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("SUBSTRATE-FEED-003", 9, 5, 9, 12)
			b.Silent(law, "a feed frame at or below the starting seq is a duplicate", append(b.Gets(s.Frame(5)), b.Gets(s.Frame(9))...))
			b.Single(law, "a feed frame above the starting seq is delivered", b.Takes(s.Frame(12)), driver.DidDeliver)
		}),
		browserCase("stream-that-is-not-followed", "a frame of a stream that is not followed is dropped", suitedef.Laws("SUBSTRATE-FEED-005"), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := newStream(b.Node, 5)
			b.Silent("SUBSTRATE-FEED-005", "it is neither acked, bounced nor delivered", b.Gets(s.Frame(5)))
		}),
		browserCase("two-streams", "each object has a chain of its own", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			one, two := b.Follows("", 0, 5, 9, 13), b.Follows("", 0, 6, 12)
			for _, f := range []*wire.Frame{one.Frame(5), two.Frame(6), one.Frame(9), two.Frame(12), one.Frame(13)} {
				b.Quietly(law, "seqs used by another object's feed do not count as lost frames", b.Takes(f))
			}
			t.Equal(law, "every frame of both feeds is delivered", fmt.Sprint(one.seqs, two.seqs), fmt.Sprint(b.Seqs(one), b.Seqs(two)))
		}),
	}
}

// lossCases lose each frame of a stream in turn, except the last.
func lossCases() (out []conformance.Case) {
	const law = "SUBSTRATE-FEED-004"
	seqs := []uint64{5, 9, 12, 20}
	for k := range len(seqs) - 1 {
		out = append(out, browserCase(fmt.Sprintf("frame-%d-of-%d-is-lost", k+1, len(seqs)), "a loss shows at the next frame, and what is missing is asked for at once",
			suitedef.Laws("SUBSTRATE-FEED-002", law, "SUBSTRATE-FEED-003"), nil, func(t *driver.T) {
				b := newBrowser(t, driver.Setup{})
				s := b.Follows("", 0, seqs...)
				for _, seq := range seqs[:k] {
					b.Takes(s.Frame(seq))
				}
				from := s.prev(seqs[k]) + 1
				got := b.Takes(s.Frame(seqs[k+1]))
				b.Asks("SUBSTRATE-FEED-002", "prev > last: frames were lost", got, s, from)
				t.Check(len(got.Of(driver.DidDeliver)) == 0, law, "the frame is dropped", "no delivery", got.String())
				for _, seq := range s.from(from) {
					b.Quietly(law, "feed frames that arrive in order trigger no further resync", b.Takes(s.Frame(seq)))
				}
				t.Equal("SUBSTRATE-FEED-003", "the delivered frames are the stream's entries, in order and once each", seqs, b.Seqs(s))
			}))
	}
	return out
}

// askingCases test when a browser requests missing frames.
func askingCases() []conformance.Case {
	const law = "SUBSTRATE-FEED-004"
	return []conformance.Case{
		browserCase("burst-after-a-loss", "one resync is outstanding for an object, and it is repeated every 10 s", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9)
			for i := range uint64(51) {
				s.seqs = append(s.seqs, 12+i)
			}
			b.Takes(s.Frame(5))
			b.Asks(law, "a lost feed frame triggers a resync at once", b.Takes(s.Frame(12)), s, 6)
			for _, seq := range s.from(13) {
				b.Silent(law, "no second resync is sent while one is outstanding", b.Takes(s.Frame(seq)))
			}
			for range 13 {
				// The gap timer would end the connection after 120 s.
				b.Silent(law, "the feed resync is not repeated before 10 s have passed", b.Advance(9_999))
				b.Asks(law, "the feed resync is repeated after 10 s, and the 30 s gap timer does not apply", b.Advance(1), s, 6)
			}
			b.Takes(s.Frame(9))
			b.Silent(law, "resyncs stop once an in-order feed frame arrives", b.Advance(60_000))
		}),
		browserCase("losses-of-two-objects", "each object has a loss of its own", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			one, two := b.Follows("", 0, 5, 9, 12), b.Follows("", 0, 6, 10, 14)
			b.Takes(one.Frame(5))
			b.Asks(law, "the first loss triggers its own resync", b.Takes(one.Frame(12)), one, 6)
			b.Asks(law, "the second loss triggers its own resync", b.Takes(two.Frame(14)), two, 1)
			b.Takes(one.Frame(9))
			b.Asks(law, "an in-order frame of one feed does not stop the resyncs of another", b.Advance(10_000), two, 1)
		}),
		browserCase("second-loss-is-asked-for-at-once", "a loss after one that was made good is asked for at once", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 5, 9, 12, 20, 21, 30)
			b.Asks(law, "the first loss triggers its own resync", b.Takes(s.Frame(9)), s, 1)
			b.Takes(s.Frame(5))
			b.Takes(s.Frame(9))
			b.Asks(law, "the second loss triggers its own resync", b.Takes(s.Frame(20)), s, 10)
			b.Takes(s.Frame(12))
			b.Asks(law, "the third loss triggers its own resync", b.Takes(s.Frame(21)), s, 13)
		}),
		browserCase("last-begins-at-0", "the first frame of a stream has prev 0, and any other shows a loss", suitedef.Laws(law), nil, func(t *driver.T) {
			b := newBrowser(t, driver.Setup{})
			s := b.Follows("", 0, 1, 2)
			b.Asks(law, "last is 0 at first", b.Takes(s.Frame(2)), s, 1)
		}),
	}
}
