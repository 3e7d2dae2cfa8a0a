package baseline

import (
	"errors"
	"fmt"
	"io/fs"

	"github.com/assay/assay/conformance/internal/files/yamlfile"
)

// UpdateFile applies update to the baseline that a file holds now, or to an empty one, and writes the result there. Runs that share the
// file, as shards do, take turns, so that none overwrites what another has written meanwhile.
func UpdateFile(file string, update func(*Baseline) *Baseline) (*Baseline, error) {
	release, err := yamlfile.Lock(file)
	if err != nil {
		return nil, fmt.Errorf("baseline %s: %w", file, err)
	}
	defer release()
	b, err := LoadBaseline(file)
	if errors.Is(err, fs.ErrNotExist) {
		b = &Baseline{}
	} else if err != nil {
		return nil, err
	}
	b = update(b)
	return b, b.Write(file)
}

// Write writes b to a file atomically and preserves the file's comments.
func (b *Baseline) Write(file string) error {
	if err := yamlfile.Write(file, b); err != nil {
		return fmt.Errorf("baseline: %w", err)
	}
	return nil
}
