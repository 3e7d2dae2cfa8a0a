package parts

import (
	"bufio"
	"encoding/gob"
	"net"
	"sync"
	"testing"

	"github.com/assay/assay/conformance/internal/gotest/testlog"
)

// Serve plays what the [Supervisor] at a socket asks for, until that hangs up.
func (l *Local) Serve(t *testing.T, socket string) {
	conn, err := net.Dial("unix", socket)
	if err != nil {
		testlog.Of(t).Fatal(err)
	}
	defer conn.Close()
	l.supervised = true
	requests, replies := gob.NewDecoder(bufio.NewReader(conn)), gob.NewEncoder(conn)
	for {
		var r request
		if requests.Decode(&r) != nil {
			return
		}
		// A goroutine that was abandoned must not write into the replies to a later request.
		var (
			mu       sync.Mutex
			answered bool
		)
		send := func(one reply) {
			mu.Lock()
			defer mu.Unlock()
			if !answered {
				_ = replies.Encode(one) // the next request tells that the supervisor is gone
			}
			answered = answered || one.Answer != nil
		}
		send(reply{Answer: l.answer(t, r, func(p progress) { send(reply{Progress: &p}) })})
	}
}

func (l *Local) answer(t *testing.T, r request, tell func(progress)) *answer {
	l.setState(r.State)
	l.admit, l.journal = nil, nil
	if r.WarmUp {
		l.WarmUp(t, r.Limits)
	}
	if r.Limits.Traced {
		l.journal = tell
	}
	var out Outcome
	if r.Prepare {
		l.admit = func(steps []Step) bool {
			if r.Admitted--; r.Admitted < 0 {
				return false
			}
			tell(progress{Begins: true, Steps: steps})
			return true
		}
		out.Undecided = l.Prepare(t, r.Limits)
	} else {
		out = l.Play(t, r.Steps, r.Limits)
	}
	if r.Finalize {
		runFinalizers()
	}
	hangs := out.Stuck || out.Failure != nil && out.Failure.Fault == Hangs || l.spinning > 0
	return &answer{
		State: l.state(), Outcome: encodeOutcome(out), Failed: t.Failed(), Skipped: t.Skipped(), Spent: hangs || ProcessIsFull(),
		Strangers: out.Failure != nil && l.Role == Queues && l.bubble && strangers(nil),
	}
}
