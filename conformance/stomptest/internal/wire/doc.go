// Package wire talks STOMP to a target: frames, a tolerant reader, sessions and the probe. It knows no case.
package wire
