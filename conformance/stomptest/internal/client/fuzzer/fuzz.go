package fuzzer

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A generator draws inputs and checks a client with them.
type generator struct {
	name, title string
	laws        []string
	own, all    []kind // it is about the former, and mixes them with the latter
	verb        string // in the reason of a finding
	// play checks one input in a new session. With hurry it may take for lost what has not come within the quiet window. It records a
	// failure itself, or else returns it.
	play func(c *driver.T, in edits, hurry bool) *conformance.Break
	// tests returns the laws that an input with this kind puts to the test.
	tests func(k kind, version string) []string
}

func Generators() (cases []conformance.Case) {
	readLaws := []string{plainLaw, "STOMP-ESC-002"}
	for _, k := range streamKinds {
		readLaws = append(readLaws, k.law)
	}
	reader := func(name, title string, own []kind) generator {
		return generator{name, title, readLaws, own, streamKinds, "reads", playStream, streamLawsOf}
	}
	for _, g := range []generator{
		reader("headers", "generated headers are delivered as they were sent", headerKinds),
		reader("bodies", "generated bodies are delivered as they were sent", bodyKinds),
		reader("framing", "line ends, heart-beats and the form of CONNECTED change no message", framingKinds),
		reader("packets", "where a generated stream is split changes no message", packetKinds),
		{"sends", "generated messages are written as the version demands", sendLaws, sendKinds, sendKinds, "writes", playSends, sendLawsOf},
		{"orders", "generated orders lead to the frames that the session model allows", orderLaws, orderKinds, orderKinds, "carries out", playOrders, orderLawsOf},
	} {
		g.laws = slices.Compact(slices.Sorted(slices.Values(g.laws)))
		cases = append(cases, conformance.Case{
			ID: "stomp/client/fuzz/" + g.name, Title: g.title, Laws: g.laws, Versions: traits.AllVersions, Explores: true,
			Run: func(_ context.Context, t *conformance.T) { (&search{generator: g, t: t}).run() },
		})
	}
	return cases
}

// inputsPerRound also bounds the connections that one testee process is left with.
const inputsPerRound = 60

// A search is one round of a generator.
type search struct {
	generator
	t      *conformance.T
	worker *worker  // nil once it has ended
	tested []string // laws
}

func (s *search) run() {
	defer s.stopWorker()
	defer func() {
		if s.tested != nil {
			s.t.Untested(slices.DeleteFunc(slices.Clone(s.laws), func(law string) bool { return slices.Contains(s.tested, law) })...)
		}
	}()
	if raw := s.t.Replaying(); raw != nil {
		var in edits
		if err := json.Unmarshal(raw, &in); err != nil {
			s.t.Inconclusive("the steps of the replay cannot be read: %v", err)
		} else if err := in.check(s.all); err != nil {
			s.t.Inconclusive("the steps of the replay are invalid: %v", err)
		}
		for _, k := range in.kinds(s.all, false) {
			if !s.usable(k) {
				s.t.Unsupported("%s does not apply to this version, or the client lacks what it needs", k.name)
			}
		}
		s.report(in, s.alone(in))
		return
	}
	drawn := draw(s.t.Rand(), s.t.Sessions(inputsPerRound), s.fitting(s.own), s.fitting(s.all))
	s.drawValues(s.t.Rand(), drawn)
	if len(drawn) == 0 {
		s.t.Unsupported("the client lacks what each of these inputs needs")
	}
	if s.known(nil) {
		s.t.Blocked("prerequisite", "the client fails without any generated input")
	}
	passed, start := 0, time.Now()
	var undecided conformance.CaseResult
	// The empty input comes first: what a client gets wrong in every session must not be blamed on an edit.
	for i, in := range slices.Insert(drawn, 0, nil) {
		if spent := time.Since(start); (passed > 0 || undecided.Verdict != "") && s.t.TimeUp() || i > len(s.own) && spent > s.t.Timing().Reply || spent > s.t.Timing().Case {
			break
		}
		if s.known(in) {
			continue
		}
		res := s.try(in)
		if res.Verdict.Decided() {
			casecontext.SearchOf(s.t.Context()).Coverage.Played(s.points(in)...)
		}
		if res.Verdict.Deviation() {
			in = s.shrink(in)
			if s.known(in) {
				continue
			}
			res = s.alone(in)
		}
		switch {
		case res.Verdict.Deviation() || res.Verdict != conformance.Pass && i == 0:
			s.report(in, res)
			return
		case res.Verdict != conformance.Pass:
			undecided = res
		case i > 0:
			passed++
			s.passes(in)
		}
	}
	s.t.Note("inputs", "%d passed", passed)
	if passed > 0 {
		s.t.Step()
	} else if undecided.Verdict != "" {
		s.report(nil, undecided)
	} else {
		s.t.Blocked("prerequisite", "every input has a feature that the client is known to fail at")
	}
}

// passes notes the laws that held for an input.
func (s *search) passes(in edits) {
	for _, k := range append(in.kinds(s.all, true), kind{}) {
		s.tested = append(s.tested, s.tests(k, s.t.Version())...)
	}
}

// usable reports whether the version has a kind, and the client what it needs.
func (s *search) usable(k kind) bool {
	c := driver.Of(s.t)
	return (k.versions == nil || slices.Contains(k.versions, c.Version())) && !slices.ContainsFunc(k.needs, func(option string) bool { return !c.Has(option) }) &&
		!(k.spans && c.Traits.NoSpanning) && !(k.shares && c.Traits.NoSharing)
}

// fitting returns the usable kinds, with only the sizes that leave room for headers within the client's limit.
func (s *search) fitting(kinds []kind) (fit []kind) {
	largest := driver.Of(s.t).FrameLimit() - 512
	for _, k := range kinds {
		if k.sizes != nil {
			k.sizes = slices.DeleteFunc(slices.Clone(k.sizes), func(n int) bool { return n > largest })
			if len(k.sizes) == 0 {
				continue
			}
		}
		if s.usable(k) {
			fit = append(fit, k)
		}
	}
	return fit
}

// reason identifies a finding by the kinds that are left after shrinking, of which it names the last two.
func (s *search) reason(kinds []kind) string {
	inputs := []string{"the plainest message"}
	if len(kinds) > 0 {
		inputs = nil
	}
	for _, k := range slices.Backward(kinds[max(0, len(kinds)-2):]) {
		inputs = append(inputs, strings.Replace(k.String(), "STOMP 1.0 ", "", 1))
	}
	return fmt.Sprintf("a STOMP %s client correctly %s %s", s.t.Version(), s.verb, strings.Join(inputs, ", together with "))
}

// known reports whether an input has all that a finding of the campaign needs. Playing it would cost a timeout and show nothing new.
func (s *search) known(in edits) bool {
	reported := func(kinds ...kind) bool {
		reason := s.reason(kinds)
		return slices.ContainsFunc(slices.Concat(s.laws, driver.Invariants), func(law string) bool { return s.t.Reported(law, reason) })
	}
	kinds := in.kinds(s.all, true)
	for i, k := range kinds {
		if reported(k) || slices.ContainsFunc(kinds[:i], func(earlier kind) bool { return reported(earlier, k) }) {
			return true
		}
	}
	return reported()
}

// shrink accepts any failure, and not only the first one. A parser that stumbles shows that in many ways, and the least input gives them
// all one symptom.
func (s *search) shrink(in edits) edits {
	shrinker := &triage.Shrinker[edits]{Least: in, Play: func(less edits) triage.Outcome {
		return triage.If(less.check(s.all) == nil && s.try(less).Verdict.Deviation())
	}}
	// A kind that stays is blamed, so each is tried however long that takes. An input has only a few.
	for _, k := range slices.Backward(in.kinds(s.all, false)) {
		shrinker.Deadline = time.Now().Add(s.t.Timing().Case)
		if less, had := k.Without(shrinker.Least); had {
			shrinker.Keep(less)
		}
	}
	shrinker.Minimise()
	for i := 0; i < len(shrinker.Least); i++ {
		for _, e := range shrinker.Least[i].simpler(s.all) {
			if s.usable(kindNamed(s.all, e.Kind)) && shrinker.Keep(slices.Replace(slices.Clone(shrinker.Least), i, i+1, e)) {
				i-- // it may get simpler still
				break
			}
		}
	}
	least := s.reduceValues(shrinker.Least, shrinker.Keep)
	if shrinker.Late() {
		return shrinker.Least // without conditions, since what was not played would seem needed
	}
	return least
}

// alone plays an input in a new process, with the full deadlines.
func (s *search) alone(in edits) conformance.CaseResult {
	s.stopWorker()
	return s.t.Try(driver.Run(func(c *driver.T) {
		if b := s.play(c, in, false); b != nil {
			c.Broken(*b)
		}
	}))
}

// report makes the outcome of one input that of the round.
func (s *search) report(in edits, res conformance.CaseResult) {
	at := slices.IndexFunc(res.Findings, func(f conformance.Finding) bool { return f.Verdict == res.Verdict && f.Verdict.Deviation() })
	if at >= 0 {
		f := res.Findings[at]
		f.Reason = s.reason(in.kinds(s.all, false))
		if condition := in.condition(); condition != "" {
			f.Symptom = f.If(condition)
		}
		s.t.Steps(append(edits{}, in...))
		s.t.Exhibit(f.Headline, essence(res.Transcript))
		s.t.Adopt(res, f)
		return
	}
	s.t.Adopt(res)
	switch res.Verdict {
	case conformance.Pass:
		s.t.Step()
		s.passes(in)
	case conformance.Unsupported, conformance.Info:
		s.t.Unsupported("%s", res.Reason)
	default:
		s.t.Inconclusive("no input could be judged: %s", res.Reason)
	}
}

// essence returns what a maintainer needs of the transcript of one input: the frames and packets, the orders that led to a frame, and the
// last report. A handshake that succeeded is left out.
func essence(records []conformance.Record) (kept []conformance.Record) {
	var report []conformance.Record
	for _, r := range records {
		switch {
		case r.Conn == "reports":
			report = []conformance.Record{r}
		case r.Conn == "orders" && strings.Contains(r.Text, `"do":"receive"`), r.Dir == "-" && transport.IsOrderlyEnd(r.Text):
		case r.Conn == "orders" && len(kept) > 0 && strings.Contains(kept[0].Text, `"do":"connect"`):
			kept = []conformance.Record{r}
		case r.Dir == ">" && len(kept) > 0 && kept[len(kept)-1].Dir == ">" && !strings.HasSuffix(kept[len(kept)-1].Text, `\0`):
			kept = append(kept, conformance.Record{Millis: r.Millis, Conn: r.Conn, Dir: "-", Text: "next packet"}, r)
		default:
			kept = append(kept, r)
		}
	}
	return append(kept, report...)
}
