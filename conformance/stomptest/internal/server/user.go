package server

import (
	_ "embed"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/cases"
	"github.com/assay/assay/conformance/stomptest/internal/cases/property"
	"github.com/assay/assay/conformance/stomptest/internal/cases/scripted"
)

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
	scenarios, err := scenario.Load(path, cases.Library.Vocabulary())
	if err != nil {
		return nil, err
	}
	isModel := func(sc *scenario.Scenario) bool { return sc.Model }
	suite.Cases = append(suite.Cases, cases.Library.Cases(UserPrefix, slices.DeleteFunc(slices.Clone(scenarios), isModel), true)...)
	for _, sc := range scenarios {
		suite.Secrets = append(suite.Secrets, scripted.Secrets(sc)...)
		if !sc.Model {
			continue
		}
		c, err := property.Written(UserPrefix, sc)
		if err != nil {
			return nil, err
		}
		suite.Cases = append(suite.Cases, c)
	}
	suite.Laws = append(slices.Clip(suite.Laws), scripted.UserLaw)
	return suite, nil
}
