package view

import (
	"cmp"
	"errors"
	"fmt"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/report/plain"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/internal/text/oneline"
)

// Program returns the one that the case has for the finding, or its reason to have none; nil if it has neither.
func (d Deviation) Program() *conformance.Repro { return d.Case.Repros[d.Finding.Headline] }

// HasProgram reports whether the case has a program that shows the finding.
func (d Deviation) HasProgram() bool { return d.Program() != nil && d.Program().None == "" }

// withProgram returns a finding like best that has a program, or else one that says why it has none, or else best.
func withProgram(best Deviation, alike []Deviation, order func(a, b Deviation) int) Deviation {
	alike = slices.SortedStableFunc(slices.Values(alike), order)
	for _, fits := range []func(Deviation) bool{Deviation.HasProgram, func(d Deviation) bool { return d.Program() != nil }} {
		if i := slices.IndexFunc(alike, func(d Deviation) bool { return fits(d) && d.Finding.Verdict == best.Finding.Verdict }); i >= 0 {
			return alike[i]
		}
	}
	return best
}

// errNoProgram is the reason for a finding of which the result says nothing.
var errNoProgram = errors.New("this kind of finding has none")

func (t *Target) script(d Deviation, h repro.Heading) (string, error) {
	switch {
	case t.ServedProtocol() != "":
		return servingScript(t.ServedProtocol(), d, h)
	case d.Program() == nil:
		return "", errNoProgram
	}
	return d.Program().Python(h)
}

var (
	notInFileName = regexp.MustCompile(`[^a-z0-9]+`)
	inWord        = strings.NewReplacer(".", "", "'", "")
)

// fileWords is how many words of a headline name its script.
const fileWords = 9

func slug(text string) string {
	words := strings.Fields(notInFileName.ReplaceAllString(strings.ToLower(inWord.Replace(text)), " "))
	words = slices.DeleteFunc(words, func(word string) bool { return word == "a" || word == "an" || word == "the" })
	name := strings.Join(words[:min(len(words), fileWords)], "-")
	return cmp.Or(name[:min(len(name), 80)], "defect")
}

// addScripts gives each defect its script, under a name that no other has.
func (m *Matrix) addScripts(t *Target, defects []Defect) {
	folder := "repro"
	if len(m.Targets) > 1 {
		folder = fmt.Sprintf("repro/%d-%s", slices.Index(m.Targets, t)+1, slug(t.Label))
	}
	uses := map[string]int{}
	for i := range defects {
		d := &defects[i]
		name := slug(d.name)
		uses[name]++
		if uses[name] > 1 {
			name = fmt.Sprintf("%s_%d", name, uses[name])
		}
		if text, ok := scenario.Of(d.Shown.Program(), d.Headline, d.Law); ok && !hidesParts(d.Shown.Program()) {
			d.Scenario, d.scenario = path.Join(folder, name+scenario.Extension), text
		}
		script, err := t.script(d.Shown, repro.Heading{File: name + ".py", Headline: d.Headline, Law: d.Law, Link: d.Link})
		if err != nil {
			d.NoRepro = oneline.Clean(err.Error(), 400)
			continue
		}
		d.Repro, d.Python = path.Join(folder, name+".py"), script
	}
}

// Scripts returns the files of all defects' scripts and scenarios.
func (m *Matrix) Scripts() (files []File) {
	for _, t := range m.Targets {
		for _, d := range m.Defects(t) {
			if d.Scenario != "" {
				files = append(files, File{Name: d.Scenario, Data: []byte(d.scenario)})
			}
			if d.Repro != "" {
				files = append(files, File{Name: d.Repro, Data: []byte(d.Python)})
			}
		}
	}
	return files
}

// ScriptCommand runs the script of a defect from the folder where the test was started; empty if there is no such file.
func (m *Matrix) ScriptCommand(t *Target, d Defect) string {
	dir := m.dir
	if dir == "" && len(m.Targets) == 1 && len(t.Runs) == 1 {
		dir = t.Runs[0].Dir
	}
	if d.Repro == "" || dir == "" {
		return ""
	}
	command := "python3 " + plain.ShellQuote(filepath.Join(dir, filepath.FromSlash(d.Repro)))
	if p := d.Shown.Program(); p != nil && p.Delivery != nil {
		for _, word := range p.Delivery.Arguments() {
			command += " " + plain.ShellQuote(word)
		}
	}
	if t.ServedProtocol() == "" {
		command += " " + plain.ShellQuote(t.Header.Target)
	}
	return tidyCommand(command)
}

// hidesParts reports whether a program takes more than header lines from the environment, which a scenario cannot.
func hidesParts(program *repro.Repro) bool {
	return slices.ContainsFunc(program.Names, repro.Name.IsHidden)
}

// ScriptNeeds names the variables that the script of a defect and its command need; empty if there are none.
func (m *Matrix) ScriptNeeds(t *Target, d Defect) string {
	if d.Repro == "" || !d.Shown.HasProgram() {
		return ""
	}
	var needs, variables []string
	if strings.Contains(m.ScriptCommand(t, d), "${ASSAY_TARGET") {
		needs = append(needs, "set ASSAY_TARGET to the address, of which this report hides a part")
	}
	what := "its login"
	for _, n := range d.Shown.Program().Names {
		if n.Variable != "" && n.In == "" {
			variables = append(variables, oneline.Clean(n.Variable, 100))
		}
		if n.IsHidden() && n.In == "" {
			what = "what this report hides"
		}
	}
	if variables != nil {
		needs = append(needs, "the script takes "+what+" from the environment: set "+strings.Join(variables, ", "))
	}
	return strings.Join(needs, "; ")
}

// A File is one file of a report. Name is relative to the report's folder, with slashes.
type File struct {
	Name string
	Data []byte
}
