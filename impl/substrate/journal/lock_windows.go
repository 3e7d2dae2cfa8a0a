package journal

import (
	"errors"
	"os"

	"golang.org/x/sys/windows"
)

// acquire locks the file at path. The lock lasts until the file is closed or the process ends.
func acquire(path string) (*os.File, error) {
	f, err := os.OpenFile(path, os.O_RDWR|os.O_CREATE, 0o600)
	if err != nil {
		return nil, err
	}
	const how = windows.LOCKFILE_EXCLUSIVE_LOCK | windows.LOCKFILE_FAIL_IMMEDIATELY
	if err := windows.LockFileEx(windows.Handle(f.Fd()), how, 0, 1, 0, new(windows.Overlapped)); err != nil {
		return nil, errors.Join(&LockedError{path, err}, f.Close())
	}
	return f, nil
}

// syncParent does nothing, because NTFS journals directory entries itself.
func syncParent(string) error { return nil }
