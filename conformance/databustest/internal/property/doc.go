// Package property runs random histories, sequences of moves by several tabs, and checks their invariants.
package property
