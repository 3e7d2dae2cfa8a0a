package stompmodel

import (
	"errors"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/model"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// STOMP-WAIT-001, STOMP-WAIT-004, STOMP-WAIT-005, STOMP-WAIT-006, STOMP-WAIT-007, STOMP-WAIT-008
func TestATransportStaysWithinItsLimitsAndClosesOnlyAtThem(t *testing.T) {
	limits := TransportLimits{Events: 3, EventBytes: 4, Waiters: 2, WriteBuffer: 3}
	m, err := NewTransport(limits)
	if err != nil {
		t.Fatal(err)
	}
	reasons := map[SessionReason]bool{}
	check := func(before TransportState, a TransportAction, after TransportState, o TransportOutput) error {
		was, is := before.Held(), after.Held()
		reasons[o.Reason] = true
		full := map[SessionReason]bool{
			"": true, IsClosed: true, QueueFull: was.Events == limits.Events, QueueBytesFull: was.EventBytes+a.Size > limits.EventBytes,
			WaitersFull: was.Waiters == limits.Waiters, WriteBufferFull: was.WriteBuffer+a.Size > limits.WriteBuffer,
		}
		switch {
		case is.Events > limits.Events || is.EventBytes > limits.EventBytes || is.Waiters > limits.Waiters || is.WriteBuffer > limits.WriteBuffer:
			return errors.New("it holds too much")
		case !full[o.Reason]:
			return errors.New("it refuses with room left")
		case after.Closed() && (is != TransportLimits{} || o.Handed || o.Rejected != was.Waiters):
			return errors.New("it keeps something when it closes")
		case slices.ContainsFunc(after.queue, func(e queuedEvent) bool { return e.kind == EventHeartBeat || slices.Contains(after.waiters, e.kind) }):
			return errors.New("it queues a heart-beat, or an event that somebody waits for")
		}
		return nil
	}
	r, err := model.Exhaust(t.Context(), m, model.ExhaustConfig[TransportState, TransportAction, TransportOutput]{
		Bounds:         model.Bounds{Workers: 1},
		EdgeInvariants: []model.EdgeInvariant[TransportState, TransportAction, TransportOutput]{{Law: "STOMP-WAIT-016", Check: check}},
	})
	if err != nil || r.Counterexample != nil || len(reasons) != 6 {
		t.Error(err, r.Counterexample, reasons)
	}
}

// STOMP-WAIT-002, STOMP-WAIT-003
func TestEventSizesOfTheLaws(t *testing.T) {
	if n := EventSize(SessionEvent{EventReceipt, Sends(0, "RECEIPT", "receipt-id", "r").Frame}); n != 28 {
		t.Errorf("the receipt r costs %d", n)
	}
	empty := EventSize(SessionEvent{Kind: EventMessage})
	for octet, want := range map[string]int{"\xff": 4194305, "A": 3145729} {
		if n := EventSize(SessionEvent{EventMessage, stompcodec.Frame{Body: []byte(strings.Repeat(octet, 1<<20))}}) - empty + len("[]"); n != want {
			t.Errorf("1 MiB of %q costs %d, want %d", octet, n, want)
		}
	}
}

// STOMP-LIMIT-021
func TestALimitOnWholeFramesIsExactInAnyPieces(t *testing.T) {
	for _, frame := range []string{"SEND\r\na:b\n\nbody\x00", "SEND\ncontent-length:4\n\nbo\x00y\x00"} {
		stream := []byte("\r\n" + frame + "\n" + frame)
		for size := 1; size <= len(stream); size++ {
			cfg, pieces := stompcodec.DefaultCodecConfig(stompcodec.V12), slices.Collect(slices.Chunk(stream, size))
			cfg.Frame = len(frame)
			if d, err := stompcodec.Decode(cfg, pieces, true); err != nil || d.Err != nil || len(d.Events) != 4 {
				t.Errorf("%q at the limit, in pieces of %d: %v, %v", frame, size, err, d.Err)
			}
			cfg.Frame--
			if d, _ := stompcodec.Decode(cfg, pieces, true); d.Err == nil || d.Err.Rule != stompcodec.RuleFrameLimit || d.Err.Offset != len(frame)+1 {
				t.Errorf("%q over the limit, in pieces of %d: %v", frame, size, d.Err)
			}
		}
	}
}
