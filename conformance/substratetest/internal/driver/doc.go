// Package driver drives nodes of the substrate through their adapter. It knows no case.
package driver
