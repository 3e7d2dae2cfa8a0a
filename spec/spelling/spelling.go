// Package spelling has the spelling in which people are shown ids. It is apart from package spec, so that a helper for go test -fuzz can
// print an id without bringing the catalogue into its user's build.
package spelling

import (
	"regexp"
	"strings"
)

var (
	sseLaw  = regexp.MustCompile(`\bEVENTBUS-(STREAM|DELIVERY|PROXY|WHATWG)-`)
	sseCase = regexp.MustCompile(`(^|[\s'"(=])eventbus/(sse|proxy|client|watch)/`)
)

// Display is [github.com/assay/assay/spec.Display].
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
