package application_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// retriesLater has a job come back through a second queue, which dead-letters it into the first.
func retriesLater(w *world) string {
	a := w.connect()
	a.subscribe(w.name("/queue/work"), "prefetch-count", "1", "ack", "client-individual")
	a.send(w.name("/queue/work"), "job", "persistent", "true")
	a.settle("ACK", a.next())
	a.send(w.name("/queue/wait"), "again", "persistent", "true", "attempt", "2", "x-dead-letter-routing-key", w.name("work"))
	a.settle("ACK", a.next())
	return ""
}

func deadLettering(_ *link, f *wire.Frame) bool {
	if key := f.Get("x-dead-letter-routing-key"); f.Command == "SEND" && key != "" {
		f.Without("destination").With("destination", "/queue/"+key)
	}
	return true
}

// stripsDeadLetters drops a header of a message that does not come at all without the routing key.
func stripsDeadLetters(l *link, f *wire.Frame) bool {
	if f.Command == "MESSAGE" && f.Get("attempt") != "" {
		f.Without("attempt")
	}
	return deadLettering(l, f)
}

func TestADifferenceDependsOnlyOnHeadersWithoutWhichItGoes(t *testing.T) {
	prefetching := []string{"activemq.prefetchSize", "1", "prefetch-count", "1"}
	for name, c := range map[string]struct {
		app               app
		origin, target    edit
		controlled, alone []string
	}{
		"every message twice":   {app: listens("/queue/jobs", prefetching, []string{"persistent", "true"}), target: moves()["second copy"].target},
		"no dead letters":       {app: retriesLater, origin: deadLettering, controlled: []string{"x-dead-letter-routing-key:work0"}},
		"stripped dead letters": {app: retriesLater, origin: deadLettering, target: stripsDeadLetters},
		"stops after one": {
			app: listens("/queue/jobs", prefetching, times(3, "persistent", "true")...), target: moves()["stops after one"].target,
			controlled: []string{"activemq.prefetchSize:1"}, alone: []string{"activemq.prefetchSize:1"},
		},
	} {
		virtual.Run(t, name, func(t *testing.T) {
			ctx, origin, target := virtual.Context(t), brokerWith(t, "Old/1", orUnchanged(c.origin)), brokerWith(t, "New/1", orUnchanged(c.target))
			_, dir := record(ctx, t, origin, c.app)
			for i, p := range []result.Played{play(ctx, t, dir, origin, target)[1], withoutIgnoredBehindAChange(play(ctx, t, dir, target)[0])} {
				if want := [][]string{c.controlled, c.alone}[i]; len(p.Differences) != 1 || !slices.Equal(p.Differences[0].Needs, want) {
					t.Errorf("want a difference that depends on %q: %+v\n%s", want, p, filesIn(dir))
				}
			}
		})
	}
}

func TestARefusalInSomePlaysAlwaysBreaksAndGetsNoAdvice(t *testing.T) {
	rejectsAndLeaves := func(w *world) string {
		a := w.connect()
		a.subscribe(w.name("/queue/jobs"), "ack", "client-individual")
		a.send(w.name("/queue/jobs"), "job")
		a.settle("NACK", a.next())
		a.settle("ACK", a.next())
		a.ask(wire.NewFrame("UNSUBSCRIBE", "id", w.name("/queue/jobs")))
		return ""
	}
	for seed := range uint64(14) {
		virtual.Run(t, fmt.Sprint("seed-", seed), func(t *testing.T) {
			var mu sync.Mutex
			r := rand.New(rand.NewPCG(seed, 0))
			sometimes := func(l *link, f *wire.Frame) bool {
				mu.Lock()
				defer mu.Unlock()
				if f.Command == "NACK" && r.IntN(2) == 0 {
					l.notes["spoilt"] = "yes"
				}
				return f.Command != "UNSUBSCRIBE" || !strings.HasPrefix(f.Get("id"), "/queue/jobs") || l.notes["spoilt"] == "" || l.refuse()
			}
			ctx := virtual.Context(t)
			_, dir := record(ctx, t, brokerWith(t, "Old/1", unchanged), rejectsAndLeaves)
			p := play(ctx, t, dir, brokerWith(t, "New/1", sometimes))[0]
			if len(p.Differences) != 1 {
				t.Fatalf("%+v\n%s", p, filesIn(dir))
			}
			if d := p.Differences[0]; d.Doubt != "" || d.Instead != "" || d.Needs != nil || !strings.HasSuffix(d.Headline, triage.UnknownCondition) {
				t.Errorf("%+v", d)
			}
		})
	}
}
