package play

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/runner/stall"
)

const brokerDialTimeout = 2 * time.Second

// Err returns why no run can be played; nil while they can.
func (s *Setup) Err() error {
	if s.Mixed() {
		return fmt.Errorf("a receiver got %s, a message of another run: the driver must give each run its own topic and client id", short(*s.foreign.Load()))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	return context.Cause(s.epoch)
}

// stop ends all runs with err.
func (s *Setup) stop(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.endEpoch(err)
}

// A serverGoneError says that the broker or the database no longer accepts connections.
type serverGoneError struct {
	server, address string
	cause           error
}

func (e *serverGoneError) Error() string {
	return fmt.Sprintf("the %s at %s is gone (%v)", e.server, e.address, e.cause)
}

func (s *Setup) serverIsGone() bool {
	_, gone := errors.AsType[*serverGoneError](s.Err())
	return gone
}

// dialServers returns a [serverGoneError] for the first server that does not accept a connection.
func (s *Setup) dialServers() error {
	if err := s.Dial(s.Broker); err != nil {
		return &serverGoneError{Broker, s.Broker, err}
	}
	if err := s.Dial(s.Database); err != nil {
		return &serverGoneError{"database", s.Database, err}
	}
	return nil
}

// Dial reports why a server does not accept a connection; nil if the address is empty.
func (s *Setup) Dial(address string) (err error) {
	if address == "" {
		return nil
	}
	gaveUp := stall.Repeat(brokerDialTimeout, func(_ float64, tolerated time.Duration) time.Duration {
		began := time.Now()
		var c network.Conn
		if c, err = network.DialWithin(s.base, address, brokerDialTimeout); err == nil {
			_ = c.Close() // it has been accepted
		} else if stalled := s.Stalled(began); stalled >= tolerated {
			return stalled
		}
		return 0
	})
	return cmp.Or(gaveUp, errors.Unwrap(err), err)
}

// checkServers ends all runs if the broker or the database is gone. A proxy calls it when it cannot reach its server.
func (s *Setup) checkServers() {
	select {
	case s.checking <- struct{}{}:
		defer func() { <-s.checking }()
	default:
		return
	}
	if s.Err() != nil {
		return
	}
	// One refusal may be a full backlog.
	time.Sleep(2 * moment)
	if err := s.dialServers(); err != nil {
		s.stop(err)
	}
}

// Recheck is Err after a look at the broker, which may have gone unnoticed or have been restarted.
func (s *Setup) Recheck() error {
	switch {
	case s.serverIsGone() && s.dialServers() == nil:
		s.mu.Lock()
		s.epoch, s.endEpoch = context.WithCancelCause(s.base)
		s.mu.Unlock()
	case s.Broker != "" || s.Database != "":
		s.checkServers()
	}
	return s.Err()
}

// errOverloaded marks the errors that too many runs at once can cause.
var errOverloaded = errors.New("the driver or the broker has stalled")

// OneMessage is the plainest schedule.
var OneMessage = Schedule{Steps: []Step{{Burst: make(Messages, 1)}}}

// control shows that driver, broker and machine work, so that a stall is its own run's. Runs that ask at once share one.
func (r *run) control(ctx context.Context) error {
	if ctx.Err() != nil {
		return ctx.Err() // the other runs must not share that
	}
	asked, g := time.Now(), r.life
	g.controlling.Lock()
	defer g.controlling.Unlock()
	if g.controlled.After(asked) {
		return g.controlErr
	}
	var began time.Time
	o := r.validRun(ctx, g, OneMessage, Options{Timing: r.timing, Unjudged: true, pulse: true}, func(fresh *run) *Outcome {
		began = fresh.began
		return fresh.play(ctx)
	})
	g.controlErr = nil
	if o.voidedBy > 0 {
		g.controlErr = o.Err
	} else if o.Counts.Arrived == 0 || time.Since(began) > 5*r.timing.Reply {
		g.controlErr = fmt.Errorf("%w: a new run without faults does not work promptly either; try --parallel 1%s", errOverloaded, r.printed(g))
	}
	g.controlled = time.Now()
	return g.controlErr
}

// Close ends the drivers, and removes their stores.
func (s *Setup) Close() {
	s.stop(context.Canceled)
	s.watchers.Wait()
	if s.stateRoot != "" {
		_ = os.RemoveAll(s.stateRoot) // a temporary folder
	}
}

// Printed returns the last error or line of the driver's log, as the end of a sentence.
func (s *Setup) Printed() string { return s.printed(s.sharedGeneration()) }

func (s *Setup) printed(g *generation) string {
	for _, side := range []string{Receiver, Sender} {
		if p := g.process(side); p != nil && p.Printed() != "" {
			return s.Hide(p.Printed())
		}
	}
	return ""
}

// Output returns the last lines of the driver's log, or of one that has exited, unless it is a server that has gone.
func (s *Setup) Output() string {
	if s.serverIsGone() {
		return ""
	}
	s.mu.Lock()
	text, g := cmp.Or(s.lastWords, s.exits.output), s.shared
	s.mu.Unlock()
	if g != nil && text == "" && g.process(Sender) != nil {
		text = g.process(Sender).LastLines()
	}
	return s.Hide(text)
}

// Hide masks in the log of driver or broker what the first run has sent as a handshake.
func (s *Setup) Hide(text string) string {
	if h := s.first.Load(); h != nil && text != "" {
		return h.masker(s.Masker).Text(text)
	}
	return text
}
