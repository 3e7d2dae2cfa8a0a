package property

import (
	"encoding/json"
	"fmt"
	"math/rand"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
	"github.com/assay/assay/conformance/generate"
)

// longestBusRun is how many moves no sequence has.
const longestBusRun = 40

// Cases are runs of one bus that are generated from the run's seed, compared with a list step by step, and made as
// small as they can be when the two part.
func Cases() []conformance.Case {
	build := func(name, title string, history bool) conformance.Case {
		return conformance.Case{
			ID: "eventbus/bus/property/" + name, Title: title, Laws: twinLaws(), Versions: driver.BothDialects, Explores: true,
			Run: driver.Run(func(b *driver.T) { campaign(b, history).Judge(b.T) }),
		}
	}
	return []conformance.Case{
		build("resumes", "generated publishes, resumes and departures do what a list does", false),
		build("history", "the same with seeded history, wrong epoch tokens and the end of the bus", true),
	}
}

// Steps are what a replay file keeps of a sequence.
type Steps struct {
	RingSize int    `json:"ringSize"`
	Moves    []Move `json:"moves"`
}

func campaign(b *driver.T, history bool) generate.Campaign[busScene, Move] {
	_, seedless := b.Hello.Options[driver.Seeding]
	later := b.Version() == "later"
	scene := func(ringSize, moves int) busScene {
		return busScene{ringSize: ringSize, left: moves, history: history, seeds: history && later && !seedless, later: later}
	}
	return generate.Campaign[busScene, Move]{
		Runs: 100, Shortest: 6, Longest: longestBusRun, Shrinks: 200, Share: 0.4,
		Begin: func(r *rand.Rand, moves int) busScene { return scene(drawRingSize(r), moves) },
		Open: func(s busScene) generate.Play[Move] {
			return &busRun{bus: b.New(driver.BusSettings{RingSize: s.ringSize}), twin: busTwin{ringSize: s.ringSize}}
		},
		Save: func(s generate.Sequence[busScene, Move]) any { return Steps{s.Begin.ringSize, s.Moves} },
		Load: func(raw json.RawMessage) (s generate.Sequence[busScene, Move], err error) {
			var steps Steps
			if err := json.Unmarshal(raw, &steps); err != nil {
				return s, err
			}
			if steps.RingSize < 1 {
				return s, fmt.Errorf("a ring of %d", steps.RingSize)
			}
			s.Begin, s.Moves = scene(steps.RingSize, len(steps.Moves)), steps.Moves
			return s, nil
		},
	}
}

// A busRun is one sequence on a bus of its own, with the list beside it.
type busRun struct {
	bus  *driver.Bus
	twin busTwin
	subs [busSlots]*driver.Sub
}

// Play plays one move on bus and list.
func (r *busRun) Play(m Move) *conformance.Break {
	switch m.Op {
	case MovePublish:
		r.bus.Burst(m.Count)
		r.twin.publish(m.Count)
	case MoveSeed:
		r.bus.Seed(slices.Repeat([]string{`{"k":0}`}, m.Count)...)
		r.twin.seed(m.Count)
	case MoveClose:
		r.bus.Close()
		r.twin.close()
	case MoveSubscribe:
		options := []driver.SubOption{driver.MaxQueued(4 * longestBusRun * 2)}
		cursor := max(0, r.twin.last-int64(m.Back))
		if !m.Live {
			options = append(options, driver.ResumeAfter(cursor))
		}
		if m.Wrong {
			options = append(options, driver.WithEpoch("of-another-bus"))
		}
		r.subs[m.Sub] = r.bus.Subscribe(options...)
		r.twin.subscribe(m, cursor)
	case MoveTake:
		return r.agree(m.Sub, r.twin.take(m.Sub, m.Count), r.subs[m.Sub].Next(m.Count))
	case MoveAbort:
		r.subs[m.Sub].Abort()
		r.twin.abort(m.Sub)
		if parted := r.agree(m.Sub, r.twin.take(m.Sub, 2), r.subs[m.Sub].Next(2)); parted != nil {
			return parted
		}
	case moveReturn:
		r.subs[m.Sub].Return()
		r.twin.leave(m.Sub)
	case MoveEnd:
		for i, sub := range r.subs {
			if sub == nil || r.twin.subs[i].left {
				continue
			}
			if parted := r.agree(i, r.twin.take(i, 1<<20), sub.Drain()); parted != nil {
				return parted
			}
		}
	}
	return r.counts()
}

// agree compares what an ask gave.
func (r *busRun) agree(sub int, want []string, got driver.Items) *conformance.Break {
	seen := twinWords(got)
	if slices.Equal(want, seen) {
		return nil
	}
	return parted(r.twin.blame(sub, want, seen), fmt.Sprintf("subscription %d yields what the list does", sub), want, seen)
}

// counts compares the numbers that a bus shows.
func (r *busRun) counts() *conformance.Break {
	state := r.bus.State()
	if state.LastEventID != r.twin.last {
		return parted("EVENTBUS-ID-001", "each event takes the next id, and nothing else does", r.twin.last, state.LastEventID)
	}
	if attached := r.twin.attached(); state.SubscriberCount != attached {
		return parted("EVENTBUS-SUBSCRIBE-007", "subscriptions that were made and have not left are counted", attached, state.SubscriberCount)
	}
	return nil
}

func parted(law, reason string, want, seen any) *conformance.Break {
	return &conformance.Break{Law: law, Reason: reason, Expected: fmt.Sprint(want), Seen: fmt.Sprint(seen)}
}
