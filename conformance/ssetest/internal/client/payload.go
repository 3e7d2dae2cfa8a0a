package client

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
)

// A Section is the part of a profile that concerns SSE clients.
type Section struct {
	// Payload is for a client that hands out only messages of its own protocol: such a message as JSON, with {text} in one of its
	// strings. Assay sends it as the data of every event. Empty: the client hands out any data.
	Payload string `yaml:"payload"`
}

// Validate reports what is wrong with the payload.
func (s Section) Validate() error {
	if _, err := parsePayload(s.Payload); err != nil {
		return fmt.Errorf("payload: %w", err)
	}
	return nil
}

const placeholder = "{text}"

// A payload is the JSON message in which the text of an event travels.
type payload struct {
	before, after string // the JSON around the text, on one line
	tree          any
}

// parsePayload returns nil for an empty template.
func parsePayload(template string) (*payload, error) {
	if template == "" {
		return nil, nil
	}
	const example = `, as in '{"jsonrpc":"2.0","method":"note","params":{"data":"{text}"}}'`
	if n := strings.Count(template, placeholder); n != 1 {
		return nil, fmt.Errorf("has %s %d times; write it once, in a JSON string%s", placeholder, n, example)
	}
	var compact bytes.Buffer
	if err := json.Compact(&compact, []byte(template)); err != nil {
		return nil, fmt.Errorf("is not JSON (%w); write a message with %s in a string%s", err, placeholder, example)
	}
	p := &payload{}
	p.before, p.after, _ = strings.Cut(compact.String(), placeholder)
	if err := json.Unmarshal(compact.Bytes(), &p.tree); err != nil {
		return nil, err
	}
	if _, found := textAt(p.tree, p.tree); !found || p.before[0] == '"' {
		return nil, errors.New("must be a JSON object or array with " + placeholder + " in a value" + example)
	}
	return p, nil
}

// text returns the text in a message that the client has handed out. The adapter may have encoded the message anew, with other
// members and in another order. Anything else is returned as it is.
func (p *payload) text(data string) string {
	var message any
	if p == nil || json.Unmarshal([]byte(data), &message) != nil {
		return data
	}
	if text, found := textAt(p.tree, message); found {
		return text
	}
	return data
}

// textAt returns what a message has where the template has the placeholder.
func textAt(template, message any) (text string, found bool) {
	switch template := template.(type) {
	case string:
		before, after, holds := strings.Cut(template, placeholder)
		text, isText := message.(string)
		return strings.TrimSuffix(strings.TrimPrefix(text, before), after), holds && isText
	case map[string]any:
		members, _ := message.(map[string]any)
		for name, value := range template {
			if text, found := textAt(value, members[name]); found {
				return text, true
			}
		}
	case []any:
		elements, _ := message.([]any)
		for i := range min(len(template), len(elements)) {
			if text, found := textAt(template[i], elements[i]); found {
				return text, true
			}
		}
	}
	return "", false
}

// inJSON escapes only what JSON requires, byte by byte, so that other characters, whole or in part, reach the client's decoder.
func inJSON(text string) string {
	var out strings.Builder
	for i := range len(text) {
		if b := text[i]; b < ' ' || b == '"' || b == '\\' {
			fmt.Fprintf(&out, `\u%04x`, b)
		} else {
			out.WriteByte(b)
		}
	}
	return out.String()
}
