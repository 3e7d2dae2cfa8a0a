package conformance

import (
	"context"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/pool"
	"github.com/assay/assay/conformance/internal/concurrent/syncmap"
	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/files/filelock"
	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/process/gauge"
	"github.com/assay/assay/conformance/internal/process/race"
	"github.com/assay/assay/conformance/internal/runner/liveness"
	"github.com/assay/assay/conformance/internal/runner/stall"
	"github.com/assay/assay/conformance/internal/search/campaign"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/spec"
)

// environment is what all cases of a run share. But for the count and the findings it does not change while cases run.
type environment struct {
	reported  campaign.Keys // the checks that a campaign has seen fail
	coverage  campaign.Coverage
	corpus    *campaign.Corpus
	shared    syncmap.Map   // by the generators
	made      atomic.Uint64 // how many Ts; attempts may repeat their number, names must not
	health    liveness.Monitor
	suite     *Suite
	cases     caseList
	timing    Timing // as the probe has measured it
	cfg       Config // nothing is left to a default; on the reference with its address and, unless another is given, its profile
	dialer    *transport.Dialer
	webSocket *transport.Dialer // to Reference.WebSocket
	laws      *spec.Catalogue
	caps      Capabilities
	reference *Reference
	masker    *mask.Masker
	meter     *gauge.Meter
	started   time.Time
	testees   *pool.Processes        // of *Testee; nil unless the target is a testee's command
	skipped   atomic.Pointer[string] // the first step that the current attempt of a replay has left out
	atEnd     []func()               // added by the probe

	maskOutput func(string) string // set by the probe; nil: the masker is enough
	restart    func() bool         // for the probe; nil: the target has not died

	adapters *pool.Processes // of *adapted
	races    race.Log        // of testees and adapters
	stalls   *stall.Detector
	throttle *pool.Throttle

	dictionary *words.Dictionary // nil under a Fuzzer, whose inputs alone decide their sessions
	fuzzer     *Fuzzer           // nil unless one plays the cases
}

const maxParallel = 64

// newEnvironment checks the settings and touches nothing.
func newEnvironment(suite *Suite, cfg Config) (*environment, error) {
	laws, err := spec.Load()
	if err != nil {
		return nil, err
	}
	if laws, err = laws.With(suite.Laws...); err != nil {
		return nil, fmt.Errorf("suite %s: %w", suite.Name, err)
	}
	if cfg, err = cfg.completed(suite); err != nil {
		return nil, err
	}
	known := func(id string) bool { _, ok := laws.Law(id); return ok }
	if err := ValidateCases(suite.Cases, known); err != nil {
		return nil, &FaultError{Case: "suite " + suite.Name, Cause: err}
	}
	e := &environment{
		suite: suite, cfg: cfg, laws: laws, timing: cfg.Profile.Timing(), throttle: pool.NewThrottle(cfg.Parallel),
		dictionary: words.New(cfg.Words), started: time.Now(),
	}
	if e.corpus, err = campaign.LoadCorpus(cfg.Corpus, suite.Name, cfg.Seed, cfg.Selection.ShardIndex, cfg.Selection.ShardCount); err != nil {
		return nil, err
	}
	if e.cases, err = selectCases(suite, cfg); err != nil {
		return nil, err
	}
	return e, nil
}

// connect makes the target reachable. It starts the reference if that is the target, and stop ends it.
func (e *environment) connect(ctx context.Context) (stop func(), err error) {
	stop = func() { e.release(0) }
	var stopDetector func()
	e.stalls, stopDetector = stall.Start(ctx)
	e.atEnd = append(e.atEnd, stopDetector)
	if e.cfg.Target.Reference() {
		if e.reference, err = e.suite.Reference(network.ForTarget(ctx)); err != nil {
			stop()
			return nil, fmt.Errorf("start the reference: %w", err)
		}
		e.atEnd, err = append(e.atEnd, e.reference.Stop), e.useReference()
	}
	if e.suite.Testees && !e.cfg.Target.Reference() {
		room := e.cfg.Parallel
		if !strings.HasSuffix(e.cfg.Listen, ":0") {
			room = 0 // a kept process would hold a fixed port against the next one
		}
		e.testees = pool.NewProcesses(room, func(p pool.Process) { p.(*Testee).end() })
	}
	e.adapters = pool.NewProcesses(e.cfg.Parallel, func(p pool.Process) { _ = p.(*adapted).end() }) // no case is left to blame
	dropRaces := func() { _, _ = e.races.Take() }                                                   // of processes that have outlasted the result
	e.atEnd = append(e.atEnd, dropRaces, e.testees.Close, e.adapters.Close)
	if err == nil {
		e.masker = e.newMasker()
		e.masker.Join(ctx)
		e.cfg.Command = e.masker.With(Redact, e.cfg.Command)
		e.dialer, err = dial.New(e.suite.carrier(e.cfg.Target), e.cfg.Profile, e.suite.Subprotocols)
	}
	if err != nil {
		stop()
	}
	return stop, err
}

// release ends what the run holds, but for the first so many things.
func (e *environment) release(keep int) {
	for _, f := range slices.Backward(e.atEnd[keep:]) {
		f()
	}
	e.atEnd = e.atEnd[:keep]
}

func (e *environment) useReference() error {
	ref := e.reference
	e.cfg.Target.Address = ref.Address
	typed := e.cfg.Profile.Sections
	switch {
	case e.cfg.Profile.File == "":
		e.cfg.Profile, e.timing = ref.Profile, ref.Profile.Timing()
		if ref.Address == "" && ref.Profile.Sections == nil {
			e.cfg.Profile.Sections = typed // there is no login that they could spoil
		}
	case !slices.ContainsFunc(typed, func(s Section) bool { return !reflect.ValueOf(s).IsZero() }):
		e.cfg.Profile.Sections = ref.Profile.Sections // the file has only deadlines or the like
	}
	if e.suite.Clients && ref.Testee == nil && ref.Adapter == nil {
		return &FaultError{Case: "suite " + e.suite.Name, Cause: errNoTestee}
	}
	if ref.WebSocket == "" {
		return nil
	}
	target, err := ParseTarget(ref.WebSocket)
	if err == nil {
		e.webSocket, err = dial.New(target, Profile{}, e.suite.Subprotocols)
	}
	return err
}

// eachLock calls do with the lock file of each place that the run writes. A corpus is locked by file, so that shards can share a folder.
func (e *environment) eachLock(do func(file string) error) error {
	if e.cfg.Out != "" {
		if err := do(outdir.LockFile(e.cfg.Out)); err != nil {
			return fmt.Errorf("out %s: %w; give this run a folder of its own with --out", e.cfg.Out, err)
		}
	}
	if e.corpus.File != "" {
		if err := do(e.corpus.File + ".lock"); err != nil {
			return fmt.Errorf("corpus %s: %w; give this run another --corpus, --seed or --shard", e.corpus.File, err)
		}
	}
	return nil
}

// lock takes the run's locks. The caller must release them, also after an error.
func (e *environment) lock() (release func(), err error) {
	var held []func()
	err = e.eachLock(func(file string) error {
		release, err := filelock.Acquire(file)
		if err == nil {
			held = append(held, release)
		}
		return err
	})
	if err == nil {
		err = e.corpus.Reload() // another run may have advanced it until now
	}
	return func() {
		for _, release := range held {
			release()
		}
	}, err
}

// newMasker returns the masker of a run. The laws and the cases supply the words that evidence is made of.
func (e *environment) newMasker(more ...string) *mask.Masker {
	var words []string
	for _, l := range e.laws.Laws(e.suite.Protocol) {
		words = append(words, l.Statement)
	}
	for _, c := range e.suite.Cases {
		words = append(words, c.ID, c.Title)
	}
	secrets := slices.Concat(e.cfg.Profile.AllSecrets(), e.suite.Secrets, mask.InCommand(e.cfg.Target.Command), more)
	if e.cfg.Target.Command == "" {
		secrets = append(secrets, mask.InRequest(e.cfg.Target.Spec, "")...)
	}
	if !e.cfg.Target.Reference() {
		secrets = append(secrets, mask.InEnvironment()...)
	}
	secrets = append(secrets, e.cfg.watchedSecrets...)
	if l := e.cfg.launched; l != nil {
		secrets, words = append(secrets, mask.InCommand(l.Command)...), append(words, "tcp://"+l.Address)
	}
	// A header or a variable may repeat an address, which does not make that a secret.
	words = append(words, e.cfg.Target.Scheme+"://"+e.cfg.Target.Address+"/", "http://"+e.cfg.Listen+"/")
	m := mask.New(secrets, strings.Join(words, "\n"))
	if e.cfg.Target.Address != "" && !e.suite.Clients && !e.cfg.Target.Reference() {
		m.Server = &mask.Server{Nonce: e.cfg.Nonce}
	}
	return m
}

func (e *environment) maskedOutput(text string) []string {
	if e.maskOutput != nil {
		text = e.maskOutput(text)
	}
	return splitLines(e.masker.NewExchange().Text(text))
}
