package natsstream

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"sync"
	"time"

	"github.com/nats-io/nats.go/jetstream"

	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/wire"
)

// maxContended limits how often Publish retries after losing a race with another publisher of the same object.
const maxContended = 16

// A Publisher appends events to the streams of objects.
type Publisher struct {
	js     jetstream.JetStream
	stream string
	prefix string
}

// NewPublisher returns a Publisher for a JetStream stream whose subjects are PREFIX.>.
func NewPublisher(js jetstream.JetStream, stream, prefix string) *Publisher {
	return &Publisher{js, stream, prefix}
}

// Publish appends an event and returns its seq. The event records its predecessor's seq, so that a reader can tell a lost or trimmed
// event from a gap left by other objects' events. Publish returns JetStream's error, also after losing maxContended races with other
// publishers. An event that [relay.Message.Validate] refuses is not stored.
//
// After an error the event may still have been stored, or be stored later. An event with an id is safe to publish again: within the
// stream's duplicate window each object accepts a kind and id once, and Publish returns the original seq. Without an id, a retry can
// store a duplicate.
func (p *Publisher) Publish(ctx context.Context, peer, obj string, says relay.Message) (uint64, error) {
	if err := errors.Join(wire.ValidAddress(peer), wire.ValidAddress(obj), says.Validate()); err != nil {
		return 0, fmt.Errorf("publish to %q of %q: %w", obj, peer, err)
	}
	s, err := p.js.Stream(ctx, p.stream)
	if err != nil {
		return 0, fmt.Errorf("publish to %s: %w", obj, err)
	}
	at := subject(p.prefix, peer, obj)
	var options []jetstream.PublishOpt
	if says.ID != "" {
		// Subjects and kinds contain no colon, so the message id is unambiguous.
		options = append(options, jetstream.WithMsgID(at+":"+cmp.Or(says.Kind, "send")+":"+says.ID))
	}
	for range maxContended {
		last, prev, e := before(ctx, s, at)
		if e != nil {
			return 0, fmt.Errorf("publish to %s: %w", obj, e)
		}
		m := message(at, says.Body, header{HeaderKind, says.Kind}, header{HeaderID, says.ID}, header{HeaderCode, says.Code}, header{HeaderMsg, says.Msg})
		m.Header.Set(HeaderPrev, strconv.FormatUint(prev, 10))
		var ack *jetstream.PubAck
		if ack, err = p.js.PublishMsg(ctx, m, append(options, jetstream.WithExpectLastSequencePerSubject(last))...); err == nil {
			return ack.Sequence, nil
		}
		var api *jetstream.APIError
		if !errors.As(err, &api) || api.ErrorCode != jetstream.JSErrCodeStreamWrongLastSequence && api.ErrorCode != jetstream.JSErrCodeStreamWrongLastSequenceConstant {
			break
		}
	}
	return 0, fmt.Errorf("publish to %s: %w", obj, err)
}

// before returns the seq of a subject's last message, or 0, and the prev for its next message. If the subject has no messages, earlier
// ones may have been trimmed, so prev is the seq just below the stream's first. That may report a false gap, but a prev of 0 could hide a
// real one (SUBSTRATE-FEED-006).
func before(ctx context.Context, s jetstream.Stream, at string) (last, prev uint64, err error) {
	switch m, err := s.GetLastMsgForSubject(ctx, at); {
	case err == nil:
		return m.Sequence, m.Sequence, nil
	case !errors.Is(err, jetstream.ErrMsgNotFound):
		return 0, 0, err
	}
	info, err := s.Info(ctx)
	if err != nil {
		return 0, 0, err
	}
	return 0, max(info.State.FirstSeq, 1) - 1, nil
}

// A Feed reads a stream that a [Publisher] writes.
type Feed struct {
	js     jetstream.JetStream
	stream string
	prefix string
}

// NewFeed returns a Feed for a JetStream stream whose subjects are PREFIX.>.
func NewFeed(js jetstream.JetStream, stream, prefix string) *Feed { return &Feed{js, stream, prefix} }

// An UnlinkedError reports a stream message without a valid [HeaderPrev]. It was not written by a [Publisher], and a reader cannot tell
// whether earlier events are missing.
type UnlinkedError struct {
	Stream string
	Seq    uint64
}

func (e *UnlinkedError) Error() string {
	return fmt.Sprintf("message %d of stream %s has no valid %s header: a feed can carry only messages written by this package's publisher", e.Seq, e.Stream, HeaderPrev)
}

// Unwrap returns a [*relay.UnreadableError], which tells an edge that it can skip the message and continue.
func (e *UnlinkedError) Unwrap() error { return &relay.UnreadableError{Seq: e.Seq} }

// Resume reads an object's events, starting at the given seq.
func (f *Feed) Resume(ctx context.Context, peer, obj string, from uint64) (relay.Events, error) {
	c, err := f.js.OrderedConsumer(ctx, f.stream, jetstream.OrderedConsumerConfig{
		FilterSubjects: []string{subject(f.prefix, peer, obj)},
		DeliverPolicy:  jetstream.DeliverByStartSequencePolicy,
		OptStartSeq:    max(from, 1),
	})
	if err != nil {
		return nil, fmt.Errorf("resume %s from %d: %w", obj, from, err)
	}
	messages, err := c.Messages()
	if err != nil {
		f.delete(c)
		return nil, fmt.Errorf("resume %s from %d: %w", obj, from, err)
	}
	return &events{messages: messages, stream: f.stream, from: max(from, 1), delete: func() { f.delete(c) }}, nil
}

// delete removes a consumer. Where that fails, the server removes it after five idle minutes.
func (f *Feed) delete(c jetstream.Consumer) {
	ctx, cancel := context.WithTimeout(context.Background(), 2*time.Second)
	defer cancel()
	if info := c.CachedInfo(); info != nil {
		_ = f.js.DeleteConsumer(ctx, f.stream, info.Name)
	}
}

type events struct {
	messages jetstream.MessagesContext
	stream   string
	from     uint64
	delete   func()
	once     sync.Once
}

// Next returns the next event. Trimmed is set if its predecessor was in the requested range but was not delivered.
func (e *events) Next(ctx context.Context) (relay.Event, error) {
	m, err := e.messages.Next(jetstream.NextContext(ctx))
	if errors.Is(err, jetstream.ErrMsgIteratorClosed) {
		return relay.Event{}, relay.ErrClosed
	}
	if err != nil {
		return relay.Event{}, fmt.Errorf("feed from %s: %w", e.stream, err)
	}
	meta, err := m.Metadata()
	if err != nil {
		return relay.Event{}, fmt.Errorf("feed from %s: %w", e.stream, err)
	}
	h := m.Headers()
	ev := relay.Event{Seq: meta.Sequence.Stream, Message: relay.Message{
		Kind: h.Get(HeaderKind), ID: h.Get(HeaderID), Code: h.Get(HeaderCode), Msg: MsgOf(h), Body: m.Data(),
	}}
	if ev.Prev, err = strconv.ParseUint(h.Get(HeaderPrev), 10, 64); err != nil || ev.Prev >= ev.Seq {
		e.from = ev.Seq + 1
		return relay.Event{}, &UnlinkedError{e.stream, ev.Seq}
	}
	switch {
	case h.Get(HeaderNoBody) != "":
		ev.Body = nil
	case ev.Body == nil:
		ev.Body = []byte{}
	}
	ev.Trimmed = ev.Prev >= e.from
	e.from = ev.Seq + 1
	return ev, nil
}

func (e *events) Close() {
	e.once.Do(func() {
		e.messages.Stop()
		e.delete()
	})
}
