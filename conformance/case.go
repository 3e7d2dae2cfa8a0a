package conformance

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
)

// A Case is one test of a target. It cites the laws that it checks.
type Case struct {
	// ID is stable, lower case and slash-separated: protocol, role, group, name, as in
	// stomp/server/ack/client-mode-is-cumulative.
	ID string
	// Title says in a few words what the target is asked to do.
	Title string
	// Laws are the ids of the laws that a failure would break.
	Laws []string
	// Versions are the protocol versions to run under, with one [Instance] each. If nil, there is one instance, which picks its own
	// version.
	Versions []string
	Needs    Needs
	// Alone prevents other cases from running at the same time. Set it if the case puts the target under load or measures time.
	Alone bool
	// Idles marks an Alone case that mostly waits, and is no load. It is first tried in parallel with the last of the other cases, or the
	// first if it is Long, and runs alone only if it does not pass there. In a campaign, a generator that idles and is not Alone plays one
	// round, from the start and beside the rounds of all others.
	Idles bool
	// Explores marks a case that generates its input. It may take ExploreFactor times the case deadline, to shrink what it finds. Its
	// findings on nondeterministic software vary between runs, so outside a campaign it runs on a target other than the reference only if
	// [Selection.Only] selects it.
	Explores bool
	// Endless marks a generator that goes on until [T.TimeUp], in a campaign that has a time limit. Its rounds get a few seconds each.
	Endless bool
	// Opens marks a generator that works through a list. Such generators have the target to themselves at the beginning of a
	// campaign of 40 s or more, since the findings of others can use up its time.
	Opens bool
	// Last marks a case that plays a fixed sample of generated input, alone and after all others. It can leave out what they have
	// found. Its finding is confirmed by its steps; see [T.Steps].
	Last bool
	// Final marks a Last case that reads the gauges of the target, and may restart it. It runs after the other Last cases, which need an
	// old target, and with nothing beside it. It also ends a campaign. On the reference it runs only if [Selection.Only] selects it.
	Final bool
	// Apart marks a case whose findings need an input that no other case has, so that a Last case does not take its own for those.
	Apart bool
	// Monitored marks a case that only provokes, and leaves the judging to a monitor. All its findings count as [Break.Monitored].
	Monitored bool
	// Long marks a case that takes seconds on a healthy target. Such cases start first, so that the run does not end by waiting for one.
	// go test plays them on virtual time.
	Long bool
	// Races marks a case that looks for a race in the target. go test plays it on real time, since on virtual time the target finishes
	// all its work in the shortest pause.
	Races bool
	// Reuses lets the first attempt run in a testee process that an earlier case has kept; see [Testee.Keep]. Any verdict but pass and
	// info is then repeated in a new process.
	Reuses bool
	// Lasts is the duration of a load test. It extends the deadline. Such a case is not repeated to confirm its verdict, so its findings
	// must not depend on timing.
	Lasts time.Duration
	// Waits is how long the case pauses on purpose. It extends the deadline.
	Waits time.Duration
	// Feature makes the case a question of a compatibility report, which it answers with [T.Supports].
	Feature *result.Feature
	// Before, on a Last case, is called after the probe and before any case, to note how the target behaves while it is young. Its
	// verdict is recorded only if it kills the target for good. Such a case also ends a campaign.
	Before func(ctx context.Context, t *T)
	// Run performs the test and reports through t. Methods of t such as [T.Stop] end it early. It must not use t after it has returned.
	Run func(ctx context.Context, t *T)

	steps       json.RawMessage     // of a campaign's finding that is being confirmed
	input       []byte              // of a Fuzzer
	brief       bool                // see [Fuzzer.Brief]
	earlier     casecontext.Earlier // of a case that comes last
	healthCheck bool
	side        Side      // that a case of a watch is about
	until       time.Time // after which a campaign's round starts no session; zero: no limit
	end         time.Time // of the campaign's search
}

// ExploreFactor multiplies the deadline of a case marked Explores.
const ExploreFactor = 6

// Needs are the requirements of a case. If the target lacks an option or transport, the case is unsupported.
type Needs struct {
	// Options are names of capabilities that a profile or the probe can declare absent.
	Options []string
	// Transports are the transports over which the case can run; nil: all.
	Transports []string
	// Reference marks a case that tests the interface of Assay's reference. It does not run on other targets.
	Reference bool
}

// An Instance is a case under one protocol version.
type Instance struct {
	Case    *Case
	Version string // empty when the case picks its own
}

// ID returns the case's id with the version appended, as in stomp/server/…/name@1.2.
func (i Instance) ID() string {
	if i.Version == "" {
		return i.Case.ID
	}
	return i.Case.ID + "@" + i.Version
}

// Instances returns one instance for each case and version, in order.
func Instances(cases []Case) []Instance {
	var out []Instance
	for i := range cases {
		c := &cases[i]
		if len(c.Versions) == 0 {
			out = append(out, Instance{Case: c})
			continue
		}
		for _, v := range c.Versions {
			out = append(out, Instance{Case: c, Version: v})
		}
	}
	return out
}

// ValidateCases returns the first structural error in cases: a duplicate or malformed id, a case without laws or without a Run function,
// a law cited twice, or a law for which known returns false.
func ValidateCases(cases []Case, known func(law string) bool) error {
	seen := map[string]bool{}
	for _, c := range cases {
		switch {
		case c.ID == "" || c.ID != strings.ToLower(c.ID) || strings.ContainsAny(c.ID, " @*?[]{}"):
			return fmt.Errorf("case id %q is not a lower-case path", c.ID)
		case seen[c.ID]:
			return fmt.Errorf("case id %q is used twice", c.ID)
		case len(c.Laws) == 0:
			return fmt.Errorf("case %s cites no law", c.ID)
		case c.Run == nil:
			return fmt.Errorf("case %s has nothing to run", c.ID)
		}
		seen[c.ID] = true
		for i, law := range c.Laws {
			if !known(law) {
				return fmt.Errorf("case %s cites unknown law %s: a law that is not built in belongs in Suite.Laws", c.ID, law)
			}
			if slices.Contains(c.Laws[:i], law) {
				return fmt.Errorf("case %s cites %s twice", c.ID, law)
			}
		}
	}
	return nil
}

// CaseEvidence returns one item of evidence for each law that each case cites.
func CaseEvidence(cases []Case) []Evidence {
	var out []Evidence
	for _, c := range cases {
		for _, law := range c.Laws {
			out = append(out, Evidence{Law: law, Kind: ByCase, Where: c.ID})
		}
	}
	return out
}
