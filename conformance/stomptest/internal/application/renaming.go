package application

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

var (
	kindPrefix   = regexp.MustCompile(`^/(queue|topic|temp-queue|temp-topic|exchange/amq\.topic)/`)
	manyLevels   = regexp.MustCompile(`(>|#|\*\*)$`)
	fresh        = "{" + scenario.Fresh + "}"
	allWildcards = []string{"", "#", ">", "**"}
)

// renamings spell the destinations as the broker's profile does, with other separators and with other wildcards.
func (e *examiner) renamings(sc *scenario.Scenario) (edits []*edit) {
	queue, topic := e.Section().QueueName, e.Section().TopicName
	for _, unprefixed := range []func(string) string{nil, topic, queue} {
		for _, separator := range []string{"/", "."} {
			for _, wildcard := range allWildcards {
				edits = append(edits, renaming(sc, func(destination string) string {
					prefix := kindPrefix.FindString(destination)
					name := strings.ReplaceAll(destination[len(prefix):], "/", separator)
					if wildcard != "" {
						name = manyLevels.ReplaceAllLiteralString(name, wildcard)
					}
					switch {
					case unprefixed == nil:
						return prefix + name
					case strings.Contains(prefix, "queue"):
						return queue(name)
					case prefix != "":
						return topic(name)
					}
					return unprefixed(name)
				}))
			}
		}
	}
	return edits
}

// renaming changes every destination that is the recording's own.
func renaming(sc *scenario.Scenario, rename func(string) string) *edit {
	return newEdit(sc, func(st *scenario.Step) {
		for _, header := range []string{"destination", "reply-to"} {
			value := st.Frame.Value(header)
			if !value.Has(scenario.Fresh) || slices.ContainsFunc(value, func(p scenario.Part) bool { return p.Name != "" && p.Name != scenario.Fresh }) {
				continue
			}
			var renamed scenario.Text
			for i, literal := range strings.Split(rename(value.String()), fresh) {
				if i > 0 {
					renamed = append(renamed, scenario.Part{Name: scenario.Fresh})
				}
				renamed = append(renamed, scenario.Part{Literal: literal})
			}
			st.Frame.Set(header, renamed)
		}
	})
}
