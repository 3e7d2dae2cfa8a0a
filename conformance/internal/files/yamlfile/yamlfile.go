// Package yamlfile rewrites a YAML file that people edit too, and that several processes may share.
package yamlfile

import (
	"path/filepath"

	"github.com/goccy/go-yaml"
	"github.com/google/renameio/v2/maybe"

	"github.com/assay/assay/conformance/internal/files/filelock"
	"github.com/assay/assay/conformance/internal/files/input"
)

// Lock waits until no other process changes the file. It creates the file's folder.
func Lock(file string) (release func(), err error) {
	return filelock.Await(filepath.Join(filepath.Dir(file), "."+filepath.Base(file)+".lock"))
}

// Write replaces the file with v atomically, and preserves its comments.
func Write(file string, v any) error {
	data, err := yaml.MarshalWithOptions(v, yaml.IndentSequence(false))
	if err != nil {
		return err
	}
	if old, err := input.ReadFile(file, input.MaxYAML); err == nil {
		data = input.KeepComments(old, data)
	}
	return maybe.WriteFile(file, data, 0o644)
}
