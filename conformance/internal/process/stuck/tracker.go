// Package stuck finds the goroutines that a closed client has left behind. It counts only those of which Go's collector has proved that
// they can never run again, so that no verdict rests on how long Assay has waited. Users' adapters link it, so it imports only the
// standard library.
package stuck

import (
	"context"
	"fmt"
	"regexp"
	"runtime/pprof"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

// A Stack is a place at which goroutines wait for ever. It is part of the contracts of testees and adapters.
type Stack struct {
	Count int `json:"count"`
	// Calls has the innermost first, each as the function, a space and its position.
	Calls []string `json:"calls"`
}

// A Tracker tells the goroutines of one testee or adapter from the others of its process.
type Tracker struct{ id string }

// label has only letters, which a goroutine's header shows without quotes.
const label = "assayclient"

var trackers atomic.Int64

// NewTracker returns one that has no goroutines yet.
func NewTracker() Tracker { return Tracker{strconv.FormatInt(trackers.Add(1), 10)} }

// Do calls f. The goroutines that f starts are the tracker's, and so are those that they start.
func (t Tracker) Do(ctx context.Context, f func(context.Context)) {
	pprof.Do(ctx, pprof.Labels(label, t.id), f)
}

// Stacks returns where the tracker's goroutines are stuck. It runs a collection, and is never nil without an error.
func (t Tracker) Stacks() ([]Stack, error) {
	if err := t.awaitRest(); err != nil {
		return nil, err
	}
	var profile strings.Builder
	if err := pprof.Lookup("goroutineleak").WriteTo(&profile, 1); err != nil {
		return nil, fmt.Errorf("the profile of leaked goroutines: %w", err)
	}
	_, records, _ := strings.Cut(profile.String(), "\n")
	stacks := []Stack{}
	for record := range strings.SplitSeq(records, "\n\n") {
		if strings.Contains(record, fmt.Sprintf("%q:%q", label, t.id)) {
			stacks = append(stacks, readStack(record))
		}
	}
	return stacks, nil
}

// awaitRest waits until none of the tracker's goroutines has work to do, since one counts as stuck only once it has begun to wait. It
// gives up on a goroutine that keeps computing.
func (t Tracker) awaitRest() error {
	const longest, pause = time.Second, 5 * time.Millisecond
	busy := regexp.MustCompile(`(?m)^goroutine \d+ \[(runnable|running|preempted|GC assist).*[{ ]` + label + `: ` + t.id + `[,}]`)
	for deadline := time.Now().Add(longest); time.Now().Before(deadline); time.Sleep(pause) {
		var all strings.Builder
		if err := pprof.Lookup("goroutine").WriteTo(&all, 2); err != nil {
			return fmt.Errorf("the profile of goroutines: %w", err)
		}
		if !busy.MatchString(all.String()) {
			break
		}
	}
	return nil
}

// readStack reads a record of the profile: a line that begins with the count, one of labels, and one for each call.
func readStack(record string) (s Stack) {
	count, _, _ := strings.Cut(record, " ")
	s.Count, _ = strconv.Atoi(count)
	for line := range strings.Lines(record) {
		columns := strings.FieldsFunc(line, func(r rune) bool { return r == '\t' || r == '\n' })
		if len(columns) == 4 && columns[0] == "#" {
			function, _, _ := strings.Cut(columns[2], "+0x")
			s.Calls = append(s.Calls, function+" "+columns[3])
		}
	}
	return s
}
