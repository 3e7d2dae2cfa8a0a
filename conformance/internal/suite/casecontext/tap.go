package casecontext

import "context"

// A Tap is told what a case is about to write on a connection, escaped and masked. A transcript is lost if the process dies.
type Tap func(conn, text string)

type tapKey struct{}

// WithTap returns a context whose cases call tap.
func WithTap(ctx context.Context, tap Tap) context.Context {
	return context.WithValue(ctx, tapKey{}, tap)
}

// TapOf returns the tap of a context, or nil.
func TapOf(ctx context.Context) Tap {
	tap, _ := ctx.Value(tapKey{}).(Tap)
	return tap
}
