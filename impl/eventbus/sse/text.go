package sse

import (
	"bytes"
	"encoding/json"
	"net/http"
	"strconv"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/impl/eventbus"
)

// TextHandler serves a bus as plain Server-Sent Events, without envelopes. An event's data is its payload: a string as it is,
// anything else as JSON. Last-Event-ID resumes; a subscriber that the bus evicts has its stream ended.
func TextHandler(bus *eventbus.Bus) http.Handler { return &textHandler{bus: bus} }

type textHandler struct{ bus *eventbus.Bus }

func (h *textHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	var options eventbus.Options
	if id, err := strconv.ParseUint(r.Header.Get("Last-Event-ID"), 10, 53); err == nil {
		options.After = eventbus.After(int64(id))
	}
	sub, err := h.bus.Subscribe(r.Context(), options)
	if err != nil {
		http.Error(w, err.Error(), http.StatusServiceUnavailable)
		return
	}
	defer sub.Close()
	w.Header().Set("Content-Type", "text/event-stream")
	w.Header().Set("Cache-Control", "no-cache")
	w.WriteHeader(http.StatusOK)
	if writeNow(w, nil) != nil {
		return
	}
	for e := range sub.All(r.Context()) {
		if e.Synthetic() && e.Type != "state_resync_required" {
			continue
		}
		block, err := textBlock(e)
		if err != nil || writeNow(w, block) != nil {
			return
		}
	}
}

// unquote returns the text of a JSON string. Each stream does so for every event, and most texts need no decoder.
func unquote(payload []byte) (text string, ok bool) {
	rest, opens := bytes.CutPrefix(payload, []byte(`"`))
	if plain, closes := bytes.CutSuffix(rest, []byte(`"`)); opens && closes && bytes.IndexByte(plain, '\\') < 0 && utf8.Valid(plain) {
		return string(plain), true
	}
	ok = opens && json.Unmarshal(payload, &text) == nil
	return text, ok
}

func textBlock(e *eventbus.Event) ([]byte, error) {
	payload, err := e.Data()
	if err != nil {
		return nil, err
	}
	m := Message{Type: e.Type, Data: []byte(payload.String())}
	if !e.Synthetic() {
		m.ID = strconv.FormatInt(e.ID, 10)
	}
	if text, ok := unquote(m.Data); ok {
		m.Data = []byte(text)
	}
	return AppendMessage(nil, m)
}

func writeNow(w http.ResponseWriter, block []byte) error {
	c := http.NewResponseController(w)
	_ = c.SetWriteDeadline(time.Now().Add(time.Minute)) // not every writer has deadlines
	defer func() { _ = c.SetWriteDeadline(time.Time{}) }()
	if _, err := w.Write(block); err != nil {
		return err
	}
	return c.Flush()
}
