package parts

import (
	"cmp"
	"slices"
	"time"

	"github.com/assay/assay/model/partlaw"
)

// DedupeTable is the role that dedupemodel judges.
var DedupeTable = &Role{
	Name: "dedupe-table", Title: "Dedupe table",
	Laws:      []string{partlaw.DedupeRepeat, partlaw.DedupeDistinct, partlaw.DedupeExpiry, partlaw.DedupeReopen},
	newPlayer: newDedupePlayer, draw: drawDedupe, closing: []Step{againLast(3)}, bound: dedupeBound, quantities: dedupeQuantities,
	traffic: func(_ Contract, n int) []Step { return []Step{fill(n)} },
	checks: []Check{
		{Name: "repeats", Title: "repeated keys, up to the capacity or the volume", Laws: []string{partlaw.DedupeRepeat}, scripts: repeatScripts},
		{
			Name: "related-keys", Title: "keys that are alike", scripts: relatedKeyScripts,
			Laws: []string{partlaw.DedupeDistinct, partlaw.DedupeRepeat}, Unreached: "the table refused the keys", provokes: onAnyPart,
		},
		{
			Name: "retention", Title: "repeats just before the retention ends", Laws: []string{partlaw.DedupeRepeat}, scripts: retentionScripts, Timed: true,
			Needs: func(c Contract) string { return unless(c.Timed(), "Retention") },
		},
		{
			Name: "expiry", Title: "claims of keys that have expired", Laws: []string{partlaw.DedupeExpiry}, scripts: expiryScripts, Timed: true,
			Needs: func(c Contract) string { return unless(c.Dedupe.ForgetsAfter > 0, "ForgetsAfter") },
			skips: func(c Contract) string { return when(c.forgetsAfter() == 0, c.forgetsTooLate()) },
		},
		{
			Name: "release", Title: "claims of keys that were released", scripts: releaseScripts,
			Laws:  []string{partlaw.DedupeExpiry, partlaw.DedupeRepeat},
			Needs: func(c Contract) string { return unless(c.Releases, "Releases") },
		},
		{
			Name: "window", Title: "late numbers within the window and before it", scripts: numberWindowScripts,
			Laws:  []string{partlaw.DedupeRepeat, partlaw.DedupeDistinct},
			Needs: func(c Contract) string { return unless(c.Dedupe.Window > 0, "Window") },
		},
		{
			Name: "wrap-around", Title: "late numbers where numbers start again", scripts: numberWrapScripts, mark: markWrapped,
			Laws:  []string{partlaw.DedupeRepeat, partlaw.DedupeDistinct},
			Needs: func(c Contract) string { return unless(c.WrapAfter > 0, "WrapAfter") },
		},
		{
			Name: "reopen", Title: "repeats after a reopen", Laws: []string{partlaw.DedupeReopen}, scripts: reopenScripts,
			Needs: func(c Contract) string { return unless(c.Durable, "Durable") },
		},
		{
			Name: "kill", Title: "repeats after a kill", Laws: []string{partlaw.DedupeReopen}, scripts: killScripts,
			Needs: func(c Contract) string { return unless(c.SurvivesKill, "SurvivesKill") },
		},
		{Name: "volume", Title: "100,000 keys, or the stated volume", Laws: []string{partlaw.DedupeRepeat, partlaw.DedupeDistinct}, scripts: dedupeVolumeScripts},
	},
}

var reopen = Step{Op: stepReopen}

func fill(n int) Step { return Step{Op: stepFill, N: n} }

func againLast(n int) Step { return Step{Op: stepAgain, N: n, At: int64(n - 1)} }

// fitting returns n, or the capacity if that is less.
func fitting(c Contract, n int) int { return min(n, cmp.Or(c.Dedupe.Capacity, n)) }

func repeatScripts(c Contract) [][]Step {
	n := min(cmp.Or(c.Dedupe.Capacity, 20), c.Volume())
	return [][]Step{
		append([]Step{fill(fitting(c, 2))}, slices.Repeat([]Step{againLast(2)}, 300)...),
		{fill(n), againLast(n), fill(n + 1), againLast(n)},
	}
}

func relatedKeyScripts(c Contract) (scripts [][]Step) {
	for _, pair := range c.relatedKeys() {
		scripts = append(scripts, []Step{pair[0], pair[1], pair[1], pair[0]}, []Step{pair[1], pair[0]})
	}
	return scripts
}

func retentionScripts(c Contract) (scripts [][]Step) {
	retention := c.Dedupe.Retention
	if c.Clock == RealClock {
		// Each look is at another key, since a repeat may renew one.
		n := fitting(c, realLooks)
		return [][]Step{append([]Step{fill(n)}, towardsEnd(retention, func(i int) Step { return Step{Op: stepAgain, N: 1, At: int64(i % n)} })...)}
	}
	almost := advance(retention - time.Millisecond)
	// A table that sweeps or rotates on a schedule forgets early only the keys that come at certain times.
	for _, offset := range []time.Duration{0, retention / 3, retention - time.Millisecond} {
		scripts = append(scripts, []Step{
			fill(1), advance(offset), fill(1), almost, againLast(1), fill(1), againLast(2),
			advance(2 * time.Millisecond), againLast(3), almost, againLast(3),
		})
	}
	n := fitting(c, c.scaled(1100))
	return append(scripts, []Step{fill(n), advance(retention / 2), fill(n), almost, againLast(n), fill(n), againLast(2 * n)})
}

func expiryScripts(c Contract) [][]Step {
	late, half, n := advance(c.Dedupe.ForgetsAfter+time.Millisecond), c.Dedupe.Retention/2, fitting(c, c.scaled(1100))
	if c.Clock == RealClock {
		// The second key is repeated halfway, which must not renew it.
		rest := c.forgetsAfter() - half + 2*clockError + time.Millisecond
		return [][]Step{{fill(2), advance(half), againLast(1), advance(rest), againLast(2), againLast(2)}}
	}
	return [][]Step{
		{fill(1), late, againLast(1), againLast(1), advance(half), againLast(1), advance(c.Dedupe.ForgetsAfter - half + 2*time.Millisecond), againLast(1)},
		{fill(n), late, againLast(1), againLast(n)},
	}
}

func reopenScripts(c Contract) [][]Step {
	n := fitting(c, c.scaled(1100))
	scripts := [][]Step{{fill(1), reopen, againLast(1), fill(1), reopen, reopen, againLast(2), fill(n), reopen, againLast(n)}}
	if c.advances() {
		almost := advance(c.Dedupe.Retention - time.Millisecond)
		scripts = append(scripts, []Step{almost, fill(1), almost, reopen, againLast(1)})
	}
	for _, pair := range c.relatedKeys() {
		scripts = append(scripts, []Step{pair[0], reopen, pair[0], pair[1], reopen, pair[1]})
	}
	return scripts
}

func killScripts(c Contract) [][]Step {
	kill, n := Step{Op: stepKill}, fitting(c, 20)
	return [][]Step{{fill(1), kill, againLast(1), fill(n), kill, againLast(n)}}
}

func releaseScripts(c Contract) [][]Step {
	release, n := Step{Op: stepRelease, N: 1}, fitting(c, 20)
	scripts := [][]Step{
		{fill(fitting(c, 2)), release, againLast(2), againLast(2), release, againLast(1)},
		// What is left of the first claim must not end the second.
		{fill(1), release, againLast(1), fill(n - 1), againLast(n)},
	}
	if half := advance(c.Dedupe.Retention / 2); c.advances() {
		scripts = append(scripts, []Step{fill(1), half, release, againLast(1), advance(c.Dedupe.Retention - time.Millisecond), againLast(1)})
	}
	if c.Durable {
		scripts = append(scripts, []Step{fill(1), release, reopen, againLast(1), reopen, release, againLast(1)})
	}
	for _, pair := range c.relatedKeys() {
		first, second := pair[0], pair[1]
		first.Op, second.Op = stepRelease, stepRelease
		scripts = append(scripts, []Step{pair[0], pair[1], first, pair[1], pair[0], second, pair[0], pair[1]})
	}
	return scripts
}

func dedupeBound(c Contract) bound {
	d := c.Dedupe
	switch {
	case d.Window > 0:
		return bound{entries: d.Window, kinds: []int64{consecutiveKeys}}
	case d.Capacity > 0:
		// The capacity may be that of each scope.
		return bound{entries: d.Capacity, kinds: []int64{consecutiveKeys}}
	case d.ForgetsAfter > 0 && c.Unscoped:
		return bound{byTime: true, kinds: []int64{consecutiveKeys}}
	case d.ForgetsAfter > 0:
		return bound{byTime: true, kinds: []int64{consecutiveKeys, scopedKeys}}
	}
	return bound{}
}

func dedupeVolumeScripts(c Contract) [][]Step {
	scattered := func(n int) Step { return Step{Op: stepFill, N: n, At: scatteredKeys} }
	kept := fitting(c, c.Volume()+1)
	steps := pastMilestones(c, scattered, Step{Op: stepAgain, N: 1, At: int64(kept - 1)}, againLast(fitting(c, 4)))
	if c.Durable {
		steps = append(steps, reopen)
	}
	return [][]Step{{{Op: stepFill, N: c.scaled(1100), At: scopedKeys}, againLast(fitting(c, c.scaled(1100)))}, append(steps, againLast(kept))}
}

func drawDedupe(c Contract, src *source) []Step {
	if c.Dedupe.Window > 0 {
		return drawNumbers(c, src)
	}
	if c.Releases && src.below(6) == 0 {
		return []Step{{Op: stepRelease, N: 1, At: int64(src.below(3))}}
	}
	switch choice := src.below(16); {
	case choice < 3:
		return []Step{{Op: stepFill, N: src.count(c.Dedupe.Capacity), At: int64(src.below(3))}}
	case choice < 5:
		pairs := c.relatedKeys()
		return pairs[(src.below(256)<<8+src.below(256))%len(pairs)][:]
	case choice < 8:
		return []Step{claim(oneOf(src, "a", "b"), oneOf(src, "1", "2", "3"))}
	case choice < 11 && c.Timed():
		return []Step{src.pause(oneOf(src, c.Dedupe.Retention, max(c.Dedupe.Retention, c.Dedupe.ForgetsAfter)))}
	case choice == 11 && c.Durable:
		return []Step{reopen}
	case choice == 12:
		// Any character may be the separator of a joined key.
		separator := string(rune(src.below(256)))
		return []Step{claim("a"+separator+"b", "c"), claim("a", "b"+separator+"c")}
	}
	return []Step{{Op: stepAgain, N: 1 + src.below(3), At: int64(src.count(c.Dedupe.Capacity) - 1)}}
}
