package conformance

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/dial"
	"github.com/assay/assay/conformance/internal/evidence"
	"github.com/assay/assay/conformance/internal/filelock"
	"github.com/assay/assay/conformance/internal/pool"

	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/conformance/internal/outdir"
	"github.com/assay/assay/conformance/internal/stall"
	"github.com/assay/assay/conformance/internal/words"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// A Progress describes the progress of a run.
type Progress struct {
	Done, Total int // cases that are not run are not counted
	Counts      Counts
	Last        CaseResult
	Search      *Search // set after each round of a campaign
}

// Scope is the statement of a result's limits that every report includes (STOMP-INTEROP-003).
const Scope = "A bounded result: these cases, on this target with this profile, at this time. " +
	"It is no certification, and says nothing about other settings, versions, persistence, mutual TLS, proxies or load."

const (
	maxParallel = 64
	maxRevivals = 300 // restarts of one target in one run; a campaign is bounded by its time instead
)

// Run runs a suite against a target and returns the result. If a setting is invalid or a file cannot be written, it returns an error and
// no result. If a case panics, it returns a [*FaultError] together with the complete result.
func Run(ctx context.Context, suite *Suite, cfg Config) (*Result, error) {
	r, err := prepare(suite, cfg)
	if err != nil {
		return nil, err
	}
	release, err := r.lock()
	defer release()
	if err != nil {
		return nil, err
	}
	if err := r.corpus.Save(); err != nil {
		return nil, err
	}
	stop, err := r.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer stop()
	if err := r.readInitialGauges(ctx); err != nil {
		return nil, err
	}
	closeResult, err := r.createResult()
	if err != nil {
		return nil, err
	}
	defer closeResult()
	return r.all(ctx)
}

// createResult replaces the files of an earlier run by an empty result file, if the run has a folder.
func (r *run) createResult() (closeFile func(), err error) {
	if r.cfg.Out == "" {
		return func() {}, nil
	}
	if err := outdir.Clear(r.cfg.Out, r.cfg.Keep); err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	f, err := os.Create(filepath.Join(r.cfg.Out, "result.jsonl"))
	if err != nil {
		return nil, fmt.Errorf("result: %w", err)
	}
	r.file, r.writer, r.result.Dir = f, NewWriter(f), r.cfg.Out
	return func() { _ = f.Close() }, nil
}

// prepare checks the settings and touches nothing.
func prepare(suite *Suite, cfg Config) (*run, error) {
	laws, err := spec.Load()
	if err != nil {
		return nil, err
	}
	if laws, err = laws.With(suite.Laws...); err != nil {
		return nil, fmt.Errorf("suite %s: %w", suite.Name, err)
	}
	return newRun(suite, cfg, laws)
}

// connect makes the target reachable. It starts the reference if that is the target, and stop ends it.
func (r *run) connect(ctx context.Context) (stop func(), err error) {
	stop = func() { r.release(0) }
	var stopDetector func()
	r.stalls, stopDetector = stall.Start(ctx)
	r.atEnd = append(r.atEnd, stopDetector)
	if r.cfg.Target.Reference() {
		if r.reference, err = r.suite.Reference(network.ForTarget(ctx)); err != nil {
			stop()
			return nil, fmt.Errorf("start the reference: %w", err)
		}
		r.atEnd, err = append(r.atEnd, r.reference.Stop), r.useReference()
	}
	if r.suite.Testees && !r.cfg.Target.Reference() {
		room := r.cfg.Parallel
		if !strings.HasSuffix(r.cfg.Listen, ":0") {
			room = 0 // a kept process would hold a fixed port against the next one
		}
		r.testees = pool.NewProcesses(room, func(p pool.Process) { p.(*Testee).end() })
	}
	r.adapters = pool.NewProcesses(r.cfg.Parallel, func(p pool.Process) { _ = p.(*adapted).end() }) // no case is left to blame
	r.atEnd = append(r.atEnd, r.testees.Close, r.adapters.Close)
	if err == nil {
		r.masker = r.newMasker()
		r.cfg.Command = r.masker.With(Redact, r.cfg.Command)
		r.dialer, err = dial.New(r.suite.carrier(r.cfg.Target), r.cfg.Profile, r.suite.Subprotocols)
	}
	if err != nil {
		stop()
	}
	return stop, err
}

// release ends what the run holds, but for the first so many things.
func (r *run) release(keep int) {
	for _, f := range slices.Backward(r.atEnd[keep:]) {
		f()
	}
	r.atEnd = r.atEnd[:keep]
}

func (r *run) useReference() error {
	ref := r.reference
	r.cfg.Target.Address = ref.Address
	typed := r.cfg.Profile.Sections
	switch {
	case r.cfg.Profile.File == "":
		r.cfg.Profile, r.timing = ref.Profile, ref.Profile.Timing()
		if ref.Address == "" && ref.Profile.Sections == nil {
			r.cfg.Profile.Sections = typed // there is no login that they could spoil
		}
	case !slices.ContainsFunc(typed, func(s Section) bool { return !reflect.ValueOf(s).IsZero() }):
		r.cfg.Profile.Sections = ref.Profile.Sections // the file has only deadlines or the like
	}
	if r.suite.Clients && ref.Testee == nil && ref.Adapter == nil {
		return &FaultError{Case: "suite " + r.suite.Name, Cause: errNoTestee}
	}
	if ref.WebSocket == "" {
		return nil
	}
	target, err := ParseTarget(ref.WebSocket)
	if err == nil {
		r.webSocket, err = dial.New(target, Profile{}, r.suite.Subprotocols)
	}
	return err
}

// run is the state of one run.
type run struct {
	*environment
	timing    Timing
	instances []Instance
	selected  []bool
	chosen    int      // how many of them
	file      *os.File // of the result; nil: the run has no folder
	writer    *Writer
	programs  evidence.Programs
	causes    confirm.Causes
	doubted   atomic.Int32 // see maxDoubted
	watched   bool         // it is a watch, whose cases cannot be run again

	connections, unread int // of a watch
	usage               *result.Usage

	mu       sync.Mutex
	result   Result
	counts   Counts
	running  []string // ids
	total    int      // instances that are run at all
	faults   []error
	writeErr error

	outOfTime  int      // how many cases in a row have been, each alone
	unfinished int      // cases that an interrupt has kept from being judged
	lastOutput []string // of the process whose failure was noticed last

	testeeCrashes []CaseResult
}

func newRun(suite *Suite, cfg Config, laws *spec.Catalogue) (*run, error) {
	if cfg.Parallel == 0 {
		cfg.Parallel = cmp.Or(suite.Parallel, 8)
		if suite.Clients {
			cfg.Parallel = cmp.Or(suite.Parallel, 4)
		}
	}
	if err := fits(suite, &cfg); err != nil {
		return nil, err
	}
	if cfg.Listen == "" {
		cfg.Listen = DefaultListen
	}
	if cfg.Parallel < 1 || cfg.Parallel > maxParallel {
		return nil, fmt.Errorf("parallel %d, allowed are 1 to %d", cfg.Parallel, maxParallel)
	}
	if cfg.Seed == 0 {
		cfg.Seed = defaultSeed
	}
	if cfg.Nonce == "" {
		cfg.Nonce = rand.Text()[:8]
	}
	cfg.Nonce = strings.ToLower(cfg.Nonce)
	if err := cfg.Profile.Validate(); err != nil {
		return nil, fmt.Errorf("profile: %w", err)
	}
	if err := suite.Understands(cfg.Profile); err != nil {
		return nil, fmt.Errorf("profile: %w", err)
	}
	if suite.Check != nil {
		if err := suite.Check(cfg); err != nil {
			return nil, err
		}
	}
	known := func(id string) bool { _, ok := laws.Law(id); return ok }
	if err := ValidateCases(suite.Cases, known); err != nil {
		return nil, &FaultError{Case: "suite " + suite.Name, Cause: err}
	}
	r := &run{
		environment: &environment{
			suite: suite, cfg: cfg, laws: laws, throttle: pool.NewThrottle(cfg.Parallel), dictionary: words.New(cfg.Words), started: time.Now(),
		},
		counts: Counts{}, timing: cfg.Profile.Timing(),
	}
	r.health.Restart, r.programs.Restartable = cfg.Revive, cfg.Revive != nil
	r.health.Started()
	r.health.Crashes.Exits = cfg.Exits
	if cfg.Revive != nil {
		r.health.RestartIdle = r.restartIdle
	}
	if cfg.For == 0 {
		r.health.MaxRestarts = maxRevivals
	}
	if suite.Alive != nil {
		r.health.Ping = r.ping
	}
	r.health.NamesSuspects, r.health.RestartsAhead = suite.Death != "", cfg.For == 0
	r.instances = Instances(suite.Cases)
	var err error
	if r.corpus, err = campaign.LoadCorpus(cfg.Corpus, suite.Name, cfg.Seed, cfg.Selection.ShardIndex, cfg.Selection.ShardCount); err != nil {
		return nil, err
	}
	selection := cfg.Selection
	if cfg.For > 0 {
		selection.ShardIndex, selection.ShardCount = 0, 0 // a campaign shards its rounds
	}
	if r.selected, err = selection.Select(r.instances); err != nil {
		return nil, err
	}
	for _, yes := range r.selected {
		if yes {
			r.chosen++
		}
	}
	// The run of one case is how a user asks for the trigger.
	if r.chosen > 1 || cfg.For > 0 {
		r.health.Triggers.Began, r.health.Triggers.Planned = r.started, cfg.For
	}
	return r, nil
}

func (r *run) all(ctx context.Context) (*Result, error) {
	probe, alive := r.probe(ctx)
	r.header(ctx, alive)
	for i := range r.instances {
		if r.idle(i, alive) == "" {
			r.total++
		}
	}
	bearer := r.bearerOf(probe)
	var parallel, alone, last []Instance
	for i, in := range r.instances {
		unmet, isUnmet := r.unmet(in)
		idle := r.idle(i, alive)
		switch {
		case idle != "":
			r.record(blank(in, NotRun, idle))
		case !alive && ctx.Err() != nil:
			r.record(confirm.Interrupted(blank(in, Pass, "")))
		case !alive && i == bearer:
			r.record(failedProbe(in, probe))
		case !alive:
			res := blank(in, Blocked, r.suite.Name+"/probe: "+r.health.Dead())
			res.BlockedBy = r.suite.Name + "/probe"
			r.record(res)
		case isUnmet:
			r.record(evidence.Masked(unmet, r.masker))
		case in.Case.Last:
			last = append(last, in)
		case in.Case.Alone:
			alone = append(alone, in)
		case in.Case.Explores || in.Case.Long: // the longest go first
			parallel = slices.Insert(parallel, 0, in)
		default:
			parallel = append(parallel, in)
		}
	}
	last = r.prepareLast(ctx, last)
	if r.cfg.For > 0 {
		r.campaign(ctx, append(parallel, alone...))
		r.endCampaign(ctx, last)
		return r.finish(ctx, r.windUp(ctx, alive))
	}
	if r.cfg.TimeLimit > 0 {
		basicFirst(parallel, r.suite.Cases)
	}
	limited, cancel := r.limited(ctx)
	defer cancel()
	r.judge(limited, parallel, alone)
	r.judgeLast(limited, last)
	return r.finish(ctx, r.windUp(ctx, alive))
}

func referenceName(title, target string) string {
	if title == target {
		return "Assay's reference"
	}
	return "Assay's reference, as " + title
}

func (r *run) header(ctx context.Context, alive bool) {
	kind := r.cfg.Kind
	if kind == "" {
		kind = "real"
		if r.cfg.Target.Reference() {
			kind = "in-process"
		}
	}
	target := r.masker.With(Redact, r.cfg.Target.Spec)
	name := cmp.Or(r.masker.Text(r.cfg.Title), r.cfg.Profile.Title, target)
	if r.reference != nil && name != r.reference.Profile.Title {
		name = referenceName(name, target) // the user's title must not make it look like the user's software
	}
	h := Header{
		Assay: r.cfg.Program, Suite: r.suite.Name, Title: r.suite.Title, Target: target, Name: name, Kind: kind,
		Profile: r.cfg.Profile.Name, Software: r.caps.Software, Versions: r.caps.Versions,
		Behaviour: r.caps.Behaviour,
		Started:   r.started.UTC(), Seed: r.cfg.Seed, Nonce: r.cfg.Nonce, Timing: r.timing,
		Selection: r.cfg.Selection.Strings(), Command: r.cfg.commandLine(r.cfg.Selection), Scope: Scope, Laws: lawTexts(r.suite.Laws),
		Calibration: Calibration{Laws: r.laws.Hash(), Platform: platform(), Reference: "notrun"},
	}
	switch {
	case r.cfg.Target.Reference():
		h.Calibration.Reference = "self"
		h.Calibration.Binary = BinaryHash()
	case alive && r.cfg.Calibrate != nil:
		h.Calibration = r.cfg.Calibrate(ctx, r.laws)
	}
	if r.watched {
		h.Watched, h.Command, h.Scope, h.Usage = true, r.cfg.Command, watchScope, r.usage
	}
	r.result.Header = h
	r.result.Header.Type, r.result.Header.Schema = "header", SchemaVersion
	if r.writer != nil {
		r.writeErr = r.writer.Header(h)
	}
}

// idle returns why an instance is not run at all; empty if it is, or is judged without running.
func (r *run) idle(i int, alive bool) string {
	in := r.instances[i]
	switch {
	case !r.selected[i]:
		return "not selected"
	case in.Case.Explores && r.cfg.For == 0 && !r.cfg.Target.Reference() && len(r.cfg.Selection.Only) == 0:
		return "explores: runs on this target when --only names it"
	case in.Case.Final && r.cfg.Target.Reference() && len(r.cfg.Selection.Only) == 0:
		return "measures the process that the reference shares with Assay: runs when --only names it"
	case alive && in.Case.Needs.Reference && !r.cfg.Target.Reference():
		return "about the interface of the reference, which this target is not"
	default:
		return ""
	}
}

func blank(in Instance, v Verdict, reason string) CaseResult {
	return CaseResult{
		Type: "case", ID: in.ID(), Title: in.Case.Title, Verdict: v, Laws: in.Case.Laws, Version: in.Version, Reason: reason,
		Feature: in.Case.Feature,
	}
}

// lawTexts leaves out the laws that every reader of a result has.
func lawTexts(laws []spec.Law) (texts []LawText) {
	builtIn, _ := spec.Load() // the run has loaded them
	for _, l := range laws {
		if _, known := builtIn.Law(l.ID); known {
			continue
		}
		texts = append(texts, LawText{
			ID: l.ID, Level: l.Level, Title: l.Title, Statement: l.Statement, Source: l.Source, Basis: l.Basis, Role: l.Role,
			Versions: l.Versions, Check: l.Check, Notes: l.Notes, Withdrawn: l.Withdrawn,
		})
	}
	return texts
}

// eachLock calls do with the lock file of each place that the run writes. A corpus is locked by file, so that shards can share a folder.
func (r *run) eachLock(do func(file string) error) error {
	if r.cfg.Out != "" {
		if err := do(outdir.LockFile(r.cfg.Out)); err != nil {
			return fmt.Errorf("out %s: %w; give this run a folder of its own with --out", r.cfg.Out, err)
		}
	}
	if r.corpus.File != "" {
		if err := do(r.corpus.File + ".lock"); err != nil {
			return fmt.Errorf("corpus %s: %w; give this run another --corpus, --seed or --shard", r.corpus.File, err)
		}
	}
	return nil
}

// lock takes the run's locks. The caller must release them, also after an error.
func (r *run) lock() (release func(), err error) {
	var held []func()
	err = r.eachLock(func(file string) error {
		release, err := filelock.Acquire(file)
		if err == nil {
			held = append(held, release)
		}
		return err
	})
	if err == nil {
		err = r.corpus.Reload() // another run may have advanced it until now
	}
	return func() {
		for _, release := range held {
			release()
		}
	}, err
}
