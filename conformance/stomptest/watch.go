package stomptest

import (
	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/application/recording"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// Watcher returns what [conformance.Watch] needs to judge the traffic between STOMP clients and a broker, over TCP or WebSocket.
func Watcher() *conformance.Watcher {
	suite := Server()
	suite.Title = "STOMP traffic"
	return &conformance.Watcher{
		Suite: suite, NewMonitor: newWatching,
		Laws: map[conformance.Side][]string{
			conformance.ClientSide: monitor.Laws(conformance.ClientSide), conformance.ServerSide: monitor.Laws(conformance.ServerSide),
		},
	}
}

func newWatching(cfg conformance.MonitorConfig) conformance.Monitor {
	if !cfg.Record {
		return monitor.NewWatching(cfg, nil)
	}
	r := recording.New(cfg.Bodies)
	return recordingMonitor{monitor.NewWatching(cfg, r.Open), r}
}

type recordingMonitor struct {
	monitor.Watching
	recorder *recording.Recorder
}

// SaveRecording writes the scenarios into dir, and returns what a report says of them.
func (m recordingMonitor) SaveRecording(dir string, mask func(string) string) ([]conformance.Note, error) {
	return m.recorder.Save(dir, mask)
}
