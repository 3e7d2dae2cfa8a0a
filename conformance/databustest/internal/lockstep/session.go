package lockstep

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/driver"
	"github.com/assay/assay/model/databusmodel"
)

// A session plays one sequence.
type session struct {
	scene  scene
	origin *driver.Origin
	tabs   []*driver.Tab
	hidden [maxTabs]bool
	// overdue marks the tabs whose heartbeat runs when they thaw.
	overdue [maxTabs]bool
	// unflushed marks the tabs that have run a task since their last flush.
	unflushed [maxTabs]bool
	inFlight  []frame

	model *databusmodel.Cluster
	// states are those of the model that explain all that was seen. They differ in what is not visible yet, such as unflushed writes.
	states []databusmodel.State
	// taken holds the rules that each tab's tasks have followed since its last flush.
	taken [maxTabs][]*rule

	reached []string
	broke   *conformance.Break
	over    bool // the model can follow no further
}

func open(t *driver.T, sc scene) *session {
	cfg := databusmodel.Config{Rules: databusmodel.V010(), Tabs: sc.Tabs, Topics: sc.Topics, Absent: 1<<maxTabs - 1, Clock: true, Late: sc.late}
	if t.Version() == driver.Fenced {
		cfg.Rules = databusmodel.Fenced()
	}
	model, err := databusmodel.New(cfg)
	if err != nil {
		panic(err) // the scene has been validated
	}
	var q driver.OriginRequest
	if sc.late {
		q.Flush = driver.FlushManual
	}
	s := &session{scene: sc, origin: t.OriginWith(q), model: model, states: []databusmodel.State{model.Init()}}
	for tab := range sc.Tabs {
		s.tabs = append(s.tabs, s.origin.TabWith(tabName(tab), driver.TabRequest{}))
	}
	s.each(databusmodel.OpOpen)
	s.drain()
	return s
}

// Reached implements [generate.Reacher].
func (s *session) Reached() []string { return s.reached }

// Play implements [generate.Play].
func (s *session) Play(m move) *conformance.Break {
	switch kind, _ := m.kind(); {
	case m.Op == opDrain:
		s.drain()
	case m.Op == opServer:
		s.act(databusmodel.Action{Op: databusmodel.OpPublish})
		s.each(databusmodel.OpReceive)
	case m.Op == opTime:
		s.heartbeat()
	case m.Op == opExpire:
		for range driver.TTL/driver.Heartbeat + 1 {
			s.heartbeat()
		}
	case kind.action == databusmodel.OpFlush:
		s.flush(m.Tab)
	case kind.action == databusmodel.OpThaw:
		s.thaw(m.Tab)
	default:
		s.act(databusmodel.Action{Op: kind.action, Tab: m.Tab, Peer: m.Peer, Topic: m.Topic})
	}
	return s.broke
}

// act takes an action if the model enables it. A tab's microtasks, and so its flush, run before its next task (DATABUS-BATCH-001).
func (s *session) act(a databusmodel.Action) bool {
	if isTask(a.Op) || a.Op == databusmodel.OpFreeze {
		s.flush(a.Tab)
	}
	return s.step(a)
}

// isTask reports whether an action runs code of the bus, other than its flush.
func isTask(op databusmodel.Op) bool {
	switch op {
	case databusmodel.OpFlush, databusmodel.OpTime, databusmodel.OpPublish, databusmodel.OpLose, databusmodel.OpFreeze, databusmodel.OpThaw, databusmodel.OpCrash:
		return false
	}
	return true
}

func (s *session) each(op databusmodel.Op) {
	for tab := range s.scene.Tabs {
		s.act(databusmodel.Action{Op: op, Tab: tab})
	}
}

func (s *session) flush(tab uint8) {
	if s.unflushed[tab] {
		s.step(databusmodel.Action{Op: databusmodel.OpFlush, Tab: tab})
	}
}

// drainRounds bounds a drain, since under v010 frames can cause each other for ever (DATABUS-RACE-018).
const drainRounds = 12

// drain delivers the frames in flight, and those that they cause.
func (s *session) drain() {
	for range drainRounds {
		delivered := false
		for to := range s.scene.Tabs {
			for from := range s.scene.Tabs {
				delivered = s.act(databusmodel.Action{Op: databusmodel.OpDeliver, Tab: to, Peer: from}) || delivered
			}
		}
		if !delivered {
			return
		}
	}
}

// heartbeat lets one interval pass and runs the heartbeats one by one, as the model does.
func (s *session) heartbeat() {
	s.each(databusmodel.OpReceive)
	s.drain()
	if s.step(databusmodel.Action{Op: databusmodel.OpTime}) {
		for tab := range s.scene.Tabs {
			s.resume(tab)
		}
	}
}

func (s *session) thaw(tab uint8) {
	if s.step(databusmodel.Action{Op: databusmodel.OpThaw, Tab: tab}) {
		s.resume(tab)
	}
}

// resume thaws a tab that is awake in the model, which runs its heartbeat if one is due.
func (s *session) resume(tab uint8) {
	if s.states[0].Awake(tab) && !s.step(databusmodel.Action{Op: databusmodel.OpBeat, Tab: tab}) && !s.over {
		// If the model's state cannot hold the heartbeat that is due, only the target would run it.
		s.over = s.overdue[tab]
		s.tabs[tab].Thaw()
	}
	if s.states[0].Awake(tab) {
		s.overdue[tab] = false
	}
}

// payload is the data of every publication.
const payload = `"news"`

// perform makes the requests of an action.
func (s *session) perform(a databusmodel.Action, carried frame) driver.Effects {
	tab := s.tabs[a.Tab]
	switch a.Op {
	case databusmodel.OpOpen:
		return tab.Start()
	case databusmodel.OpSubscribe:
		return tab.Subscribe(topics[a.Topic])
	case databusmodel.OpUnsubscribe:
		return tab.Unsubscribe(topics[a.Topic])
	case databusmodel.OpDeliver:
		return s.origin.Deliver(carried.InFlight)
	case databusmodel.OpLose:
		return s.origin.Drop(carried.InFlight)
	case databusmodel.OpFlush:
		return tab.Flush()
	case databusmodel.OpHide:
		return tab.PageHide()
	case databusmodel.OpShow:
		s.overdue[a.Tab] = false
		// Only its time of registration tells a worker that has returned from the one that left.
		return append(s.origin.Pass(1), tab.PageShow()...)
	case databusmodel.OpVisibility:
		s.hidden[a.Tab] = !s.hidden[a.Tab]
		return tab.Visibility(visibility(s.hidden[a.Tab]))
	case databusmodel.OpFreeze:
		return tab.Freeze()
	case databusmodel.OpBeat:
		return tab.Thaw()
	case databusmodel.OpCrash:
		return tab.Crash()
	case databusmodel.OpReceive:
		return tab.Emit(topics[0], payload)
	case databusmodel.OpTime:
		// The tabs are frozen meanwhile, so that each heartbeat is a request of its own.
		for i := range s.scene.Tabs {
			s.overdue[i] = true
			if s.states[0].Awake(i) {
				s.tabs[i].Freeze()
			}
		}
		return s.origin.Pass(driver.Heartbeat)
	}
	return nil
}
