package conformance

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/search/campaign"
)

// Campaign returns the suite with only its generators (the cases marked Explores, and Generators), to be run with [Config.For].
// It keeps the cases that have a [Case.Before].
func (s *Suite) Campaign() *Suite {
	return s.WithCases(append(slices.DeleteFunc(slices.Clone(s.Cases), func(c Case) bool { return !c.Explores && c.Before == nil }), s.Generators...)...)
}

// ForReplay returns a suite that contains the case with the given id from a replay. That is s itself, unless id names a round of a
// campaign.
func (s *Suite) ForReplay(id string) *Suite {
	name, _, _ := strings.Cut(id, "@")
	c := s.Campaign()
	for _, one := range c.Cases {
		if one.ID != name && one.ID == campaign.WithoutRound(name) {
			one.ID = name
			c.Cases = []Case{one}
			return c
		}
	}
	return s
}

// Reported reports whether the campaign already has this finding, so that a generator can look for others.
func (t *T) Reported(law, reason string) bool {
	return slices.ContainsFunc([]string{law + reason, law + reason + t.Version()}, func(key string) bool {
		// The repeat that confirms a pending finding has to see it.
		return t.env.reported.Has(key) || t.Replaying() == nil && t.attempt == 1 && t.env.reported.Pending(key)
	})
}

// TimeUp reports whether the campaign is over or the case's context is done. A generator must then start no new session.
func (t *T) TimeUp() bool {
	until := t.until()
	return t.ctx.Err() != nil || !until.IsZero() && time.Now().After(until)
}

// until is zero if there is no limit, as in an attempt that confirms a round.
func (t *T) until() time.Time {
	if t.attempt > 1 {
		return time.Time{}
	}
	return t.inst.Case.until
}

// Parallel returns how many cases or trials may run at a time. The number drops while the target falls behind.
func (t *T) Parallel() int { return t.env.throttle.Limit() }

// Sessions returns how many sessions a generator should run: [Config.Sessions] if set, otherwise usual.
func (t *T) Sessions(usual int) int { return cmp.Or(t.env.cfg.Sessions, usual) }
