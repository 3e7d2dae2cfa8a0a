package backend

// A Kind is a place where a transport can run.
type Kind string

// The places where a transport can run.
const (
	Shared     Kind = "shared worker"
	Dedicated  Kind = "dedicated worker"
	MainThread Kind = "main thread"
)

// A Mode is the application's preference for a kind of worker.
type Mode string

// The preferences that an application can state. The empty mode means [ModeDedicated].
const (
	ModeDedicated Mode = "dedicated"
	ModeShared    Mode = "shared"
	ModeAuto      Mode = "auto"
)

// A ModeError reports an unknown [Mode].
type ModeError struct {
	Mode Mode
}

// Error returns a one line description.
func (e *ModeError) Error() string {
	return "databus backend: pick: unknown worker mode " + string(e.Mode)
}

// Chain returns the kinds in the order in which they are tried (DATABUS-DEGRADE-004). It fails with a [*ModeError].
func Chain(mode Mode) ([]Kind, error) {
	switch mode {
	case ModeShared, ModeAuto:
		return []Kind{Shared, Dedicated, MainThread}, nil
	case ModeDedicated, "":
		return []Kind{Dedicated, Shared, MainThread}, nil
	}
	return nil, &ModeError{mode}
}

// Pick returns the first kind in the mode's [Chain] for which works returns true. works is not called for the main thread, which is
// always available. The error is a [*ModeError].
func Pick(mode Mode, works func(Kind) bool) (Kind, error) {
	chain, err := Chain(mode)
	if err != nil {
		return "", err
	}
	for _, kind := range chain {
		if kind == MainThread || works(kind) {
			return kind, nil
		}
	}
	panic("databus backend: the fallback chain does not end with the main thread")
}
