package probe

import (
	"github.com/assay/assay/conformance/internal/suite/sse/eventdiff"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A PublishedField is a field other than data that a request to publish may set.
type PublishedField struct {
	Placeholder, Option, Subject string
	Values                       func(*wire.Event) []string
}

// PublishedFields are all of them.
var PublishedFields = []PublishedField{
	{"type", "publish-type", eventdiff.Type, func(e *wire.Event) []string { return e.EventLines }},
	{"id", "publish-id", eventdiff.ID, func(e *wire.Event) []string { return e.IDLines }},
}
