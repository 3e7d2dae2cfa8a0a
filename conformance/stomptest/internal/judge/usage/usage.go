// Package usage says what the frames of a client rely on, without their values. A watch applies it to an application, and a
// compatibility run to its own probes, so that the two meet in the same words.
package usage

import (
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A use is a command, a header of it, or a kind of value of that. Any of the three may be empty.
type use struct{ command, header, kind string }

func (u use) String() string {
	text := strings.TrimSpace(u.command + " " + u.header)
	if u.kind != "" {
		text += ":" + u.kind
	}
	return text
}

// Of returns what a frame relies on.
func Of(f *codec.Frame) (uses []string) {
	each(f, func(u use) { uses = append(uses, u.String()) })
	return uses
}

// IsPrefix reports whether an entry says only how a destination begins.
func IsPrefix(entry string) bool { return strings.HasPrefix(entry, "destination:") }

// inert are the values with which a header asks for nothing.
var inert = map[string]string{
	"ack": "auto", "persistent": "false", "durable": "false", "exclusive": "false", "browser": "false", "no-local": "false",
	"activemq.exclusive": "false", "activemq.noLocal": "false", "activemq.retroactive": "false", "auto-delete": "true", "requeue": "true",
	"expires": "0", "AMQ_SCHEDULED_DELAY": "0", "prefetch-count": "0", "consumer-window-size": "-1", "selector": "", "priority": "4",
}

// IsInert reports whether a header asks for nothing with that value, as expires does with 0.
func IsInert(header, value string) bool {
	off, known := inert[header]
	return known && value == off
}

// keywords are the values that are kept, since they choose a feature and are no data.
var keywords = map[string][]string{
	"ack": {"client", "client-individual"}, "activemq.prefetchSize": {"1"}, "prefetch-count": {"1"}, "consumer-window-size": {"0"},
	"destination-type": {"ANYCAST", "MULTICAST"}, "subscription-type": {"ANYCAST", "MULTICAST"},
}

func each(f *codec.Frame, yield func(use)) {
	command := f.Command
	if command == "STOMP" {
		command = "CONNECT"
	}
	if command == "NACK" {
		yield(use{command: command})
	}
	if command == "SEND" && isBinary(f.Body) {
		yield(use{command, "body", "binary"})
	}
	for _, h := range f.Headers {
		if IsInert(h.Name, h.Value) {
			continue
		}
		u := use{command: command, header: h.Name}
		switch h.Name {
		case "content-length", "content-type", "host", "login", "passcode", "id", "message-id", "subscription", "accept-version":
			continue
		case "destination":
			destination(command, h.Value, yield)
			continue
		case "transaction":
			if command != "SEND" && command != "ACK" && command != "NACK" {
				continue
			}
		case "heart-beat":
			if _, wanted, _ := strings.Cut(h.Value, ","); strings.Trim(wanted, "0 ") == "" {
				continue
			}
		case "receipt":
			if command == "SEND" && f.Get("transaction") != "" {
				u.kind = "in a transaction"
			}
		case "reply-to":
			if prefix := prefixOf(h.Value); strings.HasPrefix(prefix, "/temp-") {
				u.kind = prefix
			}
		case "selector":
			u.kind = selectorKind(h.Value)
		default:
			if i := slices.Index(keywords[h.Name], h.Value); i >= 0 {
				u.kind = keywords[h.Name][i]
			}
			if command == "SEND" {
				headerText(h, yield)
			}
		}
		yield(u)
	}
}

// The prefixes that a broker gives a meaning. Any other may be the application's own.
var prefixes = []string{"/queue/", "/topic/", "/exchange/", "/amq/queue/", "/temp-queue/", "/temp-topic/"}

// replyPrefixes begin the names that a broker makes up for a temporary queue, which a client only repeats.
var replyPrefixes = []string{"/remote-temp-queue/", "/remote-temp-topic/", "/reply-queue/"}

func prefixOf(destination string) string {
	begins := func(prefix string) bool { return strings.HasPrefix(destination, prefix) }
	switch i := slices.IndexFunc(prefixes, begins); {
	case i >= 0:
		return prefixes[i]
	case slices.ContainsFunc(replyPrefixes, begins):
		return ""
	case begins("/"):
		return "/OTHER/"
	}
	return "NAME"
}

func destination(command, name string, yield func(use)) {
	prefix := prefixOf(name)
	switch {
	case strings.HasPrefix(prefix, "/temp-"):
		yield(use{command, "destination", prefix})
	case prefix != "":
		yield(use{"", "destination", prefix})
	}
	if strings.Contains(name, ",") {
		yield(use{command, "destination", "a list"})
	}
	if strings.Contains(name, "?") {
		yield(use{command, "destination", "options"})
	}
	if command != "SUBSCRIBE" {
		return
	}
	for _, mark := range []string{"::", ".VirtualTopic."} {
		if strings.Contains(name, mark) {
			yield(use{command, "destination", mark})
		}
	}
	for part := range strings.FieldsFuncSeq(name, func(r rune) bool { return r == '.' || r == '/' }) {
		switch {
		case !slices.Contains([]string{"*", "**", ">", "#"}, part):
		case prefix == "/queue/":
			yield(use{command, "destination", prefix + part})
		default:
			yield(use{command, "destination", part})
		}
	}
}

var (
	quotedInSelector = regexp.MustCompile(`'[^']*'|"[^"]*"`)
	// A broker's own properties are numbers everywhere, while a header is a text that it may or may not convert.
	ownProperty = regexp.MustCompile(`(?i)\b(JMS|AMQ)\w+\s*([<>=!]+\s*\d+|(NOT\s+)?BETWEEN\s+\d+\s+AND\s+\d+)`)
	number      = regexp.MustCompile(`(^|[^\w.-]|[^\w.]-)\.?\d`)
	truthValue  = regexp.MustCompile(`(?i)\b(true|false)\b`)
)

func selectorKind(selector string) string {
	const converted = "convert_string_expressions"
	bare := ownProperty.ReplaceAllString(quotedInSelector.ReplaceAllString(selector, "''"), "")
	switch {
	case strings.HasPrefix(selector, converted+":"):
		return converted
	case number.MatchString(bare):
		return "number"
	case truthValue.MatchString(bare):
		return "boolean"
	}
	return "text"
}
