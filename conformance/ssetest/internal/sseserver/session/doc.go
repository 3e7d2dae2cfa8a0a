// Package session holds the cases in which named readers join, stall, leave and resume, step by step.
//
// The replay buffer is measured by doubling and bisection. To overflow a subscriber's queue, a case publishes 16 MB, which fills the socket
// buffers, and then as many small events as the profile's limit.
//
// On a slow server these loads are shortened before a case is skipped, unless the profile sets the limit. They also run in full in a
// replay, while a baseline is written, and if the baseline has a result of the case, so that a baseline does not depend on a machine's
// speed.
//
// Two healthy readers are judged beside those that overflow or leave: one joins before them, and one after them.
package session
