// Package memo caches small JSON values that hold for one build of this program.
package memo

import (
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"sync"
	"time"

	"github.com/google/renameio/v2/maybe"
)

// BinaryHash returns the SHA-256 of the running executable in hex; empty if it cannot be read.
var BinaryHash = sync.OnceValue(func() string {
	path, err := os.Executable()
	if err != nil {
		return ""
	}
	f, err := os.Open(path)
	if err != nil {
		return ""
	}
	defer f.Close()
	h := sha256.New()
	if _, err := io.Copy(h, f); err != nil {
		return ""
	}
	return hex.EncodeToString(h.Sum(nil))
})

// Max is how many values a folder keeps: each build has one for each suite.
const Max = 24

func file(dir, name, version string) string {
	if dir == "" || BinaryHash() == "" {
		return ""
	}
	return filepath.Join(dir, name+"-"+BinaryHash()[:16]+"-"+version+".json")
}

// Load reads what Store wrote under this build, and reports whether there was a value.
func Load(dir, name, version string, value any) bool {
	data, err := os.ReadFile(file(dir, name, version))
	return err == nil && json.Unmarshal(data, value) == nil
}

// Store writes a value, unless dir is empty. It ignores errors: a value that is lost is computed again.
func Store(dir, name, version string, value any) {
	to := file(dir, name, version)
	if data, err := json.Marshal(value); to != "" && err == nil && os.MkdirAll(dir, 0o755) == nil {
		_ = maybe.WriteFile(to, data, 0o644)
		prune(dir)
	}
}

// prune removes the oldest values beyond Max.
func prune(dir string) {
	files, err := filepath.Glob(filepath.Join(dir, "*-*-*.json"))
	if err != nil || len(files) <= Max {
		return
	}
	made := make(map[string]time.Time, len(files))
	for _, file := range files {
		if info, err := os.Lstat(file); err == nil && info.Mode().IsRegular() {
			made[file] = info.ModTime()
		}
	}
	files = slices.SortedFunc(maps.Keys(made), func(a, b string) int { return made[b].Compare(made[a]) })
	for _, file := range files[min(len(files), Max):] {
		_ = os.Remove(file)
	}
}
