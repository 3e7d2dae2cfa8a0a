// Package databustest tests cross-tab data buses against the laws in spec/databus.yaml. Such a bus elects one owner for each topic,
// using a storage and a channel that all tabs of an origin share.
//
// This package is for authors of a port of cross-tab-worker-databus.
//
// Start with [TestRuntime], which tests a Go bus from a Go test. The assay command tests a bus in another language through an adapter
// (spec/adapter.md). Both use the same code path, as does the reference.
//
// The suite simulates the bus's whole environment: the browser's storage, channel, clock and page events, the server behind each
// transport, and the application. It decides when a write reaches the storage, and when and whether a frame arrives, so cases are
// deterministic and never wait.
package databustest
