// Package oldid knows the ids that SSE laws and cases have in the files of releases up to c62bafb2, such as EVENTBUS-STREAM-001 and
// eventbus/sse/stream/status. Each format converts them when it is read, so that all other code knows one form.
package oldid

import (
	"regexp"
	"strings"
)

var (
	oldLaw  = regexp.MustCompile(`\bEVENTBUS-(STREAM|DELIVERY|PROXY|WHATWG)-`)
	oldCase = regexp.MustCompile(`(^|[\s'"(=])eventbus/(sse|proxy|client|watch)/`)
	newLaw  = regexp.MustCompile(`\bSSE-(STREAM|DELIVERY|PROXY|WHATWG)-`)
	newCase = regexp.MustCompile(`(^|[\s'"(=])sse/(server|proxy|client|watch)/`)

	toNewCase = strings.NewReplacer("eventbus/sse/", "sse/server/", "eventbus/", "sse/")
	toOldCase = strings.NewReplacer("sse/server/", "eventbus/sse/", "sse/", "eventbus/")
)

// Current returns an id, or a text that cites ids, in today's form.
func Current(text string) string {
	if !strings.Contains(text, "EVENTBUS-") && !strings.Contains(text, "eventbus/") {
		return text // a large result has millions of texts
	}
	return oldCase.ReplaceAllStringFunc(oldLaw.ReplaceAllString(text, "SSE-$1-"), toNewCase.Replace)
}

// Update replaces each text by its [Current] form.
func Update(texts ...*string) {
	for _, text := range texts {
		*text = Current(*text)
	}
}

// UpdateAll is [Update] for lists.
func UpdateAll(lists ...[]string) {
	for _, list := range lists {
		for i := range list {
			list[i] = Current(list[i])
		}
	}
}

// Former is the inverse of [Current]. It is for hashes of ids, which stored seeds and fingerprints depend on.
func Former(text string) string {
	return newCase.ReplaceAllStringFunc(newLaw.ReplaceAllString(text, "EVENTBUS-$1-"), toOldCase.Replace)
}
