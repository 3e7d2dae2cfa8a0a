package application_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// listens subscribes, and sends a message for each list of headers.
func listens(destination string, subscription []string, sends ...[]string) app {
	return func(w *world) string {
		a, b := w.connect(), w.connect()
		a.subscribe(w.name(destination), subscription...)
		for i, headers := range sends {
			b.send(w.name(destination), fmt.Sprint("message ", i), headers...)
		}
		return a.bodies()
	}
}

// comesLate sends a message for each list of headers, and subscribes after a pause.
func comesLate(pause time.Duration, subscription []string, sends ...[]string) app {
	return func(w *world) string {
		a, b := w.connect(), w.connect()
		for i, headers := range sends {
			b.send(w.name("/queue/prices"), fmt.Sprint("message ", i), headers...)
		}
		time.Sleep(pause)
		a.subscribe(w.name("/queue/prices"), subscription...)
		return a.bodies()
	}
}

func retries(w *world) string {
	a, b := w.connect(), w.connect()
	a.subscribe(w.name("/queue/jobs"), "ack", "client-individual")
	b.send(w.name("/queue/jobs"), "job")
	a.settle("NACK", a.next())
	again := a.next()
	a.settle("ACK", again)
	a.disconnect()
	return fmt.Sprint(again != nil)
}

func broadcasts(destination string) app {
	return func(w *world) string {
		a, b, c := w.connect(), w.connect(), w.connect()
		a.subscribe(w.name(destination))
		b.subscribe(w.name(destination))
		c.send(w.name(destination), "one")
		c.send(w.name(destination), "two")
		return a.bodies() + "|" + b.bodies()
	}
}

func resumes(subscription ...string) app {
	return func(w *world) string {
		connect := []string{"client-id", w.name("auditor")}
		a := w.connect(connect...)
		a.subscribe(w.name("/topic/audit"), subscription...)
		a.disconnect()
		time.Sleep(300 * time.Millisecond)
		w.connect().send(w.name("/topic/audit"), "while away", "persistent", "true")
		a = w.connect(connect...)
		a.subscribe(w.name("/topic/audit"), subscription...)
		return a.bodies()
	}
}

// generated returns an application whose producers and consumers race, crash and reconnect. It uses only what STOMP defines.
func generated(r *rand.Rand, topic string) app {
	return func(w *world) string {
		var running sync.WaitGroup
		destinations := []string{w.name("/queue/jobs"), w.name("/queue/mail"), w.name(topic)}[r.IntN(2):]
		identical, answers := r.IntN(5) == 0, r.IntN(3) == 0
		for n := range 1 + r.IntN(2) {
			own := rand.New(rand.NewPCG(r.Uint64(), 0))
			running.Go(func() { produce(w, own, destinations, n, identical) })
		}
		for range 1 + r.IntN(4) {
			own := rand.New(rand.NewPCG(r.Uint64(), 0))
			running.Go(func() {
				for range 1 + own.IntN(3) {
					consume(w, own, destinations[own.IntN(len(destinations))], answers)
				}
			})
		}
		running.Wait()
		return ""
	}
}

func dawdle(r *rand.Rand) {
	time.Sleep([]time.Duration{0, 0, 0, 0, 0, 1, 1, 5, 20, 200}[r.IntN(10)] * time.Millisecond)
}

func produce(w *world, r *rand.Rand, destinations []string, producer int, identical bool) {
	dawdle(r)
	// Nothing tells the messages of an unwatched producer apart if they are all alike.
	c := w.open(r.IntN(4) > 0 || identical, nil)
	c.subscribe(w.name(fmt.Sprint("/queue/replies", producer, ".")))
	for i := range 1 + r.IntN(25) {
		f := sendFrame(destinations[r.IntN(len(destinations))], fmt.Sprint("message ", producer, ".", i), "number", strconv.Itoa(i),
			"reply-to", w.name(fmt.Sprint("/queue/replies", producer, ".")))
		if identical {
			f.Without("number").Carrying("ping")
		}
		switch dawdle(r); r.IntN(8) {
		case 0:
			c.ask(f)
		case 1:
			c.write(wire.NewFrame("BEGIN", "transaction", fmt.Sprint(producer, "-", i)))
			c.write(f.With("transaction", fmt.Sprint(producer, "-", i)))
			c.write(wire.NewFrame([]string{"COMMIT", "ABORT"}[r.IntN(2)], "transaction", fmt.Sprint(producer, "-", i)))
		default:
			c.write(f)
		}
	}
	if r.IntN(2) == 0 {
		c.bodies()
	}
	c.disconnect()
}

func consume(w *world, r *rand.Rand, destination string, answers bool) {
	dawdle(r)
	c, mode := w.connect(), []string{"auto", "client", "client-individual"}[r.IntN(3)]
	c.write(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", destination, "ack", mode))
	for range 1 + r.IntN(15) {
		m := c.next()
		if m == nil {
			break
		}
		if dawdle(r); answers && m.Get("reply-to") != "" {
			c.write(sendFrame(m.Get("reply-to"), fmt.Sprint("reply ", r.Uint32())))
		}
		if mode == "client-individual" || mode == "client" && r.IntN(4) > 0 {
			c.settle("ACK", m)
		}
	}
	switch dawdle(r); r.IntN(4) {
	case 0:
		c.close()
	case 1:
		c.ask(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
		fallthrough
	default:
		c.disconnect()
	}
}

func times(n int, headers ...string) [][]string { return slices.Repeat([][]string{headers}, n) }

// leavesAtOnce ends as soon as a second message has come, and does not acknowledge that.
func leavesAtOnce(w *world) string {
	a := w.connect()
	a.subscribe(w.name("/queue/jobs"), "ack", "client-individual")
	a.send(w.name("/queue/jobs"), "job")
	a.settle("ACK", a.next())
	a.send(w.name("/queue/jobs"), "retry", "again", "yes")
	came := a.next() != nil
	a.close()
	return fmt.Sprint(came)
}

// competes has two consumers, and sends a message for each list of headers.
func competes(sends ...[]string) app {
	return func(w *world) string {
		a, b, c := w.connect(), w.connect(), w.connect()
		a.subscribe(w.name("/queue/jobs"))
		b.subscribe(w.name("/queue/jobs"))
		for i, headers := range sends {
			c.send(w.name("/queue/jobs"), fmt.Sprint("message ", i), headers...)
		}
		return a.bodies() + "|" + b.bodies()
	}
}

// transacts asks for the receipts of two SENDs in a transaction. Unless it waits for each, it writes the second before the first is answered.
func transacts(waits bool) app {
	return func(w *world) string {
		a := w.connect()
		a.subscribe(w.name("/queue/jobs"))
		a.write(wire.NewFrame("BEGIN", "transaction", "t"))
		var frames []*wire.Frame
		for _, body := range []string{"one", "two"} {
			frames = append(frames, sendFrame(w.name("/queue/jobs"), body, "transaction", "t", "receipt", body))
			if waits {
				a.write(frames[len(frames)-1])
				a.awaitAnswer()
			}
		}
		if !waits {
			a.write(frames...)
			time.Sleep(100 * time.Millisecond)
		}
		a.write(wire.NewFrame("COMMIT", "transaction", "t"))
		return a.bodies()
	}
}
