// Package filelock keeps two runs from writing the same files. A lock ends with its process, however that ends.
package filelock

import (
	"errors"
	"os"
	"path/filepath"
	"time"

	"github.com/gofrs/flock"
)

// ErrHeld says that another run has the lock.
var ErrHeld = errors.New("another run of assay is writing there")

// Acquire takes the lock that the file stands for, without waiting. It creates the file and its folder, and release removes the file.
func Acquire(file string) (release func(), err error) {
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return nil, err
	}
	for {
		lock := flock.New(file, flock.SetPermissions(0o644))
		if locked, err := lock.TryLock(); errors.Is(err, errors.ErrUnsupported) {
			return func() { _ = os.Remove(file) }, nil // a file system without locks must stay usable
		} else if err != nil {
			return nil, err
		} else if !locked {
			return nil, ErrHeld
		}
		// The holder before may have removed the file between our opening and locking it.
		ours, err := lock.Stat()
		if named, gone := os.Stat(file); err != nil || gone == nil && os.SameFile(ours, named) {
			return func() {
				_ = os.Remove(file) // Windows refuses, and a file without a holder locks nothing
				_ = lock.Unlock()
			}, nil
		}
		_ = lock.Unlock()
	}
}

// Await is [Acquire] for a lock that is held only for a moment. It waits for a minute at most.
func Await(file string) (release func(), err error) {
	for deadline := time.Now().Add(time.Minute); ; time.Sleep(10 * time.Millisecond) {
		if release, err = Acquire(file); err != ErrHeld || time.Now().After(deadline) {
			return release, err
		}
	}
}

// Check returns ErrHeld if a run has the lock. It creates nothing.
func Check(file string) error {
	if _, err := os.Stat(file); err != nil {
		return nil
	}
	release, err := Acquire(file)
	if err == nil {
		release()
	}
	return err
}
