package conformance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/connection/dial"
	"github.com/assay/assay/conformance/internal/connection/neterr"
	"github.com/assay/assay/conformance/internal/connection/watch/relay"
	"github.com/assay/assay/conformance/internal/defect/evidence"
	"github.com/assay/assay/conformance/internal/process/crash"
	"github.com/assay/assay/conformance/internal/process/launch"
	"github.com/assay/assay/conformance/internal/runner/confirm"

	"github.com/dustin/go-humanize"
	"github.com/dustin/go-humanize/english"

	"github.com/assay/assay/conformance/internal/connection/transport"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/result"
)

// A Watcher judges the traffic between other people's clients and servers; see [Watch].
type Watcher struct {
	// Suite gives the name, the protocol, the title, the schemes and the greeting. Its cases are not run.
	Suite *Suite
	// Laws are those that the monitor can decide, by the side that may break them.
	Laws map[Side][]string
	// NewMonitor returns the monitor of one watch. If that has a method Usage() *result.Usage, the result holds what it returns.
	NewMonitor func(MonitorConfig) Monitor
}

// WatchOptions configure [Watch].
type WatchOptions struct {
	// Listen is the HOST:PORT to which clients connect; empty: DefaultListen.
	Listen string
	// Bodies allows the bodies of messages in findings.
	Bodies bool
	// AllProducers declares that every message which a watched client receives was sent through the watch. Only then can a monitor
	// prove which SEND a message stems from.
	AllProducers bool
	// Record is a folder into which the traffic is written as scenarios (docs/features-reference.md); empty: no values are kept. It is for STOMP.
	Record string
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
	suite.Crash = cmp.Or(w.Suite.Death, w.Suite.Crash)
	_, command, _ := strings.Cut(cfg.Command, " -- ")
	cfg.watchedSecrets = append(mask.Find(cfg.Command), mask.InCommand(command)...)
	r, err := prepare(&suite, cfg)
	if err != nil {
		return nil, err
	}
	r.recorder.watch = &watched{}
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
	closeResult, err := r.recorder.createResult()
	if err != nil {
		return nil, err
	}
	defer closeResult()

	log := relay.NewLog(r.laws, r.newMasker, o.Say)
	x := &watching{runner: r, address: listener.Addr(), log: log, folder: o.Record, monitor: w.NewMonitor(MonitorConfig{
		Timing: r.timing, Bodies: o.Bodies, AllProducers: o.AllProducers, Found: log.Found, Secret: log.Secret, Unread: log.PartNotJudged,
		Refused: log.Refused, Record: o.Record != "",
	})}
	if err := x.prepareFolder(); err != nil {
		log.Close()
		return nil, err
	}
	x.relay = relay.Start(listener, x.dial, x.monitor, log)
	if o.During != nil {
		err = o.During(ctx, listener.Addr().String())
	} else {
		<-ctx.Done()
	}
	x.relay.Stop(ctx)
	log.Close()
	if ctx.Err() != nil {
		err = nil // the command was interrupted too
	}
	return x.conclude(context.WithoutCancel(ctx), err)
}

// watching is the state of one watch.
type watching struct {
	*runner
	address net.Addr
	relay   *relay.Relay
	monitor Monitor
	log     *relay.Log
	folder  string // of the recording

	reviving sync.Mutex
	deaths   int
}

// A recording is a monitor that keeps the traffic.
type recording interface {
	SaveRecording(dir string, mask func(string) string) ([]Note, error)
}

// prepareFolder finds out before any traffic passes whether it can be recorded.
func (r *watching) prepareFolder() error {
	if r.folder == "" {
		return nil
	}
	if _, records := r.monitor.(recording); !records {
		return fmt.Errorf("a watch of %s cannot record", r.suite.Name)
	}
	if err := os.MkdirAll(r.folder, 0o755); err != nil {
		return fmt.Errorf("the folder of the recording: %w", err)
	}
	trial, err := os.CreateTemp(r.folder, ".assay-")
	if err != nil {
		return fmt.Errorf("the folder of the recording: %w", err)
	}
	return errors.Join(trial.Close(), os.Remove(trial.Name()))
}

// dial connects to the target, and restarts one that Assay has started and that has died.
func (r *watching) dial(ctx context.Context) (transport.Stream, error) {
	once := func() (transport.Stream, error) {
		ctx, cancel := context.WithTimeout(ctx, 5*r.timing.Reply)
		defer cancel()
		return r.dialer.Dial(ctx)
	}
	server, err := once()
	if !neterr.Refused(err) || r.cfg.Revive == nil {
		return server, err
	}
	r.reviving.Lock()
	defer r.reviving.Unlock()
	if r.deaths < maxRevivals && r.target.refuses(ctx) {
		r.died()
		if err := r.cfg.Revive(ctx); err != nil {
			return nil, err
		}
	}
	return once()
}

func (r *watching) died() {
	r.deaths++
	r.target.awaitExit()
	r.target.keepOutput(CaseResult{})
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
func (r *runner) listenForClients(ctx context.Context, address string) (net.Listener, error) {
	limited, cancel := context.WithTimeout(ctx, 5*r.timing.Reply)
	defer cancel()
	server, err := r.dialer.Dial(limited)
	if err != nil {
		reason := fmt.Sprintf("%s cannot be reached: %v", Redact(r.cfg.Target.Spec), err)
		if hint := transport.Hint(dial.Address(r.cfg.Target), err); hint != "" {
			reason += "; " + hint
		}
		return nil, launch.Quoting(r.masker.Text(reason), nil)
	}
	_ = server.Close()
	listener, err := (&net.ListenConfig{}).Listen(ctx, "tcp", address)
	if err != nil {
		return nil, fmt.Errorf("%w; choose a free address with --listen", err)
	}
	return listener, nil
}

func (r *watching) conclude(ctx context.Context, commandErr error) (*Result, error) {
	accepted, fromClients, fromServer := r.relay.Traffic()
	// A login that the traffic has shown may also be on the command line, or in what the target printed.
	r.masker = r.log.Masker()
	r.cfg.Command, r.target.lastOutput = r.masker.Text(r.cfg.Command), splitLines(r.masker.Text(strings.Join(r.target.lastOutput, "\n")))
	traffic := fmt.Sprintf("%s; %s from clients, %s from the server",
		english.Plural(accepted, "connection", ""), humanize.Bytes(fromClients), humanize.Bytes(fromServer))
	r.caps.Behaviour = append([]Note{{Key: "traffic", Value: traffic}}, r.log.Notes()...)
	var unsaved error
	if r.folder != "" {
		var notes []Note
		notes, unsaved = r.monitor.(recording).SaveRecording(r.folder, r.masker.Text)
		r.caps.Behaviour = append(r.caps.Behaviour, notes...)
	}
	r.caps.Caveat = r.log.Refusals()
	r.recorder.watch.connections, r.recorder.watch.unread = accepted, r.log.Unread
	if m, records := r.monitor.(interface{ Usage() *result.Usage }); records {
		r.recorder.watch.usage = evidence.MaskedUsage(m.Usage(), r.masker)
	}
	r.recorder.header(ctx, false)
	if r.cfg.launched != nil && r.target.refuses(ctx) {
		r.died()
	}
	r.health.Crashes.Collect(nil)
	judged := len(r.log.Sightings) > 0
	for _, in := range r.cases.all {
		judged = judged || r.monitor.Checked(in.Case.side, in.Case.Laws[0]) > 0
		r.recorder.record(r.watchedCase(ctx, in))
	}
	r.recordUnblamed()
	switch {
	case r.recorder.failsAnew():
	case r.deaths > 0:
		r.health.Stop("the started target died while it was watched")
	case accepted == 0:
		r.health.Stop(withCause(fmt.Sprintf("no client connected to %s", r.address), commandErr))
	case !judged:
		r.health.Stop(withCause("nothing that passed could be judged", commandErr) + "; the traffic had no frame or event that Assay reads")
	case commandErr != nil:
		r.health.Stop(commandErr.Error())
	}
	res, err := r.finish(ctx, "")
	return res, errors.Join(err, unsaved)
}

func withCause(reason string, err error) string {
	if err == nil {
		return reason
	}
	return reason + ", and " + err.Error()
}

// failsAnew reports whether a case has failed that the baseline does not excuse.
func (r *recorder) failsAnew() bool {
	if r.cfg.Baseline == nil || r.cfg.Accept {
		return r.counts[Fail] > 0
	}
	return r.cfg.Baseline.Compare(r.result.Cases, time.Now(), false).Exit() == ExitBroken
}

func (r *watching) watchedCase(ctx context.Context, in Instance) CaseResult {
	side, law := in.Case.side, in.Case.Laws[0]
	sightings := slices.DeleteFunc(slices.Clone(r.log.Sightings), func(s *relay.Counted) bool { return s.Side != side || s.Law != law })
	checked := r.monitor.Checked(side, law)
	if checked == 0 && len(sightings) == 0 {
		return blank(in, NotRun, "the traffic did not exercise this law")
	}
	c := *in.Case
	c.Run = func(_ context.Context, t *T) {
		t.Note("checked", "%s", english.Plural(max(checked, len(sightings)), "time", ""))
		for _, s := range sightings {
			s.Monitored = false // a law has one case here, and a defect of one side must not excuse the other
			if report := r.crashBehind(s); report != nil {
				s.Symptom, t.shown.output = report.Symptom(), strings.Join(report.Output, "\n")
			}
			s.Symptom.Occurred = s.Occurred()
			t.add(s.Break, s.Verdict)
			t.Exhibit(s.Symptom.Headline, s.Exchange)
			t.Note("seen", "%s: %s", s.Symptom.Headline, s.Symptom.Occurred)
		}
	}
	res, fault := r.perform(ctx, Instance{Case: &c}, r.timing, 1)
	r.player.noteFault(fault)
	return res
}

// crashBehind returns the crash of which a finding is only the effect; nil if there is none.
func (r *watching) crashBehind(s *relay.Counted) *crash.Report {
	if s.Side != ServerSide || !confirm.DeathMayCause(s.Symptom) || r.health.Crashes.Around(s.Last) == nil {
		return nil
	}
	return r.health.Crashes.Around(s.First)
}
