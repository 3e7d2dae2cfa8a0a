// Package peer holds the test cases for peers that listen on a WebSocket, grouped by law.
package peer
