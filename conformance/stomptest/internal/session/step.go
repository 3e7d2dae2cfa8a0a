package session

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// The names of the destinations that are drawn.
const (
	Queue      = "queue"
	OtherQueue = "queue2"
	Topic      = "topic"
)

// Frame returns the step that sends a frame with those names and values of headers.
func Frame(conn int, command string, headers ...string) Step {
	st := Step{Of: scenario.ModelConns[conn], Frame: scenario.Frame{Command: command}}
	for pair := range slices.Chunk(headers, 2) {
		st.Frame.Set(pair[0], scenario.Literal(pair[1]))
	}
	return st
}

// Send returns the step that sends a plain message.
func Send(conn int, destination string) Step {
	st := Frame(conn, "SEND")
	SetDestination(&st, destination)
	return st
}

// Subscribe returns the step that subscribes.
func Subscribe(conn int, id, destination, mode string) Step {
	st := Frame(conn, "SUBSCRIBE", "id", id)
	SetDestination(&st, destination)
	st.Frame.Set("ack", scenario.Literal(mode))
	return st
}

// Leave returns the step by which a connection ends without DISCONNECT.
func Leave(conn int, way string) Step {
	return Step{Do: scenario.Leave, Of: scenario.ModelConns[conn], Argument: way}
}

// Visit returns the step by which so many visitors subscribe to the topic.
func Visit(visitors int) Step {
	st := Step{Of: scenario.Visitors, Frame: scenario.Frame{Command: "SUBSCRIBE"}, Again: visitors - 1}
	SetDestination(&st, Topic)
	return st
}

// Connects reports whether a step opens its connection.
func Connects(st Step) bool { return st.Sends("CONNECT", "STOMP") }

// IsRaw reports whether a step writes bytes that are no frame.
func IsRaw(st Step) bool { return st.Sends("") }

// IsVisit reports whether visitors subscribe.
func IsVisit(st Step) bool { return st.Of == scenario.Visitors && st.Do == scenario.Send }

// LeavesBy returns a match for the steps that leave in one of those ways.
func LeavesBy(ways ...string) func(Step) bool {
	return func(st Step) bool { return st.Do == scenario.Leave && slices.Contains(ways, st.Argument) }
}

// Floods reports whether the topic is flooded during a step.
var Floods = LeavesBy(scenario.ByOverflow, scenario.BeforeFlood)

// InvalidFrames are the variants of [scenario.ByRefusal]. A broker that tolerates one delivers nothing for it.
var InvalidFrames = []string{
	"BOGUS\n\n\x00",
	"SEND\n\n\x00",
	"COMMIT\ntransaction:never-begun\n\n\x00",
	"BEGIN\nno colon\n\n\x00",
	"ACK\nid:never-sent\nmessage-id:never-sent\nsubscription:never-made\n\n\x00",
}

// Watch is the step that sends nothing for a moment.
var Watch = Step{Do: scenario.Wait}

// PauseMargin is how much longer a pause is than the timer that it is to outlast.
const PauseMargin = 700 * time.Millisecond

// Pause returns the step that outlasts a timer of so many seconds.
func Pause(seconds int) Step {
	return Step{Do: scenario.Wait, Time: scenario.Duration{Fixed: time.Duration(seconds)*time.Second + PauseMargin}}
}

// IsPause reports whether a step waits for more than a moment.
func IsPause(st Step) bool { return st.Time.Fixed > 0 }

// Pauses returns how long a session pauses in all.
func Pauses(steps []Step) (total time.Duration) {
	for _, st := range steps {
		total += st.Time.Fixed
	}
	return total
}

// LiteralOf returns a text without its names.
func LiteralOf(t scenario.Text) string { return t.Expand(func(string) string { return "" }) }

// Destination returns the name of a step's destination; empty if it has none.
func Destination(st Step) string {
	for _, part := range st.Frame.Value("destination") {
		if part.Name != "" {
			return part.Name
		}
	}
	return ""
}

// IsTopic reports whether a name is that of a topic.
func IsTopic(destination string) bool { return scenario.KindOf(destination) == Topic }

// SetDestination keeps the suffix.
func SetDestination(st *Step, name string) { setDestination(st, name, Suffix(*st)) }

// suffixLead keeps a suffix that begins with a digit from making the name that of another destination.
const suffixLead = "z"

// Suffix returns what a step adds to the name of its destination.
func Suffix(st Step) string {
	return strings.TrimPrefix(LiteralOf(st.Frame.Value("destination")), suffixLead)
}

// SetSuffix changes that.
func SetSuffix(st *Step, suffix string) { setDestination(st, Destination(*st), suffix) }

func setDestination(st *Step, name, suffix string) {
	text := scenario.Text{{Name: name}}
	if suffix != "" {
		text = append(text, scenario.Part{Literal: suffixLead + suffix})
	}
	st.Frame.Set("destination", text)
}

// Mode returns the ack mode of a SUBSCRIBE; empty for other steps.
func Mode(st Step) string {
	switch {
	case !st.Sends("SUBSCRIBE"):
		return ""
	case st.Frame.Value("ack") == nil:
		return "auto"
	}
	return st.Frame.Get("ack")
}

// InTransaction reports whether a step joins a transaction, and does not begin or end one.
func InTransaction(st Step) bool {
	return st.Sends("SEND", "ACK", "NACK") && st.Frame.Value("transaction") != nil
}

// Receipt returns the id that a step wants for its receipt; empty: any.
func Receipt(st Step) string { return LiteralOf(st.Frame.Value("receipt")) }

// SetReceipt changes that, and keeps the names beside it.
func SetReceipt(st *Step, id string) {
	names := slices.DeleteFunc(slices.Clone(st.Frame.Value("receipt")), func(p scenario.Part) bool { return p.Name == "" })
	setReceipt(st, append(scenario.Literal(id), names...))
}

// MarkReceipt adds or removes [scenario.NameAgain] or [scenario.NameAlways].
func MarkReceipt(st *Step, name string, marked bool) {
	text := slices.DeleteFunc(slices.Clone(st.Frame.Value("receipt")), func(p scenario.Part) bool { return p.Name == name })
	if marked {
		text = append(text, scenario.Part{Name: name})
	}
	setReceipt(st, text)
}

func setReceipt(st *Step, text scenario.Text) {
	if text.String() == "" {
		st.Frame.Remove("receipt")
	} else {
		st.Frame.Set("receipt", text)
	}
}

// Settings returns those of a session, and of those the ones whose headers are sent.
func Settings(steps []Step) (all, sent []scenario.Setting) {
	for _, st := range steps {
		if st.Do != scenario.With && st.Do != scenario.Without {
			continue
		}
		setting, _ := scenario.ParseSetting(st.Argument) // the parser, or the scene, has read it
		if all = append(all, setting); st.Do == scenario.With {
			sent = append(sent, setting)
		}
	}
	return all, sent
}

// AnyNeeds reports whether a setting has that condition.
func AnyNeeds(settings []scenario.Setting, c scenario.Condition) bool {
	return slices.ContainsFunc(settings, func(s scenario.Setting) bool { return s.Needs(c) })
}
