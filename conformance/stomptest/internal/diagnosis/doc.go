// Package diagnosis takes a finished attempt of a STOMP case, and plays experiments that find what its failure needs. It also makes
// the script that shows the failure. The suite hands it to the runner as [conformance.Suite.Diagnose], and no case knows it.
package diagnosis
