package play

import (
	"context"
	"errors"
	"fmt"
	"net"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

const (
	maxDriverRestarts = 10
	brokerDialTimeout = 2 * time.Second
)

var errDriverRestarted = errors.New("the driver was restarted, because another program had taken a port that it was to listen at")

// A generation is one life of driver and broker. A run that outlives its generation says nothing about the library.
type generation struct {
	library driver.Library
	process *driver.Process // the library, if that is a program
	ctx     context.Context // ends with the reason
	end     context.CancelCauseFunc
}

func newGeneration(library driver.Library) *generation {
	g := &generation{library: library}
	g.process, _ = library.(*driver.Process)
	g.ctx, g.end = context.WithCancelCause(context.Background())
	return g
}

func (s *Setup) generation() *generation {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.current
}

// Err returns why no run can be played; nil while they can.
func (s *Setup) Err() error {
	if s.Mixed() {
		return fmt.Errorf("a receiver got %s, a message of another run: the driver must give each run its own topic and client id", short(*s.foreign.Load()))
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	g := s.current
	if g.ctx.Err() == nil && g.process != nil && g.process.Err() != nil {
		s.driverEnded(g)
	}
	return context.Cause(s.current.ctx)
}

// driverEnded starts the driver again if it may have died of a port that another program took. Assay has to release a port before
// the driver can bind it, and most drivers do not survive a failed bind.
func (s *Setup) driverEnded(g *generation) {
	err := g.process.Err()
	g.process.Close()
	taken := false
	for port := range s.lent {
		taken = taken || proxy.InUse(port)
	}
	if taken && s.restarts < maxDriverRestarts {
		if p, startErr := g.process.Again(); startErr == nil {
			s.restarts++
			s.current = newGeneration(p)
			g.end(errDriverRestarted)
			return
		}
	}
	g.end(errors.New(s.Hide(err.Error())))
}

// lendPort returns a port for the driver to listen at, which counts as its own until release.
func (s *Setup) lendPort() (port int, release func(), err error) {
	port, unclaim, err := proxy.FreePort()
	if err != nil {
		return 0, nil, err
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	s.lent[port] = true
	return port, func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		delete(s.lent, port)
		unclaim()
	}, nil
}

// A brokerGoneError ends a generation whose broker no longer accepts connections.
type brokerGoneError struct {
	address string
	cause   error
}

func (e *brokerGoneError) Error() string {
	return fmt.Sprintf("the broker at %s is gone (%v)", e.address, e.cause)
}

// DialBroker reports why the broker does not accept a connection.
func (s *Setup) DialBroker() error {
	c, err := net.DialTimeout("tcp", s.Broker, brokerDialTimeout)
	if err != nil {
		return errors.Unwrap(err)
	}
	return c.Close()
}

// checkBroker ends a generation if its broker is gone. A proxy calls it when it cannot reach the broker.
func (s *Setup) checkBroker(g *generation) {
	if !s.checking.TryLock() {
		return
	}
	defer s.checking.Unlock()
	if g.ctx.Err() != nil {
		return
	}
	// One refusal may be a full backlog.
	time.Sleep(2 * moment)
	if err := s.DialBroker(); err != nil {
		g.end(&brokerGoneError{s.Broker, err})
	}
}

// Recheck is Err after a look at the broker, which may have gone unnoticed or have been restarted.
func (s *Setup) Recheck() error {
	g := s.generation()
	_, gone := errors.AsType[*brokerGoneError](context.Cause(g.ctx))
	switch {
	case gone && s.DialBroker() == nil:
		s.mu.Lock()
		s.current = newGeneration(g.library)
		s.mu.Unlock()
	case s.Broker != "":
		s.checkBroker(g)
	}
	return s.Err()
}

// GiveUp ends all runs with err, unless some run has made progress since that time.
func (s *Setup) GiveUp(since time.Time, err error) {
	if s.active.Load() < since.UnixNano() {
		s.generation().end(err)
	}
}

// Close ends the driver.
func (s *Setup) Close() {
	if p := s.generation().process; p != nil {
		p.Close()
	}
}

// Printed returns the last error or line of the driver's log, as the end of a sentence.
func (s *Setup) Printed() string {
	if p := s.generation().process; p != nil {
		return s.Hide(p.Printed())
	}
	return ""
}

// Output returns the last lines of the driver's log, unless it is the broker that has gone.
func (s *Setup) Output() string {
	g := s.generation()
	if _, gone := errors.AsType[*brokerGoneError](context.Cause(g.ctx)); gone || g.process == nil {
		return ""
	}
	return s.Hide(g.process.LastLines())
}

// Hide masks in the log of driver or broker what the first run has sent as a handshake.
func (s *Setup) Hide(text string) string {
	if h := s.first.Load(); h != nil && text != "" {
		return h.masker(s.Masker).Text(text)
	}
	return text
}
