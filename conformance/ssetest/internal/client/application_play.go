package client

import (
	"cmp"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapters/sseclient"
	"github.com/assay/assay/conformance/internal/defect/triage"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
)

func (a application) play(c *client) {
	if conditions[a.Do] == "" || a.OnError && !c.comesBack() {
		c.Unsupported("this application does not fit the client")
	}
	if (a.Do == sseclient.Shut || a.Do == sseclient.Resume) && c.lacks(again) && c.lacks(sseclient.HTTP) {
		c.Unsupported("the connection of a parser is its caller's")
	}
	a.numbered = a.Lost || a.Do == sseclient.Keep || a.Do == sseclient.Resume

	// The same events come first without the reaction, so that a fault in reading them is not blamed on the callback.
	s := a.connect(c)
	control := a.exchange(s, func() bool { return false })
	if !control.complete || a.look(c).compare(control.want, control.got, true).Kind != "" {
		c.Unsupported("the client misreads these events even if its callbacks do nothing")
	}
	if a.Lost {
		errors := s.errors
		s = a.connect(c)
		s.usualErrors = errors
	} else {
		s.usualErrors = s.errors
	}
	s.unreacted, s.failure = triage.Passes, ""
	if a.Do == reopen {
		a.playReopen(s)
		return
	}
	reply := a.order(c)
	switch {
	case a.OnError:
		a.playError(s)
	case a.Do == sseclient.Shut:
		a.playShut(s, reply.ShutsAtOnce)
	case a.Do == sseclient.Keep:
		a.playKeep(s)
	case a.Do == sseclient.Resume:
		startedWith, _ := s.request.get(monitor.LastEventIDHeader)
		a.playResume(s, startedWith == startingID && byID.compare(control.want, control.got, true).Kind == "")
	default:
		a.requireEvents(s)
	}
}

// startingID shows whether a client sends the id that it is started with, before a callback relies on that.
const startingID = "0"

func (a application) connect(c *client) *source {
	var order sseclient.Order
	if a.Do == sseclient.Resume && !c.lacks(sseclient.StartingID) {
		order.LastEventID = startingID
	}
	s := c.openWith(order)
	s.followed = nil // the monitor knows of no reason for a client to drop events, and here it may have one
	s.first().stream()
	return s
}

// look compares types only where the application may spoil them.
func (a application) look(c *client) look {
	if strings.HasPrefix(a.Leftover, "event:") && !c.lacks(sseclient.EventType) {
		return byType
	}
	return byData
}

// order installs the reaction. It ends the case if the adapter does not know it.
func (a application) order(c *client) (reply sseclient.ReactionReply) {
	const everyTime = 1 << 30
	reaction := sseclient.Reaction{On: sseclient.OnEvent, Do: a.Do}
	switch {
	case a.OnError:
		reaction.On = sseclient.OnError
	case a.Do == sseclient.Overwrite:
		reaction.On, reaction.Times = sseclient.OnRead, everyTime
	case a.Every, a.Do == sseclient.Keep:
		reaction.Times = everyTime
	case a.Do == sseclient.Resume:
		reaction.Times = 1 // an adapter from before this action says that it does not know the member
	}
	if a.Do == sseclient.Block {
		reaction.MS = c.Timing().Quiet.Milliseconds() / 2
	}
	if a.Do == sseclient.Block && a.Every {
		reaction.MS = max(1, reaction.MS/(1+int64(a.Behind)))
	}
	c.call("react", reaction, &reply)
	if reply.Times != reaction.Times {
		c.Unsupported("the adapter does not confirm the member times of react")
	}
	return reply
}

// requireEvents sends events, which all have to arrive unless the client has a reason to give up and says so. It returns what has come.
func (a application) requireEvents(s *source) []sseclient.Event {
	if a.Do == sseclient.Throw {
		s.c.timedOut = true // an uncaught exception may leave the process unfit for another case
	}
	// A library may end its stream for an exception, or for a queue that a slow application has filled.
	excused := func() bool {
		if a.Do != sseclient.Throw && !a.Every {
			return false
		}
		if a.Lost {
			return s.errors > s.usualErrors || s.c.comesBack() && s.exception() != ""
		}
		return s.failure != "" || s.state == sseclient.Closed || !s.request.open()
	}
	d := a.exchange(s, excused)
	if a.Do != reopen {
		s.requireReacted()
	}
	by := a.look(s.c)
	switch symptom := by.compare(d.want, d.got, d.complete); {
	case excused():
	case d.abandoned:
		a.fails(s, givesUp("reconnection"), conformance.Break{
			Law: lawEnded, Expected: "a further request", Seen: "none; the client is " + s.condition(), Timed: true,
		})
	case symptom.Kind != "":
		law := a.law()
		if a.Do == sseclient.Keep {
			law = lawEvents
		}
		a.fails(s, symptom, conformance.Break{
			Law: law, Expected: by.list(d.want), Seen: by.list(d.got) + "; the client is " + s.condition(), Timed: !d.complete,
		})
	}
	return d.got
}

func (s *source) requireReacted() {
	if !s.reacted {
		s.c.Unsupported("the library has not called that callback")
	}
}

func (a application) playShut(s *source, atOnce bool) {
	want := a.send(s)[:1]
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
		s.request.send(cmp.Or(a.Leftover, "data: left over\n"))
		s.pause()
		s.shut()
		s.collect(0, 0)
		s.events = nil
		s.c.call(reopen, nil, nil)
		a.requireRequest(s)
		a.requireEvents(s)
	}
}

// requireRequest answers the first request of a client that the application has started.
func (a application) requireRequest(s *source) {
	if !s.came() {
		a.fails(s, misbehaves(conformance.SymptomMissing, "request", "Sends no request"), conformance.Break{
			Law: lawReused, Expected: "a request", Seen: "none", Timed: true,
		})
	}
	s.starts(s.request)
}

// playResume has the first event's id go back into the library. sendsID says that the library has been seen to report ids, and to start
// from one. Whether the first client really closes is for the cases about closing.
func (a application) playResume(s *source, sendsID bool) {
	left := a.send(s)
	s.until(func() bool { return s.reacted })
	s.requireReacted()
	a.requireRequest(s)
	if got, _ := s.request.get(monitor.LastEventIDHeader); sendsID && got != left[0].ID {
		a.fails(s, monitor.WrongID(left[0].ID, got), conformance.Break{
			Law: clientLaw("027"), Expected: monitor.ShowID(left[0].ID), Seen: monitor.ShowID(got),
		})
	}
	// What the closed client still hands out is no fault of the new one.
	s.pause()
	s.events, s.stale = nil, left
	a.requireEvents(s)
}

// playKeep has the application look at its events again, after later ones have passed through the library's buffers.
func (a application) playKeep(s *source) {
	handed := a.requireEvents(s)
	var reply sseclient.Recollection
	s.c.call("recall", nil, &reply)
	if len(reply.Events) < len(handed) {
		s.c.Unsupported("the adapter passes on copies of events, and not the library's own objects")
	}
	for i, was := range handed {
		if is := s.decoded(reply.Events[i]); is != was {
			show := func(e sseclient.Event) string { return byType.text(e) + " id " + display(e.ID) }
			s.c.Stopped(conformance.Break{
				Law: lawKept, Reason: "an event that the application keeps stays as it was",
				Expected: show(was) + ", as in the callback", Seen: show(is) + ", after later events",
				Symptom: misbehaves(conformance.SymptomChanged, "kept event", "Changes an event after handing it to the application"),
			})
		}
	}
}

func (a application) fails(s *source, symptom conformance.Symptom, b conformance.Break) {
	symptom.Subject = strings.TrimSpace(symptom.Subject + " after " + a.Do)
	b.Symptom = triage.Under(symptom, triage.Beside(s.unreacted, "when "+conditions[a.Do]))
	b.Reason = "a client keeps to the standard whatever its application does: " + b.Symptom.Headline
	s.c.Stopped(b)
}
