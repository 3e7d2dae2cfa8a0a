package substratemodel

import (
	"regexp"
	"strings"
)

// The patterns match the whole string: not even a line feed may follow.
var (
	addressToken = regexp.MustCompile(`\A[a-z0-9._/-]{1,128}\z`)
	idToken      = regexp.MustCompile(`\A[A-Za-z0-9_-]{1,64}\z`)
	codeToken    = regexp.MustCompile(`\A[a-z0-9_]{1,64}\z`)
)

// wireAddress returns the error code for an invalid address, or "". SUBSTRATE-ADDR-001, SUBSTRATE-ADDR-002, SUBSTRATE-ADDR-003
func wireAddress(s string) string {
	switch {
	case strings.Contains(s, "@"):
		return "routing_not_supported"
	case !addressToken.MatchString(s):
		return "bad_address"
	}
	return ""
}

func wireID(s string) bool   { return idToken.MatchString(s) }
func wireCode(s string) bool { return codeToken.MatchString(s) }

// A CodeClass tells the receiver of an err or a reject how to treat its code. SUBSTRATE-FINALITY-001
type CodeClass string

// The classes of error codes.
const (
	TerminalOp     CodeClass = "terminal-op"
	TerminalObject CodeClass = "terminal-object"
	Retryable      CodeClass = "retryable"
)

// ClassOf returns the class of a code. An unknown code fails the operation but not the object. SUBSTRATE-FINALITY-002
func ClassOf(code string) CodeClass {
	switch code {
	case "no_such_object", "closed", "object_failed":
		return TerminalObject
	case "queue_full", "rate_limited", "busy", "store_unavailable":
		return Retryable
	}
	return TerminalOp
}
