package sseproxy

import (
	"bytes"
	"regexp"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// upstreamComment differs from what a relay would write by itself.
const upstreamComment = "upstream-keep-alive"

var (
	dropsComments = misbehaves(conformance.SymptomMissing, "comment", "Drops the upstream's comments")
	commentLine   = regexp.MustCompile(`(^|[\r\n]):`)
)

func (x *exchange) hasUpstreamComment() bool {
	return bytes.Contains(x.received, []byte(upstreamComment))
}

// keepAliveWindow is as much of the case's time as can be spared. By default that is just over 15 s, the interval that the HTML
// standard suggests.
func (t *T) keepAliveWindow() time.Duration { return t.Profile().Timing().Case * 4 / 5 }

// sendsOwnKeepAlive goes on watching a stream on which the upstream's comment has not arrived, and reports whether the relay writes
// to it by itself. Such a relay has no need to pass comments on.
func (x *exchange) sendsOwnKeepAlive() bool {
	before := len(x.received)
	wrote := x.await(x.t.keepAliveWindow()-wire.ShortReply(x.t.T.T), func() bool { return len(x.received) > before })
	// What a relay writes as it gives up on the stream is no keep-alive.
	return wrote && !x.await(x.t.Timing().Quiet, x.ended) && !x.hasUpstreamComment()
}
