package partstest

import (
	"slices"
	"sync"

	"github.com/assay/assay/conformance/internal/suite/parts"
)

// A caller keeps and changes the slices that a part returns.
type caller[E comparable] struct {
	overwrite func(*E)

	mu         sync.Mutex
	last       []E
	kept, left []E // what was last overwritten, and a copy
}

// got takes the result of a call. A nil caller owns no result, and so adds no lock that could hide a race in the part.
func (c *caller[E]) got(list []E) {
	if c == nil {
		return
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.last = list
}

// reuse makes the call Overwrite or Reread.
func (c *caller[E]) reuse(method parts.Method) parts.Result {
	if method == parts.Reread {
		return parts.Result{Changed: !slices.Equal(c.kept, c.left)}
	}
	c.kept = c.last[:cap(c.last)] // as far as an append writes
	for i := range c.kept {
		c.overwrite(&c.kept[i])
	}
	c.left = slices.Clone(c.kept)
	return parts.Result{Size: len(c.kept)}
}

// callerOf returns nil unless the contract gives the results to the caller.
func callerOf[E comparable](ownsResults bool, overwrite func(*E)) *caller[E] {
	if !ownsResults {
		return nil
	}
	return &caller[E]{overwrite: overwrite}
}
