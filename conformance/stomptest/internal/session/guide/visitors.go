package guide

import (
	"fmt"
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/session"
	"github.com/assay/assay/conformance/stomptest/internal/session/generator"
)

// visitors subscribe to the topic only to leave, or to be thrown out. They are not judged, and so have a play of their own.
type visitors struct {
	player       *scripted.Guided // nil before the first
	present      []string         // those whose connections are open
	answered     map[string]bool  // by a RECEIPT or an ERROR
	promiseBeats bool
}

// visitorBeat is the interval that visitors promise, and do not keep.
const visitorBeat = 500 * time.Millisecond

func (v *visitors) Going() bool               { return true }
func (v *visitors) Sent(string, *codec.Frame) {}

func (v *visitors) Received(conn string, f *codec.Frame) {
	v.answered[conn] = v.answered[conn] || f.Command == "RECEIPT" || f.Command == "ERROR"
}

func (v *visitors) Ended(conn string, _ conformance.Ending) {
	v.present = slices.DeleteFunc(v.present, func(other string) bool { return other == conn })
}

// add subscribes one more. It has the id of the session's first subscription, since ids belong to a connection.
func (v *visitors) add() error {
	name, connect := fmt.Sprint("visitor-", len(v.present)+1), connectFrame
	if err := v.player.Open(name); err != nil {
		return fmt.Errorf("a further subscriber cannot connect: %w", err)
	}
	v.present, v.answered[name] = append(v.present, name), false
	if v.promiseBeats {
		add(&connect, "heart-beat", fmt.Sprint(visitorBeat.Milliseconds(), ",0"))
	}
	for _, f := range []scenario.Frame{connect, session.Subscribe(0, "s0", session.Topic, "auto").Frame} {
		if reply := v.player.Ask(Step{Of: name, Frame: f}); reply.Frame == nil {
			return fmt.Errorf("a further subscriber got %s", reply.Kind())
		}
	}
	return nil
}

// each has every visitor take some steps.
func (v *visitors) each(steps ...Step) {
	for _, name := range v.present {
		for _, st := range steps {
			st.Of, st.Unordered = name, true
			v.player.Do(st)
		}
	}
}

// endBy has every visitor take some steps, and then end its connection.
func (v *visitors) endBy(end scenario.Action, before ...Step) {
	v.each(append(before, Step{Do: end})...)
	v.present = nil
}

// beginLeaving has every visitor leave in the way of a step, without waiting for an answer.
func (v *visitors) beginLeaving(st Step) {
	switch st.Argument {
	case scenario.ByRefusal:
		v.each(raw("", invalidFrame(st)))
	case scenario.ByDisconnecting:
		v.each(session.Frame(0, "DISCONNECT", "receipt", "leaving"))
	case scenario.ByUnsubscribing:
		v.each(session.Frame(0, "UNSUBSCRIBE", "id", "s0", "receipt", "leaving"))
	case scenario.ByCutting:
		v.endBy(scenario.HangUp, raw("", "SEND\ndestin"))
	case scenario.ByClosing:
		v.endBy(scenario.Close)
	default:
		v.endBy(scenario.Reset)
	}
}

// waitFor reports whether every visitor has lost its connection or is done by the end of some time.
func (v *visitors) waitFor(longest time.Duration, done func(name string) bool) bool {
	all := func() bool { return !slices.ContainsFunc(v.present, func(name string) bool { return !done(name) }) }
	return all() || v.player.Until(all, time.Now().Add(longest))
}

func (v *visitors) areGone() bool { return v.waitFor(0, func(string) bool { return false }) }

func (v *visitors) hasAnswer(name string) bool { return v.answered[name] }

// visit subscribes visitors.
func (g *Guide) visit(count int) {
	v := &g.visitors
	if g.s.Lacking = true; v.player == nil {
		v.player, v.answered = scripted.Guide(check.NewT(g.s.T), g.Version, g.places.byName, v), map[string]bool{}
	}
	for range count {
		if err := v.add(); err != nil {
			g.stop(NotConnected, "%v", err)
			return
		}
	}
}

// dismiss has all visitors leave.
func (g *Guide) dismiss(st Step) {
	v, send := &g.visitors, g.own(session.Send(0, session.Topic))
	defer v.endBy(scenario.Close)
	switch st.Argument {
	case scenario.BeforeFlood:
		v.endBy(scenario.Close)
		g.flood(send)
	case scenario.ByOverflow:
		v.each(Step{Do: scenario.Hold})
		g.flood(send)
		v.endBy(scenario.Reset) // an orderly end would wait behind what they have not read
	case scenario.BySilence:
		for began := time.Now(); g.open(0) && !v.areGone() && time.Since(began) < 6*visitorBeat; {
			g.perform(send)
			g.Collect(visitorBeat / 5)
		}
	default:
		burst := send
		if burst.Unordered, burst.Again = true, generator.InFlight-1; st.Unordered {
			g.send(burst)
		}
		if v.beginLeaving(st); st.Unordered {
			g.send(burst)
			g.perform(send)
		}
		v.waitFor(g.s.Timing().Quiet, v.hasAnswer)
	}
}
