// Package partsuite is the suite "parts": the checks of package parts, played through an adapter (spec/adapter-parts.md).
package partsuite

import (
	"context"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/parts"
	"github.com/assay/assay/conformance/internal/suite/suitedef"
)

const protocol = "parts"

// Suite returns the suite.
func Suite() *conformance.Suite {
	s := &conformance.Suite{
		Name: protocol, Protocol: protocol, Title: "Part", Schemes: []string{"exec"}, Laws: suitedef.LawsOf(protocol), Probe: probe,
		Parallel: 1, Share: oneAtATime(),
		SelfTest: []string{"parts/*/{resume,gaps,below-cap,overflow,isolation,leaving,order,duplicates,window,repeats}"},
		Reference: func(context.Context) (*conformance.Reference, error) {
			return &conformance.Reference{
				Adapter: serveReference, Transports: []string{"exec"}, Stop: func() {},
				Profile: conformance.Profile{Name: "ref", Title: "Assay's event bus and substrate", Deadlines: suitedef.InProcessDeadlines()},
			}, nil
		},
	}
	for _, law := range s.Laws {
		s.Invariants = append(s.Invariants, law.ID)
	}
	for _, role := range parts.Roles() {
		for _, check := range role.Checks() {
			s.Cases = append(s.Cases, newCase(role, check, false))
			if check.Drawn() {
				s.Generators = append(s.Generators, newCase(role, check.WithoutScripts(), true))
			}
		}
	}
	return s
}

// silenceTime lets a case wait out two answers that do not come.
const silenceTime = 40 * time.Second

// extraTime is what a check gets beyond the deadline of a case. A part in a store needs that long for the full volume.
func extraTime(check parts.Check) time.Duration {
	if check.Name == "volume" {
		return 30 * time.Second
	}
	return 0
}

// freeingTime is the most that the check of bounds gets besides, to wait until a part with a clock of its own has freed its entries.
func freeingTime(check parts.Check) time.Duration {
	if check.Name == "bounded" {
		return time.Minute
	}
	return 0
}

func newCase(role *parts.Role, check parts.Check, explores bool) conformance.Case {
	id := protocol + "/" + role.Name + "/" + check.Name
	if explores {
		id = protocol + "/" + role.Name + "/fuzz-" + check.Name
	}
	return conformance.Case{
		ID: id, Title: role.Title + ": " + check.Title, Laws: check.Laws, Explores: explores, Waits: extraTime(check) + freeingTime(check) + silenceTime,
		Needs: conformance.Needs{Options: []string{role.Name}},
		Run: func(_ context.Context, t *conformance.T) {
			found := t.Capabilities().State.(*described)
			(&checkRun{t: t, check: check, part: found.parts[role], language: found.language, answers: &found.answers, explores: explores}).run()
		},
	}
}

// described is what an adapter has said of its parts.
type described struct {
	parts    map[*parts.Role]*describedPart
	language *parts.Language
	answers  answers
}

// A describedPart gets its traits from the first case of its role.
type describedPart struct {
	parts.Contract
	newReply
	namespaced, calibrated bool
	// hangIsShrunk says that a case has the smallest form of a hang. Each try waits, so the others do without.
	hangIsShrunk bool
	sighted      map[string]*parts.Sighting // a hang or an exit in the calibration, by the check that has calibrated
	doubts       map[string]*parts.Doubt    // of earlier attempts, by check
}

// request returns what makes a new part.
func (p *describedPart) request() roleRequest {
	request := roleRequest{Role: p.Role.Name}
	if p.namespaced {
		request.Namespace = parts.NewNamespace()
	}
	return request
}

type turnKey struct{}

// oneAtATime lets no case run beside another, whatever the run allows. The parts of all processes may be in one store, which a factory
// empties, and then cases would both cause and hide each other's failures.
func oneAtATime() func(context.Context, conformance.Capabilities, *conformance.Case, conformance.Start) conformance.CaseResult {
	turn := make(chan struct{}, 1)
	return func(ctx context.Context, _ conformance.Capabilities, c *conformance.Case, start conformance.Start) conformance.CaseResult {
		// A trial has the turn of its case.
		if ctx.Value(turnKey{}) == nil {
			turn <- struct{}{}
			defer func() { <-turn }()
		}
		return start(context.WithValue(ctx, turnKey{}, true), c.Run)
	}
}

func probe(_ context.Context, t *conformance.T) conformance.Capabilities {
	hello := t.Greet(protocol, nil)
	found := &described{parts: map[*parts.Role]*describedPart{}, language: parts.Python, answers: answers{reply: t.Timing().Reply}}
	caps := conformance.Capabilities{Software: hello.Software, State: found, Pointless: map[string]string{}}
	var names []string
	for _, role := range parts.Roles() {
		names = append(names, role.Name)
		if !slices.Contains(hello.Roles, role.Name) {
			caps.Pointless[role.Name] = "the adapter has no " + role.Name
			continue
		}
		var reply description
		if err := t.TryAsk("describe", roleRequest{Role: role.Name}, &reply); err != nil {
			t.Inconclusive("the adapter does not describe its %s: %v", role.Name, err)
		}
		contract, err := parseContract(role, reply.Contract)
		if err != nil {
			t.Inconclusive("the contract of the %s is invalid: %v", role.Name, err)
		}
		if contract.SurvivesKill && !reply.Namespace {
			t.Inconclusive("the contract of the %s has survivesKill, so its factory has to take a namespace, by which a new process finds the storage", role.Name)
		}
		part := &describedPart{Contract: contract, namespaced: reply.Namespace, doubts: map[string]*parts.Doubt{}, sighted: map[string]*parts.Sighting{}}
		if err := t.TryAsk("new", part.request(), &part.newReply); err != nil {
			t.Inconclusive("the adapter cannot make a %s: %v", role.Name, err)
		}
		found.parts[role] = part
		if reply.Language == "javascript" {
			found.language = parts.JavaScript
		}
	}
	if len(found.parts) == 0 || len(found.parts) != len(hello.Roles) {
		t.Inconclusive("the adapter has the roles %q, which must be some of %q", hello.Roles, names)
	}
	return caps
}
