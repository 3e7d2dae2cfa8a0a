package databusmodel

import "fmt"

// A FrameKind is the type of a frame on the channel. DATABUS-CONTROL-001
type FrameKind uint8

// The kinds of frame. Each action of a CONTROL frame is a kind of its own.
const (
	FrameNone FrameKind = iota
	FrameSubscribe
	FrameUnsubscribe
	FrameReleased
	FrameRegistry
	FrameEvent
)

func (k FrameKind) String() string {
	return name(k, "none", "SUBSCRIBE", "UNSUBSCRIBE", "ROUTE_RELEASED", "REGISTRY", "EVENT")
}

// A frame is a message from one worker to another.
type frame struct {
	kind  FrameKind
	topic uint8
	gen   uint8 // route generation; set in ROUTE_RELEASED and, with Rules.CarryGeneration, in CONTROL
}

// A queue holds the frames in flight from one worker to another, oldest first.
type queue struct {
	n      uint8
	frames [maxQueue]frame
}

// put appends a frame, and returns false if the queue is full. Consecutive REGISTRY frames are merged: one reconcile after both sees all
// the writes they announce, and heartbeats add reconciles anyway.
func (q *queue) put(f frame) bool {
	if f.kind == FrameRegistry && q.n > 0 && q.frames[q.n-1].kind == FrameRegistry {
		return true
	}
	if q.n == maxQueue {
		return false
	}
	q.frames[q.n] = f
	q.n++
	return true
}

func (q *queue) take() frame {
	f := q.frames[0]
	copy(q.frames[:], q.frames[1:q.n])
	q.n--
	q.frames[q.n] = frame{}
	return f
}

func (q *queue) append(dst []byte) []byte {
	dst = append(dst, q.n)
	for _, f := range q.frames[:q.n] {
		dst = append(dst, byte(f.kind)|f.topic<<4, f.gen)
	}
	return dst
}

// name returns the name of an enum value.
func name[T ~uint8](v T, words ...string) string {
	if int(v) < len(words) {
		return words[v]
	}
	return fmt.Sprint(uint8(v))
}
