package place

import (
	"hash/fnv"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// Found is the state of the capabilities that a probe returns.
type Found struct {
	Behaviour traits.Behaviour
	Listed    *Listed // nil: destinations are generated
}

// Names makes up the names of one attempt.
type Names struct {
	*conformance.T
	*traits.Broker
	*Remains
	Listed *Listed // nil: destinations are generated
	Lease  *Lease  // nil unless the profile lists destinations
	// ForSync is the destination of the frames that only synchronise; empty: none has been chosen yet.
	ForSync string
}

type remainsKey struct{}

// NewNames returns those of an attempt.
func NewNames(t *conformance.T) *Names {
	found, probed := t.Capabilities().State.(Found)
	if !probed {
		found.Behaviour = traits.Unprobed()
	}
	return &Names{
		T: t, Broker: traits.Of(t, found.Behaviour), Remains: casecontext.Shared[Remains](t.Context(), remainsKey{}),
		Listed: found.Listed, Lease: LeaseOf(t.Context()),
	}
}

type shortIDsKey struct{}

// Queue returns the destination of a fresh queue.
func (s *Names) Queue() string {
	if s.Listed != nil {
		return s.borrow(traits.QueueKind)
	}
	return s.Section().QueueName(s.Unique(s.Known.NamePrefix()+"q") + s.variedSuffix())
}

// Topic returns the destination of a fresh topic, or of a queue where the target takes none.
func (s *Names) Topic() string {
	if s.Known.NoTopicNames {
		return s.Queue()
	}
	if s.Listed != nil {
		return s.borrow(traits.TopicKind)
	}
	return s.Section().TopicName(s.Unique(s.Known.NamePrefix()+"t") + s.variedSuffix())
}

// Name returns a fresh name for a destination that a case spells itself.
func (s *Names) Name() string { return s.Unique(s.Known.NamePrefix() + "q") }

// PlaceOfLength is Place with a name that is padded, so that the destination has at least that many bytes. A listed one stays as it is.
func (s *Names) PlaceOfLength(length int) string {
	place := s.Place()
	name := traits.GeneratedName.FindString(place)
	if !s.MakesUpNames() || name == "" {
		return place
	}
	return strings.Replace(place, name, name+strings.Repeat("z", max(0, length-len(place))), 1)
}

// variedSuffix is empty in a plain run. The letter keeps a digit from making the name that of another destination.
func (s *Names) variedSuffix() string {
	if suffix := variation.Choice(s.Context(), ByDestination); suffix != "" && traits.IsSuffix(suffix) {
		return "z" + suffix
	}
	return ""
}

// Sink returns a destination for frames whose delivery nobody looks at. Other cases may use it at the same time.
func (s *Names) Sink() string {
	if l := s.Listed; l != nil {
		return l.Sink.Name
	}
	return s.Topic()
}

// SyncSink is the Sink of the frames that only synchronise. A target may keep each destination for ever, and be slower for it.
func (s *Names) SyncSink() string {
	if s.ForSync == "" || s.Known.Probing { // the probe may change how names are spelt
		s.ForSync = s.Sink()
	}
	return s.ForSync
}

// Place returns a fresh destination for cases that subscribe before they send: a queue, or a topic where the target takes none.
func (s *Names) Place() string {
	if s.Known.NoQueueNames {
		return s.Topic()
	}
	return s.Queue()
}

// Unique returns a name that no other case, run or attempt uses. For a target that wants plain names, an x stands for each hyphen.
func (s *Names) Unique(prefix string) string {
	if s.Known.Plain {
		return strings.ReplaceAll(s.T.Unique(prefix), "-", "x")
	}
	return s.T.Unique(prefix)
}

// Fresh returns a short word that no other case or run uses, to be added to a name of the user's. It has only letters and digits, so
// that it changes no name's syntax.
func (s *Names) Fresh() string {
	h := fnv.New64a()
	_, _ = h.Write([]byte(s.T.Unique("")))
	return strings.TrimSuffix(traits.Prefix, "-") + strconv.FormatUint(h.Sum64()>>20, 36)
}

// ShortID returns a name for a transaction where each byte counts, as in a dialogue that is cut at each. No other connection of the run
// has it open, so that a target which shares these names between connections fails only the case about that.
func (s *Names) ShortID() string {
	const first, many = 36 * 36, 35 * 36 * 36 // three digits of base 36
	return strconv.FormatInt(first+casecontext.Shared[atomic.Int64](s.Context(), shortIDsKey{}).Add(1)%many, 36)
}

// ByDestination names the choice of a suffix for the destinations of a varied case.
const ByDestination = "destination"
