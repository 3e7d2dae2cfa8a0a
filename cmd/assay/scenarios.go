package main

import (
	"cmp"
	"errors"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
)

// withScenarios returns the suite with the scenarios of --scenarios, and what to select of it. path is nil without that flag, and features
// without --features.
func withScenarios(suite *conformance.Suite, path, features *string, only []string) (*conformance.Suite, []string, error) {
	suite, err := withFeatures(suite, features)
	switch {
	case err != nil, path == nil:
		return suite, only, err
	case *path == "":
		return nil, nil, exit.Usage(errors.New("--scenarios names no folder or file"))
	}
	suite, err = stomptest.ServerWith(stomptest.ServerOptions{Scenarios: *path, Features: *cmp.Or(features, new(string))})
	if err != nil {
		return nil, nil, exit.Usage(err)
	}
	if only == nil {
		only = []string{stomptest.ScenarioCases}
	}
	return suite, only, nil
}

// withFeatures returns the suite with the settings of --features. path is nil without that flag.
func withFeatures(suite *conformance.Suite, path *string) (*conformance.Suite, error) {
	switch {
	case path == nil:
		return suite, nil
	case *path == "":
		return nil, exit.Usage(errors.New("--features names no folder or file"))
	}
	suite, err := stomptest.ServerWith(stomptest.ServerOptions{Features: *path})
	if err != nil {
		return nil, exit.Usage(err)
	}
	return suite, nil
}
