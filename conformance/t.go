package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/confirm"
	"github.com/assay/assay/conformance/internal/crash"
	"github.com/assay/assay/conformance/internal/pool"
	"github.com/assay/assay/conformance/internal/transcript"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/campaign"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/dial"
	"github.com/assay/assay/conformance/internal/gauge"
	"github.com/assay/assay/conformance/internal/liveness"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/neterr"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/conformance/internal/repro"
	"github.com/assay/assay/conformance/internal/stall"
	"github.com/assay/assay/conformance/internal/syncmap"
	"github.com/assay/assay/conformance/internal/transport"
	"github.com/assay/assay/conformance/internal/words"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// T is passed to a case to reach the target and report findings. Every wait has a deadline, traffic is recorded in the transcript, and
// generated names are unique to the case and the run. Use a T only from the case's goroutine.
type T struct {
	drew        bool // Rand was used
	timeline    []Sample
	sweeps      []Sweep
	support     *result.Support
	minimal     map[string][]Record
	repros      map[string]*Repro
	untested    []string // laws
	output      string   // of a process that the case has seen fail
	played      any
	sawClose    atomic.Bool
	timedOut    atomic.Bool           // a trial or a dial has; a doubt of the case is then put down to that
	denied      atomic.Pointer[error] // why Assay itself has kept a connection from being opened
	unanswered  atomic.Bool
	trialFault  atomic.Pointer[FaultError]
	trialOutput atomic.Pointer[[]string] // of a process that kept a trial from being judged
	env         *environment
	inst        Instance
	timing      Timing
	patience    confirm.Patience
	attempt     int
	serial      uint64 // among all that the run makes
	ctx         context.Context
	record      *Transcript
	rand        *rand.Rand

	mu        sync.Mutex
	step      int
	verdict   Verdict
	reason    string
	blockedBy string
	unreached bool // its first connection could not be opened
	dialError error
	outOfTime bool
	findings  []Finding
	notes     []Note
	conns     []*Conn
	names     int
	window    time.Duration
	steps     json.RawMessage
	testee    *Testee
	turn      pool.Turn
	cleanups  []func() // the case's goroutine's
	adapted   *adapted

	resetAdapter  func(context.Context, *adapter.Conn) bool
	reusedAdapter bool

	elsewhere *transport.Dialer // replaces that of the target
	listeners []*Listener
	onFailure Symptom
	explain   func(*T, Finding) Explanation
	reproduce repro.Maker // for the finding that is being explained

	onAdapterExit func(lastError string)
	narrow        bool          // the connections that it opens have small buffers
	unrepeatable  bool          // a stall does not void it
	isLoad        atomic.Bool   // it has opened many connections
	diesAfter     time.Duration // of the case that is explained
	soughtCrash   string        // the key of the crash that is explained
	triggerKnown  bool          // of that crash
	crash         *crash.Report // of the testee or the adapter
	explaining    *run          // set while a finding is explained on a target that can be restarted
}

// environment is what all cases of a run share. But for the count and the findings it does not change while cases run.
type environment struct {
	reported  campaign.Keys // the checks that a campaign has seen fail
	coverage  campaign.Coverage
	corpus    *campaign.Corpus
	shared    syncmap.Map         // by the generators
	earlier   casecontext.Earlier // set before the cases that come last
	made      atomic.Uint64       // how many Ts; attempts may repeat their number, names must not
	health    liveness.Monitor
	suite     *Suite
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
	stalls   *stall.Detector
	throttle *pool.Throttle

	dictionary *words.Dictionary // nil under a Fuzzer, whose inputs alone decide their sessions
}

func newT(ctx context.Context, env *environment, a attempt) *T {
	inst := a.in
	var source rand.Source = rand.NewPCG(env.cfg.Seed, hash64(inst.ID()))
	if input := inst.Case.input; input != nil {
		source = &inputSource{input: input}
	}
	t := &T{
		env: env, inst: inst, timing: a.timing, patience: a.patience, attempt: a.number, serial: env.made.Add(1), record: transcript.New(),
		rand:    rand.New(source),
		verdict: Pass,
	}
	rest := a.rest
	if inst.Case.Explores || inst.Case.Alone {
		rest = nil // nothing else would go on meanwhile
	}
	t.ctx = casecontext.With(ctx, casecontext.Values{
		Masker: env.masker,
		Search: casecontext.Search{
			Coverage: &env.coverage, Corpus: env.corpus, Shared: &env.shared, Until: t.until(), End: a.in.Case.end, Earlier: env.earlier,
			Listed: env.listed, Words: env.dictionary, Parallel: env.cfg.Parallel,
		},
		Patient:       a.patience.Utmost(),
		Expected:      env.cfg.Accept || env.cfg.replay != nil || env.cfg.Baseline.Holds(inst.ID()) || env.isListed(inst),
		Rest:          rest,
		Stalled:       env.stalls.Since,
		Unrepeatable:  func() { t.unrepeatable = true },
		Unanswered:    func() { t.unanswered.Store(true) },
		Hurry:         t.hurry,
		ID:            inst.ID(),
		Laws:          inst.Case.Laws,
		Monitored:     inst.Case.Monitored,
		Level:         env.level,
		SawClose:      func() { t.sawClose.Store(true) },
		Dial:          func(ctx context.Context) (transport.Stream, error) { return t.dialer().Dial(ctx) },
		Reproduce:     func(maker repro.Maker) { t.reproduce = maker },
		Survival:      t.survival,
		AllowRemote:   env.cfg.AllowRemote,
		TimeLimit:     env.cfg.TimeLimit,
		DialAt:        t.dialAt,
		Narrow:        t.dialNarrowly,
		Meter:         env.meter,
		Spare:         env.cfg.spare(env.started),
		Attach:        t.attach,
		Target:        env.cfg.targetProcess(),
		Client:        t.clientProcess,
		OnAdapterExit: func(handle func(string)) { t.onAdapterExit = handle },
		Restarts:      env.health.Restarts,
		Restart:       func() bool { return env.restart != nil && env.restart() },
		SetOutput:     func(output string) { t.output = output },
		MaskOutput:    func(hide func(string) string) { env.maskOutput = hide },
	})
	return t
}

func (e *environment) level(id string) spec.Level {
	law, _ := e.laws.Law(id)
	return law.Level
}

func hash64(s string) uint64 {
	const offset, prime = 14695981039346656037, 1099511628211
	h := uint64(offset)
	for i := range len(s) {
		h = (h ^ uint64(s[i])) * prime
	}
	return h
}

// Context returns the case's context; it ends at the case's deadline.
func (t *T) Context() context.Context { return t.ctx }

// Version returns the protocol version of the instance, empty if the case picks its own.
func (t *T) Version() string { return t.inst.Version }

// Target returns the target.
func (t *T) Target() Target { return t.env.cfg.Target }

// Profile returns the target's profile.
func (t *T) Profile() Profile { return t.env.cfg.Profile }

// Capabilities returns what the probe found; empty inside the probe.
func (t *T) Capabilities() Capabilities { return t.env.caps }

// Timing returns the deadlines of this attempt, already scaled.
func (t *T) Timing() Timing { return t.timing }

// Deadline returns the time limit of the whole case.
func (t *T) Deadline() time.Duration {
	more := t.inst.Case.Lasts + t.inst.Case.Waits
	if t.inst.Case.Explores {
		return ExploreFactor*t.timing.Case + more
	}
	if t.isLoad.Load() {
		return 2*t.timing.Case + more // on a slow target it would else be cut short, only to be repeated
	}
	return t.timing.Case + more
}

// Rand returns the case's source of randomness, seeded by the run's seed and the case's id.
func (t *T) Rand() *rand.Rand {
	t.drew = true
	return t.rand
}

// Unique returns a name that no other case, run or attempt uses: lower-case letters, digits and
// hyphens, starting with prefix.
func (t *T) Unique(prefix string) string {
	t.names++
	return fmt.Sprintf("%s-%s-%s-%d-%d", prefix, t.env.cfg.Nonce, strconv.FormatUint(hash64(t.inst.ID())>>24, 36), t.serial, t.names)
}

// Dial opens a connection to the target, recorded in the transcript under name. If it cannot be opened, the case ends as inconclusive,
// since no law covers that.
func (t *T) Dial(name string) *Conn {
	c, err := t.TryDial(name)
	if err != nil {
		t.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	return c
}

// TryDial is like [T.Dial], but returns the error, for cases that expect to be refused.
func (t *T) TryDial(name string) (*Conn, error) { return t.tryDial(name, t.dialer().Dial) }

// TryDialHTTP2 is like [T.TryDial], for one HTTP/2 request: by ALPN on an https target, otherwise by h2c with prior knowledge. Write the
// request at once, in the syntax of HTTP/1.1. The connection then brings a head that begins with "HTTP/2", and the body without framing.
// It ends with [EOF] only if the response is complete.
func (t *T) TryDialHTTP2(name string) (*Conn, error) { return t.tryDial(name, t.dialer().DialHTTP2) }

func (t *T) tryDial(name string, dial func(context.Context) (transport.Stream, error)) (*Conn, error) {
	ctx, cancel := context.WithTimeout(t.ctx, t.timing.Reply)
	defer cancel()
	if t.narrow {
		ctx = network.Narrow(ctx)
	}
	if err := t.env.health.Connect(t.inst.Case.healthCheck); err != nil {
		t.denied.Store(&err)
		return nil, err
	}
	s, err := dial(ctx)
	if err != nil {
		t.record.Event(name, "not connected: "+err.Error())
		if neterr.Timeout(err) {
			t.timedOut.Store(true)
		}
		t.mu.Lock()
		defer t.mu.Unlock()
		t.unreached, t.dialError = t.unreached || len(t.record.Records()) == 1, err
		return nil, err
	}
	return t.newConn(name, s, t.record), nil
}

func (t *T) dialAt(url string) (restore func(), err error) {
	target, err := ParseTarget(url)
	if err == nil {
		t.elsewhere, err = dial.New(target, t.Profile(), nil)
	}
	return func() { t.elsewhere = nil }, err
}

func (t *T) dialNarrowly() (restore func()) {
	t.narrow = true
	return func() { t.narrow = false }
}

func (t *T) dialer() *transport.Dialer {
	if t.elsewhere != nil {
		return t.elsewhere
	}
	if t.env.webSocket != nil && t.needsWebSocket() {
		return t.env.webSocket
	}
	return t.env.dialer
}

func (t *T) needsWebSocket() bool {
	by := t.inst.Case.Needs.Transports
	return by != nil && !slices.Contains(by, "tcp")
}

// Replaying returns the steps that a generator must repeat instead of generating its own, or nil if this is not a replay.
func (t *T) Replaying() json.RawMessage {
	if steps := t.inst.Case.steps; steps != nil {
		return steps
	}
	return t.env.cfg.Steps
}

// Steps attaches a generator's steps to the case's replay.
func (t *T) Steps(steps any) {
	data, err := json.Marshal(steps)
	if err != nil {
		panic(fmt.Sprintf("steps of %s: %v", t.inst.ID(), err))
	}
	t.mu.Lock()
	defer t.mu.Unlock()
	t.steps = data
}

// Played records the steps that a generator ran most recently, in the format of [T.Steps]. If the target crashes, they are run again to
// reproduce the crash.
func (t *T) Played(steps any) { t.played = steps }

// Rewind clears the transcript. A generator calls it before each session, so that the transcript shows only the session that it reports.
func (t *T) Rewind() { t.record.Rewind() }

func (t *T) attach(headline string, program *Repro) {
	if t.repros == nil {
		t.repros = map[string]*Repro{}
	}
	t.repros[headline] = program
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
