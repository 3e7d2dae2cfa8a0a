package main

import (
	"context"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
	"github.com/assay/assay/conformance/stomptest"
)

// appFolder holds the result of the recordings, inside the folder of a broker's run.
const appFolder = "app"

// application is what --app names.
type application struct {
	watches    []*conformance.Result
	recordings *stomptest.Application // nil: there are none
}

func (c *featuresCommand) application(brokers []runFlags) (app application, err error) {
	var recordings []string
	for _, path := range c.App {
		if hasRecordings(path) {
			recordings = append(recordings, path)
			continue
		}
		res, err := c.watchResult(path, brokers)
		if err != nil {
			return app, fmt.Errorf("--app: %w", err)
		}
		app.watches = append(app.watches, res)
	}
	if recordings == nil {
		if c.NoTable {
			return app, errors.New("--no-table needs --app with a folder of recordings")
		}
		return app, nil
	}
	var o stomptest.FeatureOptions
	if c.Features != nil {
		o.Scenarios = *c.Features
	}
	if app.recordings, err = stomptest.LoadApplication(o, recordings...); err != nil {
		return app, fmt.Errorf("--app: %w", err)
	}
	return app, nil
}

// hasRecordings reports whether a path is a scenario, or a folder with some. The report of a test has scenarios too, in its folder repro.
func hasRecordings(path string) (has bool) {
	_ = filepath.WalkDir(path, func(name string, entry fs.DirEntry, err error) error { // what cannot be read is then reported as a result
		if err == nil && entry.IsDir() && entry.Name() == "repro" && name != path {
			return fs.SkipDir
		}
		has = has || err == nil && strings.EqualFold(filepath.Ext(name), ".stomp")
		return nil
	})
	return has
}

func (c *featuresCommand) watchResult(path string, brokers []runFlags) (*conformance.Result, error) {
	file := path
	if info, err := os.Stat(path); err == nil && info.IsDir() {
		file = filepath.Join(path, resultFile)
		if _, err := os.Stat(file); errors.Is(err, fs.ErrNotExist) {
			return nil, fmt.Errorf("%s has neither recordings (*.stomp) nor a %s; assay watch stomp --record %[1]s writes recordings", path, resultFile)
		}
	}
	res, err := conformance.ReadResultFile(file)
	switch {
	case err != nil:
		return nil, err
	case !res.Header.Watched || res.Header.Suite != c.Suite:
		return nil, fmt.Errorf("%s is no result of assay watch %s", file, c.Suite)
	case res.Header.Usage == nil:
		return nil, fmt.Errorf("%s does not say what its clients used: none sent a frame, or an earlier Assay wrote it; watch the application again", file)
	case sameFolder(res.Dir, c.Out) || slices.ContainsFunc(brokers, func(b runFlags) bool { return sameFolder(res.Dir, b.Out) }):
		return nil, fmt.Errorf("this run would replace the reports in %s; give it another --out", res.Dir)
	}
	return res, nil
}

func sameFolder(a, b string) bool {
	first, errA := os.Stat(a)
	second, errB := os.Stat(b)
	return errA == nil && errB == nil && os.SameFile(first, second)
}

// together returns the brokers that run at one time. Recordings need all at once, so that the original broker can be the control of the
// others. Brokers that take turns at one address cannot be.
func (app application) together(brokers []runFlags) [][]runFlags {
	addresses := map[string]bool{}
	apart := app.recordings == nil
	for _, b := range brokers {
		apart = apart || addresses[b.Target] && b.Launch.Start != ""
		addresses[b.Target] = true
	}
	if apart {
		return slices.Collect(slices.Chunk(brokers, 1))
	}
	return [][]runFlags{brokers}
}

// play plays the recordings, and shows the answer at once, since the table of features takes far longer.
func (c *featuresCommand) play(ctx context.Context, s streams, app application, started []*startedBroker) ([]*conformance.Result, error) {
	var configs []conformance.Config
	for _, b := range started {
		cfg := b.cfg
		cfg.Out, cfg.Baseline, cfg.Accept, cfg.Selection = filepath.Join(cfg.Out, appFolder), nil, false, conformance.Selection{}
		for _, path := range c.App {
			cfg.Command += " --app " + conformance.Quote(path)
		}
		cfg.Command += " --no-table"
		configs = append(configs, cfg)
	}
	results, err := app.recordings.Play(ctx, configs...)
	results = slices.DeleteFunc(results, func(res *conformance.Result) bool { return res == nil })
	if c.NoTable || len(results) == 0 {
		return results, err
	}
	return results, errors.Join(err, report.ApplicationText(c.people(s), report.Options{Color: s.color, Brief: !c.Verbose}, results...))
}
