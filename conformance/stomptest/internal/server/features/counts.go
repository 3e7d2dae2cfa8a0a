package features

import (
	"slices"
	"strconv"

	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// batch is how many frames are sent before a receipt is awaited, so that a slow broker does not seem to have stopped.
const batch = 256

// inBatches sends frames, and returns how the broker has failed to take some.
func (b *meter) inBatches(p *check.Conn, frames []*wire.Frame) limit.Outcome {
	for some := range slices.Chunk(frames, batch) {
		if o := b.confirm(p, some...); o.Beyond != "" {
			return o
		}
	}
	return limit.Outcome{}
}

// plainBurst is the control of a count: as many frames, of which the broker has to keep none.
func (b *meter) plainBurst(n int) limit.Outcome {
	r := b.newRoute("")
	b.write(r.producer, numbered(r.destination, n)...)
	return b.collect(r, n, distinct())
}

// subscriptions first tries n to few destinations, since a broker takes long to create a thousand queues. If that fails, the limit may
// be one of a destination.
func (b *meter) subscriptions(n int) limit.Outcome {
	o := b.subscribeTo(n, false)
	if o.Beyond == "" || n <= 3 || b.sameLimit {
		return o
	}
	if !b.MakesUpNames() {
		b.NotSetUp("needs more destinations than the profile lists")
	}
	b.closeAll()
	o = b.subscribeTo(n, true)
	b.sameLimit = o.Beyond != ""
	return o
}

// subscribeTo opens n subscriptions, of which the first and the last have to get a message.
func (b *meter) subscribeTo(n int, allDifferent bool) limit.Outcome {
	producer, consumer := b.connect("b"), b.connect("a")
	var frames []*wire.Frame
	destination := ""
	for i := range n {
		if i <= 1 || i == n-1 || allDifferent {
			destination = b.PlaceOfLength(nameLength)
		}
		frames = append(frames, wire.NewFrame("SUBSCRIBE", "id", strconv.Itoa(i), "destination", destination))
	}
	o := b.inBatches(consumer, frames[:n-1])
	if o.Beyond == "" {
		o = b.subscribe(consumer, frames[n-1])
	}
	for _, f := range []*wire.Frame{frames[0], frames[n-1]} {
		if o.Beyond == "" {
			o = b.reaches(&route{producer, consumer, f.Get("destination")})
		}
	}
	return o
}

// reaches tries a subscription. One that gets nothing on a connection that still answers was dropped without a word.
func (b *meter) reaches(r *route) limit.Outcome {
	b.write(r.producer, send(r.destination, "x"))
	reply := b.await(r.consumer, wire.HasBody("x"), b.patience())
	if reply.Frame != nil {
		return limit.Outcome{}
	}
	b.MayHold(r.destination)
	o := b.failure(reply)
	if o.Beyond == result.BeyondWaiting && r.consumer.Barrier().Frame != nil {
		o.Beyond = result.BeyondLoss
	}
	return o
}

// transacts shows that a transaction holds its messages back. A broker that ignores them would take any number.
func (b *meter) transacts() int {
	defer b.closeAll()
	r, tx := b.newRoute(""), b.Unique("tx")
	b.write(r.producer, wire.NewFrame("BEGIN", "transaction", tx), send(r.destination, "aborted").With("transaction", tx), wire.NewFrame("ABORT", "transaction", tx))
	b.write(r.producer, send(r.destination, "plain"))
	reply := b.await(r.consumer, wire.HasBody("plain"), b.patience())
	switch {
	case reply.Frame == nil && !b.rejected():
		b.OutOfTime("a message behind an aborted transaction has not arrived")
	case reply.Frame == nil || r.consumer.Watch(wire.HasBody("aborted"), b.window()) != nil:
		b.Unsupported("transactions do not work")
	}
	return 1
}

func (b *meter) transactions(n int) limit.Outcome {
	r, prefix := b.newRoute(""), b.Unique("tx")
	var begins, rest []*wire.Frame
	for i := range n {
		begins = append(begins, wire.NewFrame("BEGIN", "transaction", prefix+"x"+strconv.Itoa(i)))
	}
	used := slices.Compact([]*wire.Frame{begins[0], begins[n-1]})
	for _, begin := range used {
		tx := begin.Get("transaction")
		rest = append(rest, send(r.destination, tx).With("transaction", tx), wire.NewFrame("COMMIT", "transaction", tx))
	}
	if o := b.inBatches(r.producer, begins); o.Beyond != "" {
		return o
	}
	b.write(r.producer, rest...)
	o := b.collect(r, len(used), distinct())
	o.Reached = 0
	return o
}

// inTransaction asks for no receipt before COMMIT, since some brokers keep those back.
func (b *meter) inTransaction(n int) limit.Outcome {
	r, tx := b.newRoute(""), b.Unique("tx")
	frames := append([]*wire.Frame{wire.NewFrame("BEGIN", "transaction", tx)}, numbered(r.destination, n, "transaction", tx)...)
	b.write(r.producer, append(frames, wire.NewFrame("COMMIT", "transaction", tx))...)
	return b.collect(r, n, distinct())
}

// backlog fills a queue that has no consumer.
func (b *meter) backlog(n int) limit.Outcome {
	queue, producer := b.PlaceOfLength(nameLength), b.connect("b")
	emptied := false
	defer func() {
		if !emptied {
			b.MayHold(queue)
		}
	}()
	if o := b.inBatches(producer, numbered(queue, n)); o.Beyond != "" {
		return o
	}
	r := &route{producer, b.connect("a"), queue}
	b.write(r.consumer, wire.NewFrame("SUBSCRIBE", "id", "1", "destination", queue))
	o := b.collect(r, n, distinct())
	emptied = o.Beyond == ""
	return o
}

// unacknowledged counts what a consumer gets that acknowledges nothing. The broker was only waiting if an ACK brings more.
func (b *meter) unacknowledged(n int) limit.Outcome {
	r := b.newRoute("client")
	b.MayHold(r.destination)
	b.write(r.producer, numbered(r.destination, n)...)
	var last *wire.Frame
	arrived, isNew := 0, distinct()
	for caughtUp := false; arrived < n; {
		reply := b.await(r.consumer, wire.Is("MESSAGE"), b.window())
		switch {
		case reply.Frame != nil:
			if last, caughtUp = reply.Frame, false; isNew(last) {
				arrived++
			}
		case !reply.Timed || b.rejected():
			return b.failure(reply)
		case !caughtUp:
			for _, p := range []*check.Conn{r.producer, r.consumer} {
				if barrier := p.Barrier(); barrier.Frame == nil {
					return b.failure(barrier)
				}
			}
			caughtUp = true
		default:
			return b.afterAck(r, last, arrived)
		}
	}
	b.confirm(r.consumer, r.consumer.AckFrame("ACK", last))
	return limit.Outcome{}
}

func (b *meter) afterAck(r *route, last *wire.Frame, arrived int) limit.Outcome {
	b.checkBusy()
	b.Event("a", strconv.Itoa(arrived)+" have arrived, and no more come")
	if last != nil {
		b.write(r.consumer, r.consumer.AckFrame("ACK", last))
	}
	o := b.collect(r, 1, distinct())
	if _, refused := r.consumer.Rejection(); refused {
		b.Unsupported("the broker refuses the ACK: %s", o.Answer)
	}
	if o.Beyond == "" {
		o.Beyond = result.BeyondWaiting
	}
	o.Reached = arrived
	return o
}
