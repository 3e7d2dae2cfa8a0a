package wire

import (
	"bytes"
	"slices"
)

// isKnownCopy reports whether f is the second copy of a message, from a target that the probe has seen deliver everything twice.
// Cases take one MESSAGE for each SEND, and could otherwise judge nothing else. The monitor and the ledger still see the copy.
func (p *Conn) isKnownCopy(f *Frame) bool {
	if !p.Client.Known.DeliversTwice || f.Command != "MESSAGE" || p.Client.asWritten {
		return false
	}
	i := slices.IndexFunc(p.uncopied, func(first *Frame) bool {
		return bytes.Equal(first.Body, f.Body) && first.Get("destination") == f.Get("destination") && first.Get("subscription") == f.Get("subscription")
	})
	if i >= 0 {
		p.uncopied = slices.Delete(p.uncopied, i, i+1)
		return true
	}
	const longestWait = 16 // messages, for a copy
	p.uncopied = append(p.uncopied[max(0, len(p.uncopied)-longestWait):], f)
	return false
}
