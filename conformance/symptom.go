package conformance

import (
	"cmp"
	"strings"
)

// A Symptom is what a check found the target doing. Reports take their headlines, their order and their grouping from it:
//
//   - Findings with the same Cause are one defect, and so are those with the same Headline but for its When.
//   - A finding marked Always takes in every finding of the same Kind and Subject.
//   - A finding joins the defect that its ExplainedBy names, if the target has that defect.
//
// A finding without a symptom is shown under the title of its law.
type Symptom struct {
	Kind        SymptomKind `json:"symptom,omitempty"`
	Subject     string      `json:"subject,omitempty"` // the header, field or command that it concerns
	Consequence Consequence `json:"consequence,omitempty"`
	// Headline could be the title of a bug report: "Trims spaces from header values". It has no raw bytes, generated names or case names.
	Headline string `json:"headline,omitempty"`
	// Cause joins findings whose headlines differ, where one fault is known to be behind them.
	Cause string `json:"cause,omitempty"`
	// When is the end of the Headline, where one fault may show in several ways: "in client mode". A defect lists those of its findings.
	When string `json:"when,omitempty"`
	// ExplainedBy names more basic faults that would show this symptom too: their Cause or [Symptom.Base], one a line.
	ExplainedBy string `json:"explained_by,omitempty"`
	// Always says that the plainest exchange shows the symptom.
	Always bool `json:"always,omitempty"`
	// InvalidInput says that a peer that follows the specification never meets it.
	InvalidInput bool `json:"invalid_input,omitempty"`
	// Evidence is the start of the offending line, as [Escape] writes it. Reports mark the last line that starts with it.
	Evidence string `json:"evidence,omitempty"`
}

// Base returns the headline without its When.
func (s Symptom) Base() string { return strings.TrimSuffix(s.Headline, " "+s.When) }

// For returns s with another When.
func (s Symptom) For(when string) Symptom {
	s.Headline, s.When = strings.TrimSpace(s.Base()+" "+when), when
	return s
}

// After returns s as something that each of the more basic faults would explain.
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

// A Consequence is what a defect does to the target's users.
type Consequence string

// Consequences, worst first.
const (
	Crashes          Consequence = "crash"
	LosesData        Consequence = "lost or corrupted data"
	RefusesValid     Consequence = "valid input refused"
	Misbehaves       Consequence = "wrong protocol behaviour"
	ToleratesInvalid Consequence = "invalid input tolerated"
)

// OnFailure says what it means if one of the following checks fails and names no symptom itself. The zero Symptom ends that.
func (t *T) OnFailure(s Symptom) {
	t.mu.Lock()
	defer t.mu.Unlock()
	t.onFailure = s
}
