// Package driver drives the tabs of an origin through their adapter. It knows no case.
package driver
