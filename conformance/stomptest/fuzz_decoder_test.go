package stomptest_test

import (
	"bytes"
	"regexp"
	"slices"
	"testing"

	gostomp "github.com/go-stomp/stomp/v3/frame"

	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/model/stompmodel"
	"github.com/assay/assay/spec/testtier"
)

func readWithGoStomp(stream []byte) (frames []stompmodel.Frame) {
	for r := gostomp.NewReader(bytes.NewReader(stream)); ; {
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
	testtier.Slow(f)
	hugeLength := regexp.MustCompile(`content-length:0*[1-9]\d{7}`)
	stomptest.FuzzDecoder(f, func(t *testing.T, stream []byte) []stompmodel.Frame {
		if hugeLength.Match(stream) {
			t.Skip("known: it allocates whatever content-length says")
		}
		return readWithGoStomp(stream)
	})
}

func FuzzReferenceDecoder(f *testing.F) {
	testtier.Slow(f)
	limits := frame.DefaultLimits()
	within := stomptest.DecoderLimits{Line: limits.Line, Headers: limits.Headers, Body: limits.Body}
	stomptest.FuzzDecoderWithin(f, within, func(t *testing.T, stream []byte) (frames []stompmodel.Frame) {
		d, err := frame.NewDecoder(frame.DecoderConfig{Version: frame.V12})
		if err != nil {
			t.Fatal(err)
		}
		for chunk := range slices.Chunk(stream, limits.Events) {
			events, err := d.Feed(chunk)
			if err != nil {
				break
			}
			for _, e := range events {
				if e.Frame == nil {
					continue
				}
				one := stompmodel.Frame{Command: e.Frame.Command.String(), Body: e.Frame.Body}
				for _, h := range e.Frame.Headers {
					one.Headers = append(one.Headers, stompmodel.Header(h))
				}
				frames = append(frames, one)
			}
		}
		return frames
	})
}
