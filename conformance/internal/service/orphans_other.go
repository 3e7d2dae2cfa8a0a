//go:build !linux

package service

import "github.com/assay/assay/conformance/child"

// adoptOrphans leaves them to init.
func adoptOrphans(string, []*child.Process) (reap func()) { return func() {} }
