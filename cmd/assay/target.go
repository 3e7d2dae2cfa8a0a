package main

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/assay/assay/cmd/assay/internal/flagset"
	"github.com/assay/assay/conformance"
)

// Without a target Assay tests its own reference, which passes. A variable that is not set must not lead there.

// refuseEmptyArguments catches a quoted variable that is not set. The words of a command may be empty.
func refuseEmptyArguments(kctx *kong.Context) error {
	for _, at := range kctx.Path {
		if arg := at.Positional; arg != nil && arg.Target.Kind() == reflect.String && strings.TrimSpace(arg.Target.String()) == "" {
			return fmt.Errorf("the argument <%s> is empty; is a variable not set?", arg.Name)
		}
	}
	return nil
}

// refuseEmptyCommand reads the raw arguments, since the parser drops the "--".
func refuseEmptyCommand(args []string) error {
	at := slices.Index(args, "--")
	if at >= 0 && (at == len(args)-1 || strings.TrimSpace(args[at+1]) == "") {
		return errors.New("no command follows --; is a variable not set?")
	}
	return nil
}

// refuseMaskedTarget catches a target or a command that was copied from a report as it is.
func refuseMaskedTarget(args []string) error {
	for i, arg := range args {
		isTarget := strings.Contains(arg, "://") || strings.HasPrefix(arg, "exec:") || slices.Contains(args[:i], "--")
		if isTarget && strings.Contains(arg, "***") {
			return errors.New("asterisks in an address or a command stand for what reports leave out; type the value in their place")
		}
	}
	return nil
}

// refuseMissingTarget catches an unquoted variable, by the settings that the reference has no use for.
func (c *runFlags) refuseMissingTarget(suite *conformance.Suite, cfg conformance.Config) error {
	if c.Target != "" {
		return nil
	}
	setting := c.Access.serverFlag()
	switch {
	case setting != "":
	case c.Launch.Start != "":
		setting = "--start"
	case describesServer(cfg.Profile, suite):
		setting = "the profile " + c.Profile
	case cfg.Baseline != nil && cmp.Or(cfg.Baseline.Target, "ref") != "ref" && (len(cfg.Baseline.Entries) == 0 || c.WriteBaseline):
		// The entries of any other are stale on the reference, which is red.
		setting = "the baseline " + c.Baseline
	default:
		return nil
	}
	return fmt.Errorf("%s is for a target of your own, and none is given; is a variable not set? To test Assay's reference, type ref as the target", setting)
}

// serverFlag returns the first flag that says how to get into a server; empty if there is none.
func (a access) serverFlag() string {
	a.Delivery, a.Leak.Gauge, a.Leak.Release = deliveryFlags{}, nil, 0
	if words := flagset.Words(a); words != nil {
		return words[0]
	}
	return ""
}

// describesServer reports whether a profile has a login, a path or the like, of a suite that connects to its target.
func describesServer(p conformance.Profile, suite *conformance.Suite) bool {
	if suite.Clients || slices.Equal(suite.Schemes, []string{"exec"}) {
		return false
	}
	given := func(v any) bool { return !reflect.ValueOf(v).IsZero() }
	return given(p.TLS) || given(p.WebSocket) || slices.ContainsFunc(p.Sections, func(s conformance.Section) bool { return given(s) })
}
