package stomptest_test

import (
	"bytes"
	"errors"
	"io"
	"os"
	"slices"
	"testing"

	gostomp "github.com/go-stomp/stomp/v3/frame"

	"github.com/assay/assay/conformance/stomptest/decodertest"
	"github.com/assay/assay/impl/stomp/frame"
	"github.com/assay/assay/model/stompmodel/stompcodec"
	"github.com/assay/assay/spec/testtier"
)

func readWithGoStomp(_ *testing.T, r io.Reader) (frames []stompcodec.Frame) {
	for reader := gostomp.NewReader(r); ; {
		f, err := reader.Read()
		if err != nil {
			return frames
		}
		if f == nil {
			continue
		}
		one := stompcodec.Frame{Command: f.Command, Body: f.Body}
		for i := range f.Header.Len() {
			name, value := f.Header.GetAt(i)
			one.Headers = append(one.Headers, stompcodec.Header{Name: name, Value: value})
		}
		frames = append(frames, one)
	}
}

func readWithReference(t *testing.T, r io.Reader) (frames []stompcodec.Frame) {
	d, err := frame.NewDecoder(frame.DecoderConfig{Version: frame.V12})
	if err != nil {
		t.Fatal(err)
	}
	for buffer := make([]byte, 4096); err == nil; {
		var n int
		n, err = r.Read(buffer)
		events, refusal := d.Feed(buffer[:n])
		for _, e := range events {
			if e.Frame == nil {
				continue
			}
			one := stompcodec.Frame{Command: e.Frame.Command.String(), Body: e.Frame.Body}
			for _, h := range e.Frame.Headers {
				one.Headers = append(one.Headers, stompcodec.Header(h))
			}
			frames = append(frames, one)
		}
		err = errors.Join(err, refusal)
	}
	return frames
}

func FuzzGoStompReader(f *testing.F) {
	testtier.Slow(f)
	decodertest.Fuzz(f, decodertest.Options{}, func(t *testing.T, stream []byte) []stompcodec.Frame {
		return readWithGoStomp(t, bytes.NewReader(stream))
	})
}

func FuzzGoStompStream(f *testing.F) {
	testtier.Slow(f)
	decodertest.FuzzStream(f, decodertest.StreamOptions{}, readWithGoStomp)
}

func FuzzReferenceDecoder(f *testing.F) {
	testtier.Slow(f)
	limits := frame.DefaultLimits()
	within := decodertest.Options{Line: limits.Line, Headers: limits.Headers, Body: limits.Body}
	decodertest.Fuzz(f, within, func(t *testing.T, stream []byte) []stompcodec.Frame {
		// Smaller reads complete no more events than one feed may.
		var reads []io.Reader
		for chunk := range slices.Chunk(stream, limits.Events) {
			reads = append(reads, bytes.NewReader(chunk))
		}
		return readWithReference(t, io.MultiReader(reads...))
	})
}

func referenceLimits() decodertest.StreamOptions {
	l := frame.DefaultLimits()
	return decodertest.StreamOptions{Line: l.Line, Headers: l.Headers, Body: l.Body, Events: l.Events, MoonSTOMP: true}
}

func FuzzReferenceStream(f *testing.F) {
	testtier.Slow(f)
	decodertest.FuzzStream(f, referenceLimits(), readWithReference)
}

// The two differ on invalid input, which ASSAY_ALL_DIFFERENCES=1 shows.
func FuzzGoStompAgainstReference(f *testing.F) {
	testtier.Slow(f)
	decodertest.FuzzDiff(f, decodertest.Diff{
		A:           decodertest.Decoder{Name: "go-stomp", Decode: readWithGoStomp},
		B:           decodertest.Decoder{Name: "Assay", Decode: readWithReference, Options: referenceLimits()},
		OnlyDecided: os.Getenv("ASSAY_ALL_DIFFERENCES") == "",
	})
}
