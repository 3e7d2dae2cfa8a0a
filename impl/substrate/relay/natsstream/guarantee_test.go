package natsstream_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"

	"github.com/assay/assay/impl/substrate/relay"
	"github.com/assay/assay/impl/substrate/relay/natsstream"
	"github.com/assay/assay/impl/substrate/relay/natsstream/natstest"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestStreamsThatVoidTheGuarantee(t *testing.T) {
	js := natstest.JetStream(t)
	for _, tc := range []struct {
		cfg             jetstream.StreamConfig
		refused, warned string
	}{
		{cfg: jetstream.StreamConfig{Retention: jetstream.InterestPolicy}, refused: "Retention"},
		{cfg: jetstream.StreamConfig{Retention: jetstream.WorkQueuePolicy}, refused: "Retention"},
		{cfg: jetstream.StreamConfig{Storage: jetstream.MemoryStorage}, refused: "Storage"},
		{cfg: jetstream.StreamConfig{MaxMsgSize: 1024}, refused: "MaxMsgSize"},
		{cfg: jetstream.StreamConfig{NoAck: true}, refused: "NoAck"},
		{cfg: jetstream.StreamConfig{Subjects: []string{"other.>"}}, refused: "Subjects"},
		{cfg: jetstream.StreamConfig{Subjects: []string{"gate.*"}}, refused: "Subjects"},
		{cfg: jetstream.StreamConfig{Subjects: []string{"gate.alice.>"}}, warned: "only some peers"},
		{cfg: jetstream.StreamConfig{Subjects: []string{"x", "gate.*.*"}}, warned: "sync_interval"},
		{cfg: jetstream.StreamConfig{MaxMsgs: 10}, warned: "DiscardNew"},
	} {
		tc.cfg.Name, tc.cfg.Duplicates = "GATE", relay.Window
		if tc.cfg.Subjects == nil {
			tc.cfg.Subjects = []string{"gate.>"}
		}
		_, err := js.CreateStream(t.Context(), tc.cfg)
		must(t, err)
		sink, err := natsstream.NewSink(t.Context(), js, "GATE", "gate")
		if (err != nil) != (tc.refused != "") || !strings.Contains(fmt.Sprint(err), tc.refused) {
			t.Errorf("want a refusal of %q: %v", tc.refused, err)
		}
		if err == nil && !strings.Contains(fmt.Sprint(sink.Warnings()), tc.warned) {
			t.Errorf("want a warning of %q: %q", tc.warned, sink.Warnings())
		}
		must(t, js.DeleteStream(t.Context(), "GATE"))
	}
}

func TestPublishRefusesWhatCannotBeFed(t *testing.T) {
	js := natstest.JetStream(t)
	create(t, js, 0)
	p := natsstream.NewPublisher(js, "GATE", "gate")
	for cause, m := range map[string]relay.Message{
		"ID":    {ID: "order 17"},
		"Body":  {Body: make([]byte, 1_000_000)},
		"Msg":   {Kind: "err", Code: "x", Msg: strings.Repeat("m", 300)},
		"UTF-8": {Kind: "err", Code: "x", Msg: "\xff"},
		"kind":  {Kind: "sned"},
		"code":  {Kind: "err"},
	} {
		if _, err := p.Publish(t.Context(), "p", "a", m); err == nil || !strings.Contains(err.Error(), cause) {
			t.Errorf("%s: %v", cause, err)
		}
	}
	if _, err := p.Publish(t.Context(), "p", "*", relay.Message{}); err == nil {
		t.Error("a wildcard is taken for an object")
	}
}

func TestMsgSurvivesAndConsumersAreDeleted(t *testing.T) {
	js := natstest.JetStream(t)
	stream := create(t, js, 0)
	// A message as 411b4f3 stored it.
	_, err := js.PublishMsg(t.Context(), &nats.Msg{Subject: "gate.p.a", Header: nats.Header{
		"Substrate-Kind": {"err"}, "Substrate-Code": {"x"}, "Substrate-Msg": {`100%20 \n`}, "Substrate-Prev": {"0"}, "Substrate-No-Body": {"1"},
	}})
	must(t, err)
	const exact = " two\r\nlines\t"
	_, err = natsstream.NewPublisher(js, "GATE", "gate").Publish(t.Context(), "p", "a", relay.Message{Kind: "err", Code: "x", Msg: exact})
	must(t, err)
	events, err := natsstream.NewFeed(js, "GATE", "gate").Resume(t.Context(), "p", "a", 1)
	must(t, err)
	for _, want := range []string{`100%20 \n`, exact} {
		if e, err := events.Next(t.Context()); err != nil || e.Msg != want {
			t.Errorf("%q, %v; want %q", e.Msg, err, want)
		}
	}
	events.Close()
	info, err := stream.Info(t.Context())
	must(t, err)
	if info.State.Consumers != 0 {
		t.Errorf("%d consumers remain", info.State.Consumers)
	}
}
