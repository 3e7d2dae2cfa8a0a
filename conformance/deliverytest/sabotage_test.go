package deliverytest_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"iter"
	"math/rand/v2"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/internal/selftest/sabotage"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// sabotaged is a library whose events pass a saboteur, as the lines of a driver would. A library recovers from what is done to its
// links, and nothing makes up for an event.
type sabotaged struct {
	deliverytest.Library
	saboteur *sabotage.Saboteur
	ready    sabotage.Role
	exited   atomic.Bool
}

// eventLines is the [sabotage.Protocol] of one side. Its noise answers a send that was never made.
func (s *sabotaged) eventLines(r *bufio.Reader) iter.Seq[sabotage.Unit] {
	roles := map[string]sabotage.Role{"ready": s.ready, "got": sabotage.Message}
	return func(yield func(sabotage.Unit) bool) {
		for {
			line, err := r.ReadString('\n')
			event, _, _ := strings.Cut(line, " ")
			if err != nil || !yield(sabotage.Unit{Bytes: []byte(line), Role: roles[event], Noise: []byte("acked noise\n")}) {
				return
			}
		}
	}
}

// eventQueue has the lines that a side has written. Unlike a pipe it holds up no library that reports under a lock.
type eventQueue chan string

func (q eventQueue) Got(text string)    { q <- "got " + text }
func (q eventQueue) Acked(text string)  { q <- "acked " + text }
func (q eventQueue) Failed(text string) { q <- "failed " + text }
func (q eventQueue) Gap()               { q <- "gap " }

// open returns once the side's ready has passed the saboteur.
func (s *sabotaged) open(ctx context.Context, events deliverytest.Events, side func(deliverytest.Events) error) error {
	queue, ready := make(eventQueue, 1000), make(chan struct{})
	if s.exited.Load() {
		return sabotage.ErrExited
	}
	if err := side(queue); err != nil {
		return err
	}
	queue <- "ready "
	written, write := io.Pipe()
	passed, pass := io.Pipe()
	context.AfterFunc(ctx, func() { _, _ = written.Close(), passed.Close() })
	go func() {
		for {
			select {
			case line := <-queue:
				fmt.Fprintln(write, line)
			case <-ctx.Done():
				return
			}
		}
	}()
	go func() {
		if s.saboteur.Copy(ctx, pass, written, s.eventLines) == sabotage.ErrExited {
			s.exited.Store(true)
		}
	}()
	go func() {
		report := map[string]func(string){
			"ready": func(string) { close(ready) }, "got": events.Got, "acked": events.Acked, "failed": events.Failed, "gap": func(string) { events.Gap() },
		}
		for unit := range s.eventLines(bufio.NewReader(passed)) {
			event, text, _ := strings.Cut(strings.TrimSuffix(string(unit.Bytes), "\n"), " ")
			report[event](text)
		}
	}()
	select {
	case <-ready:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func (s *sabotaged) Receiver(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) error {
	return s.open(ctx, events, func(events deliverytest.Events) error { return s.Library.Receiver(ctx, e, events) })
}

func (s *sabotaged) Sender(ctx context.Context, e deliverytest.Endpoint, events deliverytest.Events) (send func(string), err error) {
	err = s.open(ctx, events, func(events deliverytest.Events) (err error) {
		send, err = s.Library.Sender(ctx, e, events)
		return err
	})
	return send, err
}

func TestSabotagedRuns(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for i, kind := range sabotage.Kinds() {
		t.Run(string(kind), func(t *testing.T) {
			t.Parallel()
			virtual.Simulate(t, testtier.Seeds(4, 40), func(t *testing.T, r *rand.Rand) {
				r = rand.New(rand.NewPCG(r.Uint64(), uint64(i)))
				settings := deliverytest.Settings{Expect: strings.Split(sound+",answered", ","), Backlog: 24}
				cfg := conformance.Config{Target: suitetest.InGo(), Sessions: 2 + r.IntN(5), Accept: r.IntN(2) == 0}
				cfg.Profile.Sections = []conformance.Section{deliverytest.Section{Delivery: settings}}
				for range 1 + r.IntN(3) {
					cfg.Selection.Only = append(cfg.Selection.Only, "delivery/*/"+oneOf(r, append([]string{"bursts", "at-the-end"}, everyFault...)))
				}
				if cfg.Accept {
					cfg.Baseline = &conformance.Baseline{}
				}
				t.Log(cfg.Selection.Only, cfg.Sessions)
				ready := sabotage.Greeting
				if kind == sabotage.Freeze {
					ready = sabotage.Filler // a side that does not open may have lost its port, and its schedule rightly begins anew
				}
				play := func(s *sabotage.Saboteur) *sabotage.Run {
					return s.Run(t, deliverytest.SuiteFor(&sabotaged{Library: toy{}, saboteur: s, ready: ready}), cfg)
				}
				counter := sabotage.New(sabotage.Fault{})
				calm := play(counter)
				if calm.Footer.Exit != conformance.ExitHeld {
					t.Fatalf("a sound library exits with %d\n%s", calm.Footer.Exit, told(calm.Result))
				}
				run := play(sabotage.New(sabotage.Draw(r, kind, 1, counter.Units())))
				bound := calm.Took + 90*time.Second
				if kind == sabotage.Drop || kind == sabotage.Freeze {
					bound += 5 * time.Minute // the library works, so a loss is waited out for 90 s, shrunk and repeated
				}
				run.Check(t, calm, bound)
				t.Log(told(run.Result))
			})
		})
	}
}
