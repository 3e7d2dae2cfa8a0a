// Package race collects what Go's race detector reports in the testees and adapters of a run.
package race

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
)

// A Log is a folder into which each process writes its reports. In a process's own output they would be cut off, or be taken for the
// cause of a crash. The zero value is ready for use.
type Log struct {
	mu  sync.Mutex
	dir string
}

// Variable returns the GORACE that has a process write here. A program without the detector ignores it.
func (l *Log) Variable() (string, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	if l.dir == "" {
		dir, err := os.MkdirTemp("", "assay-races-")
		if err != nil {
			return "", err
		}
		l.dir = dir
	}
	// A race must not change how the process ends, which the cases judge. A later option prevails: the user's may replace ours, but not
	// the path, or no race would be reported.
	return "GORACE=exitcode=0 atexit_sleep_ms=0 " + os.Getenv("GORACE") + ` log_path="` + filepath.Join(l.dir, "race") + `"`, nil
}

// Take returns one report for each pair of functions that has raced, and removes the folder.
func (l *Log) Take() ([]Report, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	dir := l.dir
	if dir == "" {
		return nil, nil
	}
	l.dir = ""
	files, err := os.ReadDir(dir)
	var reports []Report
	for _, file := range files {
		text, unread := os.ReadFile(filepath.Join(dir, file.Name()))
		reports, err = append(reports, parse(string(text))...), errors.Join(err, unread)
	}
	slices.SortStableFunc(reports, func(a, b Report) int { return strings.Compare(a.Key, b.Key) })
	return slices.CompactFunc(reports, func(a, b Report) bool { return a.Key == b.Key }), errors.Join(err, os.RemoveAll(dir))
}
