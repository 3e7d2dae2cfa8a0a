package codec

import (
	"bytes"
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/assay/assay/corpus"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// longestRead bounds a fuzzed stream: a frame keeps its octets up to MaxKeptRaw, and the reader looks at an unfinished frame again with
// each octet.
const longestRead = 2 << 10

// FuzzStompSuiteReader holds the tolerant reader to what it is for: it takes any octets, accounts for each of them, does not depend on how
// they are cut, and makes of what the codec machine takes the same frames, at the same octet, without a fault.
func FuzzStompSuiteReader(f *testing.F) {
	vectors, err := corpus.StompVectors()
	if err != nil {
		f.Fatal(err)
	}
	bugs, err := corpus.Bugs()
	if err != nil {
		f.Fatal(err)
	}
	for _, b := range bugs {
		vectors = append(vectors, corpus.StompVector{Citation: b.Citation, Feeds: b.Packets})
	}
	seen := map[string]bool{}
	for _, v := range vectors {
		stream := v.Stream()
		if len(stream) == 0 || len(stream) > longestRead {
			continue
		}
		var cuts []byte
		for _, feed := range v.Feeds {
			cuts = append(cuts, byte(min(len(feed), 255)))
		}
		in := byte(0)
		for _, version := range v.Versions {
			in |= 1 << slices.Index(stompcodec.Versions(), stompcodec.Version(version))
		}
		key := fmt.Sprintf("%q %d", v.Feeds, in)
		if !seen[key] {
			seen[key] = true
			f.Add(stream, cuts, in)
		}
	}
	// The last octet is a set of versions; an empty one stands for all.
	f.Fuzz(func(t *testing.T, stream, cuts []byte, in byte) {
		if len(stream) > longestRead {
			t.Skip("longer than a fuzzed stream may be")
		}
		chunks := [][]byte{}
		rest := stream
		for _, c := range cuts {
			n := min(int(c), len(rest))
			chunks = append(chunks, rest[:n])
			rest = rest[n:]
		}
		chunks = append(chunks, rest)
		for i, version := range stompcodec.Versions() {
			if in&7 != 0 && in>>i&1 == 0 {
				continue
			}
			if err := readsAll(string(version), stream, chunks); err != nil {
				t.Errorf("%v\nSTOMP %s, chunks %q", err, version, chunks)
			}
			if err := readsAsMachine(version, stream); err != nil {
				t.Errorf("%v\nSTOMP %s, stream %q", err, version, stream)
			}
		}
	})
}

// readsAll feeds the stream in chunks and in single octets: both give the same, and every octet is in a frame, an EOL or the rest.
func readsAll(version string, stream []byte, chunks [][]byte) error {
	cut, single := &Reader{Version: version}, &Reader{Version: version}
	var frames, singles []*Frame
	for _, c := range chunks {
		frames = append(frames, cut.Feed(c, time.Time{})...)
	}
	for i := range stream {
		singles = append(singles, single.Feed(stream[i:i+1], time.Time{})...)
	}
	if len(frames) != len(singles) {
		return fmt.Errorf("%d frames in chunks, %d octet by octet", len(frames), len(singles))
	}
	rest := stream
	eols, crs := 0, 0
	between := func() {
		for len(rest) > 0 && (rest[0] == '\n' || rest[0] == '\r') {
			if rest[0] == '\n' {
				eols++
			} else {
				crs++
			}
			rest = rest[1:]
		}
	}
	for i, f := range frames {
		between()
		if len(f.Raw) == 0 || !bytes.HasPrefix(rest, f.Raw) {
			return fmt.Errorf("frame %d is said to be %q, and what is left is %q", i+1, f.Raw, rest)
		}
		rest = rest[len(f.Raw):]
		if s := singles[i]; !sameFrame(f, s) || !bytes.Equal(f.Raw, s.Raw) || !slices.Equal(f.Faults, s.Faults) {
			return fmt.Errorf("frame %d is %+v in chunks, %+v octet by octet", i+1, f, s)
		}
	}
	between()
	for _, r := range []*Reader{cut, single} {
		if !bytes.Equal(r.Buf, rest) || r.EOLs != eols || r.CR != crs || r.Partial() != (len(rest) > 0) {
			return fmt.Errorf("%d LF, %d CR and %q are left, the reader has %d, %d and %q", eols, crs, rest, r.EOLs, r.CR, r.Buf)
		}
	}
	return nil
}

func sameFrame(a, b *Frame) bool {
	return a.Command == b.Command && slices.Equal(a.Headers, b.Headers) && bytes.Equal(a.Body, b.Body)
}

// readsAsMachine steps both octet by octet for as long as the machine takes them.
func readsAsMachine(version stompcodec.Version, stream []byte) error {
	m, err := stompcodec.NewCodec(stompcodec.DefaultCodecConfig(version))
	if err != nil {
		return err
	}
	r := &Reader{Version: string(version)}
	s := m.Init()
	beats := 0
	for i := range stream {
		next, event, fault := m.Step(m.BeginFeed(s), stream[i])
		s = next
		if fault != nil {
			return nil
		}
		got := r.Feed(stream[i:i+1], time.Time{})
		if event != nil && event.Heartbeat {
			beats++
			event = nil
		}
		if event == nil {
			if len(got) != 0 || r.EOLs != beats {
				return fmt.Errorf("octet %d completes %d frames and %d EOLs, want none and %d", i, len(got), r.EOLs, beats)
			}
			continue
		}
		if len(got) != 1 {
			return fmt.Errorf("octet %d completes %d frames, want 1", i, len(got))
		}
		if want := asRead(event.Frame); !sameFrame(got[0], want) || len(got[0].Faults) != 0 {
			return fmt.Errorf("octet %d: %+v with the faults %v, want %+v", i, got[0], got[0].Faults, want)
		}
		if unknown, ok := event.Frame.Get("version"); event.Frame.Command == "CONNECTED" && ok && !stompcodec.Version(unknown).Known() {
			// Whose rules follow is nobody's to say.
			return nil
		}
	}
	return nil
}

// asRead is a frame of the machine as the reader shows it.
func asRead(f stompcodec.Frame) *Frame {
	want := &Frame{Command: f.Command, Body: f.Body}
	for _, h := range f.Headers {
		want.Headers = append(want.Headers, Header(h))
	}
	return want
}
