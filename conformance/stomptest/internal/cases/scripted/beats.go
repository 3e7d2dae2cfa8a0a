package scripted

import (
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// beats stands in a reply for the line ends that have come.
var beats = wire.NewFrame("heart-beats")

const (
	longestBeat = 10 * time.Second
	// Many brokers end each frame with a line end, so one proves nothing.
	beatsNeeded = 2
)

// awaitBeats watches an idle connection for as long as its CONNECTED calls for.
func (x *player) awaitBeats(p *conn) wire.Reply {
	var interval time.Duration
	for _, f := range p.taken {
		if f.Command == "CONNECTED" {
			offered, _, _ := strings.Cut(f.Get("heart-beat"), ",")
			interval = milliseconds(offered)
		}
	}
	if interval == 0 || p.wantsBeats == 0 {
		return wire.Reply{Timed: true}
	}
	if interval = max(interval, p.wantsBeats); interval > longestBeat {
		x.unsupported("it offers one only every " + interval.String())
	}
	p.TakeIn()
	before, deadline := p.EOLs(), time.Now().Add((beatsNeeded+1)*interval+x.Patience())
	for p.EOLs() < before+beatsNeeded && p.Pull(deadline) {
	}
	if p.EOLs() >= before+beatsNeeded {
		return wire.Reply{Frame: beats}
	}
	ending, _ := p.Socket.Ending()
	return wire.Reply{Ended: ending, Timed: ending == conformance.Open}
}

func milliseconds(text string) time.Duration {
	n, _ := strconv.ParseUint(strings.TrimSpace(text), 10, 31) // 0 if it is no number, and the largest if it is out of range
	return time.Duration(n) * time.Millisecond
}
