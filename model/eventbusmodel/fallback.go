package eventbusmodel

import (
	"encoding/json"
	"strings"
)

// offered returns the form in which an event is offered to a subscriber. EVENTBUS-QUEUE-012
func (m *Bus) offered(sub busSub, f Frame) Frame {
	if m.cfg.Dialect >= Bounded && sub.live > 0 && sub.bytes+f.Size > m.cfg.MaxQueuedBytes {
		f, _ = textFallback(f)
	}
	return f
}

// textFallback returns an event without the HTML of its MCP app, if it is one that has a text to show instead. EVENTBUS-QUEUE-012
func textFallback(f Frame) (small Frame, has bool) {
	update := memberOf(f.Data, "update")
	kind, output := memberOf(update, "sessionUpdate"), memberOf(update, "rawOutput")
	html, text := memberOf(output, "html"), memberOf(output, "fallbackText")
	filled := func(value string) bool { return strings.HasPrefix(value, `"`) && value != `""` }
	isCall := f.Type == "session_update" && (kind == `"tool_call"` || kind == `"tool_call_update"`)
	if !isCall || memberOf(output, "type") != `"mcp_app"` || !filled(html) || !filled(text) {
		return f, false
	}
	with := func(object, name, old, value string) string {
		return strings.Replace(object, `"`+name+`":`+old, `"`+name+`":`+value, 1)
	}
	small = f
	small.Data = with(f.Data, "update", update, with(update, "rawOutput", output, with(output, "html", html, `""`)))
	small.Size -= int64(len(f.Data) - len(small.Data))
	return small, true
}

// memberOf returns the text of a member of a JSON object; empty if there is none.
func memberOf(object, name string) string {
	var members map[string]json.RawMessage
	if json.Unmarshal([]byte(object), &members) != nil {
		return ""
	}
	return string(members[name])
}
