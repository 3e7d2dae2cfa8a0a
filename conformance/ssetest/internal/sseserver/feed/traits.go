package feed

import (
	"time"

	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// Traits is what the probe tells the cases.
type Traits struct {
	HTTP2 bool
	Sign  Sign
	Bare  bool          // an event's data is the published text and nothing else
	Delay time.Duration // from publishing to arrival; without publishing, until the first event
	Depth int           // how many missed events are promised or were seen to be replayed
	// PerEvent is how long it takes to publish an event or, without publishing, to wait for the next.
	PerEvent time.Duration
	Own      OwnEvents
	Shown    []string // the headlines that the plainest exchange has

	IDPlace wire.IDPlace

	HeadAtOnce bool // a stream is answered before anything is published
}

// Options that cases need; spec/profile.md explains them.
const (
	HasEvents    = "events"
	HasPublish   = wire.WebPublish
	HasWitness   = "witness"
	HasFanOut    = "fan-out"
	HasIDs       = "ids"
	HasReplay    = "replay"
	HasKeepAlive = "keep-alive"
	HasAnswers   = "answers"
	HasLossless  = "lossless"
	HasOther     = "other"
	HasReplicas  = "replicas"
)

// OwnEvents are what the probe has learnt of a feed that makes its own events.
type OwnEvents struct {
	Identity
	Interval time.Duration // from one batch of events to the next
	Size     int           // octets of an event
	// OwnTimers says that two streams get an event at different times. Each may then sample the latest value, and skip others.
	OwnTimers bool
	// Divided says that the first stream has lost events to the second.
	Divided bool
}
