// Package releases tests each of some packages in a release that has a bug (go.mod), and in the one that fixes it (go test -modfile fixed.mod).
//
// This package serves Assay's own lab. Users do not need it.
package releases
