// Package caseglob matches the patterns of --only and --skip against case ids and law ids.
package caseglob

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/bmatcuk/doublestar/v4"
)

// A Case is what a pattern can match.
type Case struct {
	ID, Versioned string // without and with its protocol version
	Laws          []string
}

// Select reports for each case whether a pattern of only matches it, or there is none, and no pattern of skip does. A pattern that is
// malformed or matches nothing is an error.
func Select(cases []Case, only, skip []string) ([]bool, error) {
	out := make([]bool, len(cases))
	if len(only) == 0 {
		for i := range out {
			out[i] = true
		}
	}
	for n, pattern := range slices.Concat(only, skip) {
		flag := "--only"
		if n >= len(only) {
			flag = "--skip"
		}
		match, err := matcher(pattern)
		if err != nil {
			return nil, err
		}
		if !slices.ContainsFunc(cases, match) && pattern != "" {
			// The prefix that all ids share may be left out, as the manual does.
			match, _ = matcher(commonPrefix(cases) + pattern)
		}
		if !slices.ContainsFunc(cases, match) && strings.Contains(pattern, "*") {
			match = acrossSlashes(pattern)
		}
		hit := false
		for i, c := range cases {
			if match(c) {
				hit, out[i] = true, flag == "--only"
			}
		}
		if !hit {
			return nil, fmt.Errorf("%s %q matches no case: ids begin with %s, and --list shows them all", flag, pattern, commonPrefix(cases))
		}
	}
	return out, nil
}

// commonPrefix returns the segments with which the ids of all cases begin.
func commonPrefix(cases []Case) string {
	var common []string
	for i, c := range cases {
		segments := strings.SplitAfter(c.ID, "/")
		segments = segments[:len(segments)-1]
		if i == 0 {
			common = segments
			continue
		}
		n := 0
		for n < min(len(common), len(segments)) && common[n] == segments[n] {
			n++
		}
		common = common[:n]
	}
	return strings.Join(common, "")
}

// matcher turns one pattern into a test of cases. A pattern without a slash is about laws, one
// with a slash about case ids, with or without their version.
func matcher(pattern string) (func(Case) bool, error) {
	if !doublestar.ValidatePattern(pattern) {
		return nil, fmt.Errorf("pattern %q is malformed", pattern)
	}
	if strings.Contains(pattern, "/") {
		return func(c Case) bool {
			return Match(pattern, c.Versioned) || Match(pattern, c.ID)
		}, nil
	}
	upper := strings.ToUpper(pattern)
	return func(c Case) bool {
		return slices.ContainsFunc(c.Laws, func(law string) bool {
			return Match(upper, law)
		})
	}, nil
}

// acrossSlashes is the last reading of a pattern: its ** also stands for a part of a segment, and so does * if it has no slash.
func acrossSlashes(pattern string) func(Case) bool {
	one := "[^/]*"
	if !strings.Contains(pattern, "/") {
		one = ".*"
	}
	ids := regexp.MustCompile("^" + strings.NewReplacer(`\*\*`, ".*", `\*`, one).Replace(regexp.QuoteMeta(strings.ToValidUTF8(pattern, ""))) + "$")
	return func(c Case) bool { return ids.MatchString(c.ID) || ids.MatchString(c.Versioned) }
}

// Match reports whether a valid pattern matches an id.
func Match(pattern, id string) bool { return doublestar.MatchUnvalidated(pattern, id) }
