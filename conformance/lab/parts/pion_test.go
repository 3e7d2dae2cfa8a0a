package parts

import (
	"math"
	"testing"

	"github.com/pion/interceptor/pkg/jitterbuffer"
	"github.com/pion/rtp"

	"github.com/assay/assay/conformance/partstest"
)

type jitter struct{ buffer *jitterbuffer.JitterBuffer }

func (j jitter) Push(number uint64, data string) (released []string, _ error) {
	j.buffer.Push(&rtp.Packet{Header: rtp.Header{SequenceNumber: uint16(number)}, Payload: []byte(data)})
	for p, err := j.buffer.Pop(); err == nil; p, err = j.buffer.Pop() {
		released = append(released, string(p.Payload))
	}
	return released, nil
}

// The buffer starts at the first packet that it sees.
func newJitter(testing.TB) partstest.Sequencer {
	j := jitter{jitterbuffer.New(jitterbuffer.WithMinimumPacketCount(1))}
	must(j.Push(0, "start"))
	return j
}

func TestPionJitterBuffer(t *testing.T) {
	partstest.TestSequencer(t, newJitter, partstest.SequencerContract{First: 1, WrapAfter: math.MaxUint16, IdenticalDuplicates: true})
}

func TestPionDirectly(t *testing.T) {
	j := newJitter(t)
	released := must(j.Push(0, "late duplicate"))
	for n := range uint64(math.MaxUint16) {
		released = must(j.Push(n+1, "new"))
	}
	if len(released) != 2 || released[1] != "late duplicate" {
		t.Errorf("a late duplicate no longer comes out after the wrap-around: %q", released)
	}
}

func TestPionKeepsEveryLateDuplicate(t *testing.T) {
	const copies = 5000
	j := newJitter(t).(jitter)
	for range copies {
		must(j.Push(0, "late duplicate"))
	}
	for kept := range copies {
		if _, err := j.buffer.PopAtSequence(0); err != nil {
			t.Fatalf("only %d of %d copies are kept: %v", kept, copies, err)
		}
	}
}
