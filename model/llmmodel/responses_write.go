package llmmodel

import (
	"fmt"
	"slices"
	"strings"
)

type responseComposer struct {
	*Writer
	sequence int
	output   []object // the items that are done

	family    string // of the events of the open text; empty: none is open
	text      strings.Builder
	signature string
}

func response(status string, failure, details any, output []object, usage any) object {
	return object{
		"id", "resp_assay", "object", "response", "created_at", createdAt, "status", status, "error", failure, "incomplete_details", details,
		"instructions", nil, "model", modelName, "output", output, "parallel_tool_calls", true, "tool_choice", "auto", "tools",
		[]object{},
		"temperature", 1, "top_p", 1, "metadata",
		object{},
		"usage", usage,
	}
}

func (w *responseComposer) emit(kind string, members ...any) {
	if w.style.Habits.Extras && strings.HasSuffix(kind, ".delta") {
		members = append(members, obfuscation...)
	}
	w.events = append(w.events, typed(kind, append(object{"sequence_number", w.sequence}, members...)...))
	w.sequence++
}

func (w *responseComposer) begin() {
	w.emit(responseCreated, "response", response("in_progress", nil, nil, []object{}, nil))
	if !w.style.Compact {
		w.emit(responseInProgress, "response", response("in_progress", nil, nil, []object{}, nil))
	}
}

func (w *responseComposer) itemID() string {
	prefix := "msg_"
	if w.family == summaryText {
		prefix = "rs_"
	}
	return fmt.Sprint(prefix, len(w.output))
}

// ofText emits an event about the open text.
func (w *responseComposer) ofText(kind string, members ...any) {
	place := object{"item_id", w.itemID(), "output_index", len(w.output), textKinds[w.family].list + "_index", 0}
	if strings.HasPrefix(kind, outputText) {
		place = append(place, "logprobs", []object{})
	}
	w.emit(kind, append(place, members...)...)
}

func (w *responseComposer) piece() object {
	kind := textKinds[w.family]
	piece := object{"type", kind.piece, kind.member, w.text.String()}
	if w.family == outputText {
		piece = append(piece, "annotations", []object{})
	}
	return piece
}

func (w *responseComposer) item(status string, pieces ...object) object {
	if w.family != summaryText {
		return object{"id", w.itemID(), "type", messageItem, "status", status, "role", "assistant", "content", pieces}
	}
	item := object{"id", w.itemID(), "type", reasoningItem, "summary", pieces}
	if w.signature != "" {
		item = append(item, "encrypted_content", w.signature)
	}
	return item
}

func (w *responseComposer) open(p Part) {
	w.stop("completed")
	w.family = map[Part]string{ReasoningPart: summaryText, TextPart: outputText, RefusalPart: refusalText}[p]
	w.emit(itemAdded, "output_index", len(w.output), "item", w.item("in_progress"))
	w.ofText(partEvents[textKinds[w.family].list]+".added", "part", w.piece())
}

func (w *responseComposer) say(piece string) {
	w.text.WriteString(piece)
	w.ofText(w.family+".delta", "delta", piece)
}

func (w *responseComposer) seal(signature, _ string) { w.signature = signature }

func (w *responseComposer) stop(status string) {
	if w.family == "" {
		return
	}
	kind := textKinds[w.family]
	w.ofText(w.family+".done", kind.member, w.text.String())
	w.ofText(partEvents[kind.list]+".done", "part", w.piece())
	w.finishItem(w.item(status, w.piece()))
	w.family = ""
	w.text.Reset()
}

func (w *responseComposer) finishItem(item object) {
	w.emit(itemDone, "output_index", len(w.output), "item", item)
	w.output = append(w.output, item)
}

func (w *responseComposer) call(calls []Call) {
	w.stop("completed")
	first := len(w.output)
	item := func(i int, status, arguments string) object {
		return object{"id", fmt.Sprint("fc_", first+i), "type", functionCall, "status", status, "call_id", calls[i].ID, "name", calls[i].Name, "arguments", arguments}
	}
	ofCall := func(i int, step string, members ...any) {
		w.emit(callText+step, slices.Concat(object{"item_id", fmt.Sprint("fc_", first+i), "output_index", first + i}, members)...)
	}
	for i := range calls {
		w.emit(itemAdded, "output_index", first+i, "item", item(i, "in_progress", ""))
	}
	if !w.style.Compact {
		w.style.fragments(calls, func(i int, piece string) { ofCall(i, ".delta", "delta", piece) })
	}
	for i, c := range calls {
		ofCall(i, ".done", "name", c.Name, "arguments", c.Arguments)
		w.finishItem(item(i, "completed", c.Arguments))
	}
}

func (w *responseComposer) end(a Answer) {
	status := "completed"
	var details any
	if a.Ending.Cut() {
		status, details = "incomplete", object{"reason", Responses.Word(a.Ending)}
	}
	w.stop(status)
	usage := object{
		"input_tokens", w.usage.Input, "input_tokens_details",
		object{"cached_tokens", w.usage.Cached, "cache_write_tokens", w.usage.Written},
		"output_tokens", w.usage.Output, "output_tokens_details",
		object{"reasoning_tokens", w.usage.Reasoning},
		"total_tokens", w.usage.Total,
	}
	w.emit("response."+status, "response", response(status, nil, details, w.output, usage))
}
