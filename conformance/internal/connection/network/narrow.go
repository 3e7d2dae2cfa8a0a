package network

import (
	"context"
	"syscall"
)

// The kernel sizes a sender's buffer by the segment size that its peer announces. On loopback that comes to megabytes, all of which a test
// would have to send before the server notices that a client does not read.
const narrowSegment, narrowBuffer = 536, 4 << 10

type narrowKey struct{}

// Narrow returns a context whose connections have small buffers in the direction towards Assay.
func Narrow(ctx context.Context) context.Context { return context.WithValue(ctx, narrowKey{}, true) }

// IsNarrow reports whether ctx comes from [Narrow].
func IsNarrow(ctx context.Context) bool { return ctx.Value(narrowKey{}) != nil }

// Prepare sets the options that ctx asks for on a socket that is not connected yet.
func Prepare(ctx context.Context, _, _ string, socket syscall.RawConn) error {
	if !IsNarrow(ctx) {
		return nil
	}
	return socket.Control(narrow)
}
