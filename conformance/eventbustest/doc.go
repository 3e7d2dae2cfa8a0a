// Package eventbustest tests qwen-code-style event buses against the laws in spec/eventbus.yaml.
//
// This package is for authors of a port of that bus. For any other SSE server, use ssetest.
//
// Start with [TestBus], which tests a Go bus from a Go test. The assay command tests a bus in another language through
// an adapter (spec/adapter.md). Both use the same code path, as does the reference.
//
// Bus cases use virtual time and never wait: the adapter reports whether a consumer is blocked.
//
// Plain Server-Sent Events have a package of their own, ssetest. The functions here that concern them forward to it.
package eventbustest
