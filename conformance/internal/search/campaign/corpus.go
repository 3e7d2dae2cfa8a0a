package campaign

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/files/oldid"
	"github.com/assay/assay/conformance/internal/files/outdir"
)

const (
	corpusVersion = 1
	maxSessions   = 250     // of one generator
	maxSession    = 4 << 10 // bytes
)

// A Corpus is what a campaign resumes from. Each suite, seed and shard has its own file.
type Corpus struct {
	Format   int            `json:"format"`
	Next     int            `json:"next_round"`
	Findings []savedFinding `json:"findings"`
	// Sessions are those that have reached something new, by the generator that mutates them. Each is JSON in a string, on one line.
	Sessions map[string][]string `json:"sessions,omitempty"`

	File   string `json:"-"` // empty: it is not stored
	stride int    // rounds from one of this shard to its next

	mu       sync.Mutex     // guards Sessions and unplayed
	unplayed map[string]int // how many of the stored sessions this run has yet to play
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
	data, err := input.ReadFile(c.File, input.MaxJSON)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	} else if err != nil {
		return fmt.Errorf("corpus: %w", err)
	}
	c.Format, c.Findings, c.Sessions = 0, nil, nil
	if err = new(input.Budget).JSON(data, c); err == nil && (c.Format != corpusVersion || c.Next < 1) {
		err = fmt.Errorf("format %d and next_round %d, but this program reads format %d with rounds from 1", c.Format, c.Next, corpusVersion)
	}
	if err != nil {
		return fmt.Errorf("corpus %s: %w; remove the file to start over", c.File, err)
	}
	c.updateIDs()
	c.unplayed = map[string]int{}
	for generator, sessions := range c.Sessions {
		c.unplayed[generator] = len(sessions)
	}
	return nil
}

// updateIDs gives a corpus that was read the ids of today.
func (c *Corpus) updateIDs() {
	for i := range c.Findings {
		oldid.Update(&c.Findings[i].Case)
	}
	for generator, sessions := range maps.Clone(c.Sessions) {
		delete(c.Sessions, generator)
		c.Sessions[oldid.Current(generator)] = sessions
	}
}

func (c *Corpus) add(id string, steps json.RawMessage) {
	if !slices.ContainsFunc(c.Findings, func(f savedFinding) bool { return f.Case == id }) {
		c.Findings = append(c.Findings, savedFinding{id, steps})
	}
}

// Keep adds a session, in place of a random one if the generator has enough.
func (c *Corpus) Keep(generator string, session []byte, r *rand.Rand) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.Sessions == nil {
		c.Sessions = map[string][]string{}
	}
	switch kept := c.Sessions[generator]; {
	case len(session) > maxSession || slices.Contains(kept, string(session)):
	case len(kept) < maxSessions:
		c.Sessions[generator] = append(kept, string(session))
	default:
		kept[r.IntN(len(kept))] = string(session)
	}
}

// Unplayed returns each session of earlier runs once, and then nil. Playing them restores the coverage that those runs had.
func (c *Corpus) Unplayed(generator string) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.unplayed[generator] == 0 {
		return nil
	}
	c.unplayed[generator]--
	return []byte(c.Sessions[generator][c.unplayed[generator]])
}

// Pick returns a session at random; nil if there is none.
func (c *Corpus) Pick(generator string, r *rand.Rand) []byte {
	c.mu.Lock()
	defer c.mu.Unlock()
	kept := c.Sessions[generator]
	if len(kept) == 0 {
		return nil
	}
	return []byte(kept[r.IntN(len(kept))])
}

// Save writes the file, whole or not at all.
func (c *Corpus) Save() error {
	if c.File == "" {
		return nil
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	data, err := json.MarshalIndent(c, "", "  ")
	if err = errors.Join(err, os.MkdirAll(filepath.Dir(c.File), 0o755)); err == nil {
		err = outdir.WriteFile(c.File, append(data, '\n'))
	}
	if err != nil {
		return fmt.Errorf("corpus: %w", err)
	}
	return nil
}
