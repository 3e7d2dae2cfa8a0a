// Package detection keeps the tables that say how well a suite finds planted faults. Only tests import it.
package detection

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
)

const file = "testdata/detection.txt"

var update = flag.Bool("update", false, "write the rows of "+file+" that were run, unless one got worse")

// A Row is a line of a table, whose head explains the columns.
type Row struct {
	Faults                     []string
	Test, Named, Seeds, Median int
}

// Name is the first column.
func (r Row) Name() string { return strings.Join(r.Faults, "+") }

func (r Row) String() string {
	return fmt.Sprintf("%s\t%d\t%d\t%d\t%d", r.Name(), r.Test, r.Named, r.Seeds, r.Median)
}

// Fuzzed fills in the last two columns, from the number of defects under each seed that has found any.
func (r *Row) Fuzzed(defects []int) {
	if r.Seeds = len(defects); r.Seeds > 0 {
		r.Median = slices.Sorted(slices.Values(defects))[(r.Seeds-1)/2]
	}
}

// Replace takes the figures of a new run, and fails the test if they are worse.
func (r *Row) Replace(t *testing.T, got Row) {
	t.Helper()
	got.Faults = r.Faults
	t.Log("row:", got)
	n := len(r.Faults)
	lost := min(got.Test, n) < min(r.Test, n) || got.Named < r.Named || got.Seeds < r.Seeds
	if lost || got.Test > max(n, r.Test) || got.Median > max(n, r.Median) {
		t.Errorf("got worse than %v", r)
	}
	*r = got
}

// Open reads the table of the package under test, which must have a row for each of the faults. With -update, a test that passes
// writes the rows back.
func Open(t *testing.T, faults []string) (rows []*Row) {
	t.Helper()
	data, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var head string
	for line := range strings.Lines(string(data)) {
		if strings.HasPrefix(line, "#") {
			head += line
			continue
		}
		var row Row
		var names string
		if _, err := fmt.Sscan(line, &names, &row.Test, &row.Named, &row.Seeds, &row.Median); err != nil {
			t.Fatalf("%q: %v", line, err)
		}
		row.Faults = strings.Split(names, "+")
		rows = append(rows, &row)
	}
	for _, name := range faults {
		if !slices.ContainsFunc(rows, func(row *Row) bool { return row.Name() == name }) {
			t.Errorf("%s has no row for %s", file, name)
		}
	}
	t.Cleanup(func() {
		if *update && !t.Failed() {
			write(t, head, rows)
		}
	})
	return rows
}

func write(t *testing.T, head string, rows []*Row) {
	text := bytes.NewBufferString(head)
	columns := tabwriter.NewWriter(text, 0, 0, 2, ' ', 0)
	for _, row := range rows {
		fmt.Fprintln(columns, row)
	}
	if err := errors.Join(columns.Flush(), os.WriteFile(file, text.Bytes(), 0o644)); err != nil {
		t.Error(err)
	}
}
