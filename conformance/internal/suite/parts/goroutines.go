package parts

import (
	"reflect"
	"regexp"
	"runtime"
	"slices"
	"strings"
)

// goroutineHeader matches "goroutine 7 [chan send (durable), synctest bubble 3]:". The runtime tells a goroutine's state in no other way.
var goroutineHeader = regexp.MustCompile(`^goroutine (\d+) [^\[]*\[([^,\]]+)(?:[^\]]*synctest bubble (\d+))?`)

type goroutine struct{ id, state, bubble, trace string }

func parseGoroutine(trace string) goroutine {
	header, _, _ := strings.Cut(trace, "\n")
	if m := goroutineHeader.FindStringSubmatch(header); m != nil {
		return goroutine{m[1], m[2], m[3], trace}
	}
	return goroutine{}
}

func currentGoroutine() goroutine {
	var trace [96]byte
	return parseGoroutine(string(trace[:runtime.Stack(trace[:], false)]))
}

func allGoroutines() (all []goroutine) {
	traces := make([]byte, 1024*(8+runtime.NumGoroutine()))
	n := runtime.Stack(traces, true)
	for n == len(traces) {
		traces = make([]byte, 2*n)
		n = runtime.Stack(traces, true)
	}
	for trace := range strings.SplitSeq(string(traces[:n]), "\n\n") {
		all = append(all, parseGoroutine(trace))
	}
	return all
}

// inspect returns the present state of g, and the other goroutines of its bubble.
func (g goroutine) inspect() (self goroutine, others []goroutine) {
	for _, other := range allGoroutines() {
		if other.id == g.id {
			self = other
		} else if g.bubble != "" && other.bubble == g.bubble {
			others = append(others, other)
		}
	}
	return self, others
}

// othersWait reports whether no other goroutine of g's bubble is active. The runtime takes a goroutine out of its bubble while that
// starts or assists the collector, so one outside all bubbles counts too if it may be doing so.
//
// If g has no bubble, any goroutine may be one of the part, and one that waits for I/O may be about to get an event.
func (g goroutine) othersWait() bool {
	return !slices.ContainsFunc(allGoroutines(), func(other goroutine) bool {
		switch {
		case other.id == g.id:
			return false
		case other.bubble != "":
			return other.bubble == g.bubble && other.active()
		case g.bubble == "":
			return !other.belongsToGo() && (other.mayCollect() || other.inIO())
		}
		return other.mayCollect() && other.creator() != "" && !strings.HasPrefix(other.creator(), "testing.")
	})
}

// belongsToGo reports whether Go has started g for its own purposes.
func (g goroutine) belongsToGo() bool {
	creator, own := g.creator(), []string{"testing.", "runtime.", "runtime/", "os/signal.", "internal/", "unique."}
	return creator == "" || slices.ContainsFunc(own, func(prefix string) bool { return strings.HasPrefix(creator, prefix) })
}

// mayCollect reports whether g waits for nothing that a program can wait for.
func (g goroutine) mayCollect() bool {
	waits := []string{"chan ", "select", "sleep", "sync", "IO wait", "syscall", "coroutine", "finalizer wait", "cleanup wait"}
	return !slices.ContainsFunc(waits, func(prefix string) bool { return strings.HasPrefix(g.state, prefix) })
}

func (g goroutine) onMutex() bool {
	return strings.HasPrefix(g.state, "sync.Mutex") || strings.HasPrefix(g.state, "sync.RWMutex")
}

// active reports whether a goroutine of a bubble may go on without the help of another.
func (g goroutine) active() bool { return !g.onMutex() && !strings.Contains(g.state, "(durable)") }

func (g goroutine) running() bool { return g.state == "running" || g.state == "runnable" }

func (g goroutine) inIO() bool { return g.state == "IO wait" || g.state == "syscall" }

// inNetwork reports whether g is within a call of package net or net/http.
func (g goroutine) inNetwork() bool {
	return strings.Contains(g.trace, "\nnet.(*") || strings.Contains(g.trace, "\nnet/http.(*Transport)")
}

// waitsForNetwork reports whether g uses a socket, or waits for another goroutine while one does.
func (g goroutine) waitsForNetwork() bool {
	all := allGoroutines()
	i := slices.IndexFunc(all, func(other goroutine) bool { return other.id == g.id })
	if i < 0 {
		return false
	}
	reads := func(other goroutine) bool { return strings.Contains(other.trace, "\nnet.(*conn).Read") }
	return all[i].inNetwork() || !all[i].running() && all[i].state != "sleep" && !all[i].inIO() && slices.ContainsFunc(all, reads)
}

// creator returns the function that has started g, or "".
func (g goroutine) creator() string {
	_, created, _ := strings.Cut(g.trace, "\ncreated by ")
	name, _, _ := strings.Cut(created, " in goroutine")
	return name
}

// strangers reports whether goroutines run outside all bubbles that neither Go nor Assay has started, nor a factory that has also
// started one of own. Such a goroutine may keep a clock.
func strangers(own []goroutine) bool {
	return slices.ContainsFunc(allGoroutines(), func(g goroutine) bool {
		creator := g.creator()
		return g.bubble == "" && !g.belongsToGo() && !strings.HasPrefix(creator, reflect.TypeFor[goroutine]().PkgPath()+".") &&
			!slices.ContainsFunc(own, func(other goroutine) bool { return other.creator() == creator })
	})
}
