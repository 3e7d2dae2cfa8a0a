package conformance

// A Symptom is what a check found the target doing. Reports take their headlines, their order and their grouping from it:
//
//   - Findings with the same Cause, or else the same Headline, are one defect.
//   - A finding marked Always takes in every finding of the same Kind and Subject.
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
	// Always says that the plainest exchange shows the symptom.
	Always bool `json:"always,omitempty"`
	// InvalidInput says that a peer that follows the specification never meets it.
	InvalidInput bool `json:"invalid_input,omitempty"`
	// Evidence is the start of the offending line, as [Escape] writes it. Reports mark the last line that starts with it.
	Evidence string `json:"evidence,omitempty"`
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
