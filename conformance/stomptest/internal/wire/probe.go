package wire

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// Probe finds out which versions the target negotiates, and how it behaves where STOMP leaves it a choice. play becomes
// [Behaviour.Play].
func Probe(t *conformance.T, play func(*Experiment)) conformance.Capabilities {
	s := NewT(t)
	s.Known.Play = play
	return s.probe(s.probeLimits, s.probeResets)
}

// ProbeBriefly is Probe for cases that neither rely on a size nor reset a connection. The experiment on resets takes seconds.
func ProbeBriefly(t *conformance.T, play func(*Experiment)) conformance.Capabilities {
	s := NewT(t)
	s.Known.Play = play
	return s.probe()
}

// ProbeSessions is Probe for cases that bring their own destinations. It takes milliseconds on a target that gives receipts.
func ProbeSessions(_ context.Context, t *conformance.T) conformance.Capabilities {
	s := NewT(t)
	if s.Section().Destinations != nil {
		return s.probe()
	}
	caps := conformance.Capabilities{Absent: s.Known.absent, Settings: map[string]string{}, State: s.Known}
	s.Known.paced = s.Section().Paced
	s.ProbeVersions(&caps)
	if s.probeReceipts(receiptCommands...); len(s.Known.unreceipted)+len(s.Known.refused) == 0 && s.Has(Receipts) {
		return caps
	}
	return NewT(t).probe()
}

// A sessionExperiment is a part of the probe that needs two sessions.
type sessionExperiment func(sender, receiver *Conn)

func (s *T) probe(further ...sessionExperiment) conformance.Capabilities {
	caps := conformance.Capabilities{Missing: map[string]string{}, Absent: s.Known.absent, Settings: map[string]string{}, State: s.Known}
	s.Known.paced = s.Section().Paced
	s.Known.probing = true
	defer func() { s.Known.probing = false }()
	s.ProbeVersions(&caps)
	s.useListed()
	if s.Known.noneLeft {
		caps.Behaviour = s.Known.notes
		return caps
	}
	s.recorder = newRecorder(s)
	defer s.offerExplanation() // of a crash
	if s.Has(Receipts) && !s.Target().Reference() {
		s.pauseCheck = &pauseCheck{}
		defer s.reportPause()
	}
	s.probeBehaviour(&caps, further)
	s.Known.leave(s.recorder.undrawn)
	caps.Behaviour = s.Known.notes
	return caps
}

// ProbeVersions finds out which versions the target negotiates, and how fast it answers.
func (s *T) ProbeVersions(caps *conformance.Capabilities) {
	host, connected := s.probeHost(caps)
	caps.Settings["host"], caps.Software, caps.Versions = host, connected.Get("server"), []string{}
	for _, v := range AllVersions {
		p := s.Open("probe-" + v)
		start := time.Now()
		p.Send(s.ConnectFrame(v))
		o := p.Await(Is("CONNECTED"), s.Timing().Reply)
		p.Close()
		if o.Frame == nil {
			continue
		}
		// The first session of a target can be slow for reasons that never come again.
		caps.RTT = min(caps.RTT, time.Since(start))
		if cmp.Or(o.Frame.Get("version"), "1.0") != v {
			continue
		}
		s.Known.Versions = append(s.Known.Versions, v)
		if asked := s.Profile().Versions; len(asked) == 0 || slices.Contains(asked, v) {
			caps.Versions = append(caps.Versions, v)
		}
	}
	switch got := connected.Get("version"); {
	case len(caps.Versions) > 0:
		s.Known.best = slices.Max(caps.Versions)
	case len(s.Known.Versions) > 0:
		s.Inconclusive("the profile asks for version %s, and the target speaks %s", strings.Join(s.Profile().Versions, ", "), strings.Join(s.Known.Versions, ", "))
	case got != "" && !slices.Contains(AllVersions, got):
		s.Stopped(conformance.Break{
			Law: "STOMP-NEGOTIATE-003", Reason: "the version chosen is one that the client listed", Expected: "1.0, 1.1 or 1.2", Seen: connected.String(),
		})
	default:
		s.Inconclusive("the target answers CONNECT but opens no session in 1.0, 1.1 or 1.2 when that version alone is offered")
	}
}

// TrySession opens a session in the best version. It returns nil, and gives no verdict, if the target grants none.
func (s *T) TrySession(name string) *Conn { return s.trySessionIn(s.Known.best, name) }

func (s *T) trySessionIn(version, name string) *Conn {
	c, err := s.TryDial(name)
	if err != nil {
		return nil
	}
	p := s.Wrap(name, c)
	p.Version = version
	p.Send(s.ConnectFrame(p.Version))
	if p.Await(Is("CONNECTED"), s.Timing().Reply).Frame == nil {
		return nil
	}
	return p
}

// probeHost returns the host that the target accepts, and measures the round trip.
func (s *T) probeHost(caps *conformance.Capabilities) (string, *Frame) {
	last, took := s.tryHosts()
	if last.Frame == nil {
		s.Inconclusive("CONNECT is not answered with CONNECTED; seen: %s%s", last, s.refused(last))
	}
	caps.RTT = took
	return s.Known.host, last.Frame
}

// RefusalOfSession returns the text of the ERROR with which the target answers CONNECT; empty if it opens a session.
func RefusalOfSession(_ context.Context, t *conformance.T) string {
	last, _ := NewT(t).tryHosts()
	switch {
	case last.Frame != nil:
		return ""
	case last.Error == nil:
		t.Inconclusive("CONNECT is not answered; seen: %s", last)
	}
	return last.Objection()
}

// tryHosts connects with the host of the profile or, when there is none, with the usual ones until one is accepted.
func (s *T) tryHosts() (last Reply, took time.Duration) {
	hosts := []string{s.Host()}
	if s.Section().Host == "" {
		hosts = append(hosts, "/", "localhost")
	}
	for _, host := range hosts {
		p := s.Open("probe")
		start := time.Now()
		s.Known.host = host
		p.Send(s.ConnectFrame("1.0,1.1,1.2"))
		last = p.Await(Is("CONNECTED"), s.Timing().Reply)
		p.Close()
		if took = time.Since(start); last.Frame != nil || last.Timed {
			break
		}
	}
	return last, took
}

// refused returns what to look at when no session was opened.
func (s *T) refused(o Reply) string {
	switch {
	case o.Error != nil && s.Section().Login == "":
		return "; a profile says how to log in: login, passcode, host (--profile); or pass --login and --passcode, or --connect-header NAME:TOKEN"
	case o.Error != nil:
		return "; are login, passcode and host of the profile right?"
	case o.Ended != conformance.Open && s.Target().Scheme == "tcp":
		return "; does the port speak STOMP, and without TLS?"
	case o.Ended == conformance.Broken && s.Target().Scheme == "tls":
		return "; does it want a client certificate (--cert, --key)?"
	default:
		return ""
	}
}

// Alive opens a session and waits for a receipt, the least that a target in working order does.
func Alive(_ context.Context, t *conformance.T) {
	s := NewT(t)
	p := s.Connect("alive")
	if !s.Known.noneLeft {
		p.Sync()
	}
	p.Close()
}

// workerThreads is as many as a broker is taken to have. It gives each the next connection in turn, and a deadlock may stop only one.
const workerThreads = 32

// Responds is Alive for each thread of a broker, but content with the answer to a SUBSCRIBE: a broker whose memory or disk is full may
// hold every SEND back.
func Responds(_ context.Context, t *conformance.T) {
	s := NewT(t)
	for range workerThreads {
		s.Connect("client").Close()
	}
	sender, subscriber := s.Connect("sender"), s.Connect("subscriber")
	if s.Known.noneLeft || !s.Receipts("SUBSCRIBE") || !s.Has(Acks) {
		return
	}
	// Without an ACK the subscription takes nothing away.
	subscriber.Send(NewFrame("SUBSCRIBE", "id", "responds", "destination", s.syncSink(), "ack", "client", "receipt", "responds"))
	if sender.Barrier().Timed && subscriber.Await(AnyFrame, s.Timing().Quiet).Timed {
		s.Inconclusive("it opens sessions, and answers neither SEND nor SUBSCRIBE")
	}
}
