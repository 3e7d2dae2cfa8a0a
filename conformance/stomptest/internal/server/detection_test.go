package server

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"
	"text/tabwriter"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/virtual"
	"github.com/assay/assay/spec/testtier"
)

const detectionFile = "testdata/detection.txt"

var updateDetection = flag.Bool("update", false, "write the rows of "+detectionFile+" that were run, unless one got worse")

// A detection is a row of the table, whose head explains the columns.
type detection struct {
	faults                     []fault
	test, named, seeds, median int
}

func (d detection) name() string {
	var names []string
	for _, f := range d.faults {
		names = append(names, f.name)
	}
	return strings.Join(names, "+")
}

func (d detection) String() string {
	return fmt.Sprintf("%s\t%d\t%d\t%d\t%d", d.name(), d.test, d.named, d.seeds, d.median)
}

func (d detection) worseThan(recorded detection) bool {
	n := len(d.faults)
	lost := min(d.test, n) < min(recorded.test, n) || d.named < recorded.named || d.seeds < recorded.seeds
	return lost || d.test > max(n, recorded.test) || d.median > max(n, recorded.median)
}

func readDetection(t *testing.T) (head string, rows []detection) {
	data, err := os.ReadFile(detectionFile)
	if err != nil {
		t.Fatal(err)
	}
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") {
			head += line
			continue
		}
		var row detection
		var names string
		if _, err := fmt.Sscan(line, &names, &row.test, &row.named, &row.seeds, &row.median); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		for name := range strings.SplitSeq(names, "+") {
			row.faults = append(row.faults, faultNamed(name))
		}
		rows = append(rows, row)
	}
	return head, rows
}

func writeDetection(t *testing.T, head string, rows []detection) {
	text := bytes.NewBufferString(head)
	columns := tabwriter.NewWriter(text, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(columns, row)
	}
	if err := errors.Join(columns.Flush(), os.WriteFile(detectionFile, text.Bytes(), 0o644)); err != nil {
		t.Error(err)
	}
}

// fuzzBudget is played in this order, until a part finds something.
var fuzzBudget = []struct {
	sessions   int
	generators []string
}{
	{30, []string{"fuzz/{sessions,messages,acks}@1.2", "fuzz/handshakes"}},
	{30, []string{"fuzz/{sessions,messages}@1.[01]", "fuzz/frames@1.2"}},
	{30, []string{"fuzz/{words,related}"}},
	{20, []string{"fuzz/{many,hurried}"}},
	{1, []string{"fuzz/pauses"}},
	{4, []string{"fuzz/counts"}},
	{12, []string{"fuzz/{deliveries,heart-beats}@1.2"}},
	{120, []string{"fuzz/repeats@1.2"}},
	{30, []string{"fuzz/{bystanders,overflow}"}},
	{200, []string{"fuzz/acks@1.2"}},
	{300, []string{"fuzz/sessions@1.2", "varied/cases"}},
	{2100, []string{"fuzz/growth", "varied/at-the-end"}},
}

func detect(t *testing.T, faults []fault) detection {
	defects := defectsOf(t, nil, faults...)
	t.Log("test:", headlines(defects))
	got := detection{faults: faults, test: len(defects)}
	for _, f := range faults {
		if slices.ContainsFunc(defects, f.isNamedBy) {
			got.named++
		}
	}
	var counts []int
	for seed := uint64(1); seed <= 3 && len(faults) == 1; seed++ {
		for _, part := range fuzzBudget {
			cfg := conformance.Config{Seed: seed, Sessions: part.sessions, Selection: conformance.Selection{Only: part.generators}}
			if slices.Contains(part.generators, "fuzz/pauses") {
				cfg.For = 30 * time.Second // which decides how long they are
			}
			// Each broker gets the fault anew, since some count what they have seen.
			if _, defects := night(t, cfg, faultNamed(faults[0].name)); len(defects) > 0 {
				t.Log("seed", seed, headlines(defects))
				counts = append(counts, len(defects))
				break
			}
		}
	}
	if got.seeds = len(counts); counts != nil {
		slices.Sort(counts)
		got.median = counts[(len(counts)-1)/2]
	}
	return got
}

func TestDetection(t *testing.T) {
	testtier.Slow(t)
	t.Parallel()
	head, rows := readDetection(t)
	for _, f := range allFaults() {
		if !slices.ContainsFunc(rows, func(row detection) bool { return row.name() == f.name }) {
			t.Errorf("%s has no row for %s", detectionFile, f.name)
		}
	}
	t.Cleanup(func() {
		if *updateDetection && !t.Failed() {
			writeDetection(t, head, rows)
		}
	})
	sample := []string{"truncates", "refuses-nack", "no-receipt-for-unsubscribe"}
	for i, recorded := range rows {
		if !testtier.Exhaustive() && !slices.Contains(sample, recorded.name()) {
			continue
		}
		virtual.Run(t, recorded.name(), func(t *testing.T) {
			rows[i] = detect(t, recorded.faults)
			t.Log("row:", rows[i])
			if rows[i].worseThan(recorded) {
				t.Errorf("got worse than %v", recorded)
			}
		})
	}
}
