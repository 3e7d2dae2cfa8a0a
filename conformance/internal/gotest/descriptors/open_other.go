//go:build !linux && !darwin

package descriptors

// open finds nothing, since these systems do not list the descriptors of a process.
func open() table { return table{} }
