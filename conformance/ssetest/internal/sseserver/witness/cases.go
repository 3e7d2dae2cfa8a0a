package witness

import (
	"context"
	"path"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/check"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// Generators play the cases of a witness round after round, since the feed is another input each time.
func Generators() []conformance.Case {
	cases := casesWaiting(1) // a campaign comes back in its next round
	for i, c := range cases {
		cases[i].ID, cases[i].Explores = "sse/server/witness-rounds/"+path.Base(c.ID), true
		cases[i].Run = func(ctx context.Context, t *conformance.T) {
			t.Rand() // a campaign plays further rounds only of a generator that draws
			t.Steps([]string{c.ID})
			c.Run(ctx, t)
		}
	}
	return cases
}

// Cases judge a feed by its own events. They begin with the plainest, since a fault that those find would show in the others too.
func Cases() []conformance.Case { return casesWaiting(feed.SlowestRepeat) }

// casesWaiting returns cases that wait so many allowances for the ids to grow longer.
func casesWaiting(allowances int) []conformance.Case {
	live := func(id, title, law string, run func(*check.T), needs ...string) conformance.Case {
		c := check.NewCase("witness/"+id, title, law, func(t *check.T) {
			switch {
			case !t.Known.Own.Divided:
				run(t)
			case id == "same-events":
				dividedFeed(t)
			default:
				t.CannotTest("a second stream takes events from the first; see witness/same-events")
			}
		}, append([]string{feed.HasWitness}, needs...)...)
		c.Waits = witnessWaits
		return c
	}
	resumed := func(id, title, law string, run func(*check.T), needs ...string) conformance.Case {
		return live(id, title, law, run, append([]string{feed.HasIDs, feed.HasReplay}, needs...)...)
	}
	return []conformance.Case{
		resumed("missed-events", "resuming with a recent id gives the missed events", judge.LawResume, missedEvents),
		// Early, while the counter is small.
		resumed("longer-id", "a replay goes on where ids grow longer", judge.LawResume, func(t *check.T) { longerID(t, allowances) }),
		resumed("newest-id", "resuming at the newest event repeats nothing", judge.LawResume, newestID),
		live("same-events", "three readers get the events that the witness gets", judge.LawDelivery, sameEvents, feed.HasFanOut),
		live("others-leave", "readers that leave cost the others no event", judge.LawDelivery, othersLeave, feed.HasFanOut),
		resumed("every-id", "each id gives the events after it", judge.LawResume, EveryID),
		resumed("during-a-replay", "no event falls between replay and live", judge.LawResume, duringAReplay, feed.HasLossless),
		resumed("long-replay", "the oldest id that is served gives all events after it", judge.LawResume, longReplay, feed.HasLossless),
		resumed("unknown-id", "what an id gets that was never issued", judge.LawResume, unknownID),
		live("stalled-reader", "a reader that stops gets every event, a notice, or the end of its stream", judge.LawGap, stalledReader, feed.HasLossless),
		resumed("evicted-id", "an id that has left the replay buffer gets a notice", judge.LawAnnounce, evictedFromFeed, feed.HasLossless),
		resumed("restart", "an id from before a restart gets the missed events or a notice", judge.LawAnnounce, feedAcrossRestart, feed.HasLossless),
	}
}

// witnessWaits is the time for a feed that slows down or pauses, beyond the deadline of a case.
const witnessWaits = 90 * time.Second
