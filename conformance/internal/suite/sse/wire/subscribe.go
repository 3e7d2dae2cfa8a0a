package wire

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
)

var firstEventPlaceholder = regexp.MustCompile(`\{(first(?:\.([\w.$-]+))?)\}`)

// Subscribe sends http.subscribe for the stream that has begun with an event. A refusal blocks the case.
func (x *Session) Subscribe(first *Event) {
	w, r := x.T, x.T.HTTP().Subscribe
	texts := append(slices.Collect(maps.Values(r.Header)), r.Path, r.Body)
	var pairs []string
	for _, match := range firstEventPlaceholder.FindAllStringSubmatch(strings.Join(texts, "\n"), -1) {
		word, member, value := match[1], match[2], first.Data()
		if member != "" {
			value = Member(value, member)
		}
		if value == "" {
			w.Blocked("prerequisite", "http.subscribe needs {%s}, and the stream's first event is `%s`", word, first.Excerpt())
		}
		casecontext.EvidenceOf(w.Context()).Masker().Learn(value) // whoever has it may act for the stream
		pairs = append(pairs, word, value)
	}
	w.request("subscribe", x.fill(r, pairs...)).Close()
}
