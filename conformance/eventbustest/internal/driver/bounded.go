package driver

import (
	"errors"

	"github.com/assay/assay/conformance/adapter"
)

// The operations in this file belong to the dialect bounded. Each Try method also says whether the adapter supports its operation.

// TryRetain stores an event without delivering it. It returns the event as the target returned it, nil for none.
func (d *Bus) TryRetain(e Event) (f *Frame, supported bool) {
	var r PublishReply
	supported = d.b.askIfSupported("EVENTBUS-PUBLISH-009", "retain", PublishRequest{Bus: d.Name, Event: e.Carried(), Special: e.Special}, &r)
	return d.published(r), supported
}

// Retain is TryRetain in a case that cannot do without it.
func (d *Bus) Retain(e Event) *Frame {
	f, supported := d.TryRetain(e)
	d.b.needs(supported, "retain")
	return f
}

// TryCanReplayFrom asks whether a resume after an id would be complete.
func (d *Bus) TryCanReplayFrom(id int64) (can, supported bool) {
	var r ReplayableReply
	supported = d.b.askIfSupported("EVENTBUS-REPLAY-012", "replayable", ReplayableRequest{Bus: d.Name, LastEventID: id}, &r)
	return r.Replayable, supported
}

// CanReplayFrom is TryCanReplayFrom in a case that cannot do without it.
func (d *Bus) CanReplayFrom(id int64) bool {
	can, supported := d.TryCanReplayFrom(id)
	d.b.needs(supported, "replayable")
	return can
}

// TryCloseClient ends the subscriptions of a client, and returns how many the target says they were.
func (d *Bus) TryCloseClient(client string) (count int, supported bool) {
	var r CountReply
	supported = d.b.askIfSupported("EVENTBUS-ABORT-007", "close-client", CloseClientRequest{Bus: d.Name, ClientID: client}, &r)
	return r.Count, supported
}

// CloseClient is TryCloseClient in a case that cannot do without it.
func (d *Bus) CloseClient(client string) int {
	count, supported := d.TryCloseClient(client)
	d.b.needs(supported, "close-client")
	return count
}

// OfClient names the client that owns a subscription.
func OfClient(client string) SubOption { return func(r *SubscribeRequest) { r.ClientID = client } }

// askIfSupported asks for an operation that breaks law if it throws.
func (b *T) askIfSupported(law, op string, request, reply any) (supported bool) {
	err := b.TryAsk(op, request, reply)
	thrown, _ := errors.AsType[*adapter.TargetError](err)
	b.notThrown(law, op, thrown)
	return err == nil || thrown != nil
}

func (b *T) needs(supported bool, op string) {
	if !supported {
		b.Unsupported("the adapter does not support the operation %s", op)
	}
}

// App returns a tool call whose output is an MCP app with that HTML, which is the event of EVENTBUS-QUEUE-012.
func App(html string) Event {
	return Event{
		Type: "session_update",
		Data: `{"update":{"sessionUpdate":"tool_call","rawOutput":{"type":"mcp_app","html":` + Quoted(html) + `,"fallbackText":"t"}}}`,
	}
}
