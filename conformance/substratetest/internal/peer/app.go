package peer

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/impl/substrate"
	"github.com/assay/assay/impl/substrate/engine"
)

// An app is the reference's application. It implements the commands in the package comment of substratetest.
type app struct {
	listener *substrate.Listener
	tasks    sync.WaitGroup // goroutines started by commands
	stopped  context.Context
	end      context.CancelFunc

	mu     sync.Mutex
	logs   map[[2]string][]string      // delivery logs, by peer and object
	held   map[[2]string]chan struct{} // channels that assay:free closes, by peer and the command's argument
	closed map[[2]string]bool          // assay:release commands already run, by peer and id
	denied map[[2]string]bool          // objects that assay:deny has blocked, by peer and object
}

// maxLog bounds a log, in lines.
const maxLog = 1 << 14

func newApp() *app {
	a := &app{logs: map[[2]string][]string{}, held: map[[2]string]chan struct{}{}, closed: map[[2]string]bool{}, denied: map[[2]string]bool{}}
	a.stopped, a.end = context.WithCancel(context.Background())
	return a
}

func (a *app) handler() substrate.Handler {
	return substrate.Handler{
		Open: a.open, Send: a.send, Req: a.req,
		Closed: func(p *substrate.Peer, obj, _ string) { a.note(p.ID(), obj, "close - -") },
	}
}

// note appends a line to an object's log.
func (a *app) note(peer, obj, text string) {
	a.mu.Lock()
	defer a.mu.Unlock()
	at := [2]string{peer, obj}
	if len(a.logs[at]) < maxLog {
		a.logs[at] = append(a.logs[at], text)
	}
}

func (a *app) log(peer, obj string) []byte {
	a.mu.Lock()
	defer a.mu.Unlock()
	return []byte(strings.Join(a.logs[[2]string{peer, obj}], "\n"))
}

// gate denies ops on names under "denied/", and on names that assay:deny has blocked.
func (a *app) gate(c *engine.OpContext) engine.Denial {
	a.mu.Lock()
	defer a.mu.Unlock()
	if strings.HasPrefix(c.Obj, "denied/") || a.denied[[2]string{c.Peer, c.Obj}] {
		return engine.Deny("unauthorized")
	}
	return engine.Denial{}
}

// deny sets whether the authorization check denies a peer's ops on an object.
func (a *app) deny(peer, obj string, denied bool) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.denied[[2]string{peer, obj}] = denied
}

// hold returns the channel that assay:free closes for that word.
func (a *app) hold(peer, word string) chan struct{} {
	a.mu.Lock()
	defer a.mu.Unlock()
	at := [2]string{peer, word}
	if a.held[at] == nil {
		a.held[at] = make(chan struct{})
	}
	return a.held[at]
}

// free releases what waits for the word. A second release has no effect.
func (a *app) free(peer, word string) {
	held := a.hold(peer, word)
	a.mu.Lock()
	defer a.mu.Unlock()
	select {
	case <-held:
	default:
		close(held)
	}
}

func (a *app) open(ctx context.Context, o *substrate.Opening) {
	name := o.Object.Address()
	a.note(o.Peer.ID(), name, noted("open", o.ID, o.Cap))
	// Errors are ignored: an open that cannot be answered has already ended.
	switch {
	case strings.HasPrefix(name, "reject/"):
		_ = o.Reject(ctx, "refused", "this name is refused")
	case strings.HasPrefix(name, "silent/"):
	case strings.HasPrefix(name, "queue/") && o.Kind == substrate.Queue:
		_ = o.AcceptQueue(ctx)
	default:
		_ = o.Accept(ctx)
	}
}

// noted returns the log line for an op.
func noted(kind, id string, body []byte) string {
	return wire.LogLine(wire.NewFrame("kind", kind, "id", id).Carrying(body))
}

func (a *app) send(ctx context.Context, m *substrate.Message) error {
	peer := m.Peer.ID()
	a.note(peer, m.Object.Address(), noted("send", m.ID, m.Body))
	verb, rest, _ := strings.Cut(string(m.Body), " ")
	switch verb {
	case "assay:hold":
		return a.wait(ctx, peer, rest)
	case "assay:err":
		return &substrate.Failure{Code: rest}
	case "assay:release":
		a.release(peer, m.ID)
	}
	return nil
}

// wait blocks until assay:free releases the word, or ctx ends.
func (a *app) wait(ctx context.Context, peer, word string) error {
	select {
	case <-a.hold(peer, word):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

// release drops a peer's in-memory state, once per command id, so that a redelivered command is ignored.
func (a *app) release(peer, id string) {
	a.mu.Lock()
	done := a.closed[[2]string{peer, id}]
	a.closed[[2]string{peer, id}] = true
	a.mu.Unlock()
	if !done {
		a.tasks.Go(func() { _ = a.listener.Release(a.stopped, peer) })
	}
}

func (a *app) req(ctx context.Context, r *substrate.Request) ([]byte, error) {
	peer := r.Peer.ID()
	verb, rest, _ := strings.Cut(string(r.Body), " ")
	if verb != "assay:log" {
		a.note(peer, r.Object.Address(), noted("req", r.ID, r.Body))
	}
	switch verb {
	case "assay:log":
		return a.log(peer, rest), nil
	case "assay:end":
		return nil, substrate.ErrEnd
	case "assay:err":
		return nil, &substrate.Failure{Code: rest}
	case "assay:hold":
		return r.Body, a.wait(ctx, peer, rest)
	case "assay:free":
		a.free(peer, rest)
		return nil, nil
	case "assay:deny", "assay:allow":
		a.deny(peer, rest, verb == "assay:deny")
		return nil, nil
	case "assay:open", "assay:send", "assay:req", "assay:close":
		return nil, a.command(ctx, r.Peer, strings.TrimPrefix(verb, "assay:"), rest)
	}
	return r.Body, nil
}

// command has the target queue an op of its own. The outcome is written to the log of its object.
func (a *app) command(ctx context.Context, p *substrate.Peer, verb, rest string) error {
	first, second, _ := strings.Cut(rest, " ")
	switch verb {
	case "open":
		a.outcome(p, verb, second, func() error {
			_, err := p.Open(a.stopped, first, second, substrate.OpenOptions{})
			return err
		})
	case "req":
		a.outcome(p, verb, first, func() error {
			_, err := p.Object(first).Req(a.stopped, []byte(second))
			return err
		})
	case "close":
		a.outcome(p, verb, first, func() error { return p.Object(first).Close(a.stopped) })
	case "send":
		n, err := strconv.Atoi(second)
		if err != nil {
			return fmt.Errorf("send %q: %w", second, err)
		}
		for i := range n {
			c, err := p.Object(first).Enqueue(ctx, []byte(strconv.Itoa(i+1)))
			if err != nil {
				return err
			}
			a.outcome(p, verb, first, func() error { return c.Wait(a.stopped) })
		}
	}
	return nil
}

// outcome runs do in the background and logs its result.
func (a *app) outcome(p *substrate.Peer, verb, obj string, do func() error) {
	a.tasks.Go(func() {
		result := "ok"
		if err := do(); err != nil {
			result = "failed"
			var told *substrate.Error
			if errors.As(err, &told) && told.Code != "" {
				result = told.Code
			}
		}
		a.note(p.ID(), obj, "outcome "+verb+" "+result)
	})
}
