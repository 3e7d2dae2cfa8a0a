package partstest

import (
	"math/rand/v2"
	"runtime"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/spec/testtier"
)

const locked = "database is locked"

// A contention is what a part does with a call that overlaps another.
type contention func(parts.Instance, parts.Call) parts.Result

func refuses(parts.Instance, parts.Call) parts.Result { return parts.Result{Error: locked} }

func errsAfterItsEffect(in parts.Instance, call parts.Call) parts.Result {
	result := in(call)
	result.Error = locked
	return result
}

// contended returns a legal variant, whose calls of one method behave differently while another call runs.
func contended(t *testing.T, role *parts.Role, name string, method parts.Method, behave contention) *tester {
	for _, v := range variants() {
		if v.tester.Role != role || v.fault != legal || !strings.HasPrefix(v.name, name) {
			continue
		}
		newPart := v.tester.New
		v.tester.New = func(t testing.TB) (parts.Instance, bool, error) {
			in, hasClock, err := newPart(t)
			var running atomic.Int32
			return func(call parts.Call) parts.Result {
				running.Add(1)
				defer running.Add(-1)
				runtime.Gosched()
				if running.Load() > 1 && call.Method == method {
					return behave(in, call)
				}
				return in(call)
			}, hasClock, err
		}
		return patient(t, v.tester)
	}
	t.Fatal("there is no variant", name)
	return nil
}

func concurrentFailure(t *testing.T, x *tester) *parts.Failure {
	checks := x.Role.Checks()
	check := checks[len(checks)-1]
	out := x.search(t, check, check.Sequences(x.Contract, rand.New(rand.NewPCG(1, 1)), 200))
	if out.Undecided != nil {
		t.Fatal(out.Undecided)
	}
	return out.Failure
}

func TestErrorsOfConcurrentCalls(t *testing.T) {
	testtier.Slow(t)
	for _, row := range []struct {
		role    *parts.Role
		variant string
		method  parts.Method
	}{
		{parts.DedupeTable, "plain", parts.Claim},
		{parts.DedupeTable, "sleeps", parts.Claim},
		{parts.DedupeTable, "holds one", parts.Claim},
		{parts.DedupeTable, "refuses when full", parts.Claim},
		{parts.Queues, "evict/plain", parts.Publish},
		{parts.Queues, "drop-newest/reports a full queue", parts.Publish},
		{parts.Queues, "evict/has a limit", parts.Subscribe},
		{parts.Queues, "drop-oldest/plain", parts.Poll},
		{parts.Queues, "drop-newest/plain", parts.Close},
		{parts.Sequencer, "", parts.Push},
		{parts.ReplayBuffer, "", parts.Append},
		{parts.ReplayBuffer, "", parts.After},
	} {
		t.Run(string(row.method)+"/"+row.variant, func(t *testing.T) {
			for _, behave := range []contention{refuses, errsAfterItsEffect} {
				f := concurrentFailure(t, contended(t, row.role, row.variant, row.method, behave))
				// Where the error may be a legal refusal, what it has lost can show first.
				if f == nil || !strings.Contains(f.Seen, locked) && !strings.Contains(row.variant, "full") {
					t.Error("the error is not reported")
				}
			}
			x := contended(t, row.role, row.variant, row.method, refuses)
			x.Retryable = true
			if f := concurrentFailure(t, x); f != nil {
				t.Error(x.describe(t, f))
			}
		})
	}
}

func TestARetryDoesNotExcuseAClaimThatNobodyWins(t *testing.T) {
	x := contended(t, parts.DedupeTable, "plain", parts.Claim, errsAfterItsEffect)
	x.Retryable = true
	if f := concurrentFailure(t, x); f == nil || f.Seen != "0 came first" {
		t.Errorf("%+v", f)
	}
}
