package result

import (
	"cmp"
	"strings"
)

// A Symptom describes the faulty behaviour that a check observed. Reports use it to title, sort and group findings:
//
//   - Findings with the same Cause are one defect, as are those whose Headline differs only in When.
//   - A finding marked Always is grouped with every finding of the same Kind and Subject.
//   - A finding joins the defect that its ExplainedBy names, if the target has that defect.
//
// A finding without a symptom is shown under the title of its law.
type Symptom struct {
	Kind        SymptomKind `json:"symptom,omitempty"`
	Subject     string      `json:"subject,omitempty"` // the header, field or command that it concerns
	Consequence Consequence `json:"consequence,omitempty"`
	// Headline could be the title of a bug report: "Trims spaces from header values". It has no raw bytes, generated names or case names.
	Headline string `json:"headline,omitempty"`
	// Example shows values of Assay's own making: `"a\tb" arrives as "a b"`. Reports add it to the headline of a defect. It has no part
	// in grouping or in baselines, since another run may find other values.
	Example string `json:"example,omitempty"`
	// OnlyExample means that When says no more than Example, so that reports leave it out.
	OnlyExample bool `json:"only_example,omitempty"`
	// Cause groups findings that have different headlines but are known to come from one bug.
	Cause string `json:"cause,omitempty"`
	// When is the suffix of Headline that gives the condition, for a bug that shows in several ways: "in client mode". A defect lists the
	// conditions of its findings.
	When string `json:"when,omitempty"`
	// Conditional means that the symptom shows only under When, so that the headline would claim too much without it.
	Conditional bool `json:"conditional,omitempty"`
	// Unexplained means that the symptom needs something, and no experiment has told what. A race is like that.
	Unexplained bool `json:"unexplained,omitempty"`
	// ExplainedBy names more basic defects that would also cause this symptom, by their Cause or [Symptom.Base], one per line.
	ExplainedBy string `json:"explained_by,omitempty"`
	// Always means that even the simplest exchange shows the symptom.
	Always bool `json:"always,omitempty"`
	// InvalidInput means that only invalid input triggers the symptom, so a conforming peer never sees it.
	InvalidInput bool `json:"invalid_input,omitempty"`
	// Rare means that only valid input which real peers hardly ever send was seen to trigger it.
	Rare bool `json:"rare,omitempty"`
	// BrokenOff means that the connection ended before the answer did, and that what had come was right. The death of the target would
	// then give this symptom, whatever its kind.
	BrokenOff bool `json:"broken_off,omitempty"`
	// Effect says what users get, where the headline does not: "the second tool call arrives with empty arguments".
	Effect string `json:"effect,omitempty"`
	// Occurred says how often a watch has seen the symptom, and when and with which client first.
	Occurred string `json:"occurred,omitempty"`
	// Exception is what the library under test raised, or printed as it crashed.
	Exception string `json:"exception,omitempty"`
	// Crash identifies the death of a process whatever has triggered it, mostly by the type of its error and a frame: "KeyError in publish".
	Crash string `json:"crash,omitempty"`
	// Evidence is the start of the offending line, as [Escape] writes it. Reports mark the last line that starts with it.
	Evidence string `json:"evidence,omitempty"`
}

// Base returns the headline without its When.
func (s Symptom) Base() string { return strings.TrimSuffix(s.Headline, " "+s.When) }

// Key returns what identifies a defect before anything is known of its conditions, as in "missing:RECEIPT". It leaves out the part of a
// subject that follows "for", which is a condition. A death without Crash has no key, since one looks like another.
func (s Symptom) Key() string {
	if s.Crash != "" {
		return string(SymptomCrash) + ":" + s.Crash
	}
	if s.Kind == "" || s.Kind == SymptomCrash || s.Consequence == Crashes {
		return ""
	}
	subject, _, _ := strings.Cut(strings.Join(strings.Fields(s.Subject), "-"), "-for-")
	return strings.TrimSuffix(string(s.Kind)+":"+subject, ":")
}

// For returns s with When, and that suffix of the headline, replaced by when.
func (s Symptom) For(when string) Symptom {
	s.Headline, s.When, s.Conditional = strings.TrimSpace(s.Base()+" "+when), when, false
	return s
}

// If returns s for a condition that it was found to need: "the body is empty".
func (s Symptom) If(condition string) Symptom {
	s = s.For("when " + condition)
	s.Conditional = true
	return s
}

// After returns s with the given symptoms added to ExplainedBy.
func (s Symptom) After(basic ...Symptom) Symptom {
	for _, b := range basic {
		s.ExplainedBy = strings.Trim(s.ExplainedBy+"\n"+cmp.Or(b.Cause, b.Base()), "\n")
	}
	return s
}

// A SymptomKind classifies what a target did.
type SymptomKind string

// Kinds of symptom. With a Subject, the first four concern that header, field or frame; without one, a message or an event.
const (
	SymptomMissing      SymptomKind = "missing"
	SymptomDuplicate    SymptomKind = "duplicate"
	SymptomUnexpected   SymptomKind = "unexpected"
	SymptomChanged      SymptomKind = "changed" // in a way that no other kind describes
	SymptomReordered    SymptomKind = "reordered"
	SymptomDelayed      SymptomKind = "delayed"
	SymptomTrimmed      SymptomKind = "trimmed"
	SymptomTruncated    SymptomKind = "truncated"
	SymptomCutAtNUL     SymptomKind = "cut-at-nul"
	SymptomEscapedTwice SymptomKind = "escaped-twice"
	SymptomNotEscaped   SymptomKind = "not-escaped"
	SymptomRecoded      SymptomKind = "recoded" // character encoding, case or line ends
	SymptomWrongLength  SymptomKind = "wrong-length"
	SymptomMalformed    SymptomKind = "malformed"
	SymptomRefused      SymptomKind = "refused"  // valid input
	SymptomAccepted     SymptomKind = "accepted" // invalid input
	SymptomCloses       SymptomKind = "closes"
	SymptomStaysOpen    SymptomKind = "stays-open"
	SymptomCrash        SymptomKind = "crash"
)

// A Consequence is a defect's impact on the target's users.
type Consequence string

// Consequences, worst first.
const (
	Crashes          Consequence = "crash"
	LosesData        Consequence = "lost or corrupted data"
	RefusesValid     Consequence = "valid input refused"
	Misbehaves       Consequence = "wrong protocol behaviour"
	ToleratesInvalid Consequence = "invalid input tolerated"
)
