package recording

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/dustin/go-humanize/english"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/suite/scenario"
)

// Save adds a file to dir for each conversation that the folder does not have yet. It changes no file, since people edit them.
func (r *Recorder) Save(dir string, mask func(string) string) (notes []conformance.Note, err error) {
	all, leftOut := r.Finish(mask)
	known := shapesIn(dir)
	var added, lines []string
	for _, sc := range all {
		for _, o := range sc.Recording.LeftOut {
			lines = append(lines, o.Text)
		}
		// A file that says that it is whole does not stand for the same traffic with a long pause.
		if onlyWhole, has := known[Shape(sc)]; has && (isWhole(sc) || !onlyWhole) {
			continue
		}
		if added == nil {
			sc.Recording.LeftOut = append(sc.Recording.LeftOut, leftOut...)
		}
		name, err := create(dir, sc)
		if err != nil {
			return nil, fmt.Errorf("the recording is not complete: %w", err)
		}
		added = append(added, name)
	}
	const listed = 8
	text := fmt.Sprintf("%s in %s", english.Plural(len(added), "conversation", ""), dir)
	if len(added) > 0 && len(added) <= listed {
		text += ": " + strings.Join(added, ", ")
	}
	if n := len(all) - len(added); n > 0 {
		text += fmt.Sprintf("; the folder had %d already", n)
	}
	notes = append(notes, conformance.Note{Key: "recorded", Value: text})
	for _, o := range leftOut {
		lines = append(lines, o.Text)
	}
	for i, line := range lines {
		if !slices.Contains(lines[:i], line) {
			notes = append(notes, conformance.Note{Key: "left out", Value: line})
		}
	}
	return notes, nil
}

// shapesIn returns for each shape whether all its recordings are whole. It passes over a file that it cannot read, which then only keeps
// its name. Playing the folder reports that.
func shapesIn(dir string) map[string]bool {
	known := map[string]bool{}
	entries, _ := os.ReadDir(dir)
	for _, entry := range entries {
		if filepath.Ext(entry.Name()) != scenario.Extension {
			continue
		}
		data, _ := input.ReadFile(filepath.Join(dir, entry.Name()), input.MaxScenario)
		scenarios, _ := scenario.Parse(entry.Name(), data, scenario.Vocabulary{})
		for _, sc := range scenarios {
			whole, has := known[Shape(sc)]
			known[Shape(sc)] = isWhole(sc) && (whole || !has)
		}
	}
	return known
}

func create(dir string, sc *scenario.Scenario) (name string, err error) {
	name = sc.Name + scenario.Extension
	for n := 2; ; n++ {
		file, err := os.OpenFile(filepath.Join(dir, name), os.O_WRONLY|os.O_CREATE|os.O_EXCL, 0o644)
		if errors.Is(err, fs.ErrExist) {
			name = fmt.Sprint(sc.Name, "-", n, scenario.Extension)
			continue
		}
		if err != nil {
			return "", err
		}
		_, err = file.WriteString(sc.Format())
		return name, errors.Join(err, file.Close())
	}
}
