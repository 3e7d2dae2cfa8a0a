package cases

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
	"github.com/assay/assay/conformance/internal/defect/shrink"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/grammar"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/probe"
	"github.com/assay/assay/conformance/stomptest/internal/session/reduce"
)

func drawHistory(t *conformance.T, _ string, r *rand.Rand) string {
	s := check.NewT(t)
	var names []string
	for _, e := range wire.Episodes() {
		share := 2
		if e.Name == "many" {
			share = 16
		}
		if r.IntN(share) == 0 && !slices.ContainsFunc(e.Needs, func(option string) bool { return !s.Has(option) }) {
			names = append(names, e.Name)
		}
	}
	// Without receipts nothing says when an episode is over.
	if !s.Has(traits.Delivery) || !s.Has(traits.Receipts) || len(s.Known.Unreceipted) > 0 || !s.MakesUpNames() {
		return ""
	}
	return strings.Join(names, " ")
}

// reduceHistory prefers one episode, and of those the simplest.
func reduceHistory(value string, shows func(string) bool) (least string, needs []triage.Need) {
	names := strings.Fields(value)
	for _, e := range wire.Episodes()[:3] {
		if e.Name == value || shows(e.Name) {
			names = []string{e.Name}
			break
		}
	}
	names = shrink.List(names, func(some []string) bool {
		rest := slices.DeleteFunc(slices.Clone(names), func(name string) bool { return slices.Contains(some, name) })
		if len(rest) == 0 || !shows(strings.Join(rest, " ")) {
			return false
		}
		names = rest
		return true
	})
	for _, e := range wire.Episodes() {
		if slices.Contains(names, e.Name) {
			needs = append(needs, triage.Need{When: e.When, Family: historyFamily + e.Name, Laws: e.Laws})
		}
	}
	return strings.Join(names, " "), needs
}

// settingDimensions returns one for each kind of setting. takes says whether a case may get those of a kind.
func settingDimensions(all []scenario.Setting, takes func(in conformance.Instance, kind string) bool) (dimensions []vary.Dimension) {
	for _, ofKind := range setting.ByKind(all) {
		kind := ofKind[0].Kind
		dimensions = append(dimensions, vary.Dimension{
			Name: setting.Family + kind,
			Fits: func(in conformance.Instance) bool { return takes(in, kind) },
			Values: func(t *conformance.T, version string) (texts []string) {
				usable, _ := probe.Usable(wire.NewClient(t), version, ofKind)
				for _, setting := range usable {
					texts = append(texts, setting.Text)
				}
				return texts
			},
			Reduce: func(text string, _ func(string) bool) (string, []triage.Need) {
				setting, _ := scenario.ParseSetting(text) // it has been played
				return text, []triage.Need{reduce.NeedOf(setting)}
			},
		})
	}
	return dimensions
}

// dimensions returns what the cases of a broker fix without being about it.
func dimensions() []vary.Dimension {
	// These groups count or compare the very bytes of their frames.
	ofBytes := []string{"frame", "header", "escape", "body", "limit", "robustness", "websocket"}
	return []vary.Dimension{
		{Name: respell.ByBystander, Draw: drawBystander, Reduce: reduceBystander},
		{Name: respell.ByHistory, Draw: drawHistory, Reduce: reduceHistory},
		{Name: respell.ByBodySize, Fits: outside(ofBytes...), Draw: drawBodySize, Reduce: reduceBodySize},
		{Name: respell.ByBody, Fits: outside(ofBytes...), Draw: drawText(func(r *rand.Rand, _ string) string { return grammar.Body(r, false) }), Reduce: grammar.BodyText.Needs},
		{Name: respell.ByHeaderName, Fits: outside(ofBytes...), Draw: drawText(grammar.Name), Word: drawWord(grammar.NameWord), Reduce: grammar.HeaderName.Needs},
		{
			Name: respell.ByHeaderValue, Fits: outside(ofBytes...), Reduce: grammar.HeaderValue.Needs, Word: drawWord(grammar.ValueWord),
			Draw: drawText(func(r *rand.Rand, version string) string { return grammar.Value(r, version, 65) }),
		},
		{Name: place.ByDestination, Fits: outside("limit"), Draw: drawText(func(r *rand.Rand, _ string) string { return grammar.Suffix(r) }), Reduce: grammar.Destination.Needs},
		{Name: respell.ByReceipt, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.ReceiptID.Needs},
		{Name: respell.ByTransactionID, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.TransactionID.Needs},
		{Name: respell.BySubscriptionID, Draw: drawText(grammar.ID), Word: drawWord(grammar.IDWord), Reduce: grammar.SubscriptionID.Needs},
	}
}

func outside(groups ...string) func(conformance.Instance) bool {
	return func(in conformance.Instance) bool { return !slices.Contains(groups, path.Base(path.Dir(in.Case.ID))) }
}

// drawText draws for 1.0 where the case picks its own versions. A target that wants plain names, or has small limits, gets none.
func drawText(draw func(*rand.Rand, string) string) func(*conformance.T, string, *rand.Rand) string {
	return func(t *conformance.T, version string, r *rand.Rand) string {
		text := draw(r, cmp.Or(version, "1.0"))
		if known := check.NewT(t).Known; known.Plain || known.MaxHeader > 0 && 2*len(text) > known.MaxHeader {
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
	return strconv.Itoa(max(vary.Count(r, traits.ProbedBody), vary.Count(r, traits.ProbedBody)) % (1 + cmp.Or(check.NewT(t).Known.MaxBody, traits.ProbedBody)))
}

func reduceBodySize(value string, shows func(string) bool) (string, []triage.Need) {
	size, _ := strconv.Atoi(value)
	ofSize := func(n int) bool { return shows(strconv.Itoa(n)) }
	size = shrink.Least(0, size, ofSize)
	return strconv.Itoa(size), []triage.Need{{When: grammar.BodyText.Length(size, ofSize).When, Family: "size of body", Laws: []string{"STOMP-LIMIT"}}}
}

func drawBystander(t *conformance.T, _ string, r *rand.Rand) string {
	value := generate.OneOf(r, wire.ComesFirst, wire.ComesLast) + " " + generate.OneOf(r, slices.Sorted(maps.Keys(wire.Departures))...)
	if s := check.NewT(t); !s.Has(traits.Topics) || !s.Receipts("SUBSCRIBE") || !s.MakesUpNames() {
		return ""
	}
	return value
}

func reduceBystander(value string, shows func(string) bool) (string, []triage.Need) {
	comes, goes, _ := strings.Cut(value, " ")
	if goes != "stays" && shows(comes+" stays") {
		goes = "stays"
	}
	who := map[string]string{wire.ComesFirst: "an earlier", wire.ComesLast: "a later"}[comes]
	if other := map[string]string{wire.ComesFirst: wire.ComesLast, wire.ComesLast: wire.ComesFirst}[comes]; shows(other + " " + goes) {
		who = "another"
	}
	return comes + " " + goes, []triage.Need{{When: who + " subscriber of the topic " + wire.Departures[goes], Family: "bystander " + goes}}
}

// historyFamily begins the family of what a connection has done before its case.
const historyFamily = "history "

// conditionedByHistory is [triage.Conditioned], but knows that every history also adds frames. If the target has a fault that counts
// frames, that explains a finding which needs nothing but a history.
func conditionedByHistory(f conformance.Finding, conditions []triage.Condition) conformance.Finding {
	isOther := func(n triage.Need) bool { return !strings.HasPrefix(n.Family, historyFamily) }
	if len(conditions) > 0 && !slices.ContainsFunc(triage.Needs(conditions), isOther) {
		f.Symptom = f.After(property.ByManyFrames(f.Symptom))
	}
	return triage.Conditioned(f, conditions)
}
