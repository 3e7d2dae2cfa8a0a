package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/cmd/assay/internal/profilegen"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/ssetest"
	"github.com/assay/assay/conformance/stomptest"
)

type initCommand struct {
	Protocol string `arg:"" enum:"stomp,sse-server" help:"stomp or sse-server."`
	Target   string `arg:"" help:"Address of the broker or the stream, as for assay test."`
	Out      string `short:"o" help:"File to create, or - for standard output." placeholder:"FILE" default:"assay-profile.yaml"`

	targetFlags
	Access access `embed:"" group:"Access"`
}

// Help is shown below the flags.
func (initCommand) Help() string {
	return "The settings of --profile and of the other flags are kept in the new profile."
}

// Run executes the command.
func (c *initCommand) Run(ctx context.Context, s streams) (err error) {
	suite, write := stomptest.Server(), profilegen.Text
	if c.Protocol == "sse-server" {
		suite, write = ssetest.Server(), profilegen.SSE
	}
	var cfg conformance.Config
	if cfg.Target, err = suite.ParseTarget(c.Target); err != nil || cfg.Target.Reference() {
		return exit.Usage(cmp.Or(err, errors.New("the reference needs no profile")))
	}
	if cfg.Profile, err = c.Access.profile(c.Profile, suite); err != nil {
		return exit.Usage(err)
	}
	if _, err := os.Lstat(c.Out); err == nil {
		return exit.Usage(fmt.Errorf("%s exists: name another file with --out", c.Out))
	}
	if err := validate(s, suite, cfg); err != nil {
		return err
	}
	launched, stop, err := c.Launch.launch(ctx, s, suite, &cfg)
	if err != nil {
		return err
	}
	defer stop()
	caps, err := conformance.Probe(ctx, suite, cfg)
	if err != nil {
		return err
	}
	text, variables := write(cfg.Profile, caps)
	if c.Out == "-" {
		_, err := io.WriteString(s.out, text)
		return err
	}
	if err := os.WriteFile(c.Out, []byte(text), 0o644); err != nil {
		return err
	}
	fmt.Fprintln(s.out, "written:", c.Out)
	if len(variables) > 0 {
		fmt.Fprintln(s.out, "It takes its secrets from the environment: set", strings.Join(variables, ", "))
	}
	next := []string{"next: assay test", suite.Name, conformance.Quote(c.Target), "--profile", conformance.Quote(c.Out)}
	if c.Access.Publish != "" {
		// Only as a command is every argument masked, such as the one in redis-cli -a WORD.
		masked := strings.TrimPrefix(conformance.Redact("exec:"+c.Access.Publish), "exec:")
		next = append(next, "--publish", conformance.Quote(masked))
	}
	if launched != nil {
		next = append(next, flagset.Words(startFlags{launched.String(), c.Launch.StartTimeout})...)
	}
	command, hidden := conformance.WithVariables(conformance.Redact(strings.Join(next, " ")))
	if hidden != nil {
		fmt.Fprintf(s.out, "The next command hides what may be a secret: set %s to what you have typed here\n", strings.Join(hidden, ", "))
	}
	fmt.Fprintln(s.out, command)
	return nil
}
