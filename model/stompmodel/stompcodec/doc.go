// Package stompcodec is the codec machine of the STOMP model: it reads and writes frames one octet at a time, straight from the grammar.
//
// It serves Assay's fuzz helpers for decoders. It imports only the standard library, so that go test -fuzz has little to compile. Package
// stompmodel offers all of it under the same names, beside the other machines.
package stompcodec
