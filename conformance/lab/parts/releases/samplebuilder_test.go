package releases

import (
	"math"
	"testing"

	"github.com/pion/rtp"
	"github.com/pion/rtp/codecs"
	"github.com/pion/webrtc/v3/pkg/media/samplebuilder"

	"github.com/assay/assay/conformance/partstest"
)

// firstPacket is near enough to the wrap-around for every check of edges.
const firstPacket = 65_500

type samples struct{ builder *samplebuilder.SampleBuilder }

// Push sends each message as a sample of one packet. The codec has no empty packets, so each gets a leading byte.
func (s samples) Push(number uint64, data string) (released []string, _ error) {
	header := rtp.Header{SequenceNumber: uint16(number), Timestamp: uint32(number), Marker: true}
	s.builder.Push(&rtp.Packet{Header: header, Payload: []byte("." + data)})
	for sample := s.builder.Pop(); sample != nil; sample = s.builder.Pop() {
		if data := string(sample.Data[1:]); data != "start" {
			released = append(released, data)
		}
	}
	return released, nil
}

// The builder starts at the first packet that it sees.
func newSamples(t testing.TB) partstest.Sequencer {
	s := samples{samplebuilder.New(math.MaxInt16, &codecs.OpusPacket{}, 48_000)}
	if _, err := s.Push(firstPacket-1, "start"); err != nil {
		t.Fatal(err)
	}
	return s
}

// https://github.com/pion/webrtc/issues/1870
func TestPionSampleBuilder(t *testing.T) {
	partstest.TestSequencer(t, newSamples,
		partstest.SequencerContract{First: firstPacket, WrapAfter: math.MaxUint16, HoldBack: 1, IdenticalDuplicates: true})
}
