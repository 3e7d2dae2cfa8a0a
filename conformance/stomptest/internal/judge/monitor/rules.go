package monitor

import (
	"slices"

	"github.com/assay/assay/conformance"
)

// A rule is one check of a law. Baselines know a finding by its reason.
type rule struct {
	side                  conformance.Side
	law, reason, expected string
	index                 int

	loose bool // a break is at most lax
	timed bool // it rests on a deadline
	racy  bool // the same exchange may not show it again
}

var rules []*rule

func newRule(side conformance.Side, law, reason, expected string, options ...func(*rule)) *rule {
	r := &rule{side: side, law: "STOMP-" + law, reason: reason, expected: expected, index: len(rules)}
	for _, option := range options {
		option(r)
	}
	rules = append(rules, r)
	return r
}

func loose(r *rule) { r.loose = true }
func timed(r *rule) { r.timed = true }
func racy(r *rule)  { r.racy = true }

// bothSides returns a rule for each side.
func bothSides(law, reason, expected string, options ...func(*rule)) [2]*rule {
	return [2]*rule{client: newRule(client, law, reason, expected, options...), server: newRule(server, law, reason, expected, options...)}
}

// Laws returns the laws that the monitor checks of a side, sorted.
func Laws(side conformance.Side) (laws []string) {
	for _, r := range rules {
		if r.side == side {
			laws = append(laws, r.law)
		}
	}
	slices.Sort(laws)
	return slices.Compact(laws)
}
