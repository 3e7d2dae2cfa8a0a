package property

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// mostFrames is the number of frames after one move that counts as a livelock.
const mostFrames = 500

// quiesce delivers all deliverable frames, including those posted in response, and flushes pending writes.
func (u *run) quiesce() {
	if !u.stepwise() {
		u.askAllowingLivelock("drain", driver.DrainRequest{Max: mostFrames})
		if len(u.heads()) > 0 {
			u.endless()
		}
		return
	}
	for range mostFrames {
		heads := u.heads()
		if len(heads) == 0 {
			u.flushAll()
			if len(u.heads()) == 0 {
				return
			}
			continue
		}
		u.arrive(heads[0])
	}
	u.endless()
}

// stepwise reports whether tabs must be flushed or synced explicitly between frames.
func (u *run) stepwise() bool { return u.scene.Late || u.scene.Lags && u.shown }

// endless reports a livelock as a violation, if the history is required to converge.
func (u *run) endless() {
	if !u.mustConverge {
		return
	}
	u.breaks("DATABUS-LIVE-005", "frames posted in response to frames eventually stop", fmt.Sprintf("at most %d", mostFrames), "more")
}

// askAllowingLivelock sends a request that may livelock the target, and treats an error from the target as a livelock.
func (u *run) askAllowingLivelock(op string, q any) {
	var r driver.EffectsReply
	if thrown := u.o.T.Ask(op, q, &r); thrown != nil {
		u.endless()
		return
	}
	u.saw(u.o.Noted(r.Did))
}

// pass advances the clock. If stepwise, it advances at most a second at a time and flushes in between, so that few tasks share a flush.
func (u *run) pass(ms int64) {
	if !u.stepwise() {
		u.askAllowingLivelock("advance", driver.AdvanceRequest{MS: ms, Drain: !u.scene.Faults})
		return
	}
	for ms > 0 && u.broke == nil {
		step := min(ms, 1000)
		u.flushAll()
		u.saw(u.o.Pass(step))
		ms -= step
	}
	u.flushAll()
}

// server publishes on a topic from the server, and checks that every tab that accepts the publication owns the topic (DATABUS-INV-002).
func (u *run) server(topic string) {
	u.sent++
	u.flushAll()
	s := u.o.Snapshot()
	data := fmt.Sprintf(`"plain-data-%d"`, u.sent)
	for _, d := range u.saw(u.o.Server(topic, data)).Of(driver.DidPost) {
		v := s.Tabs[d.Tab]
		if driver.ParseFrame(d.Message).Type == "EVENT" && v != nil && u.shown && !slices.Contains(v.Assigned, topic) && s.Owner(topic) != v.WorkerID {
			u.breaks("DATABUS-INV-002", "who accepts a publication owns its topic", s.Owner(topic), d.Tab+" accepts it")
		}
	}
}

// saw checks the effects of a request (DATABUS-INV-002, DATABUS-INV-003, DATABUS-KEY-003).
func (u *run) saw(did driver.Effects) driver.Effects {
	for _, d := range did {
		switch d.Kind {
		case driver.DidWrite:
			if strings.Contains(d.Key+d.Value, "plain-") {
				u.breaks("DATABUS-KEY-003", "no topic and no data shows in the storage", "hashes", d.Key+" "+d.Value)
			}
		case driver.DidPost:
			if f := driver.ParseFrame(d.Message); f.Type == "EVENT" {
				u.accepted[dataOf(f)]++
			}
		case driver.DidDispatch:
			u.dispatched(d)
		}
	}
	return did
}

// dataOf returns the data of the publication in an EVENT frame.
func dataOf(f driver.Frame) string {
	var payload struct {
		Data json.RawMessage `json:"data"`
	}
	_ = json.Unmarshal(f.Payload, &payload)
	return string(payload.Data)
}

func (u *run) dispatched(d *driver.Effect) {
	x := u.named(d.Tab)
	if x == nil || !slices.ContainsFunc([]int{0, 1}, func(n int) bool { return x.wants[n] && TopicName(n) == d.Topic }) {
		u.breaks("DATABUS-INV-002", "handlers are called only in tabs that subscribe to the topic", "a topic that it subscribes", d.Tab+": "+d.String())
		return
	}
	data := string(d.Data)
	if u.called[data] == nil {
		u.called[data] = map[string]int{}
	}
	u.called[data][d.Tab]++
	if n := u.called[data][d.Tab]; n > u.accepted[data] {
		u.breaks("DATABUS-INV-003", "one accepted publication reaches a handler once", fmt.Sprint(u.accepted[data]), fmt.Sprintf("%s: %d calls for %s", d.Tab, n, data))
	}
}

// look checks the invariants that hold in every state (DATABUS-INV-001, DATABUS-INV-006).
func (u *run) look() {
	s := u.o.Snapshot()
	if len(s.Other) > 0 {
		u.breaks("DATABUS-INV-001", "every storage key holds a readable worker, route or subscriber record", "no other keys", strings.Join(s.Other, " "))
	}
	for id, w := range s.Workers {
		if w.WorkerID != id || w.TabID == "" || w.Load < 0 || w.RegisteredAt > w.HeartbeatAt || w.HeartbeatAt > s.Now {
			u.breaks("DATABUS-INV-001", "each stored worker record has valid fields", id, fmt.Sprintf("%+v", w))
		}
	}
	for key, r := range s.Routes {
		if r.TopicKey != key || r.WorkerID == "" || r.Generation < 1 || r.ConfirmedAt != 0 && r.ConfirmedAt < r.UpdatedAt {
			u.breaks("DATABUS-INV-001", "the fields of each route record are valid", key, fmt.Sprintf("%+v", r))
		}
	}
	for _, x := range u.tabs {
		v := s.Tab(x.Tab)
		var want []string
		for topic, wanted := range x.wants {
			if wanted {
				want = append(want, TopicName(topic))
			}
		}
		if got := driver.Sorted(v.Subscribed); !slices.Equal(got, want) {
			u.breaks("DATABUS-INV-006", x.Name+" subscribes what its application asked for", fmt.Sprint(want), fmt.Sprint(got))
		}
		if w, stored := s.Worker(x.Tab); stored && !u.scene.Late && len(v.Pending) == 0 && w.Load != len(v.Assigned) {
			u.breaks("DATABUS-INV-001", "the load of "+x.Name+" equals its number of assigned topics", fmt.Sprint(v.Assigned), fmt.Sprint(w.Load))
		}
	}
}

// finish ends all faults, gives the cluster time to recover, and checks that it has converged (DATABUS-INV-004, DATABUS-LIVE-005).
func (u *run) finish() {
	u.shown = true
	for _, x := range u.tabs {
		u.saw(x.FailWrites(0))
		if x.asleep {
			x.asleep = false
			u.saw(x.Thaw())
		}
		if x.away {
			u.flush(x)
			x.away = false
			u.saw(x.PageShow())
		}
	}
	u.quiesce()
	if u.broke != nil || !u.mustConverge {
		return
	}
	if !u.stepwise() {
		u.askAllowingLivelock("advance", driver.AdvanceRequest{MS: 2 * (driver.Heartbeat + driver.TTL), Drain: true})
	} else {
		for range 2 * (driver.Heartbeat + driver.TTL) / 1000 {
			u.pass(1000)
			u.quiesce()
		}
	}
	if u.broke != nil {
		return
	}
	s := u.o.Snapshot()
	for n := range moveTopics {
		u.rest(s, n)
	}
}

// rest checks that a topic has converged: one confirmed owner if it has subscribers, otherwise no owner or route.
func (u *run) rest(s *driver.Snapshot, n int) {
	topic := TopicName(n)
	assigned, served := s.Assigned(topic), s.Served(topic)
	if len(assigned) > 1 || len(served) > 1 {
		u.breaks("DATABUS-INV-004", "in the end no topic has two owners", "at most one", fmt.Sprintf("assigned %v, served %v", assigned, served))
	}
	wanted := slices.ContainsFunc(u.tabs[:], func(x *tabState) bool { return x.wants[n] })
	r, stored := s.Route(topic)
	if !wanted {
		if len(assigned)+len(served) > 0 || stored {
			u.breaks("DATABUS-LIVE-004", "in the end nothing is left of a topic that nobody wants", "nothing",
				fmt.Sprintf("assigned %v, served %v, route %+v", assigned, served, r))
		}
		return
	}
	owner := s.TabsWhere(func(v *driver.TabView) bool { return v.WorkerID == r.WorkerID })
	if len(served) != 1 || !slices.Equal(assigned, served) || !slices.Equal(owner, served) || r.ConfirmedAt == 0 {
		u.breaks("DATABUS-LIVE-005", "in the end a topic that is wanted is served by the tab that a confirmed route names", "one tab",
			fmt.Sprintf("assigned %v, served %v, named %v, confirmed at %d", assigned, served, owner, r.ConfirmedAt))
	}
}

// breaks records a violation, unless an earlier one has been recorded.
func (u *run) breaks(law, reason, want, got string) {
	if u.broke == nil {
		u.broke = &conformance.Break{Law: law, Reason: reason, Expected: want, Seen: got}
	}
}
