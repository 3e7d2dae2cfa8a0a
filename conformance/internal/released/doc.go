// Package released tests that what was built on the release, or stored by it, still works. docs/compatibility.md has the promises.
//
// The files in testdata were written by the released build. Never write them again with a later one.
package released
