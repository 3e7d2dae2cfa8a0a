package report

import (
	"cmp"
	"fmt"
	"iter"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/defect/repro"
)

// A Step is one frame, or other record, of the exchange that shows a defect.
type Step struct {
	Conn string `json:"conn"`
	Dir  string `json:"dir"` // as in a transcript
	Text string `json:"text"`
	Mark string `json:"mark,omitempty"` // the offending line of Text
}

const (
	maxSteps    = 16
	maxStepText = 400 // of one line
	maxLines    = 24  // of one step
)

// exchange returns the least that shows a finding, without successful logins and synchronisation, and the names that it shortened.
func exchange(d Deviation) ([]Step, *abbreviator) {
	_, minimal := d.Case.Minimal[d.Finding.Headline]
	records := d.records()
	if !d.hasProgram() {
		records = withoutChunkSizes(records)
	}
	steps := withoutRoutine(stepsOf(records, minimal), d.Finding.Evidence, d.Finding.Law)
	at := d.mark(steps)
	if n := len(steps) - maxSteps; n > 0 && steps[0].Conn != scheduleConn && !d.hasProgram() {
		if at >= 0 {
			n = min(n, max(0, at-maxSteps/2))
		}
		steps = steps[n : n+maxSteps]
		if n > 0 {
			steps = slices.Insert(steps, 0, Step{Dir: "-", Text: count(n, "earlier record") + " left out"})
		}
	}
	return steps, abbreviateSteps(steps)
}

// stepsOf cuts records into frames, and leaves out the events that every connection has.
func stepsOf(records []conformance.Record, minimal bool) []Step {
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

// abbreviateSteps shortens names and long lines in place.
func abbreviateSteps(steps []Step) *abbreviator {
	names := newAbbreviator(steps)
	for i, s := range steps {
		steps[i].Text, steps[i].Mark = names.text(s.Text), strings.TrimSuffix(names.text(s.Mark+`\n`), `\n`)
		steps[i].shorten()
	}
	return names
}

// records returns the exchange of a finding as the result has it.
func (d Deviation) records() []conformance.Record {
	if records, minimal := d.Case.Minimal[d.Finding.Headline]; minimal {
		return records
	}
	return d.Case.Transcript
}

// withoutChunkSizes replaces whole chunks of an HTTP body by their content. Anything else may be what is wrong, and stays.
func withoutChunkSizes(records []conformance.Record) (out []conformance.Record) {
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
	nextFrame    = regexp.MustCompile(`^[A-Z]{3,11}(\\r)?\\n`)
	synchronises = regexp.MustCompile(`^RECEIPT\\nreceipt-id:(sync|aside)[-x]|^(SEND|MESSAGE)\\n.*\\n\\n(sync|aside[-x]|subscribed\?)[^\\]*\\0(\\n)?$`)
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

// lines cuts escaped text behind each LF, which it leaves out, and before a frame that follows another.
func lines(text string) (out []string) {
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

// withoutRoutine drops what every STOMP session has, unless the finding is about it.
func withoutRoutine(steps []Step, evidence, law string) []Step {
	versions, connected := map[string]bool{}, map[string]bool{}
	for _, s := range steps {
		if m := sessionOf.FindStringSubmatch(s.Text); m != nil && s.Dir == "<" {
			versions[m[1]], connected[s.Conn] = true, true
		}
	}
	handshakes := len(versions) > 1 || strings.Contains(law, "-CONNECT-") || strings.Contains(law, "NEGOTIATE") || strings.Contains(law, "HEARTBEAT")
	rest := slices.DeleteFunc(slices.Clone(steps), func(s Step) bool {
		handshake := connected[s.Conn] && strings.HasPrefix(s.Text, "CONNECT") && strings.Count(s.Text, `\0`) == 1
		return handshake && !handshakes || synchronises.MatchString(s.Text) && strings.Count(s.Text, `\0`) == 1
	})
	if markEvidence(slices.Clone(rest), evidence) < 0 && markEvidence(slices.Clone(steps), evidence) >= 0 || len(rest) == 0 {
		return steps
	}
	return rest
}

// shorten cuts the middle out of a step's long lines, and out of many lines, but never the marked one.
func (s *Step) shorten() {
	all := lines(s.Text)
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

// A stepLine is one line of a step as it is shown.
type stepLine struct {
	Text   string
	Marked bool
}

func (s Step) lines() (out []stepLine) {
	if s.Dir == "-" {
		return []stepLine{{Text: s.Text}}
	}
	for _, line := range lines(s.Text) {
		out = append(out, stepLine{Text: line})
	}
	if !slices.ContainsFunc(out, func(l stepLine) bool { return l.Text != "" }) {
		return []stepLine{{Text: wireText(s.Text)}} // nothing but line ends, which would not show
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

// pointer stands behind the offending line in plain text.
const pointer = "   <-- here"

// text returns a step as plain text. Each line has the direction before it, so that none begins with a target's bytes.
func (s Step) text(width int) (out []string) {
	conn := s.Conn
	for _, line := range s.lines() {
		if line.Marked {
			line.Text += pointer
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

// bugReport writes a defect as Markdown for an issue tracker.
func bugReport(t *Target, d Defect) string {
	if d.script == "" {
		return evidenceText(t, d)
	}
	d.Command = "" // the maintainer needs no Assay
	fence := mdFence([]string{d.script})
	does := "shows it"
	if t.servedProtocol() != "" {
		does = "plays the server"
	}
	return fmt.Sprintf("%s\nThis script %s, with Python's standard library alone:\n\n%spython\n%s%[3]s\n", evidenceText(t, d), does, fence, d.script)
}

func evidenceText(t *Target, d Defect) string {
	lines := []string{"expected: " + short(d.Expected, 600), "seen:     " + short(d.Seen, 600), ""}
	if d.Effect != "" {
		lines = slices.Insert(lines, 0, "effect: "+d.Effect)
	}
	if d.Exception != "" {
		lines = slices.Insert(lines, 0, "the library says: "+d.Exception)
	}
	width := 0
	for _, s := range d.Exchange {
		width = max(width, len(s.Conn))
	}
	for _, s := range d.Exchange {
		lines = append(lines, s.text(width)...)
	}
	if d.Output != nil {
		lines = append(append(lines, "", "its last output:"), quoted(d.Output)...)
	}
	if d.Command != "" {
		lines = append(lines, "", d.Command)
	}
	fence := mdFence(lines)
	return fmt.Sprintf("**%s**\n\n%s (%s)\n\nRule: %s (%s) %s\n\n%s\n%s\n%s\n", mdEscape(d.Headline), mdEscape(cmp.Or(t.Header.Software, t.Label)), mdEscape(d.scope()),
		mdEscape(short(d.Rule, maxMarkdownField)), mdEscape(d.lawLine()), d.Link, fence, strings.Join(lines, "\n"), fence)
}
