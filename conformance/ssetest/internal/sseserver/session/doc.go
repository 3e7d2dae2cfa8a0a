// Package session holds the cases in which named readers join, stall, leave and resume, step by step.
//
// The replay buffer is measured by doubling and bisection. To overflow a subscriber's queue, a case publishes 16 MB, which fills the socket
// buffers, and then as many small events as the profile's limit.
package session
