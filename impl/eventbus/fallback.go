package eventbus

import (
	"encoding/json"
	"strings"
)

// textFallback returns a copy of e without the HTML of its MCP app, or nil unless e is a tool call whose output is an app with a
// text to show in its place.
//
// EVENTBUS-QUEUE-012
func textFallback(e *Event) *Event {
	data, err := e.Data()
	if err != nil {
		return nil
	}
	update := jsonValue{text: data.json}.member("update")
	if kind := update.member("sessionUpdate").text; kind != `"tool_call"` && kind != `"tool_call_update"` {
		return nil
	}
	output := update.member("rawOutput")
	html := output.member("html")
	if output.member("type").text != `"mcp_app"` || !html.isText() || !output.member("fallbackText").isText() {
		return nil
	}
	small := &Event{ID: e.ID, Type: e.Type, Originator: e.Originator, Timestamp: e.Timestamp}
	small.data = Payload{json: data.json[:html.offset] + `""` + data.json[html.offset+len(html.text):]}
	if e.rest != nil {
		small.rest = &rest{meta: e.rest.meta, data: small.data, members: e.rest.members}
		small.rest.once.Do(func() {}) // its texts are made, and no marshaler may run under the bus's lock
	}
	return small
}

// jsonValue is a value within a payload. Its text is empty if there is no such value.
type jsonValue struct {
	text   string
	offset int
}

// isText reports whether v is a string that is not empty.
func (v jsonValue) isText() bool { return strings.HasPrefix(v.text, `"`) && v.text != `""` }

// member returns a member of an object. Of two with one name it returns the last, as JavaScript does.
func (v jsonValue) member(name string) (found jsonValue) {
	dec := json.NewDecoder(strings.NewReader(v.text))
	if open, err := dec.Token(); err != nil || open != json.Delim('{') {
		return jsonValue{}
	}
	for dec.More() {
		var value json.RawMessage
		key, err := dec.Token()
		if err != nil || dec.Decode(&value) != nil {
			return jsonValue{}
		}
		if end := int(dec.InputOffset()); key == name {
			found = jsonValue{text: v.text[end-len(value) : end], offset: v.offset + end - len(value)}
		}
	}
	return found
}
