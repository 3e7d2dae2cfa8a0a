package feed

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Types or data by which a server opens a stream or keeps it alive, and by which it ends one, whether or not the subscription works.
var (
	greetings = []string{
		"open", "connect", "connected", "connection_ack", "hello", "welcome", "ready", "ping", "heartbeat", "keepalive", "keep-alive", "ka",
	}
	endings = []string{"complete", "done", "[done]", "end", "close"}
)

func isOneOf(words []string, e *wire.Event) bool {
	return slices.Contains(words, strings.ToLower(strings.TrimSpace(e.Data()))) || slices.Contains(words, strings.ToLower(e.Kind()))
}

// IsControl reports whether an event looks like one of those, or is empty.
func IsControl(e *wire.Event) bool {
	return strings.TrimSpace(e.Data()) == "" || isOneOf(greetings, e) || isOneOf(endings, e)
}

// IsKeepAlive reports whether the type or the data of an event is that of a keep-alive.
func IsKeepAlive(e *wire.Event) bool {
	data := strings.Trim(e.Data(), ` "{}`)
	return KeepAlive.MatchString(e.Kind()) || data == "" || KeepAlive.MatchString(data)
}

// Marker begins every word by which a published text is recognised.
const Marker = "assay-"

// IsPublished reports whether an event holds a text of any case.
func IsPublished(e *wire.Event) bool { return publishedText.MatchString(e.Data()) }

var publishedText = regexp.MustCompile(Marker + `[\w-]+-n\d+x`)

// Announces reports whether an event is the notice of a gap that a profile names.
func Announces(gap wire.Gap, e *wire.Event) bool {
	return gap.Event != "" && (e.Kind() == gap.Event || slices.Contains(e.EventLines, gap.Event))
}

// IsNamedNotice is [Announces] for the profile of the run.
func (s *Server) IsNamedNotice(e *wire.Event) bool { return Announces(s.HTTP().Gap, e) }

// KeepAlive matches the usual names of one.
var KeepAlive = regexp.MustCompile(`(?i)^(ping|heart.?beat|keep.?alive)$`)
