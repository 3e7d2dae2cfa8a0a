package bridge

import (
	"context"
	"fmt"
	"runtime"
	"sync"
	"time"

	"github.com/assay/assay/conformance/adapter"
)

// settled is how long an ask may neither end nor wait before the bus is at fault.
const settled = 5 * time.Second

// lookEvery is how often an ask that has not come back is looked at: an answer wakes the bridge by itself, waiting does not.
const lookEvery = 50 * time.Microsecond

// A series is calls of Next, one after the other on one goroutine. It ends at an error, and behind a call that was seen to wait.
type series struct {
	sub   Subscription
	ended chan struct{}

	mu     sync.Mutex
	left   int   // calls, with the one under way; negative: no limit
	frames []any // that settle has not returned yet
	err    error
}

// startSeries asks n times, or without a limit if n is negative.
func (g *bridge) startSeries(sub Subscription, n int) *series {
	s := &series{sub: sub, left: n, ended: make(chan struct{})}
	g.asks.Go(func() {
		defer close(s.ended)
		for s.record(next(g.ctx, sub)) && g.ctx.Err() == nil {
		}
	})
	return s
}

func next(ctx context.Context, sub Subscription) (frame any, err error) {
	defer func() {
		if v := recover(); v != nil {
			err = &adapter.TargetError{Name: "panic", Message: fmt.Sprint(v)}
		}
	}()
	return sub.Next(ctx)
}

// record keeps the answer to an ask, and reports whether another ask follows.
func (s *series) record(frame any, err error) (more bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.err = err; err != nil {
		s.left = 0
		return false
	}
	s.frames = append(s.frames, frame)
	s.left--
	return s.left != 0
}

// settle waits until the series has ended or an ask of it waits, and returns the frames that have come since the last call.
func (s *series) settle(ctx context.Context) (frames []any, waits bool, err error) {
	runtime.Gosched()
	for progress := time.Now(); ; {
		more, state, err := s.look()
		if frames = append(frames, more...); state != underWay {
			return frames, state == waiting, err
		}
		if more != nil {
			progress = time.Now()
		} else if time.Since(progress) > settled {
			return nil, false, fmt.Errorf("next has neither come back nor is it waiting after %v", settled)
		}
		select {
		case <-s.ended:
		case <-time.After(lookEvery):
		}
		if ctx.Err() != nil {
			return nil, false, context.Cause(ctx)
		}
	}
}

type seriesState int

const (
	underWay seriesState = iota
	waiting
	over
)

// look takes the frames so far. The lock keeps the series from asking again between the sight of a waiting ask and its end.
func (s *series) look() (frames []any, state seriesState, err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	frames, s.frames = s.frames, nil
	switch {
	case s.left == 0:
		return frames, over, s.err
	case s.sub.Waiting():
		s.left = 1
		return frames, waiting, nil
	}
	return frames, underWay, nil
}
