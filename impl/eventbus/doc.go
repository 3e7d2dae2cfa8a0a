// Package eventbus is a bounded in-memory event bus for one session. It numbers events, keeps the newest for replay, and delivers them
// to subscribers, none of which can delay the publisher or another subscriber.
//
// This package is for programs that want such a bus in Go. To test another implementation, use eventbustest.
//
// Start with New, Bus.Publish and Bus.Subscribe. A subscriber resumes with After(id). It first gets the events that it missed, or
// state_resync_required if not all are available, and then replay_complete and live events. A slow subscriber is warned once
// (slow_client_warning) and then evicted (client_evicted is its last frame); it may resubscribe immediately with the id of its last
// event. Synthetic frames, which are made for one subscriber, have no id and do not consume one.
//
// A subscriber's limits apply to the events that it has not yet taken, so take events only when you can handle them. Subscription.Next
// blocks; Subscription.TryNext and Subscription.Take do not. They can be mixed, from any goroutine. Frames are shared: treat an Event,
// its payload and the values in its _meta as read-only.
//
// A bus's memory consists of its ring and its subscribers' backlogs. Events are freed in groups of up to 64 (fewer in a ring of less
// than 512), so up to that many events beyond the ring's size may be retained. Config.MaxRingBytes bounds the ring's bytes too,
// and large events are freed in smaller groups, of about 256 KiB.
//
// The package implements the laws of the bus role in spec/eventbus.yaml, which its comments cite. Package sse serves a bus over HTTP.
package eventbus
