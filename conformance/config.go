package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"net"
	"os"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/filelock"
	"github.com/assay/assay/spec"
)

// A Config says how to run a suite. Target is required to be parsed; every other zero value works.
type Config struct {
	Target    Target
	Profile   Profile
	Selection Selection
	Parallel  int    // cases at a time; 0: the suite's number, else 8, or 4 of clients, each a process of its own
	Seed      uint64 // 0: 1
	Nonce     string // 0: random; makes destination names unique to the run
	Out       string // folder for result.jsonl and replays; empty: nothing is written
	Kind      string // evidence kind; empty: in-process for the reference, real otherwise
	Program   string // version of this program, for the header
	Baseline  *Baseline
	// Listen is where a suite for clients plays the server, as HOST:PORT; empty: DefaultListen. With a
	// port other than 0 cases run one at a time.
	Listen string
	// Adapter, if not nil, is the target: something in this process that answers the requests of spec/adapter.md. Target then
	// only names it.
	Adapter adapter.Adapter
	// Calibrate returns the proof that the instrument works; nil: the law set is named and the
	// reference reported as not run. It is called after the probe has passed.
	Calibrate func(ctx context.Context, laws *spec.Catalogue) Calibration
	// Revive restarts a target that stopped answering; nil: the run ends there.
	Revive func(ctx context.Context) error
	// Progress is told how far the run is, after every case. It must return at once.
	Progress func(Progress)
	// Steps, from a replay, are what a generated experiment repeats instead of generating.
	Steps json.RawMessage
	// Command is put before a case's own flags to tell how to run it again.
	Command string
	// Setup is what the caller needs besides the target to repeat this run, such as credentials. Replays hold it encrypted; see
	// [Replay.OwnSetup].
	Setup []byte
	// For makes the run a campaign: the cases are run in rounds, each with new randomness, until this time has passed.
	For time.Duration
	// Corpus is a folder in which a campaign keeps its findings and its position, to resume from them; empty: none.
	Corpus string
	// Sessions limits how many sessions a generating case plays; 0: its own number.
	Sessions int
	// Keep is a file that must survive although an earlier run wrote it into Out: the replay that is being repeated.
	Keep string
	// Accept says that the caller will update Baseline from this run. The result is compared with the updated one.
	Accept bool
}

// Validate reports the first setting that [Run] would refuse. It touches neither the target nor Out.
func (cfg Config) Validate(suite *Suite) error {
	r, err := prepare(suite, cfg)
	if err != nil {
		return err
	}
	if err := r.eachLock(filelock.Check); err != nil {
		return err
	}
	if info, err := os.Stat(cfg.Out); err == nil && !info.IsDir() {
		return fmt.Errorf("out %s is a file, not a folder", cfg.Out)
	}
	_, err = newDialer(cfg.Target.carrier(suite), cfg.Profile, nil)
	return err
}

// fits reports whether a suite can judge such a target, and settles how many cases run at a time.
func fits(suite *Suite, cfg *Config) error {
	if err := suite.Judges(cfg.Target); err != nil && cfg.Adapter == nil {
		return err
	}
	if cfg.Listen == "" {
		return nil
	}
	if !suite.Clients {
		return fmt.Errorf("listen %s: %s plays the client and listens nowhere", cfg.Listen, suite.Name)
	}
	_, port, err := net.SplitHostPort(cfg.Listen)
	if err != nil {
		return fmt.Errorf("listen %s: %w", cfg.Listen, err)
	}
	if port != "0" {
		cfg.Parallel = 1
	}
	return nil
}
