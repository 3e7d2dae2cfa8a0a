package llmmodel

type chatComposer struct {
	*Writer
	member string // of the delta, for the open text
	calls  int
	// held is the latest delta of a compact stream, which the ending may join.
	held object
	role object // that the next delta has yet to name
}

func (w *chatComposer) chunk(choices []object, more ...any) {
	chunk := object{"id", "chatcmpl-assay", "object", chunkObject, "created", createdAt, "model", modelName, "choices", choices}
	w.events = append(w.events, Event{Data: append(chunk, more...).String()})
}

func choices(delta object, reason any) []object {
	return []object{{"index", 0, "delta", delta, "finish_reason", reason}}
}

func (w *chatComposer) delta(members ...any) {
	delta := append(w.role, members...)
	w.role = nil
	if w.style.Compact {
		delta, w.held = w.held, delta
	}
	if delta != nil {
		w.chunk(choices(delta, nil))
	}
}

func (w *chatComposer) begin() {
	w.role = object{"role", "assistant"}
	if !w.style.Compact {
		w.delta("content", "")
	}
}

func (w *chatComposer) open(p Part)      { w.member = Chat.Field(p) }
func (w *chatComposer) say(piece string) { w.delta(w.member, piece) }
func (w *chatComposer) seal(_, _ string) {}

func (w *chatComposer) call(calls []Call) {
	head := func(i int, arguments string) object {
		return object{"index", w.calls + i, "id", calls[i].ID, "type", "function", "function", object{"name", calls[i].Name, "arguments", arguments}}
	}
	if w.style.Compact {
		var whole []object
		for i, c := range calls {
			whole = append(whole, head(i, c.Arguments))
		}
		w.delta("tool_calls", whole)
		return
	}
	for i := range calls {
		w.delta("tool_calls", []object{head(i, "")})
	}
	w.style.fragments(calls, func(i int, piece string) {
		w.delta("tool_calls", []object{{"index", w.calls + i, "function", object{"arguments", piece}}})
	})
	w.calls += len(calls)
}

func (w *chatComposer) end(e Ending) {
	last := choices(append(w.role, w.held...), Chat.Word(e))
	usage := object{
		"prompt_tokens", w.usage.Input, "completion_tokens", w.usage.Output, "total_tokens", w.usage.Total,
		"prompt_tokens_details",
		object{"cached_tokens", w.usage.Cached},
	}
	switch {
	case w.usage == Usage{}:
		w.chunk(last)
	case w.style.Compact:
		w.chunk(last, "usage", usage)
	default:
		w.chunk(last)
		w.chunk([]object{}, "usage", usage)
	}
	w.events = append(w.events, Event{Data: done})
}
