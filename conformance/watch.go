package conformance

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/internal/transport"
)

// WatchOptions configure [Watch].
type WatchOptions struct {
	// Listen is the HOST:PORT to which clients connect; empty: DefaultListen.
	Listen string
	// Bodies allows the bodies of messages in findings.
	Bodies bool
	// AllProducers declares that every message which a watched client receives was sent through the watch. Only then can a monitor
	// prove which SEND a message stems from.
	AllProducers bool
	// During is called once Assay listens at address, and the watch ends when it returns. An error makes a watch without a new
	// failure inconclusive. If During is nil, the watch lasts until its context ends.
	During func(ctx context.Context, address string) error
	// Say, if not nil, takes a masked line for each new finding and each connection that is not judged, as they occur.
	Say func(line string)
}

const watchScope = "A bounded result: the traffic that passed, and the laws that it exercised. It is no certification."

// Watch relays connections to cfg.Target unchanged and judges both sides. The result has a case for each side and law, which is notrun
// if the traffic did not exercise the law. The end of ctx is a regular end of the watch.
func Watch(ctx context.Context, w *Watcher, cfg Config, o WatchOptions) (*Result, error) {
	suite := *w.Suite
	suite.Cases, suite.Alive, suite.Death, suite.OwnWebSocket = w.cases(), nil, "", true
	cfg.watchedSecrets = mask.InCommand(cfg.Command)
	r, err := prepare(&suite, cfg)
	if err != nil {
		return nil, err
	}
	r.watched = true
	release, err := r.lock()
	defer release()
	if err != nil {
		return nil, err
	}
	stop, err := r.connect(ctx)
	if err != nil {
		return nil, err
	}
	defer stop()
	listener, err := r.listenForClients(ctx, cmp.Or(o.Listen, DefaultListen))
	if err != nil {
		return nil, err
	}
	defer listener.Close()
	closeResult, err := r.createResult()
	if err != nil {
		return nil, err
	}
	defer closeResult()

	log := newWatchLog(r.environment, o.Say)
	monitor := w.NewMonitor(MonitorConfig{
		Timing: r.timing, Bodies: o.Bodies, AllProducers: o.AllProducers, Found: log.found, Secret: log.secret, Unread: log.partNotJudged,
	})
	relay := startRelay(r, listener, startJudge(monitor, log))
	if o.During != nil {
		err = o.During(ctx, listener.Addr().String())
	} else {
		<-ctx.Done()
	}
	relay.stop(ctx)
	relay.judge.finish()
	log.close()
	if ctx.Err() != nil {
		err = nil // the command was interrupted too
	}
	return r.concludeWatch(context.WithoutCancel(ctx), relay, err)
}

func (w *Watcher) cases() (cases []Case) {
	for _, side := range []Side{ClientSide, ServerSide} {
		for _, law := range w.Laws[side] {
			_, name, _ := strings.Cut(strings.ToLower(law), "-")
			cases = append(cases, Case{
				ID: fmt.Sprintf("%s/watch/%s/%s", w.Suite.Name, side, name), Title: fmt.Sprintf("the %s keeps %s", side, law),
				Laws: []string{law}, Run: func(context.Context, *T) {}, side: side,
			})
		}
	}
	return cases
}

// listenForClients listens once the target is known to be there, and to be somebody else.
func (r *run) listenForClients(ctx context.Context, address string) (net.Listener, error) {
	limited, cancel := context.WithTimeout(ctx, 5*r.timing.Reply)
	defer cancel()
	server, err := r.dialer.Dial(limited)
	if err != nil {
		reason := fmt.Sprintf("%s cannot be reached: %v", Redact(r.cfg.Target.Spec), err)
		if hint := transport.Hint(r.cfg.Target.address(), err.Error()); hint != "" {
			reason += "; " + hint
		}
		return nil, quoting(r.masker.Text(reason), nil)
	}
	_ = server.Close()
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("%w; choose a free address with --listen", err)
	}
	return listener, nil
}

func (r *run) concludeWatch(ctx context.Context, relay *relay, commandErr error) (*Result, error) {
	log := relay.judge.log
	// A login that the traffic has shown may also be on the command line, or in what the target printed.
	r.masker = log.masker()
	r.cfg.Command, r.lastOutput = r.masker.Text(r.cfg.Command), splitLines(r.masker.Text(strings.Join(r.lastOutput, "\n")))
	traffic := fmt.Sprintf("%s; %s from clients, %s from the server",
		english.Plural(relay.accepted, "connection", ""), humanize.Bytes(relay.bytes[ClientSide].Load()), humanize.Bytes(relay.bytes[ServerSide].Load()))
	r.caps.Behaviour = append([]Note{{"traffic", traffic}}, log.notes()...)
	r.connections, r.unread = relay.accepted, log.unread
	r.header(ctx, false)
	judged := false
	for _, in := range r.instances {
		judged = judged || relay.judge.monitor.Checked(in.Case.side, in.Case.Laws[0]) > 0
		r.record(r.watchedCase(ctx, in, relay.judge.monitor, log))
	}
	if r.cfg.launched != nil && r.refuses(ctx) {
		relay.died()
	}
	switch {
	case r.failsAnew():
	case relay.deaths > 0:
		r.health.Stop("the started target died while it was watched")
	case relay.accepted == 0:
		r.health.Stop(withCause(fmt.Sprintf("no client connected to %s", relay.listener.Addr()), commandErr))
	case !judged:
		r.health.Stop(withCause("nothing that passed could be judged: it had no frame or event that Assay reads", commandErr))
	case commandErr != nil:
		r.health.Stop(commandErr.Error())
	}
	return r.finish(ctx, "")
}

func withCause(reason string, err error) string {
	if err == nil {
		return reason
	}
	return reason + ", and " + err.Error()
}

// failsAnew reports whether a case has failed that the baseline does not excuse.
func (r *run) failsAnew() bool {
	if r.cfg.Baseline == nil || r.cfg.Accept {
		return r.counts[Fail] > 0
	}
	return r.cfg.Baseline.Compare(r.result.Cases, time.Now(), false).Exit() == ExitBroken
}

func (r *run) watchedCase(ctx context.Context, in Instance, monitor Monitor, log *watchLog) CaseResult {
	side, law := in.Case.side, in.Case.Laws[0]
	sightings := slices.DeleteFunc(slices.Clone(log.sightings), func(s *countedSighting) bool { return s.Side != side || s.Law != law })
	checked := monitor.Checked(side, law)
	if checked == 0 && len(sightings) == 0 {
		return blank(in, NotRun, "the traffic did not exercise this law")
	}
	c := *in.Case
	c.Run = func(_ context.Context, t *T) {
		t.Note("checked", "%s", english.Plural(max(checked, len(sightings)), "time", ""))
		for _, s := range sightings {
			s.Monitored = false // a law has one case here, and a defect of one side must not excuse the other
			t.add(s.Break, s.verdict)
			t.Exhibit(s.Symptom.Headline, s.Exchange)
			t.Note("seen", "at least %s, first on connection %s: %s", english.Plural(s.times, "time", ""), s.Conn, s.Symptom.Headline)
		}
	}
	res, fault := r.perform(ctx, Instance{Case: &c}, r.timing, 1)
	r.noteFault(fault)
	return res
}
