// Package outdir writes the files of a report folder and records them, so that a later run removes only what Assay wrote.
package outdir

import (
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"

	"github.com/google/renameio/v2/maybe"

	"github.com/assay/assay/conformance/internal/text/redact"
)

// manifest has a line for each file: its SHA-256, two spaces and its name.
const manifest = ".assay-files"

// LockFile returns the file whose lock a run holds while it writes into dir.
func LockFile(dir string) string { return filepath.Join(dir, ".assay-lock") }

// WriteFile writes a file whole, without the secrets that the process knows.
func WriteFile(file string, data []byte) error {
	return maybe.WriteFile(file, redact.Bytes(data), 0o644)
}

// Write is [WriteFile] that also records the file. The name has slashes and is relative to dir.
func Write(dir, name string, data []byte) error {
	file := filepath.Join(dir, filepath.FromSlash(name))
	if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
		return err
	}
	data = redact.Bytes(data)
	if err := maybe.WriteFile(file, data, 0o644); err != nil {
		return err
	}
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	f, err := root.OpenFile(manifest, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o644)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(f, "%x  %s\n", sha256.Sum256(data), name)
	return errors.Join(err, f.Close())
}

// Clear removes the recorded files that nobody has changed since, except the file at the path keep.
func Clear(dir, keep string) error {
	lines, err := os.ReadFile(filepath.Join(dir, manifest))
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return err
	}
	// The folder may be a download, whose manifest must not reach outside it.
	root, err := os.OpenRoot(dir)
	if err != nil {
		return err
	}
	defer root.Close()
	for line := range strings.SplitSeq(string(lines), "\n") {
		sum, name, _ := strings.Cut(line, "  ")
		data, err := root.ReadFile(name)
		if err != nil || fmt.Sprintf("%x", sha256.Sum256(data)) != sum || Same(filepath.Join(dir, name), keep) {
			continue
		}
		if err := root.Remove(name); err != nil {
			return err
		}
		if info, err := root.Lstat(path.Dir(name)); err == nil && info.IsDir() {
			_ = root.Remove(path.Dir(name)) // fails unless it is empty
		}
	}
	return root.Remove(manifest)
}

// Same reports whether two paths lead to one file.
func Same(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}
