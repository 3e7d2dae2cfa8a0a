// Package generator makes sessions of random choices, and says which steps make sense at a place. It does no I/O.
//
// Each session turns on a random part of the protocol, with its own weights (Groce and others, "Swarm Testing", ISSTA 2012). Counts and
// sizes cluster at 0, 1, and powers of two and of ten.
//
// A saved input of go test -fuzz is a list of such choices. It keeps its meaning only while they are drawn in the same order, so a new
// choice belongs in a new [Recipe], or in the part of one that only a campaign uses.
package generator
