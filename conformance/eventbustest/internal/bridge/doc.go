// Package bridge is the adapter around an event bus written in Go, the reference included.
package bridge
