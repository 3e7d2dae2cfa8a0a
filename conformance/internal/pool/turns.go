// Package pool bounds how many cases and processes run at a time, and keeps processes for later cases.
package pool

// Slots bound how many things run at a time.
type Slots chan struct{}

// Take waits for a slot.
func (s Slots) Take() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}

// Turns bound how many cases run at a time. One that mostly waits from some point on leaves its turn to the next, as far as there is room.
type Turns struct{ running, resting Slots }

// NewTurns returns so many turns, and as much room to rest: the open connections of many more cases would slow a target down. Cases
// that have a process each get half of that.
func NewTurns(parallel int, haveProcesses bool) Turns {
	if haveProcesses {
		return Turns{make(Slots, parallel), make(Slots, parallel/2)}
	}
	return Turns{make(Slots, parallel), make(Slots, parallel)}
}

// Take waits for a turn. Only one goroutine at a time may call rest and end.
func (t Turns) Take() (rest, end func()) {
	t.running <- struct{}{}
	held := t.running
	rest = func() {
		if held != t.running {
			return
		}
		select {
		case t.resting <- struct{}{}:
			<-t.running
			held = t.resting
		default:
		}
	}
	return rest, func() { <-held }
}
