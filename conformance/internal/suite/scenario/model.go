package scenario

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// A scenario that begins with the line "model" is a session as the generators write it. It expects nothing, since the broker model knows
// what may come. Its connections are open from the start.

// ModelConns are the connections that the model judges.
var ModelConns = []string{"c0", "c1", "c2", "c3", "c4", "c5"}

// Visitors names further connections, which subscribe only to leave.
const Visitors = "visitors"

// The names that only such a scenario has.
const (
	NameNested = "nested" // a queue whose name begins with that of {queue}
	NameEach   = "each"   // a fresh word in each frame
	NameAgain  = "again"  // as a receipt: the one that the connection got last
	NameAlways = "always" // in a receipt: it is asked for even if the broker has given the probe none for that command
	NameOwn    = "own"    // in the name of a header: it is a word of the user's, to which the broker may give a meaning
)

// What a doubtful ACK or NACK names.
const (
	SettlesAgain   = "again"   // a delivery that has been acknowledged
	SettlesLate    = "late"    // one of a subscription that has ended
	SettlesUnknown = "unknown" // none
)

// The ways to [Leave].
const (
	ByReset   = "reset"
	ByClosing = "close"
	ByCutting = "cut"     // in the middle of a SEND
	ByRefusal = "refused" // for an invalid frame

	// Only visitors leave in these ways.
	ByDisconnecting = "disconnect"
	ByUnsubscribing = "unsubscribe"
	BySilence       = "silent"       // they miss their heart-beats
	ByOverflow      = "overflow"     // they do not read a flood
	BeforeFlood     = "before-flood" // the control of ByOverflow
)

// Framings are the unusual ways to write a frame.
var Framings = []string{"crlf", "eols", "fragments", "packed", "ping", "split"}

var (
	modelNames = []string{NameNested, NameEach, NameAgain, NameAlways, NameOwn}
	ways       = []string{ByReset, ByClosing, ByCutting, ByRefusal, ByDisconnecting, ByUnsubscribing, BySilence, ByOverflow, BeforeFlood}
	additions  = []string{"times", "framed", "doubtful"}
)

// mostTimes keeps sums of counts from overflowing. What a session may really have is less.
const mostTimes = 1 << 20

func (p *parser) model(l *line) {
	if p.Features || p.Recording != nil || p.Steps != nil {
		l.fail("model stands before the steps of a scenario that assay test takes with --scenarios")
	}
	p.Model = true
}

func (p *parser) modelStep(l *line) {
	st := Step{Line: l.number}
	l.rest = unspaced.ReplaceAllString(l.rest, "$1 $2 $3")
	switch first := l.oneOf("connection or step under model", slices.Concat(ModelConns, []string{Visitors, "with", "without", "watch", "wait"})...); first {
	case "with":
		st.Do, st.Argument = With, p.neutral(l).Text
	case "without":
		st.Do, st.Argument = Without, p.neutral(l).Text
	case "watch":
		st.Do = Wait
	case "wait":
		st.Do, st.Time = Wait, l.duration()
	default:
		st.Of = first
		p.modelAction(l, &st)
	}
	p.Steps, p.Waiting = append(p.Steps, st), p.Waiting+st.Time.Fixed
	switch {
	case len(p.Steps) > maxSteps:
		l.fail("a scenario has at most %d steps", maxSteps)
	case p.Waiting > maxWaiting:
		l.fail("a scenario waits for at most %v in all", maxWaiting)
	}
}

func (p *parser) modelAction(l *line, st *Step) {
	if l.peek() == "<" {
		l.fail("under model no line expects anything, since the model judges every answer")
	}
	switch action := l.oneOf("action under model", ">", ">>", "reset", "close", "leave", "awaits", "churns"); action {
	case "reset", "close":
		st.Do, st.Argument = Leave, action
	case "leave":
		st.Do, st.Argument = Leave, l.oneOf("way to leave", ways...)
		if atNumber(l) {
			st.Packing.Position = l.octet()
		}
		st.Unordered = l.takes("amid-sends")
	case "awaits":
		st.Do, st.Count = Await, l.count()
	case "churns":
		st.Do, st.Count = Churn, l.count()
		p.parts(l, &st.Frame, false)
	default:
		st.Unordered, st.Frame = action == ">>", p.modelFrame(l)
		readAdditions(l, st)
	}
}

func (p *parser) modelFrame(l *line) (f Frame) {
	if l.peek() == "raw" {
		return p.sent(l)
	}
	f.Command = l.oneOf("frame that a client sends", clientCommands...)
	switch settles := f.Command == "ACK" || f.Command == "NACK"; {
	case settles && atNumber(l):
		f.Pick = l.count() - 1
	case settles && slices.Contains([]string{SettlesAgain, SettlesLate, SettlesUnknown}, l.peek()):
		f.Settles = l.word()
	}
	p.parts(l, &f, false)
	return f
}

func readAdditions(l *line, st *Step) {
	for slices.Contains(additions, l.peek()) {
		switch l.word() {
		case "times":
			st.Again = l.count() - 1
		case "framed":
			if st.Packing.Framing = l.oneOf("framing", Framings...); atNumber(l) {
				st.Packing.Position = l.octet()
			}
		default:
			st.Doubtful = true
		}
	}
}

func atNumber(l *line) bool { return l.peek() != "" && strings.Trim(l.peek(), "0123456789") == "" }

func (l *line) count() int { return l.between(1, mostTimes) }

func (l *line) octet() uint8 { return uint8(l.between(0, 255)) }

func (l *line) between(least, most int) int {
	word := l.word()
	n, err := strconv.Atoi(word)
	if err != nil || n < least || n > most {
		l.fail("%s is no number from %d to %d", shown(word), least, most)
		return least
	}
	return n
}

func (st Step) additions() (text string) {
	if st.Again > 0 {
		text += fmt.Sprint(" times ", st.Again+1)
	}
	if st.Packing.Framing != "" {
		text += " framed " + st.Packing.Framing + st.Packing.place()
	}
	if st.Doubtful {
		text += " doubtful"
	}
	return text
}

func (p Packing) place() string {
	if p.Position == 0 {
		return ""
	}
	return fmt.Sprint(" ", p.Position)
}

func (st Step) modelLine() string {
	switch {
	case st.Do == With:
		return "with " + st.Argument
	case st.Do == Without:
		return "without " + st.Argument
	case st.Do == Await:
		return fmt.Sprint(st.Of, " awaits ", st.Count)
	case st.Do == Churn:
		return st.Frame.words(fmt.Sprint(st.Of, " churns ", st.Count))
	case st.Unordered:
		return st.Of + " leave " + st.Argument + st.Packing.place() + " amid-sends"
	case st.Argument == ByReset, st.Argument == ByClosing:
		return st.Of + " " + st.Argument
	}
	return st.Of + " leave " + st.Argument + st.Packing.place()
}
