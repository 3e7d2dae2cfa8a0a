package sseproxy

import (
	"cmp"
	"encoding/json"
	"maps"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A marking says where a request carries its token. A relay may refuse a query or a member of the body that it does not know.
type marking int

const (
	everywhere marking = iota
	notInBody
	onlyInHeader
)

// An ask is what a case wants of a request besides the usual.
type ask struct {
	header map[string]string
	// Of a request for an answer:
	tools, usage, reasoning, logprobs bool
	others                            int // choices beyond the first
	// token is that of an earlier request, which this one repeats; empty: a new one.
	token   string
	refusal int // the status for repeats of the request; 0: 503
}

// request returns the user's request for a stream, with the token in it.
func (t *T) request(token string, a ask) wire.Request {
	r := t.HTTP().Stream
	r.Method, r.Path = cmp.Or(r.Method, "GET"), cmp.Or(r.Path, t.HTTP().Events)
	if url := t.Target().URL; r.Path == "" && url != nil {
		r.Path = url.RequestURI()
	}
	r = r.Fill("text", token)
	r.Path = cmp.Or(r.Path, "/")
	if t.marking != onlyInHeader {
		r.Path += map[bool]string{false: "?", true: "&"}[strings.Contains(r.Path, "?")] + "assay=" + token
	}
	r.Header["X-Assay-Token"] = token
	if !strings.Contains(r.Header["Accept"]+t.HTTP().Header["Accept"], "text/event-stream") {
		r.Header["Accept"] = "text/event-stream"
	}
	maps.Copy(r.Header, a.header)
	var body map[string]any
	decoder := json.NewDecoder(strings.NewReader(r.Body))
	decoder.UseNumber()
	isObject := decoder.Decode(&body) == nil && body != nil
	if f := formatAt(r.Path); f != nil && t.format == f && (isObject || r.Body == "") {
		r.Method, body = "POST", f.request(body, token, a)
		if f == anthropic {
			r.Header["Anthropic-Version"] = "2023-06-01"
		}
	} else if isObject && t.marking == everywhere {
		body["assay"] = token
	} else {
		return r
	}
	r.Body = toJSON(body)
	return r
}

var toolNames = []string{"get_weather", "get_time"}

// request completes the user's body, if there is one, to a request for a streamed answer.
func (f *format) request(body object, token string, a ask) object {
	whole := object{"model": "assay"}
	if f == anthropic {
		whole["max_tokens"] = 2048
	}
	maps.Copy(whole, body)
	// The token makes each prompt new, so that no cache answers it.
	prompt := map[bool]string{false: "messages", true: "input"}[f == responses]
	whole["stream"], whole[prompt] = true, []object{{"role": "user", "content": token}}
	if a.tools {
		whole["tools"] = []object{f.tool(toolNames[0]), f.tool(toolNames[1])}
	}
	if f == openAI {
		delete(whole, "n") // the cases expect one choice, unless they ask for more
		if a.others > 0 {
			whole["n"] = 1 + a.others
		}
		if a.logprobs {
			whole["logprobs"] = true
		}
	}
	switch {
	case a.usage && f == openAI:
		whole["stream_options"] = object{"include_usage": true}
	case a.reasoning && f == anthropic:
		whole["thinking"] = object{"type": "enabled", "budget_tokens": 1024}
	case a.reasoning && f == responses:
		whole["reasoning"], whole["include"] = object{"effort": "low", "summary": "auto"}, []string{"reasoning.encrypted_content"}
	}
	return whole
}

func (f *format) tool(name string) object {
	schema := object{"type": "object", "properties": object{"city": object{"type": "string"}}}
	switch f {
	case anthropic:
		return object{"name": name, "input_schema": schema}
	case responses:
		return object{"type": "function", "name": name, "parameters": schema, "strict": false}
	}
	return object{"type": "function", "function": object{"name": name, "parameters": schema}}
}

// toJSON leaves characters as they are, as model servers do, so that multi-byte ones can be split.
func toJSON(v any) string {
	var b strings.Builder
	encoder := json.NewEncoder(&b)
	encoder.SetEscapeHTML(false)
	_ = encoder.Encode(v) // plain values
	return strings.NewReplacer(`\\`, `\\`, `\u2028`, "\u2028", `\u2029`, "\u2029").Replace(strings.TrimSuffix(b.String(), "\n"))
}
