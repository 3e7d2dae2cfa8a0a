package conformance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/google/renameio/v2/maybe"

	"github.com/assay/assay/conformance/internal/input"
)

const corpusVersion = 1

// A campaignCorpus is what a campaign resumes from. Each suite, seed and shard has a file of its own.
type campaignCorpus struct {
	Format   int            `json:"format"`
	Next     int            `json:"next_round"`
	Findings []savedFinding `json:"findings"`

	file string // empty: it is not stored
}

type savedFinding struct {
	Case  string          `json:"case"` // with round and version
	Steps json.RawMessage `json:"steps,omitempty"`
}

func loadCorpus(suite string, cfg Config) (campaignCorpus, error) {
	shard := cfg.Selection
	c := campaignCorpus{Format: corpusVersion, Next: max(1, shard.ShardIndex)}
	if cfg.Corpus == "" {
		return c, nil
	}
	c.file = filepath.Join(cfg.Corpus, fmt.Sprintf("%s-seed-%d-shard-%d-of-%d.json", suite, cfg.Seed, c.Next, max(1, shard.ShardCount)))
	data, err := input.ReadFile(c.file, maxReplay)
	if errors.Is(err, fs.ErrNotExist) {
		return c, nil
	} else if err != nil {
		return c, fmt.Errorf("corpus: %w", err)
	}
	c.Format = 0
	if err = json.Unmarshal(data, &c); err == nil && (c.Format != corpusVersion || c.Next < 1) {
		err = fmt.Errorf("format %d and next_round %d, but this program reads format %d with rounds from 1", c.Format, c.Next, corpusVersion)
	}
	if err != nil {
		return c, fmt.Errorf("corpus %s: %w; remove the file to start over", c.file, err)
	}
	return c, nil
}

func (c *campaignCorpus) add(id string, steps json.RawMessage) {
	if !slices.ContainsFunc(c.Findings, func(f savedFinding) bool { return f.Case == id }) {
		c.Findings = append(c.Findings, savedFinding{id, steps})
	}
}

func (c *campaignCorpus) save() error {
	if c.file == "" {
		return nil
	}
	data, err := json.MarshalIndent(c, "", "  ")
	if err = errors.Join(err, os.MkdirAll(filepath.Dir(c.file), 0o755)); err == nil {
		err = maybe.WriteFile(c.file, append(data, '\n'), 0o644)
	}
	if err != nil {
		return fmt.Errorf("corpus: %w", err)
	}
	return nil
}

// saveCorpus gives up on the file at the first error, which Run returns beside the result.
func (r *run) saveCorpus() {
	if err := r.corpus.save(); err != nil {
		r.faults, r.corpus.file = append(r.faults, err), ""
	}
}

// recheck plays the findings of earlier campaigns, so that a defect which is still there is reported by every run.
func (r *run) recheck(ctx context.Context, generators []*generator) {
	for _, saved := range r.corpus.Findings {
		for _, g := range generators {
			if g.ID() == roundSuffix.ReplaceAllString(saved.Case, "") {
				c := *g.Case
				c.ID, _, _ = strings.Cut(saved.Case, "@")
				c.steps = saved.Steps
				r.play(ctx, &round{generator: &generator{Instance: g.Instance}, in: Instance{&c, g.Version}})
			}
		}
	}
}
