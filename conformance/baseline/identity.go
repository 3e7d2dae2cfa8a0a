package baseline

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/result"
)

// An entry names the checks that fail by their ids, as in STOMP-ACK-001#duplicate. Where a check has none, and in the files of earlier
// releases, it has their numbers within the case, as in STOMP-ACK-001#4, and a hash of their wording.

// identify returns what an entry for c says of its checks.
func identify(c result.CaseResult) (fingerprint, checks string) {
	if ids := byID(c); ids != "" {
		return "", ids
	}
	return c.Fingerprint(), byNumber(c)
}

// byID is empty if a check has no id. Which symptoms a watch or a sweep sees is chance, so they give none.
func byID(c result.CaseResult) string {
	anonymous := func(f result.Finding) bool { return f.Verdict.Deviation() && f.Check == "" }
	if c.InWatch || c.Sweeps != nil || slices.ContainsFunc(c.Findings, anonymous) {
		return ""
	}
	return strings.Join(slices.Compact(checksOf(c, func(f result.Finding) string { return f.Check })), " ")
}

func byNumber(c result.CaseResult) string {
	return strings.Join(checksOf(c, func(f result.Finding) string { return strconv.Itoa(f.Step) }), " ")
}

func checksOf(c result.CaseResult, name func(result.Finding) string) (checks []string) {
	for _, f := range c.Findings {
		if !f.Verdict.Deviation() {
			continue
		}
		check := cmp.Or(f.Checked, f.Law) + "#" + name(f)
		if f.Verdict != c.Verdict {
			check += "/" + string(f.Verdict)
		}
		checks = append(checks, check)
	}
	slices.Sort(checks)
	return checks
}

var hasID = regexp.MustCompile(`#\d*[^\d/ ]`)

// matches reports whether c deviates as e says. Without ids either identity will do: rewording a check keeps its number, and adding a
// check before it keeps its wording.
func (e BaselineEntry) matches(c result.CaseResult) bool {
	// Whether a second attempt confirms a race is chance too. The checks still tell a lax from a fail.
	if e.Intermittent && e.Checks != "" && (e.Verdict == result.Inconclusive || c.Verdict == result.Inconclusive) {
		c.Verdict = e.Verdict
	}
	switch {
	case e.Verdict != c.Verdict, e.Crash != "" && c.Crash() != "" && e.Crash != c.Crash():
		return false
	case hasID.MatchString(e.Checks):
		return byID(c) != "" && e.testedIn(c) == byID(c)
	}
	return e.Fingerprint == "" || e.Fingerprint == c.Fingerprint() || e.Checks != "" && e.Checks == byNumber(c) || e.leftToMonitor(c)
}

// leftToMonitor reports whether only the monitor sees c deviate, and from exactly the laws of e. A scenario leaves checks to the monitor
// that its case once made itself, under other numbers and in other words.
func (e BaselineEntry) leftToMonitor(c result.CaseResult) bool {
	var laws []string
	for _, f := range c.Findings {
		if !f.Verdict.Deviation() {
			continue
		}
		if !f.Monitored {
			return false
		}
		laws = append(laws, cmp.Or(f.Checked, f.Law))
	}
	listed := e.ListedLaws()
	slices.Sort(laws)
	slices.Sort(listed)
	return laws != nil && !c.InWatch && slices.Equal(slices.Compact(laws), slices.Compact(listed))
}

// testedIn returns the checks of e, except those that c does not show and whose law it could not test.
func (e BaselineEntry) testedIn(c result.CaseResult) string {
	shown := strings.Fields(byID(c))
	return strings.Join(slices.DeleteFunc(strings.Fields(e.Checks), func(check string) bool {
		law, _, _ := strings.Cut(check, "#")
		return slices.Contains(c.UntestedLaws, law) && !slices.Contains(shown, check)
	}), " ")
}

// forAny returns e as the excuse for any deviation with that verdict.
func (e BaselineEntry) forAny(v result.Verdict) BaselineEntry {
	e.Verdict, e.Fingerprint, e.Checks, e.Crash = v, "", "", ""
	return e
}
