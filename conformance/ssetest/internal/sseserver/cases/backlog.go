package cases

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/leak"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

func backlogCase() conformance.Case {
	return leak.BacklogCase("sse/server/leak/stalled-reader", judge.LawBacklog, wire.Needs(feed.HasPublish), backlogServer)
}

func backlogServer(t *conformance.T) leak.Backlog {
	f := feed.New(wire.NewT(t))
	var stalled *feed.Reader
	unread := 0
	return leak.Backlog{
		Server: leakSettings(f), Bound: f.HTTP().Limits.Events,
		Control: func(n, size int) leak.Published {
			defer f.Join("reader").Close()
			return offerMany(f, n, size)
		},
		Stall: func() bool {
			leak.Narrowly(t, func() { stalled = f.Join("stalled") })
			stalled.Hold()
			answers, err := inBatch(f, backlog, func(b *feed.Feed) int { return count(fillNarrow(b, backlog)) })
			if err != nil {
				f.Unsupported("the buffers of a stream could not be filled: %v", err)
			}
			return answers > 0
		},
		Publish: func(n, size int) leak.Published {
			p := offerMany(f, n, size)
			unread += p.Events
			return p
		},
		ReadsAll: func() bool {
			stalled.Release()
			live := stalled.Sync() || stalled.Reaches(f.Last, f.EventWait())
			if !live && !stalled.Ended() && !stalled.GoesOn() {
				f.Unsupported("the stream has not gone on after its reader did; see stall/no-silent-gap")
			}
			return !stalled.Ended() && len(stalled.All(wire.Containing(backlogMark))) >= unread
		},
		Leave: func() { stalled.Conn.Reset() },
	}
}

func count(yes bool) int {
	if yes {
		return 1
	}
	return 0
}

// backlogMark is in each event that [offerMany] publishes.
const backlogMark = "backlog"

// offerMany publishes in batches, so that no record of the events adds up. An event is no larger than the server is said to take.
func offerMany(f *feed.Feed, n, size int) (p leak.Published) {
	const batch = 250
	for taken := true; taken && p.Events < n; {
		_, err := inBatch(f, batch, func(b *feed.Feed) int {
			padding := b.Padding("s", size)
			padding = backlogMark + padding[min(len(padding), len(backlogMark)):]
			for end := min(n, p.Events+batch); taken && p.Events < end; {
				began := time.Now()
				o := b.Offer("", padding)
				if taken, p.Waits = o.Accepted, o.Unanswered; taken {
					p.Events, p.Octets = p.Events+1, p.Octets+len(padding)
					b.AnswerWithin = max(b.AnswerWithin, b.Timing().Reply, 5*time.Since(began))
				}
			}
			return 0
		})
		taken = taken && err == nil
	}
	return p
}
