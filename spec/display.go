package spec

import (
	"regexp"
	"strings"
)

// The laws and cases of plain SSE are filed under the event bus, of which somebody who tests nginx has never heard.
var (
	sseLaw  = regexp.MustCompile(`\bEVENTBUS-(STREAM|DELIVERY|PROXY|WHATWG)-`)
	sseCase = regexp.MustCompile(`(^|[\s'"(=])eventbus/(sse|proxy|client|watch)/`)
)

// Display returns an id, or a text that cites ids, as people are shown it: EVENTBUS-PROXY-001 as SSE-PROXY-001, and
// eventbus/proxy/prompt/event as sse/proxy/prompt/event. Files that programs read have the ids themselves. Wherever an id is typed, both
// spellings are accepted.
func Display(text string) string {
	if !strings.Contains(text, "EVENTBUS-") && !strings.Contains(text, "eventbus/") {
		return text // every id of a suite is compared with every pattern
	}
	text = sseLaw.ReplaceAllString(text, "SSE-$1-")
	return sseCase.ReplaceAllStringFunc(text, func(match string) string {
		parts := sseCase.FindStringSubmatch(match)
		before, role := parts[1], parts[2]
		if role == "sse" {
			role = "server"
		}
		return before + "sse/" + role + "/"
	})
}
