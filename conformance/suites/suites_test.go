package suites_test

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/selftest/virtual"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec/testtier"
)

// A fault of a section names its field, and a key that no suite reads is one.
func TestFaultsOfAProfileNameTheirField(t *testing.T) {
	for text, want := range map[string]string{
		"queue: /queue/x\n":                     "queue: \"/queue/x\" does not contain {name}",
		"http: {open: {method: POST, path: x}}": "http: open: path",
		"login: guest\nhttp:\n  rings: 3\n":     "[3:3] unknown field \"rings\"",
		"login: guest\npascode: guest\n":        "[2:1] unknown field \"pascode\"",
	} {
		if _, err := conformance.ParseProfile([]byte(text), suites.Sections()...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: %v, want %s", text, err, want)
		}
	}
}

// Suites and their cases have names of their own, by which they are found again.
func TestNamesAreUnique(t *testing.T) {
	names := suites.Names()
	if !slices.IsSorted(names) {
		t.Errorf("%v are not in order", names)
	}
	for i, name := range names {
		if slices.Contains(names[:i], name) {
			t.Errorf("two suites are called %s", name)
		}
		if s, ok := suites.Named(name); !ok || s.Name != name {
			t.Errorf("%s is not found", name)
		}
	}
	for _, s := range suites.All() {
		if len(s.Laws) == 0 || s.Title == "" || len(s.Schemes) == 0 {
			t.Errorf("%s: protocol %q, title %q, schemes %v", s.Name, s.Protocol, s.Title, s.Schemes)
		}
	}
	if s, ok := suites.Named("smtp"); ok {
		t.Errorf("found %s", s.Title)
	}
	var cases []conformance.Case
	for _, s := range suites.All() {
		cases = append(cases, s.Cases...)
	}
	if err := conformance.ValidateCases(cases, func(string) bool { return true }); err != nil {
		t.Error(err)
	}
}

func TestSelfTestsPass(t *testing.T) {
	testtier.Slow(t)
	laws, err := suites.Laws()
	if err != nil {
		t.Fatal(err)
	}
	for _, s := range suites.All() {
		passes := func(t *testing.T) {
			if got := (conformance.Calibrator{Suite: s}).Calibrate(virtual.Context(t), laws); got.Reference != "green" || got.Cases < 10 {
				t.Errorf("%s: %+v", s.Name, got)
			}
		}
		if s.Name == "stomp-client" || s.Name == "substrate" { // their references open sockets of their own
			passes(t)
		} else {
			virtual.Run(t, s.Name, passes)
		}
	}
}

func TestSectionsAreThoseOfTheSuites(t *testing.T) {
	var want []conformance.Section
	for _, s := range suites.All() {
		listed := func(o conformance.Section) bool { return reflect.TypeOf(o) == reflect.TypeOf(s.Section) }
		if s.Section != nil && !slices.ContainsFunc(want, listed) {
			want = append(want, s.Section)
		}
	}
	if got := suites.Sections(); !reflect.DeepEqual(got, want) {
		t.Errorf("got %#v, want %#v", got, want)
	}
}

func TestAPasscodeThatACommaHasSplitIsNotQuoted(t *testing.T) {
	for _, passcode := range []string{"ab,horse", "ab,horse:battery", "12,horse: battery", "ab, horse'battery:x", "a,b:c,horse:d"} {
		_, err := conformance.ParseProfile([]byte("{passcode: "+passcode+", login: me}"), suites.Sections()...)
		if err == nil || strings.Contains(err.Error(), "horse") || !strings.Contains(err.Error(), "comma") {
			t.Errorf("%s: %v", passcode, err)
		}
	}
	for text, want := range map[string]string{
		"{login: me, pascode: x}": `unknown field "pascode"; did you mean "passcode"?`,
		`{login: "me", horse: x}`: `unknown field "horse"; the keys here are`,
	} {
		if _, err := conformance.ParseProfile([]byte(text), suites.Sections()...); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: %v, want %s", text, err, want)
		}
	}
}
