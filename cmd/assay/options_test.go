package main

import (
	"bytes"
	"context"
	"encoding/json"
	"io"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/conformance/suitetest"
	"github.com/assay/assay/spec/testtier"
)

// needing returns the suite with only one case that needs the option, and needs as little else as any.
func needing(t *testing.T, suite *conformance.Suite, option string, fits func(conformance.Case) bool) *conformance.Suite {
	t.Helper()
	cases := slices.DeleteFunc(slices.Clone(suite.Cases), func(c conformance.Case) bool { return !slices.Contains(c.Needs.Options, option) || !fits(c) })
	if len(cases) == 0 {
		t.Fatalf("no case of %s needs %s", suite.Name, option)
	}
	return suite.WithCases(slices.MinFunc(cases, func(a, b conformance.Case) int { return len(a.Needs.Options) - len(b.Needs.Options) }))
}

func wantUnsupported(t *testing.T, suite *conformance.Suite, cfg conformance.Config, option string) {
	t.Helper()
	res, err := conformance.Run(t.Context(), suite, cfg)
	if err != nil {
		t.Fatalf("%s: %v", option, err)
	}
	if !slices.ContainsFunc(res.Cases, func(c conformance.CaseResult) bool {
		return c.Verdict == conformance.Unsupported && strings.HasSuffix(c.Reason, option+": not its job")
	}) {
		t.Errorf("%s has no effect: %s", option, suitetest.Told(res.Cases[0]))
	}
}

func TestEveryOptionOfAProfileHasAnEffect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	tables, _ := profilePage(t)
	for _, suite := range suites.All() {
		// The profile decides before the target is asked.
		suite.Probe = func(context.Context, *conformance.T) conformance.Capabilities { return conformance.Capabilities{} }
		suite.Alive, suite.Cleanup, suite.Death = nil, nil, ""
		for _, option := range tables[suite.Name] {
			cfg := conformance.Config{Target: suitetest.Target(t, "ref"), Profile: conformance.Profile{File: "p.yaml", Unsupported: map[string]string{option: "not its job"}}}
			wantUnsupported(t, needing(t, suite, option, func(conformance.Case) bool { return true }), cfg, option)
		}
	}
}

// The client suites have tests of their own for this, since their options also change what the remaining cases ask.
func TestEveryOptionOfAnAdapterHasAnEffect(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	for _, name := range []string{"eventbus", "substrate", "databus"} {
		suite, _ := suites.Named(name)
		options := adapterOptions(t, name)
		if len(options) < 5 {
			t.Errorf("the page of %s names only %v", name, options)
		}
		for _, option := range options {
			one := needing(t, suite, option, func(c conformance.Case) bool {
				return slices.Contains(c.Needs.Transports, "exec") || c.Needs.Transports == nil
			})
			one.Reference = func(ctx context.Context) (*conformance.Reference, error) {
				ref, err := suite.Reference(ctx)
				if err == nil {
					ref.Adapter = lacking(ref.Adapter, option)
				}
				return ref, err
			}
			wantUnsupported(t, one, conformance.Config{Target: suitetest.Target(t, "ref")}, option)
		}
	}
}

// adapterOptions returns the options in the last column of a page's table of operations.
func adapterOptions(t *testing.T, suite string) (options []string) {
	t.Helper()
	page, err := os.ReadFile("../../spec/adapter-" + suite + ".md")
	if err != nil {
		t.Fatal(err)
	}
	_, table, _ := strings.Cut(string(page), "| reply | option |\n")
	table, _, _ = strings.Cut(table, "\n\n")
	// An option begins the cell or follows a comma. What follows "for", "and" or "role" is a field or a role.
	option, fields := regexp.MustCompile("(?:^ |, )`([a-z-]+)`"), regexp.MustCompile(" for event fields.*")
	for row := range strings.Lines(table) {
		cells := strings.Split(strings.TrimSpace(row), "|")
		for _, m := range option.FindAllStringSubmatch(fields.ReplaceAllString(cells[len(cells)-2], ""), -1) {
			options = append(options, m[1])
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(options)))
}

// lacking returns an adapter whose hello lists the option.
func lacking(a adapter.Adapter, option string) adapter.Adapter {
	return func(ctx context.Context, in io.Reader, out io.Writer) error {
		return a(ctx, in, &helloEditor{out, option})
	}
}

type helloEditor struct {
	io.Writer
	option string
}

func (w *helloEditor) Write(line []byte) (int, error) {
	var reply struct {
		N  int              `json:"n"`
		OK adapter.Greeting `json:"ok"`
	}
	if !bytes.Contains(line, []byte(`"software"`)) || json.Unmarshal(line, &reply) != nil {
		return w.Writer.Write(line)
	}
	reply.OK.Options = map[string]string{w.option: "not its job"}
	return len(line), json.NewEncoder(w.Writer).Encode(reply)
}
