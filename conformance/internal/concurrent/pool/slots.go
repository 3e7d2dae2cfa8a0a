// Package pool bounds how many cases and processes run at a time, and keeps processes for later cases.
package pool

// Slots bound how many things run at a time.
type Slots chan struct{}

// Take waits for a slot.
func (s Slots) Take() (release func()) {
	s <- struct{}{}
	return func() { <-s }
}
