package driver

import (
	"encoding/json"
	"fmt"
	"slices"
)

// What a frame is: its type and, of a CONTROL, its action.
const (
	IsSubscribe   = "SUBSCRIBE"
	IsUnsubscribe = "UNSUBSCRIBE"
	IsPublish     = "PUBLISH"
	IsRegistry    = "REGISTRY"
	IsReleased    = "ROUTE_RELEASED"
	IsEvent       = "EVENT"
)

// A Frame is a message of the channel as far as the laws name its members.
type Frame struct {
	Type           string          `json:"type"`
	Action         string          `json:"action"`
	Topic          string          `json:"topic"`
	TopicKey       string          `json:"topicKey"`
	SourceWorkerID string          `json:"sourceWorkerId"`
	TargetWorkerID string          `json:"targetWorkerId"`
	Generation     int64           `json:"generation"`
	EventType      string          `json:"eventType"`
	Data           json.RawMessage `json:"data"`
	Payload        json.RawMessage `json:"payload"`
}

// ParseFrame reads a message; one that is no frame is an empty one.
func ParseFrame(message json.RawMessage) Frame {
	var f Frame
	if json.Unmarshal(message, &f) != nil {
		return Frame{}
	}
	return f
}

// Kind is the action of a CONTROL and the type of any other frame.
func (f Frame) Kind() string {
	if f.Type == "CONTROL" {
		return f.Action
	}
	return f.Type
}

// RegistryFrame is a REGISTRY.
func RegistryFrame(from string) string {
	return fmt.Sprintf(`{"type":"REGISTRY","sourceWorkerId":%q}`, from)
}

// Lacks says what a frame lacks that its type has, or none.
func (f Frame) Lacks(message json.RawMessage) string {
	members := map[string]json.RawMessage{}
	if json.Unmarshal(message, &members) != nil {
		return "it is no object"
	}
	need := []string{"type", "sourceWorkerId"}
	switch f.Type {
	case "CONTROL":
		need = append(need, "action", "topic", "topicKey", "targetWorkerId")
	case IsReleased:
		need = append(need, "topic", "topicKey", "targetWorkerId", "generation")
	case IsEvent:
		need = append(need, "eventType", "payload")
	case IsRegistry:
	default:
		return "the type is " + f.Type
	}
	for _, name := range need {
		if _, ok := members[name]; !ok {
			return name
		}
	}
	if f.Type == "CONTROL" && !slices.Contains([]string{IsSubscribe, IsUnsubscribe, IsPublish}, f.Action) {
		return "the action is " + f.Action
	}
	if _, ok := members["topic"]; ok && f.TopicKey != Hash(f.Topic) {
		return "topicKey is not that of the topic"
	}
	return "none"
}

// ReleaseFrame is a ROUTE_RELEASED.
func ReleaseFrame(topic, from, to string, generation int64) string {
	return JSON(map[string]any{
		"type": "ROUTE_RELEASED", "topic": topic, "topicKey": Hash(topic), "sourceWorkerId": from, "targetWorkerId": to, "generation": generation,
	})
}
