// Package cddltest validates CBOR against a CDDL grammar (RFC 8610), for tests that check a codec and its grammar against each other.
// Start with [Parse] and [Grammar.Match].
//
// This package serves Assay's own tests. Users do not need it.
//
// It supports the subset of CDDL that spec/substrate.cddl uses: rules, groups, maps, arrays of one repeated type, choices, literals,
// ranges, and the controls .size, .regexp and .lt. A key written with a colon implies a cut: if the key is present, its value must match.
// Parse rejects anything else, so that no part of a grammar is silently ignored.
package cddltest
