package conformance

import (
	"slices"
	"strings"
	"time"
)

// Capabilities are the features of a target that the probe detected.
type Capabilities struct {
	Versions []string // protocol versions it negotiated
	// Transports are the values of [Needs.Transports] over which a client connected; nil for a target that is dialled.
	Transports []string
	Software   string // the name and version that it reports
	// Missing maps options that the target should support, but that did not work, to the case that tests them and the reason, as "ID: reason". A case that
	// needs one is blocked, unless the profile lists the option as unsupported.
	Missing map[string]string
	// Absent maps options that the target lacks, as the specification allows, to the reason. A case that needs one is unsupported.
	Absent map[string]string
	// Untried lists the options of Absent that the target may have, and that Assay could not try. See [T.CannotTest].
	Untried []string
	// Pointless maps options that mean nothing for this kind of target to the reason. A case that needs one is not run, or is
	// unsupported if the baseline says that it has held.
	Pointless map[string]string
	Settings  map[string]string // values that the probe chose, such as the host header
	RTT       time.Duration     // round trip of one request
	// Behaviour lists, for the report, the target's choices where the specification leaves one.
	Behaviour []Note
	// Silent says, with the remedy, that no message or event of the target was seen. A baseline of such a run would stay green while
	// next to nothing is tested, so the command writes none.
	Silent string
	// Caveat says in whole sentences what a reader of a green run must know that it has not tested. Reports print it at their top.
	Caveat string
	// SideBySide are globs over the ids of Alone cases that do not disturb each other on this target. They are tried as if they idled;
	// see [Case.Idles].
	SideBySide []string
	// State is suite-specific data, shared by all cases of the run.
	State any
}

// unmet returns the result of an instance that cannot run on the target.
func (e *environment) unmet(in Instance) (res CaseResult, unmet bool) {
	if asked := e.cfg.Profile.Versions; in.Version != "" && len(asked) > 0 && !slices.Contains(asked, in.Version) {
		return blank(in, Unsupported, "profile: versions does not list "+in.Version), true
	}
	if in.Version != "" && e.caps.Versions != nil && !slices.Contains(e.caps.Versions, in.Version) {
		return blank(in, Unsupported, "the target does not negotiate version "+in.Version), true
	}
	for _, option := range in.Case.Needs.Options {
		reason, pointless := e.caps.Pointless[option]
		switch {
		case pointless && e.cfg.Baseline.Holds(in.ID()):
			return blank(in, Unsupported, reason), true // the target has lost a feature, which has to be red
		case pointless:
			return blank(in, NotRun, reason), true
		}
	}
	for _, option := range in.Case.Needs.Options {
		if reason, ok := e.cfg.Profile.Unsupported[option]; ok {
			return blank(in, Unsupported, "profile: "+option+": "+reason), true
		}
		if reason, ok := e.caps.Absent[option]; ok {
			res = blank(in, Unsupported, "probe: "+option+": "+reason)
			res.Absent, res.Applies = option, slices.Contains(e.caps.Untried, option)
			return res, true
		}
	}
	if n := in.Case.Needs.Transports; n != nil && !slices.ContainsFunc(e.transports(), func(by string) bool { return slices.Contains(n, by) }) {
		reason := "needs a run over " + strings.Join(n, " or ") + ", and this one is over " + strings.Join(e.transports(), " and ")
		return blank(in, Unsupported, reason), true
	}
	for _, option := range in.Case.Needs.Options {
		if reason, ok := e.caps.Missing[option]; ok {
			res = blank(in, Blocked, reason)
			res.BlockedBy, _ = res.Blocker()
			return res, true
		}
	}
	return res, false
}

// transports returns those over which the target can be judged.
func (e *environment) transports() []string {
	switch ref := e.reference; {
	case e.cfg.Adapter != nil:
		return []string{"exec"}
	case ref == nil && e.caps.Transports != nil:
		return e.caps.Transports
	case ref == nil:
		return []string{e.cfg.Target.Scheme}
	case ref.Transports == nil:
		return []string{"tcp"}
	default:
		return ref.Transports
	}
}
