package host

import "sync/atomic"

// Stats counts the activity of a host's channels since it was opened.
type Stats struct {
	Posted    int64 // frames posted, each counted once regardless of the number of recipients
	Sent      int64 // copies of frames sent to another process
	Dropped   int64 // copies not sent because the process was too slow or gone
	Received  int64 // frames received and passed to a bus
	Malformed int64 // received lines that were not valid frames
	Refused   int64 // connections rejected or dropped: too many, silent, of another cluster, or with a frame too long or too slow
	Removed   int64 // stale sockets of dead processes that were removed
	Peers     int64 // peers currently known
}

type counters struct {
	posted, sent, dropped, received, malformed, refused, removed, peers atomic.Int64
}

// Stats returns the current counters.
func (h *Host) Stats() Stats {
	c := &h.count
	return Stats{
		Posted: c.posted.Load(), Sent: c.sent.Load(), Dropped: c.dropped.Load(), Received: c.received.Load(),
		Malformed: c.malformed.Load(), Refused: c.refused.Load(), Removed: c.removed.Load(), Peers: c.peers.Load(),
	}
}
