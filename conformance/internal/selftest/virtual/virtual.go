// Package virtual runs tests of the runner and the suites on virtual time and a network in memory, with pauses if they ask for them.
package virtual

import (
	"context"
	"net"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/assay/assay/conformance/internal/connection/network"
	"github.com/assay/assay/impl/pipenet"
)

// worlds holds the *world of each test that runs in one. A *testing.T cannot be given another context.
var worlds sync.Map

// Test runs f in a bubble of [synctest], in which [Context] carries a network in memory. As in any bubble, f cannot have subtests.
func Test(t *testing.T, f func(t *testing.T)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		worlds.Store(t, &world{host: pipenet.NewHost()})
		t.Cleanup(func() {
			worlds.Delete(t)
			// The clock stops when the test returns, and what a paused target still has to read would wait for ever.
			time.Sleep(time.Hour)
		})
		f(t)
	})
}

// Run is t.Run for a parallel subtest under [Test].
func Run(t *testing.T, name string, f func(t *testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) {
		t.Parallel()
		Test(t, f)
	})
}

// Subtest is t.Run, except under [Test], which has no subtests: there f runs as a part of t.
func Subtest(t *testing.T, name string, f func(t *testing.T)) {
	t.Helper()
	if worldOf(t) == nil {
		t.Run(name, f)
		return
	}
	t.Log(name)
	f(t)
}

// Context returns the context of a test, for a run of Assay. Outside [Test] its network is the machine's.
func Context(t testing.TB) context.Context {
	if w := worldOf(t); w != nil {
		return network.With(t.Context(), process{w, Assay})
	}
	return t.Context()
}

// TargetContext is [Context] for the software under test.
func TargetContext(t testing.TB) context.Context { return network.ForTarget(Context(t)) }

// Network returns a new network in memory, for use on real time.
func Network() network.Network { return process{&world{host: pipenet.NewHost()}, Assay} }

func worldOf(t testing.TB) *world {
	w, _ := worlds.Load(t)
	found, _ := w.(*world)
	return found
}

type world struct {
	host *pipenet.Host

	mu          sync.Mutex
	pauses      []*timedPause
	connections int // of Assay
}

// A process is a [network.Network].
type process struct {
	*world
	who Victim
}

func (p process) Target() network.Network { return process{p.world, Target} }

func (p process) PausedUntil() time.Time { return p.pausedUntil(p.who, nil) }

// narrowCapacity is about what the buffers of both ends of a narrow socket hold on Linux.
const narrowCapacity = 64 << 10

func (p process) Dial(ctx context.Context, address string) (network.Conn, error) {
	s, err := p.host.Dial(ctx, address)
	if err != nil {
		return nil, err
	}
	if network.IsNarrow(ctx) {
		s.SetCapacity(narrowCapacity)
	}
	return p.adopt(s), nil
}

func (p process) Listen(address string) (net.Listener, error) {
	l, err := p.host.Listen(address)
	if err != nil {
		return nil, err
	}
	return listener{l, p}, nil
}

func (p process) adopt(s *pipenet.Socket) *pipenet.Socket {
	s.Pause(func() time.Time { return p.pausedUntil(p.who, s) })
	if p.who == Assay {
		p.opened(s)
	}
	return s
}

type listener struct {
	net.Listener
	process process
}

func (l listener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	return l.process.adopt(c.(*pipenet.Socket)), nil
}

// Serve has serve handle each connection to a free port until the test ends, as the software under test. It returns the address.
func Serve(t testing.TB, serve func(c network.Conn)) (address string) {
	t.Helper()
	ctx := TargetContext(t)
	l, err := network.Listen(ctx, "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	var serving sync.WaitGroup
	serving.Go(func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			serving.Go(func() {
				defer c.Close()
				defer context.AfterFunc(ctx, func() { _ = c.Close() })()
				serve(c.(network.Conn))
			})
		}
	})
	t.Cleanup(func() {
		_ = l.Close()
		serving.Wait()
	})
	return l.Addr().String()
}
