package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"
)

// The package flagset explains the tags that are not kong's.

// commonFlags mean the same in every command that has them.
type commonFlags struct {
	Version   string   `in:"test fuzz stress diff features" suites:"versions" help:"Only this protocol version; of the event bus: seed, later or bounded; of the data bus: v010 or fenced." placeholder:"V"`
	Only      []string `in:"test fuzz diff features lab" help:"Only the cases, or in fuzz the generators, that match a glob over their ids (** crosses slashes) or over law ids; may be repeated. Two or more words of a headline select the cases of that defect." placeholder:"GLOB|LAW" sep:"none"`
	Skip      []string `in:"test fuzz diff features lab" help:"Leave out those that match, as for --only." placeholder:"GLOB|LAW" sep:"none"`
	List      bool     `in:"test fuzz features" help:"List what is selected, and exit."`
	Scenarios *string  `in:"test diff replay" suites:"brokers" strict:"" again:"" file:"" help:"Play your own *.stomp files: a folder, or one file (docs/scenarios.md). Assay's own cases then run only if --only selects them." placeholder:"DIR"`
	Features  *string  `in:"test fuzz features replay" suites:"brokers" strict:"" again:"" file:"" help:"Further features, and the settings of their neutral lines: the *.stomp files of a folder, or one file (docs/scenarios-reference.md)." placeholder:"DIR"`
	Parallel  *int     `in:"test fuzz lab" help:"Cases or generators at a time, 1 to 64 (default 8; of STOMP brokers and clients 32; of SSE clients up to 24; of delivery 32, with four schedules each)." placeholder:"N"`
	Seed      uint64   `in:"test fuzz stress diff lab" help:"Seed of generated sessions (default 1)." placeholder:"N"`
	Shard     string   `in:"test fuzz" help:"Run the I-th of N parts." placeholder:"I/N"`

	Baseline      string `in:"test fuzz features watch" help:"File of known defects, and of what has held. What differs from it is red (docs/ci.md)." placeholder:"FILE"`
	WriteBaseline bool   `in:"test fuzz features watch lab" help:"Write what this run finds into the baseline, and exit 0; a run that ended early, or saw no message or event, is refused with 2."`
	AllowRemote   bool   `in:"test fuzz stress diff features replay" suites:"servers" again:"" help:"Also do to a server on another machine what can bring it down."`

	Out     string   `short:"o" file:"" help:"Folder for result.jsonl, reports and replays; those of an earlier run there are replaced." placeholder:"DIR" default:"${out=assay-report}"`
	Format  []string `in:"test fuzz stress diff features watch" help:"Formats to write into --out: terminal (result.txt), md (result.md), html (result.html), json (summary.json, and on standard output); except in features also junit (junit.xml), sarif (result.sarif), badge (badge.json, badges/) and comment (comment.md, for a pull request); may be repeated or joined by commas (default terminal,md,html)." placeholder:"F"`
	Verbose bool     `in:"test fuzz stress diff features watch" help:"Show every finding and its exchange, and not only the defects."`
}

// targetFlags describe the one target of a command.
type targetFlags struct {
	Profile string     `again:"" help:"Profile of the target: credentials, destination names, options, deadlines (spec/profile.md). Or the name of a built-in one, such as rabbitmq, or moonstomp for the limits of a client." placeholder:"FILE"`
	Title   string     `in:"test fuzz stress watch" help:"Name of the target in reports (default: the profile's title, or else the name that the target gives itself)." placeholder:"TEXT"`
	Launch  startFlags `embed:"" again:""`
}

// listenFlag is for the suites that play a server.
type listenFlag struct {
	Listen string `suites:"served" strict:"" again:"" help:"For clients: where to play the server (default 127.0.0.1:0, free ports). For sse-proxy: where to play the upstream." placeholder:"ADDR"`
}

// targetsFlags are targetFlags for a command that may have several targets.
type targetsFlags struct {
	Profile      []string      `help:"As in assay test; with several targets, once for each." placeholder:"FILE" sep:"none"`
	Title        []string      `in:"features diff" help:"Name of a target in reports; once for each." placeholder:"TEXT" sep:"none"`
	Start        []string      `suites:"servers" strict:"" help:"As in assay test; once for each target that has an address, with '' for one that runs already." placeholder:"'COMMAND'" sep:"none"`
	StartTimeout time.Duration `suites:"servers" help:"As in assay test." placeholder:"D"`
}

func hasAddress(target string) bool { return target != "ref" && !strings.HasPrefix(target, "lab:") }

// each returns the flags of each target. One profile is for all.
func (f targetsFlags) each(targets []string) (all []targetFlags, err error) {
	addressed := len(slices.DeleteFunc(slices.Clone(targets), func(target string) bool { return !hasAddress(target) }))
	switch n := len(targets); {
	case len(f.Profile) > 1 && len(f.Profile) != n:
		return nil, fmt.Errorf("--profile is given %d times for %d brokers; give it once, or once for each, with '' for none", len(f.Profile), n)
	case len(f.Title) > 0 && len(f.Title) != n:
		return nil, fmt.Errorf("--title is given %d times for %d brokers; give it once for each", len(f.Title), n)
	case len(f.Start) > 0 && len(f.Start) != addressed:
		return nil, fmt.Errorf("--start is given %d times for %d brokers with an address; give it once for each, with '' for one that runs", len(f.Start), addressed)
	case len(f.Start) == 0 && f.StartTimeout != 0:
		return nil, errors.New("--start-timeout needs --start")
	}
	starts := f.Start
	for i, target := range targets {
		var one targetFlags
		if len(f.Profile) > 0 {
			one.Profile = f.Profile[i%len(f.Profile)]
		}
		if len(f.Title) > 0 {
			one.Title = f.Title[i]
		}
		if len(starts) > 0 && hasAddress(target) {
			if one.Launch.Start, starts = starts[0], starts[1:]; one.Launch.Start != "" {
				one.Launch.StartTimeout = f.StartTimeout
			}
		}
		all = append(all, one)
	}
	return all, nil
}
