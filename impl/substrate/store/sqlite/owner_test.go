//go:build unix

package sqlite

import (
	"errors"
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestSymlinkIsNoSecondStore(t *testing.T) { // SUBSTRATE-STORE-009
	path, link := filepath.Join(t.TempDir(), "s.db"), filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(path, link); err != nil {
		t.Fatal(err)
	}
	// The link dangles in the first round.
	for _, names := range [][2]string{{link, path}, {path, link}} {
		first, err := Open(names[0], Options{})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := Open(names[1], Options{BusyTimeout: time.Millisecond}); !errors.Is(err, ErrLocked) {
			t.Fatalf("a second owner: %v", err)
		}
		first.Close()
	}
}

func TestFilesArePrivate(t *testing.T) {
	path := filepath.Join(t.TempDir(), "s.db")
	s, err := Open(path, Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()
	for _, suffix := range []string{"", "-wal", "-shm", "-owner"} {
		if info, err := os.Stat(path + suffix); err != nil || info.Mode().Perm() != 0o600 {
			t.Errorf("s.db%s is not 0600: %v", suffix, err)
		}
	}
}
