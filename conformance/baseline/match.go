package baseline

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// A key alone does not make two findings one bug. Each condition of a finding stands for a control that has passed without it. So a
// finding that needs what a listed defect needs goes away with that defect's trigger, and one that needs something else shows without it.

// A Match says how well a baseline knows a finding of a campaign.
type Match int

// The degrees of a match.
const (
	Unlisted    Match = iota
	SameSymptom       // no experiment tells it from a listed defect, although its symptom or its conditions differ
	SameDefect        // one has its headline or its cause, or explains it
)

func (d Defect) match(s sighting) Match {
	sameKey := d.Key != "" && d.Key == s.Key
	switch {
	case s.Verdict == result.Fail && d.Verdict != result.Fail:
		return Unlisted
	case s.crash && d.listsCrash(s.Key), s.untraced && d.isUnkeyedDeath():
		return SameDefect
	case d.Cause != "" && d.Cause == s.Cause && d.Key != "" && !sameKey:
		return SameSymptom // two bugs may need the same input
	case d.isOfOtherFrame(s):
		return Unlisted
	case d.Headline == s.Headline || d.name() == s.name() || slices.Contains(s.explainedBy, d.name()):
		return SameDefect
	case d.check != "" && d.check == s.check && !s.conditional && !s.Intermittent:
		return SameDefect // whatever reason its owner has typed
	case sameKey && (s.narrows(d) || s.Intermittent && (d.Intermittent || d.needs() != nil)):
		return SameSymptom
	case !sameKey && slices.ContainsFunc(s.explainedBy, d.isCaseOf):
		return SameSymptom
	}
	return Unlisted
}

// isCaseOf reports whether d is the defect with that headline, narrowed by conditions.
func (d Defect) isCaseOf(headline string) bool { return strings.HasPrefix(d.Cause, headline+" needs ") }

// needs returns the families of conditions that the cause of d lists.
func (d Defect) needs() []string {
	if _, families, has := strings.Cut(" "+d.Cause, " needs "); has {
		return strings.Split(families, ", ")
	}
	return nil
}

// narrows reports whether s needs all that d needs, and perhaps more.
func (s sighting) narrows(d Defect) bool {
	isLacking := func(family string) bool { return !slices.Contains(s.explainedBy, "needs "+family) }
	return strings.HasPrefix(s.Headline+" ", d.Headline+" ") || d.needs() != nil && !slices.ContainsFunc(d.needs(), isLacking)
}

// isOfOtherFrame reports whether all that d needs is one kind of frame, and s does not need that. Which frame a race hits is chance.
func (d Defect) isOfOtherFrame(s sighting) bool {
	return s.namesFrame && d.Key == s.Key && d.Cause == s.base && !s.narrows(d) && !(d.Intermittent && s.Intermittent)
}
