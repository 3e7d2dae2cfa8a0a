package wire

import (
	"cmp"
	"maps"
	"math/rand/v2"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/triage"
	"github.com/assay/assay/conformance/internal/variation"
	"github.com/assay/assay/conformance/internal/vary"
	"github.com/assay/assay/conformance/stomptest/internal/grammar"
)

// The names of the dimensions, as replay files hold them.
const (
	bySubscriptionID = "subscription id"
	byTransactionID  = "transaction id"
	byReceipt        = "receipt"
	byDestination    = "destination"
	byHeaderName     = "header name"
	byHeaderValue    = "header value"
	byBody           = "body"
	byBodySize       = "body size"
	byHistory        = "history"
	byBystander      = "bystander"
)

// Dimensions returns what the cases of a broker fix without being about it.
func Dimensions() []vary.Dimension {
	// These groups count or compare the very bytes of their frames.
	ofBytes := []string{"frame", "header", "escape", "body", "limit", "robustness", "websocket"}
	return []vary.Dimension{
		{Name: byBystander, Draw: drawBystander, Reduce: reduceBystander},
		{Name: byHistory, Draw: drawHistory, Reduce: reduceHistory},
		{Name: byBodySize, Fits: outside(ofBytes...), Draw: drawBodySize, Reduce: reduceBodySize},
		{Name: byBody, Fits: outside(ofBytes...), Draw: drawText(func(r *rand.Rand, _ string) string { return grammar.Body(r, false) }), Reduce: grammar.BodyText.Needs},
		{Name: byHeaderName, Fits: outside(ofBytes...), Draw: drawText(grammar.Name), Word: drawWord(grammar.NameWord), Reduce: grammar.HeaderName.Needs},
		{
			Name: byHeaderValue, Fits: outside(ofBytes...), Reduce: grammar.HeaderValue.Needs, Word: drawWord(grammar.ValueWord),
			Draw: drawText(func(r *rand.Rand, version string) string { return grammar.Value(r, version, 65) }),
		},
		{Name: byDestination, Fits: outside("limit"), Draw: drawText(func(r *rand.Rand, _ string) string { return grammar.Suffix(r) }), Reduce: grammar.Destination.Needs},
		{Name: byReceipt, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.ReceiptID.Needs},
		{Name: byTransactionID, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.TransactionID.Needs},
		{Name: bySubscriptionID, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.SubscriptionID.Needs},
	}
}

func outside(groups ...string) func(conformance.Instance) bool {
	return func(in conformance.Instance) bool { return !slices.Contains(groups, path.Base(path.Dir(in.Case.ID))) }
}

// drawText draws for 1.0 where the case picks its own versions. A target that wants plain names, or has small limits, gets none.
func drawText(draw func(*rand.Rand, string) string) func(*conformance.T, string, *rand.Rand) string {
	return func(t *conformance.T, version string, r *rand.Rand) string {
		text := draw(r, cmp.Or(version, "1.0"))
		if known := NewT(t).Known; known.plain || known.MaxHeader > 0 && 2*len(text) > known.MaxHeader {
			return ""
		}
		return text
	}
}

func drawWord(source grammar.WordSource) func(*conformance.T, string, *rand.Rand) string {
	return func(t *conformance.T, version string, r *rand.Rand) string {
		return drawText(source.From(casecontext.Words(t.Context())))(t, version, r)
	}
}

func drawBodySize(t *conformance.T, _ string, r *rand.Rand) string {
	return strconv.Itoa(max(vary.Count(r, probedBody), vary.Count(r, probedBody)) % (1 + cmp.Or(NewT(t).Known.MaxBody, probedBody)))
}

func reduceBodySize(value string, shows func(string) bool) (string, []triage.Need) {
	size, _ := strconv.Atoi(value)
	ofSize := func(n int) bool { return shows(strconv.Itoa(n)) }
	size = vary.Least(0, size, ofSize)
	return strconv.Itoa(size), []triage.Need{{When: grammar.BodyText.Length(size, ofSize).When, Family: "size of body", Laws: []string{"STOMP-LIMIT"}}}
}

// A bystander is another subscriber of a topic. Its value says when it comes, and how it goes before the first message is sent.
const comesFirst, comesLast = "first", "last"

var departures = map[string]string{
	"stays": "stays", "unsubscribes": "unsubscribes", "disconnects": "sends DISCONNECT", "closes": "closes its connection", "resets": "resets its connection",
}

func (p *Conn) depart(how string) {
	switch how {
	case "unsubscribes":
		p.aside(NewFrame("UNSUBSCRIBE", "id", "bystander"))
	case "disconnects":
		p.Disconnect()
	case "closes":
		p.Close()
	case "resets":
		p.Reset()
	}
}

func drawBystander(t *conformance.T, _ string, r *rand.Rand) string {
	value := generate.OneOf(r, comesFirst, comesLast) + " " + generate.OneOf(r, slices.Sorted(maps.Keys(departures))...)
	if s := NewT(t); !s.Has(Topics) || !s.Receipts("SUBSCRIBE") || !s.MakesUpNames() {
		return ""
	}
	return value
}

func reduceBystander(value string, shows func(string) bool) (string, []triage.Need) {
	comes, goes, _ := strings.Cut(value, " ")
	if goes != "stays" && shows(comes+" stays") {
		goes = "stays"
	}
	who := map[string]string{comesFirst: "an earlier", comesLast: "a later"}[comes]
	if other := map[string]string{comesFirst: comesLast, comesLast: comesFirst}[comes]; shows(other + " " + goes) {
		who = "another"
	}
	return comes + " " + goes, []triage.Need{{When: who + " subscriber of the topic " + departures[goes], Family: "bystander " + goes}}
}

// bystanders are those of a case, by their topic; nil once it has had its first message.
type bystanders map[string]*Conn

// meet lets a bystander come or go before a frame of the case is written.
func (b bystanders) meet(s *T, version string, f *Frame) {
	topic := f.Get("destination")
	if generatedKind(topic) != "t" || topic == s.sink || topic != s.Section().TopicName(generatedName.FindString(topic)) {
		return
	}
	other, known := b[topic]
	if f.Command != "SUBSCRIBE" && (f.Command != "SEND" || !known) || f.Command == "SUBSCRIBE" && known || known && other == nil {
		return
	}
	comes, goes, _ := strings.Cut(variation.Choice(s.Context(), byBystander), " ")
	if departures[goes] == "" {
		return
	}
	if f.Command == "SUBSCRIBE" {
		b[topic] = s.bystander(version)
		other = b[topic]
	}
	if other == nil {
		return
	}
	if (f.Command == "SUBSCRIBE") == (comes == comesFirst) {
		other.aside(NewFrame("SUBSCRIBE", "id", "bystander", "destination", topic))
	}
	if f.Command == "SEND" {
		b[topic] = nil
		other.depart(goes)
	}
}

func (s *T) bystander(version string) *Conn {
	p := s.trySessionIn(version, "bystander")
	if p == nil {
		variation.Spoil(s.Context())
	}
	return p
}

// aside sends a frame that the case does not know of, and reports whether the target has taken it. If not, the case shows nothing.
func (p *Conn) aside(f *Frame) bool {
	if p.Ask(f).Frame == nil {
		variation.Spoil(p.T.Context())
		return false
	}
	return true
}
