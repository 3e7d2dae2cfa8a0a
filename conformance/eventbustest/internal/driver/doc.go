// Package driver drives an event bus through its adapter. It knows no case.
package driver
