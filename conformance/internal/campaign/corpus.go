package campaign

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"

	"github.com/google/renameio/v2/maybe"

	"github.com/assay/assay/conformance/internal/input"
)

const (
	corpusVersion = 1
	maxCorpus     = 16 << 20 // bytes
)

// A Corpus is what a campaign resumes from. Each suite, seed and shard has its own file.
type Corpus struct {
	Format   int            `json:"format"`
	Next     int            `json:"next_round"`
	Findings []savedFinding `json:"findings"`

	File   string `json:"-"` // empty: it is not stored
	stride int    // rounds from one of this shard to its next
}

type savedFinding struct {
	Case  string          `json:"case"` // with round and version
	Steps json.RawMessage `json:"steps,omitempty"`
}

// LoadCorpus reads the corpus of a shard from dir, or starts one. With an empty dir nothing is stored.
func LoadCorpus(dir, suite string, seed uint64, shard, shards int) (*Corpus, error) {
	c := &Corpus{Format: corpusVersion, Next: max(1, shard), stride: max(1, shards)}
	if dir != "" {
		c.File = filepath.Join(dir, fmt.Sprintf("%s-seed-%d-shard-%d-of-%d.json", suite, seed, c.Next, c.stride))
	}
	return c, c.Reload()
}

// Reload reads the file again, if there is one.
func (c *Corpus) Reload() error {
	if c.File == "" {
		return nil
	}
	data, err := input.ReadFile(c.File, maxCorpus)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return fmt.Errorf("corpus: %w", err)
	}
	c.Format, c.Findings = 0, nil
	if err = json.Unmarshal(data, c); err == nil && (c.Format != corpusVersion || c.Next < 1) {
		err = fmt.Errorf("format %d and next_round %d, but this program reads format %d with rounds from 1", c.Format, c.Next, corpusVersion)
	}
	if err != nil {
		return fmt.Errorf("corpus %s: %w; remove the file to start over", c.File, err)
	}
	return nil
}

func (c *Corpus) add(id string, steps json.RawMessage) {
	if !slices.ContainsFunc(c.Findings, func(f savedFinding) bool { return f.Case == id }) {
		c.Findings = append(c.Findings, savedFinding{id, steps})
	}
}

// Save writes the file, whole or not at all.
func (c *Corpus) Save() error {
	if c.File == "" {
		return nil
	}
	data, err := json.MarshalIndent(c, "", "  ")
	if err = errors.Join(err, os.MkdirAll(filepath.Dir(c.File), 0o755)); err == nil {
		err = maybe.WriteFile(c.File, append(data, '\n'), 0o644)
	}
	if err != nil {
		return fmt.Errorf("corpus: %w", err)
	}
	return nil
}
