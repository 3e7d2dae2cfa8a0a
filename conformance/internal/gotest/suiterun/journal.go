package suiterun

import (
	"crypto/rand"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"sync"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/second"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/child"
)

// A second process that plays a run by itself may die at any time, so it writes each event of the run into a file at once.

// An event is one line of a journal. Each line sets some fields, and leaves the others as they were.
type event struct {
	Reached bool                    `json:",omitzero"` // the test has got to the helper
	Running []string                `json:",omitzero"` // the ids of the cases that are being played
	Ended   *conformance.CaseResult `json:",omitzero"`
	Outcome *outcome                `json:",omitzero"`
	// Abandoned says why there is no outcome, although the process has not crashed.
	Abandoned string `json:",omitzero"`
}

// A journal is the writing end.
type journal struct {
	mu   sync.Mutex
	file *os.File
}

// openJournal returns one that stays open until the process ends.
func (r *run) openJournal(o orders) *journal {
	file, err := os.OpenFile(o.Journal, os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		testlog.Of(r.t).Fatal(err)
	}
	j := &journal{file: file}
	j.write(event{Reached: true})
	return j
}

func (j *journal) write(e event) {
	j.mu.Lock()
	defer j.mu.Unlock()
	_ = json.NewEncoder(j.file).Encode(e) // the first process misses the outcome, and says so
}

// end writes how a run has ended.
func (j *journal) end(out outcome, err error) {
	if err != nil {
		j.write(event{Abandoned: err.Error()})
		return
	}
	j.write(event{Outcome: &out})
}

// An account is what the first process learns of the run of a second.
type account struct {
	event
	ended []conformance.CaseResult
	proc  *child.Process // it has ended
}

// delegate has a second process play a run, and waits for its end.
func (r *run) delegate(o orders, cfg child.Config) (account, error) {
	o.Folder = r.starter.Folder()
	o.Journal = filepath.Join(o.Folder, "journal-"+rand.Text())
	defer os.Remove(o.Journal)
	cfg.LargePipe = true
	proc, err := r.starter.Start(o, cfg)
	if err != nil {
		return account{}, fmt.Errorf("the test binary cannot be started again: %w", err)
	}
	defer time.AfterFunc(second.StartTime(), func() {
		if _, err := os.Stat(o.Journal); err != nil {
			proc.Kill()
		}
	}).Stop()
	select {
	case <-proc.Done():
	case <-r.ctx.Done():
		proc.Kill()
	}
	a := account{proc: proc}
	file, err := os.Open(o.Journal)
	if err != nil {
		return a, nil // the test has not got to the helper
	}
	defer file.Close()
	// A crash may have cut the last line short.
	for lines := json.NewDecoder(file); lines.Decode(&a.event) == nil; a.Ended = nil {
		if a.Ended != nil {
			a.ended = append(a.ended, *a.Ended)
		}
	}
	return a, nil
}
