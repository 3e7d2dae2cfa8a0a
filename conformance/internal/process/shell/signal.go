package shell

// A Request is what [Signal] asks of a process.
type Request int

// The requests. Terminate goes to the process alone, as a container's runtime sends it, and the others to its children too.
const (
	Terminate Request = iota
	Pause
	Resume
)
