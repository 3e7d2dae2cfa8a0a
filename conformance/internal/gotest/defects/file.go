package defects

import (
	"errors"
	"fmt"
	"io/fs"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/files/input"
	"github.com/assay/assay/conformance/internal/files/yamlfile"
)

// A file is what a baseline of package baseline has of defects. That package would double the first build of a decoder's fuzz test.
type file struct {
	Target  string   `yaml:"target"`
	Version string   `yaml:"version,omitempty"`
	Defects []Defect `yaml:"defects"`
}

// A Defect is one entry of a baseline.
type Defect struct {
	Headline string `yaml:"headline"`
	Key      string `yaml:"key"`
	// Cause lists the triggers without which the defect does not show, as in "needs a comment, CRLF line endings".
	Cause        string `yaml:"cause,omitempty"`
	Verdict      string `yaml:"verdict" letters:"lower"`
	Reason       string `yaml:"reason,omitempty"`
	Link         string `yaml:"link,omitempty"`
	Expires      string `yaml:"expires,omitempty"`
	Intermittent bool   `yaml:"intermittent,omitempty"`
}

const (
	failVerdict = "fail"
	causePrefix = "needs "
)

func (d Defect) needs() []string {
	if names, has := strings.CutPrefix(d.Cause, causePrefix); has {
		return strings.Split(names, ", ")
	}
	return nil
}

// isCaseOf reports whether d has the key of another defect, and needs all that the other needs.
func (d Defect) isCaseOf(other Defect) bool {
	return d.Key == other.Key && containsAll(d.needs(), other.needs())
}

func containsAll(list, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(name string) bool { return !slices.Contains(list, name) })
}

func (d Defect) hasExpired() bool {
	return d.Expires != "" && time.Now().UTC().Format(time.DateOnly) >= d.Expires
}

func (d Defect) validate() error {
	_, err := time.Parse(time.DateOnly, d.Expires)
	switch {
	case strings.TrimSpace(d.Headline) == "" || d.Key == "":
		return errors.New("it needs a headline and a key")
	case d.Verdict != failVerdict:
		return fmt.Errorf("verdict is %q, and not %s", d.Verdict, failVerdict)
	case d.Cause != "" && d.needs() == nil:
		return fmt.Errorf("cause does not begin with %q", causePrefix)
	case d.Expires != "" && err != nil:
		return fmt.Errorf("expires is %q, and not a date such as 2027-03-31", d.Expires)
	}
	return nil
}

// read returns an empty file if there is none.
func read(path string) (f file, err error) {
	data, err := input.ReadFile(path, input.MaxYAML)
	if errors.Is(err, fs.ErrNotExist) {
		return f, nil
	} else if err != nil {
		return f, err
	}
	if err := input.Decode(data, &f); err != nil {
		return f, err
	}
	for i, d := range f.Defects {
		if err := d.validate(); err != nil {
			return f, fmt.Errorf("defect %d: %w", i+1, err)
		}
	}
	return f, nil
}

// update changes what a file holds now, and returns the result. Under -fuzz several processes do so at once.
func update(path string, change func(*file)) (file, error) {
	release, err := yamlfile.Lock(path)
	if err != nil {
		return file{}, err
	}
	defer release()
	f, err := read(path)
	if err != nil {
		return f, err
	}
	change(&f)
	slices.SortStableFunc(f.Defects, func(a, b Defect) int { return strings.Compare(a.Headline, b.Headline) })
	return f, yamlfile.Write(path, f)
}

// add lists a defect, in the place of those that turn out to be cases of it. What a user has commented on stays.
func (f *file) add(d Defect, byKey bool) {
	if slices.ContainsFunc(f.Defects, func(listed Defect) bool { return d.isCaseOf(listed) || byKey && d.Key == listed.Key }) {
		return
	}
	f.Defects = slices.DeleteFunc(f.Defects, func(listed Defect) bool { return listed.isCaseOf(d) && listed.Reason == "" && listed.Expires == "" })
	f.Defects = append(f.Defects, d)
}
