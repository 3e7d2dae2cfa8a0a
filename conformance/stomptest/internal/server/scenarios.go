package server

import (
	"cmp"
	_ "embed"
	"io/fs"
	"slices"
	"strings"
	"sync"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/scripted"
	"github.com/assay/assay/conformance/stomptest/internal/wire"
	"github.com/assay/assay/corpus"
)

const casePrefix = "stomp/server/"

// UserPrefix begins the id of a user's scenario.
const UserPrefix = "stomp/scenario/"

// WithScenarios returns the suite, and behind its cases the scenarios of a file or a folder.
func WithScenarios(path string) (*conformance.Suite, error) { return AddScenarios(Suite(), path) }

// WithFeatures returns the suite with the features of a file or a folder: its sessions get their settings, and they get those of others.
func WithFeatures(path string) (*conformance.Suite, error) {
	features, err := scripted.LoadFeatures(path)
	if err != nil {
		return nil, err
	}
	suite, err := withFeatures(features)
	if err != nil {
		return nil, err
	}
	for _, sc := range features[len(scripted.OwnFeatures()):] {
		var steps []scenario.Step
		for i := range sc.Spellings {
			steps = append(steps, scenario.Spelled(sc.Steps, &sc.Spellings[i])...)
		}
		for _, setting := range sc.Settings {
			for _, f := range setting.Frames {
				steps = append(steps, scenario.Step{Frame: f})
			}
		}
		suite.Secrets = append(suite.Secrets, scripted.Secrets(&scenario.Scenario{Steps: steps})...)
	}
	return suite, nil
}

// AddScenarios puts the scenarios of a file or a folder behind the cases of a suite.
func AddScenarios(suite *conformance.Suite, path string) (*conformance.Suite, error) {
	scenarios, err := scenario.Load(path, library.Vocabulary())
	if err != nil {
		return nil, err
	}
	suite.Cases = append(suite.Cases, library.Cases(UserPrefix, scenarios, true)...)
	for _, sc := range scenarios {
		suite.Secrets = append(suite.Secrets, scripted.Secrets(sc)...)
	}
	suite.Laws = append(slices.Clip(suite.Laws), scripted.UserLaw)
	return suite, nil
}

// ownScenarios panics at a mistake in an embedded file, which every test of the suite meets.
var ownScenarios = sync.OnceValue(func() (all []*scenario.Scenario) {
	files, _ := fs.Glob(corpus.FS, "stomp/scenarios/*"+scenario.Extension) // the pattern is valid
	known := library.Vocabulary()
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

// order lists the cases, the basic ones of each group first. The varied sample and saved fuzz inputs choose a case by its place, so
// that must not depend on whether it is written in Go. A case that is not listed comes last.
//
//go:embed order.txt
var order string

func inListedOrder(cases []conformance.Case) []conformance.Case {
	places := map[string]int{}
	for i, name := range strings.Fields(order) {
		places[casePrefix+name] = i + 1
	}
	place := func(c conformance.Case) int { return cmp.Or(places[c.ID], len(places)+1) }
	slices.SortStableFunc(cases, func(a, b conformance.Case) int { return place(a) - place(b) })
	return cases
}

var library = scripted.Library{
	Symptoms: namedSymptoms,
	Checks: map[string]func(*wire.T, string){
		"delivery":     func(s *wire.T, _ string) { delivers(s) },
		"headers":      func(s *wire.T, _ string) { relaysHeaders(s) },
		"transactions": func(s *wire.T, _ string) { transacts(s) },
		"redelivery":   func(s *wire.T, mode string) { redelivers(cmp.Or(mode, "client"))(s) },
		"nack":         func(s *wire.T, mode string) { nackActs(cmp.Or(mode, "client"))(s) },
		"every-frame":  func(s *wire.T, _ string) { captureSession(s) },
		"serves-after": serves,
		"receipt": func(s *wire.T, command string) {
			if !s.Receipts(command) {
				s.Unsupported("%s gets no RECEIPT, so nothing shows whether the frame was taken", command)
			}
		},
		"reference": func(s *wire.T, _ string) {
			if !s.Target().Reference() {
				s.NotSetUp("the limit is the reference's own")
			}
		},
		"login-or-end": func(s *wire.T, _ string) {
			if s.Section().Login == "" {
				s.Stop()
			}
		},
		"probe-delivered": func(s *wire.T, _ string) {
			if s.Known.Undelivered != "" {
				s.Inconclusive("%s", s.Known.Undelivered)
			}
		},
	},
	CheckLaws: map[string]string{"serves-after": served},
	Unrelayed: func(s *wire.T, raw string) {
		if hasUserHeader(raw, "SEND\n"+s.Lines("SEND", "")) {
			s.Control("unknown headers", takesUnknownHeaders)
		}
	},
}
