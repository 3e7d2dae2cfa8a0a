package conformance

import (
	"cmp"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/spec"
)

// Found reports whether the case has recorded a deviation from law.
func (t *T) Found(law string) bool {
	return t.found.has(func(f Finding) bool { return f.Law == law && f.Verdict.Deviation() })
}

// Verdict returns the case's verdict so far.
func (t *T) Verdict() Verdict {
	return t.found.verdictSoFar()
}

// Untested removes laws from the case's result, because they could not be checked on this target. A law with a finding stays in the
// result.
func (t *T) Untested(laws ...string) {
	t.found.update(func(f *findings) { f.untested = append(f.untested, laws...) })
}

// Step counts one check and returns its number.
func (t *T) Step() (n int) {
	t.found.update(func(f *findings) {
		f.step++
		n = f.step
	})
	return n
}

// Broken records that b.Law is broken; the case continues. The verdict follows from the law's level: fail for MUST, lax for SHOULD and
// info for MAY. A REFERENCE law gives fail on the reference and info on other targets. A law that does not apply to the session's version
// gives info.
func (t *T) Broken(b Break) { t.add(b, t.levelVerdict(b.Law)) }

// Loose is like [T.Broken], but gives at most lax. Use it for a MUST that is met loosely where the specification leaves room.
func (t *T) Loose(b Break) {
	if v := t.levelVerdict(b.Law); v != Fail {
		t.add(b, v)
		return
	}
	t.add(b, Lax)
}

// Chose records, as info, the target's choice where the specification leaves one.
func (t *T) Chose(law, reason, seen string) {
	t.add(Break{Law: law, Reason: reason, Seen: seen}, Info)
}

// Stop ends the case with the verdict recorded so far.
func (t *T) Stop() { runtime.Goexit() }

// Stopped calls [T.Broken] and ends the case.
func (t *T) Stopped(b Break) {
	t.Broken(b)
	t.Stop()
}

func (t *T) levelVerdict(id string) Verdict {
	law, ok := t.env.laws.Law(id)
	if !ok {
		panic("case cites unknown law " + id)
	}
	if t.inst.Version != "" && len(law.Versions) > 0 && !slices.Contains(law.Versions, t.inst.Version) {
		return Info
	}
	switch law.Level {
	case spec.Must:
		return Fail
	case spec.Should:
		return Lax
	case spec.Reference:
		if t.env.cfg.Target.Reference() {
			return Fail
		}
		return Info
	default:
		return Info
	}
}

func (t *T) add(b Break, v Verdict) {
	if !slices.Contains(t.inst.Case.Laws, b.Law) && !slices.Contains(t.env.suite.Invariants, b.Law) {
		panic("case decides " + b.Law + " without citing it")
	}
	t.keep(b, v)
}

// keep is add for a law that the case of a trial has cited.
func (t *T) keep(b Break, v Verdict) {
	if t.ctx.Err() != nil && !b.Recorded {
		// Every wait returns at once by now, so what is missing is not the target's fault.
		return
	}
	t.found.update(func(f *findings) {
		if b.Symptom == (Symptom{}) && v.Deviation() {
			b.Symptom = f.onFailure
		}
		found := t.findingOf(b, v)
		found.Step = f.step
		f.add(found)
		f.worsen(v, b.Reason)
	})
}

func (t *T) findingOf(b Break, v Verdict) Finding {
	law, _ := t.env.laws.Law(b.Law)
	return Finding{
		Law: b.Law, Level: string(law.Level), Verdict: v, Check: checkID(b), Reason: b.Reason,
		Expected: clip(b.Expected), Seen: clip(b.Seen), Timed: b.Timed, Monitored: b.Monitored || t.inst.Case.Monitored, Symptom: t.symptomOf(b, v),
	}
}

// checkID returns what tells a check from the others of its law in a case; empty if it has nothing but its words and its place.
func checkID(b Break) string {
	derived := strings.Trim(string(b.Symptom.Kind)+":"+b.Symptom.Subject, ":")
	return strings.Join(strings.Fields(cmp.Or(b.ID, derived)), "-")
}

func clip(s string) string {
	const limit = 600
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "") + "…"
}

// Inconclusive ends the case as inconclusive: Assay cannot decide it.
func (t *T) Inconclusive(format string, args ...any) { t.end(Inconclusive, format, args...) }

// OutOfTime ends the case as inconclusive for lack of time, where a faster machine might have decided it. The case is played again with
// longer deadlines and fewer cases beside it, and no baseline records it.
func (t *T) OutOfTime(format string, args ...any) {
	t.found.update(func(f *findings) { f.outOfTime = true })
	t.end(Inconclusive, format, args...)
}

// Unsupported ends the case as unsupported: the target lacks the feature that it tests.
func (t *T) Unsupported(format string, args ...any) { t.end(Unsupported, format, args...) }

// CannotTest ends the case as unsupported, although the target may have the feature: Assay would need too long for it, for example.
// Reports count the case among those that apply and were not decided.
func (t *T) CannotTest(format string, args ...any) {
	t.found.update(func(f *findings) { f.applies = true })
	t.end(Unsupported, format, args...)
}

// NoOccasion ends the case as unsupported, because the target was not in the state that the case needs. It may be in the next
// run, so a baseline keeps what it says of the case.
func (t *T) NoOccasion(format string, args ...any) {
	t.found.update(func(f *findings) { f.noOccasion = true })
	t.end(Unsupported, format, args...)
}

// Blocked ends the case as blocked: the named prerequisite did not hold.
func (t *T) Blocked(prerequisite, format string, args ...any) {
	t.found.update(func(f *findings) { f.blockedBy = cmp.Or(f.blockedBy, prerequisite) })
	t.end(Blocked, prerequisite+": "+format, args...)
}

func (t *T) end(v Verdict, format string, args ...any) {
	t.worse(v, format, args...)
	runtime.Goexit()
}

// worse lowers the verdict, if v is worse than what it is.
func (t *T) worse(v Verdict, format string, args ...any) {
	t.found.update(func(f *findings) { f.worsen(v, clip(fmt.Sprintf(format, args...))) })
}

// Note records an observation that does not affect the verdict.
func (t *T) Note(key, format string, args ...any) {
	t.found.update(func(f *findings) {
		if len(f.notes) < maxRepeated || !slices.ContainsFunc(f.notes, func(n Note) bool { return n.Key == key }) {
			f.notes = append(f.notes, Note{Key: key, Value: clip(fmt.Sprintf(format, args...))})
		}
	})
}

// Event adds an event to the transcript of the named connection.
func (t *T) Event(conn, text string) { t.record.Event(conn, text) }

// Watched records that the case waited for d to establish that something did not arrive (STOMP-INTEROP-002).
func (t *T) Watched(d time.Duration) {
	t.found.update(func(f *findings) { f.window = max(f.window, d) })
}

// OnFailure sets the symptom for subsequent failed checks that do not name their own. The zero Symptom clears it.
func (t *T) OnFailure(s Symptom) {
	t.found.update(func(f *findings) { f.onFailure = s })
}

// Sample adds an interval to the case's timeline.
func (t *T) Sample(s Sample) { t.shown.timeline = append(t.shown.timeline, s) }

// Promised records the violation of a guarantee that the user asked for. The verdict is fail, whatever the level of the law.
func (t *T) Promised(b Break) { t.add(b, Fail) }

// Sweep adds a sweep to the case's result.
func (t *T) Sweep(s Sweep) { t.shown.sweeps = append(t.shown.sweeps, s) }

// Supports answers the case's [Case.Feature]. A missing feature is no defect: the verdict is pass for one that works, and otherwise info.
func (t *T) Supports(s result.Support) {
	t.shown.support = &s
	if s.Status != result.SupportWorks {
		t.worse(Info, "%s", strings.TrimSuffix(string(s.Status)+": "+s.Detail, ": "))
	}
}

// Sent records bytes that the case has sent on a connection which is no [Conn].
func (t *T) Sent(conn string, p []byte) { t.record.Octets(conn, ">", p) }
