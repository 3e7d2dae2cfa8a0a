package result

import "strings"

// Results of earlier releases have in their prose what now has a field. They are kept as they are, so these methods read both.

// Blocker returns what a blocked case lacks, and the rest of its reason.
func (c CaseResult) Blocker() (by, why string) {
	if c.BlockedBy != "" {
		return c.BlockedBy, strings.TrimPrefix(c.Reason, c.BlockedBy+": ")
	}
	by, why, _ = strings.Cut(c.Reason, ": ")
	return by, why
}

// FoundAbsent reports whether the case is unsupported because of what the probe has found.
func (c CaseResult) FoundAbsent() bool {
	return c.Verdict == Unsupported && (c.Absent != "" || strings.HasPrefix(c.Reason, "probe:"))
}

// BlameDoubt returns [Finding.Doubt].
func (f Finding) BlameDoubt() string {
	if at := strings.Index(f.Seen, "The blame is "); at >= 0 && f.Kind == SymptomCrash && f.Doubt == "" {
		return f.Seen[at:]
	}
	return f.Doubt
}
