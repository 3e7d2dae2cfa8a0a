package suiterun

import (
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/gotest/postmortem"
	"github.com/assay/assay/conformance/internal/gotest/second"
)

// stay says that the target runs in the test's own process, and returns the note for its crash.
func (r *run) stay(why string) *postmortem.Note {
	r.remark("%s", second.Stays(why))
	return postmortem.Open(r.call.Name(), second.Stays(why))
}

// noting returns cfg for a run that keeps a note up to date.
func noting(cfg conformance.Config, note *postmortem.Note) conformance.Config {
	cfg.Running = func(ids []string) { note.Running(ids...) }
	cfg.Progress = func(p conformance.Progress) {
		for _, f := range p.Last.Findings {
			if accuses(p.Last) && f.Headline != "" {
				note.Found(strings.ToUpper(string(f.Verdict))+"  "+f.Headline, p.Last.ID)
			}
		}
	}
	return cfg
}
