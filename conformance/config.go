package conformance

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/process/child"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/process/launch"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/files/filelock"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/spec"
)

// A Config configures a run. Target is required and must be parsed, as by [ParseTarget]; the other fields may be zero.
type Config struct {
	Target    Target
	Profile   Profile
	Selection Selection
	Parallel  int    // cases at a time; 0: Suite.Parallel, else 4 for a client suite, else 8
	Seed      uint64 // seeds generated input; 0 means 1
	Nonce     string // makes destination names unique to the run; empty: random
	Out       string // folder for result.jsonl and replays; empty: nothing is written
	Kind      string // evidence kind; empty: in-process for the reference, real otherwise
	Program   string // version of this program, for the header
	Baseline  *Baseline
	Title     string // names the target in reports; empty: the title of Profile
	// Listen is the HOST:PORT on which a suite for clients or proxies listens; empty: DefaultListen. With a port other than 0, the
	// cases of a client suite run one at a time.
	Listen string
	// Adapter, if not nil, is an in-process target that answers the requests of spec/adapter.md. Target then only supplies its name.
	Adapter adapter.Adapter
	// Calibrate returns the outcome of the self-test; see [Calibrator]. It is called after the probe has passed. If it is nil, the header
	// names the law set and reports the reference as not run.
	Calibrate func(ctx context.Context, laws *spec.Catalogue) Calibration
	// Revive restarts a target that has stopped responding, and a live one once at the end, to try the scripts of its defects. If it is
	// nil, a target that stops ends the run.
	Revive func(ctx context.Context) error
	// Kill ends the target with SIGKILL, after which Revive starts it on the same data. Pause stops it with SIGSTOP until resume. Cases
	// that crash the target on purpose need all three.
	Kill  func()
	Pause func() (resume func(), err error)
	// Output, if not nil, returns the last lines that the target has printed. They are reported, masked, when it stops responding.
	Output func() string
	// Exits, if not nil, returns how the target's process has ended each time that it did so unasked, since the last call. An end by a
	// panic, an uncaught exception or a fatal signal is a defect even if it does not repeat.
	Exits func() []child.ExitError
	// Processes, if not nil, returns the ids of the target's processes, whose descriptors, threads and memory the group leak reads.
	Processes func() []int
	// InProcess says that the target may run in this process, so that the group leak reads its goroutines and its live heap.
	InProcess bool
	// Gauges, if not nil, reads those of a target that is neither in this process nor among Processes.
	Gauges gauge.Source
	// Settled are results that another process has found for the same target. They are recorded, and their cases are not played.
	Settled []CaseResult
	// Progress, if not nil, is called after every case. It must not block.
	Progress func(Progress)
	// Phase, if not nil, is called whenever a campaign enters one, with the search so far. It must not block.
	Phase func(Phase, Search)
	// Running, if not nil, is called with the ids of the cases that are running, oldest first, whenever those change. It must not block.
	Running func(ids []string)
	// Steps are the steps of a replay. A generator repeats them instead of generating new ones.
	Steps json.RawMessage
	// Command is the start of the command line that repeats this run. Results append the flags that select a case.
	Command string
	// Setup is any data besides the target that the caller needs to repeat this run, such as credentials. Replays store it encrypted; see
	// [Replay.OwnSetup].
	Setup []byte
	// For makes the run a campaign: the cases are run in rounds, each with new randomness, until this time has passed.
	For time.Duration
	// TimeLimit ends a run that is no campaign after this time. The basic cases are then played first, and those that it does not get to
	// are not run. 0: no limit.
	TimeLimit time.Duration
	// Corpus is a folder in which a campaign saves its findings and its position, so that it can resume; empty: none.
	Corpus string
	// Words are drawn by the generators of a campaign, beside their own; see [ReadDictionary].
	Words []string
	// Sessions is the number of sessions that each generator runs; 0: the generator's default.
	Sessions int
	// Keep is a file in Out that must not be deleted or overwritten: the replay that is being repeated.
	Keep string
	// Accept means that the caller will update Baseline from this run. The result is then compared with the updated baseline.
	Accept bool
	// AllowRemote permits cases that may exhaust a server, although it is not on loopback and Assay cannot restart it.
	AllowRemote bool

	replay         *Replay        // set by Replay.Configure
	launched       *launch.Target // set by Launch
	watchedSecrets []string       // of the command that a watch runs
}

func (cfg Config) targetProcess() casecontext.Target {
	if cfg.Kill == nil || cfg.Revive == nil || cfg.Pause == nil {
		return casecontext.Target{}
	}
	target := casecontext.Target{Kill: cfg.Kill, Revive: cfg.Revive, Pause: cfg.Pause}
	if cfg.launched != nil {
		target.Command, target.Startup = cfg.launched.String(), cfg.launched.Startup()
	}
	return target
}

// Validate reports the first setting that [Run] would reject. It does not contact the target or write to Out.
func (cfg Config) Validate(suite *Suite) error {
	e, err := newEnvironment(suite, cfg)
	if err != nil {
		return err
	}
	if err := e.eachLock(filelock.Check); err != nil {
		return err
	}
	if info, err := os.Stat(cfg.Out); err == nil && !info.IsDir() {
		return fmt.Errorf("out %s is a file, not a folder", cfg.Out)
	}
	if _, err := e.newMeter(); err != nil {
		return err
	}
	_, err = dial.New(suite.carrier(cfg.Target), cfg.Profile, nil)
	return err
}

// completed returns the configuration with its defaults filled in, or the first setting that is invalid.
func (cfg Config) completed(suite *Suite) (Config, error) {
	if cfg.Parallel == 0 {
		cfg.Parallel = cmp.Or(suite.Parallel, 8)
		if suite.Clients {
			cfg.Parallel = cmp.Or(suite.Parallel, 4)
		}
	}
	if err := fits(suite, &cfg); err != nil {
		return cfg, err
	}
	if cfg.Listen == "" {
		cfg.Listen = DefaultListen
	}
	if cfg.Parallel < 1 || cfg.Parallel > maxParallel {
		return cfg, fmt.Errorf("parallel %d, allowed are 1 to %d", cfg.Parallel, maxParallel)
	}
	if cfg.Seed == 0 {
		cfg.Seed = defaultSeed
	}
	if cfg.Nonce == "" {
		cfg.Nonce = rand.Text()[:8]
	}
	cfg.Nonce = strings.ToLower(cfg.Nonce)
	if err := cfg.Profile.Validate(); err != nil {
		return cfg, fmt.Errorf("profile: %w", err)
	}
	if err := suite.Understands(cfg.Profile); err != nil {
		return cfg, fmt.Errorf("profile: %w", err)
	}
	if suite.Check != nil {
		if err := suite.Check(cfg); err != nil {
			return cfg, err
		}
	}
	return cfg, nil
}

// fits reports whether a suite can judge such a target, and settles how many cases run at a time.
func fits(suite *Suite, cfg *Config) error {
	if err := suite.Judges(cfg.Target); err != nil && cfg.Adapter == nil {
		return err
	}
	if cfg.Listen == "" {
		return nil
	}
	if !suite.Clients && !suite.Proxies {
		return fmt.Errorf("listen %s: %s plays the client and listens nowhere", cfg.Listen, suite.Name)
	}
	_, port, err := net.SplitHostPort(cfg.Listen)
	if err != nil {
		return fmt.Errorf("listen %s: %w", cfg.Listen, err)
	}
	if port != "0" && suite.Clients {
		cfg.Parallel = 1
	}
	return nil
}

// defaultSeed is the seed of a run that is given none.
const defaultSeed = 1

// commandLine returns the command that makes this run again with another selection, to be given in the folder in which
// the run was started; it is empty when nobody said what command that is. The default seed is left out: it says nothing,
// and not every command takes one.
func (cfg Config) commandLine(s Selection) string {
	if cfg.Command == "" {
		return ""
	}
	words := []string{cfg.Command}
	for _, selected := range s.Strings() {
		flag, value, _ := strings.Cut(selected, " ")
		words = append(words, flag, Quote(value))
	}
	if cfg.Seed != defaultSeed && cfg.Seed != 0 {
		words = append(words, fmt.Sprintf("--seed %d", cfg.Seed))
	}
	return strings.Join(words, " ")
}
