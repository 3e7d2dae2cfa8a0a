package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

type initCommand struct {
	Protocol string `arg:"" enum:"stomp" help:"stomp."`
	Target   string `arg:"" help:"Address of the broker, as for assay test."`
	Out      string `short:"o" help:"File to create, or - for standard output." placeholder:"FILE" default:"assay-profile.yaml"`

	Access access `embed:"" group:"Access"`
}

// Run executes the command.
func (c *initCommand) Run(ctx context.Context, s streams) (err error) {
	suite := stomptest.Server()
	var cfg conformance.Config
	if cfg.Target, err = suite.ParseTarget(c.Target); err != nil || cfg.Target.Reference() {
		return usageError{cmp.Or(err, errors.New("the reference needs no profile"))}
	}
	if cfg.Profile, err = c.Access.profile("", suite); err != nil {
		return usageError{err}
	}
	if _, err := os.Lstat(c.Out); err == nil {
		return usageError{fmt.Errorf("%s exists: name another file with --out", c.Out)}
	}
	if err := validate(s, suite, cfg); err != nil {
		return err
	}
	caps, err := conformance.Probe(ctx, suite, cfg)
	if err != nil {
		return err
	}
	text, variables := profileText(cfg.Profile, caps)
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
	fmt.Fprintln(s.out, "next: assay test stomp", conformance.Quote(conformance.Redact(c.Target)), "--profile", conformance.Quote(c.Out))
	return nil
}

// profileText writes a profile that can be committed: in place of each secret it names an environment variable.
func profileText(p conformance.Profile, caps conformance.Capabilities) (text string, variables []string) {
	var b strings.Builder
	line := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	secret := func(name string) string {
		name = "ASSAY_" + regexp.MustCompile(`\W`).ReplaceAllString(strings.ToUpper(name), "_")
		variables = append(variables, name)
		return "{env: " + name + "}"
	}
	headers := func(key string, of map[string]string) {
		line("  %s:", key)
		for _, name := range slices.Sorted(maps.Keys(of)) {
			line("    %q: %s", name, secret(key+"_"+name))
		}
	}
	line("# What the probe saw. Every run probes again, so none of this needs to be declared.")
	for _, n := range caps.Behaviour {
		line("#   %s: %s", n.Key, report.Line(n.Value))
	}
	product, _, _ := strings.Cut(report.Line(caps.Software), "/")
	line("name: %q", strings.ToLower(cmp.Or(product, "my-broker")))
	line("# A run exits 2 if the broker stops speaking one of these.\nversions: [%s]", strings.Join(caps.Versions, ", "))
	line("# The virtual host of CONNECT.\nhost: %q", caps.Settings["host"])
	stomp := conformance.SectionOf[stomptest.Section](p)
	if stomp.Login != "" {
		line("login: %q", stomp.Login)
	}
	if stomp.Passcode != "" {
		line("passcode: %s", secret("passcode"))
	}
	line("# How destinations are spelled.\nqueue: %s\ntopic: %s", stomp.QueueName("{name}"), stomp.TopicName("{name}"))
	line("# Headers for every frame of a command. On RabbitMQ these two make Assay's queues expire.\nheaders:")
	line("  # send: {x-expires: 60000}\n  # subscribe: {x-expires: 60000}")
	if stomp.Headers != nil {
		headers("connect", stomp.Headers.Connect)
	}
	if w := p.WebSocket; w.Header != nil || w.Origin != "" || w.Subprotocols != nil {
		line("websocket:\n  origin: %q", w.Origin)
		if w.Subprotocols != nil {
			line("  subprotocols: [%s]", strings.Join(w.Subprotocols, ", "))
		}
		headers("header", w.Header)
	}
	if p.TLS != (conformance.ProfileTLS{}) {
		line("tls: {ca: %q, cert: %q, key: %q}", p.TLS.CA, p.TLS.Cert, p.TLS.Key)
	}
	line("# Features that the broker lacks on purpose. Their cases are skipped instead of failed.\nunsupported:")
	for _, option := range []string{stomptest.Receipts, stomptest.Transactions, stomptest.Acks, stomptest.Nack} {
		line("  # %s: say why", option)
	}
	return b.String(), variables
}
