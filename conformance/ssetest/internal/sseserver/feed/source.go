package feed

import (
	"context"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/process/shell"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A source causes events. How they are recognised is not its concern: by a token in the text, or by the record of a witness.
type source interface {
	// publish causes an event with a text. A refusal blocks the case.
	publish(text string)
	// offer asks for an event, which the target may refuse. Fields are as for [wire.Session.Offer].
	offer(text string, fields ...string) Outcome
	// offerTogether has several offers in flight while it calls meanwhile, and reports which were accepted.
	offerTogether(texts []string, meanwhile func()) (accepted []bool)
	// release frees what offerTogether keeps between calls.
	release()
}

// An Outcome is what came of asking for an event.
type Outcome struct {
	Accepted   bool
	Overdue    bool   // the answer has not ended
	Unanswered bool   // nor has it begun
	Throttled  bool   // it has the status 429
	Answer     string // in words
}

// sourceOf returns nil if only the feed itself causes events.
func sourceOf(f *Feed) source {
	switch {
	case !f.CanPublish():
		return nil
	case f.HTTP().Command != "":
		return commandSource{f}
	}
	return &requestSource{feed: f}
}

// A requestSource sends http.publish.
type requestSource struct {
	feed       *Feed
	publishers wire.Publishers
}

func (r *requestSource) publish(text string) {
	began, accepted := time.Now(), false
	defer func() {
		if !accepted {
			r.feed.Outage().Begin(began)
		}
		if st := r.feed.Session.T.Unanswered; !accepted && st != nil {
			r.feed.leftUnanswered(st)
		}
	}()
	r.feed.Session.PublishText(text)
	accepted = true
}

func (r *requestSource) offer(text string, fields ...string) Outcome {
	st := r.feed.Session.Offer(text, fields...)
	if !r.feed.leftUnanswered(st) {
		st.Close()
	}
	overdue := st.Resp.End == wire.BodyOpen
	return Outcome{
		Accepted: r.feed.HTTP().Publish.Worked(st.Resp.Status), Overdue: overdue, Unanswered: overdue && st.Resp.Status == 0, Answer: st.Answer(),
		Throttled: st.Resp.Status == http.StatusTooManyRequests,
	}
}

func (r *requestSource) offerTogether(texts []string, meanwhile func()) (accepted []bool) {
	r.publishers.Session = r.feed.Session
	for _, status := range r.publishers.Offer(texts, meanwhile) {
		accepted = append(accepted, r.feed.HTTP().Publish.Worked(status))
	}
	return accepted
}

func (r *requestSource) release() {
	r.publishers.Close()
	r.publishers = wire.Publishers{}
}

// A commandSource runs the command of --publish. The text is never a part of the command line.
type commandSource struct{ feed *Feed }

// commandPatience is how many reply deadlines a command may take, since it has to start and to log in first.
const commandPatience = 3

func (c commandSource) publish(text string) {
	switch o := c.offer(text); {
	case o.Overdue:
		c.feed.OutOfTime("%s", o.Answer)
	case !o.Accepted:
		c.feed.Blocked("prerequisite", "%s", o.Answer)
	}
}

func (c commandSource) offer(text string, _ ...string) Outcome {
	c.feed.Sent("command", []byte(text))
	return c.run(c.feed.Context(), commandPatience*c.feed.Reply(), text)
}

func (c commandSource) run(ctx context.Context, within time.Duration, text string) Outcome {
	if strings.Contains(text, "\x00") {
		return Outcome{Answer: "an environment variable cannot hold a NUL"}
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	stderr, err := shell.Run(ctx, c.feed.HTTP().Command, text, "ASSAY_TEXT="+text, "ASSAY_SESSION="+c.feed.Session.ID)
	switch {
	case err == nil:
		return Outcome{Accepted: true}
	case ctx.Err() != nil:
		return Outcome{Overdue: true, Unanswered: true, Answer: fmt.Sprintf("the command of --publish has not ended within %v", within)}
	}
	return Outcome{Answer: strings.TrimSuffix(fmt.Sprintf("the command of --publish has failed (%v): %s", err, stderr), ": ")}
}

func (c commandSource) offerTogether(texts []string, meanwhile func()) []bool {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, within, accepted := c.feed.Context(), commandPatience*c.feed.Reply(), make([]bool, len(texts))
	for i, text := range texts {
		c.feed.Sent("command", []byte(text))
		running.Go(func() { accepted[i] = c.run(ctx, within, text).Accepted })
	}
	meanwhile()
	return accepted
}

func (commandSource) release() {}
