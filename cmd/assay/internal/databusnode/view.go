package databusnode

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/impl/databus/cluster"
	"github.com/assay/assay/impl/databus/record"
)

// watch shows what changes in the cluster until ctx ends.
func (m *member) watch(ctx context.Context) {
	m.names, m.texts = map[string]string{}, map[string]string{}
	ticks := time.NewTicker(pollEvery)
	defer ticks.Stop()
	for {
		now := m.bus.Snapshot()
		m.compare(&now)
		m.screen.Show(m.rows(now))
		select {
		case <-ticks.C:
		case <-ctx.Done():
			return
		}
	}
}

// compare prints what has changed since the last time.
func (m *member) compare(now *cluster.Snapshot) {
	if m.last.Active != now.Active || m.last.Coordinated != now.Coordinated {
		if !now.Coordinated {
			m.print.Line("alone: there is no storage, or no channel")
		}
	}
	for _, w := range now.Workers {
		m.names[w.WorkerID] = w.TabID
		before := worker(m.last.Workers, w.WorkerID)
		switch {
		case before == nil:
			m.print.Line("%s is here, %s", m.name(now, w.WorkerID), w.Status)
		case before.Status != w.Status:
			m.print.Line("%s is %s", m.name(now, w.WorkerID), w.Status)
		}
	}
	m.compareRoutes(now)
	for _, w := range m.last.Workers {
		if worker(now.Workers, w.WorkerID) == nil {
			m.print.Line("%s is gone", m.name(now, w.WorkerID))
			if !slices.ContainsFunc(now.Routes, func(r cluster.RouteView) bool { return r.HandoffFrom == w.WorkerID }) {
				delete(m.names, w.WorkerID)
			}
		}
	}
	m.last = *now
}

// compareRoutes prints who has got which topic, and whether this process serves it.
func (m *member) compareRoutes(now *cluster.Snapshot) {
	for key, topic := range now.Known {
		m.texts[key] = topic
	}
	for _, r := range now.Routes {
		before := route(m.last.Routes, r.TopicKey)
		topic, owner := m.topic(r.TopicKey), m.name(now, r.WorkerID)
		if before == nil || before.WorkerID != r.WorkerID || before.Generation != r.Generation {
			if r.HandoffFrom != "" {
				m.print.Line("%s goes from %s to %s, generation %d", topic, m.name(now, r.HandoffFrom), owner, r.Generation)
			} else {
				m.print.Line("%s is assigned to %s, generation %d", topic, owner, r.Generation)
			}
			before = nil
		}
		if r.Confirmed() && (before == nil || !before.Confirmed()) {
			m.print.Line("%s is owned by %s, generation %d", topic, owner, r.Generation)
		}
	}
	for _, r := range m.last.Routes {
		if route(now.Routes, r.TopicKey) == nil {
			m.print.Line("%s has no owner", m.topic(r.TopicKey))
		}
	}
	for _, topic := range now.Assigned {
		if !slices.Contains(m.last.Assigned, topic) {
			m.print.Line("this process serves %s", shown(topic))
		}
	}
	for _, topic := range m.last.Assigned {
		if !slices.Contains(now.Assigned, topic) {
			m.print.Line("this process serves %s no more", shown(topic))
		}
	}
	for key := range m.texts {
		if now.Known[key] == "" && route(now.Routes, key) == nil {
			delete(m.texts, key)
		}
	}
}

func worker(all []record.Worker, id string) *record.Worker {
	for i := range all {
		if all[i].WorkerID == id {
			return &all[i]
		}
	}
	return nil
}

func route(all []cluster.RouteView, key string) *cluster.RouteView {
	for i := range all {
		if all[i].TopicKey == key {
			return &all[i]
		}
	}
	return nil
}

// name returns the name of a process as far as it is known.
func (m *member) name(now *cluster.Snapshot, workerID string) string {
	if w := worker(now.Workers, workerID); w != nil {
		return shown(w.TabID)
	}
	if name, ok := m.names[workerID]; ok {
		return shown(name)
	}
	return shown(workerID)
}

// topic returns the topic of a key, or the key: a process knows only the topics that it has to do with.
func (m *member) topic(key string) string {
	if topic, ok := m.texts[key]; ok {
		return shown(topic)
	}
	return "topic " + key[:8]
}

// rows show a cluster at one moment.
func (m *member) rows(s cluster.Snapshot) []string {
	stats := m.host.Stats()
	rows := []string{fmt.Sprintf(
		"processes %d, topics with an owner %d; frames posted %d, received %d, dropped %d",
		len(s.Workers), len(s.Routes), stats.Posted, stats.Received, stats.Dropped,
	)}
	for _, w := range s.Workers {
		mark := " "
		if w.WorkerID == s.Self.WorkerID {
			mark = "*"
		}
		rows = append(rows, fmt.Sprintf("%s %-16s %-8s %-12s owns %d", mark, shown(w.TabID), w.Role, w.Status, w.Load))
	}
	for _, r := range s.Routes {
		topic := "topic " + r.TopicKey[:8]
		if r.Topic != "" {
			topic = shown(r.Topic)
		}
		owner := r.WorkerID
		if w := worker(s.Workers, r.WorkerID); w != nil {
			owner = w.TabID
		}
		state := "confirmed"
		switch {
		case !r.Confirmed() && r.HandoffFrom != "":
			state = "handed over"
		case !r.Confirmed():
			state = "assigned"
		}
		rows = append(rows, fmt.Sprintf("  %-24s owned by %-16s generation %d, %s", topic, shown(owner), r.Generation, state))
	}
	return rows
}
