package traits

import (
	"bytes"
	"regexp"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// IsQueue reports whether a destination of the case is a queue.
func (b *Broker) IsQueue(destination string) bool {
	if listed := b.Section().Destinations; listed != nil {
		return !slices.Contains(listed.Topics, destination)
	}
	return GeneratedKind(destination) != "t"
}

// MakesUpNames reports whether a case may make up a destination, as by adding to the name of one.
func (b *Broker) MakesUpNames() bool { return b.Known.Listed == nil }

// Suffixed returns place with what can be added to it of a suffix.
func (b *Broker) Suffixed(place, suffix string) string {
	switch {
	case !b.MakesUpNames():
		return place
	case b.Known.Plain:
		return place + strings.ReplaceAll(suffix, "_", "")
	default:
		return place + suffix
	}
}

// Prefix begins the name of every destination that the suite makes up.
const Prefix = "assay-"

// GeneratedName matches the name of such a destination, usual or plain, and captures its kind: q or t.
var GeneratedName = regexp.MustCompile(`assay-([qt])-[\w-]+|assay([qt])x[[:alnum:]]+`)

// GeneratedKind returns "q" or "t" for a destination that the suite made up, and "" for any other.
func GeneratedKind(destination string) string {
	if m := GeneratedName.FindStringSubmatch(destination); m != nil {
		return m[1] + m[2]
	}
	return ""
}

// MadeUp reports whether a destination is just as the suite has made it up, and no list or pattern that has such a one in it.
func (b *Broker) MadeUp(destination string) bool {
	name := GeneratedName.FindString(destination)
	return name != "" && (destination == b.Section().QueueName(name) || destination == b.Section().TopicName(name))
}

// NamePrefix is Prefix as this target gets it.
func (b *Behaviour) NamePrefix() string {
	if b.Plain {
		return strings.TrimSuffix(Prefix, "-")
	}
	return Prefix
}

// A PlaceKind of destination.
type PlaceKind int

const (
	QueueKind PlaceKind = iota
	TopicKind
)

func (k PlaceKind) String() string { return [...]string{"queues", "topics"}[k] }

// IsOwn reports whether a MESSAGE is one that the suite has sent only to keep the order.
func IsOwn(f *codec.Frame) bool {
	return GeneratedKind(f.Get("destination")) != "" && Synchronises(&codec.Frame{Command: "SEND", Body: f.Body})
}

// Synchronises reports whether f is the SEND that Behind adds.
func Synchronises(f *codec.Frame) bool {
	return f.Command == "SEND" && (string(f.Body) == "sync" || bytes.HasPrefix(f.Body, []byte("sync-")) || bytes.HasPrefix(f.Body, []byte("syncx")))
}

// IsSuffix reports whether a text can end a made-up destination without making it that of somebody else.
func IsSuffix(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool {
		return r >= utf8.RuneSelf || r != '_' && !unicode.IsLetter(r) && !unicode.IsDigit(r)
	})
}
