// Package bridge is the adapter for a data bus written in Go. It simulates the browser around the bus.
package bridge
