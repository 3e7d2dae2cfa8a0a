package transport

import "strings"

// Hint returns the likely remedy for a connection that failed with that message; empty if none is known.
func Hint(target Address, reason string) string {
	has := func(words ...string) bool {
		for _, w := range words {
			if strings.Contains(reason, w) {
				return true
			}
		}
		return false
	}
	secure := target.secure()
	switch {
	case target.HostPort == "":
		return ""
	case has("connection refused", "actively refused"):
		return "does the target run, and is " + target.HostPort + " where it listens?"
	case has("no such host"):
		return "is the name right?"
	case secure && has("certificate required", "bad certificate"):
		return "the target wants a client certificate: --cert FILE --key FILE"
	case secure && has("x509:"):
		return "a profile names the authority to trust and the name to verify: tls: {ca: FILE, server-name: NAME}"
	case secure && has("cannot be opened") && has("EOF", "first record does not look like a TLS handshake", "connection reset", "forcibly closed"):
		return "the TLS handshake failed: does " + target.HostPort + " speak TLS?"
	default:
		return ""
	}
}
