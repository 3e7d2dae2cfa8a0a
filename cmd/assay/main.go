// Command assay judges messaging software: it runs numbered, sourced laws against a target and says,
// with evidence, where the target keeps its protocol and where it does not.
package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/signal"
	"runtime/debug"
	"strings"
	"syscall"

	"github.com/alecthomas/kong"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
)

// cli is the command line.
type cli struct {
	Test     testCommand     `cmd:"" help:"Run a conformance suite on a target."`
	Features featuresCommand `cmd:"" set:"out=assay-report/features" help:"Show what brokers support and what would break your application, and the limits of brokers and clients."`
	Fuzz     fuzzCommand     `cmd:"" help:"Run generated sessions on a target and check them against the model."`
	Stress   stressCommand   `cmd:"" help:"Load a broker and account for every message."`
	Watch    watchCommand    `cmd:"" help:"Relay the traffic of your own clients, and judge both sides."`
	Diff     diffCommand     `cmd:"" help:"Show where two brokers or two client libraries behave differently."`
	Replay   replayCommand   `cmd:"" set:"out=" help:"Repeat a finding from its replay file."`
	Laws     lawsCommand     `cmd:"" help:"List laws, show one in full, or show what covers them."`
	Report   reportCommand   `cmd:"" help:"Make reports from result files; several make a matrix."`
	Explore  exploreCommand  `cmd:"" help:"Explore a model exhaustively and check its invariants."`
	Serve    serveCommand    `cmd:"" help:"Run a reference as a server."`
	Init     initCommand     `cmd:"" help:"Probe a broker or an SSE server and write a commented profile for it."`
	Extract  extractCommand  `cmd:"" help:"Write the built-in testees, adapters and drivers into a folder."`
	Lab      labCommand      `cmd:"" help:"Third-party software on loopback."`

	Help       helpCommand       `cmd:"" help:"Show the help of a command or a suite."`
	Version    versionCommand    `cmd:"" help:"Print the version."`
	Completion completionCommand `cmd:"" help:"Print the completion script for a shell."`
}

// streams are where a command prints: results for programs and people on out, progress and
// complaints on err.
type streams struct {
	in       io.Reader // commands; nil: there are none
	out, err io.Writer
	// rawOut and rawErr are not masked. They are for a watched command and for a node, which need the terminal itself.
	rawOut, rawErr io.Writer
	terminal       bool // err is a terminal
	onScreen       bool // out is one
	color          bool
}

func main() {
	signals := []os.Signal{os.Interrupt, syscall.SIGTERM}
	if !signal.Ignored(syscall.SIGHUP) { // as under nohup
		signals = append(signals, syscall.SIGHUP)
	}
	ctx, stop := signal.NotifyContext(context.Background(), signals...)
	defer stop()
	// The first signal asks for an orderly end. The second ends the process, whatever it is busy with.
	context.AfterFunc(ctx, stop)
	os.Exit(execute(ctx, os.Args[1:], terminalStreams(os.Stdout, os.Stderr)))
}

// execute runs one command line and returns its exit status.
func execute(ctx context.Context, args []string, s streams) (status int) {
	// As a flag of every command it would hide the --version of those that mean a protocol's.
	if len(args) == 1 && args[0] == "--version" {
		args = []string{"version"}
	}
	s.rawOut, s.rawErr, s.out, s.err = s.out, s.err, conformance.Redacting(s.out), conformance.Redacting(s.err)
	var c cli
	exited := -1
	parser, err := newParser(&c, s, func(code int) { exited = code; panic(exitPanic{}) })
	if err != nil {
		s.complain(err)
		return conformance.ExitUsage
	}
	if len(args) > 0 && args[0] == completeWord {
		complete(s.out, parser, args[1:])
		return conformance.ExitHeld
	}
	defer func() {
		if v := recover(); v != nil {
			if _, ok := v.(exitPanic); !ok {
				panic(v)
			}
			status = exited
			if exited != 0 {
				status = conformance.ExitUsage
			}
		}
	}()
	kctx, err := parser.Parse(args)
	if err != nil {
		return usage(s, err, "assay --help\" or \"assay COMMAND --help")
	}
	if err := cmp.Or(refuseEmptyCommand(args), refuseMaskedTarget(args), refuseEmptyArguments(kctx)); err != nil {
		return usage(s, err, "assay "+commandName(kctx)+" --help")
	}
	if suite := chosenSuite(kctx); suite != nil {
		if err := checkFlags(s, kctx, suite); err != nil {
			return usage(s, err, "assay "+commandName(kctx)+" "+suite.Name+" --help")
		}
	}
	kctx.BindTo(ctx, (*context.Context)(nil))
	err = kctx.Run(s)
	var code exit.Status
	var misused exit.UsageError
	var fault *conformance.FaultError
	switch {
	case err == nil:
		return conformance.ExitHeld
	case errors.As(err, &code):
		return int(code)
	case errors.As(err, &fault):
		s.complain(err)
		return conformance.ExitInconclusive
	case errors.As(err, &misused):
		return usage(s, err, "assay "+commandName(kctx)+" --help")
	default:
		s.complain(err)
		return conformance.ExitInconclusive
	}
}

type exitPanic struct{}

// newParser returns the parser of a command line into c. It calls quit after it has printed help.
func newParser(c *cli, s streams, quit func(code int)) (*kong.Kong, error) {
	return kong.New(
		c,
		kong.Name("assay"),
		kong.Description("Test messaging software for protocol conformance."),
		kong.PostBuild(setExploreVars),
		kong.PostBuild(pruneFlags),
		kong.Vars{"suites": strings.Join(suites.Names(), ", ")},
		kong.Writers(s.out, s.err),
		kong.Exit(quit),
		kong.UsageOnError(),
		kong.ConfigureHelp(kong.HelpOptions{Compact: true}),
		kong.Help(printHelp),
		kong.ValueFormatter(withDefault),
	)
}

// withDefault is the help of a flag with its key of the profile, and with the value that it has when it is left out: a placeholder hides that.
func withDefault(v *kong.Value) string {
	text := kong.DefaultHelpValueFormatter(v)
	if key := v.Tag.Get("key"); key != "" {
		text += " In a profile: " + key + "."
	}
	if v.Flag == nil || v.Default == "" || v.IsBool() {
		return text
	}
	return strings.TrimSuffix(text, ".") + " (default " + v.Default + ")."
}

// commandName returns the words of the command that was given, without its arguments.
func commandName(kctx *kong.Context) string {
	var words []string
	for _, at := range kctx.Path {
		if at.Command != nil {
			words = append(words, at.Command.Name)
		}
	}
	return strings.Join(words, " ")
}

// usage says what is wrong with a command line and where its help is.
func usage(s streams, err error, help string) int {
	s.complain(err)
	fmt.Fprintf(s.err, "Run \"%s\".\n", help)
	return conformance.ExitUsage
}

// version is set by the linker in make dist.
var version string

// program returns the version of this program as the build recorded it.
func program() string {
	if version != "" {
		return version
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return info.Main.Version
	}
	return "devel"
}
