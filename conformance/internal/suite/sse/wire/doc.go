// Package wire talks HTTP to a server of event streams, byte by byte. It knows no case.
package wire
