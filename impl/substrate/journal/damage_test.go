package journal

import (
	"bytes"
	"errors"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/assay/assay/spec/testtier"
)

// tenRows returns a journal's bytes, and where its last record begins.
func tenRows(t *testing.T, lastBody []byte) (whole []byte, last int) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "j")
	j := open(t, path, Options{})
	load(t, j, "edge")
	for seq := range uint64(9) {
		apply(t, j, "edge", row("a", seq+1, []byte("body")))
	}
	last = int(j.Size())
	apply(t, j, "edge", row("a", 10, lastBody))
	j.Close()
	whole, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	return whole, last
}

// reopen returns how many rows a file opens with. A file that is refused must stay as it is.
func reopen(t *testing.T, dir string, data []byte) (int, error) {
	t.Helper()
	path := filepath.Join(dir, "j")
	if err := os.WriteFile(path, data, 0o600); err != nil {
		t.Fatal(err)
	}
	j, err := Open(path, Options{Sync: func(*os.File) error { return nil }})
	if err != nil {
		if now, _ := os.ReadFile(path); !bytes.Equal(now, data) {
			t.Fatalf("refused and changed: %v", err)
		}
		return 0, err
	}
	defer j.Close()
	return len(load(t, j, "edge").Rows), nil
}

func TestFlipAtEveryByte(t *testing.T) {
	testtier.Slow(t)
	whole, last := tenRows(t, nil)
	dir := t.TempDir()
	for i := range whole {
		bad := bytes.Clone(whole)
		bad[i] ^= 1 << (i % 8)
		rows, err := reopen(t, dir, bad)
		_, corrupt := errors.AsType[*CorruptError](err)
		switch {
		case i >= len("ASSAYJNL") && i < headerSize && err != nil: // the format number
		case i < last && corrupt:
		case i >= last && rows == 9: // nothing tells this from a torn write
		default:
			t.Fatalf("byte %d of %d: %d rows, %v", i, len(whole), rows, err)
		}
	}
}

func TestZeroedSector(t *testing.T) {
	whole, _ := tenRows(t, nil)
	clear(whole[512:1024])
	rows, err := reopen(t, t.TempDir(), whole)
	if _, corrupt := errors.AsType[*CorruptError](err); !corrupt {
		t.Errorf("%d rows, %v", rows, err)
	}
}

func TestTornRecordWhoseBodyIsAJournal(t *testing.T) {
	inner, _ := tenRows(t, nil)
	whole, _ := tenRows(t, inner)
	if rows, err := reopen(t, t.TempDir(), whole[:len(whole)-100]); rows != 9 {
		t.Errorf("%d rows, %v", rows, err)
	}
}

func TestNewerFormat(t *testing.T) {
	_, err := reopen(t, t.TempDir(), []byte("ASSAYJNL\x02\x00\x00\x00anything"))
	if _, corrupt := errors.AsType[*CorruptError](err); corrupt || err == nil || !strings.Contains(err.Error(), "newer") {
		t.Error(err)
	}
}

func TestSymlinkIsNoSecondJournal(t *testing.T) {
	path, link := filepath.Join(t.TempDir(), "j"), filepath.Join(t.TempDir(), "link")
	if err := os.Symlink(path, link); err != nil {
		t.Skip(err)
	}
	open(t, link, Options{})
	_, err := Open(path, Options{})
	if _, locked := errors.AsType[*LockedError](err); !locked {
		t.Errorf("a second owner: %v", err)
	}
}
