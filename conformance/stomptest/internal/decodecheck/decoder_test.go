package decodecheck

import (
	"bytes"
	"slices"
	"strconv"
	"strings"

	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A decoder is written apart from the model. Its zero value is correct, and each field changes one thing.
type decoder struct {
	limits       Limits
	skipsRefused bool // it goes on behind a frame that is too large
	losesAll     bool // a refusal discards the frames before it
	verbatim     []string
	lengthBase   int
	onlyLF       bool
	heartBeats   bool // are returned as frames
	refuses      func(stompcodec.Frame) bool
	change       func(*stompcodec.Frame)
}

func (d decoder) decode(rest []byte) (frames []stompcodec.Frame) {
	for len(rest) > 0 {
		f, behind, fits, ok := d.next(rest)
		rest = behind
		switch {
		case ok && f.Command == "" && !d.heartBeats, ok && !fits && d.skipsRefused:
			continue
		case !ok || !fits || d.refuses != nil && d.refuses(f):
			if d.losesAll {
				return nil
			}
			return frames
		case d.change != nil:
			d.change(&f)
		}
		frames = append(frames, f)
	}
	return frames
}

func (d decoder) next(stream []byte) (f stompcodec.Frame, rest []byte, fits, ok bool) {
	rest, longest := stream, 0
	line := func() string {
		var text []byte
		text, rest, ok = bytes.Cut(rest, []byte("\n"))
		longest = max(longest, len(text)+1)
		if d.onlyLF {
			return string(text)
		}
		return strings.TrimSuffix(string(text), "\r")
	}
	f.Command = line()
	if f.Command == "" {
		return f, rest, true, ok
	}
	verbatim := d.verbatim
	if verbatim == nil {
		verbatim = []string{"CONNECT", "CONNECTED"}
	}
	for text := line(); text != ""; text = line() {
		name, value, _ := strings.Cut(text, ":")
		if !slices.Contains(verbatim, f.Command) {
			name, value = unescaper.Replace(name), unescaper.Replace(value)
		}
		f.Headers = append(f.Headers, stompcodec.Header{Name: name, Value: value})
	}
	n := bytes.IndexByte(rest, 0)
	if text, counted := f.Get("content-length"); counted {
		base := 10
		if d.lengthBase != 0 && strings.HasPrefix(text, "0") {
			base = d.lengthBase
		}
		length, err := strconv.ParseInt(text, base, 32)
		n, ok = int(length), ok && err == nil
	}
	if !ok || n < 0 || n >= len(rest) || rest[n] != 0 {
		return f, nil, false, false
	}
	f.Body, rest = rest[:n], rest[n+1:]
	within := func(size, limit int) bool { return limit == 0 || size <= limit }
	l := d.limits
	return f, rest, within(longest, l.Line) && within(len(f.Headers), l.Headers) && within(n, l.Body) && within(len(stream)-len(rest), l.Frame), true
}
