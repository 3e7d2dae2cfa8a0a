// Package plain is a fast path for reading the JSON that the data bus writes: no white space, and names in printable ASCII without
// escapes. Callers fall back to encoding/json for any other input, so the package affects only speed.
//
// This package is a part of the reference data bus. Programs start from package databus.
package plain

// Text parses the quoted string at the start of rest, and returns it and the remaining input. It reports false if there is no string, or
// if the string contains escapes or bytes outside printable ASCII.
func Text(rest string) (text, after string, ok bool) {
	if len(rest) == 0 || rest[0] != '"' {
		return "", "", false
	}
	for i := 1; i < len(rest); i++ {
		switch c := rest[i]; {
		case c == '"':
			return rest[1:i], rest[i+1:], true
		case c == '\\' || c < 0x20 || c > 0x7e:
			return "", "", false
		}
	}
	return "", "", false
}
