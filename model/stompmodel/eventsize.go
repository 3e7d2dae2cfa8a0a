package stompmodel

import (
	"strconv"
	"strings"
)

// EventSize returns what a queued event costs: the octets of its compact JSON (STOMP-WAIT-002). A body is an array of decimal numbers
// there, so it costs two to four times its length (STOMP-WAIT-003).
func EventSize(e SessionEvent) int {
	switch e.Kind {
	case EventHeartBeat:
		return len(`{"event":"heartbeat"}`)
	case EventReceipt:
		id, _ := e.Frame.Get("receipt-id")
		return len(`{"event":"receipt","id":}`) + stringSize(id)
	}
	name := strings.TrimPrefix(string(e.Kind), "server-")
	size := len(`{"event":,"frame":{"command":,"headers":[],"body":[]}}`) + stringSize(name) + stringSize(e.Frame.Command)
	for _, h := range e.Frame.Headers {
		size += len(`[,]`) + stringSize(h.Name) + stringSize(h.Value)
	}
	for _, octet := range e.Frame.Body {
		var digits [3]byte
		size += len(strconv.AppendInt(digits[:0], int64(octet), 10))
	}
	commas := max(len(e.Frame.Headers)-1, 0) + max(len(e.Frame.Body)-1, 0)
	return size + commas
}

// stringSize returns the length of a JSON string that has only the escapes which it needs.
func stringSize(text string) int {
	size := len(`""`)
	for _, r := range text {
		switch {
		case strings.ContainsRune("\"\\\b\f\n\r\t", r):
			size += len(`\n`)
		case r < ' ':
			size += len(`\u0000`)
		default:
			size += len(string(r))
		}
	}
	return size
}
