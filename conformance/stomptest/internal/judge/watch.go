package judge

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// Invariants are the laws that are checked in whatever a broker sends.
var Invariants = append(monitor.Laws(conformance.ServerSide), RefusalLaw)

// A Watch is the [record.Sink] that has the monitor follow the connections of one attempt.
type Watch struct {
	Findings []monitor.Finding // about the broker, the first of each kind
	// Unexplained are the first frames that break no rule for certain, and that the traffic does not account for.
	Unexplained []Unexplained
	monitor     *monitor.Monitor
	conns       []*monitor.Conn
}

// An Unexplained is a frame of the broker, and what is odd about it.
type Unexplained struct {
	Conn  record.ConnID
	Frame *codec.Frame
	What  string
}

func (w *Watch) unexplained(on *monitor.Conn, f *codec.Frame, what string) {
	const most = 16
	if len(w.Unexplained) < most {
		w.Unexplained = append(w.Unexplained, Unexplained{record.ConnID(slices.Index(w.conns, on) + 1), f, what})
	}
}

// NewWatch returns that of an attempt. shared says that it uses destinations or extensions whose meaning Assay does not know.
func NewWatch(broker *traits.Broker, timing conformance.Timing, shared bool) *Watch {
	w := &Watch{}
	// A destination that the profile lists may hold other messages.
	cfg := monitor.Config{Timing: timing, Complete: broker.Section().Destinations == nil && !shared, Cases: !shared, Found: w.found}
	if !shared {
		cfg.Unexplained = w.unexplained
	}
	for _, h := range broker.Section().Headers.Of("SEND") {
		cfg.Extensions = append(cfg.Extensions, h.Name)
	}
	w.monitor = monitor.New(cfg)
	return w
}

// Take implements [record.Sink].
func (w *Watch) Take(e record.Event) {
	if e.Kind == record.Opened {
		w.conns = append(w.conns, w.monitor.Open(e.Name))
		return
	}
	switch c := w.conns[e.Conn-1]; e.Kind {
	case record.Written:
		_ = c.Wrote(conformance.ClientSide, e.Data, e.At) // cases write what cannot be judged on purpose
	case record.Read:
		_ = c.Wrote(conformance.ServerSide, e.Data, e.At) // it has reported why, if that is the target's fault
	case record.Left:
		c.Ended(conformance.ClientSide, conformance.Ours, e.At)
	case record.Ended:
		c.Ended(conformance.ServerSide, e.Ending, e.At)
	case record.LostTrack:
		c.Unseen()
	}
}

func (w *Watch) found(f monitor.Finding) {
	alike := func(o monitor.Finding) bool {
		return o.Law == f.Law && o.Reason == f.Reason && o.Symptom.Headline == f.Symptom.Headline
	}
	if f.Side == conformance.ServerSide && !slices.ContainsFunc(w.Findings, alike) {
		w.Findings = append(w.Findings, f)
	}
}

// Interprets says that the broker may act on a header of SEND, and need not pass it on.
func (w *Watch) Interprets(header string) { w.monitor.Interprets(header) }

// JudgeSilence holds the broker to its heart-beats on an open connection that has been read up to now. It returns what it finds.
func (w *Watch) JudgeSilence(conn record.ConnID, now time.Time) []monitor.Finding {
	before := len(w.Findings)
	w.conns[conn-1].JudgeSilence(conformance.ServerSide, now)
	return w.Findings[before:]
}

// Finish judges what only the end of the traffic shows.
func (w *Watch) Finish() { w.monitor.Finish() }

// InvalidText takes a WebSocket text message that is not UTF-8.
func (w *Watch) InvalidText(text []byte) {
	f := monitor.Finding{Compared: true}
	f.Side, f.Break = conformance.ServerSide, conformance.Break{
		Law: "STOMP-WS-002", Reason: monitor.TextIsUTF8, Expected: "a binary message", Symptom: monitor.InvalidText, Monitored: true,
		Seen: "a text message with invalid UTF-8: " + codec.Quoted(string(text[max(0, len(text)-60):]), 60),
	}
	w.found(f)
}

// ConnOf returns the connection of a finding; 0 if it has none.
func (w *Watch) ConnOf(f monitor.Finding) record.ConnID {
	return record.ConnID(slices.Index(w.conns, f.On) + 1)
}

// FrameOf returns the record's copy of the frame that shows a finding; nil if it has none.
func (w *Watch) FrameOf(f monitor.Finding, r *record.Record) *codec.Frame {
	conn := w.ConnOf(f)
	for _, e := range r.Entries {
		if f.Frame != nil && e.Got != nil && e.Conn == conn && e.Got.Number == f.Frame.Number && e.Got.Head == f.Frame.Head {
			return e.Got
		}
	}
	return nil
}

// FaultsOfFrames returns the headlines of the findings so far that lie in a frame other than ERROR.
func (w *Watch) FaultsOfFrames() (headlines []string) {
	for _, f := range w.Findings {
		if f.Frame != nil && codec.FromServer(f.Frame) && f.Frame.Command != "ERROR" {
			headlines = append(headlines, f.Symptom.Headline)
		}
	}
	return headlines
}
