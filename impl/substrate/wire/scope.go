package wire

import "slices"

// AnyVerb is the wildcard that matches every verb in a Matrix.
const AnyVerb = "*"

// A Matrix maps each scope (a named permission) to the verbs that it allows.
type Matrix map[string][]string

// ScopeAllows reports whether any of scopes allows the verb. A scope missing from the matrix allows nothing. This is the only definition
// of the rule (SUBSTRATE-AUTHZ-006, SUBSTRATE-AUTHZ-007).
func ScopeAllows(m Matrix, scopes []string, verb string) bool {
	return slices.ContainsFunc(scopes, func(scope string) bool {
		return slices.ContainsFunc(m[scope], func(allowed string) bool { return allowed == verb || allowed == AnyVerb })
	})
}
