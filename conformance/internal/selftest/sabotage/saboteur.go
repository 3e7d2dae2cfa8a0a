package sabotage

import (
	"bufio"
	"context"
	"errors"
	"io"
	"iter"
	"sync"
	"time"
)

// A Role is what a unit is to its protocol.
type Role int

// The roles.
const (
	// Answer is anything that has no other role.
	Answer Role = iota
	// Greeting opens a connection: CONNECTED, or the head of a response.
	Greeting
	// Message is a message or an event that somebody has published.
	Message
	// Filler means nothing, as a heart-beat between frames. It is not counted.
	Filler
)

// A Unit is one frame, event or answer of the target.
type Unit struct {
	Bytes []byte
	Role  Role
	// Noise is something that may follow the unit and answers no question; nil: that of the unit before it.
	Noise []byte
}

// A Protocol cuts what a target sends on one connection into units, until a read fails.
type Protocol func(*bufio.Reader) iter.Seq[Unit]

// Both pauses are below the reply deadline, so that a wait which any byte renews would never end.
const noisePause, dripPause = 100 * time.Millisecond, 1500 * time.Millisecond

// ErrExited ends a [Saboteur.Copy] when the target's process ends.
var ErrExited = errors.New("the saboteur has ended the target's process")

// A Saboteur carries out one fault. It is safe for concurrent use.
type Saboteur struct {
	fault Fault
	// begun is closed at the first unit that the fault can affect.
	begun   chan struct{}
	dialled dialled

	mu       sync.Mutex
	began    time.Time
	units    int
	messages int // since the fault has begun
	spoiled  int
}

// New returns a saboteur. With the zero fault it only counts units.
func New(f Fault) *Saboteur { return &Saboteur{fault: f, begun: make(chan struct{})} }

// Units returns how many units the target has sent.
func (s *Saboteur) Units() int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.units
}

// TookEffect reports whether a unit was withheld or delayed.
func (s *Saboteur) TookEffect() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.spoiled > 0
}

// spoils counts a unit, and reports whether the fault affects it. frozen says that its connection is the frozen one.
func (s *Saboteur) spoils(role Role, frozen bool) (spoils bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if role == Filler {
		return frozen || s.hasBegun() && s.fault.Kind.isTotal()
	}
	if s.units++; s.units == s.fault.From {
		s.began = time.Now()
		close(s.begun)
	}
	switch {
	case !s.hasBegun():
	case s.fault.Kind == Freeze:
		spoils = frozen || s.units == s.fault.From
	case s.fault.Kind == Drop && role == Message:
		spoils = s.messages%s.fault.Every == 0
		s.messages++
	case s.fault.Kind == Noise:
		spoils = role != Greeting
	default:
		spoils = s.fault.Kind.isTotal()
	}
	if spoils {
		s.spoiled++
	}
	return spoils
}

func (s *Saboteur) hasBegun() bool {
	select {
	case <-s.begun:
		return true
	default:
		return false
	}
}

// Copy passes on what the target sends on one connection, as far as the fault allows. It returns nil when the end of the connection is
// to be passed on too; a connection that has fallen silent stays open until ctx ends. If ctx stems from a case of [Saboteur.Run], that
// case answers for the units that are spoiled.
func (s *Saboteur) Copy(ctx context.Context, to io.Writer, from io.Reader, cut Protocol) error {
	ctx, cancel := context.WithCancel(ctx)
	var noisy sync.WaitGroup
	defer noisy.Wait()
	defer cancel()
	out := &output{to: to}
	if s.fault.Kind == Noise {
		noisy.Go(func() { out.chatter(ctx, s.begun) })
	}
	frozen := false
	for unit := range cut(bufio.NewReader(from)) {
		spoiled := s.spoils(unit.Role, frozen)
		if spoiled && unit.Role != Filler {
			attemptOf(ctx).spoil(unit)
		}
		var err error
		switch {
		case !spoiled:
			err = out.write(unit)
		case s.fault.Kind == Exit:
			err = ErrExited
		case s.fault.Kind == Drip:
			err = drip(ctx, to, unit.Bytes)
		case s.fault.Kind == Freeze:
			frozen = true
		}
		if err != nil {
			return err
		}
	}
	if frozen || s.hasBegun() && (s.fault.Kind == Silence || s.fault.Kind == Noise) {
		<-ctx.Done()
	}
	return ctx.Err()
}

// An output keeps noise out of the middle of a unit.
type output struct {
	mu    sync.Mutex
	to    io.Writer
	noise []byte
}

func (o *output) write(unit Unit) error {
	o.mu.Lock()
	defer o.mu.Unlock()
	if unit.Noise != nil {
		o.noise = unit.Noise
	}
	_, err := o.to.Write(unit.Bytes)
	return err
}

func (o *output) chatter(ctx context.Context, begun <-chan struct{}) {
	select {
	case <-begun:
	case <-ctx.Done():
	}
	for sleep(ctx, noisePause) {
		o.mu.Lock()
		if o.noise != nil {
			_, _ = o.to.Write(o.noise) // whoever ends the connection also ends ctx
		}
		o.mu.Unlock()
	}
}

func drip(ctx context.Context, to io.Writer, p []byte) error {
	for i := range p {
		if !sleep(ctx, dripPause) {
			return ctx.Err()
		}
		if _, err := to.Write(p[i : i+1]); err != nil {
			return err
		}
	}
	return nil
}

// sleep reports false if ctx has ended first.
func sleep(ctx context.Context, d time.Duration) bool {
	select {
	case <-time.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}
