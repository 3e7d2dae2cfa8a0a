package second

import (
	"encoding/json"
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"runtime"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"github.com/assay/assay/conformance/internal/files/outdir"
	"github.com/assay/assay/conformance/internal/gotest/testlog"
	"github.com/assay/assay/conformance/internal/process/child"
)

// The folder and the environment with which the test binary has begun. A test may change both, and will do so again in a second process.
var (
	startFolder, _   = os.Getwd() // without it, a process starts in the present one
	startEnvironment = os.Environ()
)

var processBegan = time.Now()

// StartTime returns how long a second process may take to get to the helper. One that takes longer may wait for a lock that the first holds.
func StartTime() time.Duration { return 10*time.Second + 2*time.Since(processBegan) }

// PackageFolder returns the folder in which go test has started the test binary.
func PackageFolder() string { return startFolder }

// A Starter starts the second processes of one call. When the test ends, it fails the test for a data race in any of them.
type Starter struct {
	call    Call
	folder  string
	hide    func(string) string
	log     string // the file that gets the output of the processes, as it is
	started atomic.Int64
}

// NewStarter returns a Starter that masks the output of its processes with hide. They must have ended by the end of the test.
func (c Call) NewStarter(hide func(output string) string) *Starter {
	// The path of a Unix socket that a target makes in there has to stay short, which that of TempDir is not.
	folder, err := os.MkdirTemp("", "assay")
	if err != nil {
		testlog.Of(c.tb).Fatal(err)
	}
	s := &Starter{call: c, folder: folder, hide: hide, log: os.DevNull}
	if KeepsArtifacts() {
		s.log = filepath.Join(folder, outputLog)
	}
	c.tb.Cleanup(func() {
		s.reportRaces()
		s.keepOutput()
		s.repeatInputs()
		_ = os.RemoveAll(folder) // the system cleans up what is left
	})
	return s
}

// Folder returns a folder for the files that the processes exchange. It is also where they make their temporary files, so that one
// which crashes leaves nothing behind.
func (s *Starter) Folder() string { return s.folder }

// Start starts a process that carries out orders, which are encoded as JSON. Of cfg it keeps Stdin, Stdout and the settings for the
// log and the stop, and it adds Env and Args to those of this process.
func (s *Starter) Start(orders any, cfg child.Config) (*child.Process, error) {
	encoded, err := json.Marshal(orders)
	if err != nil {
		return nil, err
	}
	sealed, err := json.Marshal(envelope{Call: s.call.id(), Orders: encoded})
	if err != nil {
		return nil, err
	}
	if cfg.Path, err = os.Executable(); err != nil {
		return nil, err
	}
	if cfg.LogPath == "" {
		cfg.LogPath = s.log
	}
	cfg.Name, cfg.Dir = "the test's second process", startFolder
	cfg.Env = slices.Concat(startEnvironment, []string{
		ordersVariable + "=" + string(sealed), "TMPDIR=" + s.folder,
		fmt.Sprintf("GORACE=%s log_path='%s' atexit_sleep_ms=0", os.Getenv("GORACE"), filepath.Join(s.folder, raceLog)),
	}, cfg.Env)
	fuzz := ""
	if flagValue("test.fuzz") != "" {
		fuzz = "^$" // it matches no test, and a test that runs only under -fuzz still sees the flag
	}
	cfg.Args = Arguments(slices.Concat([]string{
		"-test.run=" + Pattern(s.call.tb.Name()), "-test.skip=", "-test.fuzz=" + fuzz, "-test.fuzzworker=false",
		"-test.bench=", "-test.count=1", "-test.timeout=0", "-test.gocoverdir=" + coverageFolder(),
		fmt.Sprint("-test.cpu=", runtime.GOMAXPROCS(0)), "-test.v=false", "-test.artifacts=false",
		"-test.coverprofile=", "-test.cpuprofile=", "-test.memprofile=", "-test.blockprofile=", "-test.mutexprofile=", "-test.trace=",
		"-test.testlogfile=" + filepath.Join(s.folder, fmt.Sprint(inputLog, ".", s.started.Add(1))),
	}, cfg.Args)...)
	return child.Start(cfg)
}

// Arguments returns the arguments of this process, with flags behind the user's own, which they override.
func Arguments(flags ...string) []string {
	end := len(os.Args) - flag.NArg()
	if os.Args[end-1] == "--" {
		end--
	}
	return slices.Concat(os.Args[1:end], flags, os.Args[end:])
}

// Pattern returns the value of -run that selects a test or subtest, and no other.
func Pattern(name string) string {
	return "^" + strings.ReplaceAll(regexp.QuoteMeta(name), "/", "$/^") + "$"
}

// The names of the files that the processes leave in the folder, before a number.
const (
	raceLog  = "race"
	inputLog = "inputs"
)

func (s *Starter) logs(name string) (texts []string) {
	entries, _ := os.ReadDir(s.folder) // NewStarter has made it
	for _, entry := range entries {
		if strings.HasPrefix(entry.Name(), name+".") {
			data, _ := os.ReadFile(filepath.Join(s.folder, entry.Name())) // a process may have died before it wrote
			texts = append(texts, string(data))
		}
	}
	return texts
}

// outputLog is the name of the artifact with the output of the processes.
const outputLog = "target.log"

// keepOutput masks the output only now, when all the tokens are known that the target has issued.
func (s *Starter) keepOutput() {
	output, _ := os.ReadFile(s.log) // there is no file if no process was started
	if len(output) == 0 {
		return
	}
	if err := outdir.WriteFile(filepath.Join(s.call.Artifacts(), outputLog), []byte(s.hide(string(output)))); err != nil {
		testlog.Fail(s.call.tb, "The target's output is not kept: "+err.Error())
	}
}

// Fail fails the test, since it has failed in a process that has printed this.
func (s *Starter) Fail(output string) {
	testlog.Fail(s.call.tb, "The test has failed in the target's process:\n"+s.hide(output))
}

// raceRule stands above and below each report of the race detector.
const raceRule = "==================\n"

func (s *Starter) reportRaces() {
	for _, log := range s.logs(raceLog) {
		if first, _, _ := strings.Cut(strings.TrimPrefix(log, raceRule), raceRule); first != "" {
			testlog.Fail(s.call.tb, "The race detector has found this in the target's process:\n"+s.hide(first))
			return
		}
	}
}

// repeatInputs looks at each file and variable that a process has read. go test caches a pass until one of those changes that the first
// process has read.
func (s *Starter) repeatInputs() {
	for _, log := range s.logs(inputLog) {
		folder := startFolder
		for line := range strings.Lines(log) {
			action, name, _ := strings.Cut(strings.TrimSuffix(line, "\n"), " ")
			if action == "getenv" {
				os.Getenv(name)
				continue
			}
			if !filepath.IsAbs(name) {
				name = filepath.Join(folder, name)
			}
			if action == "chdir" {
				folder = name
			} else if info, err := os.Stat(name); err == nil && info.IsDir() && action == "open" {
				_, _ = os.ReadDir(name)
			}
		}
	}
}
