package signal

import (
	"encoding/json"

	"github.com/assay/assay/impl/databus/record"
)

// A Frame is a [Control], [Event], [Registry], [RouteReleased] or [Unknown].
type Frame interface {
	// Source returns the id of the worker that sent the frame.
	Source() string
	// Type returns the frame's type as it appears on the wire.
	Type() string
}

// An Action is what a [Control] asks for.
type Action string

// The actions of a CONTROL frame.
const (
	Subscribe   Action = "SUBSCRIBE"
	Unsubscribe Action = "UNSUBSCRIBE"
	Publish     Action = "PUBLISH"
)

// A Control asks one worker to subscribe to, unsubscribe from or publish on a topic.
type Control struct {
	Action         Action
	Topic          string
	TopicKey       string
	SourceWorkerID string
	TargetWorkerID string
	Data           json.RawMessage // the data to publish if Action is Publish; nil if the frame has no data
}

// An Event is broadcast to all other tabs, usually to forward a publication.
type Event struct {
	SourceWorkerID string
	EventType      string
	Payload        json.RawMessage // nil if the event has no payload
}

// A Registry tells all other tabs to reconcile: to reread the stored records and act on any changes.
type Registry struct {
	SourceWorkerID string
}

// A RouteReleased tells a topic's new owner that the old owner has released it.
type RouteReleased struct {
	Topic          string
	TopicKey       string
	SourceWorkerID string
	TargetWorkerID string
	Generation     int64
}

// An Unknown is a frame of an unrecognized type.
type Unknown struct {
	SourceWorkerID string
	Named          string // the value of the frame's "type" member
}

// Source returns the id of the sender.
func (f Control) Source() string { return f.SourceWorkerID }

// Source returns the id of the sender.
func (f Event) Source() string { return f.SourceWorkerID }

// Source returns the id of the sender.
func (f Registry) Source() string { return f.SourceWorkerID }

// Source returns the id of the sender.
func (f RouteReleased) Source() string { return f.SourceWorkerID }

// Source returns the id of the sender, empty if the frame names none.
func (f Unknown) Source() string { return f.SourceWorkerID }

// Type returns CONTROL.
func (Control) Type() string { return controlType }

// Type returns EVENT.
func (Event) Type() string { return eventType }

// Type returns REGISTRY.
func (Registry) Type() string { return registryType }

// Type returns ROUTE_RELEASED.
func (RouteReleased) Type() string { return releasedType }

// Type returns the unrecognized type name that the frame carried.
func (f Unknown) Type() string { return f.Named }

const (
	controlType  = "CONTROL"
	eventType    = "EVENT"
	registryType = "REGISTRY"
	releasedType = "ROUTE_RELEASED"
)

// Keyed reports whether a frame's topic key is the hash of its topic (DATABUS-CONTROL-001). It is true for frames without a topic.
func Keyed(f Frame) bool {
	switch f := f.(type) {
	case Control:
		return f.TopicKey == record.Hash(f.Topic)
	case RouteReleased:
		return f.TopicKey == record.Hash(f.Topic)
	}
	return true
}
