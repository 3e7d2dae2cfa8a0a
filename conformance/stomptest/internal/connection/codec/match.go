package codec

import "slices"

// A Match tells whether a frame is the one waited for.
type Match func(*Frame) bool

// Is matches frames by command and header values.
func Is(command string, kv ...string) Match {
	return func(f *Frame) bool {
		if f.Command != command {
			return false
		}
		for i := 0; i+1 < len(kv); i += 2 {
			if v, ok := f.Lookup(kv[i]); !ok || v != kv[i+1] {
				return false
			}
		}
		return true
	}
}

// HasBody matches a MESSAGE with that body.
func HasBody(body string) Match {
	return func(f *Frame) bool { return f.Command == "MESSAGE" && string(f.Body) == body }
}

// AnyFrame matches every frame.
func AnyFrame(*Frame) bool { return true }

// FromServer reports whether a frame has the command of a server.
func FromServer(f *Frame) bool {
	return slices.Contains([]string{"CONNECTED", "MESSAGE", "RECEIPT", "ERROR"}, f.Command)
}
