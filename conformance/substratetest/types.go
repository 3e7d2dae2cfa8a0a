package substratetest

import (
	"github.com/assay/assay/conformance/substratetest/internal/wire"
)

// A Section is what a profile says of a peer of the substrate.
type Section = wire.Section

// A Peer says what a target accepts, whom it knows, and what its application does. The zero value is a target that believes whoever
// comes, accepts every name, and whose application answers each req with the body of the req.
//
// In a pattern {name} stands for a word of letters, digits and hyphens.
type Peer = wire.Peer
