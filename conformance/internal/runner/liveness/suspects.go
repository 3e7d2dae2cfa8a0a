package liveness

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// Suspects tracks the cases that may have crashed a target: those that ran since it was last known to be alive, or within the
// settling time before that. A case that passes proves the target alive at the time when that case began.
type Suspects struct {
	// Settling is how long after its last frame a target may still die of it. It is set before cases run.
	Settling time.Duration

	mu      sync.Mutex
	recent  []*attempt
	lastEnd time.Time
	alive   time.Time
}

type attempt struct {
	id           string    // empty: a health check, which is no suspect
	began, ended time.Time // ended is zero while it runs
}

// An Outcome is what the end of a case says about the target.
type Outcome int

// Outcomes of a case.
const (
	Unknown      Outcome = iota
	Passed               // the target was alive when the case began
	NotConnected         // the target was gone before the case began
	SentNothing
)

// Begin notes that a case begins. The caller calls end when it is over.
func (s *Suspects) Begin(id string) (end func(Outcome)) {
	s.mu.Lock()
	defer s.mu.Unlock()
	one := &attempt{id: id, began: time.Now()}
	s.recent = append(s.recent, one)
	return func(o Outcome) {
		s.mu.Lock()
		defer s.mu.Unlock()
		one.ended = time.Now()
		if id != "" && o != SentNothing {
			s.lastEnd = one.ended
		}
		if o == Passed && one.began.After(s.alive) {
			s.alive = one.began
		}
		harmless := id == "" || o == NotConnected || o == SentNothing
		s.recent = slices.DeleteFunc(s.recent, func(x *attempt) bool {
			return x == one && harmless || o == Passed && !x.ended.IsZero() && !x.ended.Add(s.Settling).After(one.began)
		})
	}
}

// clear follows a restart: no case that has ended can crash the new process. One that still runs can, such as the
// explanation that asked for the restart.
func (s *Suspects) clear() {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.recent = slices.DeleteFunc(s.recent, func(x *attempt) bool { return !x.ended.IsZero() })
}

// LastAlive returns the latest time at which the target is known to have been alive.
func (s *Suspects) LastAlive() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.alive
}

// Settled returns when the settling time after the latest case is over.
func (s *Suspects) Settled() time.Time {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.lastEnd.Add(s.Settling)
}

// IDs returns the suspects, latest first.
func (s *Suspects) IDs() []string {
	s.mu.Lock()
	defer s.mu.Unlock()
	var ids []string
	for _, x := range slices.Backward(s.recent) {
		if x.id != "" && !slices.Contains(ids, x.id) {
			ids = append(ids, x.id)
		}
	}
	return ids
}

// maxNamed is how many suspects a reason names.
const maxNamed = 12

// List names cases for a reason, each once whatever its versions.
func List(ids []string) string {
	var names []string
	for _, id := range ids {
		if name, _, _ := strings.Cut(id, "@"); !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	if len(names) <= maxNamed {
		return strings.Join(names, ", ")
	}
	return fmt.Sprintf("%s and %d more", strings.Join(names[:maxNamed], ", "), len(names)-maxNamed)
}

// UnknownTrigger is the doubt about a death that no case has brought about again.
func UnknownTrigger(suspects []string) string {
	if len(suspects) == 0 {
		return "Its trigger is not known"
	}
	return "Its trigger is not known; suspects, latest first: " + List(suspects)
}
