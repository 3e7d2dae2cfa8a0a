package bridge

import (
	"encoding/json"
	"errors"
	"math"
	"time"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// readBounds puts the bounds of the ring that a request names into s.
func readBounds(q driver.NewRequest, s *Settings) error {
	var errs [4]error
	s.MaxRingBytes, errs[0] = goNumber("maxRingBytes", q.MaxRingBytes)
	s.OversizedFrameBytes, errs[1] = goNumber("oversizedFrameThresholdBytes", q.OversizedBytes)
	s.MaxOversizedRingBytes, errs[2] = goNumber("maxOversizedRingBytes", q.MaxOversizedBytes)
	s.OversizedRetention, errs[3] = goRetention(q.OversizedRetentionMs)
	return errors.Join(errs[:]...)
}

// goRetention converts oversizedFrameRetentionMs, in which 0 stands for never.
func goRetention(raw json.RawMessage) (time.Duration, error) {
	if string(raw) == "0" {
		return math.MaxInt64, nil
	}
	ms, err := goNumber("oversizedFrameRetentionMs", raw)
	if retention := time.Duration(ms) * time.Millisecond; retention.Milliseconds() == ms {
		return retention, err
	}
	return 0, &adapter.UnsupportedError{Reason: "a time.Duration cannot hold " + string(raw) + " ms"}
}

func (g *bridge) boundedBus(name string) (BoundedBus, error) {
	bus, err := g.bus(name)
	if err != nil {
		return nil, err
	}
	bounded, ok := bus.(BoundedBus)
	if !ok {
		return nil, &adapter.UnsupportedError{Reason: "the bus is no BoundedBus"}
	}
	return bounded, nil
}

func (g *bridge) retain(q driver.PublishRequest) (any, error) {
	bus, err := g.boundedBus(q.Bus)
	if err != nil {
		return nil, err
	}
	return g.store(q, bus.Retain)
}

func (g *bridge) replayable(q driver.ReplayableRequest) (any, error) {
	bus, err := g.boundedBus(q.Bus)
	if err != nil {
		return nil, err
	}
	return driver.ReplayableReply{Replayable: bus.CanReplayFrom(q.LastEventID)}, nil
}

func (g *bridge) closeClient(q driver.CloseClientRequest) (any, error) {
	bus, err := g.boundedBus(q.Bus)
	if err != nil {
		return nil, err
	}
	return driver.CountReply{Count: bus.CloseClient(q.ClientID)}, nil
}
