// Package releases tests two packages in a release that has a bug (go.mod), and in the one that fixes it (go test -modfile fixed.mod).
package releases
