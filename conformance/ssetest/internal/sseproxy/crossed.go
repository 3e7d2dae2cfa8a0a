package sseproxy

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/ssetest/internal/crossed"
)

// A coding says where gzip is used.
type coding int

const (
	noGzip coding = iota
	gzipAccepted
	gzipUpstream
)

var codingIDs = []string{"identity", "accepts-gzip", "gzip-upstream"}

// A crossing is one choice of each thing that a relay's promptness may depend on. The zero value is the plainest.
type crossing struct {
	lineEnd, size int // in the tables of package crossed
	coding        coding
	format        *format // nil: the relay's own
}

func crossedCases() (cases []conformance.Case) {
	// A Latin square covers every pair of line end, size and coding with few cases. Each case then tries all formats.
	for i, end := range crossed.LineEnds {
		for j, size := range crossed.Sizes {
			c := crossing{lineEnd: i, size: j, coding: coding((i + j + 2) % len(codingIDs))}
			id := fmt.Sprintf("crossed/prompt-%s-%s-%s", end.ID, size.ID, codingIDs[c.coding])
			cases = append(cases, crossed.Case(newCase(id, "in every format, events arrive one by one "+c.hold().when, lawPrompt, c.checkFormats)))
		}
	}
	for _, k := range crossed.Kinds {
		title := "a value that looks like " + k.Looks + " arrives unchanged in every field, with every line end"
		cases = append(cases, crossed.Case(newCase("crossed/"+k.ID, title, lawIntact, func(t *T) { t.checkValues(k) })))
	}
	return cases
}

// hold returns the hold of a case that has the same single feature, so that one fault has one headline, or else a new one.
func (c crossing) hold() hold {
	known := map[crossing]string{
		{}: "event", {size: 1}: "large-event", {size: 2}: "large-event", {coding: gzipAccepted}: "client-accepts-gzip", {coding: gzipUpstream}: "gzip-upstream",
	}
	if i := slices.IndexFunc(holds, func(h hold) bool { return h.id == known[c] }); i >= 0 {
		return holds[i]
	}
	size := crossed.Sizes[c.size].Bytes
	h := hold{id: "crossed", title: holds[0].title, law: lawPrompt, what: "events", sizes: []int{size, size}, crossed: true, format: c.format}
	if c.coding != noGzip {
		h.header, h.gzip = acceptsGzip, c.coding == gzipUpstream
	}
	if c.format != nil {
		h.varies = c.format.name
	}
	if c.lineEnd > 0 {
		end := crossed.LineEnds[c.lineEnd]
		h.lineEnd, h.varies, h.features = end.Text, end.Name, script{LineEnd: end.Text}.features()
	}
	var clauses []string
	for _, n := range c.needs() {
		clauses = append(clauses, n.When)
	}
	if clauses != nil {
		h.when = "when " + strings.Join(clauses, " and ")
	}
	return h
}

// singles returns the plainest crossing, and each feature of c by itself.
func (c crossing) singles() []single {
	return []single{{}, {lineEnd: c.lineEnd}, {size: c.size}, {coding: c.coding}, {format: c.format}}
}

// needs describes the features of a crossing. The one in which holds with one cause may differ comes last.
func (c crossing) needs() (needs []triage.Need) {
	if c.size > 0 {
		needs = append(needs, triage.When("an event is large"))
	}
	switch c.coding {
	case gzipAccepted:
		needs = append(needs, triage.When("the client accepts gzip"))
	case gzipUpstream:
		needs = append(needs, triage.When("the upstream uses gzip"))
	}
	if c.format != nil {
		needs = append(needs, triage.When("the format is "+c.format.name))
	}
	if c.lineEnd > 0 {
		needs = append(needs, triage.When("lines end with "+crossed.LineEnds[c.lineEnd].Name))
	}
	return needs
}

// A single is a crossing with at most one feature, and stands for that feature.
type single crossing

func (s single) Needs() []triage.Need { return crossing(s).needs() }

func (s single) Without(c crossing) (less crossing, had bool) {
	switch less = c; {
	case s.format != nil:
		less.format = nil
	case s.coding != noGzip:
		less.coding = noGzip
	case s.size > 0:
		less.size = 0
	case s.lineEnd > 0:
		less.lineEnd = 0
	}
	return less, less != c
}

func (c crossing) checkFormats(t *T) {
	t.asker = c
	formats := []*format{nil}
	if t.format == plainText {
		formats = append(formats, jsonText, openAI, anthropic, responses)
	}
	if c.coding == gzipUpstream && t.tryHold(crossing{coding: gzipUpstream}).Verdict == conformance.Unsupported {
		c.coding = gzipAccepted
		t.Note("gzip", "the proxy does not offer gzip to the upstream, so only the client accepts it")
	}
	for _, c.format = range formats {
		switch res := t.simplestHold(c); res.Verdict {
		case conformance.Pass:
			t.Step()
		case conformance.Fail, conformance.Lax:
			t.adopt(res, true)
			return
		default:
			t.adopt(res, true)
			t.Inconclusive("%s", res.Reason)
		}
	}
}

// simplestHold plays c as a trial. If that deviates, it returns the simplest trial that does, under the conditions that it needs.
func (t *T) simplestHold(c crossing) conformance.CaseResult {
	var failed conformance.CaseResult
	play := func(c crossing) triage.Outcome {
		trial := t.tryHold(c)
		if trial.Verdict.Deviation() {
			failed = trial
		}
		return triage.Of(trial)
	}
	least, found, _ := triage.Simplest(c.singles(), func(s single, _ triage.Outcome) triage.Outcome { return play(crossing(s)) })
	if found {
		c = crossing(least)
	} else if failed = t.tryHold(c); !failed.Verdict.Deviation() {
		return failed
	}
	features := c.singles()
	slices.Reverse(features)
	c, _, conditions := triage.Reduce(c, features, play)
	if !c.hold().crossed {
		return failed // the hold of another case names its condition itself
	}
	failed.Findings = slices.Clone(failed.Findings)
	for i, f := range failed.Findings {
		if f.Kind != conformance.SymptomDelayed {
			continue
		}
		s := triage.Narrowed(f.Symptom, triage.Select(conditions, c.needs()))
		if varies := c.hold().varies; strings.HasSuffix(s.Headline, " "+varies) {
			s.When = varies
		}
		failed.Findings[i].Symptom = s
	}
	return failed
}

// holdTrials keeps a *holdTrial for each crossing and deadline. A relay that holds events back makes each trial wait, and most
// crossed cases need the same ones. A case that is repeated to confirm its verdict never gets the same result twice.
type holdTrials struct{ sync.Map }

type holdTrial struct {
	longlock.Mutex // held during the trial, so that other cases wait for its result
	res            conformance.CaseResult
	readers        map[crossing]*T // by the case
}

func (t *T) tryHold(c crossing) conformance.CaseResult {
	type key struct {
		crossing
		reply time.Duration
	}
	entry, _ := t.holds.LoadOrStore(key{c, t.Timing().Reply}, &holdTrial{})
	trial := entry.(*holdTrial)
	trial.Lock()
	defer trial.Unlock()
	repeated := trial.readers[t.asker] != nil && trial.readers[t.asker] != t
	if v := trial.res.Verdict; repeated || !v.Decided() && v != conformance.Unsupported {
		trial.res, trial.readers = t.trial(func(t *T) { t.checkHold(c.hold()) }), map[crossing]*T{}
	}
	trial.readers[t.asker] = t
	return trial.res
}

// blameHold reports an event that the monitor found late. If a trial with the same or fewer features is late too, it reports that trial
// instead, whose headline names the features that the delay needs.
func (t *T) blameHold(b conformance.Break, x *exchange) {
	if res := t.simplestHold(x.crossing); res.Verdict == conformance.Lax {
		t.adopt(res, true)
		return
	}
	t.Broken(b)
}

// crossing returns the crossing that is most like the script.
func (s script) crossing() (c crossing) {
	c.lineEnd = slices.IndexFunc(crossed.LineEnds, func(e crossed.LineEnd) bool { return e.Text == cmp.Or(s.LineEnd, "\n") })
	if s.Gzip {
		c.coding = gzipUpstream
	}
	if slices.Contains(s.features(), large) {
		c.size = 1
	}
	return c
}

// checkValues sends the values of a kind as data and, if the relay takes any events, as types and as ids.
func (t *T) checkValues(k crossed.Kind) {
	events := texts(k.Texts...)
	if t.format == plainText {
		for _, text := range k.Texts {
			events = append(events, event{Text: []string{"typed " + text}, Type: text}, event{Text: []string{"numbered " + text}, ID: text})
		}
	}
	for _, end := range crossed.LineEnds {
		s := script{Events: events, LineEnd: end.Text, Packed: true}
		x := t.play(s)
		b, broken := x.difference()
		if !broken {
			continue
		}
		with := circumstance{when: k.When(), value: &k}
		if end != crossed.LineEnds[0] {
			with.when, with.kind = with.when+" and lines end with "+end.Name, alwaysNamed
		}
		x.blame(b, with, s.features(), samples)
		return
	}
}
