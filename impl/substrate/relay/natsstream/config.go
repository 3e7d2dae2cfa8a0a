package natsstream

import (
	"fmt"
	"slices"
	"strings"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/assay/assay/impl/substrate/wire"
)

// largestMessage is the size of the largest body plus room for its headers.
const largestMessage = wire.MaxBody + 4096

// A ConfigError names a stream setting that makes the stream unusable as a sink.
type ConfigError struct {
	Setting, Problem string
}

func (e *ConfigError) Error() string { return e.Setting + " " + e.Problem }

func (s *Sink) checkConfig() error {
	c := s.config
	tooSmall := fmt.Sprintf("would refuse a large op and block its object: allow %d bytes", largestMessage)
	switch some, _ := s.covered(); {
	case !some:
		return &ConfigError{"Subjects", fmt.Sprintf("%q do not match %s.PEER.OBJECT: add %s.>", c.Subjects, s.prefix, s.prefix)}
	case c.Retention != jetstream.LimitsPolicy:
		return &ConfigError{"Retention", c.Retention.String() + " removes ops, and a restarted server forgets their ids: use Limits"}
	case c.Storage == jetstream.MemoryStorage && c.Replicas <= 1:
		return &ConfigError{"Storage", "in memory loses acknowledged ops in a restart: use file storage"}
	case c.MaxMsgSize > 0 && c.MaxMsgSize < largestMessage:
		return &ConfigError{"MaxMsgSize", tooSmall}
	case s.js.Conn().MaxPayload() < largestMessage:
		return &ConfigError{"max_payload", "of the server " + tooSmall}
	case c.NoAck:
		return &ConfigError{"NoAck", "disables the publish acks that the sink needs: turn it off"}
	case c.Sealed:
		return &ConfigError{"Sealed", "makes the stream read-only: use another stream"}
	}
	return nil
}

// Warnings lists the stream settings that weaken the delivery guarantee without breaking it. A listener logs them when it starts.
func (s *Sink) Warnings() (all []string) {
	c := s.config
	warn := func(applies bool, text string) {
		if applies {
			all = append(all, "stream "+s.stream+" "+text)
		}
	}
	_, every := s.covered()
	warn(!every, "matches the subjects of only some peers or objects")
	warn(c.Replicas <= 1, "has one replica: a power failure loses up to two minutes of ops unless the server's sync_interval is always")
	warn(c.Storage == jetstream.MemoryStorage, "is in memory: ops are lost when its replicas stop together")
	warn(c.PersistMode == jetstream.AsyncPersistMode, "acknowledges ops before writing them: use the default PersistMode")
	warn((c.MaxMsgs > 0 || c.MaxBytes > 0) && c.Discard == jetstream.DiscardOld, "drops old ops when it is full: use DiscardNew")
	warn(c.MaxMsgsPerSubject > 0 && !c.DiscardNewPerSubject, "drops old ops of a busy object: use DiscardNewPerSubject")
	return all
}

// covered reports whether the stream's subjects match some, and all, subjects of the form PREFIX.PEER.OBJECT.
func (s *Sink) covered() (some, every bool) {
	want := strings.Split(s.prefix+".*.*", ".")
	for _, subject := range s.config.Subjects {
		have := strings.Split(subject, ".")
		if last := len(have) - 1; have[last] == ">" && last < len(want) {
			have = append(have[:last], slices.Repeat([]string{"*"}, len(want)-last)...)
		}
		some = some || slices.EqualFunc(have, want, func(h, w string) bool { return h == "*" || w == "*" || h == w })
		every = every || slices.EqualFunc(have, want, func(h, w string) bool { return h == "*" || h == w })
	}
	return some, every
}
