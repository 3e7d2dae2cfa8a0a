package repro

import (
	"regexp"
	"slices"
	"strings"
)

// Received is what has arrived on one connection.
type Received struct {
	Protocol Protocol
	Data     string
	Closed   bool
}

// frameStart is the end of a frame with the start of the next. A script has no room to follow content-length, and a target's may be
// wrong.
var frameStart = regexp.MustCompile(`\x00[\r\n]*([A-Za-z]+\r?\n)`)

// Items cuts the data as the script does.
func (r Received) Items() (items []string) {
	if r.Protocol == SSE {
		return httpItems(r.Data)
	}
	from := 0
	for _, at := range frameStart.FindAllStringSubmatchIndex(r.Data, -1) {
		items, from = append(items, r.Data[from:at[0]+1]), at[2]
	}
	if from < len(r.Data) {
		items = append(items, r.Data[from:])
	}
	return items
}

// Find returns the items that m finds, whatever its count.
func (r Received) Find(m Match) []string {
	if len(m.Parts) == 0 {
		return nil
	}
	var parts []string
	for _, part := range m.Parts {
		parts = append(parts, part.Raw())
	}
	lacks := m.Lacks.Raw()
	return slices.DeleteFunc(r.Items(), func(item string) bool {
		missing := slices.ContainsFunc(parts, func(part string) bool { return !strings.Contains(item, part) })
		return missing || !strings.HasPrefix(item, parts[0]) || lacks != "" && strings.Contains(item, lacks)
	})
}

var notSuccess = regexp.MustCompile(`^HTTP/\S+ [^2]`)

// Refused reports whether a STOMP session has got an ERROR or has ended, or whether an HTTP status is not one of success.
func (r Received) Refused() bool {
	if r.Protocol == SSE {
		return notSuccess.MatchString(r.Data)
	}
	return r.Closed || r.Count(Matching("ERROR")) > 0
}

// Count returns how many items m finds.
func (r Received) Count(m Match) int { return len(r.Find(m)) }
