package stomptest

import (
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A Section is what a profile says of a STOMP server. The zero value suits one that needs no credentials and spells destinations
// /queue/NAME and /topic/NAME.
type Section = wire.Section

// Headers are added to each frame of a command: the fields Connect, Send and Subscribe map names to values.
type Headers = wire.Headers

// Destinations are existing queues and topics, for a server that creates none on demand. A run consumes whatever is in them.
type Destinations = wire.Destinations
