package labrun

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/baseline"
	"github.com/assay/assay/conformance/lab"
)

// sourceBaselines is where the lab's baselines are, from the root of the repository.
const sourceBaselines = "conformance/lab/baselines"

// findBaselines settles the folder of baselines. It stays empty where there are only the built-in ones. A named folder that does not
// exist would excuse nothing, so it is an error unless it is to be written.
func (c *Test) findBaselines() error {
	named := c.Baselines != ""
	if !named {
		c.Baselines = sourceBaselines
	}
	_, err := os.Stat(c.Baselines)
	switch {
	case err == nil, named && c.WriteBaseline && errors.Is(err, os.ErrNotExist):
		return nil
	case named:
		return fmt.Errorf("--baselines: %w", err)
	case c.WriteBaseline:
		return fmt.Errorf("--write-baseline: there is no folder %s here: name one by --baselines", sourceBaselines)
	}
	c.Baselines = ""
	return nil
}

// loadBaseline returns the baseline of a run with that name and profile, and the name of the baseline.
func (c *Test) loadBaseline(name string, p conformance.Profile) (b *conformance.Baseline, own string, err error) {
	own = name
	if p.Baseline != "" && name == p.Name {
		// Set-ups of one broker that differ only in their login share a baseline.
		own = strings.TrimSuffix(filepath.Base(p.Baseline), ".yaml")
	}
	if c.Baselines == "" {
		b, err = lab.Baseline(own)
	} else {
		b, err = conformance.LoadBaseline(filepath.Join(c.Baselines, own+".yaml"))
	}
	if errors.Is(err, os.ErrNotExist) {
		return &conformance.Baseline{Target: name}, own, nil
	} else if err != nil {
		return nil, "", exit.Usage(err)
	}
	return b, own, nil
}

func (c *Test) writeBaseline(name, version string, res *conformance.Result) error {
	_, err := baseline.UpdateFile(filepath.Join(c.Baselines, name+".yaml"), func(b *conformance.Baseline) *conformance.Baseline {
		b = b.Update(name, res.Cases)
		b.Version = version
		return b
	})
	return err
}

// otherVersion returns why a baseline says nothing about the installed version; nil if it does.
func otherVersion(b *conformance.Baseline, name, installed string) error {
	if b.Version == "" || b.Version == installed {
		return nil
	}
	return fmt.Errorf("%s %s is installed, but the baseline is of %s (the lab's baselines are made on Debian 12); "+
		"record your own with --baselines DIR --write-baseline", name, installed, b.Version)
}

// baselineName names the baseline of an endpoint: the broker's own for its first one, which a profile
// can name, and one with the transport for each other.
func baselineName(running *lab.Running, e lab.Endpoint) string {
	if e == running.Targets[0] {
		return running.Name
	}
	return running.Name + "-" + e.Transport
}
