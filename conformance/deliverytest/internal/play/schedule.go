// Package play plays one schedule of messages and faults on a library, and records what happened. It knows no case.
package play

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/deliverytest/internal/proxy"
)

// The links, by the side that dials.
const (
	Sender   = "sender"
	Receiver = "receiver"
)

// A Schedule is the messages and faults of one run. Zero values are the simplest, so that it can be shrunk as JSON.
type Schedule struct {
	Steps []Step `json:"steps"`
}

// A Step sends a burst. Its fault counts bytes from the start of that burst.
type Step struct {
	Burst Messages `json:"burst,omitempty"`
	Link  string   `json:"link,omitempty"` // that Fault breaks
	Fault *Fault   `json:"fault,omitempty"`
}

// Messages has an element for each message: the bytes by which its text is padded.
type Messages []int

// A Fault breaks a link, and says what happens until it is restored.
type Fault struct {
	Kind proxy.Kind `json:"kind,omitempty"`
	Back bool       `json:"back,omitempty"` // At counts the bytes that flow against the messages
	At   int        `json:"at,omitempty"`
	// During are sent in the outage: the first at once, the others when the library has had a moment to notice.
	During   Messages `json:"during,omitempty"`
	OutageMS int      `json:"outage_ms,omitempty"` // new connections are refused for so long
	Hold     string   `json:"hold,omitempty"`      // "request" or "reply": that part of the reconnect's handshake waits for During
	Then     *Fault   `json:"then,omitempty"`      // breaks the link again; its At counts from the reconnect
}

// Bounds of a schedule, which may come from a file.
const (
	maxMessages = 200
	maxPadding  = 64 << 10
	maxFaults   = 20
	maxOutageMS = 20 * 60_000
)

// Validate reports why s cannot be played on these links.
func (s Schedule) Validate(links []string) error {
	var all Messages
	faults := 0
	for _, step := range s.Steps {
		all = append(all, step.Burst...)
		if step.Fault != nil && !slices.Contains(links, step.Link) {
			return fmt.Errorf("it breaks the link %q, and this set-up has only: %s", step.Link, strings.Join(links, ", "))
		}
		for f := step.Fault; f != nil; f = f.Then {
			all, faults = append(all, f.During...), faults+1
			if f.At < 0 || f.OutageMS < 0 || f.OutageMS > maxOutageMS || verbs[f.Kind] == "" || !slices.Contains([]string{"", "request", "reply"}, f.Hold) {
				return fmt.Errorf("fault %d is not one that Assay knows", faults)
			}
		}
	}
	if len(all)+faults == 0 || len(all) > maxMessages || faults > maxFaults || slices.ContainsFunc(all, func(n int) bool { return n < 0 || n > maxPadding }) {
		return fmt.Errorf("a schedule has up to %d faults and %d messages of up to %d bytes, and is not empty", maxFaults, maxMessages, maxPadding)
	}
	return nil
}

// clone copies the faults, whose offsets a run corrects.
func (s Schedule) clone() Schedule {
	s.Steps = slices.Clone(s.Steps)
	for i := range s.Steps {
		for f := &s.Steps[i].Fault; *f != nil; f = &(*f).Then {
			*f = new(**f)
		}
	}
	return s
}

// Links returns those that s breaks, sorted.
func (s Schedule) Links() (links []string) {
	for _, step := range s.Steps {
		if step.Fault != nil {
			links = append(links, step.Link)
		}
	}
	slices.Sort(links)
	return slices.Compact(links)
}

var verbs = map[proxy.Kind]string{
	proxy.Cut: "cut %s", proxy.Swallow: "drop bytes on %s", proxy.Reset: "reset %s",
	proxy.StaleServer: "leave %s half-open at the server", proxy.StaleClient: "leave %s half-open at the client",
}

// String describes s for a report.
func (s Schedule) String() string {
	var parts []string
	for _, step := range s.Steps {
		if len(step.Burst) > 0 {
			parts = append(parts, fmt.Sprint("send ", len(step.Burst)))
		}
		link := "the " + step.Link + "'s link"
		for f := step.Fault; f != nil; f, link = f.Then, "the reconnect" {
			text := fmt.Sprintf(verbs[f.Kind]+" after byte %d %s", link, f.At, Way(f.Back))
			if f.Kind == proxy.Swallow {
				text += ", then cut it"
			}
			if f.OutageMS > 0 {
				text += fmt.Sprintf(", refuse connections for %v", time.Duration(f.OutageMS)*time.Millisecond)
			}
			if f.Hold != "" {
				text += ", hold the " + f.Hold + " of the reconnect's handshake"
			}
			if len(f.During) > 0 {
				text += fmt.Sprintf(", send %d meanwhile", len(f.During))
			}
			parts = append(parts, text)
		}
	}
	if s.Links() != nil {
		parts = append(parts, "send more")
	}
	return strings.Join(parts, "; ")
}

// Way names a direction.
func Way(back bool) string {
	if back {
		return "towards the sender"
	}
	return "towards the receiver"
}

// direction returns the direction on a link in which messages flow, or with back the other one.
func direction(link string, back bool) proxy.Direction {
	if (link == Sender) != back {
		return proxy.Up
	}
	return proxy.Down
}
