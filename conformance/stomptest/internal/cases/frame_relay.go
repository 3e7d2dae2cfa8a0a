package cases

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A relay is a destination with a witness subscribed to it: what a target makes of the octets of a SEND
// shows in what the witness gets.
type relay struct {
	s       *check.T
	place   string
	witness *check.Conn
	strays  []*wire.Frame // messages of trials that hold no token
}

// NewRelay subscribes a witness to a fresh destination.
func NewRelay(s *check.T) *relay {
	r := &relay{s: s, place: s.Place(), witness: s.Connect("witness")}
	r.witness.Subscribe("w", r.place, "auto")
	return r
}

// raw returns the octets of a frame to the relay's destination: lines are further header lines, each
// with its EOL.
func (r *relay) raw(command, lines, body string) string {
	return command + "\n" + r.s.Lines("SEND", r.place) + lines + "\n" + body + "\x00"
}

// gets waits for the MESSAGE with that body, which sender sent. When it does not come law is broken, and
// the report says what the sender was told.
func (r *relay) gets(law, reason string, sender *check.Conn, body string) *wire.Frame {
	r.s.Step()
	o := r.witness.Await(wire.HasBody(body), r.s.Patience())
	if o.Frame == nil {
		told := sender.Await(wire.Is("ERROR"), 0)
		if told.TooBig() {
			r.s.Unsupported("%s", told)
		}
		r.s.Stopped(conformance.Break{
			Law: law, Reason: reason, Expected: "MESSAGE with body " + wire.Quoted(body, 80),
			Seen: fmt.Sprintf("%s; the sender got %s", o, told), Timed: o.Timed && told.Timed, Symptom: r.witness.WhyMissed(),
		})
	}
	return o.Frame
}

// A variant is one of several ways to write a SEND. Its octets carry a body that holds token.
type variant struct {
	name   string
	octets func(token string) string
}

// Lines returns the variant of a SEND with those header lines.
func (r *relay) Lines(name, lines string) variant {
	return variant{name, func(token string) string { return r.raw("SEND", lines, token) }}
}

// A trial is what came of a variant.
type trial struct {
	variant
	// Answer is the RECEIPT of a frame sent behind, so that the target went on; or the ERROR or the end of
	// the connection, which refuse; or nothing.
	Answer          wire.Reply
	Message         *wire.Frame // what the witness got
	sender, witness *check.Conn
	place           string
	symptom         conformance.Symptom // of a message that is missing, where the case has found out
}

func (t trial) Refused() bool { return t.Answer.Error != nil || t.Answer.Ended != conformance.Open }

// showing has reports show a symptom by this trial alone, with the line marked that a plain SEND lacks.
func (t trial) showing(s conformance.Symptom) conformance.Symptom {
	head, _, _ := strings.Cut(t.octets(""), "\n\n")
	for line := range strings.SplitSeq(head, "\n") {
		if s.Evidence == "" && line != "SEND" && !strings.Contains(t.sender.T.Lines("SEND", t.place), line+"\n") {
			s.Evidence = conformance.Escape([]byte(line))
		}
	}
	return t.sender.Showing(s, t.Message)
}

// Seen says what came of the trial, for a report.
func (t trial) Seen() string {
	told := t.Answer.String()
	if t.Answer.Frame != nil {
		told = "the connection goes on"
	}
	if t.Message != nil {
		return "delivered as " + t.Message.String() + "; " + told
	}
	return "not delivered; " + told
}

// patience is how many variants may go without any answer before the rest is left out.
const patience = 2

// maxStrays bounds how many unexpected messages try reads.
const maxStrays = 10

// Try sends each variant on a connection of its own, a SEND with receipt behind it to tell whether the
// target goes on, and then looks at what the witness got.
func (r *relay) Try(variants ...variant) []trial {
	var out []trial
	unanswered := 0
	for i, v := range variants {
		p := r.s.Connect("sender-" + fmt.Sprint(i+1))
		t := trial{variant: v, Answer: behind(p, v.octets(token(i))), sender: p, witness: r.witness, place: r.place}
		p.CloseAtEnd()
		out = append(out, t)
		if t.Answer.Timed {
			r.s.Untested("STOMP-SEND-001") // the target may yet close without an ERROR
			unanswered++
			if unanswered == patience && i < len(variants)-1 {
				r.s.Untested(casecontext.CaseOf(r.s.Context()).Laws...) // a variant that is left out may break any of them
				r.s.Note("left out", "%d of %d variants, since %d got no answer at all", len(variants)-i-1, len(variants), patience)
				break
			}
		}
	}
	// Messages that belong to no trial, or come twice, must not use up the wait for the others.
	for n := 0; n < 2*len(out)+maxStrays && slices.ContainsFunc(out, func(t trial) bool { return t.Message == nil }); n++ {
		m := r.witness.Watch(wire.Is("MESSAGE"), r.s.Timing().Quiet)
		if m == nil {
			break
		}
		i := 0
		for i < len(out) && !strings.Contains(string(m.Body), token(i)) {
			i++
		}
		if i == len(out) {
			r.strays = append(r.strays, m)
			continue
		}
		out[i].Message = m
	}
	for i, t := range out {
		r.s.Note(t.name, "%s", t.Seen())
		if t.Message == nil && hasUserHeader(t.octets(token(i)), r.raw("SEND", "", "")) {
			r.s.Control("unknown headers", takesUnknownHeaders)
		}
	}
	return out
}

// tryValid is Try for a variant that has to be relayed or refused. Its message gets as long as any other that is owed.
func (r *relay) tryValid(v variant) trial {
	t := r.Try(v)[0]
	if t.Message == nil && t.Answer.Frame != nil {
		isOwed := func(f *wire.Frame) bool { return f.Command == "MESSAGE" && strings.Contains(string(f.Body), token(0)) }
		t.Message = r.witness.Await(isOwed, r.s.Patience()).Frame
	}
	return t
}

// hasUserHeader reports whether a frame has a line, other than content-length, that a plain one lacks.
func hasUserHeader(octets, plain string) bool {
	head, _, _ := strings.Cut(octets, "\n\n")
	return slices.ContainsFunc(strings.Split(head, "\n")[1:], func(line string) bool {
		return !strings.Contains(plain, "\n"+line+"\n") && !strings.HasPrefix(line, "content-length:") && !strings.HasPrefix(line, "destination:")
	})
}

func token(i int) string { return fmt.Sprintf("v%02d.", i) }

// behind is [wire.Conn.Behind] as a step of the case.
func behind(p *check.Conn, octets string) wire.Reply {
	p.T.Step()
	return p.Behind(octets)
}

// never judges variants that must not be taken for a SEND; judge is Broken, Loose or tolerated.
func never(trials []trial, judge func(conformance.Break), law, reason string, symptom conformance.Symptom) {
	for _, t := range trials {
		if t.Message != nil {
			judge(conformance.Break{Law: law, Reason: reason, Expected: t.name + ": no MESSAGE", Seen: t.name + ": " + t.Seen(), Symptom: t.showing(symptom)})
		}
	}
}

// always judges variants that must be relayed, and returns whether a trial was.
func always(s *check.T, t trial, law, reason string) bool {
	if t.Message == nil {
		s.Broken(conformance.Break{
			Law: law, Reason: reason, Expected: t.name + ": MESSAGE", Seen: t.name + ": " + t.Seen(), Timed: !t.Refused(),
			Symptom: cmp.Or(t.symptom, t.sender.WhyRefused(), t.witness.WhyNot(func(f *wire.Frame) bool { return !bytes.HasPrefix(f.Body, []byte("sync")) && f.Command == "MESSAGE" })),
		})
	}
	return t.Message != nil
}

// optional records that a target went another way than the reference where no text binds it: a choice of anybody
// else, and a break on the reference, which has chosen.
func optional(s *check.T, b conformance.Break) {
	if s.Target().Reference() {
		s.Broken(b)
		return
	}
	s.Chose(b.Law, b.Reason, b.Seen)
}

// header checks one header of a relayed message, which must be there with that value.
func header(s *check.T, m *wire.Frame, law, reason, name, want string) bool {
	if _, ok := m.Lookup(name); !ok {
		return s.CheckFrame(m, name, false, law, reason, fmt.Sprintf("header %q", name), "no such header in "+m.String())
	}
	return s.CheckHeader(m, law, reason, name, want)
}
