package parts

import (
	"errors"
	"math"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/child"
)

// A Supervisor has the sequences of a [Local] played in other processes, so that a part which ends its process fails like any other.
// It also finds out how much of a bubble the part can bear. A Supervisor is not safe for concurrent use.
type Supervisor struct {
	// Local is what is known of the part. It makes no part itself.
	Local *Local
	// Start starts a process that calls [Local.Serve] with that socket, which is in Folder.
	Start  func(socket string) (*child.Process, error)
	Folder string
	// Knows reports whether a death with that [Site.Key] needs no calls, since it is not going to be printed.
	Knows func(key string) bool

	// Strays are the deaths that no call of [Supervisor.Play] has returned. The caller takes them out.
	Strays []*Failure
	// LeftBubble says that the part runs in real time although its contract does not say so.
	LeftBubble bool

	stated                localState    // before Prepare
	prepareTime, patience time.Duration // of Prepare
	process               *process
	// diesEarly says that a process has died in Prepare, and so might in a warm-up.
	diesEarly bool
	// noControl says that the queues do not become idle outside a bubble, so that nothing can be learnt there.
	noControl  bool
	hasRelayed bool
}

// ErrLeftBubble ends a sequence after which the part has been prepared anew, for real time. Its check has to begin again.
var ErrLeftBubble = errors.New("the part has turned out to need real time")

// Prepare is [Local.Prepare]. Each attempt has the time of limits.
func (s *Supervisor) Prepare(t *testing.T, limits Limits) error {
	s.stated, s.prepareTime, s.patience = s.Local.state(), time.Until(limits.Deadline), limits.Patience
	err := s.prepare(t)
	if errors.Is(err, errNeverIdle) && s.Local.Role == Queues && s.Local.bubble {
		if s.leaveBubble(t) == nil {
			return nil
		}
		s.LeftBubble = false
	}
	return err
}

func (s *Supervisor) prepare(t *testing.T) error {
	var first *death
	for admitted := math.MaxInt; ; {
		begun := 0
		limits := Limits{Deadline: time.Now().Add(s.prepareTime), Patience: s.patience}
		a, d, err := s.ask(t, request{State: s.stated, Limits: limits, Prepare: true, Admitted: admitted, Finalize: true}, func(progress) { begun++ })
		switch {
		case err != nil:
			return err
		case d == nil:
			s.Local.setState(a.State)
			if first != nil {
				s.Strays = append(s.Strays, s.trace(t, first, limits))
			}
			return a.Outcome.decode().Undecided
		case d.ofBubble && !s.stated.KeepsParts:
			s.stated.KeepsParts = true
		case d.ofBubble && !s.stated.Contract.RealTime:
			return s.leaveBubble(t)
		case d.ofBubble || d.crash == nil || begun == 0:
			return d.doubt()
		default:
			// Calibration takes a sequence that ends the process as it takes any other failure.
			first, admitted, s.diesEarly = d, begun-1, true
		}
	}
}

func (s *Supervisor) leaveBubble(t *testing.T) error {
	_ = s.stop() // goroutines of the part's package may be stuck in a bubble
	s.LeftBubble = true
	s.stated.Contract.RealTime, s.stated.Contract.VirtualTime = true, false
	return s.prepare(t)
}

// Play is [Local.Play].
func (s *Supervisor) Play(t *testing.T, steps []Step, limits Limits) Outcome {
	return s.play(t, request{Steps: steps, Limits: limits})
}

// Finalize runs the finalizers of the parts so far, to find out now whether they suit a bubble.
func (s *Supervisor) Finalize(t *testing.T, limits Limits) Outcome {
	return s.play(t, request{Limits: limits, Finalize: true})
}

func (s *Supervisor) play(t *testing.T, r request) Outcome {
	if time.Now().After(r.Limits.Deadline) {
		return Outcome{Undecided: ErrTooSlow}
	}
	r.State = s.Local.state()
	a, d, calls, err := s.follow(t, r)
	switch {
	case err != nil:
		return Outcome{Undecided: err}
	case d == nil && s.needsOutside(t, r, a):
		return s.restartOutside(t)
	case d == nil:
		s.Local.onMutexes = a.State.OnMutexes
		return a.Outcome.decode()
	case d.ofBubble && !s.Local.KeepsParts:
		s.Local.KeepsParts, s.stated.KeepsParts = true, true
		return s.play(t, r)
	case d.ofBubble && !s.Local.RealTime:
		return s.restartOutside(t)
	case d.ofBubble || d.crash == nil:
		return Outcome{Undecided: d.doubt()}
	case r.Limits.Traced || s.Knows(d.crash.Key):
		return Outcome{Failure: calls.diedOf(d)}
	}
	return Outcome{Failure: s.trace(t, d, r.Limits)}
}

func (s *Supervisor) restartOutside(t *testing.T) Outcome {
	if err := s.leaveBubble(t); err != nil {
		return Outcome{Undecided: err}
	}
	return Outcome{Undecided: ErrLeftBubble}
}

// needsOutside reports whether queues have failed only because synctest.Wait does not see all goroutines that work for them.
func (s *Supervisor) needsOutside(t *testing.T, r request, a *answer) bool {
	neverIdle := errors.Is(a.Outcome.decode().Undecided, errNeverIdle)
	if s.Local.Role != Queues || !s.Local.bubble || s.noControl || !a.Strangers && !neverIdle {
		return false
	}
	// A race or a leak may well stay away in one control.
	if f := a.Outcome.Failure; f != nil && (f.Threads != nil || f.Violation.ID == Grows.ID) {
		return false
	}
	r.State.Bubble, r.State.OnMutexes, r.State.Contract.RealTime = false, true, true
	r.Limits.Deadline = time.Now().Add(s.prepareTime)
	control, _, _, _ := s.follow(t, r)
	if control == nil {
		return false
	}
	s.noControl = control.Outcome.Undecided != ""
	return !s.noControl && control.Outcome.Failure == nil
}

// A callLog has the calls of a traced sequence, as far as they have begun.
type callLog struct{ Failure }

func (c *callLog) note(p progress) {
	c.played, c.Calls = p.Played, append(c.Calls, decodeCalls(p.Calls)...)
	if p.Threads != nil {
		c.Threads = decodeThreads(p.Threads)
	}
}

func (c *callLog) diedOf(d *death) *Failure {
	c.Violation, c.Site = *d.crash.With("the process goes on", d.crash.Seen), d.crash.Site
	return &c.Failure
}

// follow has a sequence played. A traced one gets a process of its own, so that a late death cannot be of another.
func (s *Supervisor) follow(t *testing.T, r request) (*answer, *death, *callLog, error) {
	if r.Limits.Traced {
		s.Stop()
	}
	calls := &callLog{Failure{Steps: r.Steps}}
	r.WarmUp = s.process == nil && !s.diesEarly
	a, d, err := s.ask(t, r, calls.note)
	if r.Limits.Traced && a != nil {
		if d = s.stop(); d != nil {
			a = nil
		}
	}
	return a, d, calls, err
}

// trace plays the last sequences of a dead process again, to find the calls that it has died of.
func (s *Supervisor) trace(t *testing.T, d *death, limits Limits) *Failure {
	limits.Traced, limits.Deadline = true, time.Now().Add(max(time.Until(limits.Deadline), limits.Patience))
	attempts := d.recent
	if slices.ContainsFunc(d.recent[0], func(step Step) bool { return step.Op == stepTogether }) {
		attempts = append(attempts, slices.Repeat(d.recent[:1], raceAttempts)...)
	}
	last := &callLog{Failure{Steps: d.recent[0]}}
	for i, steps := range attempts {
		if time.Now().After(limits.Deadline) {
			break
		}
		_, again, calls, _ := s.follow(t, request{State: s.Local.state(), Steps: steps, Limits: limits, Finalize: true})
		if again != nil && !again.ofBubble && again.crash != nil && again.crash.Key == d.crash.Key {
			return calls.diedOf(again)
		}
		if i == 0 {
			last = calls
		}
	}
	last.Untraced = true
	return last.diedOf(d)
}

// Connect starts a process, unless there is one. The other methods do so when they need to.
func (s *Supervisor) Connect() (err error) {
	if s.process == nil {
		s.process, err = startProcess(filepath.Join(s.Folder, "parts"), s.Start)
	}
	return err
}

// ask returns an answer, or else the death of the process, or else why there is no process.
func (s *Supervisor) ask(t *testing.T, r request, follow func(progress)) (*answer, *death, error) {
	if err := s.Connect(); err != nil {
		return nil, nil, err
	}
	p := s.process
	a := p.ask(r, follow)
	switch {
	case a == nil:
		s.process = nil
		p.stop()
		return nil, p.death(), nil
	case a.Failed && !s.hasRelayed:
		// Once is enough: under -race, each further sequence may fail for the same race.
		s.hasRelayed = true
		s.Stop()
		testlog.Print(t, p.testOutput())
		t.Fail()
	case a.Skipped && !a.Failed:
		s.Stop()
		testlog.Of(t).Skip(p.testOutput())
	case a.Spent:
		s.Stop()
	}
	return a, nil, nil
}

// Stop ends the present process. A later call starts another.
func (s *Supervisor) Stop() {
	if d := s.stop(); d != nil && !d.ofBubble {
		last := &callLog{Failure{Untraced: true}}
		s.Strays = append(s.Strays, last.diedOf(d))
	}
}

// stop returns the crash that has come before the process could end, or nil.
func (s *Supervisor) stop() *death {
	p := s.process
	if p == nil {
		return nil
	}
	s.process = nil
	p.stop()
	if d := p.death(); d.crash != nil && d.crash.Key != "" {
		return d
	}
	return nil
}
