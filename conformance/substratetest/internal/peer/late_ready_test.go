package peer

import (
	"sync"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/substratetest/internal/wire"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// judgeLateReader returns the cases that ran on a target which reads the ready of a peer's first connection late, and the first op of its
// second too. Unless the suite waits, the first connection becomes ready while the second waits for an answer.
func judgeLateReader(t *testing.T, profile conformance.Profile, only string, readyDelay, opDelay time.Duration) []conformance.CaseResult {
	t.Helper()
	var number sync.Map // of a connection among those of its peer, until it has been delayed
	delay := func(b *between, fromTarget bool, octets []byte) []byte {
		var message struct{ T, Peer string }
		if fromTarget || wire.LenientCBOR.Unmarshal(octets, &message) != nil {
			return octets
		}
		switch n, _ := number.Load(b); {
		case message.T == "hello":
			number.Store(b, b.peer.times(message.Peer))
		case n == 0 && message.T == "ready":
			time.Sleep(readyDelay)
		case n == 1 && message.T == "":
			number.Delete(b)
			time.Sleep(opDelay)
		}
		return octets
	}
	address, stop, err := ServeReference(deviant{raw: delay}.around, Unchanged)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	res, err := conformance.Run(t.Context(), suite(), conformance.Config{
		Target: suitetest.Target(t, "ws://"+address+"/"), Profile: profile, Selection: conformance.Selection{Only: []string{"substrate/peer/" + only}},
	})
	if err != nil {
		t.Fatal(err)
	}
	var ran []conformance.CaseResult
	for _, c := range res.Cases {
		if c.Verdict != conformance.NotRun {
			c.Transcript = nil
			ran = append(ran, c)
		}
	}
	if len(ran) == 0 {
		t.Fatalf("no case of %s has run", only)
	}
	return ran
}

func TestATargetThatReadsReadyLateIsNotAccused(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	only := testtier.Pick("cut/open", "{cut,fault,reconnect,dedupe,answer,outbox,tombstone}/*")
	for _, c := range judgeLateReader(t, Profile(), only, 80*time.Millisecond, 80*time.Millisecond) {
		if c.Verdict != conformance.Pass {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}

func TestReadingReadyAfterTheReplyDeadlineIsNoFail(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	profile := Profile()
	profile.Deadlines.Reply = conformance.Duration(500 * time.Millisecond)
	for _, c := range judgeLateReader(t, profile, "cut/open", 800*time.Millisecond, 450*time.Millisecond) {
		if c.Verdict != conformance.Pass && !c.OutOfTime {
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}
