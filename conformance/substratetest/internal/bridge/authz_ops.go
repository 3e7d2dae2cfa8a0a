package bridge

import (
	"github.com/assay/assay/conformance/substratetest/internal/driver"
	"github.com/assay/assay/impl/substrate/wire"
)

// scope reports whether the given scopes allow a verb, using the reference's scope rule.
func (b *nodeBridge) scope(q driver.ScopeRequest) (any, error) {
	return driver.ScopeReply{Allows: wire.ScopeAllows(q.Matrix, q.Scopes, q.Verb)}, nil
}
