// Package scripttest runs the scripts of a report in tests, with a real Python.
package scripttest

import (
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/report"
)

// A Script is the path of one.
type Script string

// Of writes the script of a run's only defect. Without Python it skips the test.
func Of(t *testing.T, res *conformance.Result) Script {
	t.Helper()
	if _, err := exec.LookPath("python3"); err != nil {
		t.Skip("needs python3")
	}
	if _, err := report.WriteFiles(res.Dir, nil, report.Options{}, res); err != nil {
		t.Fatal(err)
	}
	defects := report.Join(nil, res).Summary().Targets[0].Defects
	if len(defects) != 1 || defects[0].Repro == "" {
		t.Fatalf("want one defect with a script: %+v", defects)
	}
	return Script(filepath.Join(res.Dir, defects[0].Repro))
}

// Exits checks the script's exit status. It has the login of the reference broker.
func (s Script) Exits(t *testing.T, want int, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), "python3", append([]string{string(s)}, args...)...)
	cmd.Env = append(os.Environ(), "STOMP_LOGIN=assay", "STOMP_PASSCODE=passcode")
	out, err := cmd.CombinedOutput()
	if _, exited := errors.AsType[*exec.ExitError](err); err != nil && !exited {
		t.Fatal(err)
	}
	if got := cmd.ProcessState.ExitCode(); got != want {
		t.Errorf("exit %d with %v, want %d:\n%s", got, args, want, out)
	}
}
