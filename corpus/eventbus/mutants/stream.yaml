- name: text-stream-status-201
  file: impl/eventbus/sse/text.go
  find: "http.StatusOK"
  replace: "http.StatusCreated"
  breaks: [SSE-STREAM-001]

- name: text-stream-plain-type
  file: impl/eventbus/sse/text.go
  find: "\"text/event-stream\""
  replace: "\"text/plain\""
  breaks: [SSE-STREAM-002]

- name: text-stream-latin-1
  file: impl/eventbus/sse/text.go
  find: "[]byte(text)"
  replace: "bytes.ReplaceAll([]byte(text), []byte(\"ö\"), []byte{0xf6})"
  breaks: [SSE-STREAM-003]

- name: text-stream-retry-with-a-unit
  file: impl/eventbus/sse/text.go
  find: "writeNow(w, nil)"
  replace: "writeNow(w, []byte(\"retry: 3s\\n\\n\"))"
  breaks: [SSE-STREAM-004]

- name: text-stream-ends-inside-an-event
  file: impl/eventbus/sse/text.go
  find: "block, err := textBlock(e)"
  replace: "block, err := textBlock(e)\nif bytes.Contains(block, []byte(\"ö\")) {\nw.Write(block[:len(block)-1])\nreturn\n}"
  breaks: [SSE-STREAM-005]

- name: text-stream-never-flushes
  file: impl/eventbus/sse/text.go
  find: "return c.Flush()"
  replace: "return nil"
  breaks: [SSE-STREAM-006]

- name: text-stream-gzip-sends-only-its-header
  file: impl/eventbus/sse/text.go
  find: "w.WriteHeader(http.StatusOK)"
  replace: "if r.Header.Get(\"Accept-Encoding\") == \"gzip\" {\nw.Header().Set(\"Content-Encoding\", \"gzip\")\nwriteNow(w, []byte{31, 139, 8, 0, 0, 0, 0, 0, 0, 3})\n<-r.Context().Done()\nreturn\n}"
  breaks: [SSE-STREAM-007]

- name: text-stream-trims
  file: impl/eventbus/sse/text.go
  find: "[]byte(text)"
  replace: "bytes.TrimSpace([]byte(text))"
  breaks: [SSE-DELIVERY-001]

- name: text-stream-one-data-prefix
  file: impl/eventbus/sse/text.go
  find: "return AppendMessage(nil, m)"
  replace: "return []byte(\"id: \" + m.ID + \"\\ndata: \" + string(m.Data) + \"\\n\\n\"), nil"
  breaks: [SSE-DELIVERY-002]

- name: text-stream-drops-every-17th
  file: impl/eventbus/sse/text.go
  find: "if e.Synthetic() &&"
  replace: "if e.ID%17 == 16 || e.Synthetic() &&"
  breaks: [SSE-DELIVERY-003]

- name: text-stream-replays-one-too-many
  file: impl/eventbus/sse/text.go
  find: "After(int64(id))"
  replace: "After(int64(id) - 1)"
  breaks: [SSE-DELIVERY-004]

- name: text-stream-ignores-last-event-id
  file: impl/eventbus/sse/text.go
  find: "\"Last-Event-ID\"), 10"
  replace: "\"Last-Event\"), 10"
  breaks: [SSE-DELIVERY-005]

- name: text-stream-writes-under-one-lock
  file: impl/eventbus/sse/text.go
  find: "func writeNow(w http.ResponseWriter, block []byte) error {"
  replace: "var lock = make(chan bool, 1)\n\nfunc writeNow(w http.ResponseWriter, block []byte) error {\nlock <- true\ndefer func() { <-lock }()"
  breaks: [SSE-DELIVERY-006]

- name: text-stream-goes-on-after-eviction
  file: impl/eventbus/sse/text.go
  find: "defer sub.Close()"
  replace: "defer func() {\nsub.Close()\nif r.Context().Err() == nil {\nh.ServeHTTP(w, r)\n}\n}()"
  breaks: [SSE-DELIVERY-007]

- name: text-stream-writes-numbers-anew
  file: impl/eventbus/sse/text.go
  find: "m.Data = []byte(text)"
  replace: "if n, err := strconv.Atoi(text); err == nil {\ntext = strconv.Itoa(n)\n}\nm.Data = []byte(text)"
  breaks: [SSE-DELIVERY-001]

- name: answer-begins-without-its-role
  file: conformance/ssetest/internal/sseserver/reference.go
  find: 'range events {'
  replace: 'range events[1:] {'
  breaks: [SSE-STREAM-009]

- name: answer-is-not-closed-by-done
  file: conformance/ssetest/internal/sseserver/reference.go
  find: 'range events {'
  replace: 'range events[:len(events)-1] {'
  breaks: [SSE-STREAM-010]

- name: answer-cut-at-the-limit-ends-as-usual
  file: conformance/ssetest/internal/sseserver/reference.go
  find: 'answer.Text[:asked.Limit], llmmodel.Length'
  replace: 'answer.Text[:asked.Limit], llmmodel.Stop'
  breaks: [SSE-STREAM-011]

- name: text-stream-announces-no-gap
  file: impl/eventbus/sse/text.go
  find: 'e.Synthetic() && e.Type != "state_resync_required"'
  replace: 'e.Synthetic()'
  breaks: [SSE-DELIVERY-008]

- name: text-stream-keeps-the-slots-of-clients-that-left
  file: impl/eventbus/sse/text.go
  find: "func (h *textHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {"
  replace: "var slots = make(chan bool, 1000)\n\nfunc (h *textHandler) ServeHTTP(w http.ResponseWriter, r *http.Request) {\nselect {\ncase slots <- true:\ndefault:\nw.WriteHeader(503)\nreturn\n}"
  breaks: [SSE-DELIVERY-009]

- name: text-streams-of-two-users-share-a-bus
  file: conformance/ssetest/internal/sseserver/reference.go
  find: 'p := referenceHTTP'
  replace: "p := referenceHTTP\nmux.Handle(\"/other/events\", sse.TextHandler(bus))\nmux.Handle(\"/other/publish\", http.StripPrefix(\"/other\", referenceHandler(bus)))"
  breaks: [SSE-DELIVERY-010]
