package stomptest

import (
	"bytes"
	"regexp"
	"testing"

	"github.com/go-stomp/stomp/v3/frame"

	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/model/stompmodel"
)

func goStomp(stream []byte) (frames []stompmodel.Frame) {
	for r := frame.NewReader(bytes.NewReader(stream)); ; {
		f, err := r.Read()
		if err != nil {
			return frames
		}
		if f == nil {
			continue
		}
		one := stompmodel.Frame{Command: f.Command, Body: f.Body}
		for i := range f.Header.Len() {
			name, value := f.Header.GetAt(i)
			one.Headers = append(one.Headers, stompmodel.Header{Name: name, Value: value})
		}
		frames = append(frames, one)
	}
}

func FuzzGoStompReader(f *testing.F) {
	// It unescapes CONNECT and CONNECTED, and allocates whatever content-length says.
	known := regexp.MustCompile(`(?s)(CONNECT|STOMP).*\\|content-length:\d{7}`)
	FuzzDecoder(f, func(t *testing.T, stream []byte) []stompmodel.Frame {
		if known.Match(stream) {
			t.Skip("a known defect")
		}
		return goStomp(stream)
	})
}

func TestDecoderOracleSeesADefect(t *testing.T) {
	if decoderDiff([]byte("CONNECT\nlogin:a\\cb\n\n\x00"), goStomp) == "" {
		t.Error("an unescaped CONNECT passed")
	}
}

func FuzzReferenceBroker(f *testing.F) { FuzzBroker(f, "", suitetest.Options{}) }
