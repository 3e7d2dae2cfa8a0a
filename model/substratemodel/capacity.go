package substratemodel

// A CapacityError is what a step panics with if its result does not fit into the state, whose size is fixed so that states can be compared.
// It shows a limit of the model, not a fault of the protocol.
type CapacityError string

func (e CapacityError) Error() string { return string(e) }
