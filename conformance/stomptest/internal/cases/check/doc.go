// Package check is what the STOMP cases are written with: sessions whose steps are prerequisites, and checks that hand the record to a
// judge when they fail.
package check
