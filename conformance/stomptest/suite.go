package stomptest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/client"
	"github.com/assay/assay/conformance/stomptest/internal/reference"
	"github.com/assay/assay/conformance/stomptest/internal/server"
	"github.com/assay/assay/impl/stomp/broker"
)

// Server returns the suite that judges a STOMP server: laws of the roles codec and server.
func Server() *conformance.Suite { return server.Suite() }

// Client returns the suite that judges STOMP clients: it plays the broker, fair and deviant, to a testee
// (spec/testee.md). Laws of the roles codec and client, and on the reference those of reference-client.
func Client() *conformance.Suite { return client.Suite() }

// ReferenceConfig is how the suite sets up the reference broker: with a login, so that refusing one
// can be judged, and with heart-beats short enough to watch.
func ReferenceConfig() broker.Config { return reference.Config() }

// ReferenceProfile is the profile that goes with ReferenceConfig.
func ReferenceProfile() conformance.Profile { return reference.Profile() }
