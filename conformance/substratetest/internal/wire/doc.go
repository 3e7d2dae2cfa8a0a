// Package wire talks to a substrate peer with its own WebSocket, codec and handshake code. It contains no test cases.
package wire
