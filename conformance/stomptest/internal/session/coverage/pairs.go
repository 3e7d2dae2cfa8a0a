package coverage

import (
	"math/bits"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// Most faults need one feature or two. Two rare ones meet late by chance, so a campaign draws several sessions and plays the one in which
// most pairs meet for the first time.

// A factor is a feature of a message, or of the session in which the message is sent.
type factor struct {
	name     string
	group    string // no message has two factors of one group
	possible func(session.Abilities) bool
	has      match
}

type match = func(session.Step) bool

func anyHeader(has func(scenario.Header) bool) match {
	return func(st session.Step) bool { return slices.ContainsFunc(session.UserHeaders(st), has) }
}

func frame(command string, has match) match {
	return func(st session.Step) bool { return session.Sends(command)(st) && has(st) }
}

func many(st session.Step) bool { return st.Again >= 16 }

func hasDrawnID(st session.Step) bool { return !session.IsPlainID(session.ID(st)) }

func isBinary(st session.Step) bool {
	text, _ := session.Body(st)
	return !codec.IsText(text)
}

func needsEscapes(h scenario.Header) bool {
	return !codec.Carries("1.0", session.LiteralOf(h.Name)+h.Value.String())
}

var factors = []factor{
	{"a SEND to a topic", "", withTopics, frame("SEND", func(st session.Step) bool { return session.IsTopic(session.Destination(st)) })},
	{"a SEND in a transaction", "", withTxs, frame("SEND", session.InTransaction)},
	{"a SEND without a receipt", "", anywhere, frame("SEND", func(st session.Step) bool { return st.Unordered })},
	{"a SEND in an unusual framing", "", since11, frame("SEND", func(st session.Step) bool { return st.Packing.Framing != "" })},
	{"a SEND without content-length", "", anywhere, session.Uncounted},
	{"over 16 SENDs in a row", "body", anywhere, frame("SEND", many)},
	{"an empty body", "body", anywhere, session.IsEmpty},
	{"a body of over 16 KiB", "body", func(a session.Abilities) bool { return a.MaxBody == 0 }, func(st session.Step) bool { return session.Size(st) > 16<<10 }},
	{"a binary body", "body", func(a session.Abilities) bool { return a.Binary }, isBinary},
	{"a body that fits its content-type", "body", anywhere, func(st session.Step) bool { return session.MediaType(st) != "" }},
	{"a header that brokers interpret", "", anywhere, anyHeader(session.IsInterpreted)},
	{"a header that STOMP 1.0 cannot carry", "", since11, anyHeader(needsEscapes)},
	{"over 16 subscriptions", "", since11, frame("SUBSCRIBE", many)},
	{"a drawn subscription id", "", anywhere, frame("SUBSCRIBE", hasDrawnID)},
	{"a drawn transaction id", "", withTxs, frame("BEGIN", hasDrawnID)},
	{"an ACK", "", withAcks, session.Sends("ACK")},
	{"an ACK in a transaction", "", withBoth, frame("ACK", session.InTransaction)},
	{"a NACK", "", func(a session.Abilities) bool { return withAcks(a) && a.Nack }, session.Sends("NACK")},
	{"an ABORT", "", withTxs, session.Sends("ABORT")},
	{"an UNSUBSCRIBE", "", anywhere, session.Sends("UNSUBSCRIBE")},
	{"a DISCONNECT", "", anywhere, session.Sends("DISCONNECT")},
	{"a lost connection", "", anywhere, func(st session.Step) bool { return st.Do == scenario.Leave && st.Of != scenario.Visitors }},
}

// Pairs has, for each factor, a bit for each earlier factor that it has met.
type Pairs [32]uint32

// PairsOf returns the pairs of a session. Two factors of a SEND meet only in the same frame.
func PairsOf(steps []session.Step) (set Pairs) {
	var others uint32
	var sends []uint32
	for _, st := range steps {
		var own uint32
		for i, f := range factors {
			if f.has(st) {
				own |= 1 << i
			}
		}
		if st.Sends("SEND") {
			sends = append(sends, own)
		} else {
			others |= own
		}
	}
	for _, own := range sends {
		for i := range factors {
			if all := own | others; all&(1<<i) != 0 {
				set[i] |= all & (1<<i - 1)
			}
		}
	}
	return set
}

// PossiblePairs returns those that can meet on the target.
func PossiblePairs(a session.Abilities) (set Pairs) {
	for i, f := range factors {
		for j, other := range factors[:i] {
			if f.possible(a) && other.possible(a) && (f.group == "" || f.group != other.group) {
				set[i] |= 1 << j
			}
		}
	}
	return set
}

// Names returns the pairs as points of coverage.
func (set Pairs) Names() (names []string) {
	for i, f := range factors {
		for j, other := range factors[:i] {
			if set[i]&(1<<j) != 0 {
				names = append(names, other.name+" together with "+f.name)
			}
		}
	}
	return names
}

// Met are the pairs that the sessions of a run have played in one version.
type Met struct {
	mu  sync.Mutex
	set Pairs
}

// Add takes in those of a session.
func (met *Met) Add(set Pairs) {
	met.mu.Lock()
	defer met.mu.Unlock()
	for i := range set {
		met.set[i] |= set[i]
	}
}

func (met *Met) countNew(set Pairs) (n int) {
	met.mu.Lock()
	defer met.mu.Unlock()
	for i := range set {
		n += bits.OnesCount32(set[i] &^ met.set[i])
	}
	return n
}

// candidates is how many sessions are drawn for each one that is played.
const candidates = 4

// MostNovel returns the one of several drawn sessions that has most new pairs. A long session has more of everything, and is never preferred.
func (met *Met) MostNovel(draw func() []session.Step) []session.Step {
	best := draw()
	most := met.countNew(PairsOf(best))
	for range candidates - 1 {
		other := draw()
		if n := met.countNew(PairsOf(other)); n > most && len(other) < generator.Long {
			best, most = other, n
		}
	}
	return best
}
