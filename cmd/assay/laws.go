package main

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/cmd/assay/internal/lawtable"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

type lawsCommand struct {
	What []string `arg:"" optional:"" help:"A protocol (stomp, eventbus, substrate, databus, delivery, parts), a suite (stomp-client, sse-client: the laws that its cases cite), a law id, or a glob over law ids."`

	Group     []string `help:"Only these groups, as in FRAME,ACK." placeholder:"G"`
	Level     []string `help:"Only these levels: MUST, SHOULD, MAY, REFERENCE." placeholder:"L"`
	Role      []string `help:"Only these roles, as in codec,server." placeholder:"R"`
	Version   []string `help:"Only laws that hold in one of these protocol versions." placeholder:"V"`
	Since     []string `help:"Only laws that came with one of these dialects, as in bounded." placeholder:"D"`
	Judged    bool     `help:"Select every protocol that has a suite."`
	Matrix    bool     `help:"Show what covers each law: case, machine, fuzz, mutant, monitor."`
	Monitored bool     `help:"Only laws that a monitor checks in every case and in assay watch."`
	Undecided bool     `help:"List MUST and REFERENCE laws that nothing checks; exit 1 if there are any." xor:"open"`
	Unproven  bool     `help:"List MUST and REFERENCE laws without a caught mutant; exit 1 if there are any." xor:"open"`
	Format    string   `help:"terminal, json or md." enum:"terminal,json,md" default:"terminal" placeholder:"F"`
}

// Help is shown below the flags.
func (lawsCommand) Help() string {
	return `Examples:
  assay laws stomp --group ACK
  assay laws STOMP-ESC-003
  assay laws stomp --matrix --format md
  assay laws stomp --undecided --role codec,server
  assay laws sse-client                                the laws that this suite's cases cite

A basis is stated (the source says so), derived (it follows from the source) or assay (Assay's own requirement).

Exit status: 0; 1 --undecided or --unproven lists something; 64 usage.`
}

// Run executes the command.
func (c *lawsCommand) Run(s streams) error {
	catalogue, err := suites.Laws()
	if err != nil {
		return err
	}
	filter, err := c.filter(catalogue)
	if err != nil {
		return exit.Usage(err)
	}
	laws, err := catalogue.Select(filter)
	if err != nil {
		return exit.Usage(err)
	}
	coverage, err := lawtable.Coverage()
	if err != nil {
		return err
	}
	if c.Monitored {
		laws = slices.DeleteFunc(laws, func(l spec.Law) bool { return !lawtable.Monitored(l, coverage) })
	}
	switch {
	case len(laws) == 0:
		return exit.Usage(fmt.Errorf("no law matches"))
	case c.Undecided:
		return c.unmet(s, coverage.Undecided(laws), len(laws), "without a check", coverage)
	case c.Unproven:
		return c.unmet(s, coverage.Unproven(laws), len(laws), "without a caught mutant", coverage)
	case len(laws) == 1 && len(c.What) == 1 && c.Format == "terminal":
		lawtable.PrintLaw(s.out, laws[0], coverage)
		return nil
	default:
		return lawtable.Print(s.out, c.Format, c.Matrix, laws, coverage)
	}
}

func (c *lawsCommand) filter(catalogue *spec.Catalogue) (spec.Filter, error) {
	f := spec.Filter{Groups: c.Group, Roles: c.Role, Versions: c.Version, Sinces: c.Since}
	for _, l := range c.Level {
		f.Levels = append(f.Levels, spec.Level(strings.ToUpper(l)))
	}
	if c.Judged {
		for _, s := range suites.All() {
			f.Protocols = append(f.Protocols, s.Protocol)
		}
	}
	for _, what := range c.What {
		suite, isSuite := suites.Named(what)
		switch {
		case slices.Contains(catalogue.Protocols(), strings.ToLower(what)):
			f.Protocols = append(f.Protocols, strings.ToLower(what))
		case isSuite:
			f.Globs = append(f.Globs, cited(suite)...)
		case strings.Contains(what, "*") || strings.Contains(what, "-"):
			f.Globs = append(f.Globs, what)
		default:
			return f, fmt.Errorf("%q is neither a protocol (%s), nor a suite (%s), nor a law id", what,
				strings.Join(catalogue.Protocols(), ", "), strings.Join(suites.Names(), ", "))
		}
	}
	return f, nil
}

// cited returns the laws that the cases of a suite decide.
func cited(suite *conformance.Suite) []string {
	var out []string
	for _, c := range suite.Cases {
		out = append(out, c.Laws...)
	}
	slices.Sort(out)
	return slices.Compact(out)
}

func (c *lawsCommand) unmet(s streams, open []spec.Law, total int, lack string, coverage *conformance.Coverage) error {
	if c.Format != "terminal" {
		if err := lawtable.Print(s.out, c.Format, c.Matrix, open, coverage); err != nil {
			return err
		}
	} else {
		for _, l := range open {
			fmt.Fprintf(s.out, "%s  %s  %s  %s  %s\n", l.ID, l.Role, l.Level, l.Basis, l.Title)
		}
	}
	fmt.Fprintf(s.err, "%d of %d laws are MUST or REFERENCE and %s\n", len(open), total, lack)
	if len(open) > 0 {
		return exit.Status(conformance.ExitBroken)
	}
	return nil
}
