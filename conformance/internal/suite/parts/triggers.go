package parts

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"github.com/assay/assay/conformance/internal/gotest/defects"
)

// A Trigger is something about a sequence that a defect may need.
type Trigger = defects.Trigger[[]Step]

// ConcurrentCalls is the name of the one trigger that a race is known to need.
const ConcurrentCalls = "concurrent calls"

// optionalSteps are the triggers that are taken out by dropping steps.
var optionalSteps = []struct {
	name string
	ops  []string
}{
	{ConcurrentCalls, []string{stepTogether}},
	{"time to pass", []string{stepAdvance}},
	{"a reopen", []string{stepReopen}},
	{"a kill", []string{stepKill}},
	{"a release", []string{stepRelease}},
	{"a second topic", []string{stepTopic}},
	{"a subscriber that leaves", []string{stepClose, stepChurn, stepWakeClose}},
	{"a reader that waits", []string{stepWake, stepWakeClose}},
	{"a restart", []string{stepStale}},
	{"an id that was never given out", []string{stepFuture, stepForeign}},
	{"an old number", []string{stepBehind, stepLate}},
	{"a wrap-around", []string{stepNearWrap}},
}

// unusualKeys are the triggers in the scope or the id of a claim.
var unusualKeys = []struct {
	name string
	is   func(string) bool
}{
	{"a key of over 6 bytes", func(key string) bool { return len(key) > 6 }},
	{"an empty key", func(key string) bool { return key == "" }},
	{"a capital in a key", containing(unicode.IsUpper)},
	{"white space or a control character in a key", containing(func(r rune) bool { return r <= ' ' || r == unicode.MaxASCII })},
	{"punctuation in a key", containing(func(r rune) bool { return r < unicode.MaxASCII && (unicode.IsPunct(r) || unicode.IsSymbol(r)) })},
	{"a key that is not ASCII", containing(func(r rune) bool { return r > unicode.MaxASCII })},
}

func containing(is func(rune) bool) func(string) bool {
	return func(key string) bool { return strings.ContainsFunc(key, is) }
}

// Triggers returns those that a sequence has.
func (c Contract) Triggers(steps []Step) (triggers []Trigger) {
	offer := func(name string, without []Step, implies ...string) {
		if !slices.Equal(steps, without) {
			triggers = append(triggers, Trigger{Name: name, Implies: implies, Without: func() [][]Step { return [][]Step{without} }})
		}
	}
	var fewer []string
	offerEntries := func(name string, most int) {
		offer(name, atMost(steps, most, Step.entries), fewer...)
		fewer = []string{name}
	}
	limit := cmp.Or(c.Dedupe.Capacity, c.Dedupe.Window, c.Replay.Count, c.Queues.Cap, c.Sequencer.Window)
	// An entry that expires wrongly only beside another is a defect of its own. Any other defect needs a second entry as a matter of course.
	if slices.ContainsFunc(steps, func(s Step) bool { return s.Op == stepAdvance }) {
		offerEntries("a second entry", 1)
	}
	if limit > 0 {
		offerEntries("as many entries as its limit", limit-1)
	}
	// These lie between the counts at which code tends to break, so that all sequences with one such defect are above the same.
	for _, most := range []int{192, 3072, 49_152} {
		if most > 2*limit {
			offerEntries(fmt.Sprintf("over %d entries", most), most)
		}
	}
	for _, optional := range optionalSteps {
		offer(optional.name, slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return slices.Contains(optional.ops, s.Op) }))
	}
	offer("several subscribers", atMost(steps, 1, Step.subscribers))
	for _, data := range []string{emptyData, equalData} {
		offer(data+" data", mapped(steps, func(s Step) Step {
			if s.ID == data && s.Op != stepClaim && s.Op != stepRelease && s.Op != stepTopic {
				s.ID = ""
			}
			return s
		}))
	}
	if c.Role == DedupeTable && !c.Unscoped {
		offer("a second scope", mapped(steps, Step.inUsualScope))
	}
	if c.Role == DedupeTable && c.Keys == AnyKeys {
		for _, unusual := range unusualKeys {
			offer(unusual.name, c.withPlainKeys(steps, unusual.is))
		}
	}
	return triggers
}

// entries returns how many keys, events or messages a step adds.
func (s Step) entries() int {
	switch s.Op {
	case stepFill, stepAppend, stepPublish, stepStream, stepAscend, stepDescend:
		return s.N
	case stepClaim, stepJump:
		return 1
	}
	return 0
}

func (s Step) subscribers() int {
	if s.Op == stepSubscribe {
		return s.N
	}
	return 0
}

// atMost cuts and drops steps so that their counts add up to no more than most.
func atMost(steps []Step, most int, count func(Step) int) (cut []Step) {
	for _, s := range steps {
		n := count(s)
		if n > most && most == 0 {
			continue
		}
		if n > most {
			s.N, n = most, most
		}
		cut, most = append(cut, s), most-n
	}
	return cut
}

func (s Step) namesKey() bool { return s.Op == stepClaim || s.Op == stepRelease && s.N == 0 }

func (s Step) inUsualScope() Step {
	if s.namesKey() {
		s.Scope = "p"
	} else if (s.Op == stepFill || s.Op == stepFlood) && s.At == scopedKeys {
		s.At = consecutiveKeys
	}
	return s
}

// withPlainKeys gives each unusual scope and id a plain one of its own.
func (c Contract) withPlainKeys(steps []Step, unusual func(string) bool) []Step {
	var replaced []string
	plain := func(key string) string {
		if !unusual(key) {
			return key
		}
		if !slices.Contains(replaced, key) {
			replaced = append(replaced, key)
		}
		return fmt.Sprint("u", slices.Index(replaced, key))
	}
	return mapped(steps, func(s Step) Step {
		if s.namesKey() {
			s.ID = plain(s.ID)
		}
		if s.namesKey() && !c.Unscoped {
			s.Scope = plain(s.Scope)
		}
		return s
	})
}
