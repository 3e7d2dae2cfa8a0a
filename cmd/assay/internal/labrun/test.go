package labrun

import (
	"context"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/suites"
	"github.com/assay/assay/spec"
)

// A Test is one run of assay lab test.
type Test struct {
	Names          []string // NAME or NAME:TRANSPORT; none: all that is installed
	Out            string
	Baselines      string // folder; empty: the repository's, or the built-in ones
	WriteBaseline  bool
	Strict         bool
	NoMatrix       bool
	Stdout, Stderr io.Writer
	// Run completes cfg and runs the suite. The endpoint is what Start takes: NAME:TRANSPORT, or the name of a client.
	Run func(name, endpoint string, suite *conformance.Suite, cfg conformance.Config) (*conformance.Result, error)
}

// All judges all that is named, and writes a matrix for each suite.
func (c *Test) All(ctx context.Context) error {
	if err := c.findBaselines(); err != nil {
		return exit.Usage(err)
	}
	missing := 0
	choices, err := choose(ctx, c.Names, func(err error) {
		missing++
		fmt.Fprintln(c.Stderr, "assay:", err)
	})
	if err != nil {
		return err
	}
	if c.Strict && missing > 0 {
		return fmt.Errorf("%d brokers and clients are not installed", missing)
	}
	var results []*conformance.Result
	status := conformance.ExitHeld
	for _, ch := range choices {
		if ch.Client != nil {
			res, err := c.client(ctx, *ch.Client)
			if err != nil {
				return fmt.Errorf("%s: %w", ch.Name, err)
			}
			results, status = append(results, res), worseStatus(status, exitStatus(res))
			continue
		}
		res, code, err := c.broker(ctx, ch)
		if err != nil {
			return err
		}
		results, status = append(results, res...), worseStatus(status, code)
	}
	if !c.NoMatrix {
		for _, suite := range suites.Names() {
			of := slices.DeleteFunc(slices.Clone(results), func(r *conformance.Result) bool { return r.Header.Suite != suite })
			if err := c.matrix(filepath.Join(c.Out, suite), of); err != nil {
				return err
			}
		}
	}
	return exit.Code(status)
}

// matrix writes the results side by side into out, if there are any.
func (c *Test) matrix(out string, results []*conformance.Result) error {
	if len(results) == 0 {
		return nil
	}
	laws, err := spec.Load()
	if err != nil {
		return err
	}
	// The scripts of an earlier run would stand among those of this one.
	if err := report.Clear(out); err != nil {
		return err
	}
	files, err := report.WriteFiles(out, []string{"md", "html", "junit"}, report.Options{Laws: laws}, results...)
	if err != nil {
		return err
	}
	files = slices.DeleteFunc(files, func(name string) bool { return filepath.Ext(name) == ".py" }) // the reports link to them
	fmt.Fprintf(c.Stdout, "matrix of %d targets: %s\n", len(results), strings.Join(files, ", "))
	return nil
}

// worseStatus keeps the status that says more: a broken law over an inconclusive run over a stale baseline.
func worseStatus(a, b int) int {
	for _, s := range []int{conformance.ExitBroken, conformance.ExitInconclusive, conformance.ExitBaseline} {
		if a == s || b == s {
			return s
		}
	}
	return conformance.ExitHeld
}

// broker starts one broker and judges its endpoints.
func (c *Test) broker(ctx context.Context, ch Choice) ([]*conformance.Result, int, error) {
	running, err := ch.Broker.Start(ctx, lab.Options{})
	if err != nil {
		return nil, 0, err
	}
	defer stopBroker(running, c.Stderr)
	var results []*conformance.Result
	status, judged := conformance.ExitHeld, false
	for _, e := range running.Targets {
		if ch.transport != "" && ch.transport != e.Transport {
			continue
		}
		judged = true
		res, err := c.endpoint(running, e)
		if err != nil {
			return nil, 0, fmt.Errorf("%s %s: %w", running.Name, e.Transport, err)
		}
		results = append(results, res)
		status = worseStatus(status, exitStatus(res))
	}
	if !judged {
		return nil, 0, exit.Usage(fmt.Errorf("%s has no endpoint %q", running.Name, ch.transport))
	}
	return results, status, nil
}

func (c *Test) endpoint(running *lab.Running, e lab.Endpoint) (*conformance.Result, error) {
	target, err := conformance.ParseTarget(e.URL)
	if err != nil {
		return nil, err
	}
	return c.judge(running.Suite, baselineName(running, e), running.Version, running.Name+":"+e.Transport, conformance.Config{
		Target: target, Listen: e.Upstream, Profile: labProfile(running, e), Revive: running.Restart, Output: running.Output, Exits: running.Exits,
		Processes: running.PIDs, Command: fmt.Sprintf("assay lab test %s:%s", running.Name, e.Transport),
	})
}

// client judges one client library.
func (c *Test) client(ctx context.Context, client lab.Client) (*conformance.Result, error) {
	cfg := conformance.Config{Command: "assay lab test " + client.Name, Selection: conformance.Selection{Skip: client.Skip}}
	version, stop, err := startClient(ctx, c.Stderr, client, lab.Options{}, &cfg)
	if err != nil {
		return nil, err
	}
	defer stop()
	return c.judge(client.Suite, client.Name, version, client.Name, cfg)
}

// judge runs a suite on the software of that version, and compares the result with its baseline.
func (c *Test) judge(of, name, version, endpoint string, cfg conformance.Config) (*conformance.Result, error) {
	suite, ok := suites.Named(of)
	if !ok {
		return nil, fmt.Errorf("%s: no suite is called %q", name, of)
	}
	baseline, baselineName, err := c.loadBaseline(name, cfg.Profile)
	if err != nil {
		return nil, err
	}
	cfg.Out, cfg.Baseline, cfg.Accept = filepath.Join(c.Out, name), baseline, c.WriteBaseline
	if differs := otherVersion(baseline, name, version); differs != nil && !c.WriteBaseline {
		if c.Strict {
			return nil, differs
		}
		fmt.Fprintf(c.Stderr, "assay: inconclusive, since nothing is compared: %v\n", differs)
		cfg.Baseline = nil
	}
	laws, err := spec.Load()
	if err != nil {
		return nil, err
	}
	res, err := c.Run(name, endpoint, suite, cfg)
	if err != nil {
		return nil, err
	}
	// A report of this result alone names the scripts beside it.
	if _, err := report.WriteFiles(res.Dir, nil, report.Options{Laws: laws}, res); err != nil {
		return nil, err
	}
	fmt.Fprintf(c.Stdout, "%s: %s\n", name, oneLine(res))
	if d := res.Footer.Baseline; d != nil {
		for i, ids := range [][]string{d.New, d.Changed, d.Fixed, d.Expired, d.OutOfTime} {
			for _, id := range ids {
				fmt.Fprintf(c.Stdout, "  %s: %s\n", []string{"new", "changed", "fixed", "expired", "out of time"}[i], id)
			}
		}
	}
	if !c.WriteBaseline {
		return res, nil
	}
	if why := res.UnfitForBaseline(); why != "" {
		fmt.Fprintf(c.Stderr, "assay: the baseline of %s is not written: %s\n", name, report.Line(why))
		return res, nil
	}
	return res, c.writeBaseline(baselineName, version, res)
}

// exitStatus is that of a result. The lab asks whether all is as the baseline says, which a run without a comparison leaves open.
func exitStatus(res *conformance.Result) int {
	if res.Footer.Baseline == nil {
		return conformance.ExitInconclusive
	}
	return res.Footer.Exit
}

// oneLine sums a result up.
func oneLine(res *conformance.Result) string {
	var parts []string
	for _, v := range conformance.Verdicts() {
		if n := res.Footer.Counts[v]; n > 0 {
			parts = append(parts, fmt.Sprintf("%s %d", v, n))
		}
	}
	return strings.Join(parts, ", ")
}
