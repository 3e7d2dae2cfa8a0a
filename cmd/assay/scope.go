package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/alecthomas/kong"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/deliverytest"
	"github.com/assay/assay/conformance/stomptest"
	"github.com/assay/assay/conformance/suites"
)

func dials(s *conformance.Suite) bool {
	return slices.ContainsFunc(s.Schemes, func(scheme string) bool { return scheme != "exec" })
}

func speaksHTTP(s *conformance.Suite) bool { return slices.Contains(s.Schemes, "http") }

func speaksWebSocket(s *conformance.Suite) bool {
	return slices.Contains(s.Schemes, "ws") && !s.OwnWebSocket
}

func hasSection[S conformance.Section](s *conformance.Suite) bool {
	_, has := s.Section.(S)
	return has
}

// scopes are the values of the tag suites.
var scopes = map[string]func(*conformance.Suite) bool{
	"":          func(*conformance.Suite) bool { return true },
	"brokers":   func(s *conformance.Suite) bool { return hasSection[stomptest.Section](s) && dials(s) },
	"feeds":     func(s *conformance.Suite) bool { return s.Name == "sse-server" },
	"delivery":  hasSection[deliverytest.Section],
	"dialled":   dials,
	"servers":   func(s *conformance.Suite) bool { return dials(s) || hasSection[deliverytest.Section](s) },
	"served":    func(s *conformance.Suite) bool { return s.Clients || s.Proxies },
	"http":      speaksHTTP,
	"websocket": speaksWebSocket,
	"requests":  func(s *conformance.Suite) bool { return speaksHTTP(s) || speaksWebSocket(s) },
	"gauges":    (*conformance.Suite).ReadsGauges,
	"words":     func(s *conformance.Suite) bool { return s.Protocol == "stomp" || strings.HasPrefix(s.Name, "sse-") },
	"versions": func(s *conformance.Suite) bool {
		return slices.ContainsFunc(s.Cases, func(c conformance.Case) bool { return c.Versions != nil })
	},
}

// takes reports whether a flag has an effect on a suite.
func takes(suite *conformance.Suite, flag *kong.Flag) bool {
	return scopes[flag.Tag.Get("suites")](suite)
}

// pruneFlags takes from each command the flags that its embedded structs have for other commands. It is an option for [kong.PostBuild].
func pruneFlags(k *kong.Kong) error {
	for _, command := range k.Model.Leaves(false) {
		top := command
		for top.Depth() > 0 {
			top = top.Parent
		}
		command.Flags = slices.DeleteFunc(command.Flags, func(f *kong.Flag) bool {
			return f.Tag.Has("in") && !slices.Contains(strings.Fields(f.Tag.Get("in")), top.Name)
		})
		for _, f := range command.Flags {
			if scopes[f.Tag.Get("suites")] == nil {
				return fmt.Errorf("--%s is for the unknown suites %q", f.Name, f.Tag.Get("suites"))
			}
		}
	}
	return nil
}

// misplacedFlags returns an error for the first strict flag of a command line that a suite does not take, and a warning for each other one.
func misplacedFlags(kctx *kong.Context, suite *conformance.Suite) (warnings []error, err error) {
	for _, at := range kctx.Path {
		if at.Flag == nil || takes(suite, at.Flag) {
			continue
		}
		var takers []string
		for _, other := range suites.All() {
			if takes(other, at.Flag) {
				takers = append(takers, other.Name)
			}
		}
		misplaced := fmt.Sprintf("--%s is for %s, and not for %s", at.Flag.Name, inProse(takers), suite.Name)
		for _, other := range kctx.Flags() {
			if other.Name == at.Flag.Name+"s" && takes(suite, other) {
				misplaced += "; did you mean --" + other.Name + "?"
			}
		}
		if at.Flag.Tag.Has("strict") {
			return nil, errors.New(misplaced)
		}
		warnings = append(warnings, fmt.Errorf("warning: %s", misplaced))
	}
	return warnings, nil
}

func inProse(names []string) string {
	if last := len(names) - 1; last > 0 {
		return strings.Join(names[:last], ", ") + " and " + names[last]
	}
	return names[0]
}
