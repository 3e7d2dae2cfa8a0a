package wire

import (
	"hash/fnv"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Prefix begins the name of every destination that the suite makes up.
const Prefix = "assay-"

// generatedName matches the name of such a destination, usual or plain, and captures its kind: q or t.
var generatedName = regexp.MustCompile(`assay-([qt])-[\w-]+|assay([qt])x[[:alnum:]]+`)

// generatedKind returns "q" or "t" for a destination that the suite made up, and "" for any other.
func generatedKind(destination string) string {
	if m := generatedName.FindStringSubmatch(destination); m != nil {
		return m[1] + m[2]
	}
	return ""
}

// madeUp reports whether a destination is just as the suite has made it up, and no list or pattern that has such a one in it.
func (s *T) madeUp(destination string) bool {
	name := generatedName.FindString(destination)
	return name != "" && (destination == s.Section().QueueName(name) || destination == s.Section().TopicName(name))
}

// Unique returns a name that no other case, run or attempt uses. For a target that wants plain names, an x stands for each hyphen.
func (s *T) Unique(prefix string) string {
	if s.Known.plain {
		return strings.ReplaceAll(s.T.Unique(prefix), "-", "x")
	}
	return s.T.Unique(prefix)
}

// Fresh returns a short word that no other case or run uses, to be added to a name of the user's. It has only letters and digits, so
// that it changes no name's syntax.
func (s *T) Fresh() string {
	h := fnv.New64a()
	_, _ = h.Write([]byte(s.T.Unique("")))
	return strings.TrimSuffix(Prefix, "-") + strconv.FormatUint(h.Sum64()>>20, 36)
}

// ShortID returns a name for a transaction where each byte counts, as in a dialogue that is cut at each. No other connection of the run
// has it open, so that a target which shares these names between connections fails only the case about that.
func (s *T) ShortID() string {
	const first, many = 36 * 36, 35 * 36 * 36 // three digits of base 36
	return strconv.FormatInt(first+s.Known.shortIDs.Add(1)%many, 36)
}

// prefix is Prefix as this target gets it.
func (b *Behaviour) prefix() string {
	if b.plain {
		return strings.TrimSuffix(Prefix, "-")
	}
	return Prefix
}

// probeNames tries receipts and destinations. STOMP leaves the syntax of names to the server, so what does not work is tried again
// with plain names, which stay in use if more works with them.
func (s *T) probeNames() (queue, topic *trial) {
	b := s.Known
	try := func() (queue, topic *trial, failures int) {
		s.Recycle()
		s.probeReceipts(receiptCommands...)
		queue, topic = s.tryDestinations()
		for _, t := range []*trial{queue, topic} {
			if t.conns != nil && t.late == 0 {
				failures++
			}
		}
		return queue, topic, failures + len(b.refused)
	}
	queue, topic, failures := try()
	refusal := slices.ContainsFunc([]string{queue.refusal, topic.refusal, b.refused["SUBSCRIBE"], b.refused["BEGIN"]}, func(r string) bool { return r != "" })
	if !refusal && queue.late+topic.late > 0 || b.listed != nil && len(b.refused) == 0 {
		return queue, topic
	}
	unreceipted, refused := maps.Clone(b.unreceipted), maps.Clone(b.refused)
	b.plain = true
	if plainQueue, plainTopic, fewer := try(); fewer < failures {
		b.note("names", "letters and digits only: generated names with hyphens do not work")
		return plainQueue, plainTopic
	}
	b.plain, b.unreceipted, b.refused = false, unreceipted, refused
	return queue, topic
}
