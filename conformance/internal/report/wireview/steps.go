// Package wireview cuts the records of a case into the steps that a report shows, shortens them and marks the offending line.
package wireview

import (
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/plain"
)

// A Step is one frame, or other record, of the exchange that shows a defect.
type Step struct {
	Conn string `json:"conn"`
	Dir  string `json:"dir"` // as in a transcript
	Text string `json:"text"`
	Mark string `json:"mark,omitempty"` // the offending line of Text
}

const (
	maxStepText = 400 // of one line
	maxLines    = 24  // of one step
)

// Steps cuts records into frames, and leaves out the events that every connection has.
func Steps(records []conformance.Record, minimal bool) []Step {
	var steps []Step
	for i, r := range records {
		last := len(steps) - 1
		switch {
		case r.Dir == "-" && (r.Text == transport.EventConnected || transport.IsOrderlyEnd(r.Text) && !minimal):
		case r.Dir != "-" && r.Octets == 1 && i > 0 && records[i-1].Octets == 1 && records[i-1].Dir == r.Dir && records[i-1].Conn == r.Conn:
			steps[last].Text += r.Text // byte by byte
		default:
			for _, frame := range frames(r.Text, minimal && r.Dir == ">") {
				steps = append(steps, Step{Conn: r.Conn, Dir: r.Dir, Text: frame})
			}
		}
	}
	return steps
}

// Abbreviate shortens names and long lines in place.
func Abbreviate(steps []Step) *Abbreviator {
	names := NewAbbreviator(steps)
	for i, s := range steps {
		steps[i].Text, steps[i].Mark = names.Text(s.Text), strings.TrimSuffix(names.Text(s.Mark+`\n`), `\n`)
		steps[i].shorten()
	}
	return names
}

// WithoutChunkSizes replaces whole chunks of an HTTP body by their content. Anything else may be what is wrong, and stays.
func WithoutChunkSizes(records []conformance.Record) (out []conformance.Record) {
	chunked := map[[2]string]bool{}
	for _, r := range records {
		side, head, body := [2]string{r.Conn, r.Dir}, "", repro.Text(r.Text).Raw()
		if before, after, whole := strings.Cut(body, "\r\n\r\n"); whole && !chunked[side] && repro.AnnouncesChunks(before) {
			chunked[side], head, body = true, before+"\r\n\r\n", after
		}
		chunks, whole := repro.Chunks(body)
		if !chunked[side] || !whole {
			out = append(out, r)
			continue
		}
		r.Text = conformance.Escape([]byte(head + strings.Join(chunks, "")))
		if r.Text != "" {
			out = append(out, r)
		}
		if chunks[len(chunks)-1] == "" {
			chunked[side] = false
			out = append(out, conformance.Record{Millis: r.Millis, Conn: r.Conn, Dir: "-", Text: "end of the body"})
		}
	}
	return out
}

var (
	nextFrame = regexp.MustCompile(`^[A-Z]{3,11}(\\r)?\\n`)
	// Synchronises matches the frames that Assay exchanges only to wait for the target.
	Synchronises = regexp.MustCompile(`^RECEIPT\\nreceipt-id:(sync|aside)[-x]|^(SEND|MESSAGE)\\n.*\\n\\n(sync|aside[-x]|subscribed\?)[^\\]*\\0(\\n)?$`)
	sessionOf    = regexp.MustCompile(`^CONNECTED\\.*?(nversion:[0-9.]+|$)`)
)

// escapesAndTexts cuts escaped text into each backslash with the byte behind it, and the runs between those.
func escapesAndTexts(text string) iter.Seq[string] {
	return func(yield func(string) bool) {
		for rest := text; rest != ""; {
			n := strings.IndexByte(rest, '\\')
			if n == 0 {
				n = min(2, len(rest))
			} else if n < 0 {
				n = len(rest)
			}
			if !yield(rest[:n]) {
				return
			}
			rest = rest[n:]
		}
	}
}

// frames cuts a record where a STOMP frame begins behind another. One write of a minimal exchange stays whole, since that may matter.
func frames(text string, whole bool) (out []string) {
	from, at, ended := 0, 0, false
	for token := range escapesAndTexts(text) {
		if ended && !whole && nextFrame.MatchString(text[at:]) {
			out, from = append(out, text[from:at]), at
		}
		at, ended = at+len(token), token == `\0` || ended && token == `\n`
	}
	return append(out, text[from:])
}

// Lines cuts escaped text behind each LF, which it leaves out, and before a frame that follows another.
func Lines(text string) (out []string) {
	for _, frame := range frames(text, false) {
		from, at := 0, 0
		for token := range escapesAndTexts(frame) {
			if token == `\n` {
				out, from = append(out, frame[from:at]), at+len(token)
			}
			at += len(token)
		}
		if from < at {
			out = append(out, frame[from:])
		}
	}
	return out
}

// WithoutRoutine drops what every STOMP session has, unless the finding is about it.
func WithoutRoutine(steps []Step, evidence, law string) []Step {
	versions, connected := map[string]bool{}, map[string]bool{}
	for _, s := range steps {
		if m := sessionOf.FindStringSubmatch(s.Text); m != nil && s.Dir == "<" {
			versions[m[1]], connected[s.Conn] = true, true
		}
	}
	handshakes := len(versions) > 1 || strings.Contains(law, "-CONNECT-") || strings.Contains(law, "NEGOTIATE") || strings.Contains(law, "HEARTBEAT")
	rest := slices.DeleteFunc(slices.Clone(steps), func(s Step) bool {
		handshake := connected[s.Conn] && strings.HasPrefix(s.Text, "CONNECT") && strings.Count(s.Text, `\0`) == 1
		return handshake && !handshakes || Synchronises.MatchString(s.Text) && strings.Count(s.Text, `\0`) == 1
	})
	if MarkEvidence(slices.Clone(rest), evidence) < 0 && MarkEvidence(slices.Clone(steps), evidence) >= 0 || len(rest) == 0 {
		return steps
	}
	return rest
}

// shorten cuts the middle out of a step's long lines, and out of many lines, but never the marked one.
func (s *Step) shorten() {
	all := Lines(s.Text)
	if len(all) <= maxLines && !slices.ContainsFunc(all, func(line string) bool { return len(line) > maxStepText }) {
		return
	}
	cut := func(line string) string {
		if len(line) <= maxStepText {
			return line
		}
		return strings.ToValidUTF8(line[:maxStepText-100], "") + " … " + strings.ToValidUTF8(line[len(line)-80:], "")
	}
	var kept []string
	for i, line := range all {
		switch {
		case len(all) <= maxLines || i < maxLines/2 || i >= len(all)-4 || line == s.Mark && line != "":
			kept = append(kept, cut(line))
		case kept[len(kept)-1] != "…":
			kept = append(kept, "…")
		}
	}
	s.Text, s.Mark = strings.Join(kept, `\n`), cut(s.Mark)
}

// A StepLine is one line of a step as it is shown.
type StepLine struct {
	Text   string
	Marked bool
}

// Lines returns the lines of a step as they are on the wire.
func (s Step) Lines() (out []StepLine) {
	if s.Dir == "-" {
		return []StepLine{{Text: s.Text}}
	}
	for _, line := range Lines(s.Text) {
		out = append(out, StepLine{Text: line})
	}
	if !slices.ContainsFunc(out, func(l StepLine) bool { return l.Text != "" }) {
		return []StepLine{{Text: wireText(s.Text)}} // nothing but line ends, which would not show
	}
	for i := 0; out[i].Text == ""; i++ {
		out[i].Text = `\n`
	}
	for i := len(out) - 1; i >= 0 && s.Mark != ""; i-- {
		if out[i].Text == s.Mark {
			out[i].Marked = true
			break
		}
	}
	for i, line := range out {
		out[i].Text = wireText(line.Text)
	}
	return out
}

// Pointer stands behind the offending line in plain text.
const Pointer = "   <-- here"

// Plain returns a step as plain text. Each line has the direction before it, so that none begins with a target's bytes.
func (s Step) Plain(width int) (out []string) {
	conn := s.Conn
	for _, line := range s.Lines() {
		if line.Marked {
			line.Text += Pointer
		}
		lead := s.Dir
		if width > 0 {
			lead = fmt.Sprintf("%-*s %s", width, conn, s.Dir)
		}
		conn = ""
		if line.Text != "" {
			lead += " "
		}
		out = append(out, lead+line.Text)
	}
	return out
}

// Text returns an exchange as plain text, a line for each frame.
func Text(steps []Step) (out []string) {
	width := 0
	for _, s := range steps {
		width = max(width, len(s.Conn))
	}
	for _, s := range steps {
		var parts []string
		for _, line := range s.Lines() {
			if line.Text != "" && line.Text != "^@" {
				parts = append(parts, plain.Short(line.Text, 80))
			}
		}
		out = append(out, fmt.Sprintf("%-*s %s %s", width, s.Conn, s.Dir, plain.Short(strings.Join(parts, " | "), maxStepText)))
	}
	return out
}
