package report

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

// specLink returns the address of the first public section that a law's source names; empty if there is none.
func specLink(source, version string) string {
	if m := stompSection.FindStringSubmatch(source); m != nil {
		if versions := strings.Split(m[1], "/"); !slices.Contains(versions, version) {
			version = versions[len(versions)-1]
		}
		return "https://stomp.github.io/stomp-specification-" + version + ".html#" + strings.Join(strings.Fields(m[2]), "_")
	}
	if m := htmlSection.FindStringSubmatch(source); m != nil {
		anchor := strings.ToLower(strings.Join(strings.Fields(m[1]), "-"))
		if anchor == "interpreting-an-event-stream" {
			anchor = "event-stream-interpretation"
		}
		return "https://html.spec.whatwg.org/multipage/server-sent-events.html#" + anchor
	}
	if m := rfcSection.FindStringSubmatch(source); m != nil {
		return "https://www.rfc-editor.org/rfc/rfc" + m[1] + "#section-" + m[2]
	}
	return ""
}
