package partsuite

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/internal/suite/parts"
)

// The messages of spec/adapter-parts.md.
type (
	roleRequest struct {
		Role      string `json:"role"`
		Namespace string `json:"namespace,omitempty"`
	}
	newReply struct {
		Size    bool `json:"size,omitempty"`
		NoClock bool `json:"noClock,omitempty"`
	}
	description struct {
		Contract  map[string]json.RawMessage `json:"contract"`
		Language  string                     `json:"language,omitempty"`
		Namespace bool                       `json:"namespace,omitempty"`
	}
	callsReply struct {
		Results []parts.Result `json:"results"`
	}
	togetherReply struct {
		Results [][]parts.Result `json:"results"`
	}
)

func encode(calls []parts.Call) [][]any {
	encoded := make([][]any, len(calls))
	for i := range calls {
		encoded[i] = append([]any{calls[i].Method}, calls[i].Arguments()...)
	}
	return encoded
}

// A remote plays sequences in one process of the adapter.
type remote struct {
	t        *conformance.T
	part     *describedPart
	answers  *answers
	deadline time.Time
	patience time.Duration // for calls
	// singly sends one call at a time, which shows the call that ends or hangs the process.
	singly bool

	batch   int // grows while the part is fast, so that a slow one is not taken to hang
	fetched []parts.Result
	made    roleRequest // of the present part
	dead    bool
	opened  bool // it has made a part
	// unstarted says that it has ended or stayed silent at hello or new.
	unstarted bool
	unmade    error // why its latest part was not made
}

func (r *remote) play(steps []parts.Step) parts.Outcome {
	return r.playUnder(r.part.Contract, steps)
}

func (r *remote) playUnder(c parts.Contract, steps []parts.Step) parts.Outcome {
	if time.Now().Add(c.Sleeps(steps)).After(r.deadline) {
		return parts.Outcome{Undecided: parts.ErrTooSlow}
	}
	return parts.Play(c, r, r.renew, steps)
}

func (r *remote) renew() error {
	r.made = r.part.request()
	return r.open()
}

var errNoProcess = errors.New("the adapter has no process of its own to kill")

// kill has a new process open the storage of the present part.
func (r *remote) kill() error {
	if !r.t.KillAdapter() {
		return errNoProcess
	}
	r.greet()
	return r.open()
}

// greet ends the trial unless the process answers.
func (r *remote) greet() {
	if r.setUp("hello", adapter.HelloRequest{Protocol: protocol}) != nil {
		r.t.Greet(protocol, nil) // which meets the same fault, and says what the process has printed
	}
}

// setUp makes a request that comes before any call.
func (r *remote) setUp(op string, request any) error {
	err := r.send(r.answers.longWait(), op, request, nil)
	r.unstarted = r.unstarted || errors.Is(err, errNoAnswer) || hasEnded(err)
	return err
}

func hasEnded(err error) bool {
	fault, faulted := errors.AsType[*adapter.FaultError](err)
	return faulted && fault.Kind == adapter.Ended
}

var errNoAnswer = errors.New("the adapter does not answer")

// send makes one request, and waits for so long.
func (r *remote) send(patience time.Duration, op string, request, reply any) error {
	ctx, cancel := context.WithTimeoutCause(r.t.Context(), patience, errNoAnswer)
	defer cancel()
	began := time.Now()
	err := r.t.Adapter().Call(ctx, op, request, reply)
	r.answers.waited(time.Since(began))
	r.dead = err != nil
	if fault, faulted := errors.AsType[*adapter.FaultError](err); faulted && fault.Kind == adapter.Silent {
		err = errNoAnswer
	}
	return err
}

func (r *remote) open() error {
	r.fetched, r.batch = nil, 16
	err := r.setUp("new", r.made)
	r.opened, r.unmade = r.opened || err == nil, err
	return err
}

// ask sends calls.
func (r *remote) ask(op string, request, reply any) error {
	if time.Now().After(r.deadline) || r.answers.hopeless() != "" {
		return parts.ErrTooSlow
	}
	r.t.Rewind() // a failure is shown by its calls
	began := time.Now()
	err := r.send(r.patience, op, request, reply)
	switch {
	case err == nil && time.Since(began) < r.answers.reply:
		r.answers.served()
	case err != nil && r.t.Context().Err() != nil:
		return parts.ErrTooSlow
	case errors.Is(err, errNoAnswer):
		return &parts.Crash{Fault: parts.Hangs, Seen: "no answer"}
	case hasEnded(err):
		return &parts.Crash{Fault: parts.Exits, Seen: "the process ended"}
	}
	return err
}

func (r *remote) Call(calls []parts.Call) (parts.Result, error) {
	switch method := calls[0].Method; {
	case method == parts.Measure:
		return parts.Result{}, nil
	case method == parts.Size && !r.part.Size:
		return parts.NoSize, nil
	case method == parts.Kill:
		return parts.Result{}, r.kill()
	case method == parts.Replace:
		time.Sleep(parts.ReplacePause)
		return parts.Result{}, r.renew()
	}
	if len(r.fetched) == 0 {
		if err := r.fetch(calls); err != nil {
			return parts.Result{}, err
		}
	}
	result := r.fetched[0]
	r.fetched = r.fetched[1:]
	return result, nil
}

func (r *remote) fetch(calls []parts.Call) error {
	if r.singly {
		r.batch = 1
	}
	calls = calls[:min(len(calls), r.batch)]
	var reply callsReply
	start := time.Now()
	if err := r.ask("calls", map[string]any{"calls": encode(calls)}, &reply); err != nil {
		return err
	}
	if len(reply.Results) != len(calls) {
		return fmt.Errorf("the adapter answered %d calls with %d results", len(calls), len(reply.Results))
	}
	if took := time.Since(start); took > min(r.patience, r.answers.reply)/10 {
		r.batch = max(1, r.batch/2)
	} else if len(calls) == r.batch {
		r.batch *= 2
	}
	for i := range reply.Results {
		reply.Results[i].Sent = start
	}
	r.fetched = reply.Results
	return nil
}

func (r *remote) Together(threads [][]parts.Call) ([][]parts.Result, error) {
	var encoded [][][]any
	for _, thread := range threads {
		encoded = append(encoded, encode(thread))
	}
	// The threads may take turns, and there is no sign of progress until all have ended.
	defer func(usual time.Duration) { r.patience = usual }(r.patience)
	r.patience += r.answers.reply * time.Duration(len(slices.Concat(threads...))) / 100
	var reply togetherReply
	if err := r.ask("together", map[string]any{"threads": encoded}, &reply); err != nil {
		return nil, err
	}
	fits := func(calls []parts.Call, results []parts.Result) bool {
		return len(calls) == len(results) && !slices.ContainsFunc(results, func(r parts.Result) bool { return r.End <= r.Start })
	}
	if !slices.EqualFunc(threads, reply.Results, fits) {
		return nil, errors.New("the adapter's reply to together lacks a result, or a result's start and end")
	}
	return reply.Results, nil
}
