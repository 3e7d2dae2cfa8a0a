package conformance

import (
	"encoding/json"
	"time"
)

// SchemaVersion is the version of the result format described by spec/result.schema.json.
const SchemaVersion = 1

// A Header is the first line of a result file: what was judged, by what, and with which settings.
type Header struct {
	Type        string      `json:"type"` // "header"
	Schema      int         `json:"schema"`
	Assay       string      `json:"assay"`           // version of this program
	Suite       string      `json:"protocol"`        // its name: "stomp-client"
	Title       string      `json:"title,omitempty"` // the suite's
	Target      string      `json:"target"`          // as given: "ref", "tcp://127.0.0.1:61613"
	Name        string      `json:"name"`            // the profile's title, or the target
	Kind        string      `json:"kind"`            // "in-process", "scripted-peer" or "real" (STOMP-INTEROP-002)
	Profile     string      `json:"profile,omitempty"`
	Software    string      `json:"software,omitempty"`  // what the target says it is, when it does
	Versions    []string    `json:"versions,omitempty"`  // protocol versions that the target negotiated
	Behaviour   []Note      `json:"behaviour,omitempty"` // what the probe saw where the specification leaves a choice
	Started     time.Time   `json:"started"`
	Seed        uint64      `json:"seed"`
	Nonce       string      `json:"nonce"` // makes destination names unique to the run
	Timing      Timing      `json:"timing"`
	Calibration Calibration `json:"calibration"`
	Selection   []string    `json:"selection,omitempty"` // --only, --version, --shard as given
	Command     string      `json:"command,omitempty"`   // makes this run again, where it was started
	Scope       string      `json:"scope"`               // the bounded claim (STOMP-INTEROP-003)
}

// A Calibration is the proof that the instrument worked: the law set it judged by, and how the
// reference did under the very same binary.
type Calibration struct {
	Laws      string `json:"laws"`      // hash of the law set
	Binary    string `json:"binary"`    // SHA-256 of the executable, empty if unreadable
	Platform  string `json:"platform"`  // goos/goarch and Go version
	Reference string `json:"reference"` // "green", "red", "notrun" or "self" (the target is the reference)
	Cases     int    `json:"cases,omitempty"`
	At        string `json:"at,omitempty"` // RFC 3339 time of the reference run
}

// A CaseResult is one line for one case.
type CaseResult struct {
	Type     string    `json:"type"` // "case"
	ID       string    `json:"id"`
	Title    string    `json:"title,omitempty"`
	Verdict  Verdict   `json:"verdict"`
	Laws     []string  `json:"laws"`
	Version  string    `json:"version,omitempty"` // protocol version of the session
	Reason   string    `json:"reason,omitempty"`  // why this verdict, for every verdict but pass
	Findings []Finding `json:"findings,omitempty"`
	Notes    []Note    `json:"notes,omitempty"`
	// Timing is "steady" when a suspect verdict was judged again and held, "sensitive" when it moved. A pass with it failed
	// once, for want of time, and then held three times.
	Timing     string   `json:"timing,omitempty"`
	Attempts   int      `json:"attempts,omitempty"`
	Millis     float64  `json:"ms"`
	WindowMS   int64    `json:"window_ms,omitempty"` // observation window behind every "nothing arrived"
	Replay     string   `json:"replay,omitempty"`    // file name, relative to the result file
	Command    string   `json:"command,omitempty"`   // runs this case alone again
	Transcript []Record `json:"transcript,omitempty"`
	// Minimal has, by the headline of a finding, the shortest exchange that was found to show it.
	Minimal map[string][]Record `json:"minimal,omitempty"`

	Timeline []Sample `json:"timeline,omitempty"` // of a load test

	drew    bool
	played  any             // by a generator, for the replay of a crash
	suspect bool            // of a crash, and so worth a replay
	steps   json.RawMessage // for the replay of a property

	explain  func(*T, Finding) Explanation
	instance Instance // to explain it as
}

// A Finding is one expectation that did not hold, or one choice that was observed.
type Finding struct {
	Law      string  `json:"law"`
	Level    string  `json:"level"`
	Verdict  Verdict `json:"verdict"`
	Step     int     `json:"step"`   // number of the check inside the case, from 1
	Reason   string  `json:"reason"` // what should hold, and why
	Expected string  `json:"expected,omitempty"`
	Seen     string  `json:"seen,omitempty"`
	Timed    bool    `json:"timed,omitempty"` // the finding rests on a deadline
	// Checked is the law that the check was about, where an experiment showed that Law is the one that is broken.
	Checked string `json:"checked_law,omitempty"`
	Symptom
}

// A Note is something observed that no verdict rests on: the answer to an ambiguity, a figure.
type Note struct {
	Key   string `json:"key"`
	Value string `json:"value"`
}

// A Record is one entry of a wire transcript.
type Record struct {
	Millis float64 `json:"ms"`   // since the start of the case
	Conn   string  `json:"conn"` // name of the connection inside the case
	Dir    string  `json:"dir"`  // ">" to the target, "<" from it, "-" an event of the connection
	Text   string  `json:"text"` // octets, escaped: \n \r \0 \\ and \xNN
	Octets int     `json:"octets,omitempty"`
	Cut    bool    `json:"cut,omitempty"` // text holds only the beginning of the octets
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
	Unspoken []string       `json:"unspoken,omitempty"` // versions that were asked for and that the target does not negotiate
	Remains  string         `json:"remains,omitempty"`  // what the run may have left on the target, and how to remove it
}

// A Result is one whole result file.
type Result struct {
	Header Header
	Cases  []CaseResult
	Footer Footer
	// Dir is the folder of the result file, as it was named: replays are named relative to it. Empty: there is no
	// file, or nobody knows where.
	Dir string
}
