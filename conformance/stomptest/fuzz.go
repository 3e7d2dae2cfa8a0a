package stomptest

import (
	"bytes"
	"fmt"
	"slices"
	"testing"

	"github.com/google/go-cmp/cmp"

	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/stompmodel"
)

// FuzzBroker plays generated sessions to a broker on loopback, as [TestBroker] names it, and checks them against the model.
func FuzzBroker(f *testing.F, url string, o suitetest.Options) {
	suitetest.Fuzz(f, Server(), o.Config(suitetest.Target(f, url)))
}

// FuzzDecoder checks a STOMP 1.2 decoder against the model. decode returns the frames of a stream up to its end or first error,
// without heart-beats; it may skip t for a known defect.
//
// The valid frames at the start of each input must be decoded as the model does. On the rest, which a decoder may tolerate or
// refuse, it must only not panic. Of a repeated header the first value is compared.
func FuzzDecoder(f *testing.F, decode func(t *testing.T, stream []byte) []stompmodel.Frame) {
	suitetest.AddSeeds(f, "stomp")
	f.Fuzz(func(t *testing.T, data []byte) {
		if diff := decoderDiff(data, func(stream []byte) []stompmodel.Frame { return decode(t, stream) }); diff != "" {
			t.Fatal(diff)
		}
		decode(t, data)
	})
}

func decoderDiff(data []byte, decode func([]byte) []stompmodel.Frame) string {
	cfg := stompmodel.DefaultCodecConfig(stompmodel.V12)
	cfg.Pinned = true
	// Cut behind each NUL, so that an error discards no frame before it. Decoders have size limits of their own.
	decoded, err := stompmodel.Decode(cfg, bytes.SplitAfter(data[:min(len(data), 4<<10)], []byte{0}), false)
	if err != nil {
		return err.Error()
	}
	var want []stompmodel.Frame
	end := 0
	for _, e := range decoded.Events {
		if v, _ := e.Frame.Get("version"); e.Frame.Command == "CONNECTED" && v != "1.2" {
			break // a decoder may follow it into another version
		}
		if !e.Heartbeat {
			want, end = append(want, e.Frame), e.Offset+1
		}
	}
	firstValues := cmp.Transformer("first", func(headers []stompmodel.Header) map[string]string {
		m := map[string]string{}
		for _, h := range slices.Backward(headers) {
			m[h.Name] = h.Value
		}
		delete(m, "content-length") // a decoder may consume it
		return m
	})
	if got := decode(slices.Clone(data[:end])); len(want)+len(got) > 0 {
		if diff := cmp.Diff(want, got, firstValues, cmp.Comparer(bytes.Equal)); diff != "" {
			return fmt.Sprintf("%q (-model +decoder):\n%s", data[:end], diff)
		}
	}
	return ""
}
