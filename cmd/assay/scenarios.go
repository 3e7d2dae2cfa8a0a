package main

import (
	"errors"
	"fmt"

	"github.com/assay/assay/cmd/assay/internal/exit"
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest"
)

// withScenarios returns the suite with the scenarios of --scenarios, and what to select of it. path is nil without that flag.
func withScenarios(suite *conformance.Suite, path *string, only []string) (*conformance.Suite, []string, error) {
	switch {
	case path == nil:
		return suite, only, nil
	case !suiteTakes(suite, "scenarios"):
		return nil, nil, exit.Usage(fmt.Errorf("--scenarios is for the suite stomp, and not for %s", suite.Name))
	case *path == "":
		return nil, nil, exit.Usage(errors.New("--scenarios names no folder or file"))
	}
	suite, err := stomptest.ServerWithScenarios(*path)
	if err != nil {
		return nil, nil, exit.Usage(err)
	}
	if only == nil {
		only = []string{stomptest.ScenarioCases}
	}
	return suite, only, nil
}
