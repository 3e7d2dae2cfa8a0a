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
	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/model/deliverymodel"
)

// A Setup is a library with the way in which its two sides reach each other. All runs share it.
type Setup struct {
	// Library is one in this process. Without it, Command is the driver's command line.
	Library driver.Library
	Command string

	Broker   string   // host:port; empty: one side listens
	Listens  string   // that side
	Database string   // host:port of a second server that both sides may dial; empty: none
	Unused   []string // links that the driver does without
	Expect   deliverymodel.Guarantees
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
	serial, sent         atomic.Int64
	resumed              sync.Map               // the processes that have got ready after a kill
	foreign              atomic.Pointer[string] // a text that reached the receiver of another run
	first                atomic.Pointer[handshakes]
	active               atomic.Int64 // when a run last got ready or heard from the library, in Unix nanoseconds
	answersAlone         atomic.Bool  // the sender has answered while the receiver's link was down
	noSenderStore        atomic.Bool  // the sender announces a store, and the receiver answers for it
	pulse                pulse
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
	s.exits.counts = map[string]int{}
	s.atOnce, s.nonce, s.exits.repeated = atOnce, strings.ToLower(rand.Text()[:8]), map[string]bool{}
}

// Works notes that the driver has passed the probe. From now on it is restarted if it exits or stalls.
func (s *Setup) Works() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.works = true
}

func (s *Setup) hasWorked() bool {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.works
}

// Reserve waits until another run may start. Waiting callers take turns.
func (s *Setup) Reserve(ctx context.Context, slow bool) (release func(), ok bool) {
	return acquireUnless(ctx, s.open, slow)
}

// A driver that serves at least manySlots runs at a time can also take a few extra runs that only wait.
const manySlots = 64

// acquireUnless is like acquire, but a slow run needs no slot if the driver has many. It then neither waits for other runs nor delays them.
func acquireUnless(ctx context.Context, slots chan struct{}, slow bool) (release func(), ok bool) {
	if slow && cap(slots) >= manySlots {
		return func() {}, ctx.Err() == nil
	}
	return acquire(ctx, slots)
}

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
	schedule := r.outcome.Schedule
	sides := []side{{run: r, role: Receiver}}
	if schedule.Workers > 0 {
		sides = nil
		for n := 1; n <= schedule.Workers; n++ {
			sides = append(sides, side{run: r, role: Receiver, worker: n})
		}
	}
	if sender := (side{run: r, role: Sender}); r.Dials(Sender) {
		sides = append(sides, sender)
	} else {
		sides = slices.Insert(sides, 0, sender)
	}
	if r.Broker != "" {
		r.servers = []string{r.Broker}
	}
	for _, s := range sides {
		e, err := s.endpoint(ctx)
		if err != nil {
			return err
		}
		r.endpoints[s.name()] = e
		if err := r.awaitSide(ctx, s.name(), r.startSide(ctx, s.name()), r.ReadyWithin(r.timing)); err != nil {
			return err
		}
	}
	r.active.Store(time.Now().UnixNano())
	return nil
}

// A side is the [driver.Events] and the [driver.Handler] of the sender or of one receiver.
type side struct {
	*run
	role   string
	worker int // 0: it does not compete
}

// name is that of the side's link and process.
func (s side) name() string {
	if s.worker > 0 {
		return workerName(s.worker)
	}
	return s.role
}

// endpoint starts the links of a side, and returns where it is to dial or listen.
func (s side) endpoint(ctx context.Context) (e driver.Endpoint, err error) {
	e = driver.Endpoint{Run: s.run.name, Host: loopback, Listen: !s.Dials(s.role), Worker: s.worker, Points: s.role == s.points.role}
	if s.worker > 0 {
		e.Work = time.Duration(s.outcome.Schedule.WorkMS) * time.Millisecond
	}
	if e.State, err = s.stateFolder(s.role); err != nil {
		return e, err
	}
	if s.Database != "" {
		e.DatabaseDirect = s.Database
		if e.DatabasePort, err = s.startLink(ctx, DatabaseOf(s.name()), s.Database); err != nil {
			return e, err
		}
	}
	if !e.Listen {
		e.Port, err = s.startLink(ctx, s.name(), s.servers...)
		return e, err
	}
	port, release, err := s.life.lendPort()
	if err != nil {
		return e, err
	}
	e.Port, s.port, s.releasePorts = port, port, append(s.releasePorts, release)
	if s.worker > 0 {
		// The sender's link spreads connections over the workers. Each has a link of its own behind that, so that it can be cut off.
		port, err = s.startLink(ctx, s.name(), local(port))
	}
	s.servers = append(s.servers, local(port))
	return e, err
}

func local(port int) string { return net.JoinHostPort(loopback, strconv.Itoa(port)) }

func (r *run) startLink(ctx context.Context, name string, upstreams ...string) (port int, err error) {
	cfg := proxy.Config{Upstreams: upstreams, StaleFor: r.HalfOpen, Log: func(p proxy.Record) { r.record(name, p) }}
	if r.Broker != "" || IsDatabase(name) {
		cfg.Unreachable = r.checkServers
	}
	link, err := proxy.Listen(ctx, cfg)
	if err != nil {
		return 0, err
	}
	r.links[name] = link
	return link.Port(), nil
}

// stateFolder makes the folder of one side, if it gets one. Workers share theirs.
func (r *run) stateFolder(role string) (dir string, err error) {
	schedule := r.outcome.Schedule
	if !r.Stateful && r.points.role == "" && schedule.Crash() == nil && schedule.Workers == 0 {
		return "", nil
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

// startSide begins to open a side. The channel gets the result.
func (r *run) startSide(ctx context.Context, role string) <-chan error {
	library, e, opened := r.Library, r.endpoints[role], make(chan error, 1)
	if p := r.life.process(role); p != nil {
		library = p
	} else if library == nil {
		opened <- cmp.Or(context.Cause(r.life.ctx), errors.New("the driver does not run"))
		return opened
	}
	ctx, r.closeSide[role] = context.WithCancel(network.ForTarget(ctx))
	if role == Sender && e.Resume {
		// What was not yet written to the dead process has died with it.
		r.outbox = make(chan string, cap(r.outbox))
	}
	outbox := r.outbox
	go func() {
		switch {
		case e.Worker > 0:
			opened <- library.Receiver(ctx, e, worker{side{r, Receiver, e.Worker}})
			return
		case role == Receiver:
			opened <- library.Receiver(ctx, e, side{run: r, role: Receiver})
			return
		}
		send, err := library.Sender(ctx, e, side{run: r, role: Sender})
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
	return opened
}

func (r *run) awaitSide(ctx context.Context, role string, opened <-chan error, within time.Duration) error {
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
		return r.notReady(role, r.endpoints[role], within)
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
	for name, link := range r.links {
		meets := func(c *Crash) bool { return name == workerName(c.victim()) }
		if slices.ContainsFunc(r.outcome.Schedule.Crashes(), meets) && !r.Dials(Receiver) {
			continue // it may have been killed for good
		}
		if err := link.Status().Unreachable; err != nil {
			return fmt.Errorf("the proxy cannot reach the server: %w", err)
		}
	}
	return nil
}

// close gives the library a moment to disconnect by itself, so that it can remove what it keeps on a broker.
func (r *run) close() {
	for _, link := range r.links {
		link.Restore()
	}
	r.end()
	for _, link := range r.links {
		r.await(context.Background(), r.timing.Quiet, func() bool { return link.Status().Open == 0 })
		link.Close()
	}
	for _, release := range r.releasePorts {
		release()
	}
}
