package judge

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
)

// RefusalLaw is broken by an ERROR, or an end of the connection, that answers nothing but valid frames.
const RefusalLaw = "STOMP-ERROR-014"

// Refused returns the finding of a refusal, still without a symptom. loose says that it is lax, and not a fail.
func Refused(r *validity.Refusal) (b conformance.Break, loose bool) {
	// A reset may have swallowed the ERROR, and 1.0 demands none.
	silent := r.Reply.Error == nil && r.Reply.Ended == conformance.EOF && r.Version != "1.0"
	loose = len(r.Suspects) == 0
	var commands []string
	for _, suspect := range r.Suspects {
		loose = loose || suspect.Leeway == validity.Unstated || suspect.Leeway == validity.ByError && !silent
		if !slices.Contains(commands, suspect.Command) {
			commands = append(commands, suspect.Command)
		}
	}
	what := "a session of valid frames goes on"
	if len(commands) == 1 {
		what = "a valid " + commands[0] + " is accepted"
	}
	if loose {
		what += ", unless the server has a reason of its own"
	}
	expected := "the session goes on"
	if commands != nil {
		expected += " after " + strings.Join(commands, ", ")
	}
	// Timed has the runner ask whether a target that closes is still alive.
	return conformance.Break{Law: RefusalLaw, Reason: what, Expected: expected, Seen: r.Reply.String(), Timed: r.Reply.Error == nil}, loose
}
