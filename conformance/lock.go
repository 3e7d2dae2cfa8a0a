package conformance

import (
	"fmt"

	"github.com/assay/assay/conformance/internal/filelock"
	"github.com/assay/assay/conformance/internal/outdir"
)

// eachLock calls do with the lock file of each place that the run writes. A corpus is locked by file, so that shards can share a folder.
func (r *run) eachLock(do func(file string) error) error {
	if r.cfg.Out != "" {
		if err := do(outdir.LockFile(r.cfg.Out)); err != nil {
			return fmt.Errorf("out %s: %w; give this run a folder of its own with --out", r.cfg.Out, err)
		}
	}
	if r.corpus.File != "" {
		if err := do(r.corpus.File + ".lock"); err != nil {
			return fmt.Errorf("corpus %s: %w; give this run another --corpus, --seed or --shard", r.corpus.File, err)
		}
	}
	return nil
}

// lock takes the run's locks. The caller must release them, also after an error.
func (r *run) lock() (release func(), err error) {
	var held []func()
	err = r.eachLock(func(file string) error {
		release, err := filelock.Acquire(file)
		if err == nil {
			held = append(held, release)
		}
		return err
	})
	if err == nil {
		err = r.corpus.Reload() // another run may have advanced it until now
	}
	return func() {
		for _, release := range held {
			release()
		}
	}, err
}
