package databusmodel

import "github.com/assay/assay/model"

// Liveness returns the property that every topic eventually reaches a correct state once user actions and faults stop. With the clock
// that is DATABUS-LIVE-005; without it, DATABUS-LIVE-002, which needs no heartbeat. The law is empty in scopes with Race or Racy.
func (m *Cluster) Liveness() model.Liveness[State, Action] {
	law, title := "DATABUS-LIVE-002", "every topic that a running tab subscribes to is served without waiting for a heartbeat"
	if m.cfg.Clock {
		law, title = "DATABUS-LIVE-005", "every topic that a running tab subscribes to has one owner, and other topics have none"
	}
	if m.cfg.Race != "" || m.cfg.Racy {
		law, title = "", ""
	}
	return model.Liveness[State, Action]{
		Law: law, Title: title, Fair: Action.Fair, Goal: func(s State) bool { return m.done(&s) }, Strict: true,
	}
}

func (m *Cluster) done(s *State) bool {
	if !m.quiet(s) {
		return false
	}
	for x := range m.cfg.Topics {
		switch {
		case m.cfg.Clock && !m.converged(s, x):
			return false
		case !m.cfg.Clock && m.wanted(s, x) && !m.converged(s, x):
			return false
		}
	}
	return true
}
