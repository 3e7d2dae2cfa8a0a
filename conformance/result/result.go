// Package result is the format of results: verdicts, findings and transcripts, and the file that holds them (spec/result.schema.json).
//
// This package is for programs that read or write result files.
package result

import (
	"regexp"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/runner/casestate"
)

// SchemaVersion is the version of the result format described by spec/result.schema.json.
const SchemaVersion = 1

// A Header is the first line of a result file. It describes the target, the suite and the settings.
type Header struct {
	Type        string         `json:"type"` // "header"
	Schema      int            `json:"schema"`
	Assay       string         `json:"assay"`           // version of this program
	Suite       string         `json:"protocol"`        // the suite's name: "stomp-client"
	Title       string         `json:"title,omitempty"` // the suite's title
	Target      string         `json:"target"`          // as given: "ref", "tcp://127.0.0.1:61613"
	Name        string         `json:"name"`            // the profile's title, or the target
	Kind        string         `json:"kind"`            // "in-process", "scripted-peer" or "real" (STOMP-INTEROP-002)
	Profile     string         `json:"profile,omitempty"`
	Software    string         `json:"software,omitempty"`  // the name and version that the target reports, if any
	Versions    []string       `json:"versions,omitempty"`  // protocol versions that the target negotiated
	Behaviour   []Note         `json:"behaviour,omitempty"` // the target's choices where the specification leaves one
	Started     time.Time      `json:"started"`
	Seed        uint64         `json:"seed"`
	Nonce       string         `json:"nonce"` // makes destination names unique to the run
	Timing      profile.Timing `json:"timing"`
	Calibration Calibration    `json:"calibration"`
	Selection   []string       `json:"selection,omitempty"` // --only, --version, --shard as given
	Command     string         `json:"command,omitempty"`   // repeats this run from the same working directory
	Watched     bool           `json:"watched,omitempty"`   // the cases are laws that other people's traffic was held to; see conformance.Watch
	Scope       string         `json:"scope"`               // the limits of the result (STOMP-INTEROP-003)
	// SetupFile is the run's baseline, or else its profile, as a path from the root of the Git repository that holds it.
	SetupFile string `json:"setup_file,omitempty"`
	// Laws are those that the suite has brought, so that a program which does not know the suite can report on them.
	Laws []LawText `json:"laws,omitempty"`
	// Usage is what the clients of a watch have relied on.
	Usage *Usage `json:"usage,omitempty"`
}

// A Calibration records the self-test: the law set that was used, and the reference's outcome under the same binary.
type Calibration struct {
	Laws      string `json:"laws"`      // hash of the law set
	Binary    string `json:"binary"`    // SHA-256 of the executable, empty if unreadable
	Platform  string `json:"platform"`  // goos/goarch and Go version
	Reference string `json:"reference"` // "green", "red", "notrun" or "self" (the target is the reference)
	Cases     int    `json:"cases,omitempty"`
	At        string `json:"at,omitempty"` // RFC 3339 time of the reference run
}

// A CaseResult is the result of one case, and one line of a result file.
type CaseResult struct {
	Type    string   `json:"type"` // "case"
	ID      string   `json:"id"`
	Title   string   `json:"title,omitempty"`
	Verdict Verdict  `json:"verdict"`
	Laws    []string `json:"laws"`
	Version string   `json:"version,omitempty"` // protocol version of the session
	Reason  string   `json:"reason,omitempty"`  // why this verdict, for every verdict but pass
	// BlockedBy is what a blocked case lacks: the id of the case that tests it, without a version, or a word. See [CaseResult.Blocker].
	BlockedBy string `json:"blocked_by,omitempty"`
	// Absent is the option that an unsupported case needs, if the probe has found the target without it.
	Absent string `json:"absent,omitempty"`
	// Applies says that an unsupported case would apply to the target, and that Assay could not test it. It counts as undecided in the
	// share of a report.
	Applies bool `json:"applies,omitempty"`
	// NoOccasion says that an unsupported case needs a state which the target was not in. A baseline ignores such a result.
	NoOccasion bool      `json:"no_occasion,omitempty"`
	Findings   []Finding `json:"findings,omitempty"`
	Notes      []Note    `json:"notes,omitempty"`
	// Timing is set if a verdict depended on a deadline and the case was repeated: "steady" if the verdict held, "sensitive" if it
	// changed. A "sensitive" pass missed a deadline once and then passed three times.
	Timing string `json:"timing,omitempty"`
	// OutOfTime says that the case is inconclusive because Assay ran out of time, which says nothing about the target.
	OutOfTime bool `json:"out_of_time,omitempty"`
	// Unconfirmed is the verdict that the case had once, if no repeat has shown it again or the run ended first.
	Unconfirmed Verdict  `json:"unconfirmed,omitempty"`
	Attempts    int      `json:"attempts,omitempty"`
	Millis      float64  `json:"ms"`
	WindowMS    int64    `json:"window_ms,omitempty"` // longest wait used to establish that nothing arrived
	Replay      string   `json:"replay,omitempty"`    // file name, relative to the result file
	Command     string   `json:"command,omitempty"`   // command that repeats only this case
	Transcript  []Record `json:"transcript,omitempty"`
	// Minimal maps the headline of a finding to the shortest exchange found that reproduces it.
	Minimal map[string][]Record `json:"minimal,omitempty"`
	// Repros maps the headline of a finding to the program that shows it. Of the cases with one headline, one has it.
	Repros map[string]*repro.Repro `json:"repros,omitempty"`

	Timeline []Sample `json:"timeline,omitempty"` // intervals of a load test
	Sweeps   []Sweep  `json:"sweeps,omitempty"`
	// Output has the last lines that a process printed which failed during the case: the target, a testee or an adapter.
	Output []string `json:"output,omitempty"`
	// Feature is set in a compatibility run, and Support is then the answer, if the case has one. In other runs Support is what the case
	// has measured, such as the size of a replay buffer.
	Feature *Feature `json:"feature,omitempty"`
	Support *Support `json:"support,omitempty"`

	state `json:"-"`
}

// ProcessGroup is in the id of a result that reports a death for which no case is blamed, behind the name of the suite.
const ProcessGroup = "/process/"

var notInID = regexp.MustCompile(`[^a-z0-9]+`)

// ProcessID returns the id of such a result, for the name of the death.
func ProcessID(suite, name string) string {
	return suite + ProcessGroup + strings.Trim(notInID.ReplaceAllString(strings.ToLower(name), "-"), "-")
}

// Crash returns the [Symptom.Crash] by which the case has failed; empty if there is none.
func (c CaseResult) Crash() string {
	for _, f := range c.Findings {
		if f.Crash != "" && c.Verdict == Fail {
			return f.Crash
		}
	}
	return ""
}

// state is embedded by this name so that the field is unexported, while the parts of the runner can reach what it holds.
type state = casestate.State

// A Finding is one expectation that did not hold, or one choice that was observed.
type Finding struct {
	Law      string  `json:"law"`
	Level    string  `json:"level"`
	Verdict  Verdict `json:"verdict"`
	Step     int     `json:"step"`   // number of the check inside the case, from 1
	Reason   string  `json:"reason"` // what should hold, and why
	Expected string  `json:"expected,omitempty"`
	Seen     string  `json:"seen,omitempty"`
	Timed    bool    `json:"timed,omitempty"` // the finding depends on a deadline
	// Monitored says that a monitor found it; see [Break].
	Monitored bool `json:"monitored,omitempty"`
	// Checked is the law that the check originally cited, if an explanation attributed the finding to Law instead.
	Checked string `json:"checked_law,omitempty"`
	// Check identifies the check among those of its law in this case, whatever its wording and place; see [Break.ID].
	Check string `json:"check,omitempty"`
	// Doubt says what a blame for a crash is worth that no restart has confirmed. Seen ends with it too.
	Doubt string `json:"doubt,omitempty"`
	Symptom
}

// A Note is an observation that does not affect the verdict, such as a measurement or how the target resolves an ambiguity.
type Note struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// NoteNotSetUp is the key of the note on a case that ran, and is unsupported because of the run's settings and not of its target.
const NoteNotSetUp = "not set up"

// NoteUnexplained is the key of a note on something that the target has sent, and that no check could call right or wrong. Every report
// shows it.
const NoteUnexplained = "unexplained"

// A Record is one entry of a wire transcript.
type Record struct {
	Millis float64 `json:"ms"`   // since the start of the case
	Conn   string  `json:"conn"` // name of the connection inside the case
	Dir    string  `json:"dir"`  // ">" to the target, "<" from it, "-" an event of the connection
	Text   string  `json:"text"` // the bytes, escaped: \n \r \t \0 \\ and \xNN
	Octets int     `json:"octets,omitempty"`
	Cut    bool    `json:"cut,omitempty"` // Text is truncated
}

// A Footer is the last line of a result file. A file without one is not a valid result.
type Footer struct {
	Type     string         `json:"type"` // "footer"
	Finished time.Time      `json:"finished"`
	Millis   float64        `json:"ms"`
	Counts   Counts         `json:"counts"`
	Total    int            `json:"total"`
	Exit     int            `json:"exit"`
	Baseline *BaselineDelta `json:"baseline,omitempty"`
	Stopped  string         `json:"stopped,omitempty"`  // why the run ended early, when it did
	Unspoken []string       `json:"unspoken,omitempty"` // requested versions that the target does not negotiate
	Remains  string         `json:"remains,omitempty"`  // what the run may have left on the target, and how to remove it
	// Output has the last lines that the process printed whose failure ended the run.
	Output []string `json:"output,omitempty"`
	// Unfinished counts the selected cases that are notrun because the run ended early.
	Unfinished int `json:"unfinished,omitempty"`
	// Silent is what the probe says of why no message or event of the target was seen.
	Silent string `json:"silent,omitempty"`
	// Wear says after how many connections the target stops answering, if the run has gone on by restarting it and no result reports that.
	Wear string `json:"wear,omitempty"`
	// Caveat is what the probe says that the run could not test, whatever its verdicts.
	Caveat string `json:"caveat,omitempty"`
	// Unread counts the connections of a watch that were not judged, whole or in part, among all its Connections.
	Unread      int `json:"unread,omitempty"`
	Connections int `json:"connections,omitempty"`
	// Search is set if the run was a campaign.
	Search *Search `json:"search,omitempty"`
}

// A Result is one whole result file.
type Result struct {
	Header Header
	Cases  []CaseResult
	Footer Footer
	// Dir is the folder of the result file, as the caller gave it. Replay names are relative to it. It is empty if there is no file or
	// its location is unknown.
	Dir string
}

// A Break describes an expectation that did not hold.
type Break struct {
	Law string // the law that is broken
	// ID identifies the check in baselines, among those of its law in this case. Empty: the kind and subject of Symptom do.
	ID       string
	Reason   string // what should hold, and why
	Expected string
	Seen     string
	Timed    bool // the finding depends on a deadline
	Symptom  Symptom
	// Recorded says that the finding rests only on what was seen before the case's context ended. Any other is dropped after that.
	Recorded bool
	// Monitored says that a monitor found it, which sees every case. A baseline then knows it by its defect; see package baseline.
	Monitored bool
}

// A BaselineDelta describes how a run differs from its baseline. An entry in New, Changed, Fixed or Expired fails the run.
type BaselineDelta struct {
	New     []string `json:"new,omitempty"`     // deviates and is not listed
	Changed []string `json:"changed,omitempty"` // deviates differently from its entry, has measured less, or is now unsupported
	Fixed   []string `json:"fixed,omitempty"`   // listed, and no longer deviates: the entry is stale
	Expired []string `json:"expired,omitempty"` // listed, and the entry has expired
	Known   int      `json:"known"`             // number of deviations that match the baseline
	// Excused lists the known deviations, sorted by case, with their reasons from the baseline.
	Excused []Excuse `json:"excused,omitempty"`
	// Listed has what the baseline says of the changed cases that it has an entry for: the verdict, and the reason in brackets.
	Listed []Excuse `json:"listed,omitempty"`
	// Unjudged counts the cases that were left out of the comparison because the run ended early. It does not affect the exit status,
	// since such a run already fails.
	Unjudged int `json:"unjudged,omitempty"`
	// OutOfTime lists the cases that were left out of the comparison because Assay ran out of time. They make the run inconclusive.
	OutOfTime []string `json:"out_of_time,omitempty"`
}

// An Excuse is a known deviation that occurred again in a run.
type Excuse struct {
	Case   string `json:"case"`
	Reason string `json:"reason"`
	Link   string `json:"link,omitempty"`
	// OtherTrigger is the headline of a campaign's finding that no experiment has told from a listed defect, although it differs.
	OtherTrigger string `json:"other_trigger,omitempty"`
	// Limit is the number that the baseline lists, if the case has measured less.
	Limit int `json:"limit,omitempty"`
}

// Exit returns the exit status of a run that was compared with a baseline.
func (d *BaselineDelta) Exit() int {
	switch {
	case len(d.New)+len(d.Changed) > 0:
		return ExitBroken
	case len(d.OutOfTime) > 0:
		return ExitInconclusive
	case len(d.Fixed)+len(d.Expired) > 0:
		return ExitBaseline
	default:
		return ExitHeld
	}
}
