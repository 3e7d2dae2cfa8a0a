// Package place gives a case its destinations and its other names: fresh ones, or those that the profile lists. It also keeps what a
// run has left in them.
package place
