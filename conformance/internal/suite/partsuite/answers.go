package partsuite

import (
	"fmt"
	"time"

	"github.com/assay/assay/conformance/internal/runner/confirm"
)

const (
	// fruitlessReplies is for how many reply deadlines a run waits in all while no call is answered in time. By default these are 60 s,
	// which is enough to confirm a hang.
	fruitlessReplies = 30
	// failedStarts is how many processes in a row may fail to get as far as a part.
	failedStarts = 2
)

// answers is how the processes of an adapter have answered so far. Its cases run one at a time, so it needs no lock.
type answers struct {
	reply time.Duration // the deadline of a first attempt
	// hangs says that a hang has come again, and has outlasted the long wait.
	hangs bool

	fruitless time.Duration // waited since the last call that was answered in time
	unstarted int           // processes since the last that has made a part
	lastError error         // of those
}

// longWait is after how long an answer counts as lost, and not as late.
func (a *answers) longWait() time.Duration { return confirm.UtmostScale * a.reply }

// forCalls returns how long calls are waited for. A hang shows in many checks, and need not be waited out in each.
func (a *answers) forCalls() time.Duration {
	if a.hangs {
		return a.reply
	}
	return a.longWait()
}

// waited notes how long a request has taken, with or without an answer.
func (a *answers) waited(d time.Duration) {
	if d >= a.reply {
		a.fruitless += d
	}
}

// served notes calls that were answered in time.
func (a *answers) served() { a.fruitless = 0 }

// started notes why a process has made no part; nil if it has made one.
func (a *answers) started(err error) {
	if a.lastError = err; err == nil {
		a.unstarted = 0
	} else {
		a.unstarted++
	}
}

// hopeless says why further cases would only wait or fail to start, or returns "".
func (a *answers) hopeless() string {
	switch {
	case a.unstarted >= failedStarts:
		return fmt.Sprintf("the adapter has stopped working: %d new processes in a row have made no part (%v)", a.unstarted, a.lastError)
	case a.fruitless >= fruitlessReplies*a.reply:
		return fmt.Sprintf("the adapter has answered no call within %v for %v; if it is only slow, raise deadlines.reply in the profile",
			a.reply, a.fruitless.Round(time.Second))
	}
	return ""
}
