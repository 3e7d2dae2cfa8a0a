package client

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/shrink"
	"github.com/assay/assay/conformance/internal/sse/eventdiff"
)

// explainGenerated shrinks a stream that no single feature explains for as long as it is misread in any way, so that the symptoms
// of one defect lead to one stream, and names what is left in it.
func explainGenerated(t *conformance.T, s script, symptom conformance.Symptom) conformance.Explanation {
	var exchange []conformance.Record
	shows := func(s script) (misread bool) {
		var shown conformance.Symptom
		trial := t.Try(runClient(func(c *client) {
			misread, c.isExperiment = false, true // a stall may have voided an earlier call
			if b, found := c.play(s.reads()); b != nil && found == nil && !b.Timed {
				misread, shown = true, b.Symptom
			}
		}))
		if misread {
			exchange, symptom = trial.Transcript, shown
		}
		return misread
	}
	s = shrink.Minimise(s, time.Now().Add(2*t.Timing().Reply), shows)
	if plainer := s.withDataLast(); shows(plainer) {
		s = plainer
	}
	reads := s.reads()
	lines := linesOf(strings.Join(reads, ""))
	var law string
	var conditions []string
	for _, f := range featuresLeft(lines) {
		conditions = append(conditions, strings.TrimPrefix(f.when, "when "))
		switch field := fieldOf(symptom); {
		case f.law() == clientLaw("038"):
			// A limit is legal, so what is broken is the law of the field that was changed.
			law = cmp.Or(law, clientLaw(map[string]string{"data": "011", "event": "014", "id": "022"}[field]))
		case f.field == "" || f.field == field:
			law = cmp.Or(law, f.law())
		}
	}
	if len(reads) > 1 {
		conditions, law = append(conditions, cutAt(reads[0], reads[1])), clientLaw("004")
	}
	if conditions != nil {
		symptom.Cause = "when " + strings.Join(conditions, " and ")
		symptom = eventdiff.When(symptom, symptom.Cause)
	}
	if len(reads) > 0 {
		first, _, _ := strings.Cut(reads[0], "\n")
		symptom.Evidence = evidence(first)
	}
	return conformance.Explanation{Symptom: symptom, Law: law, Exchange: exchange}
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
