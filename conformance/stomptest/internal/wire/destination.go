package wire

import (
	"cmp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/variation"
	"github.com/assay/assay/conformance/stomptest/internal/grammar"
)

// Queue returns the destination of a fresh queue.
func (s *T) Queue() string {
	if s.Known.listed != nil {
		return s.borrow(queueKind)
	}
	return s.Section().QueueName(s.Unique(s.Known.prefix()+"q") + s.variedSuffix())
}

// Topic returns the destination of a fresh topic, or of a queue where the target takes none.
func (s *T) Topic() string {
	if s.Known.noTopicNames {
		return s.Queue()
	}
	if s.Known.listed != nil {
		return s.borrow(topicKind)
	}
	return s.Section().TopicName(s.Unique(s.Known.prefix()+"t") + s.variedSuffix())
}

// Name returns a fresh name for a destination that a case spells itself.
func (s *T) Name() string { return s.Unique(s.Known.prefix() + "q") }

// PlaceOfLength is Place with a name that is padded, so that the destination has at least that many bytes. A listed one stays as it is.
func (s *T) PlaceOfLength(length int) string {
	place := s.Place()
	name := generatedName.FindString(place)
	if !s.MakesUpNames() || name == "" {
		return place
	}
	return strings.Replace(place, name, name+strings.Repeat("z", max(0, length-len(place))), 1)
}

// variedSuffix is empty in a plain run. The letter keeps a digit from making the name that of another destination.
func (s *T) variedSuffix() string {
	if suffix := variation.Choice(s.Context(), byDestination); suffix != "" && grammar.IsSuffix(suffix) {
		return "z" + suffix
	}
	return ""
}

// isQueue reports whether a destination of the case is a queue.
func (s *T) isQueue(destination string) bool {
	if listed := s.Section().Destinations; listed != nil {
		return !slices.Contains(listed.Topics, destination)
	}
	return generatedKind(destination) != "t"
}

// Sink returns a destination for frames whose delivery nobody looks at. Other cases may use it at the same time.
func (s *T) Sink() string {
	if l := s.Known.listed; l != nil {
		return l.sink.name
	}
	return s.Topic()
}

// syncSink is the Sink of the frames that only synchronise. A target may keep each destination for ever, and be slower for it.
func (s *T) syncSink() string {
	if s.sink == "" || s.Known.probing { // the probe may change how names are spelt
		s.sink = s.Sink()
	}
	return s.sink
}

// SharingNames returns a function that makes a T for each of many trials, which run one after another. They all synchronise through the
// same destinations, where each would otherwise make its own, which a broker keeps.
func (s *T) SharingNames() func(*conformance.T) *T {
	sink, forMarkers := s.syncSink(), ""
	if !s.Receipts("SEND") {
		forMarkers = s.Topic()
	}
	return func(t *conformance.T) *T {
		trial := NewT(t)
		trial.sink, trial.forMarkers = sink, forMarkers
		return trial
	}
}

// MakesUpNames reports whether a case may make up a destination, as by adding to the name of one.
func (s *T) MakesUpNames() bool { return s.Known.listed == nil }

// Suffixed returns place with what can be added to it of a suffix.
func (s *T) Suffixed(place, suffix string) string {
	switch {
	case !s.MakesUpNames():
		return place
	case s.Known.plain:
		return place + strings.ReplaceAll(suffix, "_", "")
	default:
		return place + suffix
	}
}

// Place returns a fresh destination for cases that subscribe before they send: a queue, or a topic where the target takes none.
func (s *T) Place() string {
	if s.Known.noQueueNames {
		return s.Topic()
	}
	return s.Queue()
}

// Encode writes f by the rules of the case's version, with the profile's headers.
func (s *T) Encode(f *Frame) []byte { return s.WithProfile(f).Encode(s.Version()) }

// Encode writes f by the rules of the session, with the profile's headers.
func (p *Conn) Encode(f *Frame) []byte { return p.T.WithProfile(f).Encode(p.Version) }

// WithProfile returns f with the profile's headers for its command.
func (s *T) WithProfile(f *Frame) *Frame {
	if f.Command == "CONNECT" { // ConnectFrame has added them
		return f
	}
	with := *f
	with.Headers = slices.Concat(f.Headers, s.Section().Headers.of(f.Command), s.formHeaders(f), s.declaration(f))
	return &with
}

// Lines returns the destination's line and the profile's headers, for a frame that a case writes by hand.
func (s *T) Lines(command, destination string) string {
	f := s.WithProfile(NewFrame(command, "destination", destination))
	if command == "SUBSCRIBE" && s.formHeaders(NewFrame(command)) != nil {
		f.Without("ack") // the case may write its own
	}
	frame := string(f.Encode(cmp.Or(s.Version(), s.Best())))
	return frame[len(command)+1 : len(frame)-2]
}
