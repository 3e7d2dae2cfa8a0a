package conformance

import (
	"io"
	"strings"

	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/internal/connection/watch"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/process/target"
	"github.com/assay/assay/conformance/internal/runner/coverage"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/internal/text/redact"
	"github.com/assay/assay/conformance/result"
)

// The names in this file let a suite, and a program that runs one, import only this package. Their own packages document them.

// The types of package [result].
type (
	Writer        = result.Writer
	LawText       = result.LawText
	Header        = result.Header
	Calibration   = result.Calibration
	CaseResult    = result.CaseResult
	Finding       = result.Finding
	Note          = result.Note
	Record        = result.Record
	Footer        = result.Footer
	Result        = result.Result
	Break         = result.Break
	BaselineDelta = result.BaselineDelta
	Excuse        = result.Excuse
	Search        = result.Search
	Sample        = result.Sample
	Sweep         = result.Sweep
	SweepPoint    = result.SweepPoint
	Symptom       = result.Symptom
	SymptomKind   = result.SymptomKind
	Consequence   = result.Consequence
	Verdict       = result.Verdict
	Counts        = result.Counts
)

// The constants of package [result].
const (
	SchemaVersion       = result.SchemaVersion
	SweepClean          = result.SweepClean
	SweepAllowed        = result.SweepAllowed
	SweepUndecided      = result.SweepUndecided
	SweepSkipped        = result.SweepSkipped
	SymptomMissing      = result.SymptomMissing
	SymptomDuplicate    = result.SymptomDuplicate
	SymptomUnexpected   = result.SymptomUnexpected
	SymptomChanged      = result.SymptomChanged
	SymptomReordered    = result.SymptomReordered
	SymptomDelayed      = result.SymptomDelayed
	SymptomTrimmed      = result.SymptomTrimmed
	SymptomTruncated    = result.SymptomTruncated
	SymptomCutAtNUL     = result.SymptomCutAtNUL
	SymptomEscapedTwice = result.SymptomEscapedTwice
	SymptomNotEscaped   = result.SymptomNotEscaped
	SymptomRecoded      = result.SymptomRecoded
	SymptomWrongLength  = result.SymptomWrongLength
	SymptomMalformed    = result.SymptomMalformed
	SymptomRefused      = result.SymptomRefused
	SymptomAccepted     = result.SymptomAccepted
	SymptomCloses       = result.SymptomCloses
	SymptomStaysOpen    = result.SymptomStaysOpen
	SymptomCrash        = result.SymptomCrash
	Crashes             = result.Crashes
	LosesData           = result.LosesData
	RefusesValid        = result.RefusesValid
	Misbehaves          = result.Misbehaves
	ToleratesInvalid    = result.ToleratesInvalid
	Fail                = result.Fail
	Lax                 = result.Lax
	Inconclusive        = result.Inconclusive
	Blocked             = result.Blocked
	Unsupported         = result.Unsupported
	Info                = result.Info
	Pass                = result.Pass
	NotRun              = result.NotRun
	ExitHeld            = result.ExitHeld
	ExitBroken          = result.ExitBroken
	ExitInconclusive    = result.ExitInconclusive
	ExitBaseline        = result.ExitBaseline
	ExitUsage           = result.ExitUsage
)

// ErrTruncated is [result.ErrTruncated].
var ErrTruncated = result.ErrTruncated

// Escape is [result.Escape].
func Escape(p []byte) string { return result.Escape(p) }

// EscapeMax is [result.EscapeMax].
func EscapeMax(p []byte, limit int) string { return result.EscapeMax(p, limit) }

// NewWriter is [result.NewWriter].
func NewWriter(w io.Writer) *Writer { return result.NewWriter(w) }

// ReadResultFile is [result.ReadResultFile].
func ReadResultFile(name string) (*Result, error) { return result.ReadResultFile(name) }

// ReadResultFiles is [result.ReadResultFiles].
func ReadResultFiles(names ...string) ([]*Result, error) { return result.ReadResultFiles(names...) }

// ReadResult is [result.ReadResult].
func ReadResult(r io.Reader) (*Result, error) { return result.ReadResult(r) }

// Verdicts is [result.Verdicts].
func Verdicts() []Verdict { return result.Verdicts() }

// ParseVerdict is [result.ParseVerdict].
func ParseVerdict(name string) (Verdict, error) { return result.ParseVerdict(name) }

// The types of package [baseline].
type (
	Baseline      = baseline.Baseline
	BaselineEntry = baseline.BaselineEntry
)

// LoadBaseline is [baseline.LoadBaseline].
func LoadBaseline(file string) (*Baseline, error) { return baseline.LoadBaseline(file) }

// ParseBaseline is [baseline.ParseBaseline].
func ParseBaseline(data []byte) (*Baseline, error) { return baseline.ParseBaseline(data) }

// A Profile describes a target.
//
// Its definition:
//
//	type Profile struct {
//		Name  string `yaml:"name"`
//		Title string `yaml:"title"`
//		// Versions are the protocol versions to test; nil: all that the target negotiates.
//		Versions []string `yaml:"versions"`
//		// Unsupported maps each option that the target does not support to the reason.
//		Unsupported map[string]string `yaml:"unsupported"`
//		Deadlines   ProfileDeadlines  `yaml:"deadlines"`
//		// Baseline is a file of known deviations, relative to the profile. It is applied whenever the command line names no other.
//		Baseline  string           `yaml:"baseline"`
//		TLS       ProfileTLS       `yaml:"tls"`
//		WebSocket ProfileWebSocket `yaml:"websocket"`
//		Leak      Leak             `yaml:"leak"`
//		// Sections hold protocol-specific settings, at most one of each type. In a file, their keys are at the top level.
//		Sections []Section `yaml:"-"`
//		// Secrets are masked in all results, as are the secrets of the sections. Values read from the environment are added here.
//		Secrets []string `yaml:"-"`
//		// File is the file that the profile was read from, if any.
//		File string `yaml:"-"`
//	}
type Profile = profile.Profile

// ProfileDeadlines are the deadlines of a [Profile].
//
// Its definition:
//
//	type ProfileDeadlines struct {
//		Reply     Duration `yaml:"reply"`
//		Close     Duration `yaml:"close"`
//		Quiet     Duration `yaml:"quiet"`
//		HeartBeat Duration `yaml:"heartbeat"`
//		Case      Duration `yaml:"case"`
//	}
type ProfileDeadlines = profile.ProfileDeadlines

// ProfileTLS are the TLS settings of a [Profile].
//
// Its definition:
//
//	type ProfileTLS struct {
//		CA         string `yaml:"ca"`          // PEM file of the authorities to trust, relative to the profile; default: the system's
//		ServerName string `yaml:"server-name"` // name to verify and to send as SNI; default: the address's host
//		Cert       string `yaml:"cert"`        // PEM file of a client certificate, relative to the profile
//		Key        string `yaml:"key"`         // PEM file of its private key; default: Cert holds both
//	}
type ProfileTLS = profile.ProfileTLS

// ProfileWebSocket are the WebSocket settings of a [Profile].
//
// Its definition:
//
//	type ProfileWebSocket struct {
//		Header       map[string]string `yaml:"header"`
//		Origin       string            `yaml:"origin"`
//		Subprotocols []string          `yaml:"subprotocols"` // nil: the suite's; empty: none
//	}
type ProfileWebSocket = profile.ProfileWebSocket

// ProfileLeak says what the group leak reads of the server of a [Profile].
//
// Its definition:
//
//	type ProfileLeak struct {
//		// Metrics is the URL of a Prometheus page or a JSON document.
//		Metrics string `yaml:"metrics"`
//		// Gauges are names on that page, or descriptors, threads or memory. A leak in one of them is a fail.
//		Gauges []string `yaml:"gauges"`
//		// Release is how long the server may keep what a client has left behind; 0: 65 s. Setting it makes every leak a fail.
//		Release Duration `yaml:"release"`
//		// Command is a shell command that prints a gauge. No file sets it, since a profile may be somebody else's.
//		Command string `yaml:"-"`
//	}
type ProfileLeak = profile.Leak

// Further types of package [profile].
type (
	Section  = profile.Section
	Duration = profile.Duration
	Timing   = profile.Timing
)

// SectionOf is [profile.SectionOf].
func SectionOf[S Section](p Profile) S { return profile.SectionOf[S](p) }

// LoadProfile is [profile.LoadProfile].
func LoadProfile(file string, sections ...Section) (Profile, error) {
	return profile.LoadProfile(file, sections...)
}

// ParseProfile is [profile.ParseProfile].
func ParseProfile(data []byte, sections ...Section) (Profile, error) {
	return profile.ParseProfile(data, sections...)
}

// DefaultTiming is [profile.DefaultTiming].
func DefaultTiming() Timing { return profile.DefaultTiming() }

// The types of package [target].
type (
	Target = target.Target
)

// ParseTarget is [target.ParseTarget].
func ParseTarget(spec string) (Target, error) { return target.ParseTarget(spec) }

// ExecTarget is [target.ExecTarget].
func ExecTarget(argv []string) Target { return target.ExecTarget(argv) }

// The types of package [watch].
type (
	Side          = watch.Side
	MonitorConfig = watch.MonitorConfig
	Monitor       = watch.Monitor
	ConnMonitor   = watch.ConnMonitor
	Sighting      = watch.Sighting
	Ending        = watch.Ending
)

// The constants of package [watch].
const (
	ClientSide = watch.ClientSide
	ServerSide = watch.ServerSide
	Open       = watch.Open
	EOF        = watch.EOF
	Reset      = watch.Reset
	Broken     = watch.Broken
	Ours       = watch.Ours
)

// The types of package [coverage].
type (
	Evidence = coverage.Evidence
	Coverage = coverage.Coverage
)

// The constants of package [coverage].
const (
	ByCase    = coverage.ByCase
	ByMachine = coverage.ByMachine
	ByFuzz    = coverage.ByFuzz
	ByMonitor = coverage.ByMonitor
	ByMutant  = coverage.ByMutant
)

// Kinds is [coverage.Kinds].
func Kinds() []string { return coverage.Kinds() }

// NewCoverage is [coverage.NewCoverage].
func NewCoverage(evidence []Evidence) *Coverage { return coverage.NewCoverage(evidence) }

// A Transcript records what went over the wire in one case. It is safe for concurrent use.
type Transcript = transcript.Transcript

// A Repro is the evidence of a finding as a program: connections, what is written, and what is expected. It was played on the target
// before it was reported. Reports write it as a Python script. If there is no program, None says why.
//
// Its definition:
//
//	type Repro struct {
//		None string `json:"none,omitempty"`
//
//		// Delivery is the program of a finding of that suite, in place of all other fields.
//		Delivery *Delivery `json:"delivery,omitempty"`
//		// Feed is a session on an SSE server, in place of Steps and Expect.
//		Feed *Feed `json:"feed,omitempty"`
//
//		Protocol Protocol `json:"protocol,omitempty"`
//		// Scheme is that of the target on which the program was played.
//		Scheme string `json:"scheme,omitempty"`
//		// Upgrade has the further header lines of a WebSocket handshake.
//		Upgrade Text `json:"upgrade,omitempty"`
//		// Listen is where the program plays the upstream of a relay.
//		Listen string      `json:"listen,omitempty"`
//		Names  []Name      `json:"names,omitempty"`
//		Steps  []Step      `json:"steps,omitempty"`
//		Expect Expectation `json:"expect,omitzero"`
//
//		// Address is the path and query of the target, unmasked, for [Repro.Hiding].
//		Address string `json:"-"`
//		// CopyOf is the program from which [Repro.Hiding] has made this one. A run knows a program by it when it plays that again.
//		CopyOf *Repro `json:"-"`
//	}
type Repro = repro.Repro

// Quote quotes a word for a POSIX shell, if necessary.
func Quote(word string) string { return shell.Quote(word) }

// WithVariables returns a masked command line with a shell variable for each word that has a hidden part, and the names of those.
func WithVariables(command string) (pasted string, variables []string) {
	return shell.WithVariables(command)
}

// Redacting returns a writer that masks the secrets of this process's runs and environment. Write whole lines to it.
func Redacting(w io.Writer) io.Writer { return redact.Writer(w) }

// Redact masks the credentials in a text that may quote an address or a command line. Results are masked already.
func Redact(text string) string {
	if command, isTarget := strings.CutPrefix(text, "exec:"); isTarget {
		return "exec:" + mask.Command(command)
	}
	return mask.Found(text)
}
