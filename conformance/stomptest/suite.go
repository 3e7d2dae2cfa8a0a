package stomptest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reference"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/impl/stomp/broker"
)

// Server returns the suite for STOMP servers. It checks the laws of the codec and server roles.
func Server() *conformance.Suite { return server.Suite() }

// Client returns the suite for STOMP clients. It acts as a broker, both conforming and misbehaving, towards a testee
// (spec/testee.md). It checks the laws of the codec and client roles and, on the reference client, those of the
// reference-client role.
func Client() *conformance.Suite { return client.Suite() }

// ReferenceConfig returns the suite's configuration of the reference broker. It requires a login, so that rejected
// logins can be tested, and has heart-beats short enough to observe.
func ReferenceConfig() broker.Config { return reference.Config() }

// ReferenceProfile returns the profile that matches [ReferenceConfig].
func ReferenceProfile() conformance.Profile { return reference.Profile() }

// ScenarioCases is the glob that selects the cases which [ServerOptions.Scenarios] adds.
const ScenarioCases = server.UserPrefix + "**"

// ServerOptions configures [ServerWith]. Each field names a file or a folder; empty: none.
type ServerOptions struct {
	// Scenarios (docs/scenarios.md) become further cases. Of a folder, the *.stomp files in it and below it are read.
	Scenarios string
	// Features are further features (docs/scenarios-reference.md). Sessions get their neutral forms as settings that should change nothing.
	Features string
}

// ServerWith returns [Server] with the user's files. An error names the file and the line.
func ServerWith(o ServerOptions) (*conformance.Suite, error) {
	suite, err := server.WithFeatures(o.Features)
	if err != nil || o.Scenarios == "" {
		return suite, err
	}
	return server.AddScenarios(suite, o.Scenarios)
}
