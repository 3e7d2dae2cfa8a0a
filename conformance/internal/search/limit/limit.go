// Package limit finds the largest number at which a trial works, by doubling and bisection. It knows no protocol.
package limit

import (
	"errors"
	"time"

	"github.com/assay/assay/conformance/result"
)

// An Outcome is that of one trial. It has worked if Beyond is empty.
type Outcome struct {
	Beyond result.Beyond
	// Answer is the target's text of a refusal.
	Answer string
	// Reached is the part of the number that has worked, such as the messages that arrived; 0: unknown. It is tried next.
	Reached int
}

// A Trial tries one number. A patient one waits longer before it says that something has not come.
type Trial func(n int, patient bool) Outcome

// A Range is where to search.
type Range struct {
	Least   int // has to work, or the trial measures nothing
	From    int // the doubling begins here
	Ceiling int
	// Until ends the bisection, so that the limit may be known only roughly.
	Until time.Time
	// Slow, if not 0, ends the doubling at a trial that works and takes longer. Twice the number may take a parser four times as long.
	Slow time.Duration
}

// Why a search has no result.
var (
	ErrLeastFails = errors.New("even the least number does not work")
	ErrUnsteady   = errors.New("the same number works in one trial and fails in another")
)

// maxReversals is how often a number that has failed may work when it is tried patiently.
const maxReversals = 2

// Find returns the limit, and the outcome of the last trial. A limit stands only if both its sides are seen again at the end: an
// earlier trial may have damaged the target, and a busy one may only have been late.
func Find(r Range, try Trial) (result.Limit, Outcome, error) {
	if try(r.Least, false).Beyond != "" {
		if o := try(r.Least, true); o.Beyond != "" {
			return result.Limit{}, o, ErrLeastFails
		}
	}
	works := r.Least
	for reversals := 0; reversals <= maxReversals; reversals++ {
		found, first := narrow(r, works, try, reversals > 0)
		if found.Fails == 0 {
			return found, first, nil
		}
		if o := try(found.Works, true); o.Beyond != "" {
			return result.Limit{}, o, ErrUnsteady
		}
		last := try(found.Fails, true)
		if last.Beyond == result.BeyondWaiting && first.Beyond != result.BeyondWaiting {
			last = try(found.Fails, true) // one silence may be a pause
		}
		if last.Beyond == "" {
			works = found.Fails
			continue
		}
		// A reset may swallow the ERROR before it.
		if first.Beyond == result.BeyondError && last.Beyond == result.BeyondClose {
			last = first
		}
		found.Beyond = last.Beyond
		return found, last, nil
	}
	return result.Limit{}, Outcome{}, ErrUnsteady
}

// narrow searches above a number that works, and also returns the outcome of the least that has failed. After a reversal it is
// careful: its trials are patient, and it follows no hint.
func narrow(r Range, works int, try Trial, careful bool) (found result.Limit, failure Outcome) {
	found.Works = works
	hints := !careful
	for found.Works < r.Ceiling && found.Fails != found.Works+1 {
		n := (found.Works + found.Fails) / 2
		switch {
		case found.Fails == 0:
			n = min(max(r.From, 2*found.Works), r.Ceiling)
		case hints && failure.Reached == found.Works:
			found.Fails = found.Works + 1 // the confirmation tries it
			return found, failure
		case !time.Now().Before(r.Until):
			return found, failure
		case hints && failure.Reached > found.Works && failure.Reached < found.Fails:
			n = failure.Reached
		}
		began := time.Now()
		o := try(n, careful)
		if o.Beyond == "" && found.Fails == 0 && r.Slow > 0 && time.Since(began) > r.Slow {
			r.Ceiling = n
		}
		// A bisection below a trial that was only slow would take long, and find nothing.
		if o.Beyond == result.BeyondWaiting && o.Reached == 0 && found.Fails == 0 && !careful {
			o = try(n, true)
		}
		if o.Beyond == "" {
			found.Works = n
		} else {
			hints = hints && n != failure.Reached
			found.Fails, failure = n, o
		}
	}
	return found, failure
}
