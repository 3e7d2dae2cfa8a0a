package eventbusmodel

// A BusReading settles what the description of the seed dialect leaves open. The zero value is what the original's code does, and the
// only one for which the invariants of a [Bus] hold.
type BusReading struct {
	Rearm Rearm
	// RearmBelow means that a backlog of exactly 37.5 % does not re-arm the warning (EVENTBUS-WARN-004).
	RearmBelow bool
	// BytesFirst means that an event which exceeds both caps is refused for its bytes (EVENTBUS-QUEUE-006).
	BytesFirst bool
	// RefusesUnsized means that an unserialisable event is refused behind an oversized one, as "any next live event" is
	// (EVENTBUS-QUEUE-005), although it skips byte accounting (EVENTBUS-PUBLISH-007).
	RefusesUnsized bool
}

// A Rearm is the moment at which a bus tests whether a backlog is low enough to re-arm the warning (EVENTBUS-WARN-005).
type Rearm uint8

// The moments.
const (
	RearmOnPublish Rearm = iota // after an event was queued, or handed to a waiting consumer
	RearmOnQueue                // only after an event was queued
	RearmOnRead                 // as soon as the consumer has read enough
)

// BusReadings returns every reading, the original's first.
func BusReadings() (all []BusReading) {
	for _, bytesFirst := range []bool{false, true} {
		for _, below := range []bool{false, true} {
			for _, rearm := range []Rearm{RearmOnPublish, RearmOnQueue, RearmOnRead} {
				all = append(all, BusReading{Rearm: rearm, RearmBelow: below, BytesFirst: bytesFirst})
			}
		}
	}
	for _, reading := range all {
		reading.RefusesUnsized = true
		all = append(all, reading)
	}
	return all
}

// caughtUp reports whether a backlog is low enough to re-arm the warning.
func (m *Bus) caughtUp(sub *busSub) bool {
	frames, bytes := float64(sub.live), float64(sub.bytes)
	frameLine, byteLine := 0.375*float64(sub.limit), 0.375*float64(m.cfg.MaxQueuedBytes)
	if m.cfg.Reading.RearmBelow {
		return frames < frameLine && bytes < byteLine
	}
	return frames <= frameLine && bytes <= byteLine
}
