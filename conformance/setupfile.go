package conformance

import (
	"cmp"
	"os"
	"path/filepath"
)

// setupFile returns [Header.SetupFile].
func (c *Config) setupFile() string {
	var baseline string
	if c.Baseline != nil {
		baseline = pathInRepository(c.Baseline.File)
	}
	return cmp.Or(baseline, pathInRepository(c.Profile.File))
}

// pathInRepository returns the path of a file from the root of its Git repository; empty if it is in none.
func pathInRepository(file string) string {
	absolute, err := filepath.Abs(file)
	if file == "" || err != nil {
		return ""
	}
	for path, dir := filepath.Base(absolute), filepath.Dir(absolute); ; path, dir = filepath.Base(dir)+"/"+path, filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, ".git")); err == nil {
			return path
		}
		if dir == filepath.Dir(dir) {
			return ""
		}
	}
}
