package databustest

import (
	"context"
	"io"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/tab"
)

// Suite returns the suite for data buses, which it drives through an adapter.
func Suite() *conformance.Suite { return tab.Suite() }

// ServeReference is the adapter for the reference, impl/databus. It reads requests from r and writes replies to w until
// r ends.
func ServeReference(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.ServeReference(ctx, r, w)
}

// Reference creates a bus of impl/databus. It is a [Factory], and an example of how to write one.
func Reference(s Settings) (Bus, error) { return bridge.Reference(s) }
