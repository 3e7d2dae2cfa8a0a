package view

import (
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/wireview"
)

// mark is wireview.MarkEvidence for a finding. Its program, if it has one, says on which connection the fault shows, and has names of its own.
func (d Deviation) mark(steps []wireview.Step) int {
	evidence := d.Finding.Evidence
	if !d.HasProgram() {
		return wireview.MarkEvidence(steps, evidence)
	}
	if at := d.markExpected(steps); at >= 0 {
		return at
	}
	if program := d.Program(); program.Protocol == repro.SSE && program.Expect.Wanted && wireview.IsData(evidence) && d.Finding.Subject != "" {
		return d.markChangedEvent(steps)
	}
	for i, s := range slices.Backward(steps) {
		if s.Conn == d.Program().Expect.Conn && wireview.MarkEvidence(steps[i:i+1], evidence) == 0 {
			return i
		}
	}
	if at := wireview.MarkEvidence(steps, evidence); at >= 0 {
		return at
	}
	// Of many events with JSON, the name of the line does not tell which is meant.
	name, value, _ := strings.Cut(evidence, ":")
	if strings.HasPrefix(value, " {") {
		return -1
	}
	return wireview.MarkEvidence(steps, name)
}

// markExpected marks the frame that the expectation of the program is about, since several frames may have the line of the evidence. For
// a message or a receipt that stays away, that is the frame which called for it.
func (d Deviation) markExpected(steps []wireview.Step) int {
	f, program := d.Finding, d.Program()
	expect := program.Expect
	if len(expect.Match.Parts) < 2 {
		return -1
	}
	kind, part := expect.Match.Parts[0].Raw(), program.Shown(expect.Match.Parts[1].Raw())
	dir, evidence := "<", f.Evidence
	switch lost := expect.Wanted && f.Kind == conformance.SymptomMissing; {
	case lost && kind == "RECEIPT":
		dir, part = ">", "\nreceipt"+part
		// Other evidence may name an earlier frame, at which the target has stopped answering.
		if evidence == "" || strings.HasPrefix(evidence, "receipt:") {
			evidence = "receipt:"
		}
	case lost && f.Subject == "" && program.Protocol == repro.STOMP:
		dir, evidence = ">", "SEND"
	case expect.Wanted:
		return -1
	}
	lacks := conformance.Escape([]byte(program.Shown(expect.Match.Lacks.Raw())))
	for i, s := range slices.Backward(steps) {
		concerned := s.Dir == dir && (dir == ">" || s.Conn == expect.Conn) && strings.Contains(s.Text, conformance.Escape([]byte(part)))
		excused := lacks != "" && s.Dir == "<" && strings.Contains(s.Text, lacks)
		if concerned && !excused && wireview.MarkEvidence(steps[i:i+1], evidence) == 0 {
			return i
		}
	}
	return -1
}

// markChangedEvent marks a line of the event that a program has published, and none of the event behind it that it only waits for. A
// line that differs from the evidence has the program's own name for the event where the evidence has that of the case.
func (d Deviation) markChangedEvent(steps []wireview.Step) int {
	program := d.Program()
	has := func(line string, text repro.Text) bool {
		return strings.Contains(line, conformance.Escape([]byte(program.Shown(text.Raw()))))
	}
	isOwn := func(line string) bool {
		return wireview.IsData(line) && !slices.ContainsFunc(program.Steps, func(s repro.Step) bool {
			return s.Do == repro.Need && len(s.Match.Parts) > 1 && has(line, s.Match.Parts[1])
		})
	}
	isNamed := func(line string) bool {
		return slices.ContainsFunc(program.Names, func(n repro.Name) bool { return n.Unique && strings.Contains(line, n.Token) })
	}
	for _, fits := range []func(string) bool{func(line string) bool { return line == d.Finding.Evidence }, isNamed, wireview.IsData} {
		if at := wireview.MarkLast(steps, func(line string) bool { return isOwn(line) && fits(line) }); at >= 0 {
			return at
		}
	}
	return -1
}

// MarksAnotherEvent reports whether a defect is a loss, and the mark is on what came instead. The exchange then does not name what is lost.
func (d Defect) MarksAnotherEvent() bool {
	lost := d.Symptom == conformance.SymptomMissing && d.Shown.Finding.Subject == ""
	return lost && d.Expected != "" && slices.ContainsFunc(d.Exchange, func(s wireview.Step) bool { return s.Mark != "" && s.Dir == "<" })
}
