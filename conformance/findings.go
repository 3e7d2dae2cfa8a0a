package conformance

import (
	"encoding/json"
	"slices"
	"sync"
	"time"
)

// maxRepeated is the number of findings, or of notes, beyond which a case keeps only the first of each kind.
const maxRepeated = 40

// findings are what one attempt has found, and the verdict that follows from it. They are safe for concurrent use.
type findings struct {
	mu         sync.Mutex
	step       int
	verdict    Verdict
	reason     string
	blockedBy  string
	outOfTime  bool
	noOccasion bool // see [T.NoOccasion]
	applies    bool
	list       []Finding
	notes      []Note
	untested   []string // laws
	window     time.Duration
	steps      json.RawMessage
	onFailure  Symptom
}

// update calls change with the lock held.
func (f *findings) update(change func(*findings)) {
	f.mu.Lock()
	defer f.mu.Unlock()
	change(f)
}

func (f *findings) verdictSoFar() Verdict {
	f.mu.Lock()
	defer f.mu.Unlock()
	return f.verdict
}

func (f *findings) has(matches func(Finding) bool) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return slices.ContainsFunc(f.list, matches)
}

// add keeps a finding, unless there are many and one of its kind is among them. The lock is held.
func (f *findings) add(found Finding) {
	// A headline may quote what was seen, so that no two are alike.
	sameKind := func(other Finding) bool {
		return other.Law == found.Law && other.Verdict == found.Verdict && other.Check == found.Check && other.Key() == found.Key() &&
			(found.Check != "" || other.Reason == found.Reason)
	}
	if len(f.list) < maxRepeated || !slices.ContainsFunc(f.list, sameKind) {
		f.list = append(f.list, found)
	}
}

// worsen lowers the verdict, if v is worse than what it is. The lock is held.
func (f *findings) worsen(v Verdict, reason string) {
	if f.verdict.Worse(v) != f.verdict {
		f.verdict, f.reason = v, reason
	}
}

// result returns the findings as the result of an instance. Its laws are those that were tested, and those that were found broken.
func (f *findings) result(in Instance) CaseResult {
	f.mu.Lock()
	defer f.mu.Unlock()
	res := blank(in, f.verdict, f.reason)
	res.Findings, res.Notes, res.WindowMS, res.ReplaySteps = f.list, f.notes, f.window.Milliseconds(), f.steps
	if f.untested != nil {
		res.UntestedLaws = f.untested
		res.Laws = slices.DeleteFunc(slices.Clone(res.Laws), func(law string) bool { return slices.Contains(f.untested, law) })
	}
	for _, found := range f.list {
		if !slices.Contains(res.Laws, found.Law) {
			res.Laws = append(slices.Clip(res.Laws), found.Law)
		}
	}
	return res
}
