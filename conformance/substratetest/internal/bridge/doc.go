// Package bridge is the adapter for the reference engine.
package bridge
