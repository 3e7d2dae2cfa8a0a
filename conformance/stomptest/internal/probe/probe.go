package probe

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/place"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge"
)

// Whole finds out which versions the target negotiates, and how it behaves.
func Whole(_ context.Context, t *conformance.T) conformance.Capabilities {
	return run(wire.NewClient(t), probeLimits, probeResets)
}

// Briefly is Whole for cases that neither rely on a size nor reset a connection. The experiment on resets takes seconds.
func Briefly(_ context.Context, t *conformance.T) conformance.Capabilities {
	return run(wire.NewClient(t))
}

// Sessions is Whole for cases that bring their own destinations. It takes milliseconds on a target that gives receipts.
func Sessions(ctx context.Context, t *conformance.T) conformance.Capabilities {
	s := wire.NewClient(t)
	if s.Section().Destinations != nil {
		return run(s)
	}
	caps := conformance.Capabilities{Settings: map[string]string{}}
	s.Known.Paced = s.Section().Paced
	Versions(s, &caps)
	if probeReceipts(s, traits.ReceiptCommands...); len(s.Known.Unreceipted)+len(s.Known.Refused) == 0 && s.Has(traits.Receipts) {
		return withBehaviour(caps, s)
	}
	return Briefly(ctx, t)
}

// A sessionExperiment is a part of the probe that needs two sessions.
type sessionExperiment func(s *wire.Client, sender, receiver *wire.Conn)

// playUntilSure plays the experiment, and plays it again if it has found something missing. That makes cases unsupported, and one lost
// message or one connection that stands still looks the same.
func (experiment sessionExperiment) playUntilSure(s *wire.Client) {
	before := s.Known
	before.Absent, before.Unreceipted, before.Notes = maps.Clone(before.Absent), maps.Clone(before.Unreceipted), slices.Clone(before.Notes)
	experiment.play(s)
	if len(s.Known.Absent) > len(before.Absent) || len(s.Known.Unreceipted) > len(before.Unreceipted) {
		s.Known = before
		experiment.play(s)
	}
}

func (experiment sessionExperiment) play(s *wire.Client) {
	s.Recycle()
	if sender, receiver := s.TrySession("probe-sender"), s.TrySession("probe-receiver"); sender != nil && receiver != nil {
		experiment(s, sender, receiver)
		sender.Close()
		receiver.Close()
	}
}

func run(s *wire.Client, further ...sessionExperiment) conformance.Capabilities {
	caps := conformance.Capabilities{Missing: map[string]string{}, Settings: map[string]string{}}
	s.Known.Paced, s.Known.Probing = s.Section().Paced, true
	Versions(s, &caps)
	if useListed(s); s.Known.NoneLeft {
		return withBehaviour(caps, s)
	}
	watch := judge.NewWatch(s.Broker, s.Timing(), false)
	s.StartRecord(watch, false)
	defer func() { s.Diagnose(&judge.Attempt{Broker: s.Broker, Record: s.Record()}) }() // of a crash
	if s.Has(traits.Receipts) && !s.Target().Reference() {
		defer s.CheckForPauses()()
	}
	probeBehaviour(s, watch, &caps, further)
	s.LeaveUndrawn()
	return withBehaviour(caps, s)
}

// withBehaviour adds what the probe has found, which is complete from now on.
func withBehaviour(caps conformance.Capabilities, s *wire.Client) conformance.Capabilities {
	found := place.Found{Behaviour: s.Known, Listed: s.Listed}
	found.Behaviour.Probing = false
	caps.Absent, caps.Behaviour, caps.State = s.Known.Absent, s.Known.Notes, found
	return caps
}

// Versions finds out which versions the target negotiates, and how fast it answers.
func Versions(s *wire.Client, caps *conformance.Capabilities) {
	host, connected := probeHost(s, caps)
	caps.Settings["host"], caps.Software, caps.Versions = host, connected.Get("server"), []string{}
	for _, v := range traits.AllVersions {
		o, took := offer(s, "probe-"+v, v)
		if o.Timed {
			o, took = offer(s, "probe-"+v, v) // only a refusal says at once that a version is missing
		}
		if o.Frame == nil {
			continue
		}
		// The first session of a target can be slow for reasons that never come again.
		caps.RTT = min(caps.RTT, took)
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
		s.Known.Best = slices.Max(caps.Versions)
	case len(s.Known.Versions) > 0:
		s.Inconclusive("the profile asks for version %s, and the target speaks %s", strings.Join(s.Profile().Versions, ", "), strings.Join(s.Known.Versions, ", "))
	case got != "" && !slices.Contains(traits.AllVersions, got):
		s.Stopped(conformance.Break{
			Law: "STOMP-NEGOTIATE-003", Reason: "the version chosen is one that the client listed", Expected: "1.0, 1.1 or 1.2", Seen: connected.String(),
		})
	default:
		s.Inconclusive("the target answers CONNECT but opens no session in 1.0, 1.1 or 1.2 when that version alone is offered")
	}
}

// probeHost returns the host that the target accepts, and measures the round trip.
func probeHost(s *wire.Client, caps *conformance.Capabilities) (string, *wire.Frame) {
	last, took := tryHosts(s)
	if last.Frame == nil {
		s.Inconclusive("CONNECT is not answered with CONNECTED; seen: %s%s", last, refused(s, last))
	}
	caps.RTT = took
	return s.Known.Host, last.Frame
}

// RefusalOfSession returns the text of the ERROR with which the target answers CONNECT; empty if it opens a session.
func RefusalOfSession(_ context.Context, t *conformance.T) string {
	last, _ := tryHosts(wire.NewClient(t))
	switch {
	case last.Frame != nil:
		return ""
	case last.Error == nil:
		t.Inconclusive("CONNECT is not answered; seen: %s", last)
	}
	return last.Objection()
}

// tryHosts connects with the host of the profile or, when there is none, with the usual ones until one is accepted.
func tryHosts(s *wire.Client) (last wire.Reply, took time.Duration) {
	hosts := []string{s.Host()}
	if s.Section().Host == "" {
		hosts = append(hosts, "/", "localhost")
	}
	for _, host := range hosts {
		s.Known.Host = host
		if last, took = offer(s, "probe", "1.0,1.1,1.2"); last.Frame != nil || last.Timed {
			break
		}
	}
	return last, took
}

// offer returns the answer to a CONNECT with those versions, and how long it took.
func offer(s *wire.Client, name, versions string) (wire.Reply, time.Duration) {
	p := s.Open(name)
	defer p.Close()
	start := time.Now()
	p.Send(s.ConnectFrame(versions))
	o := p.Await(wire.Is("CONNECTED"), s.Timing().Reply)
	return o, time.Since(start)
}

// refused returns what to look at when no session was opened.
func refused(s *wire.Client, o wire.Reply) string {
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
