package stomptest

import (
	"github.com/assay/assay/conformance/stomptest/internal/wire"
)

// A Section is the STOMP part of a profile. The zero value suits a server that needs no credentials and names destinations /queue/NAME
// and /topic/NAME.
type Section = wire.Section

// Headers are extra headers for every frame of a command. The fields Connect, Send and Subscribe map names to values.
type Headers = wire.Headers

// Destinations are existing queues and topics, for a server that creates none on demand. A run consumes any messages in them.
type Destinations = wire.Destinations
