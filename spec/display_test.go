package spec

import "testing"

func TestDisplay(t *testing.T) {
	for text, want := range map[string]string{
		"EVENTBUS-PROXY-001":                               "SSE-PROXY-001",
		"eventbus/sse/data/crlf":                           "sse/server/data/crlf",
		"--only 'eventbus/client/*' (EVENTBUS-WHATWG-002)": "--only 'sse/client/*' (SSE-WHATWG-002)",
		"EVENTBUS-SSE-001 eventbus/server/resume":          "EVENTBUS-SSE-001 eventbus/server/resume",
		"out/eventbus/proxy/result.jsonl":                  "out/eventbus/proxy/result.jsonl",
	} {
		if got := Display(text); got != want {
			t.Errorf("%s is shown as %s, want %s", text, got, want)
		}
	}
}
