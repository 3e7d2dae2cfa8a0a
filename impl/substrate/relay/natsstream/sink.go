// Package natsstream implements a relay edge's sink and feed on NATS JetStream. Start with [NewSink] and [NewFeed].
//
// This package is for programs that run package substrate as a relay edge.
//
// Subjects are PREFIX.PEER.OBJECT. Each "." in a peer id or address is replaced by "=", which neither can contain. A message's metadata
// is in its headers; its data is the unchanged body of the op or event.
//
// By default a NATS server acknowledges a message at once and syncs its files every two minutes, so a power failure can lose acknowledged
// ops. Set sync_interval to always in the server's jetstream block, or use three replicas that do not lose power together.
package natsstream

import (
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"
	"unicode"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/assay/assay/impl/substrate/relay"
)

// Headers of a message.
const (
	HeaderKind      = "Substrate-Kind"
	HeaderObj       = "Substrate-Obj"
	HeaderObjKind   = "Substrate-Obj-Kind"
	HeaderPeer      = "Substrate-Peer"
	HeaderID        = "Substrate-Id"
	HeaderSeq       = "Substrate-Seq"
	HeaderCode      = "Substrate-Code"
	HeaderMsg       = "Substrate-Msg"
	HeaderMsgBase64 = "Substrate-Msg-Base64" // added when HeaderMsg would lose line breaks or surrounding spaces
	HeaderNoBody    = "Substrate-No-Body"    // present if the body is absent, as opposed to empty
	HeaderPrev      = "Substrate-Prev"       // seq of the same object's previous event
)

// A Sink stores ops in a stream. JetStream's message ids deduplicate them by peer, class and id.
type Sink struct {
	js     jetstream.JetStream
	stream string
	prefix string
	window time.Duration
	config *jetstream.StreamConfig
}

// NewSink returns a sink for a stream whose subjects are PREFIX.>. If the stream's duplicate window is shorter than [relay.Window], an op
// resent later would be stored twice, so the error is a [*relay.ForgetfulError] (SUBSTRATE-RELAY-007). Other settings that break
// exactly-once storage give a [*ConfigError]. See also [Sink.Warnings].
func NewSink(ctx context.Context, js jetstream.JetStream, stream, prefix string) (*Sink, error) {
	s, err := js.Stream(ctx, stream)
	if err != nil {
		return nil, fmt.Errorf("sink: stream %s: %w", stream, err)
	}
	sink := &Sink{js: js, stream: stream, prefix: prefix, window: s.CachedInfo().Config.Duplicates, config: &s.CachedInfo().Config}
	if err := errors.Join(relay.Check(sink), sink.checkConfig()); err != nil {
		return nil, fmt.Errorf("sink: stream %s: %w", stream, err)
	}
	return sink, nil
}

// Remembers returns the duplicate window of the stream.
func (s *Sink) Remembers() time.Duration { return s.window }

// Store publishes op and waits for the stream's acknowledgement.
func (s *Sink) Store(ctx context.Context, op relay.Op) (relay.Stored, error) {
	m := message(
		subject(s.prefix, op.Peer, op.Obj), op.Body,
		header{HeaderPeer, op.Peer}, header{HeaderKind, op.Kind}, header{HeaderObj, op.Obj}, header{HeaderObjKind, op.ObjKind},
		header{HeaderID, op.ID}, header{HeaderSeq, strconv.FormatUint(op.Seq, 10)}, header{HeaderCode, op.Code}, header{HeaderMsg, op.Msg},
	)
	class := "op"
	if op.Answer {
		class = "answer"
	}
	// A peer id contains no slash, so the message id is unambiguous.
	ack, err := s.js.PublishMsg(ctx, m, jetstream.WithMsgID(op.Peer+"/"+class+"/"+op.ID), jetstream.WithExpectStream(s.stream))
	if err != nil {
		return relay.Stored{}, fmt.Errorf("store %s %s of %s: %w", op.Kind, op.ID, op.Obj, err)
	}
	return relay.Stored{Seq: ack.Sequence, Duplicate: ack.Duplicate}, nil
}

type header struct{ name, value string }

// message builds a NATS message, omitting empty headers.
func message(subject string, body []byte, headers ...header) *nats.Msg {
	m := nats.NewMsg(subject)
	m.Data = body
	for _, h := range headers {
		if h.value != "" {
			m.Header.Set(h.name, h.value)
		}
		if h.name == HeaderMsg && (strings.TrimSpace(h.value) != h.value || strings.ContainsFunc(h.value, unicode.IsControl)) {
			m.Header.Set(HeaderMsgBase64, base64.StdEncoding.EncodeToString([]byte(h.value)))
		}
	}
	if body == nil {
		m.Header.Set(HeaderNoBody, "1")
	}
	return m
}

// MsgOf returns the exact Msg of a stored op or event.
func MsgOf(h nats.Header) string {
	if exact, err := base64.StdEncoding.DecodeString(h.Get(HeaderMsgBase64)); err == nil && len(exact) > 0 {
		return string(exact)
	}
	return h.Get(HeaderMsg)
}

// subject returns the NATS subject for an object's messages.
func subject(prefix, peer, obj string) string {
	token := strings.NewReplacer(".", "=")
	return prefix + "." + token.Replace(peer) + "." + token.Replace(obj)
}
