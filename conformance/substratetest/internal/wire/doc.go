// Package wire talks to a peer of the substrate with its own WebSocket, codec and handshake. It knows no case.
package wire
