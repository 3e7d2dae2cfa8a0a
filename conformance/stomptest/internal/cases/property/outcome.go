package property

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
)

// outcome plays moves with a pause after each and says what came of them, without ids, order and timing. It is empty if the
// session could not be played.
func (c *comparison) outcome(t *conformance.T, moves []move, pause time.Duration) (seen string) {
	res := t.Try(check.Run(func(s *check.T) {
		d := newDialogue(s, c.abilities, moves, false, false)
		d.mute, d.tardy, d.judge.acc = c.mute, true, nil
		if d.over != "" {
			return
		}
		steps := map[string]int{} // of the SEND, by body
		for i, m := range moves {
			d.play(m)
			for body := range d.judge.book.posts {
				steps[body] = cmp.Or(steps[body], i+1)
			}
			d.collect(time.Now().Add(pause))
			if i == len(moves)-1 {
				d.collect(time.Now().Add(5 * pause))
			}
			if d.over != "" {
				seen = fmt.Sprintf("step %d %s", i+1, d.cause)
				return
			}
		}
		seen = describeDeliveries(d.judge.book, steps)
	}))
	if !res.Verdict.Decided() || t.Context().Err() != nil {
		return ""
	}
	return seen
}

func describeDeliveries(b *book, steps map[string]int) string {
	counts := map[string]int{}
	for _, h := range b.hands {
		counts[fmt.Sprintf("c%d %s gets the message of step %d", h.session.conn, h.sub.id, steps[h.body])]++
	}
	var parts []string
	for delivery, n := range counts {
		if n > 1 {
			delivery += fmt.Sprintf(" %d times", n)
		}
		parts = append(parts, delivery)
	}
	slices.Sort(parts)
	return cmp.Or(strings.Join(parts, "; "), "nothing is delivered")
}

// determinate returns moves without those whose effect is the broker's free pick each time: a second consumer of a queue, and an
// ACK on a connection where deliveries to several subscriptions may have come in any order.
func (a abilities) determinate(moves []move) (kept []move) {
	s := newScene(a)
	for _, m := range moves {
		m.Bare = false
		if !s.Allows(m) || m.Op == opWatch || m.Op == opEnd {
			continue
		}
		competes := m.Dest != topicDest && slices.ContainsFunc(s.conns[:], func(c sceneConn) bool { return c.subscribed(m.Dest) })
		acksTwice := m.Mode != "auto" && slices.ContainsFunc(s.conns[m.Conn].subs[:], func(sub sceneSub) bool { return sub.open && sub.mode != "auto" })
		if m.Op != opSubscribe || !competes && !acksTwice {
			s, kept = s.After(m), append(kept, m)
		}
	}
	return kept
}
