package scripted

import (
	"context"
	"fmt"
	"io/fs"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/corpus"
)

// LoadFeatures returns Assay's own features, and those of a file or a folder unless path is empty.
func LoadFeatures(path string) ([]*scenario.Scenario, error) {
	if path == "" {
		return OwnFeatures(), nil
	}
	added, err := scenario.Load(path, featureVocabulary())
	if err != nil {
		return nil, err
	}
	for i, sc := range added {
		if slices.ContainsFunc(added[:i], func(other *scenario.Scenario) bool { return other.Name == sc.Name }) {
			return nil, fmt.Errorf("%s:%d: two features have this name", sc.File, sc.Line)
		}
	}
	for _, sc := range added {
		sc.Name = "own/" + sc.Name
	}
	return slices.Concat(OwnFeatures(), added), nil
}

func featureVocabulary() scenario.Vocabulary {
	v := Library{}.Vocabulary()
	v.Features = true
	return v
}

// OwnFeatures returns those under corpus/stomp/features. It panics at a mistake in an embedded file, which every test of a suite meets.
var OwnFeatures = sync.OnceValue(func() (all []*scenario.Scenario) {
	files, _ := fs.Glob(corpus.FS, "stomp/features/*"+scenario.Extension) // the pattern is valid
	known := featureVocabulary()
	for _, file := range files {
		data, _ := corpus.FS.ReadFile(file) // it was just listed
		scenarios, err := scenario.Parse("corpus/"+file, data, known)
		if err != nil {
			panic(err)
		}
		all = append(all, scenarios...)
	}
	return all
})

const longestDelay = 5 * time.Second

// UndoAtCleanup has the last steps of a feature played at the end of the run. spelling is nil for a control.
func (p Play) UndoAtCleanup(ctx context.Context, spelling *scenario.Spelling, o *Observation) {
	sc := p.Scenario
	if o.Course == Undecided && sc.Waiting > 0 {
		// The delayed messages of an interrupted play have to be in their queues before those are emptied.
		due := time.Now().Add(min(sc.Waiting, longestDelay))
		cleanup.Later(ctx, func(*wire.Client) []string {
			time.Sleep(time.Until(due))
			return nil
		})
	}
	if sc.Cleanup == nil || spelling == nil || len(p.Names) == 0 {
		return
	}
	play, held := Play{Scenario: sc, Steps: scenario.Spelled(sc.Cleanup, spelling), Names: maps.Clone(p.Names), Undoes: true}, o.Course == Held
	cleanup.Later(ctx, func(s *wire.Client) []string {
		var undone Observation
		s.Try(Observe(play, &undone))
		// A broker that lacks the feature may well refuse to undo it.
		if held && undone.Course != Held {
			return []string{fmt.Sprintf("%s (%s)", sc.Title, spelling.Label)}
		}
		return nil
	})
}
