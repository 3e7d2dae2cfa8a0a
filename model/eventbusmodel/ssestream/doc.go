// Package ssestream is the model of an SSE body: it reads text/event-stream as the HTML standard says.
//
// It serves Assay's fuzz helpers for parsers. It imports only the standard library, so that go test -fuzz has little to compile. Package
// eventbusmodel offers all of it under the same names, beside the model of the bus.
package ssestream
