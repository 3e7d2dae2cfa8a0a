package decodecheck

import (
	"bytes"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/gotest/parsefuzz"
	"github.com/assay/assay/model/stompmodel/stompcodec"
)

// A reporter words the differences from the frames of one stream, and picks their laws.
type reporter struct {
	frames []frame
	limits Limits
}

func (r reporter) about(i int) *parsefuzz.Difference {
	f := r.frames[i]
	return &parsefuzz.Difference{Item: fmt.Sprintf("frame %d of %d (%s)", i+1, len(r.frames), f.Command), Input: f.wire, Law: "STOMP-FRAME-001"}
}

func (r reporter) missing(i int) *parsefuzz.Difference {
	f, d := r.frames[i], r.about(i)
	d.Problem = "is valid but was not returned"
	if len(f.wire) > parsefuzz.SmallItem {
		d.Notes = append(d.Notes,
			f.sizes(f.longestLine()),
			"If the decoder refuses such a size on purpose, state its limit in decodertest.Options.")
	}
	return d
}

func (f frame) sizes(line int) string {
	return fmt.Sprintf("Its sizes are Line: %d, Headers: %d, Body: %d, Frame: %d.", line, len(f.Headers), len(f.Body), len(f.wire))
}

func (r reporter) extra(i int, got stompcodec.Frame) *parsefuzz.Difference {
	d := &parsefuzz.Difference{
		Item: "a frame", Problem: "was returned that is not in the input", Law: "STOMP-FRAME-001",
		Seen: fmt.Sprintf("command %s, %d headers, body %s", parsefuzz.Clip(got.Command, 0), len(got.Headers), parsefuzz.Clip(string(got.Body), 0)),
	}
	if i > 0 {
		before := r.frames[i-1]
		d.Item, d.Input = "a frame behind "+r.about(i-1).Item, slices.Concat(before.wire, before.eols)
	}
	if strings.TrimSpace(got.Command) == "" && (i == 0 || len(r.frames[i-1].eols) > 0) {
		d.Law = "STOMP-FRAME-010"
		d.Notes = append(d.Notes, "Leave heart-beats out of the frames that decode returns.")
	}
	return d
}

func (r reporter) changed(i int, got stompcodec.Frame) *parsefuzz.Difference {
	f, d := r.frames[i], r.about(i)
	// Of two readings the one whose headers the decoder has is not what is wrong.
	want := f.Frame
	for _, reading := range f.readings() {
		if _, differs := differentHeader(reading, got); !differs {
			want = reading
		}
	}
	name, headerDiffers := differentHeader(want, got)
	switch {
	case want.Command != got.Command:
		d.Field = "command"
		d.Values(want.Command, got.Command)
		if got.Command == want.Command+"\r" {
			d.Law = "STOMP-FRAME-006"
		} else if strings.TrimLeft(got.Command, "\r\n") == want.Command {
			d.Law = "STOMP-FRAME-010"
		}
	case headerDiffers:
		f.describeHeader(d, name, got)
	default:
		d.Field = "body"
		d.Values(string(want.Body), string(got.Body))
		if _, counted := f.Get("content-length"); len(got.Body) == len(want.Body) || bytes.Equal(bytes.TrimSpace(got.Body), bytes.TrimSpace(want.Body)) {
			d.Law = "STOMP-BODY-014"
		} else if counted {
			d.Law = "STOMP-BODY-003"
		} else {
			d.Law = "STOMP-BODY-005"
		}
	}
	if r.limits.exceededBy(f) {
		d.Notes = append(d.Notes, "The frame is beyond the stated limits: the decoder may refuse it, but not return a part of it (STOMP-LIMIT-019).")
	}
	return d
}

func (f frame) describeHeader(d *parsefuzz.Difference, name string, got stompcodec.Frame) {
	d.Field, d.Name, d.Law = "header", name, "STOMP-HDR-001"
	want, wanted := f.Get(name)
	seen, present := got.Get(name)
	switch {
	case !wanted:
		d.Problem, d.Seen = "is not in the input", parsefuzz.Clip(seen, 0)
	case !present:
		// A name that was altered shows as one header missing and another added.
		for _, h := range got.Headers {
			if _, known := f.Get(h.Name); !known && (h.Name != "content-length" || strings.EqualFold(name, h.Name)) {
				d.Field, d.Name, d.Law = "header name", "", f.textLaw(name, h.Name)
				if strings.EqualFold(name, h.Name) {
					d.Law = "STOMP-HDR-006"
				}
				d.Values(name, h.Name)
				return
			}
		}
		d.Problem, d.Expected = "is missing", parsefuzz.Clip(want, 0)
		d.Seen = fmt.Sprintf("%d of the frame's %d headers", len(got.Headers), len(f.Headers))
		if want == "" {
			d.Law = "STOMP-HDR-002"
		}
	case slices.Contains(f.values(name), seen):
		d.Values(want, seen)
		d.Problem, d.Law = "does not have the first of its values", "STOMP-HDR-009"
	default:
		d.Values(want, seen)
		d.Law = f.textLaw(want, seen)
	}
}

// textLaw returns the law that is broken by reading a header's name or value as seen.
func (f frame) textLaw(want, seen string) string {
	switch {
	case seen == want+"\r":
		return "STOMP-FRAME-006"
	case strings.Trim(want, " \t") == strings.Trim(seen, " \t"):
		return "STOMP-HDR-007"
	case f.isConnect() && strings.ContainsAny(want, `:\`):
		return "STOMP-ESC-007"
	case strings.ContainsAny(want, ":\\\r\n") && !strings.HasPrefix(want, seen):
		return "STOMP-ESC-001"
	case utf8.RuneCountInString(want) < len(want) && !strings.HasPrefix(want, seen):
		return "STOMP-FRAME-014"
	}
	return "STOMP-HDR-001"
}
