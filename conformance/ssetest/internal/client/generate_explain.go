package client

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

// explainGenerated shrinks a stream that no single feature explains for as long as it is misread in any way, so that the symptoms
// of one defect lead to one stream, and names what that needs.
func explainGenerated(t *conformance.T, s script, symptom conformance.Symptom) conformance.Explanation {
	var exchange []conformance.Record
	play := func(reads []string) (outcome triage.Outcome) {
		var shown conformance.Symptom
		trial := t.Try(runClient(func(c *client) {
			outcome, c.isExperiment = triage.Undecided, true // a stall may have voided an earlier call
			switch b, found := c.play(reads); {
			case b == nil && found == nil:
				outcome = triage.Passes
			case found == nil && !b.Timed:
				outcome, shown = triage.Fails, b.Symptom
			}
		}))
		if outcome == triage.Fails {
			exchange, symptom = trial.Transcript, shown
		}
		return outcome
	}
	shrinker := triage.Shrinker[script]{Least: s, Deadline: time.Now().Add(2 * t.Timing().Reply), Play: func(s script) triage.Outcome { return play(s.reads()) }}
	shrinker.Minimise()
	reads := shrinker.Least.reads()
	if plainer := shrinker.Least.withDataLast().reads(); play(plainer) == triage.Fails {
		reads = plainer
	}
	reads, needed, conditions := triage.Reduce(reads, remnantsOf(reads), play)
	if conditions != nil {
		symptom.Cause = "when " + strings.Join(triage.Clauses(conditions), " and ")
		symptom = triage.Narrowed(symptom, conditions)
	}
	if len(reads) > 0 {
		first, _, _ := strings.Cut(reads[0], "\n")
		symptom.Evidence = evidence(first)
	}
	return conformance.Explanation{Symptom: symptom, Law: lawOf(needed, fieldOf(symptom)), Exchange: exchange}
}

// A remnant is a feature that a shrunk stream still has, or the cut between its reads.
type remnant struct {
	feature
	isCut bool
}

func remnantsOf(reads []string) (all []remnant) {
	for _, f := range featuresLeft(linesOf(strings.Join(reads, ""))) {
		all = append(all, remnant{feature: f})
	}
	if len(reads) > 1 {
		// A headline has room for two conditions, and the cut says more than a second feature.
		all = slices.Insert(all, min(1, len(all)), remnant{feature: feature{when: "when " + cutAt(reads[0], reads[1])}, isCut: true})
	}
	return all
}

func (r remnant) Needs() []triage.Need { return triage.Phrases(r.when) }

// Without keeps the cut in its place, unless the feature is what it cuts.
func (r remnant) Without(reads []string) (less []string, had bool) {
	body := strings.Join(reads, "")
	if r.isCut {
		return []string{body}, len(reads) > 1
	}
	rest := withoutLines(body, r.has)
	if r.without != nil {
		rest = r.without(body)
	}
	less = []string{rest}
	if len(reads) > 1 {
		if after, kept := strings.CutPrefix(rest, reads[0]); kept && after != "" {
			less = []string{reads[0], after}
		} else if before, kept := strings.CutSuffix(rest, body[len(reads[0]):]); kept && before != "" {
			less = []string{before, rest[len(before):]}
		}
	}
	return less, rest != body
}

// lawOf returns the law that a wrong field breaks, by what the failure needs; empty if that does not tell.
func lawOf(needed []remnant, field string) (law string) {
	for _, r := range needed {
		switch {
		case r.isCut:
			return clientLaw("004")
		case r.law() == clientLaw("038"):
			// A limit is legal, so what is broken is the law of the field that was changed.
			law = cmp.Or(law, clientLaw(map[string]string{"data": "011", "event": "014", "id": "022"}[field]))
		case r.field == "" || r.field == field:
			law = cmp.Or(law, r.law())
		}
	}
	return law
}

// featuresLeft returns the two most unusual features of a stream, without those that another one implies.
func featuresLeft(lines []line) (left []feature) {
	var all []feature
	for _, f := range slices.Backward(features) {
		if !f.silent && !f.parted() && slices.ContainsFunc(lines, f.has) {
			all = append(all, f)
		}
	}
	implies := func(f, other feature) bool {
		if f.shortest == "" {
			return f.field != "" && f.field == other.field && other.shortest != ""
		}
		return slices.ContainsFunc(linesOf(f.shortest), other.has)
	}
	for _, f := range all {
		implied := slices.ContainsFunc(all, func(other feature) bool { return implies(other, f) && !implies(f, other) })
		switch same := slices.IndexFunc(left, func(other feature) bool { return other.when == f.when }); {
		case implied:
		case same >= 0:
			left[same] = f // the earlier one has the more general law
		case len(left) < 2:
			left = append(left, f)
		}
	}
	return left
}

// cutAt says where in a line one read ends and the next begins.
func cutAt(before, after string) string {
	line := before[strings.LastIndexAny(before, "\r\n")+1:]
	switch {
	case strings.HasSuffix(before, "\r") && after[0] == '\n':
		return "a read ends between CR and LF"
	case strings.HasSuffix(before, "\r"):
		return "a read ends with CR"
	case line == "":
		return "a read ends after a line"
	case after[0]&0xc0 == 0x80:
		return "a read ends inside a character"
	case strings.HasPrefix(after, bom):
		return "a read starts with U+FEFF"
	case after[0] == '\r' || after[0] == '\n':
		return "a read starts with a line end"
	case !strings.Contains(line, ":"):
		return "a read ends before the colon of a field"
	case strings.Index(line, ":") == len(line)-1:
		return "a read ends after the colon of a field"
	}
	return "a read ends inside a value"
}
