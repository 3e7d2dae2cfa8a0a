package cluster

import (
	"errors"

	"github.com/assay/assay/impl/databus/record"
)

var errNoRecord = errors.New("databus cluster: the key is not a worker, route or subscriber key")

// seen caches parsed storage keys and decoded values. Each reconcile reads all records, and most are unchanged since the last one.
type seen struct {
	keys   record.Keys
	byKey  map[string]*reading
	routes map[string]*reading // by topic key
	own    map[string]string   // storage keys of this tab's subscriber records, by topic key
}

// A reading caches one parsed storage key and the decoded form of its last value.
type reading struct {
	name  string
	key   record.Key
	value string
	known bool // whether value has been decoded
	err   error

	worker     record.Worker
	route      record.Route
	subscriber record.Subscriber
}

func newSeen(keys record.Keys) seen {
	return seen{keys, map[string]*reading{}, map[string]*reading{}, map[string]string{}}
}

// trim empties the cache when it is much larger than the number of keys in the storage.
func (s *seen) trim(keys int) {
	if max(len(s.byKey), len(s.own)) > 2*keys+64 {
		clear(s.byKey)
		clear(s.routes)
		clear(s.own)
	}
}

// at returns the cache entry for a storage key, creating it if needed.
func (s *seen) at(key string) *reading {
	r := s.byKey[key]
	if r == nil {
		r = &reading{name: key, key: s.keys.Parse(key)}
		s.byKey[key] = r
	}
	return r
}

// routeOf returns the cache entry for a topic's route.
func (s *seen) routeOf(topicKey string) *reading {
	r := s.routes[topicKey]
	if r == nil {
		r = s.at(s.keys.Route(topicKey))
		s.routes[topicKey] = r
	}
	return r
}

// subscriberOf returns the storage key of this tab's subscriber record for a topic.
func (s *seen) subscriberOf(topicKey, tabID string) string {
	key, ok := s.own[topicKey]
	if !ok {
		key = s.keys.Subscriber(topicKey, tabID)
		s.own[topicKey] = key
	}
	return key
}

// read decodes value as a record of the key's family, unless that value is already cached.
func (r *reading) read(value string) {
	if r.known && r.value == value {
		return
	}
	r.value, r.known = value, true
	switch r.key.Family {
	case record.WorkerFamily:
		r.worker, r.err = record.DecodeWorker(value)
	case record.RouteFamily:
		r.route, r.err = record.DecodeRoute(r.key.TopicKey, value)
	case record.SubscriberFamily:
		r.subscriber, r.err = record.DecodeSubscriber(r.key, value)
	default:
		r.err = errNoRecord
	}
}
