package sseserver

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/shell"
	"github.com/assay/assay/conformance/internal/sse/wire"
)

// A source causes events. How they are recognised is not its concern: by a token in the text, or by the record of a witness.
type source interface {
	// publish causes an event with a text. A refusal blocks the case.
	publish(text string)
	// offer asks for an event, which the target may refuse. Fields are as for [wire.Session.Offer].
	offer(text string, fields ...string) outcome
	// offerTogether has several offers in flight while it calls meanwhile, and reports which were accepted.
	offerTogether(texts []string, meanwhile func()) (accepted []bool)
	// release frees what offerTogether keeps between calls.
	release()
}

// An outcome is what came of asking for an event.
type outcome struct {
	accepted   bool
	overdue    bool   // the answer has not ended
	unanswered bool   // nor has it begun
	answer     string // in words
}

// sourceOf returns nil if only the feed itself causes events.
func sourceOf(h *history) source {
	switch _, declined := h.Profile().Unsupported[hasPublish]; {
	case declined:
		return nil
	case h.HTTP().Command != "":
		return commandSource{h}
	case h.HTTP().Publish.Given():
		return &requestSource{h: h}
	}
	return nil
}

// A requestSource sends http.publish.
type requestSource struct {
	h          *history
	publishers wire.Publishers
}

func (r *requestSource) publish(text string) { r.h.session.PublishText(text) }

func (r *requestSource) offer(text string, fields ...string) outcome {
	st := r.h.session.Offer(text, fields...)
	st.Close()
	overdue := st.Resp.End == wire.BodyOpen
	return outcome{accepted: r.h.HTTP().Publish.Worked(st.Resp.Status), overdue: overdue, unanswered: overdue && st.Resp.Status == 0, answer: st.Answer()}
}

func (r *requestSource) offerTogether(texts []string, meanwhile func()) (accepted []bool) {
	r.publishers.Session = r.h.session
	for _, status := range r.publishers.Offer(texts, meanwhile) {
		accepted = append(accepted, r.h.HTTP().Publish.Worked(status))
	}
	return accepted
}

func (r *requestSource) release() {
	r.publishers.Close()
	r.publishers = wire.Publishers{}
}

// A commandSource runs the command of --publish. The text is never a part of the command line.
type commandSource struct{ h *history }

// commandPatience is how many reply deadlines a command may take, since it has to start and to log in first.
const commandPatience = 3

func (c commandSource) publish(text string) {
	switch o := c.offer(text); {
	case o.overdue:
		c.h.OutOfTime("%s", o.answer)
	case !o.accepted:
		c.h.Blocked("prerequisite", "%s", o.answer)
	}
}

func (c commandSource) offer(text string, _ ...string) outcome {
	c.h.Sent("command", []byte(text))
	return c.run(c.h.Context(), commandPatience*c.h.Reply(), text)
}

func (c commandSource) run(ctx context.Context, within time.Duration, text string) outcome {
	if strings.Contains(text, "\x00") {
		return outcome{answer: "an environment variable cannot hold a NUL"}
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	stderr, err := shell.Run(ctx, c.h.HTTP().Command, text, "ASSAY_TEXT="+text, "ASSAY_SESSION="+c.h.session.ID)
	switch {
	case err == nil:
		return outcome{accepted: true}
	case ctx.Err() != nil:
		return outcome{overdue: true, unanswered: true, answer: fmt.Sprintf("the command of --publish has not ended within %v", within)}
	}
	return outcome{answer: strings.TrimSuffix(fmt.Sprintf("the command of --publish has failed (%v): %s", err, stderr), ": ")}
}

func (c commandSource) offerTogether(texts []string, meanwhile func()) []bool {
	var running sync.WaitGroup
	defer running.Wait()
	ctx, within, accepted := c.h.Context(), commandPatience*c.h.Reply(), make([]bool, len(texts))
	for i, text := range texts {
		c.h.Sent("command", []byte(text))
		running.Go(func() { accepted[i] = c.run(ctx, within, text).accepted })
	}
	meanwhile()
	return accepted
}

func (commandSource) release() {}
