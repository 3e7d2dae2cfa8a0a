package main

import (
	"crypto/sha256"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance/adapters"
	"github.com/assay/assay/conformance/drivers"
	"github.com/assay/assay/conformance/testees"
	"github.com/assay/assay/corpus"
)

type extractCommand struct {
	Dir   string `arg:"" help:"Folder in which to create testees/, adapters/ and drivers/."`
	Seeds string `help:"Write the fuzzing seeds of stomp or sse instead, one file each." placeholder:"PROTOCOL"`
}

// Help is shown below the flags.
func (extractCommand) Help() string {
	return `Example:
  assay extract kit
  assay test stomp-client -- python3 kit/testees/stomp.py/testee.py
  assay test delivery tcp://127.0.0.1:1883 --expect exactly-once,ordered -- node kit/drivers/mqtt.mjs

Install the library under test yourself; the first lines of a driver say how. Testees and adapters in Go are not extracted: use go install in a clone of Assay.`
}

// Run executes the command.
func (c *extractCommand) Run(s streams) error {
	if c.Seeds != "" {
		return c.seeds(s)
	}
	folders := []struct {
		path    string
		scripts fs.FS
	}{
		{filepath.Join(c.Dir, "testees"), testees.Scripts},
		{filepath.Join(c.Dir, "adapters"), adapters.Scripts},
		{filepath.Join(c.Dir, "drivers"), drivers.Sources},
	}
	for _, f := range folders {
		if _, err := os.Lstat(f.path); err == nil {
			return exit.Usage(fmt.Errorf("%s exists and may hold your changes: remove it or name another folder", f.path))
		}
	}
	for _, f := range folders {
		if err := os.CopyFS(f.path, f.scripts); err != nil {
			return err
		}
		fmt.Fprintln(s.out, "written:", f.path)
	}
	return nil
}

func (c *extractCommand) seeds(s streams) error {
	seeds, err := corpus.Seeds(c.Seeds)
	if err != nil {
		return exit.Usage(err)
	}
	if err := os.MkdirAll(c.Dir, 0o755); err != nil {
		return err
	}
	for _, seed := range seeds {
		if err := os.WriteFile(filepath.Join(c.Dir, fmt.Sprintf("%x", sha256.Sum256(seed))), seed, 0o644); err != nil {
			return err
		}
	}
	fmt.Fprintf(s.out, "written: %d seeds in %s\n", len(seeds), c.Dir)
	return nil
}
