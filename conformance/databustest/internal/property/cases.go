package property

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/conformance/internal/search/sequence"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

// longestHistory is the maximum number of moves in a history, which is one random sequence of actions and faults.
const longestHistory = 50

// Cases returns the cases that play random histories generated from the run's seed. Invariants are checked after each move, and
// convergence at the end. With faults, 0.1.0 may never converge (DATABUS-RACE-001 and others), so only the fenced version is required to.
func Cases() []conformance.Case {
	states := suitedef.Laws("DATABUS-INV-001", "DATABUS-INV-002", "DATABUS-INV-003", "DATABUS-INV-006", "DATABUS-KEY-003")
	ends := append(slices.Clone(states), "DATABUS-INV-004", "DATABUS-LIVE-004", "DATABUS-LIVE-005")
	build := func(name, title string, laws, options []string, scene generatorState, rests bool) conformance.Case {
		c := driver.Case("explore/"+name, title, laws, options, func(t *driver.T) { histories(t, scene, rests).Judge(t.T) })
		c.Explores = true
		return c
	}
	faults := suitedef.Needs(driver.Freezes, driver.Failures, driver.Statuses)
	return []conformance.Case{
		build("prompt", "generated histories in which each frame arrives at once", ends, suitedef.Needs(driver.Statuses), generatorState{}, true),
		driver.OnlyVersion(driver.Fenced, build("faults", "generated histories with every fault", ends, faults, generatorState{Faults: true}, true)),
		driver.OnlyVersion(driver.Fenced, build("late", "generated histories with every fault and writes that come late", ends, append(faults, driver.ManualFlush),
			generatorState{Faults: true, Late: true}, true)),
		driver.OnlyVersion(driver.Fenced, build("lagging", "generated histories with every fault and views that stay behind", ends, append(faults, driver.Replicated),
			generatorState{Faults: true, Lags: true}, true)),
		driver.OnlyVersion(driver.V010, build("raced", "generated histories with every fault, which may end in a race", states, faults, generatorState{Faults: true}, false)),
		driver.OnlyVersion(driver.V010, build("lagging-raced", "generated histories with every fault and views that stay behind, which may end in a race", states,
			append(faults, driver.Replicated), generatorState{Faults: true, Lags: true}, false)),
	}
}

// Steps is a history as stored in a replay file.
type Steps struct {
	Faults bool   `json:"faults,omitempty"`
	Late   bool   `json:"late,omitempty"`
	Lags   bool   `json:"lags,omitempty"`
	Moves  []Move `json:"moves"`
}

func histories(t *driver.T, scene generatorState, rests bool) sequence.Campaign[generatorState, Move] {
	return sequence.Campaign[generatorState, Move]{
		Runs: 60, Shortest: 8, Longest: longestHistory, Shrinks: 120, Share: 0.4,
		Begin: func(_ *rand.Rand, moves int) generatorState {
			scene.left = moves
			return scene
		},
		Open: func(s generatorState) sequence.Play[Move] { return unfold(t, s, rests) },
		Save: func(s sequence.Sequence[generatorState, Move]) any {
			return Steps{s.Begin.Faults, s.Begin.Late, s.Begin.Lags, s.Moves}
		},
		Load: func(raw json.RawMessage) (s sequence.Sequence[generatorState, Move], err error) {
			var steps Steps
			if err := json.Unmarshal(raw, &steps); err != nil {
				return s, err
			}
			if steps.Faults != scene.Faults || steps.Late != scene.Late || steps.Lags != scene.Lags {
				return s, errors.New("the recorded steps belong to another case")
			}
			s.Begin, s.Moves = scene, steps.Moves
			s.Begin.left = len(steps.Moves)
			return s, nil
		},
	}
}

// A run is the state of a history while it is played.
type run struct {
	o            *driver.Origin
	scene        generatorState
	mustConverge bool // the cluster must converge at the end
	shown        bool // writes are currently visible to all tabs without lag
	tabs         [moveTabs]*tabState
	sent         int // number of publications sent by the server
	broke        *conformance.Break

	accepted map[string]int            // for each publication, how often an owner accepted it
	called   map[string]map[string]int // handler calls, by publication and tab
}

// A tabState is one tab of a history, with its expected state.
type tabState struct {
	*driver.Tab
	lives  int
	wants  [moveTopics]bool
	away   bool
	asleep bool
	hidden bool
}

// TopicName returns the name of the topic with the given index. Its "plain-" prefix must never appear in the storage (DATABUS-KEY-003).
func TopicName(topic int) string { return fmt.Sprintf("plain-topic-%d", topic) }

// unfold sets up a history: three running tabs and no frames in flight.
func unfold(t *driver.T, s generatorState, rests bool) *run {
	q := driver.OriginRequest{}
	if s.Late {
		q.Flush = driver.FlushManual
	}
	if s.Lags {
		q.Storage = driver.StorageReplicated
	}
	u := &run{o: t.OriginWith(q), scene: s, mustConverge: rests, shown: true, accepted: map[string]int{}, called: map[string]map[string]int{}}
	for i := range u.tabs {
		u.tabs[i] = &tabState{}
		u.openTab(i)
	}
	u.quiesce()
	u.shown = !s.Lags
	return u
}

// openTab opens and starts a new page in the given tab slot.
func (u *run) openTab(tab int) {
	x := u.tabs[tab]
	x.lives++
	name := fmt.Sprintf("%s%d", driver.TabName(tab), x.lives)
	*x = tabState{Tab: u.o.TabWith(name, driver.TabRequest{}), lives: x.lives}
	u.saw(x.Start())
}

// Play plays one move and returns the first violation so far. A move that does not apply, such as deliver without a frame, does nothing.
func (u *run) Play(m Move) *conformance.Break {
	x, topic := u.tabs[m.Tab], TopicName(m.Topic)
	switch m.Op {
	case MoveWant, movePublish, moveHide, moveLook, MoveFreeze, moveCrash, moveBreak, MoveRefuse:
		u.flush(x)
	}
	switch m.Op {
	case MoveWant:
		x.wants[m.Topic] = !x.wants[m.Topic]
		if x.wants[m.Topic] {
			u.saw(x.Subscribe(topic))
		} else {
			u.saw(x.Unsubscribe(topic))
		}
	case movePublish:
		u.saw(x.Publish(topic, `"plain-data"`))
	case MoveServer:
		u.server(topic)
	case MoveDeliver, moveLose:
		u.frame(m)
	case moveDrain:
		u.quiesce()
	case MovePass:
		u.pass(m.MS)
	case MoveSync:
		u.saw(x.Sync(m.Pick))
	case MoveFinish:
		u.finish()
	default:
		u.page(x, m)
	}
	if !u.scene.Faults {
		u.quiesce()
	}
	u.look()
	return u.broke
}

// page plays a move that affects a page, its transport or its storage.
func (u *run) page(x *tabState, m Move) {
	switch m.Op {
	case moveHide:
		x.away = !x.away
		if x.away {
			u.saw(x.PageHide())
		} else {
			u.saw(x.PageShow())
		}
	case moveLook:
		x.hidden = !x.hidden
		u.saw(x.Visibility(map[bool]string{true: "hidden", false: "visible"}[x.hidden]))
	case MoveFreeze:
		x.asleep = !x.asleep
		if x.asleep {
			u.saw(x.Freeze())
		} else {
			u.saw(x.Thaw())
		}
	case moveCrash:
		u.saw(x.Crash())
		u.openTab(m.Tab)
	case moveBreak:
		u.saw(x.Status("error"))
	case MoveRefuse:
		u.saw(x.FailWrites(m.Pick))
	}
}

// flush applies a tab's pending writes before its next task, if the history delays writes (generatorState.Late).
func (u *run) flush(x *tabState) {
	if u.scene.Late {
		u.saw(x.Flush())
	}
}

func (u *run) flushAll() {
	for _, x := range u.tabs {
		u.flush(x)
	}
	u.sync()
}

// sync brings all tabs' replicas of the storage up to date, unless the history currently lets them lag.
func (u *run) sync() {
	if !u.scene.Lags || !u.shown {
		return
	}
	for _, x := range u.tabs {
		u.saw(x.Sync(0))
	}
}

// heads returns the deliverable frames: the oldest for each pair of sender and unfrozen receiver.
func (u *run) heads() []driver.InFlight {
	var out []driver.InFlight
	seen := map[[2]string]bool{}
	for _, f := range u.o.Wire() {
		pair := [2]string{f.From, f.To}
		if to := u.named(f.To); !seen[pair] && to != nil && !to.asleep {
			out = append(out, f)
		}
		seen[pair] = true
	}
	return out
}

// named returns the live tab with the given name, or nil.
func (u *run) named(name string) *tabState {
	for _, x := range u.tabs {
		if x.Name == name {
			return x
		}
	}
	return nil
}

func (u *run) frame(m Move) {
	heads := u.heads()
	if len(heads) == 0 {
		return
	}
	f := heads[m.Pick%len(heads)]
	if m.Op == moveLose {
		u.o.Drop(f)
		return
	}
	u.arrive(f)
}

func (u *run) arrive(f driver.InFlight) {
	u.flush(u.named(f.To))
	u.sync()
	u.saw(u.o.Deliver(f))
}
