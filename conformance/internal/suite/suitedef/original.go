package suitedef

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance"
)

// An Original is the software from whose code the laws of a suite were taken.
type Original struct {
	Package string // as a target names it before its version
	Release string // the newest one that was read
}

// Named returns the capabilities with a note that names the release, and with a caveat if the target is a newer one.
func (o Original) Named(caps conformance.Capabilities) conformance.Capabilities {
	caps.Behaviour = append(caps.Behaviour, conformance.Note{Key: "laws", Value: "from " + o.Package + " up to " + o.Release})
	if release, same := strings.CutPrefix(caps.Software, o.Package+" "); same && slices.Compare(numbers(release), numbers(o.Release)) > 0 {
		caveat := fmt.Sprintf("The target is newer than %s, from which the laws were taken, so a difference may be intended.", o.Release)
		caps.Caveat = strings.TrimSpace(caps.Caveat + " " + caveat)
	}
	return caps
}

// numbers returns the leading numbers of a version: 1, 2 and 3 of "1.2.3-preview.4".
func numbers(version string) (all []int) {
	version = version[:strings.IndexAny(version+" ", "-+ ")]
	for part := range strings.SplitSeq(version, ".") {
		n, err := strconv.Atoi(part)
		if err != nil {
			break
		}
		all = append(all, n)
	}
	return all
}
