package result

import "slices"

// AboutFeatures reports whether the result is that of a compatibility run.
func (r *Result) AboutFeatures() bool {
	return slices.ContainsFunc(r.Cases, func(c CaseResult) bool { return c.Feature != nil })
}

// A Feature is what a case of a compatibility run asks about: one way of writing a feature, or one limit.
type Feature struct {
	ID    string `json:"id"` // the same for all its spellings
	Title string `json:"title"`
	// Spelling is how this case asks for the feature; empty if there is only one way.
	Spelling string `json:"spelling,omitempty"`
	Source   string `json:"source,omitempty"` // the page that defines the spelling
	// Uses are the entries of a [Usage] that together show that an application relies on this spelling.
	Uses []string `json:"uses,omitempty"`
	// Laws are those whose defects concern a user of the feature.
	Laws []string `json:"laws,omitempty"`
	// Unit is what a limit counts, in the plural; empty for a feature. The ID of a limit is its key in [Usage.Largest].
	Unit string `json:"unit,omitempty"`
	// Recording is the file of an application's conversation, if the case plays one. It then asks about no feature.
	Recording string `json:"recording,omitempty"`
	// Harms says which outcomes harm messages, by the names that they have in [Support.Detail].
	Harms map[string]Harm `json:"harms,omitempty"`
	// Fate says that the case asks what becomes of a message, which is nothing that a broker has or lacks.
	Fate bool `json:"fate,omitempty"`
	// Explains is the ID of a limit, if the case finds out what happens beyond it.
	Explains string `json:"explains,omitempty"`
	// Place orders the cases of a run, which are recorded as they finish.
	Place int `json:"place"`
}

// A Harm is what a broker does to messages that their sender would not expect.
type Harm string

// The harms, worst first.
const (
	HarmLoses Harm = "loses"
	// HarmRemoves says that a message has left its queue without an ACK. It may be in a place where Assay has not looked.
	HarmRemoves    Harm = "removes"
	HarmDuplicates Harm = "duplicates"
	HarmReorders   Harm = "reorders"
)

// Values of [Feature.Unit].
const (
	UnitBytes    = "bytes"
	UnitMessages = "messages"
)

// A Support is what a target does about a [Feature].
type Support struct {
	Status SupportStatus `json:"status"`
	// Partial says that the feature works, and not as most applications expect. Detail says how.
	Partial bool `json:"partial,omitempty"`
	// Played is the answer about a [Feature.Recording].
	Played *Played `json:"played,omitempty"`
	// Spelling replaces that of the feature, if it depends on the target's profile.
	Spelling string `json:"spelling,omitempty"`
	// Detail says what has happened, in the same words whenever the same has.
	Detail string `json:"detail,omitempty"`
	// Harm is set by a case that has no [Feature.Harms], since it is no scenario.
	Harm Harm `json:"harm,omitempty"`
	// Added are the names of the headers that the target has added to a dead letter.
	Added []string `json:"added,omitempty"`
	// Answer is the target's own text of a refusal.
	Answer string `json:"answer,omitempty"`
	// Control says what has happened without the feature.
	Control string `json:"control,omitempty"`
	Limit   *Limit `json:"limit,omitempty"`
	// Growth is how many bytes the resident memory of a client's process has grown while it showed no limit; nil: unknown.
	Growth *int64 `json:"growth,omitempty"`
}

// A SupportStatus classifies a [Support].
type SupportStatus string

// The statuses. A case that has none was not tested, or is undecided; its verdict and reason say which.
const (
	SupportWorks    SupportStatus = "works"
	SupportIgnored  SupportStatus = "ignored" // the same happens as without the feature, and the target does not object
	SupportRefused  SupportStatus = "refused"
	SupportOther    SupportStatus = "other"    // the target does something else
	SupportMeasured SupportStatus = "measured" // of a limit
	SupportObserved SupportStatus = "observed" // of a [Feature.Fate]; the detail is the whole answer
)

// A Limit is the outcome of a search.
type Limit struct {
	// Works is the largest number that has worked.
	Works int `json:"works"`
	// Fails is the least that has not: Works+1, or more if the search ran out of time. It is 0 if Works is the ceiling of the search.
	Fails  int    `json:"fails,omitempty"`
	Beyond Beyond `json:"beyond,omitempty"` // what happens at Fails
	// Rough says that the numbers depend on buffers or on time, and so differ from run to run.
	Rough bool `json:"rough,omitempty"`
}

// Beyond is what a target does with more than its limit.
type Beyond string

// The reactions.
const (
	BeyondError   Beyond = "error"
	BeyondClose   Beyond = "close"
	BeyondRefusal Beyond = "refusal" // a client fails the call or reports an error, and its session goes on
	BeyondExit    Beyond = "exit"    // a client's process ends
	BeyondWaiting Beyond = "waiting"
	BeyondLoss    Beyond = "loss"    // without a word
	BeyondChange  Beyond = "change"  // it arrives, but not as it was sent
	BeyondRemoval Beyond = "removal" // on purpose, as of a message that was delivered too often
)

// A Usage is what the clients of a watch have relied on. It has names and sizes, and no values.
type Usage struct {
	// Uses has entries such as "SUBSCRIBE selector"; see [Feature.Uses].
	Uses []string `json:"uses"`
	// AnyOf has groups of such entries, of which a client needs only one, such as the versions that it offers.
	AnyOf [][]string `json:"any_of,omitempty"`
	// Largest has the largest sizes and counts, by the ID of their limit.
	Largest map[string]int `json:"largest,omitempty"`
	// Omitted says that Uses lacks header names, since there were too many.
	Omitted bool `json:"omitted,omitempty"`
}
