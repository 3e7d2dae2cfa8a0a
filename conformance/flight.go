package conformance

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"
)

// flights knows which cases may have brought a target down: those that ran since it last proved to be alive, or within the
// settling time before that. A case that passes proves it for the time at which it began.
type flights struct {
	mu       sync.Mutex
	settling time.Duration
	recent   []*flight
	lastEnd  time.Time
}

type flight struct {
	id           string    // empty: no case, only a proof
	began, ended time.Time // ended is zero while it runs
}

// begin notes that a case begins and returns what end wants.
func (f *flights) begin(id string) *flight {
	f.mu.Lock()
	defer f.mu.Unlock()
	one := &flight{id: id, began: time.Now()}
	f.recent = append(f.recent, one)
	return one
}

// end notes that a case has ended with that result.
func (f *flights) end(one *flight, res CaseResult) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if one.ended = time.Now(); one.id != "" {
		f.lastEnd = one.ended
	}
	harmless := one.id == "" || neverConnected(res)
	f.recent = slices.DeleteFunc(f.recent, func(x *flight) bool {
		return x == one && harmless || res.Verdict == Pass && !x.ended.IsZero() && !x.ended.Add(f.settling).After(one.began)
	})
}

// endAside is end for the probe and the cleanup, which pass whatever they meet, and may send nothing.
func (f *flights) endAside(one *flight, res CaseResult) {
	if len(res.Transcript) == 0 {
		f.mu.Lock()
		one.id = ""
		f.mu.Unlock()
	}
	res.Verdict = Info
	f.end(one, res)
}

// neverConnected reports whether the target was gone before the case began.
func neverConnected(res CaseResult) bool {
	return len(res.Transcript) > 0 && res.Transcript[0].Dir == "-" && strings.HasPrefix(res.Transcript[0].Text, notConnected)
}

// restarted clears the suspects: a new process knows nothing of them.
func (f *flights) restarted() {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.recent = nil
}

// settled returns when the settling time after the latest case is over.
func (f *flights) settled() time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.lastEnd.Add(f.settling)
}

// suspects returns the ids of the cases that may have done it, the latest first.
func (f *flights) suspects() []string {
	f.mu.Lock()
	defer f.mu.Unlock()
	var ids []string
	for _, x := range slices.Backward(f.recent) {
		if x.id != "" && !slices.Contains(ids, x.id) {
			ids = append(ids, x.id)
		}
	}
	return ids
}

// maxNamed is how many suspects a reason names.
const maxNamed = 12

// nameSuspects lists cases for a reason, each once whatever its versions.
func nameSuspects(ids []string) string {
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
