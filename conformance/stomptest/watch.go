package stomptest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/monitor"
)

// Watcher returns what [conformance.Watch] needs to judge the traffic between STOMP clients and a broker, over TCP or WebSocket.
func Watcher() *conformance.Watcher {
	suite := Server()
	suite.Title = "STOMP traffic"
	return &conformance.Watcher{
		Suite: suite, NewMonitor: monitor.NewWatching,
		Laws: map[conformance.Side][]string{
			conformance.ClientSide: monitor.Laws(conformance.ClientSide), conformance.ServerSide: monitor.Laws(conformance.ServerSide),
		},
	}
}
