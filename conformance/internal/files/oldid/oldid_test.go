package oldid

import "testing"

func TestBothWays(t *testing.T) {
	for old, now := range map[string]string{
		"EVENTBUS-PROXY-001#missing":                   "SSE-PROXY-001#missing",
		"eventbus/sse/stream/{status,type}":            "sse/server/stream/{status,type}",
		"needs eventbus/client/retry/waits: it is not": "needs sse/client/retry/waits: it is not",
		"EVENTBUS-SSE-015":                             "EVENTBUS-SSE-015",
		"eventbus/server/ring/size@later":              "eventbus/server/ring/size@later",
		"impl/eventbus/sse/parser.go":                  "impl/eventbus/sse/parser.go",
	} {
		if got := Current(old); got != now {
			t.Errorf("Current(%q) = %q, want %q", old, got, now)
		}
		if got := Former(now); got != old {
			t.Errorf("Former(%q) = %q, want %q", now, got, old)
		}
	}
}
