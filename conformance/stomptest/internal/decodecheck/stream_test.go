package decodecheck

import (
	"bufio"
	"bytes"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/conformance/stomptest/internal/framelimits"
	"github.com/assay/assay/corpus"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// fed returns the codec model under limits as a decoder that gets one read at a time.
func fed(l framelimits.Sizes) Read {
	cfg := l.Codec()
	if cfg.Pinned = true; l.Events > 0 {
		cfg.Events = l.Events
	}
	codec, _ := stompcodec.NewCodec(cfg)
	return func(r io.Reader) (frames []stompcodec.Frame) {
		for state, buffer := codec.Init(), make([]byte, 4096); ; {
			n, err := r.Read(buffer)
			next, events, fault := codec.Feed(state, buffer[:n])
			for _, e := range events {
				if !e.Heartbeat {
					frames = append(frames, e.Frame)
				}
			}
			if state = next; err != nil || fault != nil {
				return frames
			}
		}
	}
}

// firstOnStream plays the seeds of the limits, and one with a large declared length.
func firstOnStream(t *testing.T, l framelimits.Sizes, read Read) (failure string, lax []string) {
	s, err := NewStream(l, func(d *parsefuzz.Difference) { lax = append(lax, d.Headline()) })
	if err != nil {
		t.Fatal(err)
	}
	for _, seed := range append(s.Seeds(), []byte("SEND\ncontent-length:2147483648\n\n")) {
		for _, pieces := range []parsefuzz.Pieces{nil, {0}, {130}} {
			if _, d := s.Check(seed, pieces, read, t.Log); d != nil {
				return d.Headline(), lax
			}
		}
	}
	return "", lax
}

func TestEachLimitMustBeExact(t *testing.T) {
	for name, with := range map[string]func(int) framelimits.Sizes{
		"Line":    func(n int) framelimits.Sizes { return framelimits.Sizes{Line: n} },
		"Headers": func(n int) framelimits.Sizes { return framelimits.Sizes{Headers: n} },
		"Body":    func(n int) framelimits.Sizes { return framelimits.Sizes{Body: n} },
		"Frame":   func(n int) framelimits.Sizes { return framelimits.Sizes{Frame: n} },
		"Events":  func(n int) framelimits.Sizes { return framelimits.Sizes{Events: n} },
	} {
		for has, want := range map[int]string{40: "", 0: "over the limit " + name + " is accepted", 41: "over the limit " + name + " is accepted", 39: "within the limit " + name + " is refused"} {
			if got, lax := firstOnStream(t, with(40), fed(with(has))); !strings.Contains(got, want) || (got == "") != (want == "") || lax != nil {
				t.Errorf("%s of %d: %q, lax %q; want %q", name, has, got, lax, want)
			}
		}
	}
	if got, _ := firstOnStream(t, framelimits.Sizes{Line: 20, Headers: 1, Body: 1}, fed(framelimits.Sizes{})); got == "" {
		t.Error("a decoder without any limit passes")
	}
}

func TestHowADecoderRefuses(t *testing.T) {
	limits := framelimits.Sizes{Line: 40, Headers: 4, Body: 100}
	strict := limits
	strict.MoonSTOMP = true
	// whole hands each frame to a new decoder once its NUL has come. With keep it holds no more than that many bytes.
	whole := func(goOn bool, keep int) Read {
		return func(r io.Reader) (frames []stompcodec.Frame) {
			var frame []byte
			for in := bufio.NewReader(r); ; {
				part, err := in.ReadSlice(0)
				if keep == 0 || len(frame) < keep {
					frame = append(frame, part...)
				}
				if err == bufio.ErrBufferFull {
					continue
				}
				got := fed(limits)(bytes.NewReader(frame))
				if frames, frame = append(frames, got...), nil; err != nil || got == nil && !goOn {
					return frames
				}
			}
		}
	}
	withoutCR := func(r io.Reader) []stompcodec.Frame { return fed(limits)(dropCR{r}) }
	for name, row := range map[string]struct {
		limits    framelimits.Sizes
		read      Read
		want, lax string
	}{
		"checks whole frames":         {limits, whole(false, 0), "Line is not refused before the rest has come", ""},
		"holds what it skips":         {limits, whole(true, 0), "Line is not refused before the rest has come", "is skipped without an error"},
		"drops what it skips":         {limits, whole(true, 1000), "", "is skipped without an error"},
		"skips, unlike MoonSTOMP":     {strict, whole(true, 1000), "is skipped without an error (STOMP-FRAME-018)", ""},
		"counts no CR":                {limits, withoutCR, "", ""},
		"counts no CR, but has to":    {strict, withoutCR, "Line is accepted", ""},
		"waits for a declared body":   {framelimits.Sizes{Body: 100}, whole(false, 1000), "Body is not refused before the rest has come", ""},
		"reserves":                    {framelimits.Sizes{}, reserving(t, framelimits.Sizes{}), "", "allocates memory for bytes that have not come"},
		"reserves, and checks so far": {framelimits.Sizes{Body: 100}, reserving(t, framelimits.Sizes{Body: 100}), "over its limit Body or Frame", ""},
	} {
		got, lax := firstOnStream(t, row.limits, row.read)
		if !strings.Contains(got, row.want) || (got == "") != (row.want == "") || !strings.Contains(fmt.Sprint(lax), row.lax) || (lax == nil) != (row.lax == "") {
			t.Errorf("%s: %q, lax %q", name, got, lax)
		}
	}
}

type dropCR struct{ io.Reader }

func (d dropCR) Read(p []byte) (int, error) {
	n, err := d.Reader.Read(p)
	return copy(p, bytes.ReplaceAll(p[:n], []byte("\r"), nil)), err
}

// reserving allocates the length that the first frame declares. A length that would harm the machine fails the test.
func reserving(t *testing.T, l framelimits.Sizes) Read {
	return func(r io.Reader) []stompcodec.Frame {
		var seen bytes.Buffer
		frames, n := fed(l)(io.TeeReader(r, &seen)), 0
		if _, err := fmt.Sscanf(seen.String(), "SEND\ncontent-length:%d", &n); err == nil && n > 64<<20 {
			t.Fatalf("it was given a length of %d", n)
		}
		runtime.KeepAlive(make([]byte, n))
		return frames
	}
}

func TestNoSeedExhaustsADecoderOfWholeInputs(t *testing.T) {
	lax := 0
	guard, read := &Guard{Lax: func(*parsefuzz.Difference) { lax++ }}, reserving(t, framelimits.Sizes{})
	_, d := Check([]byte("SEND\ncontent-length:4294967297\n\n"), Limits{}, guard, func(b []byte) []stompcodec.Frame { return read(bytes.NewReader(b)) }, t.Log)
	if d != nil || lax != 1 {
		t.Error(d, lax)
	}
}

// BenchmarkStreamAgainstWhole reports the inputs a second of a stream check, as a part of those of a check on whole inputs.
func BenchmarkStreamAgainstWhole(b *testing.B) {
	seeds, err := corpus.Seeds("stomp")
	if err != nil {
		b.Fatal(err)
	}
	limits, quiet := framelimits.Sizes{Line: 8192, Headers: 128, Body: 1 << 20, Events: 1024, MoonSTOMP: true}, func(...any) {}
	stream, _ := NewStream(limits, func(*parsefuzz.Difference) {})
	read, guard := fed(limits), &Guard{}
	decode := func(input []byte) []stompcodec.Frame { return read(parsefuzz.Pieces{74}.Stream(input)) }
	var whole, inPieces time.Duration
	for b.Loop() {
		for i, seed := range seeds {
			began := time.Now()
			Check(seed, stream.within, guard, decode, quiet)
			whole += time.Since(began)
			began = time.Now()
			stream.Check(seed, parsefuzz.Pieces{byte(i), byte(i / 3)}, read, quiet)
			inPieces += time.Since(began)
		}
	}
	b.ReportMetric(float64(whole)/float64(inPieces), "of-whole")
}

func TestALengthWithinALargeLimitMayBeAllocated(t *testing.T) {
	const limit = 32 << 20
	for checked, accused := range map[int]bool{limit: false, limit + 1: true} {
		s, err := NewStream(framelimits.Sizes{Body: limit}, func(d *parsefuzz.Difference) { t.Error(d) })
		if err != nil {
			t.Fatal(err)
		}
		read := func(r io.Reader) []stompcodec.Frame {
			n := 0
			if _, err := fmt.Fscanf(r, "SEND\ncontent-length:%d", &n); err == nil && n <= checked {
				runtime.KeepAlive(make([]byte, n))
			}
			return nil
		}
		if _, d := s.Check([]byte("SEND\ncontent-length:2147483648\n\n"), nil, read, t.Log); (d != nil) != accused {
			t.Errorf("a decoder that allocates up to %d: %v", checked, d)
		}
	}
}
