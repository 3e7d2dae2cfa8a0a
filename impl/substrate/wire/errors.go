package wire

import (
	"fmt"
	"strings"
)

// A Rule is the reason why bytes cannot be decoded as a frame, or a frame cannot be encoded.
type Rule uint8

// The rules. The decoder can report all of them except Unlisted.
const (
	// Oversize is a message larger than MaxFrame.
	Oversize Rule = iota + 1
	// Truncated is a message that ends inside an item, or declares a length greater than the bytes that remain.
	Truncated
	// Trailing is extra bytes after the top-level item.
	Trailing
	// Indefinite is an item of indefinite length, or the break that ends one.
	Indefinite
	// NotShortest is an integer or a length that has a shorter form.
	NotShortest
	// Reserved is an item head whose additional-information value is reserved in CBOR.
	Reserved
	// Tagged is a CBOR tag.
	Tagged
	// Float is a floating point number.
	Float
	// Negative is a negative integer.
	Negative
	// Simple is a simple value other than false and true.
	Simple
	// NotUTF8 is text that is not UTF-8.
	NotUTF8
	// KeyType is a map key that is not text.
	KeyType
	// Duplicate is a key that occurs twice in one map.
	Duplicate
	// Unsorted is a map key that sorts before the previous key.
	Unsorted
	// TooDeep is nesting beyond MaxDepth.
	TooDeep
	// TooManyPairs is a map of more than MaxPairs pairs.
	TooManyPairs
	// TooManyUnknown is an envelope with more than MaxUnknown unknown keys.
	TooManyUnknown
	// Shape is a message that is not a map of env (a map) and optionally body (a byte string).
	Shape
	// Unlisted is a field with a value that Has does not list; only Append reports it.
	Unlisted
	// Library is an error from the CBOR library that the rules above do not cover. No input is known to cause it.
	Library
)

// String returns the rule in lower case with dashes, such as "not-shortest".
func (r Rule) String() string {
	names := [...]string{
		Oversize: "oversize", Truncated: "truncated", Trailing: "trailing", Indefinite: "indefinite", NotShortest: "not-shortest",
		Reserved: "reserved", Tagged: "tagged", Float: "float", Negative: "negative", Simple: "simple", NotUTF8: "not-utf8",
		KeyType: "key-type", Duplicate: "duplicate", Unsorted: "unsorted", TooDeep: "too-deep", TooManyPairs: "too-many-pairs",
		TooManyUnknown: "too-many-unknown", Shape: "shape", Unlisted: "unlisted", Library: "library",
	}
	if r == 0 || int(r) >= len(names) {
		return "unknown-rule"
	}
	return names[r]
}

// law returns the id of the law that the rule enforces.
func (r Rule) law() string {
	switch r {
	case Oversize:
		return "SUBSTRATE-LIMIT-001"
	case TooDeep, TooManyPairs:
		return "SUBSTRATE-CODEC-004"
	case TooManyUnknown:
		return "SUBSTRATE-WIRE-005"
	case Shape:
		return "SUBSTRATE-WIRE-001"
	case Unlisted:
		return "SUBSTRATE-CODEC-001"
	}
	return "SUBSTRATE-CODEC-003"
}

// Close codes for messages that cannot be decoded.
const (
	// CloseProtocol is for a message that is not a frame (SUBSTRATE-WIRE-006).
	CloseProtocol = 4004
	// CloseOversize is for a message larger than MaxFrame (SUBSTRATE-LIMIT-001).
	CloseOversize = 4009
)

// Error is the type of all encoding and decoding errors. Use errors.As to reach it.
type Error struct {
	Rule Rule
	// Offset is the zero-based position of the faulty byte, or -1 for an error from Append.
	Offset int
	// Limit and Found are the limit and the value that exceeded it, if any: bytes for Oversize and Truncated, and otherwise pairs,
	// unknown keys or depth.
	Limit, Found uint64
	// Field is the faulty field, if an error from Append concerns one.
	Field Fields
	// Cause is the CBOR library's error, if any.
	Cause error
}

// CloseCode returns the code for closing the connection that carried the message.
func (e *Error) CloseCode() uint16 {
	if e.Rule == Oversize {
		return CloseOversize
	}
	return CloseProtocol
}

// Error returns a one line description: the rule, the position, the limit and what was found.
func (e *Error) Error() string {
	var b strings.Builder
	b.WriteString("substrate frame: ")
	b.WriteString(e.Rule.String())
	if e.Field != 0 {
		b.WriteString(" " + e.Field.String())
	}
	if e.Offset >= 0 {
		fmt.Fprintf(&b, " at octet %d", e.Offset)
	}
	if e.Limit != 0 || e.Found != 0 {
		fmt.Fprintf(&b, " (limit %d, found %d)", e.Limit, e.Found)
	}
	fmt.Fprintf(&b, " [%s]", e.Rule.law())
	if e.Cause != nil {
		b.WriteString(": " + e.Cause.Error())
	}
	return b.String()
}

// Unwrap returns Cause.
func (e *Error) Unwrap() error { return e.Cause }
