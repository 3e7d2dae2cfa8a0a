package leftover

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/process/stuck"
)

func TestOnlyWhatGrowsInsideTheLibraryIsALeak(t *testing.T) {
	const loop, lock = "example.com/sse/v2.(*Client).readLoop /src/client.go:7", "sync.(*Mutex).Lock /go/mutex.go:1"
	for name, c := range map[string]struct {
		before, after []stuck.Stack
		want          []leak
	}{
		"each client":  {nil, []stuck.Stack{{Count: 3, Calls: []string{lock, loop}}}, []leak{{"sse.Client.readLoop", 3, "/src/client.go:7"}}},
		"once":         {nil, []stuck.Stack{{Count: 1, Calls: []string{loop}}}, nil},
		"earlier":      {[]stuck.Stack{{Count: 5, Calls: []string{loop}}}, []stuck.Stack{{Count: 6, Calls: []string{loop}}}, nil},
		"the program":  {nil, []stuck.Stack{{Count: 3, Calls: []string{loop, "main.follow /src/main.go:3"}}}, nil},
		"a test":       {nil, []stuck.Stack{{Count: 3, Calls: []string{loop, "example.com/sse/v2.follow /src/assay_test.go:3"}}}, nil},
		"Go's library": {nil, []stuck.Stack{{Count: 3, Calls: []string{lock}}}, nil},
	} {
		if got := between(c.before, c.after); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}

type recorder struct{ effects []string }

func (*recorder) Timing() conformance.Timing { return conformance.Timing{} }
func (*recorder) Step() int                  { return 0 }
func (r *recorder) Broken(b conformance.Break) {
	r.effects = append(r.effects, b.Symptom.Subject+", "+b.Symptom.Effect)
}

func TestEachLeakIsReportedUnderTheFirstWayThatShowsIt(t *testing.T) {
	var stacks []stuck.Stack
	leaves := func(when string, functions ...string) Way {
		return Way{When: when, Use: func() {
			for _, f := range functions {
				stacks = append(stacks, stuck.Stack{Count: 1, Calls: []string{"example.com/sse." + f + " /src/client.go:7"}})
			}
		}}
	}
	var got recorder
	Judge(&got, "", func() []stuck.Stack { return stacks }, leaves("first"), leaves("second", "read"), leaves("third", "read", "retry"))
	want := []string{"goroutine in sse.read, seen with clients that were closed second", "goroutine in sse.retry, seen with clients that were closed third"}
	if !slices.Equal(got.effects, want) {
		t.Errorf("got %q, want %q", got.effects, want)
	}
}
