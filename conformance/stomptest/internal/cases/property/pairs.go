package property

import (
	"math/bits"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// Most faults need one feature or two. Two rare ones meet late by chance, so a campaign draws several sessions and plays the one in which
// most pairs meet for the first time.

// A factor is a feature of a message, or of the session in which the message is sent.
type factor struct {
	name     string
	group    string // no message has two factors of one group
	possible func(abilities) bool
	has      func(move) bool
}

func withTopics(a abilities) bool { return a.topics }
func since11(a abilities) bool    { return a.version != "1.0" }

func isOp(op string) func(move) bool { return func(m move) bool { return m.Op == op } }

func anyHeader(match func(header) bool) func(move) bool {
	return func(m move) bool { return slices.ContainsFunc(m.Headers, match) }
}

var factors = []factor{
	{"a SEND to a topic", "", withTopics, func(m move) bool { return m.Op == opSend && m.Dest == topicDest }},
	{"a SEND in a transaction", "", withTxs, func(m move) bool { return m.Op == opSend && m.Tx > 0 }},
	{"a SEND without a receipt", "", anywhere, func(m move) bool { return m.Op == opSend && m.Bare }},
	{"a SEND in an unusual framing", "", since11, func(m move) bool { return m.Op == opSend && m.Framing != "" }},
	{"a SEND without content-length", "", anywhere, func(m move) bool { return m.Uncounted }},
	{"over 16 SENDs in a row", "body", anywhere, func(m move) bool { return m.Op == opSend && m.More >= 16 }},
	{"an empty body", "body", anywhere, func(m move) bool { return m.Empty }},
	{"a body of over 16 KiB", "body", func(a abilities) bool { return a.maxBody == 0 }, func(m move) bool { return m.Size > 16<<10 }},
	{"a binary body", "body", func(a abilities) bool { return a.binary }, func(m move) bool { return !codec.IsText(string(m.Body)) }},
	{"a body that fits its content-type", "body", anywhere, func(m move) bool { return m.Type != "" }},
	{"a header that brokers interpret", "", anywhere, anyHeader(func(h header) bool { return words.RoleOf(string(h.Name)) == words.Interpreted })},
	{"a header that STOMP 1.0 cannot carry", "", since11, anyHeader(func(h header) bool { return !codec.Carries("1.0", string(h.Name+h.Value)) })},
	{"over 16 subscriptions", "", since11, func(m move) bool { return m.Op == opSubscribe && m.More >= 16 }},
	{"a drawn subscription id", "", anywhere, func(m move) bool { return m.Op == opSubscribe && m.Name != "" }},
	{"a drawn transaction id", "", withTxs, func(m move) bool { return m.Op == opBegin && m.Name != "" }},
	{"an ACK", "", withAcks, isOp(opAck)},
	{"an ACK in a transaction", "", withBoth, func(m move) bool { return m.Op == opAck && m.Tx > 0 }},
	{"a NACK", "", func(a abilities) bool { return withAcks(a) && a.nack }, isOp(opNack)},
	{"an ABORT", "", withTxs, isOp(opAbort)},
	{"an UNSUBSCRIBE", "", anywhere, isOp(opUnsubscribe)},
	{"a DISCONNECT", "", anywhere, isOp(opDisconnect)},
	{"a lost connection", "", anywhere, isOp(opDrop)},
}

// A pairSet has, for each factor, a bit for each earlier factor that it has met.
type pairSet [32]uint32

// pairsOf returns the pairs of a session. Two factors of a SEND meet only in the same frame.
func pairsOf(moves []move) (set pairSet) {
	var session uint32
	var sends []uint32
	for _, m := range moves {
		var own uint32
		for i, f := range factors {
			if f.has(m) {
				own |= 1 << i
			}
		}
		if m.Op == opSend {
			sends = append(sends, own)
		} else {
			session |= own
		}
	}
	for _, own := range sends {
		for i := range factors {
			if all := own | session; all&(1<<i) != 0 {
				set[i] |= all & (1<<i - 1)
			}
		}
	}
	return set
}

// possiblePairs returns those that can meet on the target.
func (a abilities) possiblePairs() (set pairSet) {
	for i, f := range factors {
		for j, other := range factors[:i] {
			if f.possible(a) && other.possible(a) && (f.group == "" || f.group != other.group) {
				set[i] |= 1 << j
			}
		}
	}
	return set
}

// names returns the pairs as points of coverage.
func (set pairSet) names() (names []string) {
	for i, f := range factors {
		for j, other := range factors[:i] {
			if set[i]&(1<<j) != 0 {
				names = append(names, other.name+" together with "+f.name)
			}
		}
	}
	return names
}

// metPairs are those that the sessions of a run have played in one version.
type metPairs struct {
	mu  sync.Mutex
	set pairSet
}

type metPairsKey struct{ version string }

func (met *metPairs) add(set pairSet) {
	met.mu.Lock()
	defer met.mu.Unlock()
	for i := range set {
		met.set[i] |= set[i]
	}
}

func (met *metPairs) countNew(set pairSet) (n int) {
	met.mu.Lock()
	defer met.mu.Unlock()
	for i := range set {
		n += bits.OnesCount32(set[i] &^ met.set[i])
	}
	return n
}

// candidates is how many sessions are drawn for each one that is played.
const candidates = 4

// mostNovel returns the one of several drawn sessions that has most new pairs. A long session has more of everything, and is never preferred.
func (met *metPairs) mostNovel(draw func() []move) []move {
	best := draw()
	most := met.countNew(pairsOf(best))
	for range candidates - 1 {
		other := draw()
		if n := met.countNew(pairsOf(other)); n > most && len(other) <= longSession {
			best, most = other, n
		}
	}
	return best
}
