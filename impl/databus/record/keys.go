package record

import "strings"

// DefaultPrefix begins every key of a cluster whose prefix is not configured (DATABUS-KEY-001).
const DefaultPrefix = "cross-tab-worker-databus"

// A Family is the kind of record that a storage key holds: worker, route, subscriber, or none of these (DATABUS-KEY-001).
type Family uint8

// The families of keys.
const (
	None Family = iota
	WorkerFamily
	RouteFamily
	SubscriberFamily
)

// String returns the family's name as it appears in a key.
func (f Family) String() string {
	return [...]string{None: "none", WorkerFamily: "worker", RouteFamily: "route", SubscriberFamily: "subscriber"}[f]
}

// A Key is a parsed storage key. Its Family determines which fields are set.
type Key struct {
	Family   Family
	WorkerID string // set in worker keys
	TopicKey string // set in route and subscriber keys
	TabID    string // set in subscriber keys
}

// Keys builds the storage keys and channel name of one cluster. Clusters with a different prefix or cluster key share none
// (DATABUS-KEY-004).
type Keys struct {
	root string
}

// NewKeys returns the Keys of a cluster. An empty prefix means [DefaultPrefix]. Keys contain only the hash of clusterKey
// (DATABUS-KEY-003).
func NewKeys(prefix, clusterKey string) Keys {
	if prefix == "" {
		prefix = DefaultPrefix
	}
	return Keys{prefix + ":" + Hash(clusterKey)}
}

// Channel returns the name of the channel of the cluster.
func (k Keys) Channel() string { return k.root }

// Probe returns the key that a tab briefly writes to test whether the storage is writable.
func (k Keys) Probe() string { return k.root + ":probe" }

// Worker returns the key of a worker record.
func (k Keys) Worker(workerID string) string { return k.root + ":worker:" + workerID }

// Route returns the key of a route.
func (k Keys) Route(topicKey string) string { return k.root + ":route:" + topicKey }

// Subscriber returns the key of one tab's subscriber record for a topic. Each tab has its own key (DATABUS-KEY-005).
func (k Keys) Subscriber(topicKey, tabID string) string {
	return k.root + ":subscriber:" + topicKey + ":" + tabID
}

// Parse splits a key into its parts. The family is [None] if the key is not a record key of this cluster.
func (k Keys) Parse(key string) Key {
	rest, ok := strings.CutPrefix(key, k.root)
	if !ok {
		return Key{}
	}
	if id, ok := strings.CutPrefix(rest, ":worker:"); ok && id != "" {
		return Key{Family: WorkerFamily, WorkerID: id}
	}
	if topic, ok := strings.CutPrefix(rest, ":route:"); ok && IsHash(topic) {
		return Key{Family: RouteFamily, TopicKey: topic}
	}
	if rest, ok := strings.CutPrefix(rest, ":subscriber:"); ok {
		// Split at the first colon: a tab id may contain one, but a topic key cannot.
		topic, tab, _ := strings.Cut(rest, ":")
		if IsHash(topic) && tab != "" {
			return Key{Family: SubscriberFamily, TopicKey: topic, TabID: tab}
		}
	}
	return Key{}
}
