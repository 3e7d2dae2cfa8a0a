package play

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest/internal/driver"
	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
	"github.com/assay/assay/conformance/internal/casecontext"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/network"
	"github.com/assay/assay/model/deliverymodel"
)

// A Setup is a library with the way in which its two sides reach each other. All runs share it.
type Setup struct {
	// Library is one in this process. Without it, Command is the driver's command line.
	Library driver.Library
	Command string

	Broker  string // host:port; empty: one side listens
	Listens string // that side
	Expect  deliverymodel.Guarantees
	// Target controls the broker's process.
	Target casecontext.Target
	// Stateful gives each side a state folder, and not only those of a run with a crash.
	Stateful bool
	// Patience is how long nothing must arrive for a run to count as stalled.
	Patience time.Duration
	// Redelivery is the time within which the system promises to deliver again what a receiver had taken; 0: none is known.
	Redelivery time.Duration
	// HalfOpen is how long a half-open connection lasts.
	HalfOpen time.Duration
	// Acks says that the sender acknowledges messages, so that waiting for that makes sense.
	Acks bool
	// ShowHandshake keeps in the evidence what a dialling side writes before a message.
	ShowHandshake bool
	Masker        *mask.Masker
	// Stalled returns the longest time for which this process has stood still since then.
	Stalled func(since time.Time) time.Duration

	base                 context.Context // has the network, and never ends
	open, opening, alone chan struct{}
	nonce                string
	serial               atomic.Int64
	foreign              atomic.Pointer[string] // a text that reached the receiver of another run
	first                atomic.Pointer[handshakes]
	active               atomic.Int64   // when a run last got ready or heard from the library, in Unix nanoseconds
	answersAlone         atomic.Bool    // the sender has answered while the receiver's link was down
	checking             chan struct{}  // full while the broker is checked, or is down on purpose
	watchers             sync.WaitGroup // of the drivers' processes

	mu           sync.Mutex
	epoch        context.Context // ends all generations, with the reason
	endEpoch     context.CancelCauseFunc
	shared       *generation
	atOnce       int
	works        bool // the driver has delivered a message, so an exit is no mistake in setting it up
	portRestarts int
	exits        exits
	lastWords    string // of a driver that has ended the epoch
	stateRoot    string
}

// maxOpening keeps a burst of new connections within the backlog of a small broker.
const maxOpening = 16

// Init prepares s for so many runs at a time, on the network of ctx.
func (s *Setup) Init(ctx context.Context, atOnce int) {
	s.base, s.checking = context.WithoutCancel(ctx), make(chan struct{}, 1)
	s.epoch, s.endEpoch = context.WithCancelCause(s.base)
	s.open, s.opening, s.alone = make(chan struct{}, atOnce), make(chan struct{}, maxOpening), make(chan struct{}, min(atOnce, maxAlone))
	s.atOnce, s.nonce, s.exits.repeated = atOnce, strings.ToLower(rand.Text()[:8]), map[string]bool{}
}

// Works notes that the driver has passed the probe. From now on it is restarted if it exits or stalls.
func (s *Setup) Works() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.works = true
}

// Reserve waits until another run may start. Waiting callers take turns.
func (s *Setup) Reserve(ctx context.Context) (release func(), ok bool) { return acquire(ctx, s.open) }

func acquire(ctx context.Context, slots chan struct{}) (release func(), ok bool) {
	if ctx.Err() != nil {
		return nil, false
	}
	select {
	case slots <- struct{}{}:
		return func() { <-slots }, true
	case <-ctx.Done():
		return nil, false
	}
}

// ReadyWithin returns how long a side may take to get ready.
func (*Setup) ReadyWithin(t conformance.Timing) time.Duration { return 15 * t.Reply / 2 }

// LinksOf returns the links that the crash of a process breaks.
func (s *Setup) LinksOf(process string) []string {
	if slices.Contains(s.Links(), process) {
		return []string{process}
	}
	return s.Links()
}

// Links returns the links that there are.
func (s *Setup) Links() []string {
	switch {
	case s.Broker != "":
		return []string{Sender, Receiver}
	case s.Listens == Sender:
		return []string{Receiver}
	}
	return []string{Sender}
}

// Mixed reports whether runs have got each other's messages, so that nothing which they show can be trusted.
func (s *Setup) Mixed() bool { return s.foreign.Load() != nil }

const loopback = "127.0.0.1"

// connect starts the proxies and opens both sides: one that listens first, or else the receiver.
func (r *run) connect(ctx context.Context) error {
	select {
	case r.opening <- struct{}{}:
		defer func() { <-r.opening }()
	case <-ctx.Done():
		return ctx.Err()
	}
	upstream, roles := r.Broker, []string{Receiver, Sender}
	if r.Broker == "" {
		var err error
		if r.port, r.releasePort, err = r.life.lendPort(); err != nil {
			return err
		}
		upstream = net.JoinHostPort(loopback, strconv.Itoa(r.port))
		if r.Listens == Sender {
			slices.Reverse(roles)
		}
	}
	schedule, workers := r.outcome.Schedule, map[string]int{}
	if schedule.Workers > 0 {
		roles = []string{Sender}
		for n := schedule.Workers; n > 0; n-- {
			roles, workers[workerName(n)] = slices.Insert(roles, 0, workerName(n)), n
		}
	}
	for _, role := range roles {
		e := driver.Endpoint{Run: r.name, Host: loopback, Port: r.port, Listen: true, Worker: workers[role]}
		if e.Worker > 0 {
			e.Work = time.Duration(schedule.WorkMS) * time.Millisecond
		}
		if crash := schedule.Crash(); role == Receiver {
			e.Points = r.options.FindsPoints || crash != nil && crash.Point != ""
		}
		if e.Worker > 0 || slices.Contains(r.Links(), role) {
			cfg := proxy.Config{Upstream: upstream, StaleFor: r.HalfOpen, Log: func(p proxy.Record) { r.record(role, p) }}
			if r.Broker != "" {
				cfg.Unreachable = r.checkBroker
			}
			link, err := proxy.Listen(ctx, cfg)
			if err != nil {
				return err
			}
			r.links[role], e.Port, e.Listen = link, link.Port(), false
		}
		var err error
		if e.State, err = r.stateFolder(role); err != nil {
			return err
		}
		r.endpoints[role] = e
		if err := r.openSide(ctx, role, e, r.ReadyWithin(r.timing)); err != nil {
			return err
		}
	}
	r.active.Store(time.Now().UnixNano())
	return nil
}

// stateFolder makes the folder of one side, if it gets one. Workers share theirs.
func (r *run) stateFolder(role string) (dir string, err error) {
	schedule := r.outcome.Schedule
	if !r.Stateful && !r.options.FindsPoints && schedule.Crash() == nil && schedule.Workers == 0 {
		return "", nil
	}
	if role != Sender {
		role = Receiver
	}
	r.Setup.mu.Lock()
	defer r.Setup.mu.Unlock()
	if r.stateRoot == "" {
		if r.stateRoot, err = os.MkdirTemp("", "assay-state-"); err != nil {
			return "", err
		}
	}
	dir = filepath.Join(r.stateRoot, r.name+"-"+role)
	return dir, os.MkdirAll(dir, 0o700)
}

func (r *run) openSide(ctx context.Context, role string, e driver.Endpoint, within time.Duration) error {
	library := r.Library
	if p := r.life.process(role); p != nil {
		library = p
	} else if library == nil {
		return cmp.Or(context.Cause(r.life.ctx), errors.New("the driver does not run"))
	}
	ctx, r.closeSide[role] = context.WithCancel(network.ForTarget(ctx))
	if role == Sender && e.Resume {
		// What was not yet written to the dead process has died with it.
		r.outbox = make(chan string, cap(r.outbox))
	}
	outbox := r.outbox
	opened := make(chan error, 1)
	go func() {
		switch {
		case e.Worker > 0:
			opened <- library.Receiver(ctx, e, worker{r, e.Worker})
			return
		case role == Receiver:
			opened <- library.Receiver(ctx, e, r)
			return
		}
		send, err := library.Sender(ctx, e, r)
		opened <- err
		if err != nil {
			return
		}
		for {
			select {
			case text := <-outbox:
				send(text)
				r.lastTaken.Store(time.Now().UnixNano())
			case <-ctx.Done():
				return
			}
		}
	}()
	select {
	case err := <-opened:
		if err != nil && r.Err() == nil {
			return fmt.Errorf("the %s %w: %s", role, errNotOpened, r.Hide(err.Error()))
		}
		return err
	case <-time.After(within):
		if err := r.unreachable(); err != nil {
			return err
		}
		return r.notReady(role, e, within)
	case <-ctx.Done():
		return ctx.Err()
	}
}

var errNotOpened = errors.New("cannot be opened")

func (r *run) notReady(role string, e driver.Endpoint, within time.Duration) error {
	late, printed := fmt.Sprintf("the driver did not report the %s ready within %v", role, within), r.printed(r.life)
	switch {
	case e.Resume:
		return fmt.Errorf("%s of its restart (does it handle an open with resume?)%s", late, printed)
	case r.active.Load() == 0:
		return fmt.Errorf("%s (is its output flushed?)%s", late, printed)
	case r.life.split:
		return fmt.Errorf("%s (does each side work in a process of its own?)%s", late, printed)
	}
	return fmt.Errorf("%w: %s; try --parallel 1%s", errOverloaded, late, printed)
}

// unreachable returns the error of a proxy that cannot reach its server.
func (r *run) unreachable() error {
	for _, link := range r.links {
		if err := link.Status().Unreachable; err != nil {
			return fmt.Errorf("the proxy cannot reach the server: %w", err)
		}
	}
	return nil
}

// close gives the library a moment to disconnect by itself, so that it can remove what it keeps on a broker.
func (r *run) close() {
	r.end()
	for _, link := range r.links {
		r.await(context.Background(), r.timing.Quiet, func() bool { return link.Status().Open == 0 })
		link.Close()
	}
	if r.releasePort != nil {
		r.releasePort()
	}
}
