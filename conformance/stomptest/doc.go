// Package stomptest judges STOMP 1.0, 1.1 and 1.2 brokers and clients by the laws of spec/stomp.yaml.
//
// Start with [TestBroker] or [TestClient], which judge a target inside a Go test. [Server] and [Client] return the suites for
// conformance.Run.
package stomptest
