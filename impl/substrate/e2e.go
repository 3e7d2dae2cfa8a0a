package substrate

import (
	"fmt"

	"github.com/assay/assay/impl/substrate/handshake"
	"github.com/assay/assay/impl/substrate/observe"
	"github.com/assay/assay/impl/substrate/wire"
)

// A bodyFilter is the list of transformations applied to bodies in one direction of a connection; nil leaves frames untouched.
type bodyFilter []func([]byte) ([]byte, error)

// bodyFilters returns the filters of the suites that a handshake chose (SUBSTRATE-E2E-001).
func (c *Config) bodyFilters(r *handshake.Result) (out, in bodyFilter) {
	if none := handshake.PlainSuites()[0].Suite; c.Relay != nil || r.Seal == none && r.Sign == none {
		return nil, nil
	}
	return bodyFilter{r.Seal.Outbound, r.Sign.Outbound}, bodyFilter{r.Sign.Inbound, r.Seal.Inbound}
}

// apply returns the frame with its body filtered. A malformed frame stays as it is, for the engine to refuse.
func (steps bodyFilter) apply(raw []byte) ([]byte, error) {
	if steps == nil {
		return raw, nil
	}
	f, err := wire.Decode(raw)
	envelope := f
	envelope.Body = nil // an encrypted body may exceed the size limit
	if err != nil || f.Body == nil || envelope.Check() != nil && envelope.CheckFeed() != nil {
		return raw, nil
	}
	for _, step := range steps {
		if f.Body, err = step(f.Body); err != nil {
			return nil, fmt.Errorf("%s %s of %s: %w", f.Kind, f.ID, f.Obj, err)
		}
	}
	if f.Body == nil {
		f.Body = []byte{} // an empty body must stay distinct from an absent one (SUBSTRATE-WIRE-004)
	}
	return wire.Append(nil, &f)
}

func (p *Peer) suiteFailed(c *peerConn, code uint16, err error) {
	p.log(observe.Warn, "an end-to-end suite failed on a body", observe.Fields{Conn: c.conn.ID(), Err: err})
	c.end(code)
}
