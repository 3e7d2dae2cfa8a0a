package main

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"github.com/agnivade/levenshtein"
	"github.com/alecthomas/kong"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
)

type helpCommand struct {
	Command []string `arg:"" optional:"" help:"A command, and for test and fuzz a suite."`
}

// Run executes the command.
func (c *helpCommand) Run(ctx context.Context, s streams) error {
	words := c.Command
	if len(words) == 1 && slices.Contains(suites.Names(), words[0]) {
		words = []string{"test", words[0]}
	}
	return exit.Code(execute(ctx, append(words, "--help"), s))
}

type versionCommand struct{}

// Run executes the command.
func (versionCommand) Run(s streams) error {
	_, err := fmt.Fprintln(s.out, "assay", program())
	return err
}

// suiteUsage has, by suite, what its target is and the arguments of one example.
var suiteUsage = map[string]struct{ target, example string }{
	"stomp":        {"The broker: HOST:PORT, tcp://…, tls://…, ws://… or wss://…", "tcp://127.0.0.1:61613 --start './broker --port 61613'"},
	"stomp-client": {"A testee around the library (spec/testee.md): -- COMMAND…", "-- python3 testee.py"},
	"sse-server":   {"The stream: http://… or https://…", "http://127.0.0.1:8000/events --start 'node server.mjs'"},
	"sse-proxy":    {"A stream through the proxy: http://… or https://…", "http://127.0.0.1:8080/events --listen 127.0.0.1:9000"},
	"sse-client":   {"An adapter around the library (spec/adapter-sse-client.md): -- COMMAND…", "-- node adapter.mjs"},
	"eventbus":     {"A daemon at http://… or https://…, or an adapter: -- COMMAND…", "http://127.0.0.1:4170 --profile daemon.yaml"},
	"substrate":    {"A peer at ws://… or wss://…, or an adapter: -- COMMAND…", "ws://127.0.0.1:7801/ --profile peer.yaml"},
	"databus":      {"An adapter around the bus (spec/adapter-databus.md): -- COMMAND…", "-- node adapter.mjs"},
	"parts":        {"An adapter around a replay buffer, subscriber queues, a sequencer or a dedupe table (docs/parts.md): -- COMMAND…", "-- python3 adapter.py"},
	"delivery": {
		"The broker, if there is one, and a driver around the library (docs/delivery.md): [tcp://HOST:PORT] -- COMMAND…",
		"tcp://127.0.0.1:1883 --expect at-least-once -- python3 driver.py",
	},
}

// suiteCommands are those whose first argument is a suite.
var suiteCommands = []string{"test", "fuzz", "stress", "diff", "features", "init"}

func namesSuite(command *kong.Node) bool {
	return command != nil && command.Depth() == 0 && slices.Contains(suiteCommands, command.Name)
}

// chosenSuite returns the suite that a command line names so far; nil if there is none.
func chosenSuite(kctx *kong.Context) *conformance.Suite {
	for _, at := range kctx.Path {
		if at.Positional != nil && at.Positional.Position == 0 && namesSuite(at.Parent) {
			suite, _ := suites.Named(kctx.Value(at).String())
			return suite
		}
	}
	return nil
}

// offeredFlags returns those of a command line's command that have an effect on its suite, or on any suite that it could name.
func offeredFlags(kctx *kong.Context) []*kong.Flag {
	command := cmp.Or(kctx.Selected(), kctx.Model.Node)
	var possible []*conformance.Suite
	if suite := chosenSuite(kctx); suite != nil {
		possible = append(possible, suite)
	} else if namesSuite(command) && command.Positional[0].Enum != "" {
		for _, name := range command.Positional[0].EnumSlice() {
			suite, _ := suites.Named(name)
			possible = append(possible, suite)
		}
	}
	return slices.DeleteFunc(slices.Concat(command.AllFlags(true)...), func(flag *kong.Flag) bool {
		return possible != nil && !slices.ContainsFunc(possible, func(suite *conformance.Suite) bool { return takes(suite, flag) })
	})
}

// checkFlags refuses the flags that are not for a suite, or warns of them.
func checkFlags(s streams, kctx *kong.Context, suite *conformance.Suite) error {
	warnings, err := misplacedFlags(kctx, suite)
	for _, warning := range warnings {
		s.complain(warning)
	}
	return err
}

// printHelp prints the help of a command. If the command line names a suite, it has only what concerns that one.
func printHelp(options kong.HelpOptions, kctx *kong.Context) error {
	command, suite := kctx.Selected(), chosenSuite(kctx)
	if !namesSuite(command) {
		return kong.DefaultHelpPrinter(options, kctx)
	}
	offered := offeredFlags(kctx)
	for _, flag := range command.Flags {
		flag.Hidden = !slices.Contains(offered, flag)
	}
	if suite != nil && (command.Name == "test" || command.Name == "fuzz") {
		usage := suiteUsage[suite.Name]
		_, statuses, _ := strings.Cut(command.Detail, "\n\n")
		command.Detail = fmt.Sprintf("Example:\n  assay %s %s %s\n\n%s", command.Name, suite.Name, usage.example, statuses)
		command.Name += " " + suite.Name
		command.Positional = command.Positional[1:]
		command.Positional[0].Help = usage.target + "; or lab:NAME; default: the embedded reference."
		if !suite.TakesCommands() {
			command.Positional = command.Positional[:1]
		}
	}
	return kong.DefaultHelpPrinter(options, kctx)
}

// deliveryProtocols have no suite of their own, and are what people try first.
var deliveryProtocols = []string{
	"mqtt", "amqp", "kafka", "nats", "jetstream", "redis", "pulsar", "nsq", "zeromq", "socketio", "socket.io", "signalr", "websocket", "grpc",
}

// findSuite returns the suite of that name, or an error that says which one may have been meant.
func findSuite(command, name string) (*conformance.Suite, error) {
	if suite, ok := suites.Named(name); ok {
		return suite, nil
	}
	word, _, isAddress := strings.Cut(strings.ToLower(name), "://")
	var hint string
	nearest := slices.MinFunc(suites.Names(), func(a, b string) int {
		return cmp.Compare(levenshtein.ComputeDistance(word, a), levenshtein.ComputeDistance(word, b))
	})
	switch {
	case slices.ContainsFunc(deliveryProtocols, func(p string) bool { return strings.HasPrefix(word, p) }):
		hint = fmt.Sprintf(". The suite delivery tests a client library of any such protocol while its connections break:\n  assay %s delivery %s", command, suiteUsage["delivery"].example)
	case isAddress:
		hint = ". Name the suite before the address"
	case word == "sse":
		hint = "; did you mean sse-server, sse-proxy or sse-client?"
	case levenshtein.ComputeDistance(word, nearest) <= 2:
		hint = "; did you mean " + nearest + "?"
	}
	return nil, exit.Usage(fmt.Errorf("protocol %q is none of %s%s", name, strings.Join(suites.Names(), ", "), hint))
}
