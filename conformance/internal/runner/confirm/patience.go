package confirm

import (
	"github.com/assay/assay/conformance/internal/files/profile"
	"github.com/assay/assay/conformance/result"
)

// A Patience says for how long an attempt waits. One observation at a long deadline tells the verdict at every shorter one. The zero
// value gives the usual deadlines.
type Patience struct {
	degree degree
	// strict leaves the close deadline as it is. An attempt whose pass is taken as the verdict must not forgive a late close.
	strict bool
}

type degree int

const (
	usual degree = iota
	// doubled is for a doubt, and for a time that the target has to keep. A longer wait would meet the target's own timeouts.
	doubled
	// utmost is for an answer that has no set time. It is late, and not lost, until ten reply deadlines have passed.
	utmost
)

var (
	// Usual is the patience of a first attempt.
	Usual = Patience{}
	// ForDoubt is that for repeating a result which accuses nobody.
	ForDoubt = Patience{degree: doubled, strict: true}
	// ForSlowMachine is that for a case which is to get as far as it would on a fast machine.
	ForSlowMachine = Patience{degree: utmost, strict: true}
)

// UtmostScale multiplies the reply deadline of the last wait for an answer.
const UtmostScale = 10

// repeatedCase multiplies the deadline of a whole case that is repeated. No verdict rests on it, so it can be generous.
const repeatedCase = 4

// Of returns the deadlines with that patience.
func (p Patience) Of(t profile.Timing) profile.Timing {
	if p.degree == usual {
		return t
	}
	longer := t.Scaled(2)
	longer.Case = repeatedCase * t.Case
	if p.Utmost() {
		longer.Reply, longer.Case = UtmostScale*t.Reply, UtmostScale*t.Case
	}
	if p.strict {
		longer.Close = t.Close
	}
	return longer
}

// Utmost reports whether what has not come by the reply deadline counts as lost.
func (p Patience) Utmost() bool { return p.degree == utmost }

func (p Patience) String() string {
	return [...]string{"the usual deadlines", "twice the deadlines", "ten times the reply deadline"}[p.degree]
}

// needed returns with how much patience a result has to come again.
func needed(c result.CaseResult) Patience {
	p := Patience{strict: Unsure(c)}
	switch {
	case c.Unanswered || c.NeedsTime && Accuses(c):
		p.degree = utmost
	case Unsure(c) || c.CutShort:
		p.degree = doubled
	}
	for _, f := range c.Findings {
		switch {
		case Unsure(c) || !f.Timed || !f.Verdict.Deviation():
		case missedPromise(f):
			p.degree = max(p.degree, doubled)
		default:
			p.degree = utmost
		}
	}
	return p
}
