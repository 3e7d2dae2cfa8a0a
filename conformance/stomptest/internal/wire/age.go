package wire

import (
	"maps"
	"net"
	"sync"
)

// An Age counts the frames that the cases of a run have sent, by command. The target may have had others.
type Age map[string]int

type ageCounter struct {
	mu     sync.Mutex
	counts Age
}

func (c *ageCounter) count(command string) {
	switch command {
	case "CONNECT", "SUBSCRIBE", "SEND", "BEGIN", "ACK":
		c.mu.Lock()
		defer c.mu.Unlock()
		if c.counts == nil {
			c.counts = Age{}
		}
		c.counts[command]++
	}
}

// Age returns how much the run has used the target so far.
func (b *Behaviour) Age() Age {
	b.age.mu.Lock()
	defer b.age.mu.Unlock()
	return maps.Clone(b.age.counts)
}

// OnThisMachine reports whether the target is the reference or on loopback. No other is flooded or grown.
func (s *T) OnThisMachine() bool {
	host, _, _ := net.SplitHostPort(s.Target().Address)
	return s.Target().Reference() || host == "localhost" || net.ParseIP(host).IsLoopback()
}

// Sightings returns how many kinds of finding the monitor has for the case so far.
func (s *T) Sightings() int { return len(s.recorder.findings) }
