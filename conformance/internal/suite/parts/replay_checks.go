package parts

import (
	"slices"
	"time"

	"github.com/assay/assay/model/partlaw"
	"github.com/assay/assay/model/replaymodel"
)

// ReplayBuffer is the role that replaymodel judges.
var ReplayBuffer = &Role{
	Name: "replay-buffer", Title: "Replay buffer", Laws: []string{partlaw.ReplayExact, partlaw.ReplayGap, partlaw.ReplayIDs},
	newPlayer: newReplayPlayer, draw: drawReplay, closing: []Step{{Op: stepEdge}}, bound: replayBound, quantities: replayQuantities,
	traffic: func(_ Contract, n int) []Step { return []Step{appendEvents(n)} },
	checks: []Check{
		{
			Name: "resume", Title: "resuming from recent ids, while the buffer fills and wraps", scripts: resumeScripts,
			Laws: []string{partlaw.ReplayExact, partlaw.ReplayIDs}, Unreached: nothingReplayed, provokes: promisesNoReplay,
		},
		{
			Name: "gaps", Title: "resuming from evicted, future and foreign ids", scripts: gapScripts,
			Laws: []string{partlaw.ReplayGap}, Unreached: "the buffer evicted nothing: if it has limits, configure smaller ones", provokes: exceedsLimits,
			Needs: func(c Contract) string { return unless(c.Replay.SignalsGaps, "SignalsGaps") },
		},
		{
			Name: "age", Title: "resuming just before and after events expire", scripts: ageScripts, Timed: true,
			Laws: []string{partlaw.ReplayExact, partlaw.ReplayGap}, Unreached: nothingReplayed, provokes: promisesNoReplay,
			Needs: func(c Contract) string { return unless(c.Timed(), "Age") },
		},
		{
			Name: "payloads", Title: "events with equal and with empty data", scripts: replayPayloadScripts,
			Laws: []string{partlaw.ReplayExact, partlaw.ReplayIDs}, Unreached: nothingReplayed, provokes: promisesNoReplay, mark: markPayloads,
		},
		{
			Name: "restart", Title: "resuming from ids of an earlier instance", Laws: []string{partlaw.ReplayGap},
			Needs: func(c Contract) string { return unless(c.NoticesRestarts, "NoticesRestarts") },
			scripts: func(Contract) [][]Step {
				return [][]Step{{appendEvents(3), {Op: stepStale}}, {appendEvents(3), {Op: stepStale, N: 5}}}
			},
		},
		resultsCheck(partlaw.ReplayExact, replayRounds),
		topicsCheck(partlaw.ReplayExact, replayTopicScript),
		{
			Name: "volume", Title: "100,000 events, or the stated volume", Laws: []string{partlaw.ReplayExact, partlaw.ReplayIDs}, Unreached: nothingReplayed, provokes: promisesNoReplay,
			scripts: func(c Contract) [][]Step {
				return [][]Step{pastMilestones(c, appendEvents, Step{Op: stepAfter, At: 2}, Step{Op: stepAfter, At: 3}, Step{Op: stepEdge}, Step{Op: stepAfter, At: MaxCount})}
			},
		},
	},
}

const nothingReplayed = "no event was replayed, and none had to be"

// promisesNoReplay reports whether a buffer may have lost the event of a cursor as soon as another follows.
func promisesNoReplay(c Contract) bool { return promisedEvents(c.Replay) <= 1 }

// exceedsLimits reports whether gapScripts go beyond a limit of the buffer, or it has none.
func exceedsLimits(c Contract) bool {
	r := c.Replay
	return r.Bytes > 0 || r.Count > 0 && r.Count <= c.FullVolume() || r.Count == 0 && (!c.Timed() || c.advances() && !c.Unfollowed)
}

var aroundEdge = []Step{{Op: stepAfter}, {Op: stepAfter, At: 1}, {Op: stepEdge}, {Op: stepEdge, At: 1}, {Op: stepEdge, At: 2}}

func appendEvents(n int) Step { return Step{Op: stepAppend, N: n} }

// promisedEvents returns how many events without padding a buffer keeps at least, up to MaxCount.
func promisedEvents(c replaymodel.Contract) int {
	n := MaxCount
	if c.Count > 0 {
		n = min(n, c.Count)
	}
	if c.Bytes > 0 {
		n = min(n, c.Bytes/(len("e100000")+c.Overhead))
	}
	return n
}

// fraction returns the size of an event that takes the n-th part of a buffer's bytes.
func fraction(c replaymodel.Contract, n int) int64 { return int64(max(0, c.Bytes/n-c.Overhead)) }

func resumeScripts(c Contract) [][]Step {
	oneByOne := func(n int, size int64) []Step {
		return slices.Repeat(append([]Step{{Op: stepAppend, N: 1, At: size}}, aroundEdge...), n)
	}
	scripts := [][]Step{oneByOne(40, 0), slices.Concat(oneByOne(2, 300), oneByOne(2, 70_000))}
	if count := c.Replay.Count; count > 4 && count <= c.Volume() {
		scripts = append(scripts, slices.Concat([]Step{appendEvents(count - 2)}, oneByOne(4, 0), []Step{appendEvents(count - 3)}, oneByOne(2, 0)))
	}
	if c.Replay.Bytes > 0 {
		quarters := oneByOne(6, fraction(c.Replay, 4))
		scripts = append(scripts, slices.Concat(quarters, oneByOne(1, fraction(c.Replay, 1)+1), quarters))
	}
	return scripts
}

func gapScripts(c Contract) [][]Step {
	probes := append([]Step{{Op: stepFuture}, {Op: stepFuture, At: 1000}, {Op: stepForeign}, {Op: stepAfter, At: 4 * MaxCount}}, aroundEdge...)
	steps := append([]Step{appendEvents(3)}, probes...)
	// A buffer may keep several times what it promises.
	for range 4 {
		steps = append(steps, appendEvents(min(c.Replay.Count, c.Volume()/3)), Step{Op: stepAppend, N: 8, At: fraction(c.Replay, 8)})
		if c.advances() {
			steps = append(steps, advance(c.Replay.Age))
		}
		steps = append(steps, probes...)
	}
	return [][]Step{steps}
}

func ageScripts(c Contract) [][]Step {
	age := c.Replay.Age
	if c.Clock == RealClock {
		steps := append([]Step{appendEvents(3)}, towardsEnd(age, func(int) Step { return Step{Op: stepEdge} })...)
		return [][]Step{slices.Concat(steps, []Step{advance(age / 4)}, aroundEdge, []Step{appendEvents(1)}, aroundEdge)}
	}
	var steps []Step
	for _, pause := range []time.Duration{age - time.Millisecond, age / 3, age / 3, age / 2, age - time.Millisecond, 3 * age, 0} {
		steps = append(append(steps, appendEvents(2), advance(pause)), aroundEdge...)
	}
	// A buffer that grows for a burst shrinks again when the burst expires.
	burst := []Step{appendEvents(300)}
	for range 8 {
		burst = append(append(burst, advance(age/3), appendEvents(7)), aroundEdge...)
	}
	return [][]Step{steps, burst}
}

func replayPayloadScripts(Contract) (scripts [][]Step) {
	for _, data := range []string{equalData, emptyData} {
		steps := []Step{{Op: stepOwnIDs}}
		for range 4 {
			steps = slices.Concat(steps, []Step{appendEvents(1).with(data)}, aroundEdge, []Step{appendEvents(2).with(data), appendEvents(1)}, aroundEdge)
		}
		scripts = append(scripts, steps)
	}
	return scripts
}

func replayTopicScript(c Contract, a, b Step, overflow bool) []Step {
	other := appendEvents(2)
	if overflow {
		other = Step{Op: stepAppend, N: max(9, 2*min(c.Replay.Count, c.Volume()/4)+1), At: fraction(c.Replay, 4)}
	}
	return slices.Concat([]Step{a, appendEvents(2), b, other}, aroundEdge, []Step{a}, aroundEdge, []Step{appendEvents(1)}, aroundEdge, []Step{b}, aroundEdge)
}

func replayBound(c Contract) bound {
	r := c.Replay
	switch {
	case r.Count > 0 && (r.Count <= largestBound || r.Bytes == 0):
		return bound{entries: r.Count, kinds: []int64{0}}
	case r.Bytes > 0:
		size := max(8, r.Bytes/1000)
		return bound{entries: r.Bytes / size, kinds: []int64{int64(size)}, bytesEach: size}
	case r.Age > 0:
		return bound{byTime: true, kinds: []int64{0}}
	}
	return bound{}
}

func drawReplay(c Contract, src *source) []Step {
	switch choice := src.below(16); {
	case choice < 3:
		return []Step{{Op: stepAfter, At: int64(src.below(12))}}
	case choice < 6:
		return []Step{{Op: stepEdge, At: int64(src.below(4))}}
	case choice == 6:
		return []Step{oneOf(src, Step{Op: stepFuture}, Step{Op: stepFuture, At: 90}, Step{Op: stepForeign}, Step{Op: stepAfter, At: MaxCount})}
	case choice < 10 && c.Timed():
		return []Step{src.pause(c.Replay.Age)}
	case choice < 13 && c.Replay.Bytes > 0:
		return []Step{{Op: stepAppend, N: 1, At: min(fraction(c.Replay, 1+src.below(8)), 1<<16) + int64(src.below(2))}}
	}
	return []Step{appendEvents(src.count(c.Replay.Count))}
}
