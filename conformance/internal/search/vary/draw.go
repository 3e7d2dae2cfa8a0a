package vary

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"math/rand/v2"
	"path"
	"slices"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

// memory is what a run has learnt of its varied cases.
type memory struct {
	mu       sync.Mutex
	plays    map[string]int  // by the id of an instance
	retired  map[string]bool // instances that the target cannot play, or that deviate as they are written
	slow     map[string]bool // instances that take seconds
	held     map[tried]bool
	triggers triage.Known[input, choice]
	waiting  []input // failures that an earlier round has not pursued
}

// tried is one of the [Dimension.Values] in an instance.
type tried struct{ id, value string }

// candidates returns the instances that can be varied, by the group of their case.
func (s *search) candidates() (groups [][]conformance.Instance) {
	index := map[string]int{}
	for i := range s.All {
		c := &s.All[i]
		if c.Explores || c.Last || c.Lasts > 0 || c.Alone && !c.Idles || c.Needs.Reference || s.sample && (c.Long || c.Alone) {
			continue
		}
		versions := []string{""}
		if c.Versions != nil {
			versions = slices.Compact(slices.Sorted(slices.Values(slices.Concat(c.Versions, s.Versions))))
		}
		at, known := index[path.Dir(c.ID)]
		if !known {
			at, index[path.Dir(c.ID)], groups = len(groups), len(groups), append(groups, nil)
		}
		for _, v := range versions {
			in := conformance.Instance{Case: c, Version: v}
			if unlisted(in) && s.Portable != nil && !s.Portable(in) {
				continue
			}
			spoken := s.t.Capabilities().Versions
			if v == "" || spoken == nil || slices.Contains(spoken, v) && (!s.HighestVersion || v == slices.Max(spoken)) {
				groups[at] = append(groups[at], in)
			}
		}
	}
	return slices.DeleteFunc(groups, func(g []conformance.Instance) bool { return len(g) == 0 })
}

// draw returns the next input. early says that the round has just begun, and so has time for a case that takes seconds.
func (s *search) draw(r *rand.Rand, early bool) (input, bool) {
	if in, waits := s.postponed(); waits {
		return in, true
	}
	instance, ok := s.pick(r, early)
	if !ok {
		return input{}, false
	}
	in := input{Case: instance.Case.ID, Version: instance.Version, Choices: map[string]Text{}}
	// Some inputs make nearly every choice, and some few: one choice may hide what another would show.
	share := 0.25 + 0.75*r.Float64()
	for _, d := range s.Dimensions {
		switch drawn := r.Float64() < share; {
		case d.Fits != nil && !d.Fits(instance):
		case d.Values != nil:
			if value := s.nextValue(d, instance, drawn, r); value != "" {
				in.Choices[d.Name] = Text(value)
			}
		case drawn:
			if value := d.Draw(s.t, instance.Version, r); value != "" {
				in.Choices[d.Name] = Text(s.orWord(d, instance.Version, value))
			}
		}
	}
	// Now and then what is known to fail stays in, since another value may show another fault.
	if !s.sample && s.triggers.All() != nil && r.IntN(8) > 0 {
		in = s.triggers.Avoid(in, "", r)
	}
	return in, true
}

// nextValue returns the first value with which an instance has not held yet. If there is none, it returns any if the dimension is drawn.
func (s *search) nextValue(d Dimension, in conformance.Instance, drawn bool, r *rand.Rand) string {
	values := d.Values(s.t, in.Version)
	s.mu.Lock()
	defer s.mu.Unlock()
	// A value that fails, or that the case never comes to use, must not keep the others from their turn.
	if at := slices.IndexFunc(values, func(value string) bool { return !s.held[tried{in.ID(), value}] }); at >= 0 && s.plays[in.ID()] <= 2*len(values) {
		return values[at]
	}
	if !drawn || values == nil {
		return ""
	}
	return values[r.IntN(len(values))]
}

// orWord replaces one drawn value in four with a word. The sample and the saved inputs of go test -fuzz have to stay what they are.
func (s *search) orWord(d Dimension, version, value string) string {
	if d.Word == nil || s.sample || s.t.Input() != nil {
		return value
	}
	r := rand.New(rand.NewPCG(uint64(crc32.ChecksumIEEE([]byte(value))), 0))
	if r.IntN(4) > 0 {
		return value
	}
	return cmp.Or(d.Word(s.t, version, r), value)
}

func (s *search) postponed() (in input, ok bool) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(s.waiting) == 0 || s.sample {
		return in, false
	}
	in, s.waiting = s.waiting[0], s.waiting[1:]
	return in, true
}

// pick prefers the instances that were played least. Each group gets the same share, so that a small one is not left to chance. The
// sample does not depend on what has happened.
func (s *search) pick(r *rand.Rand, early bool) (best conformance.Instance, ok bool) {
	if s.groups == nil {
		s.groups = s.candidates()
	}
	if len(s.groups) == 0 {
		return best, false
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	if s.plays == nil {
		s.plays, s.retired, s.slow = map[string]int{}, map[string]bool{}, map[string]bool{}
		s.held = map[tried]bool{}
	}
	const tries = 8
	for try := 0; try < 50*tries && !ok; try++ {
		group := s.groups[r.IntN(len(s.groups))]
		for range tries {
			in := group[r.IntN(len(group))]
			id := in.ID()
			if s.sample && !unlisted(in) {
				return in, true
			}
			// Only the beginning of a round has time for the slow ones, and it is theirs if there are any.
			slow := (in.Case.Long || in.Case.Alone || s.slow[id]) && !s.shared.Until.IsZero()
			if s.sample || s.retired[id] || slow != early && (slow || try < tries && !s.shared.Until.IsZero()) {
				continue
			}
			if !ok || s.weight(in) < s.weight(best) {
				best, ok = in, true
			}
		}
	}
	if ok {
		s.plays[best.ID()]++
	}
	return best, ok
}

// weight grows with each play of an instance, and faster in a version where few of its checks count.
func (s *search) weight(in conformance.Instance) int {
	if unlisted(in) {
		return 2*s.plays[in.ID()] + 1
	}
	return s.plays[in.ID()]
}

// count adds an outcome to the coverage: which choices the case has used, and how it has ended.
func (s *search) count(o outcome) {
	points := []string{fmt.Sprint(o.ID, o.Verdict)}
	for name := range o.Choices {
		points = append(points, fmt.Sprint(o.ID, o.Verdict, name))
	}
	if o.Verdict.Decided() {
		s.shared.Coverage.Played(points...)
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	for _, d := range s.Dimensions {
		if d.Values != nil && o.Verdict.Decided() && len(o.found) == 0 {
			s.held[tried{o.ID, string(o.Choices[d.Name])}] = true
		}
	}
	s.slow[o.ID] = !s.Wait && o.Millis > float64(s.t.Timing().Reply.Milliseconds())/2
	s.retired[o.ID] = s.retired[o.ID] || o.Verdict == conformance.Unsupported && o.Attempts == 0
}
