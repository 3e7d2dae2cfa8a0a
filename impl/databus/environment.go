package databus

import (
	"crypto/rand"
	"encoding/hex"
	"sync"
	"time"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/signal"
	"github.com/assay/assay/impl/databus/writer"
)

// An Environment holds what the tabs of one origin share, and one tab's clock and source of randomness.
type Environment struct {
	// Storage is the shared storage. Nil selects local mode (DATABUS-DEGRADE-001).
	Storage writer.Storage
	// Open opens the named channel. Until the channel is closed, it passes frames from other tabs to receive, one at a time and never
	// from inside a call made by the bus. Nil selects local mode.
	Open func(name string, receive func(signal.Frame)) (cluster.Channel, error)
	// Clock provides time and timers. It must not run a callback from inside a call made by the bus. Nil means the system clock.
	Clock cluster.Clock
	// Defer runs f once, as a separate task outside any call made by the bus; f flushes the current task's writes to the storage. If
	// Defer is nil, they are flushed at the end of that task, before the application is called.
	Defer func(f func())
	// Go runs a function that blocks on the transport. A bus submits these functions one at a time, each as soon as the previous one
	// has finished its work. Go is called from inside the bus and must not run f synchronously. Nil means a new goroutine.
	Go func(f func())
	// RandomID returns a unique id. If it is nil, ids are 16 random hexadecimal digits.
	RandomID func() string
}

// A Renewer is a storage that is notified when its bus begins a task; each call, frame, message and timer is one task. Reads during the
// task may return a snapshot from that moment, plus the bus's own later writes. A Renewer must not be shared between buses.
type Renewer interface {
	Renew()
}

// A Settler is a channel that is notified when a task of its bus has ended and its writes are in the storage, as far as the storage
// accepted them; with [Environment.Defer] the writes happen later. The channel may hold back the task's frames until then. Otherwise
// another tab could receive a frame before it can read the record behind it, and wrongly reject the frame (DATABUS-FENCE-002). A closed
// channel holds nothing back.
type Settler interface {
	Settle()
}

// normal returns e with its defaults filled in.
func (e Environment) normal() Environment {
	if e.Clock == nil {
		e.Clock = wallClock{}
	}
	if e.Go == nil {
		e.Go = func(f func()) { go f() }
	}
	if e.RandomID == nil {
		e.RandomID = randomID
	}
	return e
}

func randomID() string {
	var octets [8]byte
	_, _ = rand.Read(octets[:]) // never fails
	return hex.EncodeToString(octets[:])
}

// wallClock is the system clock.
type wallClock struct{}

func (wallClock) Now() int64 { return time.Now().UnixMilli() }

func (wallClock) After(ms int64, f func()) (stop func()) {
	t := time.AfterFunc(time.Duration(ms)*time.Millisecond, f)
	return func() { t.Stop() }
}

func (wallClock) Every(ms int64, f func()) (stop func()) {
	r := &repeat{period: time.Duration(ms) * time.Millisecond, f: f}
	r.mu.Lock()
	defer r.mu.Unlock()
	r.timer = time.AfterFunc(r.period, r.fire)
	return r.stop
}

// repeat is a timer that starts again each time it fires.
type repeat struct {
	period  time.Duration
	f       func()
	mu      sync.Mutex
	timer   *time.Timer
	stopped bool
}

func (r *repeat) fire() {
	r.mu.Lock()
	if r.stopped {
		r.mu.Unlock()
		return
	}
	r.timer.Reset(r.period)
	r.mu.Unlock()
	r.f()
}

func (r *repeat) stop() {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.stopped = true
	r.timer.Stop()
}
