package decodecheck

import (
	"bytes"
	"math"
	"slices"
	"strings"

	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A frame is the model's reading of a valid frame, and how it was written.
type frame struct {
	stompcodec.Frame
	wire []byte // from the command to the NUL
	eols []byte // behind the NUL
}

var unlimited = stompcodec.CodecConfig{Version: stompcodec.V12, Pinned: true, Line: math.MaxInt, Headers: math.MaxInt, Body: math.MaxInt, Events: math.MaxInt}

// validFrames returns the frames before the first invalid byte or change of version, and where they and their EOLs end.
func validFrames(input []byte) (frames []frame, end int) {
	// The model's own limits would end the comparison at the first large frame.
	cfg := unlimited
	decoded, err := stompcodec.Decode(cfg, [][]byte{input}, false)
	if err == nil && decoded.Err != nil {
		// An error discards the frames before it (STOMP-FRAME-017).
		decoded, err = stompcodec.Decode(cfg, [][]byte{input[:decoded.Err.Offset]}, false)
	}
	if err != nil {
		panic(err) // cfg is constant
	}
	for _, e := range decoded.Events {
		start := end
		if v, _ := e.Frame.Get("version"); e.Frame.Command == "CONNECTED" && v != "1.2" {
			break // a decoder may follow it into another version
		}
		end = e.Offset + 1
		if !e.Heartbeat {
			frames = append(frames, frame{Frame: e.Frame, wire: input[start:end], eols: input[end:end]})
		} else if len(frames) > 0 {
			last := &frames[len(frames)-1]
			last.eols = input[start-len(last.eols) : end]
		}
		if asksForOlderVersion(e.Frame) {
			break // likewise
		}
	}
	return frames, end
}

func asksForOlderVersion(f stompcodec.Frame) bool {
	offered, _ := f.Get("accept-version")
	return (f.Command == "CONNECT" || f.Command == "STOMP") && !slices.Contains(strings.Split(offered, ","), "1.2")
}

// head returns the command line, the header lines and the blank line.
func (f frame) head() []byte { return f.wire[:len(f.wire)-len(f.Body)-1] }

func (f frame) longestLine() (n int) {
	for line := range bytes.Lines(f.head()) {
		n = max(n, len(line))
	}
	return n
}

// writtenHeaders returns the headers without unescaping.
func (f frame) writtenHeaders() (headers []stompcodec.Header) {
	for line := range strings.Lines(string(f.head())) {
		if name, value, ok := strings.Cut(strings.TrimRight(line, "\r\n"), ":"); ok {
			headers = append(headers, stompcodec.Header{Name: name, Value: value})
		}
	}
	return headers
}

func (f frame) values(name string) (values []string) {
	for _, h := range f.Headers {
		if h.Name == name {
			values = append(values, h.Value)
		}
	}
	return values
}

func (f frame) hasBackslash() bool { return bytes.IndexByte(f.head(), '\\') >= 0 }

func (f frame) isConnect() bool { return f.Command == "CONNECT" || f.Command == "CONNECTED" }

func (f frame) connectWithBackslash() bool { return f.isConnect() && f.hasBackslash() }

// refusable reports whether the laws let a decoder refuse the frame at any size: STOMP-ESC-007 binds only who writes a CONNECT,
// and by STOMP-HDR-011 lengths that conflict need not be read.
func (f frame) refusable() bool {
	return f.connectWithBackslash() || len(slices.Compact(f.values("content-length"))) > 1
}

var unescaper = strings.NewReplacer(`\r`, "\r", `\n`, "\n", `\c`, ":", `\\`, `\`)

// readings returns the frames that a decoder may make of f, the model's first.
func (f frame) readings() []stompcodec.Frame {
	if !f.isConnect() && f.Command != "STOMP" || !f.hasBackslash() {
		return []stompcodec.Frame{f.Frame}
	}
	// STOMP may be read like CONNECT (STOMP-ESC-009), and CONNECT like any other frame (STOMP-ESC-007).
	other := stompcodec.Frame{Command: f.Command, Headers: f.writtenHeaders()}
	if f.isConnect() {
		for i, h := range other.Headers {
			other.Headers[i] = stompcodec.Header{Name: unescaper.Replace(h.Name), Value: unescaper.Replace(h.Value)}
		}
	}
	return []stompcodec.Frame{f.Frame, other}
}
