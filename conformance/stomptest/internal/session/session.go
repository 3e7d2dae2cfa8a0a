// Package session has the words for a STOMP session that the broker model judges. Such a session is a scenario that begins with the line
// "model", whether it is generated, kept in a corpus, replayed or written by a user. Each step of its life has a package:
//
//	generator  random choices, to a scenario; no I/O
//	guide      a scenario, to the steps of the player and to what was sent and seen
//	oracle     that, to a departure from the model; no I/O
//	reduce     a failing scenario, to a smaller one and to what it needs
//	coverage   what a play has reached, which guides the generator
//	stored     the sessions of earlier releases, to scenarios
//
// docs/contributing.md says what a new operation needs.
package session

import (
	"errors"
	"slices"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// A Step is one line of a session.
type Step = scenario.Step

// MaxPeers is how many connections the model judges.
const MaxPeers = 6

// Of returns the scenario of some steps.
func Of(steps []Step) *scenario.Scenario { return &scenario.Scenario{Model: true, Steps: steps} }

// Text returns the file of a session.
func Text(steps []Step) string { return Of(steps).Format() }

// Parse reads the [Text] of a session.
func Parse(text string) ([]Step, error) {
	all, err := scenario.Parse("the session", []byte(text), scenario.Vocabulary{})
	if err != nil {
		return nil, err
	}
	if len(all) > 1 || !all[0].Model {
		return nil, errors.New("the session is not one scenario that begins with the line: model")
	}
	return all[0].Steps, nil
}

// Lines returns the steps of lines that Assay itself has written. It panics at a mistake in one.
func Lines(lines ...string) []Step {
	steps, err := Parse("model\n" + strings.Join(lines, "\n"))
	if err != nil {
		panic(err)
	}
	return steps
}

// Edit returns a copy of a session after change has seen each step. It leaves out those that change has [Drop]ped.
func Edit(steps []Step, change func(*Step)) []Step {
	edited := make([]Step, 0, len(steps))
	for _, st := range steps {
		st.Frame.Headers = slices.Clone(st.Frame.Headers)
		edited = append(edited, st)
		last := &edited[len(edited)-1]
		if change(last); last.Do == scenario.Send && last.Of == "" {
			edited = edited[:len(edited)-1]
		}
	}
	return edited
}

// EditIf is [Edit] for the steps that match.
func EditIf(steps []Step, match func(Step) bool, change func(*Step)) []Step {
	return Edit(steps, func(st *Step) {
		if match(*st) {
			change(st)
		}
	})
}

// EditAt is [Edit] for one step.
func EditAt(steps []Step, at int, change func(*Step)) []Step {
	return slices.Concat(steps[:at], Edit(steps[at:at+1], change), steps[at+1:])
}

// Drop is the change that removes a step.
func Drop(st *Step) { *st = Step{} }

// Sends returns a match for the frames with one of those commands that the model's connections send.
func Sends(commands ...string) func(Step) bool {
	return func(st Step) bool { return st.Sends(commands...) && st.Of != scenario.Visitors }
}

// Does returns a match for the steps with an action.
func Does(action scenario.Action) func(Step) bool {
	return func(st Step) bool { return st.Do == action }
}

// Conn returns the number of a step's connection. It is 0 for a step without one, and for the visitors, beside which c0 sends.
func Conn(st Step) int { return max(0, slices.Index(scenario.ModelConns, st.Of)) }

// Peers returns how many connections a session names.
func Peers(steps []Step) (n int) {
	for _, st := range steps {
		n = max(n, Conn(st)+1)
	}
	return n
}

// Brief returns the line of a step, cut short if it has long texts.
func Brief(st Step) string {
	const longest = 240
	line := []rune(st.String())
	if len(line) > longest {
		return string(line[:longest]) + "…"
	}
	return string(line)
}
