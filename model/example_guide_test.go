package model_test

import (
	"errors"
	"fmt"
	"iter"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"github.com/assay/assay/model"
)

type job struct {
	Phase string
	Tries int
}

type jobModel struct{}

func (jobModel) Init() job { return job{"ready", 0} }

func (jobModel) Actions(job) iter.Seq[string] {
	return slices.Values([]string{"take", "ack", "nack"})
}

func (jobModel) Step(s job, action string) iter.Seq2[job, string] {
	return func(yield func(job, string) bool) {
		switch {
		case action == "take" && s.Phase == "ready":
			yield(job{"held", s.Tries + 1}, "delivered")
		case action == "take":
			yield(s, "empty")
		case s.Phase != "held": // There is nothing to ack or nack.
		case action == "nack" && s.Tries < 2:
			yield(job{"ready", s.Tries}, "requeued")
		default:
			yield(job{"gone", 0}, "removed")
		}
	}
}

func (jobModel) AppendKey(key []byte, s job) []byte { return fmt.Append(key, s) }

func TestJobModel(t *testing.T) {
	twice := model.Invariant[job]{Law: "JOB-001", Holds: func(s job) error {
		if s.Tries > 2 {
			return errors.New("delivered a third time")
		}
		return nil
	}}
	cfg := model.ExhaustConfig[job, string, string]{Invariants: []model.Invariant[job]{twice}}
	result, err := model.Exhaust(t.Context(), jobModel{}, cfg)
	if err != nil || result.Counterexample != nil {
		t.Fatal(result, err)
	}
}

func TestJobQueue(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		model.Lockstep(t, jobModel{}, newJobQueue(), model.LockstepConfig[job, string, string]{})
	})
}

// jobQueue stands for the code under test.
type jobQueue struct{ waiting, retries int }

func newJobQueue() *jobQueue { return &jobQueue{waiting: 1, retries: 1} }

func (q *jobQueue) Do(action string) string {
	if action == "take" {
		if q.waiting == 0 {
			return "empty"
		}
		q.waiting--
		return "delivered"
	}
	if action == "nack" && q.retries > 0 {
		q.retries--
		q.waiting++
		return "requeued"
	}
	return "removed"
}

func drawJobModel(t *testing.T) string {
	t.Helper()
	graph, err := model.Unfold(t.Context(), jobModel{}, model.Bounds{})
	if err != nil {
		t.Fatal(err)
	}
	labels := model.Labels[job, string, string]{
		State: func(s job) string { return fmt.Sprintf("%s(%d)", s.Phase, s.Tries) },
		Step:  func(s model.Step[string, string]) string { return s.Action + "/" + s.Outcome },
	}
	var diagram strings.Builder
	if err := model.WriteMermaid(&diagram, graph, labels); err != nil {
		t.Fatal(err)
	}
	return diagram.String()
}

// The code and the diagram in docs/models.md are those of this file.
func TestGuideShowsThisExample(t *testing.T) {
	page, err := os.ReadFile("../docs/models.md")
	if err != nil {
		t.Fatal(err)
	}
	source, err := os.ReadFile("example_guide_test.go")
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)```go\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	if len(blocks) == 0 {
		t.Error("the guide has no code")
	}
	for _, block := range blocks {
		if !strings.Contains(string(source), block[1]) {
			t.Errorf("the guide has code that the example lacks:\n%s", block[1])
		}
	}
	if want := "```mermaid\n" + drawJobModel(t) + "```"; !strings.Contains(string(page), want) {
		t.Errorf("the guide lacks this diagram:\n%s", want)
	}
}
