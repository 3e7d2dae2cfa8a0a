package result

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/files/oldid"
	"github.com/assay/assay/conformance/internal/files/oldwording"
)

// Fingerprint identifies how a case deviates. It is a hash of the broken laws and their reasons, and includes nothing that varies between
// runs. It is empty for a case that does not deviate.
func (c CaseResult) Fingerprint() string {
	if !c.Verdict.Deviation() {
		return ""
	}
	var lines []string
	for _, f := range c.Findings {
		if f.Verdict.Deviation() {
			law := oldid.Former(cmp.Or(f.Checked, f.Law))
			lines = append(lines, law+"\x00"+string(f.Verdict)+"\x00"+oldwording.Original(f.Reason))
		}
	}
	slices.Sort(lines)
	sum := sha256.Sum256([]byte(string(c.Verdict) + "\x01" + strings.Join(slices.Compact(lines), "\x01")))
	return hex.EncodeToString(sum[:6])
}
