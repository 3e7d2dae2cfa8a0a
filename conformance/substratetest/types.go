package substratetest

import (
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A Section is the substrate part of a profile.
type Section = wire.Section

// A Peer describes which names a target accepts, which peers it knows, and what its application does. The zero value describes a target
// that has no authentication, accepts every name, and answers each req with the req's body.
//
// In a pattern, {name} stands for a word of letters, digits and hyphens.
type Peer = wire.Peer
