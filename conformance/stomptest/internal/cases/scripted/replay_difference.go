package scripted

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize/english"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A Difference is the first place at which a broker departs from a recording. Its texts have the application's own names.
type Difference struct {
	Kind           result.DifferenceKind
	Line           int
	Headline, Seen string
	// Keys name the threads that it concerns (see [scenario.Threads]), apart from that of its line.
	Keys []string
	// Body is that of the message that is missing, extra or changed.
	Body *string
	// Headers are those that a message lacks, or has with other values.
	Headers []string
}

func (r *replay) headline() string {
	if r == nil || r.difference == nil {
		return ""
	}
	return r.difference.Headline
}

// note keeps a failure of a step that was left to the player.
func (r *replay) note(b conformance.Break) {
	if r != nil && r.difference == nil && r.step().Rule.Level == scenario.Binding {
		r.difference = &Difference{
			Kind: result.DifferenceOther, Line: r.step().Line, Seen: r.plain(b.Seen), Headline: "Fails the line: " + r.plain(r.step().Source),
		}
	}
}

// differ ends the play at a step.
func (r *replay) differ(p *conn, st *scenario.Step, d Difference) {
	d.Line, d.Headline, d.Seen = st.Line, r.plain(d.Headline), r.plain(d.Seen)
	r.difference, r.at = &d, slices.IndexFunc(r.scenario.Steps, func(other scenario.Step) bool { return other.Line == st.Line })
	b := conformance.Break{Seen: d.Seen, Timed: slices.Contains([]result.DifferenceKind{result.DifferenceMissing, result.DifferenceUnanswered, result.DifferenceAccepted}, d.Kind)}
	if st.Do == scenario.Send {
		b.Expected = "the frame is accepted"
	}
	r.report(p, b)
	r.Stop()
}

// plain takes out of a text what was added to the application's names.
func (r *replay) plain(text string) string {
	for _, fresh := range []string{"{" + scenario.Fresh + "}", r.names[scenario.Fresh]} {
		if fresh != "" {
			text = strings.NewReplacer("."+fresh+".", ".", "/"+fresh+"/", "/", "/"+fresh+".", "/", fresh, "").Replace(text)
		}
	}
	return text
}

func (r *replay) nothing() string {
	return fmt.Sprint("nothing within ", r.longest().Round(100*time.Millisecond))
}

func (r *replay) keysOf(st *scenario.Step) []string {
	if st == nil {
		return nil
	}
	return r.scenario.Threads().Keys(st.Line)
}

// destinationOf words the destination of a SEND or a SUBSCRIBE.
func destinationOf(st *scenario.Step) string {
	if st == nil || st.Uses() != nil {
		return "the address for replies"
	}
	return st.Frame.Get("destination")
}

func (r *replay) describe(st *scenario.Step) string {
	switch {
	case st == nil:
		return "a frame"
	case st.Sends("SEND", "SUBSCRIBE"):
		return "a " + st.Frame.Command + " to " + destinationOf(st)
	}
	return st.Frame.Command
}

func (r *replay) refusal(last *scenario.Step, rejection wire.Reply) Difference {
	d := Difference{Kind: result.DifferenceRefused, Headline: "Refuses " + r.describe(last), Seen: rejection.Objection()}
	if rejection.Error == nil {
		d.Headline = "Closes the connection after " + r.describe(last)
	}
	return d
}

func (r *replay) shown(f *wire.Frame) string { return "MESSAGE " + wire.Quoted(string(f.Body), 24) }

// whyMissing looks among the frames that no step expects for the one that has stayed away.
func (r *replay) whyMissing(st *scenario.Step, on []*conn) Difference {
	expected := r.pattern(r.at)
	d := Difference{Kind: result.DifferenceMissing, Seen: r.nothing(), Body: expected.body}
	var sent *scenario.Step
	if expected.body != nil {
		if m := r.sendOf(wire.NewFrame("MESSAGE").Carrying(*expected.body)); m != nil {
			sent = m.step
		}
	}
	if p := r.otherConsumer(st); p != nil {
		d.Headline, d.Seen = "Delivers a message to "+destinationOf(sent)+" to another of its consumers", "it came on "+p.Name
		return d
	}
	for _, p := range on {
		for _, f := range p.Inbox {
			if f.Command != "MESSAGE" || r.isExpectedLater(p, f) || r.isTakenBack(p, f) {
				continue
			}
			switch wrong := r.mismatches(expected.headers, f); {
			case expected.hasBodyOf(f) && wrong != nil && wrong[0].header != "subscription":
				d.Kind, d.Seen = result.DifferenceChanged, seenAs(f, wrong[0])
				d.Headline, d.Headers = changedHeaders(f, wrong)
			case wrong == nil && r.sendOf(f) == nil:
				d.Kind, d.Seen, d.Headline = result.DifferenceChanged, r.shown(f), "Changes the body"
			case r.subscriptionOf(p, f).mode() != "" && r.subscriptionOf(p, f).got == 0 && r.sendOf(f) != nil:
				return r.extra(p, f) // the broker may be waiting for its ACK
			default:
				continue
			}
			d.Headline += " of a message to " + destinationOf(sent)
			return d
		}
	}
	d.Headline = r.missingHeadline(st, sent, on)
	return d
}

// changedHeaders words what the first of some mismatches is, with the others of its kind, and returns their headers.
func changedHeaders(f *wire.Frame, wrong []mismatch) (headline string, headers []string) {
	isDropped := func(m mismatch) bool { _, present := f.Lookup(m.header); return !present }
	for _, m := range wrong {
		if isDropped(m) == isDropped(wrong[0]) && m.header != "" && m.header != "subscription" {
			headers = append(headers, m.header)
		}
	}
	does := map[bool]string{false: "Changes the ", true: "Drops the "}[isDropped(wrong[0])]
	return does + english.PluralWord(len(headers), "header", "") + " " + english.OxfordWordSeries(headers, "and"), headers
}

// otherConsumer returns the connection that has got the message of a step, although the recording has it go to another subscriber of
// the same destination and not to this one; nil if there is none.
func (r *replay) otherConsumer(st *scenario.Step) *conn {
	destinations := map[string]bool{}
	for _, p := range r.named(st) {
		for _, s := range r.session(p).subscriptions {
			destinations[destinationOf(s.step)] = true
		}
	}
	for _, p := range r.conns {
		isStray := func(f *wire.Frame) bool {
			s := r.subscriptionOf(p, f)
			return r.expects(r.at, f) && s != nil && destinations[destinationOf(s.step)] && !r.isExpectedOn(p, f)
		}
		if (!slices.Contains(st.Conns(), p.Name) || !r.keepsGroup(r.at, p)) && slices.ContainsFunc(p.Inbox, isStray) {
			return p
		}
	}
	return nil
}

// isExpectedOn reports whether a later step expects a frame on the connection on which it has come.
func (r *replay) isExpectedOn(p *conn, f *wire.Frame) bool {
	for i := r.at + 1; i < len(r.scenario.Steps); i++ {
		if st := r.scenario.Steps[i]; st.AwaitsMessage() && slices.Contains(st.Conns(), p.Name) && r.pattern(i).hasBodyOf(f) {
			return true
		}
	}
	return false
}

func (r *replay) missingHeadline(st, sent *scenario.Step, on []*conn) string {
	var subscription *subscribed
	got, wanted := 0, r.text(st.Outcomes[0].Frame.Value("subscription"))
	for _, p := range on {
		for id, s := range r.session(p).subscriptions {
			if wanted == "" || id == wanted {
				subscription, got = s, got+s.got
			}
		}
	}
	to := destinationOf(sent)
	for at := r.at - 1; at >= 0; at-- {
		earlier := r.claimed[at]
		if earlier == nil || !r.pattern(r.at).hasBodyOf(earlier.Frame) || r.countSent(earlier.Frame) > 1 {
			continue
		}
		cause, from := r.causeOfReturn(at, on), r.subscriptionOf(earlier.on, earlier.Frame)
		if cause != "" && subscription != nil && from != nil && destinationOf(from.step) != destinationOf(subscription.step) {
			return "Does not pass a message from " + to + " on to " + destinationOf(subscription.step) + " after " + cause
		}
		if cause != "" {
			return "Does not deliver a message to " + to + " again after " + cause
		}
		return "Delivers a message to " + to + " to fewer of its subscribers"
	}
	switch {
	case subscription == nil:
	case sent != nil && sent.Line < subscription.step.Line:
		return "Does not deliver a message that was sent to " + to + " before the SUBSCRIBE"
	case r.wentElsewhere(on):
		return "Delivers a message to " + to + " to fewer of its subscribers"
	case sent != nil && sent.Uses() == nil && len(r.session(on[0]).subscriptions) == 1 && destinationOf(subscription.step) != to:
		return "Does not pass a message from " + to + " on to " + destinationOf(subscription.step)
	case got > 0:
		return "Does not deliver the next message to " + to + ", after " + english.Plural(got, "message", "")
	}
	return "Does not deliver a message to " + to
}

func (r *replay) countSent(f *wire.Frame) int {
	return len(slices.DeleteFunc(slices.Clone(r.sent), func(m *sentMessage) bool { return m.body != string(f.Body) }))
}

// causeOfReturn says why the message that the step at an index has taken was to come again; empty if it was not.
func (r *replay) causeOfReturn(at int, on []*conn) string {
	c := r.claimed[at]
	for i, st := range r.scenario.Steps[:r.at] {
		switch {
		case i < at || st.Frame.Settles == "" || st.Frame.Settles != r.scenario.Steps[at].Capture:
		case st.Sends("NACK"):
			return "its NACK"
		case !r.takesEffect(i):
			return "its ACK was rolled back"
		}
	}
	switch {
	case r.isTakenBack(c.on, c.Frame):
		return "its consumer has left"
	case slices.Contains(on, c.on) && len(r.session(c.on).subscriptions) == 1:
		return "its first delivery"
	}
	return ""
}

// wentElsewhere reports whether the expected message waits on another connection, where a later step expects it too.
func (r *replay) wentElsewhere(on []*conn) bool {
	return slices.ContainsFunc(r.conns, func(p *conn) bool {
		return !slices.Contains(on, p) && slices.ContainsFunc(p.Inbox, r.pattern(r.at).hasBodyOf)
	})
}

func (r *replay) extra(p *conn, f *wire.Frame) Difference {
	d := Difference{Kind: result.DifferenceExtra, Seen: r.shown(f), Body: new(string(f.Body)), Keys: []string{scenario.BodyKey(string(f.Body))}}
	sent, subscription := r.sendOf(f), r.subscriptionOf(p, f)
	if sent == nil {
		d.Headline = "Delivers a message on " + f.Get("destination") + " that the application has not sent"
		return d
	}
	to := destinationOf(sent.step)
	d.Headline = "Delivers a message to " + to + " that the application did not get"
	if subscription != nil && sent.step.Line < subscription.step.Line {
		d.Headline = "Delivers an earlier message to " + to + " that the application did not get"
	}
	for at, c := range r.claimed {
		switch {
		case string(c.Body) != sent.body || r.countSent(f) > 1:
		case c.on == p || r.causeOfReturn(at, nil) != "" || c.on.left || c.on.closed:
			d.Headline = "Delivers a message to " + to + " once more than the application got it"
			return d
		default:
			d.Headline = "Delivers a message to " + to + " to more of its subscribers"
		}
	}
	return d
}

func (r *replay) overtaken(s *subscribed, first, second *wire.Frame) Difference {
	return Difference{
		Kind: result.DifferenceOrder, Headline: "Delivers the messages of " + destinationOf(s.step) + " in another order",
		Seen: r.shown(first) + " before " + r.shown(second), Body: new(string(first.Body)),
	}
}

func (r *replay) early(sent *sentMessage, after time.Duration) Difference {
	return Difference{
		Kind: result.DifferenceEarly, Headline: "Delivers a message to " + destinationOf(sent.step) + " without its delay",
		Seen: fmt.Sprint("MESSAGE after ", cmp.Or(after.Round(time.Millisecond), time.Millisecond)), Body: &sent.body,
	}
}
