// Package judge holds the pure judges of the suite sse-server: functions from what package feed has recorded to symptoms.
package judge

import "github.com/assay/assay/conformance/internal/suite/sse/monitor"

// Reasons that several checks give.
const (
	InOrder       = monitor.ReasonOrder
	Exactly       = monitor.ReasonResume
	NoSkipping    = "a stream that stays open skips no event without notice"
	AfterEviction = "a client whose id has left the replay buffer is told of the gap"
	AfterRestart  = "a client whose id is from before a restart gets what it missed, or is told of the gap"
)

// WhenItLags is the circumstance of a reader whose queue has overflowed.
const WhenItLags = "without notice when a subscriber falls behind"

// The laws of the suite.
const (
	LawStatus     = monitor.LawStatus
	LawType       = monitor.LawType
	LawUTF8       = monitor.LawUTF8
	LawLines      = monitor.LawLines
	LawComplete   = monitor.LawComplete
	LawPrompt     = "SSE-STREAM-006"
	LawGzip       = "SSE-STREAM-007"
	LawKeepAlive  = "SSE-STREAM-008"
	LawReadable   = monitor.LawReadable
	LawDocumented = monitor.LawDocumented
	LawLimit      = "SSE-STREAM-011"
	LawData       = monitor.LawData
	LawForge      = "SSE-DELIVERY-002"
	LawDelivery   = monitor.LawDelivery
	LawResume     = monitor.LawResume
	LawIDs        = "SSE-DELIVERY-005"
	LawIsolation  = "SSE-DELIVERY-006"
	LawGap        = "SSE-DELIVERY-007"
	LawAnnounce   = "SSE-DELIVERY-008"
	LawDeparture  = "SSE-DELIVERY-009"
	LawPrivate    = "SSE-DELIVERY-010"
	LawLeak       = "SSE-DELIVERY-011"
	LawBacklog    = "SSE-DELIVERY-012"
)
