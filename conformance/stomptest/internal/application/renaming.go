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

// asTopics makes a topic of each destination from which two connections get one message, whatever its name; nil if that changes none.
func (e *examiner) asTopics(sc *scenario.Scenario) *edit {
	takers, copied := map[[2]string]string{}, map[string]bool{} // a connection by destination and body
	for _, st := range sc.Steps {
		if !st.AwaitsMessage() || st.Or != nil {
			continue
		}
		key := [2]string{st.Frames()[0].Get("destination"), bodyKey(st)}
		copied[key[0]] = copied[key[0]] || takers[key] != "" && takers[key] != st.Of && !isSettled(sc, key[0])
		takers[key] = st.Of
	}
	return renaming(sc, func(destination string) string {
		if !copied[destination] {
			return destination
		}
		return e.Section().TopicName(destination[len(kindPrefix.FindString(destination)):])
	})
}

// isSettled reports whether a destination has a subscriber that acknowledges, so that a second delivery may be a redelivery.
func isSettled(sc *scenario.Scenario, destination string) bool {
	return slices.ContainsFunc(sc.Steps, func(st scenario.Step) bool {
		return st.Sends("SUBSCRIBE") && st.Frame.Get("destination") == destination && strings.HasPrefix(st.Frame.Get("ack"), "client")
	})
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
