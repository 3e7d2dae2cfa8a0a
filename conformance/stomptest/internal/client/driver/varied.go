package driver

import (
	"bytes"
	"cmp"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// The texts that a varied case leaves to a seed.
const (
	subscriptionID = "subscription id"
	transactionID  = "transaction id"
	messageID      = "message id"
	destinationEnd = "destination"
	headerName     = "header name"
	headerValue    = "header value"
)

// MessageID is the part that an acknowledgement repeats.
var MessageID = grammar.Part{Name: "the id of a message", Features: grammar.HeaderFeatures}

// VariedLaws are those that any case may decide when it is varied.
var VariedLaws = []string{GoesOnIn10, givesUp}

// lateAnswers is in hundredths of the quiet window. Some cases give a call no more than that window.
var lateAnswers = vary.Amount{Name: "late answers", Least: 1, Most: 25, OneIn: 2, When: func(int) string { return "the broker answers late" }}

// Dimensions returns what the functions of this package vary. The histories come first, since they cost the most to play again.
func Dimensions() (all []vary.Dimension) {
	for _, h := range histories {
		all = append(all, h.Dimension())
	}
	all = append(all, earlierBody.Dimension(), lateAnswers.Dimension(),
		textDimension(subscriptionID, grammar.SubscriptionID, grammar.ID),
		textDimension(transactionID, grammar.TransactionID, grammar.ID),
		withWords(grammar.IDWord, textDimension(messageID, MessageID, grammar.ID)),
		textDimension(destinationEnd, grammar.Destination, func(r *rand.Rand, _ string) string { return grammar.Suffix(r) }),
		withWords(grammar.NameWord, textDimension(headerName, grammar.HeaderName, grammar.Name)),
		withWords(grammar.ValueWord, textDimension(headerValue, grammar.HeaderValue, func(r *rand.Rand, version string) string { return grammar.Value(r, version, 1<<10) })),
	)
	for _, call := range blockingCalls {
		all = append(all, call.dimension())
	}
	return all
}

// textDimension draws only texts that are written as they are, since some cases put frames together by hand.
func textDimension(name string, part grammar.Part, draw func(*rand.Rand, string) string) vary.Dimension {
	return vary.Dimension{Name: name, Reduce: part.Needs, Draw: func(_ *conformance.T, version string, r *rand.Rand) string {
		if text := draw(r, cmp.Or(version, "1.0")); wire.Escape(text, "1.2") == text && strings.TrimSpace(text) == text {
			return text
		}
		return ""
	}}
}

// withWords lets a dimension draw from the dictionary too.
func withWords(source grammar.WordSource, d vary.Dimension) vary.Dimension {
	d.Word = func(t *conformance.T, _ string, r *rand.Rand) string {
		return source.From(casecontext.Words(t.Context()))(r, "1.0") // what 1.0 carries is written as it is in every version
	}
	return d
}

// variation is what a varied case has done so far.
type varying struct {
	active  bool                // false also where frames are made outside a case
	ids     map[string][]string // by dimension: those of the case, in the order of their first use
	header  string              // the name that it has added to a MESSAGE
	delayed int                 // answers
}

// arbitraryID matches the ids that cases use where any will do.
var arbitraryID = regexp.MustCompile(`^(s|tx|m|a)-?[0-9]+$`)

// spelled returns what stands for an id of the case. All begin with the chosen text, so that one is a prefix of the others.
func (c *T) spelled(dimension, id string) string {
	if !c.varied.active || !arbitraryID.MatchString(id) {
		return id
	}
	chosen := variation.Choice(c.Context(), dimension)
	if chosen == "" {
		return id
	}
	if c.varied.ids == nil {
		c.varied.ids = map[string][]string{}
	}
	if !slices.Contains(c.varied.ids[dimension], id) {
		c.varied.ids[dimension] = append(c.varied.ids[dimension], id)
	}
	if n := slices.Index(c.varied.ids[dimension], id); n > 0 {
		return chosen + strconv.Itoa(n)
	}
	return chosen
}

// respell changes the ids in an order, and reports whether the order introduces one. Cases take an id as it is on the wire from the
// client's frame, since a library may overrule it.
func (c *T) respell(do string, order Fields) (introduces bool) {
	for field, dimension := range map[string]string{"id": subscriptionID, "transaction": transactionID} {
		if id, ok := order[field].(string); ok {
			order[field] = c.spelled(dimension, id)
			introduces = introduces || order[field] != id && (do == "subscribe" || do == "begin")
		}
	}
	return introduces
}

// addChosenHeader gives a MESSAGE a header of its sender's.
func (c *T) addChosenHeader(f *wire.Frame) {
	if !c.varied.active {
		return
	}
	if name := variation.Choice(c.Context(), headerName); name != "" {
		f.With(name, "v")
		c.varied.header = name
	}
	if value := variation.Choice(c.Context(), headerValue); value != "" {
		f.With("x-varied", value)
	}
}

// watchChosenHeader returns a tap that spoils a varied case if a frame has the chosen name twice. The chosen header would hide the case's
// own. Cases add theirs later, some as raw bytes, so only the writes show that.
func (c *T) watchChosenHeader() func(octets []byte) {
	var line []byte
	count := 0
	return func(octets []byte) {
		if c.varied.header == "" {
			return
		}
		start := []byte(c.varied.header + ":")
		for _, b := range octets {
			switch {
			case b == 0:
				line, count = line[:0], 0
			case b == '\n':
				line = line[:0]
			case len(line) < len(start):
				if line = append(line, b); bytes.EqualFold(line, start) {
					count++
				}
			}
			if count > 1 {
				variation.Spoil(c.Context())
				return
			}
		}
	}
}

// delayAnswer holds back the first few answers that a call may be waiting for.
func (c *T) delayAnswer(frames []*wire.Frame) {
	const most = 4
	isAnswer := func(f *wire.Frame) bool { return f.Command == "RECEIPT" || f.Command == "CONNECTED" }
	if c.varied.delayed == most || !slices.ContainsFunc(frames, isAnswer) {
		return
	}
	if n, chosen := lateAnswers.Of(c.Context()); chosen {
		c.varied.delayed++
		time.Sleep(c.Timing().Quiet * time.Duration(n) / 100)
	}
}

// binding returns the law that stands for one of a later version, if the case cites it.
func (c *T) binding(law string) string {
	if law == HandsOn && c.Version() == "1.0" && slices.Contains(casecontext.CaseOf(c.Context()).Laws, GoesOnIn10) {
		return GoesOnIn10
	}
	return law
}
