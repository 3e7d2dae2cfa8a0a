// Package cleanup removes what a run has left on a broker.
package cleanup
