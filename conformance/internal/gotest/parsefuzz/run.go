// Package parsefuzz is what the fuzz helpers for STOMP decoders and SSE parsers share: the fuzz target, the comparison of what was
// read with what the model reads, and the wording of a difference.
package parsefuzz

import (
	"context"
	"runtime/pprof"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/defects"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/seedrun"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// A Check judges one input. compared is how many frames or events the reader was required to return.
type Check func(t *testing.T, input []byte) (compared int, d *Difference)

// Run fuzzes with the corpus of a protocol and the seeds at the stated limits.
func Run(f *testing.F, p Protocol, atLimits func() [][]byte, check Check) {
	f.Helper()
	x := &fuzzer{protocol: p, judge: func(t *testing.T, in Input) (int, *failure) {
		compared, d := check(t, in.Bytes)
		return compared, d.failure()
	}}
	x.run(f, func() []seedrun.Seed { return wholeSeeds(f, p.Name, atLimits()) }, func(t *testing.T, input []byte) {
		x.play(t, Input{Bytes: input})
	})
}

// A StreamCheck is a [Check] for a reader that gets its input in pieces.
type StreamCheck func(t *testing.T, input []byte, pieces Pieces) (compared int, d *Difference)

// RunStream is [Run] with pieces that the fuzzer chooses.
func RunStream(f *testing.F, p Protocol, atLimits func() [][]byte, check StreamCheck) {
	f.Helper()
	x := &fuzzer{protocol: p, judge: func(t *testing.T, in Input) (int, *failure) {
		compared, d := check(t, in.Bytes, in.Pieces)
		return compared, d.failure()
	}}
	x.runStream(f, atLimits)
}

// noLimits is for a test that has no seeds at limits.
func noLimits() [][]byte { return nil }

// An Input is what a reader gets.
type Input struct {
	Bytes  []byte
	Pieces Pieces
}

// A fuzzer plays the inputs of one fuzz test.
type fuzzer struct {
	protocol Protocol
	judge    func(t *testing.T, in Input) (compared int, f *failure)

	list     *defects.List
	inputs   int
	compared int // frames or events of the inputs that have passed
}

func (x *fuzzer) runStream(f *testing.F, atLimits func() [][]byte) {
	f.Helper()
	x.run(f, func() []seedrun.Seed { return streamSeeds(f, x.protocol.Name, atLimits()) }, func(t *testing.T, input, pieces []byte) {
		x.play(t, Input{input, pieces})
	})
}

func (x *fuzzer) run(f *testing.F, seeds func() []seedrun.Seed, target any) {
	f.Helper()
	call := second.Enter(f)
	if call.Role() != second.First {
		return
	}
	x.list = defects.Open(f, call)
	defer x.list.Conclude()
	count := 0
	wait := seedrun.Add(f, func() []seedrun.Seed {
		f.Helper()
		all := seeds()
		count = len(all)
		return all
	})
	defer wait()
	f.Fuzz(target)
	// With fewer inputs the user has picked some with -run.
	if !seedrun.Fuzzing(f) && !f.Failed() && x.inputs >= count && x.compared == 0 {
		f.Error("nothing was compared: every valid input was skipped, is beyond the stated limits, or meets a known defect")
	}
}

func (x *fuzzer) play(t *testing.T, in Input) {
	x.inputs++
	if !seedrun.IsWorker() {
		// Nothing recovers from a fatal error such as a stack overflow. Go prints this label above its stack.
		pprof.SetGoroutineLabels(pprof.WithLabels(context.Background(), pprof.Labels("input", t.Name())))
	}
	found := x.try(t, in)
	if found == nil {
		return
	}
	met := x.sort(t, found)
	// The test has failed of that defect already. A failure for each seed would bury the reports.
	if pointer := x.list.Pointer(met); pointer != "" && !t.Failed() {
		testlog.Of(t).Skip(pointer)
	}
}

// try plays one input, and returns nil if it passes.
func (x *fuzzer) try(t *testing.T, in Input) (found *finding) {
	// Twice what Go allows, and more for a large input: the time of a correct reader may grow with the square of the size.
	defer seedrun.Watch(t, 20*time.Second+time.Duration(len(in.Bytes)>>12)*time.Second)()
	var (
		compared int
		failed   *failure
	)
	if p := caught(func() { compared, failed = x.judge(t, in) }); p != nil {
		failed = panicFailure(p)
	}
	if failed == nil {
		x.compared += compared
		return nil
	}
	return &finding{Identity: failed.Identity, Input: in, Detail: failed}
}

// Beyond reports whether a size is over a limit, of which 0 means none.
func Beyond(size, limit int) bool { return limit > 0 && size > limit }
