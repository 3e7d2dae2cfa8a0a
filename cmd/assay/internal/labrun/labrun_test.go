package labrun

import (
	"errors"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/lab"
)

// Brokers that end by themselves are told of, each, and a command that keeps none any more ends.
func TestLabNoticesWhatEnds(t *testing.T) {
	ends := []chan struct{}{make(chan struct{}), make(chan struct{})}
	var told []int
	close(ends[1])
	err := watch(t.Context(), []<-chan struct{}{ends[0], ends[1]}, func(i int) {
		told = append(told, i)
		if i == 1 {
			close(ends[0])
		}
	})
	if err == nil || !slices.Equal(told, []int{1, 0}) {
		t.Errorf("%v, told of %v", err, told)
	}
}

// From any folder the lab judges by baselines: those named, those of the repository, or those built in.
func TestLabFindsItsBaselines(t *testing.T) {
	t.Chdir(t.TempDir())
	at := func(c Test) string {
		if err := c.findBaselines(); err != nil {
			return err.Error()
		}
		return c.Baselines
	}
	for want, c := range map[string]Test{
		"":                              {},
		"--write-baseline: there is no": {WriteBaseline: true},
		"--baselines: stat mine":        {Baselines: "mine"},
		"mine":                          {Baselines: "mine", WriteBaseline: true},
	} {
		if got := at(c); !strings.HasPrefix(got, want) || want == "" && got != "" {
			t.Errorf("%+v: %q, want %q", c, got, want)
		}
	}
	if err := os.MkdirAll(sourceBaselines, 0o755); err != nil {
		t.Fatal(err)
	}
	if got := at(Test{WriteBaseline: true}); got != sourceBaselines {
		t.Errorf("%q", got)
	}
	if b, err := lab.Baseline("rabbitmq"); err != nil || len(b.Entries) == 0 {
		t.Errorf("%v", err)
	}
	if _, err := lab.Baseline("nosuch"); !errors.Is(err, os.ErrNotExist) {
		t.Errorf("%v", err)
	}
}

func TestARunOnAnotherVersionIsInconclusive(t *testing.T) {
	var printed strings.Builder
	c := Test{Baselines: t.TempDir(), Stdout: &printed, Stderr: &printed}
	c.Run = func(_, _ string, _ *conformance.Suite, cfg conformance.Config) (*conformance.Result, error) {
		res := &conformance.Result{Footer: conformance.Footer{Exit: conformance.ExitBroken}}
		res.Cases = []conformance.CaseResult{{ID: "a/c", Verdict: conformance.Pass}} // a run that decides nothing gets no baseline
		if cfg.Baseline != nil {
			res.Footer.Baseline = &conformance.BaselineDelta{New: []string{"a/b"}}
		}
		return res, nil
	}
	status := func(version string) int {
		printed.Reset()
		res, err := c.judge("stomp", "broker", version, "", conformance.Config{})
		if err != nil {
			printed.WriteString(err.Error())
			return conformance.ExitInconclusive
		}
		return exitStatus(res)
	}
	c.WriteBaseline = true
	status("3.10")
	c.WriteBaseline = false
	if got := status("3.10"); got != conformance.ExitBroken {
		t.Errorf("the same version: exit %d", got)
	}
	const why = "broker 4.0 is installed, but the baseline is of 3.10"
	for _, strict := range []bool{false, true} {
		c.Strict = strict
		if got := status("4.0"); got != conformance.ExitInconclusive || !strings.Contains(printed.String(), why) {
			t.Errorf("strict %v: exit %d, %q", strict, got, printed.String())
		}
	}
}
