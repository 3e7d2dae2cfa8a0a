package baseline

import (
	"fmt"
	"path"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/runner/caseglob"
	"github.com/assay/assay/conformance/result"

	"github.com/bmatcuk/doublestar/v4"
)

// A feature that disappears makes its cases unsupported, which is no deviation. So a baseline also lists the cases that held. It names
// each of them, since a count or a wildcard would take in cases that a later release adds.

// Holds reports whether the baseline says that a case has held. A nil baseline says nothing.
func (b *Baseline) Holds(id string) bool {
	return b != nil && slices.ContainsFunc(b.Held, func(pattern string) bool { return caseglob.Match(pattern, id) })
}

func validateHeld(patterns []string) error {
	for _, pattern := range patterns {
		if !doublestar.ValidatePattern(pattern) {
			return fmt.Errorf("held: %q is no glob over case ids; are its braces closed?", pattern)
		}
	}
	return nil
}

// heldAfter returns the patterns of the cases that hold now, or held before and did not run: one for each group and set of versions.
func (b *Baseline) heldAfter(cases []result.CaseResult) (patterns []string) {
	versions := map[string][]string{}
	for _, c := range cases {
		// What a watch exercises depends on the traffic, and not on the features of the server.
		if (c.Verdict == result.Pass || c.Verdict == result.Info) && !c.InWatch || unknown(c) && b.Holds(c.ID) {
			id, version, _ := strings.Cut(c.ID, "@")
			versions[id] = append(versions[id], version)
		}
	}
	names := map[[2]string][]string{}
	for id, list := range versions {
		group, name := path.Split(id)
		key := [2]string{globEscaper.Replace(group), strings.TrimSuffix("@"+anyOf(list), "@")}
		names[key] = append(names[key], name)
	}
	for key, list := range names {
		patterns = append(patterns, key[0]+anyOf(list)+key[1])
	}
	slices.Sort(patterns)
	return patterns
}

// globEscaper escapes the special characters that a suite allows in an id.
var globEscaper = strings.NewReplacer(`\`, `\\`, ",", `\,`)

func anyOf(words []string) string {
	var escaped []string
	for _, word := range slices.Compact(slices.Sorted(slices.Values(words))) {
		escaped = append(escaped, globEscaper.Replace(word))
	}
	if len(escaped) == 1 {
		return escaped[0]
	}
	return "{" + strings.Join(escaped, ",") + "}"
}
