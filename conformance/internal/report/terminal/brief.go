package terminal

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/report/view"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

// How many defects a brief report shows with evidence, and how many in all.
const (
	briefInFull = 8
	briefInAll  = 30
)

// brief writes the outcome and the defects that the baseline does not know.
func (p *printer) brief(t *view.Target) {
	h, defects := t.Header, p.m.Defects(t)
	title := h.Suite + ": " + h.Name
	if h.Software != "" && h.Software != h.Name {
		title += " (" + plain.Short(h.Software, 60) + ")"
	}
	p.line(p.paint(bold, t.Heading(title)))
	p.opening(t, defects)
	defects = slices.DeleteFunc(defects, func(d view.Defect) bool { return d.Known })
	spaced := true
	for i, d := range defects[:min(len(defects), briefInAll)] {
		if spaced {
			p.line("")
		}
		label := p.label(d)
		spaced = i < briefInFull && (d.Verdict == conformance.Fail || len(defects) <= briefInFull)
		if !spaced {
			p.line(label + d.Headline + p.paint(dim, " ("+d.LawLine()+")"))
			continue
		}
		p.line(label + p.paint(bold, d.Headline))
		p.evidence(t, d)
	}
	if n := len(defects) - briefInAll; n > 0 {
		p.line(fmt.Sprintf("… and %d more", n))
	}
	p.line("")
	p.unconfirmed(t)
	p.undecided(t)
	if t.Exit != conformance.ExitHeld {
		p.baseline(t)
	}
	if slices.ContainsFunc(defects, func(d view.Defect) bool { return d.Scenario != "" && p.m.ScriptCommand(t, d) != "" }) {
		p.line(p.paint(dim, "A .stomp file beside a script is the same as a regression test, for --scenarios."))
	}
	if len(defects) > 0 {
		p.line(p.paint(dim, "The HTML report has each exchange; --verbose lists every finding."))
	}
}

// opening writes the outcome, and what the run has seen or could not test beside its defects.
func (p *printer) opening(t *view.Target, defects []view.Defect) {
	h := t.Header
	p.line(view.Opening(t, defects))
	for _, line := range slices.Concat(view.SearchLines(t), view.SweepLines(t), p.m.Remarks(t)) {
		p.line(line)
	}
	if h.Calibration.Reference == "red" {
		p.line(p.paint(red, view.CalibrationShort(h)))
	}
	for _, n := range h.Behaviour {
		if slices.Contains([]string{"order", "redelivery", "form", "resets", "replay", "expected", "http", "size limit", "WebSocket", "hello", "testee", "traffic", "not judged", "feed", "laws"}, n.Key) ||
			h.Watched {
			p.line(plain.Short(n.Key+": "+n.Value, maxHint))
		}
	}
	told := []string{"idle stream", "replay buffer", "subscriber queue", "new streams", "replay", "feed", "an id above the newest", "too slow", "leak", "unconfirmed"}
	printed := map[conformance.Note]bool{}
	for _, c := range t.Cases {
		for _, n := range c.Notes {
			if len(c.Timeline) > 0 || slices.Contains(told, n.Key) && !printed[n] {
				printed[n] = true
				p.line(n.Key + ": " + n.Value)
			}
		}
	}
	p.unexplained(t)
}

func (p *printer) label(d view.Defect) string {
	return p.paint(hue(d.Verdict)+";"+bold, fmt.Sprintf("%-5s", strings.ToUpper(string(d.Verdict))))
}

// maxHint bounds a line that says what to do, and so is not cut at the width of the terminal.
const maxHint = 400

func (p *printer) clipped(s string) { p.line(plain.Short(s, p.o.width()-1)) }

func (p *printer) evidence(t *view.Target, d view.Defect) {
	const indent = "     "
	if d.Exception != "" {
		p.line(indent + "the library says: " + d.Exception)
	}
	for _, line := range []string{d.Effect, d.Occurred} {
		if line != "" {
			p.line(indent + line)
		}
	}
	p.line(indent + plain.Short(d.Rule, 200))
	p.line(indent + p.paint(dim, d.LawLine()+"; "+d.Scope()))
	if doubt := d.Shown.Finding.BlameDoubt(); doubt != "" {
		p.line(indent + doubt)
	}
	if n := len(d.Exchange); n > 1 && d.Exchange[0].Conn == view.ScheduleConn {
		p.line(indent + "schedule: " + plain.Short(d.Exchange[0].Text, 400))
		p.line(indent + "history:  " + plain.Short(d.Exchange[n-1].Text, 400))
		p.line(indent + plain.Short(d.Seen, 300))
	}
	lines := excerpt(d)
	if len(lines) == 0 && d.Expected != "" && (len(d.Exchange) == 0 || d.Exchange[0].Conn != view.ScheduleConn) {
		lines = []string{"expected: " + d.Expected, "seen:     " + d.Seen} // no line of the exchange is marked
	} else if d.MarksAnotherEvent() {
		lines = append(lines, "expected: "+d.Expected, "seen:     "+d.Seen)
	}
	for _, line := range lines {
		switch {
		case strings.HasSuffix(line, wireview.Pointer):
			p.line(indent + p.paint(bold, line))
		case line == "expected: "+d.Expected: // which may end with a remedy
			p.line(indent + plain.Short(line, maxHint))
		default:
			p.clipped(indent + line)
		}
	}
	if d.Output != nil {
		p.line(indent + "its last output:")
		p.output(indent, d.Output)
	}
	if command := p.m.ScriptCommand(t, d); command != "" {
		p.line(indent + command)
		if needs := p.m.ScriptNeeds(t, d); needs != "" {
			p.line(indent + p.paint(dim, needs))
		}
	}
	if program := d.Shown.Program(); d.Repro == "" && program != nil && d.NoRepro != "" {
		p.line(indent + p.paint(dim, "no script: "+d.NoRepro))
	}
	if d.Command != "" {
		p.line(indent + d.Command)
	}
}

// excerpt returns the whole exchange of a STOMP script, a line for each frame, or else the gist of the exchange.
func excerpt(d view.Defect) (out []string) {
	if !d.Shown.HasProgram() || d.Shown.Program().Protocol != repro.STOMP {
		for _, s := range gist(d.Exchange, d.Symptom) {
			out = append(out, s.Plain(0)...)
		}
		return out
	}
	for _, s := range d.Exchange {
		out = append(out, s.Conn+" "+s.Dir+" "+oneLine(s))
	}
	return out
}

// oneLine returns a step with a bar for each line end. Of a target's headers, which are many, it keeps those that say something.
func oneLine(s wireview.Step) string {
	var kept []string
	inBody, suffix := false, ""
	whole := s.Dir != "<" || s.Lines()[0].Marked // what a marked frame lacks shows only among the rest
	for i, line := range s.Lines() {
		name, _, _ := strings.Cut(line.Text, ":")
		inBody = inBody || line.Text == ""
		telling := i == 0 || inBody || line.Marked || slices.Contains([]string{"message", "receipt-id", "ack", "version"}, name)
		if line.Text != "" && line.Text != "^@" && (telling || whole) {
			kept = append(kept, plain.Short(line.Text, 60))
		}
		if line.Marked {
			suffix = wireview.Pointer
		}
	}
	return plain.Short(strings.Join(kept, " | "), 160) + suffix
}

// gistLines is how much of a frame a terminal shows, besides the marked line.
const gistLines = 6

// gist returns the marked step with what it answers, or with what came of it. The HTML report has the rest.
func gist(steps []wireview.Step, kind conformance.SymptomKind) (shown []wireview.Step) {
	at := slices.IndexFunc(steps, func(s wireview.Step) bool { return s.Mark != "" })
	if at < 0 {
		return nil
	}
	from, to := at, at+1
	for from > 0 && steps[from].Dir != ">" {
		from--
	}
	if i := publisherOf(steps[:at], steps[at].Mark); i >= 0 {
		from = i
	}
	if i := resumptionOf(steps[:at], steps[at].Conn); i >= 0 && kind == conformance.SymptomDuplicate {
		from = i
	}
	if from < at && steps[from].Dir == ">" {
		shown = append(shown, steps[from])
	}
	if i := copyOf(steps[:at], steps[at]); i >= 0 && kind == conformance.SymptomDuplicate {
		shown = append(shown, steps[i])
	}
	shown = append(shown, steps[at])
	if to < len(steps) && (steps[at].Dir == ">" && to == len(steps)-1 || steps[to].Dir == "-") {
		shown = append(shown, steps[to])
	}
	for i, s := range shown {
		if request, ok := requestGist(s); ok {
			shown[i].Text = request
			continue
		}
		var kept []string
		limit := gistLines
		if s.Dir == "<" && s.Mark != "" {
			limit = 1 // a target's frames have many headers that say nothing here
		}
		all := wireview.Lines(s.Text)
		marked := slices.IndexFunc(all, func(line string) bool { return line == s.Mark && line != "" })
		blank := 1 + slices.Index(all[min(1, len(all)):], "")
		inBody := marked > blank && blank > 0
		for n, line := range all {
			switch {
			case n < limit, n == marked, strings.HasPrefix(line, "message:"), inBody && (n == blank || n > marked && n <= marked+2):
				kept = append(kept, line)
			case kept[len(kept)-1] != "…" && (n < marked || s.Dir == ">"):
				kept = append(kept, "…")
			}
		}
		shown[i].Text = strings.Join(kept, `\n`)
	}
	return shown
}

// resumptionOf returns the request with which a connection has resumed a stream, or -1.
func resumptionOf(steps []wireview.Step, conn string) int {
	return slices.IndexFunc(steps, func(s wireview.Step) bool {
		return s.Conn == conn && s.Dir == ">" && strings.Contains(s.Text, `\nLast-Event-ID: `)
	})
}

// copyOf returns an earlier step that is the same as one that the target has sent, or -1.
func copyOf(steps []wireview.Step, later wireview.Step) int {
	return slices.IndexFunc(steps, func(s wireview.Step) bool { return s.Dir == "<" && s.Conn == later.Conn && s.Text == later.Text })
}

// publisherOf returns the last HTTP request whose body has the text of a line of an event, or -1. Other requests may have followed it.
func publisherOf(steps []wireview.Step, line string) int {
	text := strings.TrimSpace(strings.TrimPrefix(line, "data:"))
	for i, s := range slices.Backward(steps) {
		_, body, _ := strings.Cut(s.Text, `\r\n\r\n`)
		if _, isRequest := requestGist(s); isRequest && text != "" && strings.Contains(body, text) {
			return i
		}
	}
	return -1
}

// routineHeader matches the headers that every request of Assay has.
var routineHeader = regexp.MustCompile(`^(Host|Accept|Content-Type|Content-Length|Connection): |^Accept-Encoding: identity`)

// requestGist returns an HTTP request with its body, and without the headers that say nothing.
func requestGist(s wireview.Step) (text string, isRequest bool) {
	all := wireview.Lines(s.Text)
	blank := slices.Index(all, `\r`)
	if s.Dir != ">" || blank < 0 || !strings.HasSuffix(all[0], ` HTTP/1.1\r`) {
		return "", false
	}
	kept := slices.DeleteFunc(slices.Clone(all[:blank]), func(line string) bool { return routineHeader.MatchString(line) && line != s.Mark })
	if body := all[blank+1:]; len(body) > 0 {
		kept = slices.Concat(kept, all[blank:blank+1], body[:min(len(body), gistLines)])
	}
	return strings.Join(kept, `\n`), true
}

// undecided gives the commonest reasons for which cases were not judged.
func (p *printer) undecided(t *view.Target) {
	for _, v := range []conformance.Verdict{conformance.Inconclusive, conformance.Blocked, conformance.Unsupported} {
		list := t.Reasons(v)
		if v == conformance.Unsupported && 2*t.Counts[v] < t.Counts.Total()-t.Counts[conformance.NotRun] {
			continue
		}
		list = slices.DeleteFunc(list, func(r view.Reason) bool {
			return !slices.ContainsFunc(r.Cases, func(c view.Case) bool { return c.Excuse == nil && c.Unconfirmed == "" })
		})
		slices.SortStableFunc(list, func(a, b view.Reason) int { return len(b.Cases) - len(a.Cases) })
		for _, r := range list[:min(len(list), 3)] {
			which := r.Cases[0].ID
			if len(r.Cases) > 1 {
				which = plain.Count(len(r.Cases), "case")
			}
			p.line(p.paint(hue(v), string(v)) + " (" + which + "): " + plain.Short(r.Text, 300))
			p.undecidedOutput(t, r)
		}
	}
}

// unconfirmed lists what was seen once, and could not be repeated.
func (p *printer) unconfirmed(t *view.Target) {
	list := slices.DeleteFunc(t.Reasons(conformance.Inconclusive), func(r view.Reason) bool { return r.Cases[0].Unconfirmed == "" || r.Cases[0].Excuse != nil })
	for _, r := range list[:min(len(list), briefInAll)] {
		p.line(p.paint(hue(conformance.Inconclusive), "unconfirmed "+string(r.Cases[0].Unconfirmed)) + " (" + r.Cases[0].ID + "): " + plain.Short(r.Text, 300))
	}
	if n := len(list) - briefInAll; n > 0 {
		p.line(fmt.Sprintf("… and %d more", n))
	}
}

// undecidedOutput quotes the process that kept cases from being judged, unless the end of the report does.
func (p *printer) undecidedOutput(t *view.Target, r view.Reason) {
	if t.Output == nil {
		p.output("  ", r.Cases[0].Output)
	}
}
