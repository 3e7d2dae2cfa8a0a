package bridge

import (
	"context"
	"errors"
	"net/http/httptest"
	"strconv"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/handshake"
	carrier "github.com/assay/assay/impl/substrate/link"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/store"
)

// greet connects a dialer to a listener over the loopback interface, q.Times times.
func (b *nodeBridge) greet(q driver.GreetRequest) (any, error) {
	listens, err := configOf(q.Listener)
	if err != nil {
		return nil, err
	}
	dials, err := configOf(q.Dialer)
	if err != nil {
		return nil, err
	}
	here, there := &connRecorder{}, &connRecorder{news: make(chan struct{}, 1), ends: q.Nothing}
	listens.Observe, dials.Observe = observe.Bag{Logger: here}, observe.Bag{Logger: there}
	if q.Nothing {
		listens.StorageFor = func(string) (store.Store, error) { return nil, nil }
	}
	dials.Backoff = there.wait
	dials.Handler.Event = there.happened
	l, err := substrate.NewListener(listens)
	if err != nil {
		return nil, refusedSubstrate(err)
	}
	server := httptest.NewServer(l)
	defer server.Close()
	for range q.Times {
		if err = there.dial(strings.Replace(server.URL, "http", "ws", 1), dials); err != nil {
			break
		}
	}
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	if err := errors.Join(err, l.Close(ctx)); err != nil {
		return nil, refusedSubstrate(err)
	}
	return driver.GreetReply{Ready: there.ready, Codes: append([]int{}, there.codes...), Listen: here.lines(), Dial: there.lines()}, nil
}

// A connRecorder records the logs and connection results of the dialer or the listener.
type connRecorder struct {
	ends bool          // the listener is expected to close each connection
	news chan struct{} // signalled when a dial has finished

	mu    sync.Mutex
	logs  []driver.LogLine
	ready int
	codes []int
	begun bool // the current dial has made its attempt
	over  bool // the current dial has finished
}

// wait is a backoff function that allows one attempt per dial.
func (s *connRecorder) wait(time.Duration) time.Duration {
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.begun {
		return time.Hour
	}
	s.begun = true
	return 0
}

// dial makes one connection attempt. It waits until the attempt fails or the connection is ready or, if s.ends is set, closed.
func (s *connRecorder) dial(url string, c substrate.Config) error {
	s.mu.Lock()
	s.begun, s.over = false, false
	s.mu.Unlock()
	ctx, cancel := context.WithTimeout(context.Background(), 10*time.Second)
	defer cancel()
	type dialled struct {
		p   *substrate.Peer
		err error
	}
	attempts, stop := context.WithCancel(ctx)
	defer stop()
	result := make(chan dialled, 1)
	go func() {
		p, err := substrate.Dial(attempts, url, c)
		result <- dialled{p, err}
	}()
	var r dialled
	select {
	case <-s.news:
		stop()
		r = <-result
	case r = <-result:
		if r.p != nil {
			select {
			case <-s.news:
			case <-ctx.Done():
				return errors.Join(context.Cause(ctx), r.p.Close(ctx))
			}
		}
	}
	if r.p != nil {
		return r.p.Close(ctx)
	}
	if e, ok := errors.AsType[*substrate.ConfigError](r.err); ok {
		return e
	}
	return context.Cause(ctx)
}

// end records the close code of the current dial and signals that it has finished. Later calls are ignored.
func (s *connRecorder) end(code int) {
	if s.news == nil || s.over {
		return
	}
	s.over = true
	if code != 0 {
		s.codes = append(s.codes, code)
	}
	s.news <- struct{}{}
}

// Log implements [observe.Logger].
func (s *connRecorder) Log(level observe.Level, msg string, f observe.Fields) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.logs = append(s.logs, driver.LogLine{Level: level.String(), Msg: formatLog(msg, f)})
	if end, ok := errors.AsType[*carrier.EndError](f.Err); ok {
		s.end(int(end.Code))
	} else if failure, ok := errors.AsType[*handshake.Failure](f.Err); ok {
		s.end(int(failure.CloseCode))
	}
}

// happened records a connection's ready and ended events.
func (s *connRecorder) happened(e substrate.Event) {
	s.mu.Lock()
	defer s.mu.Unlock()
	code, err := strconv.Atoi(e.Code)
	switch {
	case e.Name == substrate.EventReady && !s.over:
		s.ready++
		if !s.ends {
			s.end(0)
		}
	case e.Name == substrate.EventEnded && err == nil:
		s.end(code)
	}
}

func (s *connRecorder) lines() []driver.LogLine {
	s.mu.Lock()
	defer s.mu.Unlock()
	return append([]driver.LogLine{}, s.logs...)
}

// backoff returns the dialer's wait before each of a series of connection attempts.
func (b *nodeBridge) backoff(q driver.BackoffRequest) (any, error) {
	var life carrier.Backoff
	waits := []float64{}
	for _, a := range q.Attempts {
		life.Jitter = nil
		if draw := a.Draw; draw != nil {
			life.Jitter = func(most time.Duration) time.Duration { return time.Duration(*draw * float64(most)) }
		}
		waits = append(waits, float64(life.Next())/float64(time.Millisecond))
		if a.Ready != nil {
			life.Ready(time.Duration(*a.Ready) * time.Millisecond)
		}
	}
	return driver.BackoffReply{Waits: waits}, nil
}
