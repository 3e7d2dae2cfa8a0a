// Package realpath gives a file one name, so that a lock beside it excludes owners who reach it through a symbolic link.
package realpath

import (
	"errors"
	"io/fs"
	"os"
	"path/filepath"
)

// Resolve returns the absolute path of a file without symbolic links. The file, or the target of a link to it, need not exist yet.
func Resolve(path string) (string, error) {
	for {
		// A loop of links is an error here, which ends this loop too.
		resolved, err := filepath.EvalSymlinks(path)
		if err == nil {
			return filepath.Abs(resolved)
		}
		if !errors.Is(err, fs.ErrNotExist) {
			return "", err
		}
		target, err := os.Readlink(path)
		if err != nil {
			// A new file. Links among its folders lead the lock to the same place as the file.
			return filepath.Abs(path)
		}
		if !filepath.IsAbs(target) {
			dir, err := filepath.EvalSymlinks(filepath.Dir(path))
			if err != nil {
				return "", err
			}
			target = dir + string(filepath.Separator) + target
		}
		path = target
	}
}
