// Package bridge is the adapter around the reference engine.
package bridge
