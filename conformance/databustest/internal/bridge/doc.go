// Package bridge is the adapter around a data bus written in Go: it simulates the browser.
package bridge
