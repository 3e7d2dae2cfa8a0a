package bridge

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// Hooks let tests inject faults between a bus and its environment, to make the bus violate a law. A nil hook has no effect.
type Hooks struct {
	settings func(*Settings)                                              // edits the settings before a bus is created
	bus      func(Bus, Settings) Bus                                      // wraps a new bus
	op       func(b *Bridge, op string)                                   // runs before each operation
	Write    func(p *Page, key string, value *string) (*string, bool)     // rewrites a storage write (nil value: a removal); returning false drops it
	read     func(p *Page, key, value string, ok bool) (string, bool)     // rewrites the result of a read
	Post     func(p *Page, message json.RawMessage) []json.RawMessage     // returns the messages to send instead, possibly none
	Receive  func(p *Page, message json.RawMessage) []json.RawMessage     // returns the messages to deliver instead
	told     func(p *Page, op, topic string) bool                         // returning false drops a transport call; op is tsub, tunsub or tpub
	message  func(p *Page, topic string, data json.RawMessage) bool       // returning false drops a publication from the server
	Timer    func(p *Page, ms int64, repeats bool) int64                  // returns the delay to use instead, in ms
	Did      func(b *Bridge, ds driver.Effects) driver.Effects            // rewrites the effects of one request
	View     func(p *Page, v *driver.TabView)                             // edits a tab's view in a snapshot
	reply    func(op string, value any, err error) (instead any, _ error) // rewrites the reply to an operation
}

// Serve returns an adapter that runs the buses created by f.
func Serve(software string, f Factory, x *extras, h Hooks) adapter.Adapter {
	return func(ctx context.Context, r io.Reader, w io.Writer) error {
		b := &Bridge{hooks: h, software: software, factory: f, extras: x, sessions: map[string]session{}}
		return errors.Join(adapter.Serve(ctx, r, w, b.handle), b.end())
	}
}

// A Bridge executes the operations of spec/adapter.md on one simulated origin. It does work only in response to requests.
type Bridge struct {
	hooks    Hooks
	software string
	factory  Factory
	extras   *extras // nil if the backend operations are unsupported

	q        driver.OriginRequest
	Now      int64
	made     int     // sequence counter that orders timers and held messages due at the same time
	Pages    []*Page // the pages that have not crashed, in opening order
	sessions map[string]session
	ids      int
	store    store
	inFlight []*frame // frames in flight, oldest first
	frames   int
	later    []func()
	did      driver.Effects
}

// end closes all tabs and completes their pending operations.
func (b *Bridge) end() error {
	for _, p := range slices.Clone(b.Pages) {
		p.markDead()
	}
	return b.settle()
}

// handle executes one request. It reports a panic in the target as an adapter.TargetError.
func (b *Bridge) handle(_ context.Context, r *adapter.Request) (value any, err error) {
	defer func() {
		if v := recover(); v != nil {
			value, err = nil, &adapter.TargetError{Name: "panic", Message: fmt.Sprint(v)}
		}
	}()
	if r.Op == "hello" {
		return adapter.Hello(r, b.greeting())
	}
	do, known := b.operations()[r.Op]
	if !known {
		return nil, &adapter.UnsupportedError{Reason: "no such operation"}
	}
	if h := b.hooks.op; h != nil {
		h(b, r.Op)
	}
	value, err = do(b, r)
	if h := b.hooks.reply; h != nil {
		value, err = h(r.Op, value, err)
	}
	return value, err
}

// operations returns the operations by name. Those that need an origin fail until one exists.
func (b *Bridge) operations() map[string]operation {
	all := ops()
	if b.store.all == nil {
		for name := range all {
			if name != "origin" {
				all[name] = func(*Bridge, *adapter.Request) (any, error) { return nil, errors.New("there is no origin yet") }
			}
		}
	}
	if b.extras != nil {
		maps.Copy(all, b.extras.operations())
	}
	return all
}

// greeting builds the reply to the hello request. It probes the factory for the protocol versions that the bus supports.
func (b *Bridge) greeting() adapter.Greeting {
	g := adapter.Greeting{Protocol: "databus", Software: b.software, Roles: []string{"databus", "runtime", "storage-writer"}, Options: map[string]string{}}
	if b.extras == nil {
		g.Options[driver.Backend] = "no worker is behind the transport of a bus in Go"
	}
	for _, version := range driver.BothVersions() {
		scratch := &Bridge{factory: b.factory, sessions: map[string]session{}}
		scratch.origin(driver.OriginRequest{Version: version, Now: driver.StartTime})
		if _, err := b.factory(scratch.page(driver.TabRequest{Tab: "a", TabID: "a", WorkerID: "a"}).settings()); !errors.Is(err, ErrVersion) {
			g.Versions = append(g.Versions, version)
		}
	}
	return g
}

// An operation executes one kind of adapter request and returns the reply.
type operation func(b *Bridge, r *adapter.Request) (any, error)

// effectsOp returns an operation that decodes a request, runs f and any follow-up tasks, and replies with the effects.
func effectsOp[Q any](f func(*Bridge, Q) error) operation {
	return func(b *Bridge, r *adapter.Request) (any, error) {
		return adapter.Op(r, func(q Q) (any, error) {
			if err := f(b, q); err != nil {
				b.did = nil
				return nil, err
			}
			if err := b.settle(); err != nil {
				return nil, err
			}
			return driver.EffectsReply{Did: b.took()}, nil
		})
	}
}

// in is like effectsOp, for a request addressed to one tab.
func in[Q any](name func(Q) string, f func(*Page, Q) error) operation {
	return effectsOp(func(b *Bridge, q Q) error {
		p, err := b.named(name(q))
		if err != nil {
			return err
		}
		return f(p, q)
	})
}

// asking returns a read-only operation that replies with f's result.
func asking(f func(*Bridge) any) operation {
	return func(b *Bridge, r *adapter.Request) (any, error) {
		return adapter.Op(r, func(struct{}) (any, error) { return f(b), nil })
	}
}

// replying returns an operation that replies with f's result and does not use the origin.
func replying[Q, R any](f func(Q) (R, error)) operation {
	return func(_ *Bridge, r *adapter.Request) (any, error) {
		return adapter.Op(r, func(q Q) (any, error) { return f(q) })
	}
}

// took returns the recorded effects and clears them.
func (b *Bridge) took() driver.Effects {
	out := append(driver.Effects{}, b.did...)
	b.did = nil
	if h := b.hooks.Did; h != nil {
		out = append(driver.Effects{}, h(b, out)...)
	}
	return out
}

// mostAtOnce is the livelock limit: the number of consecutive tasks, frames or timers that may run without the clock advancing.
const mostAtOnce = 100_000

// errLivelock reports a livelock in the target.
func errLivelock(what string) error {
	return &adapter.TargetError{Name: "Restless", Message: fmt.Sprintf("%s do not end: more than %d at one moment", what, mostAtOnce)}
}

// settle runs the queued follow-up tasks until none is left. Unless flushing is manual, it flushes all pages before each task.
func (b *Bridge) settle() error {
	for range mostAtOnce {
		if b.q.Flush != driver.FlushManual {
			for _, p := range slices.Clone(b.Pages) {
				p.flush()
			}
		}
		if len(b.later) == 0 {
			return nil
		}
		f := b.later[0]
		b.later = b.later[1:]
		f()
	}
	return errLivelock("the tasks that follow one task")
}

// named returns the live tab with the given name.
func (b *Bridge) named(name string) (*Page, error) {
	for _, p := range b.Pages {
		if p.name == name {
			return p, nil
		}
	}
	return nil, fmt.Errorf("no tab %q", name)
}
