package driver

import (
	"encoding/json"
	"slices"
	"strings"
)

// A Snapshot is the state of an origin at one moment, with its stored records parsed.
type Snapshot struct {
	SnapshotReply
	Workers           map[string]WorkerRecord // by workerId
	Routes            map[string]RouteRecord  // by topicKey
	SubscriberRecords map[string][]string     // the sorted tab ids of each topic's subscribers, by topic key
	Other             []string                // storage keys that are not worker, route or subscriber records, sorted
}

// A WorkerRecord is a worker as stored (DATABUS-RECORD-001); a RouteRecord is a route as stored (DATABUS-RECORD-003).
type WorkerRecord struct {
	WorkerID     string `json:"workerId"`
	TabID        string `json:"tabId"`
	Load         int    `json:"load"`
	Role         string `json:"role"`
	Status       string `json:"status"`
	Visibility   string `json:"visibilityState"`
	HeartbeatAt  int64  `json:"heartbeatAt"`
	RegisteredAt int64  `json:"registeredAt"`
}

type RouteRecord struct {
	TopicKey    string `json:"topicKey"`
	WorkerID    string `json:"workerId"`
	TabID       string `json:"tabId"`
	UpdatedAt   int64  `json:"updatedAt"`
	Generation  int64  `json:"generation"`
	HandoffFrom string `json:"handoffFromWorkerId"`
	ConfirmedAt int64  `json:"confirmedAt"` // 0 until the owner confirms the route
}

// Snapshot returns the origin's current state. Keys that cannot be parsed as records are listed in Other.
func (o *Origin) Snapshot() *Snapshot {
	s := &Snapshot{Workers: map[string]WorkerRecord{}, Routes: map[string]RouteRecord{}, SubscriberRecords: map[string][]string{}}
	o.T.MustAsk("snapshot", struct{}{}, &s.SnapshotReply)
	for key, value := range s.Storage {
		s.read(key, value)
	}
	for key := range s.SubscriberRecords {
		slices.Sort(s.SubscriberRecords[key])
	}
	slices.Sort(s.Other)
	return s
}

func (s *Snapshot) read(key, value string) {
	parts := strings.Split(key, ":")
	if len(parts) >= 4 {
		id := strings.Join(parts[3:], ":")
		switch parts[2] {
		case "worker":
			var w WorkerRecord
			if json.Unmarshal([]byte(value), &w) == nil {
				s.Workers[id] = w
				return
			}
		case "route":
			var r RouteRecord
			if json.Unmarshal([]byte(value), &r) == nil {
				s.Routes[id] = r
				return
			}
		case "subscriber":
			if topic, tabID, ok := strings.Cut(id, ":"); ok {
				s.SubscriberRecords[topic] = append(s.SubscriberRecords[topic], tabID)
				return
			}
		}
	}
	s.Other = append(s.Other, key)
}

// Route returns the stored route of a topic, and whether there is one.
func (s *Snapshot) Route(topic string) (RouteRecord, bool) {
	r, ok := s.Routes[Hash(topic)]
	return r, ok
}

// Owner returns the worker that the stored route of a topic names, empty if there is none.
func (s *Snapshot) Owner(topic string) string { return s.Routes[Hash(topic)].WorkerID }

// Worker returns the stored record of the worker of a tab, and whether there is one.
func (s *Snapshot) Worker(t *Tab) (WorkerRecord, bool) {
	w, ok := s.Workers[t.Worker]
	return w, ok
}

// Subscribers returns the tabIds of the stored subscribers of a topic, sorted.
func (s *Snapshot) Subscribers(topic string) []string { return s.SubscriberRecords[Hash(topic)] }

// Assigned returns the names of the tabs that own a topic in memory, sorted.
func (s *Snapshot) Assigned(topic string) []string {
	return s.TabsWhere(func(v *TabView) bool { return slices.Contains(v.Assigned, topic) })
}

// Served returns the names of the tabs to which the server sends a topic, sorted.
func (s *Snapshot) Served(topic string) []string {
	return s.TabsWhere(func(v *TabView) bool { return slices.Contains(v.Server, topic) })
}

func (s *Snapshot) TabsWhere(is func(*TabView) bool) []string {
	var out []string
	for name, v := range s.Tabs {
		if is(v) {
			out = append(out, name)
		}
	}
	slices.Sort(out)
	return out
}

// Tab returns a tab's state, which is empty if the tab has crashed.
func (s *Snapshot) Tab(t *Tab) *TabView {
	if v := s.Tabs[t.Name]; v != nil {
		return v
	}
	return &TabView{}
}
