package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suites"
)

type watchCommand struct {
	Protocol string   `arg:"" enum:"stomp,sse" help:"stomp or sse."`
	Target   string   `arg:"" help:"The server: tcp://HOST:PORT, tls://…, ws://… or wss://…; for sse http://… or https://…."`
	Command  []string `arg:"" optional:"" help:"After --: a command to run, such as your tests. Without one, the watch lasts until Ctrl-C."`

	relayFlags
	targetFlags
	commonFlags
	TLS tlsFlags `embed:"" group:"TLS to the server" again:""`
}

// relayFlags are those that only watch has.
type relayFlags struct {
	Listen       string  `again:"" help:"Where clients connect instead of the server, without TLS (default 127.0.0.1:0, a free port). The command finds it in ASSAY_ADDRESS." placeholder:"ADDR"`
	Bodies       bool    `help:"Show the bodies and user headers of messages in findings, and keep the bodies in a recording. They are left out otherwise."`
	Record       *string `again:"" help:"For stomp: write the traffic into this folder as scenarios, for features --app and test --scenarios. They have destinations and header values, and no logins." placeholder:"DIR"`
	AllProducers bool    `again:"" help:"For stomp: declare that every message which a watched client receives was sent through the watch. A MESSAGE that differs from its SEND is then a fail, and so is one on the wrong subscription or after its ACK."`
}

// Help is shown below the flags.
func (watchCommand) Help() string {
	return `Examples:
  assay watch stomp tcp://127.0.0.1:61613 --listen 127.0.0.1:61614 -- pytest tests/
  assay watch stomp tcp://127.0.0.1:61613 --listen 127.0.0.1:61614 --record recordings -- pytest tests/
  assay watch sse http://127.0.0.1:8000 --listen 127.0.0.1:8001

Exit status: 0 all that was exercised held; 1 a law is broken; 2 no frame or event was judged, or the command failed; 3 the baseline is stale or expired; 64 usage.`
}

// Run executes the command.
func (c *watchCommand) Run(ctx context.Context, s streams) error {
	watcher := suites.Watchers()[c.Protocol]
	flags := &runFlags{
		Protocol: c.Protocol, Target: c.Target, targetFlags: c.targetFlags, commonFlags: c.commonFlags, Access: access{tlsFlags: c.TLS}, verb: "watch",
	}
	cfg, err := flags.config(watcher.Suite)
	if err == nil {
		err = c.check(cfg)
	}
	if err == nil {
		err = cfg.Validate(watcher.Suite)
	}
	if err != nil {
		return exit.Usage(err)
	}
	cfg.Command, cfg.Setup = c.again(), nil
	_, stop, err := c.Launch.launch(ctx, s, watcher.Suite, &cfg)
	if err != nil {
		return err
	}
	defer stop()
	res, fault := conformance.Watch(ctx, watcher, cfg, conformance.WatchOptions{
		Listen: c.Listen, Bodies: c.Bodies, AllProducers: c.AllProducers, Record: *cmp.Or(c.Record, new("")),
		During: func(ctx context.Context, address string) error { return c.during(ctx, s, cfg, address) },
		Say:    func(line string) { fmt.Fprintln(s.err, "assay:", report.Line(line)) },
	})
	return flags.concludeWithBaseline(s, cfg, res, fault)
}

func (c *watchCommand) check(cfg conformance.Config) error {
	if cfg.Target.Reference() {
		return errors.New("watch needs the address of a server; assay serve runs a reference")
	}
	if c.AllProducers && c.Protocol != "stomp" {
		return errors.New("--all-producers is for stomp: a watch of sse does not see what is published")
	}
	if c.Record != nil && (c.Protocol != "stomp" || *c.Record == "") {
		return errors.New("--record is for stomp, and takes a folder")
	}
	if c.Listen != "" {
		if _, _, err := net.SplitHostPort(c.Listen); err != nil {
			return fmt.Errorf("--listen takes HOST:PORT, as in 127.0.0.1:8001: %w", err)
		}
	}
	if c.Listen == cfg.Target.Address {
		return fmt.Errorf("--listen %s is the server's own address; choose another port, and point the clients at that", c.Listen)
	}
	if len(c.Command) > 0 {
		if _, err := exec.LookPath(c.Command[0]); err != nil {
			return fmt.Errorf("the command cannot be run: %w", err)
		}
	}
	return nil
}

// again is the command line that repeats the watch.
func (c *watchCommand) again() string {
	words := append([]string{"assay", "watch", c.Protocol, conformance.Quote(c.Target)}, flagset.Again(c)...)
	if len(c.Command) > 0 {
		words = append(words, "--")
	}
	for _, word := range c.Command {
		words = append(words, conformance.Quote(word))
	}
	return strings.Join(words, " ")
}

// commandGrace is how long an interrupted command may take to end.
const commandGrace = 5 * time.Second

// during runs the command, or waits for an interrupt. The command shares the terminal, so that its prompts and debuggers work.
func (c *watchCommand) during(ctx context.Context, s streams, cfg conformance.Config, address string) error {
	watching := fmt.Sprintf("assay: relaying %s to %s", address, report.Line(conformance.Redact(cfg.Target.Spec)))
	if len(c.Command) == 0 {
		fmt.Fprintln(s.err, watching+"; Ctrl-C ends the watch")
		<-ctx.Done()
		return nil
	}
	fmt.Fprintln(s.err, watching)
	command := exec.CommandContext(ctx, c.Command[0], c.Command[1:]...)
	command.Env = append(os.Environ(), "ASSAY_ADDRESS="+address)
	command.Stdin, command.Stdout, command.Stderr = s.in, c.commandOutput(s), s.rawErr
	command.Cancel = func() error { return command.Process.Signal(os.Interrupt) }
	command.WaitDelay = commandGrace
	if err := command.Run(); err != nil && !errors.Is(err, exec.ErrWaitDelay) {
		return fmt.Errorf("the command failed (%w)", err)
	}
	return nil
}

// commandOutput keeps the command's lines out of JSON that a program reads.
func (c *watchCommand) commandOutput(s streams) io.Writer {
	if slices.Contains(c.Format, "json") {
		return s.rawErr
	}
	return s.rawOut
}
