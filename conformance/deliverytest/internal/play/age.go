package play

import (
	"context"
	"time"
)

// AgeWindow is how many messages are under way while a stream ages, which is not to test how large a burst the target takes.
const AgeWindow = 2 * Backlog

// age delivers the messages that come before the first step, and reports whether the stream has kept up. The schedule is left with
// the age that was reached.
func (r *run) age(ctx context.Context) bool {
	s := &r.outcome.Schedule
	window, sent, flowing := AgeWindow, 0, true
	if s.Bystander {
		window = 1
	}
	caughtUp := func() bool { return r.counts().Trailing == 0 && (!r.Acks || r.newestIsAnswered()) }
	r.aging.Store(s.Age > 0)
	defer r.aging.Store(false)
	began := time.Now()
	for flowing && sent < s.Age && (r.options.Aging == nil || r.options.Aging(time.Since(began))) {
		n := min(window, s.Age-sent)
		r.send(make(Messages, n)...)
		sent += n
		if s.Bystander {
			sleep(ctx, moment)
		}
		flowing = r.await(ctx, r.Patience/3, caughtUp) && ctx.Err() == nil
	}
	s.Age = sent
	return flowing
}

// Sent returns how many messages all runs have sent.
func (s *Setup) Sent() int { return int(s.sent.Load()) }
