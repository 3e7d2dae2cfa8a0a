// Package reworded keeps fingerprints stable. A baseline entry without a checks field knows a deviation only by a hash of its wording,
// so a check whose reason differs from the released one is listed here. make compat names the reasons that are missing.
package reworded

import (
	"slices"
	"strings"
)

// A Change is a reason, or a constant part of one, as it was released and as it reads now.
type Change struct {
	Released string
	Now      string // empty: the check is gone
}

// Changes are all of them.
var Changes = slices.Concat(removed, substrate, databus)

var removed = []Change{
	{Released: "three messages arrive before the "},
	{Released: "five messages arrive before the first ACK"},
	{Released: "DISCONNECT is answered"},
	{Released: "connecting once more"},
	{Released: "the frame is valid in its session"},
}

// Original returns a reason in its released wording.
func Original(reason string) string {
	for _, c := range Changes {
		if c.Now != "" {
			reason = strings.Replace(reason, c.Now, c.Released, 1)
		}
	}
	return reason
}
