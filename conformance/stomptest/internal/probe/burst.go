package probe

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// BurstCase judges what the probe has seen of a burst.
const BurstCase = "stomp/server/ambiguity/order-in-a-burst"

const SmallBurst = 10 // messages

// A Burst is what came of many messages that were sent at once.
type Burst struct {
	Sent, Arrived, Overtaken int
	// Lost says that the rest is not merely late: a message that was sent long after it has arrived, and it has stayed away even then.
	Lost     bool
	Refusal  string // of the sender or the subscriber
	perFrame time.Duration
}

// Order says in which order the messages have arrived.
func (b Burst) Order() string {
	if b.Overtaken > 0 {
		return fmt.Sprintf("not kept in a burst of %d", b.Sent)
	}
	return fmt.Sprintf("kept in a burst of %d", b.Sent)
}

func (b Burst) String() string {
	arrived := fmt.Sprintf("%d of a burst of %d arrived", b.Arrived, b.Sent)
	switch {
	case b.Lost:
		return arrived + ", and so did a later message"
	case b.Refusal != "":
		return arrived + ", and then: " + b.Refusal
	}
	return arrived + " in time"
}

// SendBurst sends 500 messages at once, or fewer to a slow target, to a subscribed receiver. It gives no verdict.
func SendBurst(sender, receiver *wire.Conn, place string) (b Burst) {
	for _, n := range []int{SmallBurst, traits.ProbedSends} {
		if b.Arrived < b.Sent || time.Duration(n)*b.perFrame > 3*sender.Client.Timing().Reply {
			break
		}
		b = Burst{Sent: n, perFrame: b.perFrame}
		b.send(sender, receiver, place)
	}
	return b
}

func (b *Burst) send(sender, receiver *wire.Conn, place string) {
	const later = "later"
	s, start := sender.Client, time.Now()
	// Numbers go on from burst to burst, so that a second copy cannot stand in for a message of the next.
	first := sender.Numbered
	sender.Numbered += b.Sent
	for i := range b.Sent {
		sender.Deliver(place, strconv.Itoa(first+i))
	}
	seen, last, laterCame := map[int]bool{}, -1, false
	receive := func(within time.Duration) {
		for b.Arrived < b.Sent {
			m := receiver.Await(wire.Is("MESSAGE"), within).Frame
			if m == nil {
				return
			}
			switch i, err := strconv.Atoi(strings.TrimSpace(string(m.Body))); {
			case strings.Contains(string(m.Body), later):
				laterCame = true
			case err != nil: // other cases judge a changed body
				b.Arrived++
			case i >= first && !seen[i]:
				if i < last {
					b.Overtaken++
				}
				b.Arrived, seen[i], last = b.Arrived+1, true, i
			}
		}
	}
	if receive(s.Timing().Reply); b.Arrived == b.Sent {
		b.perFrame = time.Since(start) / time.Duration(b.Sent)
		return
	}
	// Several, since the target may lose one of these too.
	sender.Deliver(place, later, later, later)
	receive(2 * s.Timing().Reply)
	if b.Arrived < b.Sent {
		b.Refusal = cmp.Or(sender.Refusal(), receiver.Refusal())
		b.Lost = laterCame && b.Refusal == "" && receiver.Erred.IsZero() && s.Context().Err() == nil
	}
}
