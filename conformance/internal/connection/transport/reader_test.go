package transport

import (
	"io"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

// endless is a stream that yields bytes even after it was closed, as a TLS connection does with what it
// has already decrypted, until it has yielded so many more.
type endless struct {
	closed chan struct{}
	after  int
}

func (e *endless) Read(p []byte) (int, error) {
	select {
	case <-e.closed:
		e.after--
		if e.after < 0 {
			return 0, io.ErrClosedPipe
		}
	default:
	}
	return len(p), nil
}

func (e *endless) Write(p []byte) (int, error)      { return len(p), nil }
func (e *endless) CloseWrite() error                { return nil }
func (e *endless) SetWriteDeadline(time.Time) error { return nil }
func (e *endless) Reset() error                     { return e.Close() }

func (e *endless) Close() error {
	select {
	case <-e.closed:
	default:
		close(e.closed)
	}
	return nil
}

// A connection whose buffer is full can be ended, whatever its stream still yields.
func TestFullConnectionEnds(t *testing.T) {
	for _, after := range []int{0, 1, 5} {
		c := NewReader(&endless{closed: make(chan struct{}), after: after}, noLog{})
		for {
			c.mu.Lock()
			full := c.size > maxUnread
			c.mu.Unlock()
			if full {
				break
			}
			<-c.wake
		}
		c.End(c.stream.Close)
		if e, _ := c.Ending(); e != Ours {
			t.Errorf("ended as %v", e)
		}
	}
}

// silent is a stream on which nothing arrives.
type silent struct{ endless }

func (s *silent) Read([]byte) (int, error) {
	<-s.closed
	return 0, io.ErrClosedPipe
}

// It polls from many goroutines, so that the race detector crashes if a poll uses a timer: see [Reader.timesOut].
func TestPollingTakesNoTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		began := time.Now()
		var pollers sync.WaitGroup
		for range 8 {
			pollers.Go(func() {
				r := NewReader(&silent{endless{closed: make(chan struct{})}}, noLog{})
				defer r.End(r.stream.Close)
				for range 50_000 {
					if _, ok := r.Next(t.Context(), began); ok {
						t.Error("a silent stream yields bytes")
						return
					}
				}
			})
		}
		pollers.Wait()
		if took := time.Since(began); took != 0 {
			t.Errorf("polling took %v", took)
		}
	})
}

// piped is a stream whose bytes a test writes.
type piped struct {
	endless
	from *io.PipeReader
}

func (p *piped) Read(buffer []byte) (int, error) { return p.from.Read(buffer) }

func TestNotifyTellsOfBytesAndOfTheEnd(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		from, to := io.Pipe()
		r, news := NewReader(&piped{from: from}, noLog{}), make(chan struct{}, 1)
		r.Notify(news)
		told := func() bool {
			synctest.Wait()
			select {
			case <-news:
				return true
			default:
				return false
			}
		}
		if told() {
			t.Error("there is news of a silence")
		}
		if _, err := to.Write([]byte("a")); err != nil || !told() {
			t.Errorf("there is no news of bytes (%v)", err)
		}
		if err := to.Close(); err != nil || !told() {
			t.Errorf("there is no news of the end (%v)", err)
		}
	})
}

type noLog struct{}

func (noLog) Bytes(string, []byte) {}
func (noLog) Event(string)         {}
