package client

import (
	"context"
	"runtime"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
)

// Bounds of how many cases run at a time. Each has an adapter process of its own.
const (
	fewestAtOnce = 4
	mostAtOnce   = 24 // cases about reconnecting wait for seconds
	parserAtOnce = 6  // the others hardly wait
)

// startBudget is how long the starts of all processes may take together. It keeps a browser, or any adapter on a busy machine, from
// being started so often that its own copies make it miss deadlines.
const startBudget = 6 * time.Second

// A runState is what the cases of one run share.
type runState struct {
	slots    chan struct{} // one for each running case; nil: no bound
	outcomes outcomes
	shown    []string      // the headlines that the plainest exchange has
	starting chan struct{} // one for each case whose client has not sent its first request
}

// newRunState returns the state for an adapter that took so long to answer hello.
func newRunState(start time.Duration, reconnects bool) *runState {
	most := parserAtOnce
	if reconnects {
		most = mostAtOnce
	}
	return &runState{
		slots:    make(chan struct{}, max(fewestAtOnce, min(most, int(startBudget/max(start, 1))))),
		starting: make(chan struct{}, max(fewestAtOnce, runtime.NumCPU())),
	}
}

// startedKey is the context key of a case that has a slot. Its value is the function that ends the case's start.
type startedKey struct{}

// share has a case wait for a slot before its deadline begins. A trial runs in the slot of its case. Cases start a few at a time:
// if all processes started at once, none would begin to wait before the last was ready.
func share(ctx context.Context, caps conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
	if state, _ := caps.State.(*runState); state != nil && state.slots != nil && ctx.Value(startedKey{}) == nil {
		state.slots <- struct{}{}
		defer func() { <-state.slots }()
		state.starting <- struct{}{}
		started := sync.OnceFunc(func() { <-state.starting })
		defer started()
		ctx = context.WithValue(ctx, startedKey{}, started)
	}
	return start(ctx, c.Run)
}

// started lets the next case start.
func (c *client) started() {
	if started, ok := c.Context().Value(startedKey{}).(func()); ok {
		started()
	}
}

// resetAdapter closes the last client and discards what it still handed out. A process whose client kept us waiting may be stuck.
func (c *client) resetAdapter(ctx context.Context, conn *adapter.Conn) bool {
	return !c.timedOut && c.opened > 0 && conn.Call(ctx, "shut", nil, nil) == nil && conn.Call(ctx, "collect", collectRequest{}, nil) == nil
}
