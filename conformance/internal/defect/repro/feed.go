package repro

import (
	_ "embed"
	"fmt"
	"strings"
	"text/template"
)

//go:embed feed.py.tmpl
var feedText string

//go:embed witness.py.tmpl
var witnessText string

var feedTemplate = func() *template.Template {
	t := parse(feedText)
	template.Must(t.New("witness").Parse(witnessText))
	return t
}()

const maxFeedLines = 400

// A Feed is a session on an SSE server, as a case has played it. Its last step shows the fault.
type Feed struct {
	Clients []FeedClient `json:"clients"`
	Steps   []FeedStep   `json:"steps"`
	// ID is the member of an event's data that holds its id; empty: the id field.
	ID string `json:"id,omitempty"`
	// Routine are the types of events that announce no gap, besides keep-alives.
	Routine []string `json:"routine,omitempty"`
	// Witness, if not empty, says that the feed makes its own events, and by which fields they are known: "id", "data" or "id,data".
	Witness string `json:"witness,omitempty"`
}

// A FeedClient has the requests of one user.
type FeedClient struct {
	Open          Text   `json:"open,omitempty"`
	Init          Text   `json:"init,omitempty"`
	Stream        Text   `json:"stream"`
	Resume        Text   `json:"resume"`
	Publish       Text   `json:"publish"`
	Session       string `json:"session,omitempty"`
	SessionHeader string `json:"session_header,omitempty"`
}

// A FeedAction is what a step does, and the name of the script's function for it.
type FeedAction string

// The actions.
const (
	FeedSubscribe FeedAction = "subscribe"
	FeedResume    FeedAction = "resume"
	FeedPublish   FeedAction = "publish"
	FeedStall     FeedAction = "stall"
	FeedRead      FeedAction = "read_on"
	FeedLeave     FeedAction = "leave"
	FeedReset     FeedAction = "reset"
	FeedIdle      FeedAction = "idle"
	FeedRestart   FeedAction = "restart"
	FeedLengthen  FeedAction = "lengthen_ids"
	FeedChurn     FeedAction = "churn"
	FeedGather    FeedAction = "open_crowd"
	FeedDisperse  FeedAction = "close_crowd"
	FeedCut       FeedAction = "cut_and_resume"
	FeedUser      FeedAction = "as_user"
	FeedReplica   FeedAction = "use_replica"
	FeedBorrow    FeedAction = "resume_from_other"
	FeedInvent    FeedAction = "resume_from"
	FeedExact     FeedAction = "expect_every_event"
	FeedNotice    FeedAction = "expect_events_or_notice"
	FeedServed    FeedAction = "expect_a_stream"
	FeedPrivate   FeedAction = "expect_own_events"
)

// The actions of a feed with a witness.
const (
	FeedSameEvents FeedAction = "expect_same_events"
	FeedResumes    FeedAction = "expect_exact_replays"
	FeedOldID      FeedAction = "expect_replay_or_notice"
	FeedLongerIDs  FeedAction = "expect_longer_ids"
)

// feedActions have the arguments of each function, and the step in words.
var feedActions = map[FeedAction]struct{ arguments, words string }{
	FeedSubscribe: {"{reader}", "{reader} subscribes"},
	FeedResume:    {"{reader}, missed={n}", "{reader} resumes, {n} behind the newest event"},
	FeedPublish:   {"{n}, padding={size}", "events published: {n}"},
	FeedStall:     {"{reader}", "{reader} stops reading"},
	FeedRead:      {"{reader}", "{reader} catches up"},
	FeedLeave:     {"{reader}", "{reader} closes its stream"},
	FeedReset:     {"{reader}", "{reader} resets its connection"},
	FeedIdle:      {"millis={n}", "nothing is published for {n} ms"},
	FeedRestart:   {"", "the server is restarted"},
	FeedLengthen:  {"{reader}", "events are published until their ids grow longer"},
	FeedChurn:     {"{n}", "up to {n} streams are opened, each closed before the next"},
	FeedGather:    {"{n}", "further streams are opened: {n}"},
	FeedDisperse:  {"publishers={n}", "those streams end at once, while {n} clients publish"},
	FeedCut:       {"{reader}, ids={n}", "{reader} is cut behind id number {n} of its stream, and resumes from that id"},
	FeedUser:      {"{n}", "as user {n}:"},
	FeedReplica:   {"{text}", "at {text}:"},
	FeedBorrow:    {"{reader}", "{reader} resumes from an id of the other user"},
	FeedInvent:    {"{reader}, {text}", "{reader} resumes from the id {text}"},
	FeedExact:     {"{reader}", "{reader} is owed each event once, in order"},
	FeedNotice:    {"{reader}", "{reader} is owed each event, or a notice"},
	FeedServed:    {"millis={n}", "a new stream is asked for"},
	FeedPrivate:   {"{reader}", "{reader} is owed no event of the other user"},

	FeedSameEvents: {"events={n}", "readers come and go, and are owed the next {n} events of the witness"},
	FeedResumes:    {"missed={n}, tries={size}", "readers resume, {n} behind the witness, and are owed each event once, in order"},
	FeedOldID:      {"missed={n}", "a reader resumes, {n} behind the witness, and is owed each event, or a notice"},
	FeedLongerIDs:  {"", "a reader resumes from the last id before the ids grow longer, and is owed each event"},
}

// FeedTarget is the Text of a [FeedReplica] that returns to the target.
const FeedTarget = "the target"

// A FeedStep is an action with its arguments.
type FeedStep struct {
	Do     FeedAction `json:"do"`
	Reader string     `json:"reader,omitempty"`
	N      int        `json:"n,omitempty"`
	Size   int        `json:"size,omitempty"`
	Text   string     `json:"text,omitempty"`
}

func (s FeedStep) fill(template string, quote func(string) string) string {
	return strings.NewReplacer("{reader}", quote(s.Reader), "{text}", quote(s.Text), "{n}", fmt.Sprint(s.N), "{size}", fmt.Sprint(s.Size)).Replace(template)
}

// String returns the step in words.
func (s FeedStep) String() string {
	words := feedActions[s.Do].words
	if s.Size > 0 && s.Do == FeedPublish {
		words += ", of {size} bytes"
	}
	return s.fill(words, func(text string) string { return text })
}

func (f *Feed) python(h Heading, names []Name) (string, error) {
	data := struct {
		script
		ID             string
		Users, Routine []string
		Uses           map[string]bool
	}{script: script{Heading: h.commented(), Title: textLiteral(h.Headline)}, ID: textLiteral(f.ID), Uses: map[string]bool{"id": f.ID != ""}}
	data.names(names)
	for field := range strings.SplitSeq(f.Witness, ",") {
		data.Uses["witness_"+field] = true
	}
	data.Uses["witness"] = f.Witness != ""
	for _, kind := range f.Routine {
		data.Routine = append(data.Routine, textLiteral(kind))
	}
	for _, c := range f.Clients {
		data.Users = append(data.Users, fmt.Sprintf("User(\n    %s,\n    %s,\n    %s,\n)", literal(c.Stream.Raw()), literal(c.Resume.Raw()), literal(c.Publish.Raw())))
		if c.Open != "" {
			data.Uses["log_in"] = true
			data.line("log_in(USERS[%d], %s, %s,", len(data.Users)-1, textLiteral(c.SessionHeader), textLiteral(c.Session))
			data.line("       %s,\n       %s)", literal(c.Open.Raw()), literal(c.Init.Raw()))
		}
	}
	for _, s := range f.Steps {
		action, known := feedActions[s.Do]
		if !known {
			return "", errInvalid
		}
		data.Uses[string(s.Do)] = true
		data.line("%s(%s)", s.Do, s.fill(action.arguments, textLiteral))
	}
	return render(feedTemplate, maxFeedLines+hiddenLines+tlsLines, false, data)
}
