// Package suitedef holds what the definitions of several suites share.
package suitedef

import (
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/spec"
)

// Laws lists the laws that a case cites.
func Laws(ids ...string) []string { return ids }

// LawsOf returns the laws of a protocol whose file is in spec/, for [conformance.Suite.Laws].
func LawsOf(protocol string) []spec.Law {
	catalogue, err := spec.Load()
	if err != nil {
		return nil // conformance.Run reports it
	}
	return catalogue.Laws(protocol)
}

// Needs lists the options that a case needs.
func Needs(options ...string) []string { return options }

// InProcessDeadlines returns deadlines for a target in this process, which the race detector may slow down.
func InProcessDeadlines() conformance.ProfileDeadlines {
	return conformance.ProfileDeadlines{Case: conformance.Duration(3 * time.Minute)}
}

// OverNetwork reports whether the target has an address.
func OverNetwork(t *conformance.T) bool { return t.Target().Address != "" }
