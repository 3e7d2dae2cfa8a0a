// Package speclink finds the address of the section of a specification that a law cites.
package speclink

import (
	"regexp"
	"slices"
	"strings"
)

var (
	stompSection = regexp.MustCompile(`STOMP ([0-9./]*[0-9]) spec: ([^,;(/]+)`)
	rfcSection   = regexp.MustCompile(`RFC (\d+): sections? ([0-9.]*[0-9])`)
	htmlSection  = regexp.MustCompile(`HTML standard: [0-9.]+ ([^;,]+)`)
)

// The HTML standard chooses its anchors, so they do not follow from its headings.
var htmlAnchors = map[string]string{
	"Conformance classes":          "infrastructure.html#conformance-classes",
	"Introduction":                 "server-sent-events.html#server-sent-events-intro",
	"The EventSource interface":    "server-sent-events.html#the-eventsource-interface",
	"Processing model":             "server-sent-events.html#sse-processing-model",
	"The Last-Event-ID header":     "server-sent-events.html#the-last-event-id-header",
	"Parsing an event stream":      "server-sent-events.html#parsing-an-event-stream",
	"Authoring notes":              "server-sent-events.html#authoring-notes",
	"Interpreting an event stream": "server-sent-events.html#event-stream-interpretation",
}

// For returns the address of the first public section that a law's source names for a version; empty if there is none.
func For(source, version string) string {
	if all := stompSection.FindAllStringSubmatch(source, -1); all != nil {
		return stompLink(all, version)
	}
	if m := htmlSection.FindStringSubmatch(source); m != nil && htmlAnchors[m[1]] != "" {
		return "https://html.spec.whatwg.org/multipage/" + htmlAnchors[m[1]]
	}
	if m := rfcSection.FindStringSubmatch(source); m != nil {
		return "https://www.rfc-editor.org/rfc/rfc" + m[1] + "#section-" + m[2]
	}
	return ""
}

// stompLink takes the section that is cited for the version, or else the one for the newest version cited.
func stompLink(sections [][]string, version string) string {
	headings, newest := map[string]string{}, ""
	for _, m := range slices.Backward(sections) {
		for v := range strings.SplitSeq(m[1], "/") {
			headings[v], newest = strings.TrimSpace(m[2]), max(newest, v)
		}
	}
	if headings[version] == "" {
		version = newest
	}
	return "https://stomp.github.io/stomp-specification-" + version + ".html#" + stompAnchor(headings[version], version)
}

// stompAnchor follows the site's generator, which writes a heading's spaces as underscores. Most headings of 1.0 set their own id.
func stompAnchor(heading, version string) string {
	if version == "1.0" {
		switch heading {
		case "Introduction": // the text below the title
			return "Stomp_Protocol_Specification__Version_1_0"
		case "Augmented BNF":
			return "augmented-bnf"
		case "Receipt":
			return "header-receipt"
		case strings.ToUpper(heading):
			return "frame-" + heading
		}
	}
	return strings.ReplaceAll(heading, " ", "_")
}
