package llmsdks

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/assay/assay/model/llmmodel"
)

// A mutant is a valid stream with one change.
type mutant struct {
	format llmmodel.Format
	// change is like "delete message_delta usage.output_tokens".
	change string
	events []llmmodel.Event
}

func (m mutant) body() string {
	var b strings.Builder
	for _, e := range m.events {
		b.WriteString(e.String())
	}
	return b.String()
}

// mutants deletes and alters each event, and each field of each event, in turn, and then each field in all events at once.
func mutants(f llmmodel.Format, valid []llmmodel.Event) (all []mutant) {
	var previous any
	everywhere := map[string][]llmmodel.Event{} // the stream with a change made in every event that has the field
	for i, e := range valid {
		if e == (llmmodel.Event{}) {
			continue
		}
		name := e.Type
		if name == "" {
			name = map[bool]string{false: "chunk", true: e.Data}[e.Data == "[DONE]"]
		}
		add := func(how, field string, replacement ...llmmodel.Event) {
			change := strings.TrimSpace(fmt.Sprint(how, " ", name, " ", field))
			all = append(all, mutant{f, change, slices.Concat(valid[:i], replacement, valid[i+1:])})
		}
		add("drop", "")
		add("repeat", "", e, e)
		add("rename", "", llmmodel.Event{Type: "other", Data: e.Data})
		add("truncate", "", llmmodel.Event{Type: e.Type, Data: e.Data[:len(e.Data)-1]})
		if e.Type != "" {
			add("unname", "", llmmodel.Event{Data: e.Data})
		}
		all = append(all, mutant{f, "end-before " + name, valid[:i]})
		if i+1 < len(valid) {
			all = append(all, mutant{f, "swap " + name, slices.Concat(valid[:i], []llmmodel.Event{valid[i+1], e}, valid[i+2:])})
		}
		var data any
		if json.Unmarshal([]byte(e.Data), &data) != nil {
			continue
		}
		alter(data, previous, "", func(how, field string) {
			encoded, _ := json.Marshal(data)
			changed, field := llmmodel.Event{Type: e.Type, Data: string(encoded)}, strings.TrimPrefix(field, ".")
			add(how, field, changed)
			change := how + " everywhere " + field
			if everywhere[change] == nil {
				everywhere[change] = slices.Clone(valid)
			}
			everywhere[change][i] = changed
		})
		previous = nil
		if f == llmmodel.Chat {
			previous = data
		}
	}
	for _, change := range slices.Sorted(maps.Keys(everywhere)) {
		if !slices.ContainsFunc(all, func(m mutant) bool { return slices.Equal(m.events, everywhere[change]) }) {
			all = append(all, mutant{f, change, everywhere[change]})
		}
	}
	return all
}

// alter changes v in place in each way, calls changed, and undoes the change. before is the same place in the event before.
func alter(v, before any, path string, changed func(how, field string)) {
	if list, ok := v.([]any); ok {
		earlier, _ := before.([]any)
		for _, element := range list {
			alter(element, append(earlier, nil)[0], path+"[]", changed)
		}
	}
	members, ok := v.(map[string]any)
	if !ok {
		return
	}
	earlier, _ := before.(map[string]any)
	try := func(how, key string, value any) {
		old, had := members[key]
		members[key] = value
		changed(how, path+"."+key)
		delete(members, key)
		if had {
			members[key] = old
		}
	}
	try("add", "extra", "x")
	for _, key := range slices.Sorted(maps.Keys(earlier)) {
		if _, has := members[key]; !has {
			try("carry", key, earlier[key])
			try("add-null", key, nil)
		}
	}
	for _, key := range slices.Sorted(maps.Keys(members)) {
		value := members[key]
		delete(members, key)
		changed("delete", path+"."+key)
		try("capitalise", strings.ToUpper(key[:1])+key[1:], value)
		members[key] = value
		if value != nil {
			try("null", key, nil)
		}
		switch value := value.(type) {
		case string:
			try("alter", key, value+"x")
			try("retype", key, 7)
			if value != "" {
				try("empty", key, "")
			}
		case float64:
			try("alter", key, value+1)
			try("retype", key, fmt.Sprint(value))
		case []any:
			try("retype", key, "x")
			if len(value) > 0 {
				try("empty", key, []any{})
			}
		case map[string]any:
			try("retype", key, "x")
		}
		alter(value, earlier[key], path+"."+key, changed)
	}
}
