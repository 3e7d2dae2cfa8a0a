package scripted

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/runner/confirm"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

func (x *player) place() string { return fmt.Sprintf("%s:%d", x.scenario.File, x.step().Line) }

// law is empty for a step of Assay's own that cites none, as in an experiment.
func (x *player) law() string {
	if x.ofUser {
		return cmp.Or(x.step().Rule.Law, UserLaw.ID)
	}
	return x.step().Rule.Law
}

// isGiven reports whether the present step is only a prerequisite. One without a law can accuse nobody.
func (x *player) isGiven() bool { return x.step().Rule.Level == scenario.Given || x.law() == "" }

func (x *player) reason() string {
	return x.prerequisite(cmp.Or(x.step().Rule.Reason, x.step().Source))
}

// prerequisite adds the place in a user's file to a reason.
func (x *player) prerequisite(reason string) string {
	if x.ofUser {
		return x.place() + ": " + reason
	}
	return reason
}

var aroundExpectation = regexp.MustCompile(`^\S+ \S+ (some )?| \| [^|]* -> .*$| as [\w-]+$`)

func (x *player) expected() string { return aroundExpectation.ReplaceAllString(x.step().Source, "") }

// seen does not show the receipt that Assay has asked for by itself.
func (x *player) seen(r wire.Reply) string {
	if r.Frame != nil && asksAnswer(x.step()) {
		return "accepted"
	}
	return r.String()
}

// symptom returns what the scenario says that a failure of the present step means; zero if it says nothing.
func (x *player) symptom(r wire.Reply) conformance.Symptom {
	switch rule := x.step().Rule; {
	case x.step().Outcomes == nil || rule.Symptom+rule.Detail == "":
		return conformance.Symptom{}
	case rule.Symptom == "":
		return conformance.Symptom{Headline: rule.Detail, Consequence: conformance.Misbehaves}
	case rule.Symptom == noError:
		return check.NoError(rule.Detail, r)
	case rule.Detail != "":
		return x.lib.Symptoms[rule.Symptom].For(rule.Detail)
	default:
		return x.lib.Symptoms[rule.Symptom]
	}
}

// report records that the present step has failed on a connection. A user's scenario ends there.
func (x *player) report(p *conn, b conformance.Break) {
	level := x.step().Rule.Level
	b.Law, b.Reason, b.Expected = x.law(), x.reason(), cmp.Or(b.Expected, x.expected())
	if x.observer != nil {
		x.observeMismatch(b)
	}
	if x.replay.note(b); x.ofUser {
		x.asUsers(&b)
	}
	switch {
	case x.isGiven():
		b.Law, b.Reason = "", x.prerequisite("on the connection "+p.Name)
		x.Missed(b, conformance.Open)
	case level == scenario.Info && (x.ofUser || !x.Target().Reference()):
		x.Chose(b.Law, b.Reason, b.Seen)
	case level == scenario.Lax && x.ofUser:
		x.Loose(b)
	case level == scenario.Lax:
		x.Tolerated(b)
	case x.ofUser:
		x.Promised(b)
		x.Stop()
	default:
		x.Broken(b)
	}
}

// asUsers names a finding by its scenario and its step, so that a baseline still knows it when lines have moved.
func (x *player) asUsers(b *conformance.Break) {
	st := x.step()
	b.ID = fmt.Sprintf("step-%08x", crc32.ChecksumIEEE([]byte(st.Source)))
	if n := len(slices.DeleteFunc(slices.Clone(x.scenario.Steps[:x.at]), func(o scenario.Step) bool { return o.Source != st.Source })); n > 0 {
		b.ID += fmt.Sprint("-", n+1)
	}
	seen := b.Symptom
	b.Symptom = conformance.Symptom{
		Subject: judge.OfUser, Consequence: conformance.Misbehaves, Cause: x.scenario.Name + " " + b.ID,
		Headline: cmp.Or(x.symptom(wire.Reply{}).Headline, x.replay.headline(), "Fails the scenario: "+x.title),
	}
	// The kind says how the finding is confirmed, and whether a pause or a crash could explain it.
	switch {
	case confirm.IsOfContent(seen):
		b.Symptom.Kind = seen.Kind
	case len(st.Outcomes) == 1 && st.Outcomes[0].Event == scenario.Closes && b.Timed:
		b.Symptom.Kind = conformance.SymptomStaysOpen
	}
}

// showing has reports show a symptom by one connection, with the line marked that plain raw bytes would lack.
func (x *player) showing(p *conn, s conformance.Symptom, f *wire.Frame) conformance.Symptom {
	head, _, _ := strings.Cut(p.raw, "\n\n")
	for line := range strings.SplitSeq(head, "\n") {
		if s.Evidence == "" && line != "SEND" && !strings.Contains(x.Lines("SEND", x.names["place"]), line+"\n") {
			s.Evidence = conformance.Escape([]byte(line))
		}
	}
	return p.Showing(s, f)
}

func (x *player) unexpected(p *conn, f *wire.Frame) {
	b := conformance.Break{Seen: f.String(), Symptom: x.symptom(wire.Reply{})}
	if sender := x.rawSenderOf(f); sender != nil {
		sender.relayed, b.Symptom = true, x.showing(sender, b.Symptom, f)
	}
	if !x.step().Rule.Certain {
		b.Symptom = x.Unexpected(f)
	}
	x.report(p, b)
}

// missed ends the scenario, since none of a step's outcomes has happened. Only an answer that is merely lax lets it go on.
func (x *player) missed(p *conn, st *scenario.Step, r wire.Reply) {
	b, told := conformance.Break{Seen: x.seen(r), Timed: r.Timed}, wire.Reply{Timed: true}
	sender := x.sender
	if sender != nil && sender != p && st.Outcomes[0].Frame.Command == "MESSAGE" {
		if told = sender.Await(wire.Is("ERROR"), 0); sender.raw != "" && sender.answer.Frame == nil {
			told = *sender.answer
		}
	}
	if !told.Timed {
		b.Seen, b.Timed = fmt.Sprintf("%s; the sender got %s", r, told), x.ofUser && b.Timed
	}
	switch {
	case !x.ofUser && (r.TooBig() || told.TooBig()):
		x.Unsupported("%s", b.Seen)
	case x.isGiven():
	// A reset may swallow a frame, and does not change one that has come.
	case (r.Ended == conformance.Reset || r.Ended == conformance.Broken) && (p.Awaited == nil || !confirm.IsOfContent(p.WhyNot(p.Awaited))):
		x.Missed(conformance.Break{Law: x.law(), Reason: x.reason(), Expected: x.expected()}, r.Ended)
	case st.Rule.Certain:
		b.Symptom = p.Showing(x.symptom(r))
	case st.Rule.Symptom == noError:
		x.Means(p.Showing(x.symptom(r)))
		b.Symptom = p.WhyMissed()
	case !told.Timed && sender.raw != "":
		b.Symptom = cmp.Or(sender.WhyRefused(), p.WhyMissed())
	default:
		b.Symptom = p.WhyMissed()
	}
	x.report(p, b)
	if !asksAnswer(st) || !st.Rule.Certain || st.Capture != "" {
		x.Stop()
	}
}

// differs reports how a frame differs from the first alternative of a step.
func (x *player) differs(c *capture, st *scenario.Step) {
	for _, m := range x.mismatches(st.Outcomes[0].Frame, c.Frame) {
		// How a header is spelt is no second finding once its value is wrong.
		if m.onWire && slices.ContainsFunc(c.wrong, func(name string) bool { return strings.HasPrefix(*m.want, "\n"+wire.Escape(name, c.on.Version)+":") }) {
			continue
		}
		b := conformance.Break{Expected: m.expected, Seen: m.seen, Symptom: x.symptom(wire.Reply{})}
		switch {
		case x.ofUser:
			b.Expected, b.Seen, b.Symptom.Kind = x.expected(), seenAs(c.Frame, m), conformance.SymptomChanged
		case st.Rule.Certain:
			b.Symptom = x.Showing(b.Symptom, c.Frame)
		case m.onWire:
			b.Symptom = cmp.Or(x.Malformed(c.Frame, "STOMP-HDR-005"), b.Symptom)
		case m.want == nil:
			b.Symptom = x.WhatIsWrong(c.Frame, m.header)
		case m.header == "":
			b.Symptom = cmp.Or(x.WhatIsWrong(c.Frame, ""), monitor.CompareBody(*m.want, string(c.Body)))
		default:
			b.Symptom = x.WrongHeader(c.Frame, m.header, *m.want)
		}
		c.wrong = append(c.wrong, m.header)
		x.report(c.on, b)
	}
}

// seenAs writes the part of a frame that differs, as a scenario would.
func seenAs(f *wire.Frame, m mismatch) string {
	switch _, present := f.Lookup(m.header); {
	case m.onWire:
		return m.seen
	case m.header == "":
		return f.Command + " " + m.seen
	case present:
		return f.Command + " " + m.header + ":" + m.seen
	}
	return f.Command + " without " + m.header
}
