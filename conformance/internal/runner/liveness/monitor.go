package liveness

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/concurrent/longlock"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/result"
)

// Patience multiplies the deadlines of the last health check: a target that is busy for a while is not dead.
const Patience = confirm.UtmostScale

// silentLimit is how many cases in a row may get no answer before the target's health is checked.
const silentLimit = 4

// A Monitor watches one target through one run. It is safe for concurrent use.
type Monitor struct {
	// Ping is the health check, with its deadlines multiplied by scale. With nil the target always counts as alive.
	Ping func(ctx context.Context, scale float64, attempt int) (alive bool, why string)
	// Unanswered asks the target for the least service, and reports whether it has waited for an answer in vain. With nil no hang is found.
	Unanswered func(ctx context.Context, scale float64) (silent bool, why string)
	// Restart restarts the target; nil: its death ends the run.
	Restart func(ctx context.Context) error
	// RestartIdle is Restart, after which the target gets no connection for so long.
	RestartIdle func(ctx context.Context, idle time.Duration) error
	MaxRestarts int // 0: no limit
	Suspects    Suspects
	Crashes     crash.Log
	Triggers    crash.Budget
	// Reply is the reply deadline, in which the long waits for the target are measured. It is set before cases run.
	Reply time.Duration
	// RateLimited says that the latest health check was turned away for making too many requests.
	RateLimited atomic.Bool
	// NamesSuspects says that a case can kill the target, so that the reader wants to know which ones ran.
	NamesSuspects bool
	// Blamed says that some result reports the target's death.
	Blamed atomic.Bool
	// RestartsAhead lets a run go on with a target that wears out; see [Monitor.Use].
	RestartsAhead bool

	mu         longlock.Mutex // held through a check, so that no case starts meanwhile
	asking     longlock.Mutex
	silent     int
	restarts   int
	dead       string
	diedBefore bool          // without a crash, and was restarted
	unblamed   []string      // the suspects of the first such death
	undecided  string        // describes the first such death that was no hang
	crash      *crash.Report // of the latest death
	defects    []Defect
	life       life
	wear       wear
	hang       hang
	silence    silence
	outage     outage
}

// A Defect is a way to die that experiments have shown, and that no case is to blame for.
type Defect struct {
	Name    string // for its id
	Symptom result.Symptom
	Seen    string
	// Expected is what the target should have done; empty: serve a new connection.
	Expected string
	Crash    *crash.Report // nil: the process did not crash
	// Suspects are the cases that may have triggered it.
	Suspects []string
}

// addDefect needs the lock.
func (m *Monitor) addDefect(name, trigger, seen string, report *crash.Report) {
	symptom := crash.Keyed(name, crash.Unkeyed("").Headline)
	if report != nil {
		symptom = report.Symptom()
	}
	m.defects = append(m.defects, Defect{Name: name, Symptom: symptom.For(trigger), Seen: seen, Crash: report})
}

// Defects returns those that have been shown.
func (m *Monitor) Defects() []Defect {
	m.mu.Lock()
	defer m.mu.Unlock()
	return slices.Concat(m.defects, m.outage.defects())
}

// LastCrash returns the crash of the latest death that was marked; nil if that was no crash.
func (m *Monitor) LastCrash() *crash.Report {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.crash
}

// Answers checks the target's health, with more patience if need be, and says why it failed. A check that was interrupted counts as answered.
func (m *Monitor) Answers(ctx context.Context) (alive bool, why string) {
	for {
		if alive, why = m.answers(ctx); !m.waitsOn(ctx) || !alive {
			return alive, why
		}
	}
}

func (m *Monitor) answers(ctx context.Context) (alive bool, why string) {
	if m.Ping == nil {
		return true, ""
	}
	asked := time.Now().Add(-m.silence.lasted(m.Reply))
	defer func() {
		if !alive {
			m.life.ended(asked)
		}
	}()
	ask := func(scale float64, attempt int) bool {
		alive, why = m.ping(ctx, scale, attempt)
		return alive || ctx.Err() != nil
	}
	if ask(1, 1) || ask(1, 2) {
		// A health check may only connect, or reach a thread of the target that still works.
		if m.hang.doubt.Swap(false) {
			hangs, why := m.hangs(ctx, asked, false)
			return !hangs, why
		}
		return true, ""
	}
	// After a pause a target is quick again, though it may have given up on the connection that has waited. One that has worn out
	// stays slow, and nothing could be judged on it until it is restarted.
	if !m.isLongSilent() && ask(Patience, 3) && m.Restart == nil || ask(1, 4) || ask(1, 5) {
		return true, ""
	}
	// What has looked like a hang may have been a long pause.
	if hangs, _ := m.hangs(ctx, asked, true); !hangs && (ctx.Err() != nil || m.Restart == nil && m.mayHang(ctx, asked) && ask(1, 6)) {
		return true, ""
	}
	return false, why
}

// AnswersAtOnce reports whether the target passes one health check. If it does not, it may still be alive.
func (m *Monitor) AnswersAtOnce(ctx context.Context) bool {
	if m.Ping == nil {
		return true
	}
	alive, _ := m.ping(ctx, 1, 1)
	return alive
}

// Outlived reports whether the process that ran after so many restarts has answered since some time. It asks the target if no case has
// shown that, and restarts it if it does not answer.
func (m *Monitor) Outlived(ctx context.Context, restarts int, since time.Time) bool {
	m.asking.Lock() // so that one answer serves all who wait
	defer m.asking.Unlock()
	same := func() bool { return m.Restarts() == restarts && m.Dead() == "" }
	if same() && m.Ping != nil && !m.Suspects.LastAlive().After(since) {
		// The first try holds up no case, but cannot clear a doubt.
		if (m.hang.doubt.Load() || !m.AnswersAtOnce(ctx)) && same() {
			m.Check(ctx)
		}
	}
	return same()
}

// Survives is Answers at the given time. It asks at growing intervals before, so that an early death is not waited out.
func (m *Monitor) Survives(ctx context.Context, until time.Time) (alive bool, why string) {
	for pause := 50 * time.Millisecond; ; pause *= 3 {
		left := time.Until(until)
		alive, why = m.Answers(ctx)
		if !alive || left <= 0 {
			return alive, why
		}
		select {
		case <-time.After(min(pause, time.Until(until))):
		case <-ctx.Done():
			return true, ""
		}
	}
}

// Check is Answers, followed by MarkDead if the target does not answer.
func (m *Monitor) Check(ctx context.Context) bool {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.check(ctx)
}

func (m *Monitor) check(ctx context.Context) bool {
	alive, why := m.Answers(ctx)
	if !alive {
		m.markDead(ctx, why)
	}
	return alive
}

// CheckAtEnd keeps a run from being green if the target dies after the last case, or died earlier and no case was blamed.
func (m *Monitor) CheckAtEnd(ctx context.Context) {
	if m.Suspects.Settling > 0 && m.Going(ctx) {
		if alive, why := m.Survives(ctx, m.Suspects.Settled()); !alive {
			// A crash or a hang gets a result of its own, and has kept no case from being judged. Without restarts, though, a baseline
			// could excuse the hang only if it always came after the last case.
			excusable := m.hang.present.Load() && m.Restart != nil
			if _, report := m.Crashes.Collect(m.Suspects.IDs()); report == nil && !excusable || !m.NamesSuspects {
				m.Stop(m.Unconfirmed(why))
			}
		}
	}
	if m.Dead() == "" && ctx.Err() != nil && m.latestCheckWaited() {
		m.Stop(m.Unconfirmed("its last health check was left waiting"))
	}
	if m.Dead() == "" && !m.Blamed.Load() {
		m.Stop(m.undecided)
	}
}

// Passed notes that a case has passed.
func (m *Monitor) Passed() {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.silent = 0
}

// Silent notes that a case got no answer. After several in a row it checks the target's health.
func (m *Monitor) Silent(ctx context.Context) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.silent++
	if m.silent >= silentLimit && m.dead == "" {
		m.silent = 0
		m.check(ctx)
	}
}

// Unconfirmed describes a death whose cause is not known. It names the suspects, so that the reader has somewhere to start.
func (m *Monitor) Unconfirmed(why string) string {
	if !m.NamesSuspects {
		return why
	}
	text := fmt.Sprintf("target no longer answers (%s)", why)
	if ids := m.Suspects.IDs(); ids != nil {
		text += "; the cause is unconfirmed; suspects, latest first: " + List(ids)
	}
	return text
}

// MarkDead restarts a target that no longer answers, or ends the run.
func (m *Monitor) MarkDead(ctx context.Context, why string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.markDead(ctx, why)
}

func (m *Monitor) markDead(ctx context.Context, why string) {
	// The first answer of the restarted target would clear the suspects that are older than the settling time.
	death, suspects, hung := m.Unconfirmed(why), m.Suspects.IDs(), m.hang.present.Load()
	if m.dead != "" {
		return
	}
	_, m.crash = m.Crashes.Collect(suspects)
	if !m.mayRestart(ctx) {
		m.dead = death
		m.hang.forGood.Store(hung && m.hang.total.Load())
		return
	}
	served := m.wear.opened.Load()
	switch alive, err := m.revive(ctx, suspects); {
	case err != nil:
		m.dead = death + ". " + restartFailure(err)
		return
	case !alive:
		m.dead = death
		return
	}
	if !m.diedBefore && !m.WearsOut() && (m.crash == nil || m.restarts == 1) {
		if err := m.measureWear(ctx, served); err != nil {
			m.dead = "the target died twice. " + restartFailure(err)
			return
		}
	}
	if lasts := m.wear.lasts.Load(); lasts > 0 && served >= lasts {
		m.wear.deaths.Add(1)
		m.Suspects.clear()
		if !m.RestartsAhead || lasts < leastLasting {
			m.dead = m.Wear()
		}
		return
	}
	if m.crash != nil && m.NamesSuspects {
		m.Suspects.clear()
		return
	}
	if !m.diedBefore {
		m.diedBefore, m.unblamed = true, suspects
	}
	m.Suspects.clear()
	if hung {
		return
	}
	if m.NamesSuspects {
		death = "the target was restarted, and no case killed it again. Before that: " + death
	}
	m.undecided = cmp.Or(m.undecided, death)
}

func (m *Monitor) mayRestart(ctx context.Context) bool {
	return m.Restart != nil && (m.MaxRestarts == 0 || m.restarts < m.MaxRestarts) && ctx.Err() == nil
}

// revive restarts the target, and reports whether it answers then. A case that is still running may crash the new process before that
// is asked, so a crash is worth another try.
func (m *Monitor) revive(ctx context.Context, suspects []string) (alive bool, err error) {
	const tries = 3
	for range tries {
		if err := m.restart(ctx); err != nil {
			return false, err
		}
		if alive, _ := m.Answers(ctx); alive {
			return true, nil
		}
		if _, again := m.Crashes.Collect(suspects); again == nil || !m.mayRestart(ctx) {
			break
		}
	}
	return false, nil
}

func (m *Monitor) restart(ctx context.Context) error {
	m.restarts++
	began := time.Now()
	if err := m.Restart(ctx); err != nil {
		return err
	}
	m.Triggers.Restarted(time.Since(began))
	m.Started()
	return nil
}

func restartFailure(err error) string {
	cause, _, _ := strings.Cut(err.Error(), "\n")
	return "The restart failed: " + cause
}

// Unblamed returns the suspects of the target's first death, if it was restarted and no result reports a death.
func (m *Monitor) Unblamed() []string {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.Blamed.Load() {
		return nil
	}
	return m.unblamed
}

// Stop ends the run for that reason.
func (m *Monitor) Stop(reason string) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.dead = reason
}

// Dead returns why the run cannot go on; empty if it can.
func (m *Monitor) Dead() string {
	m.mu.Lock()
	defer m.mu.Unlock()
	return cmp.Or(m.dead, m.outage.reason())
}

// Going reports whether the run can go on.
func (m *Monitor) Going(ctx context.Context) bool { return ctx.Err() == nil && m.Dead() == "" }

// Restarts returns how often the target has been restarted.
func (m *Monitor) Restarts() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.restarts
}

// HasDied reports whether the target has stopped answering at any time in this run.
func (m *Monitor) HasDied() bool { return m.Dead() != "" || m.Restarts() > 0 }
