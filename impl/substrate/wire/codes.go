package wire

// The error codes that the substrate itself sends in err, reject and establish_fail frames (SUBSTRATE-FINALITY-002).
const (
	BadAddress          = "bad_address"
	RoutingNotSupported = "routing_not_supported"
	BadVerb             = "bad_verb"
	BadFrame            = "bad_frame"
	Unsupported         = "unsupported"
	Unauthorized        = "unauthorized"
	NotParticipant      = "not_participant"
	KindMismatch        = "kind_mismatch"
	AlreadyExists       = "already_exists"
	OpenConflict        = "open_conflict"
	NotAccepted         = "not_accepted"
	OutOfSeq            = "out_of_seq"
	PayloadTooLarge     = "payload_too_large"
	AppError            = "app_error"

	NoSuchObject = "no_such_object"
	Closed       = "closed"
	ObjectFailed = "object_failed"

	QueueFull        = "queue_full"
	RateLimited      = "rate_limited"
	Busy             = "busy"
	StoreUnavailable = "store_unavailable"
)

// ClassOf classifies an error code: terminal means that the op has failed permanently, and objectScope that the object has ended too. An
// unknown code is terminal and does not end the object. The class depends only on the code (SUBSTRATE-FINALITY-001,
// SUBSTRATE-FINALITY-002).
func ClassOf(code string) (terminal, objectScope bool) {
	switch code {
	case NoSuchObject, Closed, ObjectFailed:
		return true, true
	case QueueFull, RateLimited, Busy, StoreUnavailable:
		return false, false
	}
	return true, false
}
