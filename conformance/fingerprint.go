package conformance

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/reworded"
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
			lines = append(lines, cmp.Or(f.Checked, f.Law)+"\x00"+string(f.Verdict)+"\x00"+reworded.Original(f.Reason))
		}
	}
	slices.Sort(lines)
	sum := sha256.Sum256([]byte(string(c.Verdict) + "\x01" + strings.Join(slices.Compact(lines), "\x01")))
	return hex.EncodeToString(sum[:6])
}

// checks names the checks that did not hold, whatever their wording: by law and by number within the case, as in STOMP-ACK-001#4.
func (c CaseResult) checks() string {
	var ids []string
	for _, f := range c.Findings {
		if !f.Verdict.Deviation() {
			continue
		}
		id := fmt.Sprintf("%s#%d", cmp.Or(f.Checked, f.Law), f.Step)
		if f.Verdict != c.Verdict {
			id += "/" + string(f.Verdict)
		}
		ids = append(ids, id)
	}
	slices.Sort(ids)
	return strings.Join(ids, " ")
}

// matches reports whether c deviates as e says. Either identity will do: rewording a check keeps its number, and adding a check
// before it keeps its wording.
func (e BaselineEntry) matches(c CaseResult) bool {
	return e.Verdict == c.Verdict && (e.Fingerprint == "" || e.Fingerprint == c.Fingerprint() || e.Checks != "" && e.Checks == c.checks())
}
