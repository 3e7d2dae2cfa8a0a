package spec

import "github.com/assay/assay/spec/spelling"

// Display returns an id, or a text that cites ids, as people are shown it: EVENTBUS-PROXY-001 as SSE-PROXY-001, and
// eventbus/proxy/prompt/event as sse/proxy/prompt/event. Files that programs read have the ids themselves. Wherever an id is typed, both
// spellings are accepted.
func Display(text string) string { return spelling.Display(text) }
