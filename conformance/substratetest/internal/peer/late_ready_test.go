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

func TestATargetThatReadsReadyLateIsNotAccused(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	// A peer's first connection would become ready while its second waits for an answer.
	var number sync.Map // of a connection among those of its peer, until it has been delayed
	delay := func(b *between, fromTarget bool, octets []byte) []byte {
		var message struct{ T, Peer string }
		if fromTarget || wire.LenientCBOR.Unmarshal(octets, &message) != nil {
			return octets
		}
		if message.T == "hello" {
			number.Store(b, b.peer.times(message.Peer))
		}
		if n, _ := number.Load(b); n == 0 && message.T == "ready" || n == 1 && message.T == "" {
			number.Delete(b)
			time.Sleep(80 * time.Millisecond) // the behaviour under test
		}
		return octets
	}
	address, stop, err := ServeReference(deviant{raw: delay}.around, Unchanged)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(stop)
	only := testtier.Pick("cut/open", "{cut,fault,reconnect,dedupe,answer,outbox,tombstone}/*")
	res, err := conformance.Run(t.Context(), suite(), conformance.Config{
		Target: suitetest.Target(t, "ws://"+address+"/"), Profile: Profile(), Selection: conformance.Selection{Only: []string{"substrate/peer/" + only}},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range res.Cases {
		if c.Verdict != conformance.Pass && c.Verdict != conformance.NotRun {
			c.Transcript = nil
			t.Errorf("%s is %s", c.ID, suitetest.Told(c))
		}
	}
}
