package probe

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/feed"
	"github.com/assay/assay/conformance/ssetest/internal/sseserver/judge"
)

// requireMoreThanErrors ends the probe if the stream brings errors and no event with content.
func requireMoreThanErrors(s *feed.Reader) {
	checked, found := 0, false
	hasContent := func() bool {
		found = found || slices.ContainsFunc(s.Events[checked:], func(e *wire.Event) bool { return !judge.IsError(e) && !feed.IsControl(e) })
		checked = len(s.Events)
		return found
	}
	if !s.HasEvent() || s.Until(s.Feed.Timing().Reply, hasContent) {
		return
	}
	if i := slices.IndexFunc(s.Events, judge.IsError); i >= 0 && !s.Until(2*s.Feed.Timing().Reply, hasContent) {
		s.Feed.Inconclusive("the stream brought only errors, so nothing was tested. The first is `%s`. Check the URL, --data and --header; "+
			"if other events are rare, raise deadlines.reply or set http.publish in a profile", s.Events[i].Excerpt())
	}
}

var namesClient = regexp.MustCompile(`(?i)^(client|connection|socket|subscriber|session|stream)_?id$`)

// clientMember returns the member of a stream's only event that seems to name the client, unless the profile subscribes already.
func clientMember(s *feed.Reader) string {
	if len(s.Events) != 1 || s.Feed.HTTP().Subscribe.Given() {
		return ""
	}
	names := slices.Sorted(maps.Keys(s.Events[0].Envelope))
	if i := slices.IndexFunc(names, namesClient.MatchString); i >= 0 {
		return names[i]
	}
	return ""
}

// PublishAdvice returns the likeliest remedy for a stream on which published texts do not arrive.
func PublishAdvice(s *feed.Reader) string {
	for _, e := range s.Events {
		if strings.Contains(feed.Decoded(e.Data()), s.Feed.Prefix) {
			return "The events hold the text in base64: say so with http.base64 in the profile"
		}
	}
	if member := clientMember(s); member != "" {
		return "The first event names the client. If a request must subscribe it, set http.subscribe in the profile, with {first." + member + "} in it"
	}
	if s.HasEvent() {
		return "Check that it causes an event on this stream, and that the event has the text"
	}
	return judge.BufferingAdvice
}

// wasEncoded reports whether decoding has brought out a published text.
func wasEncoded(e *wire.Event) bool {
	plain := 0
	for _, line := range e.Lines {
		if strings.HasPrefix(line, "data:") {
			plain += strings.Count(line, feed.Marker)
		}
	}
	return strings.Count(e.Data(), feed.Marker) > plain
}
