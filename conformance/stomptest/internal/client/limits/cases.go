package limits

import (
	"context"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/client/clientlimits"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
)

// The laws of a stated limit.
const (
	receivedLaw = "STOMP-LIMIT-021"
	earlyLaw    = "STOMP-LIMIT-022"
	heldLaw     = "STOMP-LIMIT-023"
	fatalLaw    = "STOMP-LIMIT-024"
)

// An enforcement is the test of one limit.
type enforcement struct {
	name framelimits.Name
	what string // that it counts
	most int    // the largest number that can be tried
	// laws begin with that of the limit itself.
	laws []string
	// own are MoonSTOMP's laws for its own number, which the same test decides. Only the first is about what must fit.
	own []string
}

const mostCounted = 10_000

var enforced = []enforcement{
	{framelimits.Line, "a received line", parsefuzz.MostBytes, []string{receivedLaw, earlyLaw, fatalLaw}, []string{"STOMP-LIMIT-001"}},
	{framelimits.Headers, "the headers of a received frame", 4096, []string{receivedLaw, earlyLaw, fatalLaw}, []string{"STOMP-LIMIT-003"}},
	{framelimits.Body, "a received body", parsefuzz.MostBytes, []string{receivedLaw, earlyLaw, fatalLaw}, []string{"STOMP-LIMIT-004"}},
	{framelimits.Frame, "a received frame", parsefuzz.MostBytes, []string{receivedLaw, earlyLaw, fatalLaw}, nil},
	{framelimits.SendLine, "a header that is sent", miB, []string{heldLaw}, []string{"STOMP-LIMIT-009"}},
	{framelimits.SendHeaders, "the headers of a SEND", 4096, []string{heldLaw}, []string{"STOMP-LIMIT-010"}},
	{framelimits.SendBody, "a body that is sent", parsefuzz.MostBytes, []string{heldLaw}, []string{"STOMP-LIMIT-011"}},
	{framelimits.Subscriptions, "subscriptions", mostCounted, []string{heldLaw}, []string{"STOMP-LIMIT-014"}},
	{framelimits.Transactions, "open transactions", mostCounted, []string{heldLaw}, []string{"STOMP-LIMIT-015"}},
	{framelimits.Receipts, "receipts that are owed", mostCounted, []string{heldLaw}, []string{"STOMP-LIMIT-016"}},
	{framelimits.Unacknowledged, "unacknowledged messages", mostCounted, []string{heldLaw, fatalLaw}, []string{"STOMP-LIMIT-017"}},
	{framelimits.Queue, "messages that the application does not read", mostCounted, []string{heldLaw, fatalLaw}, []string{"STOMP-WAIT-001", "STOMP-WAIT-008"}},
	{framelimits.QueueBytes, "the bytes of messages that the application does not read", 64 * miB, []string{heldLaw, fatalLaw}, nil},
	{framelimits.Waiters, "calls that wait for an event", mostCounted, []string{heldLaw, fatalLaw}, []string{"STOMP-WAIT-004"}},
	{framelimits.WriteBuffer, "writes that the broker does not read", 64 * miB, []string{heldLaw}, nil},
}

// needs are the capabilities without which a limit cannot be reached.
var needs = map[framelimits.Name][]string{
	framelimits.SendLine: {driver.OwnHeaders}, framelimits.SendHeaders: {driver.OwnHeaders}, framelimits.Transactions: {traits.Transactions},
	framelimits.Receipts: {traits.Receipts}, framelimits.Unacknowledged: {driver.ChoiceOfAck}, framelimits.Queue: {driver.LeavesUnread},
	framelimits.QueueBytes: {driver.LeavesUnread}, framelimits.Waiters: {driver.Waits},
}

func enforcementOf(name framelimits.Name) (e enforcement, known bool) {
	i := slices.IndexFunc(enforced, func(e enforcement) bool { return e.name == name })
	if i < 0 {
		return e, false
	}
	return enforced[i], true
}

// Stated is the option of a profile that states any limit.
const Stated = "limits"

func option(name framelimits.Name) string { return Stated + "." + string(name) }

// Probe is that of the driver. It also rules out the cases of the limits that the profile does not state.
func Probe(ctx context.Context, t *conformance.T) conformance.Capabilities {
	caps := driver.Probe(ctx, t)
	caps.Pointless = map[string]string{Stated: "the profile states no limits"}
	for _, e := range enforced {
		if statedOf(t).Of(e.name) == 0 {
			caps.Pointless[option(e.name)] = "the profile does not state limits." + string(e.name)
		} else {
			delete(caps.Pointless, Stated)
		}
	}
	return caps
}

// Cases returns a case for each limit that a profile can state, and one for memory that is reserved without any.
func Cases() []conformance.Case {
	cases := []conformance.Case{declaredLengthCase()}
	for _, e := range enforced {
		cases = append(cases, conformance.Case{
			ID: "stomp/client/limit/" + string(e.name), Title: "the stated limit on " + e.what + " is exact", Laws: slices.Concat(e.laws, e.own),
			Needs: conformance.Needs{Options: append([]string{option(e.name)}, needs[e.name]...)}, Waits: waitsOfACase,
			Run: func(_ context.Context, t *conformance.T) { e.run(t, statedOf(t)) },
		})
	}
	return cases
}

// Own returns the case of a limit under another id. It holds the reference to its own numbers, whatever the profile states.
func Own(id, title string, name framelimits.Name) conformance.Case {
	e, _ := enforcementOf(name)
	return conformance.Case{
		ID: "stomp/client/own/limit/" + id, Title: title, Laws: slices.Concat(e.own, e.laws), Needs: conformance.Needs{Reference: true},
		Waits: waitsOfACase, Run: func(_ context.Context, t *conformance.T) { e.run(t, clientlimits.MoonSTOMP()) },
	}
}

// waitsOfACase extends its deadline, since it has a dozen sessions.
const waitsOfACase = time.Minute

// drawnSequences is how many a case plays after its fixed ones.
const drawnSequences = 2

// run plays each sequence in a session of its own, since most end theirs.
func (e enforcement) run(t *conformance.T, limits clientlimits.Limits) {
	if n := limits.Of(e.name); n > e.most {
		t.Inconclusive("limits.%s is %d, and Assay tries up to %d; give the client a lower limit for this test", e.name, n, e.most)
	}
	sequences := fixedSequences(e.name, limits)
	for range drawnSequences {
		sequences = append(sequences, drawSequence(e.name, limits, t.Rand())...)
	}
	var reached sides
	for _, q := range sequences {
		res := t.Try(driver.Keeping(driver.Run(func(c *driver.T) { q.play(c, limits, &reached) })))
		t.Adopt(res, res.Findings...)
		for _, note := range res.Notes {
			t.Note(note.Key, "%s", note.Value)
		}
		if t.Verdict() == conformance.Fail {
			break
		}
		passOn(t, res)
	}
	t.Untested(slices.DeleteFunc(slices.Concat(e.laws, e.own), func(law string) bool { return slices.Contains(reached.laws, law) })...)
	if t.Verdict() != conformance.Fail && !(reached.at && reached.over) {
		t.Inconclusive("no frame or call reaches limits.%s and is within the other stated limits", e.name)
	}
}

// passOn ends the case as a trial has ended that was not decided.
func passOn(t *conformance.T, trial conformance.CaseResult) {
	switch {
	case trial.Verdict.Decided():
	case trial.Verdict == conformance.Unsupported:
		t.Unsupported("%s", trial.Reason)
	case trial.Verdict == conformance.Blocked:
		prerequisite, reason := trial.Blocker()
		t.Blocked(prerequisite, "%s", reason)
	case trial.OutOfTime:
		t.OutOfTime("%s", trial.Reason)
	default:
		t.Inconclusive("%s", trial.Reason)
	}
}

// Generator returns the case of a campaign that draws sequences for all stated limits.
func Generator() conformance.Case {
	var laws []string
	for _, e := range enforced {
		laws = slices.Concat(laws, e.laws, e.own)
	}
	slices.Sort(laws)
	return conformance.Case{
		ID: "stomp/client/fuzz/limits", Title: "the stated limits are exact, in any order of calls and however the bytes are split",
		Laws: slices.Compact(laws), Needs: conformance.Needs{Options: []string{Stated}}, Explores: true, Run: runGenerator,
	}
}

func runGenerator(_ context.Context, t *conformance.T) {
	limits, c := statedOf(t), driver.Of(t)
	var names []framelimits.Name
	for _, e := range enforced {
		lacks := slices.ContainsFunc(needs[e.name], func(option string) bool { return !c.Has(option) })
		if n := limits.Of(e.name); n > 0 && n <= e.most && !lacks && drawSequence(e.name, limits, rand.New(rand.NewPCG(1, 1))) != nil {
			names = append(names, e.name)
		}
	}
	if names == nil {
		t.Unsupported("no stated limit has generated sequences that the testee can play")
	}
	generate.Inputs[sequence]{
		Runs: 8, AtOnce: 2,
		Draw:     func(r *rand.Rand) sequence { return drawSequence(names[r.IntN(len(names))], limits, r)[0] },
		Features: sequence.features,
		Check: func(q sequence) driver.CaseFunc {
			return driver.Run(func(c *driver.T) { q.play(c, limits, &sides{}) })
		},
	}.Judge(t)
}
