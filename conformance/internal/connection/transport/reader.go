package transport

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/neterr"
)

// Ending says how a connection ended.
type Ending int

// The ways in which a connection ends.
const (
	Open   Ending = iota // it has not ended
	EOF                  // the target closed it
	Reset                // it was reset; bytes in flight may be lost
	Broken               // another I/O error
	Ours                 // this side closed it
)

// String returns a phrase for a report.
func (e Ending) String() string {
	return [...]string{"open", "closed by the target", "reset", "broken", "closed by us"}[e]
}

// Events of a transcript that are no [Ending]. Result files hold them, so their words are fixed.
const (
	EventConnected = "connected"
	EventReset     = "reset by us"
	EventHeld      = "held: nothing is read"
	EventHangUp    = "ended by us without a Close frame"

	closeFrameEvent = "Close frame with status %d sent by us"
)

// EventCloseFrame returns the event for a WebSocket Close frame that this side sends.
func EventCloseFrame(status int) string { return fmt.Sprintf(closeFrameEvent, status) }

// IsOrderlyEnd reports whether an event is one of those with which this side ends every connection that it no longer needs.
func IsOrderlyEnd(event string) bool {
	return event == Ours.String() || event == EventCloseFrame(NormalClosure)
}

// CloseFrameStatus returns the status in an event of [EventCloseFrame]; 0 for any other event.
func CloseFrameStatus(event string) (status int) {
	_, _ = fmt.Sscanf(event, closeFrameEvent, &status)
	return status
}

// A Chunk is what one read brought.
type Chunk struct {
	Data []byte
	At   time.Time // arrival
}

// Bounds of what one connection may bring in.
const (
	maxUnread   = 8 << 20  // bytes buffered before reading pauses (back-pressure)
	maxReceived = 96 << 20 // bytes in all before the connection is given up as a flood
)

// ErrFlood ends a connection over which a target sent more than a Reader takes in.
var ErrFlood = errors.New("target sent over 96 MiB on one connection")

// A Log records what happens on one connection.
type Log interface {
	Bytes(direction string, p []byte)
	Event(text string)
}

// A Reader reads a stream in its own goroutine, so that arrival times do not depend on when the caller looks.
type Reader struct {
	stream Stream
	log    Log

	wake chan struct{} // holds a token when something changed
	room chan struct{} // holds a token when the reader may go on
	done chan struct{}

	mu     sync.Mutex
	unread []Chunk
	size   int
	total  int
	held   bool
	holdAt int // the total at which held is set; 0: none
	ending Ending
	ended  time.Time
	closed bool
	news   chan<- struct{} // see Notify
}

// NewReader starts reading s. [Reader.End] stops it.
func NewReader(s Stream, log Log) *Reader {
	r := &Reader{stream: s, log: log, wake: make(chan struct{}, 1), room: make(chan struct{}, 1), done: make(chan struct{})}
	go r.pump()
	return r
}

func (r *Reader) pump() {
	defer close(r.done)
	// Most connections carry a few hundred bytes, and a run opens thousands.
	buf := make([]byte, 4<<10)
	for {
		for r.paused() {
			<-r.room
		}
		n, err := r.stream.Read(buf)
		now := time.Now()
		if n > 0 {
			data := append([]byte(nil), buf[:n]...)
			r.log.Bytes("<", data)
			r.mu.Lock()
			r.unread = append(r.unread, Chunk{data, now})
			r.size += n
			r.total += n
			r.holdIfDue()
			if r.total > maxReceived && err == nil {
				err = ErrFlood
			}
			r.mu.Unlock()
			r.announce()
		}
		if n == len(buf) && n < 64<<10 {
			buf = make([]byte, 64<<10)
		}
		if err != nil {
			r.finish(err, now)
			return
		}
	}
}

// paused reports whether reading waits: because of Hold, or for the caller to take what is unread.
func (r *Reader) paused() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return !r.closed && (r.held || r.size > maxUnread)
}

// Hold pauses or resumes reading. A read that has begun still ends.
func (r *Reader) Hold(held bool) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.held, r.holdAt = held, 0
	signal(r.room)
}

// HoldAfter pauses reading once so many bytes have been read in all.
func (r *Reader) HoldAfter(total int) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.holdAt = total
	r.holdIfDue()
}

// holdIfDue needs r.mu.
func (r *Reader) holdIfDue() { r.held = r.held || r.holdAt > 0 && r.total >= r.holdAt }

func (r *Reader) finish(err error, now time.Time) {
	r.mu.Lock()
	r.ended = now
	switch {
	case r.closed:
		r.ending = Ours
	case errors.Is(err, io.EOF):
		r.ending = EOF
	case neterr.Reset(err):
		r.ending = Reset
	default:
		r.ending = Broken
	}
	e := r.ending
	r.mu.Unlock()
	if e == Broken {
		r.log.Event("broken: " + err.Error())
	} else if ws, ok := r.stream.(*WebSocket); ok && e == EOF && ws.CloseCode() != 0 {
		r.log.Event(fmt.Sprintf("%s with WebSocket status %d", e, ws.CloseCode()))
	} else {
		r.log.Event(e.String())
	}
	r.announce()
}

// Notify has the reader put a token into news, if that has room, whenever bytes arrive or the connection ends.
func (r *Reader) Notify(news chan<- struct{}) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.news = news
}

func (r *Reader) announce() {
	r.mu.Lock()
	defer r.mu.Unlock()
	signal(r.wake)
	signal(r.news)
}

func signal(ch chan<- struct{}) {
	select {
	case ch <- struct{}{}:
	default:
	}
}

// Next returns the next bytes that arrived. It waits until deadline; ok is false when nothing
// arrived by then or the connection has ended, which Ending tells apart.
func (r *Reader) Next(ctx context.Context, deadline time.Time) (chunk Chunk, ok bool) {
	for expired := false; ; {
		r.mu.Lock()
		if len(r.unread) > 0 && ctx.Err() == nil {
			chunk = r.unread[0]
			r.unread = r.unread[1:]
			r.size -= len(chunk.Data)
			r.mu.Unlock()
			signal(r.room)
			return chunk, true
		}
		over, held := r.ending != Open, r.held
		r.mu.Unlock()
		if over || expired || ctx.Err() != nil {
			return Chunk{}, false
		}
		expired = r.timesOut(ctx, deadline)
		if expired && !held && readable(r.stream) {
			r.awaitRead()
		}
	}
}

// timesOut waits for the reading goroutine or the end of ctx, and reports whether the deadline came first.
func (r *Reader) timesOut(ctx context.Context, deadline time.Time) bool {
	select {
	case <-r.wake:
		return false
	default:
	}
	wait := time.Until(deadline)
	// A poll gets no timer. Go 1.26's race detector crashes when goroutines on virtual time select on timers that are due already.
	if wait <= 0 {
		return true
	}
	select {
	case <-r.wake:
		return false
	case <-ctx.Done():
		return false
	case <-time.After(wait):
		return true
	}
}

// readingTime is how long the reading goroutine gets for bytes that have arrived. They may be a part of a TLS record, which it does not
// hand out.
const readingTime = 50 * time.Millisecond

// awaitRead keeps a deadline from passing over bytes that came in time, and that only this process was late for.
func (r *Reader) awaitRead() {
	select {
	case <-r.wake:
	case <-time.After(readingTime):
	}
}

// Ending reports how the connection ended and when; Open if it has not.
func (r *Reader) Ending() (Ending, time.Time) {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.ending, r.ended
}

// End closes the stream by calling close, and waits for the goroutine.
func (r *Reader) End(close func() error) {
	r.mu.Lock()
	r.closed = true
	r.mu.Unlock()
	_ = close()
	signal(r.room)
	<-r.done
}

// Closed reports whether [Reader.End] has been called.
func (r *Reader) Closed() bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return r.closed
}
