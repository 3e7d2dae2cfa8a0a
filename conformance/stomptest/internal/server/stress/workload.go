package stress

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

const (
	producers       = 4 // two for each destination
	steadyProducers = 2 // those of the first
	batch           = 50
	window          = 400 // messages that a producer may be ahead, which keeps brokers below their memory limits
	hello           = "hello"
)

// A workload has a steady destination, where order and duplicates can be judged, and one whose consumers keep leaving.
type workload struct {
	s            *check.T
	subprotocols []string
	version      string
	ledger       ledger
	start        time.Time
	mode         string // of acknowledgement
	stopping     atomic.Bool
	subscribed   atomic.Bool // a message has arrived
	places       []string
	persistent   bool
	holding      atomic.Bool // consumers acknowledge and count nothing, so that the broker has messages to keep
	producing    atomic.Int32
	consumed     [producers]chan struct{} // wakes a producer that is too far ahead
	restarts     int
	interrupted  bool // by Options.Stop
	unanswered   bool // a producer was still waiting for the broker at the end of the drain
}

// appendBody appends producer, number, time and a checksum, in hexadecimal.
func appendBody(body []byte, producer, n int, at time.Duration) []byte {
	b := binary.BigEndian.AppendUint64(append(make([]byte, 0, 21), byte(producer)), uint64(n))
	b = binary.BigEndian.AppendUint64(b, uint64(at))
	return hex.AppendEncode(body, binary.BigEndian.AppendUint32(b, crc32.ChecksumIEEE(b)))
}

func (w *workload) wakeProducers() {
	for _, wake := range w.consumed {
		select {
		case wake <- struct{}{}:
		default:
		}
	}
}

// parseBody is the inverse of appendBody. The producer of a corrupted body is -1.
func parseBody(body []byte) (producer, n int, at time.Duration) {
	b, err := hex.AppendDecode(nil, body)
	if err != nil || len(b) != 21 || crc32.ChecksumIEEE(b[:17]) != binary.BigEndian.Uint32(b[17:]) {
		return -1, 0, 0
	}
	return int(b[0]), int(binary.BigEndian.Uint64(b[1:])), time.Duration(binary.BigEndian.Uint64(b[9:]))
}

func (w *workload) record(f *wire.Frame, last *[producers]int) {
	w.subscribed.Store(true)
	if string(f.Body) != hello {
		producer, n, at := parseBody(f.Body)
		w.ledger.deliver(producer, n, f.At.Sub(w.start)-at, last)
	}
}

func (w *workload) produce(ctx context.Context, id int, place string, r *rand.Rand) error {
	c, err := w.connect(ctx)
	if err != nil {
		return err
	}
	// The connection stays open until ctx ends: closing it may discard what the broker has not read.
	// Without retention, what is sent before the subscription exists is rightly dropped.
	for !w.subscribed.Load() && !w.stopping.Load() {
		if err := c.send(wire.NewFrame("SEND", "destination", place).Carrying(hello)); err != nil {
			return err
		}
		time.Sleep(20 * time.Millisecond) // paces the retries; an arrival ends the loop
	}
	transacts := w.s.Has(traits.Transactions) && w.s.Receipts("COMMIT") && w.s.Receipts("SEND")
	for end := ""; !w.stopping.Load() && ctx.Err() == nil; {
		if end != "ABORT" && w.ledger.backlog(id) > window {
			select {
			case <-w.consumed[id]:
			case <-ctx.Done():
			}
			continue
		}
		end = ""
		if transacts && r.IntN(5) == 0 {
			end = []string{"COMMIT", "ABORT"}[r.IntN(2)]
		}
		if err := w.sendBatch(c, id, place, end); err != nil {
			return err
		}
	}
	return nil
}

// sendBatch sends messages, in a transaction if end is its COMMIT or ABORT, and waits until they are confirmed.
func (w *workload) sendBatch(c *client, id int, place, end string) error {
	var flags byte
	if end == "ABORT" {
		flags = aborted
	}
	from, receipts := w.ledger.reserve(id, batch, flags), 0
	tx := fmt.Sprint("t", id, "-", from)
	f, now := w.s.WithProfile(wire.NewFrame("SEND", "destination", place)), time.Since(w.start)
	if w.persistent {
		f.With("persistent", "true")
	}
	if end != "" {
		c.queue(wire.NewFrame("BEGIN", "transaction", tx))
		f.With("transaction", tx)
	} else if w.s.Receipts("SEND") {
		f.With("receipt", "")
		receipts = batch
	}
	for n := from; n < from+batch; n++ {
		f.Body = appendBody(f.Body[:0], id, n, now)
		if receipts > 0 {
			f.Headers[len(f.Headers)-1].Value = strconv.Itoa(n)
		}
		c.queue(f)
	}
	switch end {
	case "COMMIT":
		c.queue(wire.NewFrame(end, "transaction", tx, "receipt", tx))
		receipts = 1
	case "ABORT":
		c.queue(wire.NewFrame(end, "transaction", tx))
	}
	err := c.flush()
	if err == nil && receipts > 0 {
		if err = c.await("RECEIPT", receipts); err == nil {
			w.ledger.confirm(id, from, batch)
		}
	}
	return err
}

// consume reads until ctx ends. With a source of faults it returns nil after a while instead, leaving messages unprocessed.
func (w *workload) consume(ctx context.Context, place string, faults *rand.Rand) error {
	c, err := w.connect(ctx)
	if err != nil {
		return err
	}
	defer c.close()
	last, leave := new([producers]int), time.Time{}
	if faults != nil {
		last, leave = nil, time.Now().Add(time.Duration(500+faults.IntN(1500))*time.Millisecond)
	}
	c.queue(w.s.WithProfile(wire.NewFrame("SUBSCRIBE", "id", "1", "destination", place, "ack", w.mode)))
	for {
		if err := c.flush(); err != nil {
			return err
		}
		frames, err := c.read()
		if err != nil {
			return err
		}
		if w.holding.Load() {
			continue
		}
		if faults != nil && time.Now().After(leave) && !w.stopping.Load() && len(frames) > 0 {
			for _, f := range frames {
				producer, n, _ := parseBody(f.Body)
				w.ledger.abandon(producer, n)
			}
			w.ledger.fault()
			if faults.IntN(2) == 0 {
				return c.send(wire.NewFrame("UNSUBSCRIBE", "id", "1"))
			}
			return nil
		}
		for _, f := range frames {
			if f.Command != "MESSAGE" {
				continue
			}
			w.record(f, last)
			if w.mode != "auto" {
				c.queue(c.codec.AckFrame("ACK", f))
			}
		}
		w.wakeProducers()
	}
}
