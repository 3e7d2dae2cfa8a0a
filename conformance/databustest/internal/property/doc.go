// Package property generates histories of several tabs and checks their invariants.
package property
