package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strconv"
	"time"

	"github.com/assay/assay/conformance/internal/connection/transcript"
	"github.com/assay/assay/conformance/internal/files/oldid"

	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

// T is passed to a case to reach the target and report findings. Every wait has a deadline, traffic is recorded in the transcript, and
// generated names are unique to the case and the run. Use a T only from the case's goroutine.
type T struct {
	env     *environment
	inst    Instance
	attempt int
	serial  uint64 // among all that the run makes
	ctx     context.Context
	record  *Transcript
	rand    *rand.Rand
	drew    bool // Rand was used
	names   int

	cleanups []func() // the case's goroutine's

	pace        pace
	found       findings
	shown       exhibits
	connections connections
	children    children
	trials      trials
	server      server
}

func newT(ctx context.Context, env *environment, a attempt) *T {
	inst := a.in
	var source rand.Source
	if input := inst.Case.input; input != nil {
		source = &inputSource{input: input}
	} else {
		source = rand.NewPCG(env.cfg.Seed, streamOf(env.suite, inst))
	}
	t := &T{
		env: env, inst: inst, attempt: a.number, serial: env.made.Add(1), record: transcript.New(), rand: rand.New(source),
		pace:   pace{timing: a.timing, patience: a.patience, listens: a.listens, disturbs: a.disturbs, stalls: env.stalls},
		found:  findings{verdict: Pass},
		shown:  exhibits{laws: env.laws, masker: env.masker},
		server: server{env: env},
	}
	// Nothing else would go on while such a case rests.
	if !inst.Case.Explores && !inst.Case.Alone {
		t.pace.rest = a.rest
	}
	expected := env.cfg.Accept || env.cfg.replay != nil || env.cfg.Baseline.Holds(inst.ID()) || env.isListed(inst.ID())
	ctx = casecontext.With(ctx, casecontext.Case{ID: inst.ID(), Laws: inst.Case.Laws, Monitored: inst.Case.Monitored, Expected: expected})
	ctx = casecontext.With(ctx, casecontext.Limits{AllowRemote: env.cfg.AllowRemote, TimeLimit: env.cfg.TimeLimit, Spare: env.spare()})
	ctx = casecontext.With(ctx, casecontext.Search{
		Coverage: &env.coverage, Corpus: env.corpus, Shared: &env.shared, Until: t.until(), End: inst.Case.end, Earlier: inst.Case.earlier,
		Bound: env.bound(), Listed: env.listed, Words: env.dictionary, Parallel: env.cfg.Parallel,
	})
	ctx = casecontext.With[casecontext.Pace](ctx, &t.pace)
	ctx = casecontext.With[casecontext.Connections](ctx, &t.connections)
	ctx = casecontext.With[casecontext.Evidence](ctx, &t.shown)
	ctx = casecontext.With[casecontext.Children](ctx, &t.children)
	t.ctx = casecontext.With[casecontext.Server](ctx, &t.server)
	t.server.ctx = t.ctx
	t.connections = connections{env: env, of: inst.Case, ctx: t.ctx, pace: &t.pace, record: t.record}
	return t
}

// streamOf gives each case its own random numbers. A stored seed has to draw what it drew under the case's former id.
func streamOf(s *Suite, inst Instance) uint64 {
	if s.Protocol == "eventbus" {
		return hash64(oldid.Former(inst.ID()))
	}
	return hash64(inst.ID())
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
func (t *T) Timing() Timing { return t.pace.timing }

// Deadline returns the time limit of the whole case.
func (t *T) Deadline() time.Duration {
	more := t.inst.Case.Lasts + t.inst.Case.Waits
	if t.pace.listened.Load() {
		more += confirm.ForSlowMachine.Of(t.env.timing).Reply
	}
	if t.inst.Case.Explores {
		return ExploreFactor*t.pace.timing.Case + more
	}
	if t.connections.isLoad.Load() {
		return 2*t.pace.timing.Case + more // on a slow target it would else be cut short, only to be repeated
	}
	return t.pace.timing.Case + more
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
func (t *T) TryDial(name string) (*Conn, error) {
	return t.connections.open(name, t.connections.dialer().Dial)
}

// TryDialHTTP2 is like [T.TryDial], for one HTTP/2 request: by ALPN on an https target, otherwise by h2c with prior knowledge. Write the
// request at once, in the syntax of HTTP/1.1. The connection then brings a head that begins with "HTTP/2", and the body without framing.
// It ends with [EOF] only if the response is complete.
func (t *T) TryDialHTTP2(name string) (*Conn, error) {
	return t.connections.open(name, t.connections.dialer().DialHTTP2)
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
	t.found.update(func(f *findings) { f.steps = data })
}

// Played records the steps that a generator ran most recently, in the format of [T.Steps]. If the target crashes, they are run again to
// reproduce the crash.
func (t *T) Played(steps any) { t.shown.played = steps }

// Rewind clears the transcript. A generator calls it before each session, so that the transcript shows only the session that it reports.
func (t *T) Rewind() { t.record.Rewind() }
