package leftover

import (
	"slices"
	"testing"

	"github.com/assay/assay/conformance/internal/process/stuck"
)

func TestOnlyWhatGrowsInsideTheLibraryIsALeak(t *testing.T) {
	const loop, lock = "example.com/sse/v2.(*Client).readLoop /src/client.go:7", "sync.(*Mutex).Lock /go/mutex.go:1"
	for name, c := range map[string]struct {
		before, after []stuck.Stack
		want          []Leak
	}{
		"each client":  {nil, []stuck.Stack{{Count: 3, Calls: []string{lock, loop}}}, []Leak{{"sse.Client.readLoop", 3, "/src/client.go:7"}}},
		"once":         {nil, []stuck.Stack{{Count: 1, Calls: []string{loop}}}, nil},
		"earlier":      {[]stuck.Stack{{Count: 5, Calls: []string{loop}}}, []stuck.Stack{{Count: 6, Calls: []string{loop}}}, nil},
		"the program":  {nil, []stuck.Stack{{Count: 3, Calls: []string{loop, "main.follow /src/main.go:3"}}}, nil},
		"Go's library": {nil, []stuck.Stack{{Count: 3, Calls: []string{lock}}}, nil},
	} {
		if got := Between(c.before, c.after); !slices.Equal(got, c.want) {
			t.Errorf("%s: %v, want %v", name, got, c.want)
		}
	}
}
