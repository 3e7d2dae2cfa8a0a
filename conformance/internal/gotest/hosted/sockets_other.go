//go:build !unix

package hosted

// openSockets finds none, since these systems do not list the descriptors of a process.
func openSockets() (listening, dialled map[int]bool) { return nil, nil }
