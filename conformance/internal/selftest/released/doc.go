// Package released tests that what was built on a release, or stored by one, still works. docs/compatibility.md has the promises.
//
// The files in testdata were written by the build of 411b4f3, and those in a folder by the release that it is named after. Never
// write them again with a later one.
package released
