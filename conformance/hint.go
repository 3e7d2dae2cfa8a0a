package conformance

import "strings"

// lateCloseHint returns the remedy for a verdict that moved because the target closed a connection late; empty for any other.
func lateCloseHint(res CaseResult) string {
	for _, f := range res.Findings {
		if f.Timed && strings.Contains(f.Seen, "still open") {
			return "; the target closes late: if that is intended, raise deadlines.close in the profile"
		}
	}
	return ""
}

// hint returns what a person should look at when the probe of a target failed for a reason; empty if nothing is known.
func hint(target Target, reason string) string {
	has := func(words ...string) bool {
		for _, w := range words {
			if strings.Contains(reason, w) {
				return true
			}
		}
		return false
	}
	secure := target.Scheme == "tls" || target.Scheme == "wss" || target.Scheme == "https"
	switch {
	case has("connection refused", "actively refused"):
		return "does the target run, and is " + target.Address + " where it listens?"
	case has("no such host"):
		return "is the name right?"
	case secure && has("certificate required", "bad certificate"):
		return "the target wants a client certificate: --cert FILE --key FILE"
	case secure && has("x509:"):
		return "a profile names the authority to trust and the name to verify: tls: {ca: FILE, server-name: NAME}"
	case secure && has("cannot be opened") && has("EOF", "first record does not look like a TLS handshake", "connection reset", "forcibly closed"):
		return "the TLS handshake failed: does " + target.Address + " speak TLS?"
	default:
		return ""
	}
}
