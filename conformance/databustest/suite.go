package databustest

import (
	"context"
	"io"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/databustest/internal/bridge"
	"github.com/assay/assay/conformance/databustest/internal/tab"
)

// Suite returns the suite that judges data buses, each through an adapter.
func Suite() *conformance.Suite { return tab.Suite() }

// ServeReference is the adapter around the reference, impl/databus: it answers requests from r on w until r ends.
func ServeReference(ctx context.Context, r io.Reader, w io.Writer) error {
	return bridge.ServeReference(ctx, r, w)
}

// Reference makes buses of impl/databus. It is a [Factory], and shows how one is written.
func Reference(s Settings) (Bus, error) { return bridge.Reference(s) }
