// Package property generates histories of an event bus and checks them against the bus model.
package property
