package signal

import (
	"bytes"
	"encoding/json"
	"fmt"
	"unicode/utf8"

	"github.com/assay/assay/impl/databus/record"
)

// Limits of a frame, in octets.
const (
	MaxFrame = 1 << 20
	MaxTopic = 4096
	maxType  = 64 // maximum length of an event type, or of an unknown frame's type
)

// An Error reports a frame that cannot be encoded or decoded.
type Error struct {
	Verb         string // the operation that failed: "encode" or "decode"
	Type, Member string // the frame's type and the JSON member at fault; empty if unknown
	Problem      string
}

// Error returns a one line description.
func (e *Error) Error() string {
	text := "databus: " + e.Verb + " frame"
	if e.Type != "" {
		text += " " + e.Type
	}
	if e.Member != "" {
		text += ": " + e.Member
	}
	return text + ": " + e.Problem
}

// wire holds the JSON members of all frame types, in encoding order. Nil means absent.
type wire struct {
	Type           *string         `json:"type"`
	Action         *Action         `json:"action,omitempty"`
	Topic          *string         `json:"topic,omitempty"`
	TopicKey       *string         `json:"topicKey,omitempty"`
	SourceWorkerID *string         `json:"sourceWorkerId,omitempty"`
	TargetWorkerID *string         `json:"targetWorkerId,omitempty"`
	Generation     *int64          `json:"generation,omitempty"`
	EventType      *string         `json:"eventType,omitempty"`
	Data           json.RawMessage `json:"data,omitempty"`
	Payload        json.RawMessage `json:"payload,omitempty"`
}

// Encode returns f as one JSON object. It fails with an [*Error] if f is invalid, too large, or an [Unknown], which is never sent.
func Encode(f Frame) ([]byte, error) {
	if octets, ok := encodePlain(f); ok {
		return octets, nil
	}
	return encodeAny(f)
}

func encodeAny(f Frame) ([]byte, error) {
	kind := f.Type()
	source := f.Source()
	w := wire{Type: &kind, SourceWorkerID: &source}
	switch f := f.(type) {
	case Control:
		w.Action, w.Topic, w.TopicKey, w.TargetWorkerID, w.Data = &f.Action, &f.Topic, &f.TopicKey, &f.TargetWorkerID, f.Data
	case RouteReleased:
		w.Topic, w.TopicKey, w.TargetWorkerID, w.Generation = &f.Topic, &f.TopicKey, &f.TargetWorkerID, &f.Generation
	case Event:
		w.EventType, w.Payload = &f.EventType, f.Payload
	case Registry:
	default:
		return nil, &Error{"encode", kind, "", "is not CONTROL, EVENT, REGISTRY or ROUTE_RELEASED"}
	}
	if _, err := w.frame("encode"); err != nil {
		return nil, err
	}
	var out bytes.Buffer
	enc := json.NewEncoder(&out)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(w); err != nil {
		return nil, &Error{"encode", kind, "", err.Error()}
	}
	octets := bytes.TrimSuffix(out.Bytes(), []byte("\n"))
	if len(octets) > MaxFrame {
		return nil, &Error{"encode", kind, "", fmt.Sprintf("is longer than %d octets (%d)", MaxFrame, len(octets))}
	}
	return octets, nil
}

// Decode parses one frame. It fails with an [*Error] if the input is too long, is not a JSON object with a type, or lacks a member that
// its type requires (DATABUS-CONTROL-001); callers should ignore such input. As in a browser, member names are case-sensitive and the
// last duplicate wins.
func Decode(octets []byte) (Frame, error) {
	if len(octets) > MaxFrame {
		return nil, &Error{"decode", "", "", fmt.Sprintf("is longer than %d octets (%d)", MaxFrame, len(octets))}
	}
	if f, ok := decodePlain(octets); ok {
		return f, nil
	}
	return decodeAny(octets)
}

func decodeAny(octets []byte) (Frame, error) {
	var members map[string]json.RawMessage
	if err := json.Unmarshal(octets, &members); err != nil {
		return nil, &Error{"decode", "", "", err.Error()}
	}
	w, err := wireOf(members)
	if err != nil {
		return nil, err
	}
	return w.frame("decode")
}

// wireOf extracts the members of the frame's type, by exact name. It ignores other members, which a later release may add.
func wireOf(members map[string]json.RawMessage) (w wire, err error) {
	kind := ""
	pick := func(name string, into any) {
		if raw, ok := members[name]; ok && json.Unmarshal(raw, into) != nil && err == nil {
			err = &Error{"decode", kind, name, "has the wrong JSON type"}
		}
	}
	pick("type", &w.Type)
	if err != nil || w.Type == nil {
		return w, err
	}
	kind = *w.Type
	pick("sourceWorkerId", &w.SourceWorkerID)
	switch kind {
	case controlType, releasedType:
		pick("topic", &w.Topic)
		pick("topicKey", &w.TopicKey)
		pick("targetWorkerId", &w.TargetWorkerID)
	case eventType:
		pick("eventType", &w.EventType)
		pick("payload", &w.Payload)
	case registryType:
	default:
		return w, nil // a frame of unknown type may have a malformed sourceWorkerId
	}
	if kind == controlType {
		pick("action", &w.Action)
		pick("data", &w.Data)
	}
	if kind == releasedType {
		pick("generation", &w.Generation)
	}
	return w, err
}

// frame validates the members and builds the frame.
func (w *wire) frame(verb string) (Frame, error) {
	if w.Type == nil || !short(*w.Type, maxType) {
		return nil, &Error{verb, "", "type", "is missing, too long or not valid UTF-8"}
	}
	kind := *w.Type
	if kind != controlType && kind != eventType && kind != registryType && kind != releasedType {
		u := Unknown{Named: kind}
		if id := w.SourceWorkerID; id != nil && isID(id) {
			u.SourceWorkerID = *id
		}
		return u, nil
	}
	if !isID(w.SourceWorkerID) {
		return nil, &Error{verb, kind, "sourceWorkerId", "is not a valid worker id"}
	}
	switch kind {
	case controlType:
		return w.control(verb)
	case releasedType:
		return w.released(verb)
	case eventType:
		if w.EventType == nil || !short(*w.EventType, maxType) {
			return nil, &Error{verb, kind, "eventType", "is missing, too long or not valid UTF-8"}
		}
		return Event{*w.SourceWorkerID, *w.EventType, w.Payload}, nil
	}
	return Registry{*w.SourceWorkerID}, nil
}

func (w *wire) control(verb string) (Frame, error) {
	if err := w.addressed(verb); err != nil {
		return nil, err
	}
	if w.Action == nil || *w.Action != Subscribe && *w.Action != Unsubscribe && *w.Action != Publish {
		return nil, &Error{verb, controlType, "action", "is not SUBSCRIBE, UNSUBSCRIBE or PUBLISH"}
	}
	return Control{*w.Action, *w.Topic, *w.TopicKey, *w.SourceWorkerID, *w.TargetWorkerID, w.Data}, nil
}

func (w *wire) released(verb string) (Frame, error) {
	if err := w.addressed(verb); err != nil {
		return nil, err
	}
	if w.Generation == nil || *w.Generation < 1 {
		return nil, &Error{verb, releasedType, "generation", "is missing or less than 1"}
	}
	return RouteReleased{*w.Topic, *w.TopicKey, *w.SourceWorkerID, *w.TargetWorkerID, *w.Generation}, nil
}

// addressed validates the members that CONTROL and ROUTE_RELEASED share.
func (w *wire) addressed(verb string) error {
	switch {
	case w.Topic == nil || !short(*w.Topic, MaxTopic):
		return &Error{verb, *w.Type, "topic", fmt.Sprintf("is missing, longer than %d octets or not valid UTF-8", MaxTopic)}
	case w.TopicKey == nil || !record.IsHash(*w.TopicKey):
		return &Error{verb, *w.Type, "topicKey", "is not 32 lower-case hex digits"}
	case !isID(w.TargetWorkerID):
		return &Error{verb, *w.Type, "targetWorkerId", "is not a valid worker id"}
	}
	return nil
}

func isID(id *string) bool { return id != nil && *id != "" && short(*id, record.MaxID) }

func short(text string, limit int) bool { return len(text) <= limit && utf8.ValidString(text) }
