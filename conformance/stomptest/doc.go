// Package stomptest tests STOMP 1.0, 1.1 and 1.2 brokers and clients against the laws in spec/stomp.yaml.
//
// Start with [TestBroker] or [TestClient], which test a target from a Go test. [Server] and [Client] return the suites
// for conformance.Run.
package stomptest
