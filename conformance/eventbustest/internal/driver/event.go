package driver

import (
	"encoding/json"
	"slices"
	"strings"
)

// PlainType is the type of the events that are published by their data alone.
const PlainType = "note"

// An Event is an event to publish. Type empty stands for plain; Data, Meta and Extra are JSON text, empty for absent.
type Event struct {
	Type       string
	Data       string
	Originator string
	Meta       string // an object
	Extra      string // further members of the envelope, as in `"id":77,"v":9`
	Special    string // one of the names that replace the data, or the time stamp
}

// JSON is the event as the request carries it.
func (e Event) JSON() json.RawMessage {
	var parts []string
	for _, m := range e.members() {
		parts = append(parts, `"`+m.name+`":`+m.value)
	}
	if e.Extra != "" {
		parts = append(parts, e.Extra)
	}
	return json.RawMessage("{" + strings.Join(parts, ",") + "}")
}

type member struct{ name, value string }

// members returns all but those of Extra.
func (e Event) members() []member {
	if e.Originator != "" {
		e.Originator = Quoted(e.Originator)
	}
	kind := `"` + PlainType + `"`
	if e.Type != "" {
		kind = Quoted(e.Type)
	}
	all := []member{{"type", kind}, {"data", e.Data}, {"originatorClientId", e.Originator}, {"_meta", e.Meta}}
	return slices.DeleteFunc(all, func(m member) bool { return m.value == "" })
}

// A CarriedEvent is an event in a request. One that has not been on the wire need not be parsed.
type CarriedEvent struct {
	made *Event // nil: it is in text
	text json.RawMessage
}

// Carried returns e for a request.
func (e Event) Carried() CarriedEvent {
	if e.Extra != "" {
		return CarriedEvent{text: e.JSON()}
	}
	return CarriedEvent{made: &e}
}

// MarshalJSON implements [json.Marshaler].
func (c CarriedEvent) MarshalJSON() ([]byte, error) {
	if c.made == nil {
		return c.text.MarshalJSON()
	}
	return c.made.JSON(), nil
}

// UnmarshalJSON implements [json.Unmarshaler].
func (c *CarriedEvent) UnmarshalJSON(text []byte) error { return c.text.UnmarshalJSON(text) }

// Members returns the members of the event's object. The caller may change the map.
func (c CarriedEvent) Members() (members map[string]json.RawMessage, err error) {
	if c.made == nil {
		err = json.Unmarshal(c.text, &members)
		return members, err
	}
	members = map[string]json.RawMessage{}
	for _, m := range c.made.members() {
		members[m.name] = json.RawMessage(m.value)
	}
	return members, nil
}

func Quoted(s string) string {
	raw, err := json.Marshal(s)
	if err != nil {
		panic(err)
	}
	return string(raw)
}
