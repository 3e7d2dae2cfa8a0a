// Package peer holds the cases for peers that listen on a WebSocket, by law group.
package peer
