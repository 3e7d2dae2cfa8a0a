package decodecheck

import (
	"bytes"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A draft is an input in a form that can be edited.
type draft struct {
	before string // EOLs
	frames []draftFrame
	rest   string // behind the valid frames
}

// A draftFrame is a valid frame as it was written, except that all its lines end alike.
type draftFrame struct {
	behind  string // EOLs
	command string
	headers []stompcodec.Header // with their escapes, and without content-length
	length  lengthHeader
	body    string
	ending  string
}

// A lengthHeader says how content-length is written. Its value follows the body.
type lengthHeader struct {
	present bool
	zeros   int // before its first digit
}

func draftOf(input []byte) draft {
	frames, end := validFrames(input)
	start := len(input) - len(bytes.TrimLeft(input, "\r\n"))
	d := draft{before: string(input[:min(start, end)]), rest: string(input[end:])}
	if len(frames) > 0 && asksForOlderVersion(frames[len(frames)-1].Frame) {
		d.rest = "" // without that handshake it would be valid, and bring triggers that the input does not have
	}
	for _, f := range frames {
		one := draftFrame{command: f.Command, headers: f.writtenHeaders(), body: string(f.Body), ending: "\n", behind: string(f.eols)}
		if bytes.Contains(f.head(), []byte("\r\n")) {
			one.ending = "\r\n"
		}
		if written, counted := f.Get("content-length"); counted {
			one.length = lengthHeader{true, max(0, len(written)-len(fmt.Sprint(len(f.Body))))}
			one.headers = slices.DeleteFunc(one.headers, func(h stompcodec.Header) bool { return h.Name == "content-length" })
		}
		d.frames = append(d.frames, one)
	}
	return d
}

func write(drafts ...draft) (written [][]byte) {
	for _, d := range drafts {
		text := []byte(d.before)
		for _, f := range d.frames {
			text = append(text, f.command+f.ending...)
			for _, h := range f.headers {
				text = append(text, h.Name+":"+h.Value+f.ending...)
			}
			if f.length.present {
				text = fmt.Appendf(text, "content-length:%s%d%s", strings.Repeat("0", f.length.zeros), len(f.body), f.ending)
			}
			text = append(text, f.ending+f.body+"\x00"+f.behind...)
		}
		written = append(written, append(text, d.rest...))
	}
	return written
}

func (f draftFrame) equals(other draftFrame) bool {
	return f.behind == other.behind && f.command == other.command &&
		slices.Equal(f.headers, other.headers) && f.length == other.length && f.body == other.body && f.ending == other.ending
}
