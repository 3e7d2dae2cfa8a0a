package network

import "sync"

// moved holds the present address of each target that has moved, by the one under which a run knows it. It is not in a context, since
// a dial that had lost its context would reach whoever listens at the old address.
var moved sync.Map

// Move sends all dials of an address on the machine's network to another, until undo is called. A target that takes a free port gets a
// new one whenever it is restarted.
func Move(from, to string) (undo func()) {
	moved.Store(from, to)
	return func() { moved.CompareAndDelete(from, to) }
}

// Current returns where a dial of an address has to go.
func Current(address string) string {
	if to, has := moved.Load(address); has {
		return to.(string)
	}
	return address
}
