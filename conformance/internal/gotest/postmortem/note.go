// Package postmortem says what a test was doing, after its target has ended the test's process.
//
// Go prints the stack of a crash, but drops the log of the test, and os.Exit leaves nothing at all. So the test keeps a note in a
// file, which another process prints unless the test gets to its end.
package postmortem

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance/internal/text/oneline"
	"github.com/assay/assay/conformance/internal/text/redact"
)

// A Note is what is printed if the process ends now. It is safe for concurrent use, and a nil Note does nothing.
type Note struct {
	test, advice string
	folder       string
	watcher      *watcher

	mu      sync.Mutex
	running []string
	found   []string // headlines
	places  map[string]string
}

// Open returns the note of a test, which ends with the advice. It returns nil on a machine without a shell or a temporary folder.
func Open(test, advice string) *Note {
	folder, err := os.MkdirTemp("", "assay")
	if err != nil {
		return nil
	}
	w, err := watch(folder)
	if err != nil {
		_ = os.Remove(folder)
		return nil
	}
	n := &Note{test: test, advice: advice, folder: folder, watcher: w, places: map[string]string{}}
	n.Running()
	return n
}

// Running names the cases that are under way.
func (n *Note) Running(cases ...string) {
	if n == nil {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	n.running = slices.Clone(cases)
	n.save()
}

// Found adds a defect with the case that has shown it, unless an earlier case has.
func (n *Note) Found(headline, shownBy string) {
	if n == nil {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	if _, known := n.places[headline]; !known {
		n.found, n.places[headline] = append(n.found, headline), shownBy
		n.save()
	}
}

// save replaces the file whole, since the process may end at any time. A note that cannot be written is no reason to stop the test.
func (n *Note) save() {
	draft := filepath.Join(n.folder, "draft")
	if os.WriteFile(draft, redact.Bytes([]byte(n.text())), 0o600) == nil {
		_ = os.Rename(draft, filepath.Join(n.folder, noteFile))
	}
}

func (n *Note) text() string {
	lines := []string{"\n" + n.test + ": the process has ended in the middle of this test."}
	if len(n.running) > 0 {
		lines = append(lines, "Under way:")
	}
	for _, id := range n.running {
		lines = append(lines, "    "+id)
	}
	if len(n.found) > 0 {
		lines = append(lines, "Found so far:")
	}
	for _, headline := range n.found {
		lines = append(lines, "    "+oneline.Safe(headline)+" ("+n.places[headline]+")")
	}
	return strings.Join(append(lines, n.advice), "\n    ") + "\n"
}

// Close says that the test has got to its end.
func (n *Note) Close() {
	if n == nil {
		return
	}
	n.mu.Lock()
	defer n.mu.Unlock()
	_ = os.Remove(filepath.Join(n.folder, noteFile))
	n.watcher.dismiss()
	_ = os.RemoveAll(n.folder) // on Windows the watcher leaves it
}
