package client

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/generate"
	"github.com/assay/assay/conformance/internal/defect/triage"
)

const (
	lawClosed = "SSE-WHATWG-037"
	lawReused = "SSE-WHATWG-039"
)

// An application is something that a program does with its client while the server stays correct. Zero values are the simplest.
type application struct {
	Do      string `json:"do,omitempty"`      // an action of [sseclient.Reaction], or reopen
	OnError bool   `json:"onError,omitempty"` // it acts in the callback that tells of a broken connection, not in that of an event
	Behind  uint8  `json:"behind,omitempty"`  // events that follow the first at once
	Packed  bool   `json:"packed,omitempty"`  // they are in the same chunk
}

const reopen = "reopen"

// conditions complete a headline, by what the application does.
var conditions = map[string]string{
	sseclient.Throw: "a callback throws",
	sseclient.Block: "a callback blocks for a while",
	sseclient.Shut:  "a callback closes the client",
	reopen:          "the same client object is started again",
}

func applicationGenerator() conformance.Case {
	const title = "a callback that throws, blocks or closes the client, and a reused client, cost no event"
	laws := []string{lawEvents, lawClosed, lawReused}
	c := clientCase("fuzz/applications", title, laws, func(c *client) {
		var tested sync.Map // laws
		defer func() {
			for _, law := range laws {
				if _, ok := tested.Load(law); !ok {
					c.Untested(law)
				}
			}
		}()
		generate.Inputs[application]{
			Runs: 24, AtOnce: fewestAtOnce, Draw: drawApplication,
			Features: func(a application) []string {
				return []string{fmt.Sprint(a.Do, " ", a.OnError, a.Behind > 0, a.Packed)}
			},
			Check: func(a application) func(context.Context, *conformance.T) {
				return runClient(func(c *client) {
					a.play(c)
					tested.Store(a.law(), true)
				})
			},
		}.Judge(c.T)
	})
	c.Explores = true
	return c
}

func drawApplication(r *rand.Rand) application {
	a := application{
		Do:     generate.OneOf(r, sseclient.Throw, sseclient.Block, sseclient.Shut, sseclient.Shut, reopen),
		Behind: generate.OneOf[uint8](r, 0, 1, 2, 17, 129), Packed: r.IntN(3) > 0,
	}
	// Several libraries define an exception from the error callback as the way to stop them.
	a.OnError = (a.Do == sseclient.Block || a.Do == sseclient.Shut) && r.IntN(3) == 0
	return a
}

func (a application) law() string {
	switch a.Do {
	case sseclient.Shut:
		return lawClosed
	case reopen:
		return lawReused
	}
	return lawEvents
}

func (a application) play(c *client) {
	if conditions[a.Do] == "" || a.OnError && !c.comesBack() {
		c.Unsupported("this application does not fit the client")
	}
	if a.Do == sseclient.Shut && c.lacks(again) && c.lacks(sseclient.HTTP) {
		c.Unsupported("the connection of a parser is its caller's")
	}
	s := c.open()
	s.followed = nil // the monitor knows of no reason for a client to drop events, and here it may have one
	s.first().stream()
	// The same events come first without the reaction, so that a fault in reading them is not blamed on the callback.
	want := a.feed(s)
	got, complete := s.toBarrier()
	if s.unreacted = triage.If(!complete || byData.compare(want, got, true).Kind != ""); s.unreacted == triage.Fails {
		c.Unsupported("the client misreads these events even if its callbacks do nothing")
	}
	if a.Do == reopen {
		a.playReopen(s)
		return
	}
	reaction := sseclient.Reaction{On: sseclient.OnEvent, Do: a.Do}
	if a.OnError {
		reaction.On = sseclient.OnError
	}
	if a.Do == sseclient.Block {
		reaction.MS = c.Timing().Quiet.Milliseconds() / 2
	}
	var reply struct {
		ShutsAtOnce bool `json:"shutsAtOnce"`
	}
	c.call("react", reaction, &reply)
	s.failure = ""
	switch {
	case a.OnError:
		a.playError(s)
	case a.Do == sseclient.Shut:
		a.playShut(s, reply.ShutsAtOnce)
	default:
		a.requireEvents(s)
	}
}

// feed sends events and returns them.
func (a application) feed(s *source) (sent []sseclient.Event) {
	var blocks []string
	for i := range 1 + int(a.Behind) {
		text := fmt.Sprint("event ", s.total+i+1)
		blocks, sent = append(blocks, soon+"data: "+text+"\n\n"), append(sent, data(text))
	}
	if a.Packed {
		blocks = []string{strings.Join(blocks, "")}
	}
	s.request.sendAll(blocks, func() {})
	return sent
}

// requireEvents sends events, which all have to arrive unless an exception has ended the stream.
func (a application) requireEvents(s *source) {
	if a.Do == sseclient.Throw {
		s.c.timedOut = true // an uncaught exception may leave the process unfit for another case
	}
	want := a.feed(s)
	s.request.sendClosing("data: " + barrier + "\n\n")
	excused := func() bool {
		return a.Do == sseclient.Throw && (s.failure != "" || s.state == sseclient.Closed || !s.request.open())
	}
	s.until(func() bool { return excused() || slices.ContainsFunc(s.events, holdsBarrier) })
	complete := slices.ContainsFunc(s.events, holdsBarrier)
	got := slices.DeleteFunc(s.events, holdsBarrier)
	s.events = nil
	if a.Do != reopen {
		s.requireReacted()
	}
	if symptom := byData.compare(want, got, complete); symptom.Kind != "" && !excused() {
		a.fails(s, symptom, conformance.Break{
			Law: a.law(), Expected: byData.list(want), Seen: byData.list(got) + "; the client is " + s.condition(), Timed: !complete,
		})
	}
}

func (s *source) requireReacted() {
	if !s.reacted {
		s.c.Unsupported("the library has not called that callback")
	}
}

func (a application) playShut(s *source, atOnce bool) {
	want := a.feed(s)[:1]
	s.until(func() bool { return s.reacted })
	s.requireReacted()
	if !s.ends() {
		a.fails(s, misbehaves(conformance.SymptomStaysOpen, "connection", "Keeps the connection open"), conformance.Break{
			Law: lawClosed, Expected: "the end of the connection", Seen: "it stays open", Timed: true,
		})
	}
	a.requireNoRequest(s)
	// A client that is closed by cancelling a context or a signal may still hand out what it has read.
	if atOnce && len(s.events) > 1 {
		a.fails(s, misbehaves(conformance.SymptomUnexpected, "events", "Delivers further events"), conformance.Break{
			Law: lawClosed, Expected: byData.list(want), Seen: byData.list(s.events),
		})
	}
}

// requireNoRequest watches a client that a callback has closed. It was told to reconnect within far less than the quiet window.
func (a application) requireNoRequest(s *source) {
	r := s.c.nextWithin(s.c.Timing().Quiet, s.path)
	s.collect(0, 0)
	s.requireReacted()
	if r == nil {
		return
	}
	// A request that had begun before the callback ran is no fault, if the client gives it up.
	if !r.closesWithin(s.c.Timing().Reply) {
		a.fails(s, misbehaves(conformance.SymptomUnexpected, "request", "Reconnects"), conformance.Break{
			Law: lawClosed, Expected: "no further request", Seen: "a further request, which stays open", Timed: true,
		})
	}
}

// playError ends the stream, of which the library tells its error callback.
func (a application) playError(s *source) {
	s.over()
	if a.Do == sseclient.Shut {
		a.requireNoRequest(s)
		return
	}
	if !s.came() {
		s.collect(0, 0)
		s.requireReacted()
		a.fails(s, givesUp("reconnection"), conformance.Break{
			Law: lawEnded, Expected: "a further request", Seen: "none; the client is " + s.condition(), Timed: true,
		})
	}
	s.starts(s.request)
	a.requireEvents(s)
}

// playReopen closes the client in the middle of an event, of which nothing may reach the next stream.
func (a application) playReopen(s *source) {
	for range 2 {
		s.request.send("data: left over\n")
		s.pause()
		s.shut()
		s.collect(0, 0)
		s.events = nil
		s.c.call(reopen, nil, nil)
		if !s.came() {
			a.fails(s, misbehaves(conformance.SymptomMissing, "request", "Sends no request"), conformance.Break{
				Law: lawReused, Expected: "a request", Seen: "none", Timed: true,
			})
		}
		s.starts(s.request)
		a.requireEvents(s)
	}
}

func (a application) fails(s *source, symptom conformance.Symptom, b conformance.Break) {
	symptom.Subject = strings.TrimSpace(symptom.Subject + " after " + a.Do)
	b.Symptom = triage.Under(symptom, triage.Beside(s.unreacted, "when "+conditions[a.Do]))
	b.Reason = "a client keeps to the standard whatever its application does: " + b.Symptom.Headline
	s.c.Stopped(b)
}
