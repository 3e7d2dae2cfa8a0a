package hosted

import (
	"cmp"
	"fmt"
	"maps"
	"runtime"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/gauge"
)

// How much of a process's goroutines a report shows.
const shownPlaces, shownFrames = 4, 3

// lockWaits are what a goroutine in a deadlock mostly waits for, by a function on its stack. Any server has goroutines that wait to receive.
var lockWaits = map[string]string{
	"sync.(*Mutex).Lock": "a mutex", "sync.(*RWMutex).Lock": "a mutex", "sync.(*RWMutex).RLock": "a mutex",
	"sync.(*WaitGroup).Wait": "a WaitGroup", "runtime.chansend1": "a send on a channel",
}

// A place is where some goroutines of the target are.
type place struct{ waitsFor, frames string }

// WhereItWaits returns the places at which the goroutines of a target in this process are, those that look like a deadlock first.
func WhereItWaits() string {
	counts := map[place]int{}
	for _, stack := range gauge.ForeignStacks() {
		if p := placeOf(stack); p.frames != "" {
			counts[p]++
		}
	}
	// The goroutine that holds a lock is one, and those that wait for it are many.
	places := slices.SortedFunc(maps.Keys(counts), func(a, b place) int {
		return cmp.Or(min(1, len(b.waitsFor))-min(1, len(a.waitsFor)), counts[a]-counts[b], strings.Compare(a.frames, b.frames))
	})
	var text strings.Builder
	for _, p := range places[:min(len(places), shownPlaces)] {
		text.WriteString(english.Plural(counts[p], "goroutine", ""))
		if p.waitsFor != "" {
			text.WriteString(", waiting for " + p.waitsFor)
		}
		text.WriteString(":\n" + p.frames)
	}
	return text.String()
}

func placeOf(stack []uintptr) (p place) {
	shown := 0
	for frames, more := runtime.CallersFrames(stack), true; more && shown < shownFrames; {
		var frame runtime.Frame
		frame, more = frames.Next()
		p.waitsFor = cmp.Or(p.waitsFor, lockWaits[frame.Function])
		if strings.HasSuffix(frame.Function, "/hosted.serve") {
			return place{} // it is the test itself
		}
		if !crash.InGoLibrary(frame.Function) && !gauge.IsAssays(frame) {
			p.frames += fmt.Sprintf("  %s at %s:%d\n", frame.Function, frame.File, frame.Line)
			shown++
		}
	}
	return p
}
