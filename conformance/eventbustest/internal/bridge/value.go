package bridge

import (
	"bytes"
	"encoding/json"
	"encoding/json/jsontext"
	jsonv2 "encoding/json/v2"
	"errors"
	"fmt"
	"maps"
	"math"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/eventbustest/internal/driver"
)

// Encode encodes without escaping what HTML would need.
func Encode(v any) ([]byte, error) { return jsonv2.Marshal(v, plainJSON) }

var plainJSON = jsonv2.JoinOptions(json.DefaultOptionsV1(), jsontext.EscapeForHTML(false))

// item encodes a frame for a reply, without data that cannot be encoded. The dialect seed delivers such events (EVENTBUS-PUBLISH-007).
func (g *bridge) item(frame any) (json.RawMessage, error) {
	g.encoding.Store(true)
	text, err := encodeFrame(frame)
	if err != nil || !g.madeSpecial || !bytes.Contains(text, []byte(omitted)) {
		return text, err
	}
	f, err := driver.ParseFrame(text)
	if err != nil {
		return nil, err
	}
	return f.Without("data"), nil
}

// encodeFrame leaves what a frame writes by itself unchecked. Either it is the model's frame, or the driver parses it.
func encodeFrame(frame any) ([]byte, error) {
	if own, ok := frame.(json.Marshaler); ok {
		text, err := own.MarshalJSON()
		return bytes.Clone(bytes.TrimSpace(text)), err // the bus may use its buffer again
	}
	return Encode(frame)
}

// omitted stands in a frame's JSON for data that cannot be encoded, until that member is removed.
const omitted = `"assay: unserialisable data"`

// unserialisable is data that a bus cannot encode. The adapter can, so that it can report a frame of any Go type that holds it.
type unserialisable struct {
	g     *bridge
	value any
}

// MarshalJSON fails as the value does, unless it is for a reply of the adapter.
func (u unserialisable) MarshalJSON() ([]byte, error) {
	if u.g.encoding.Load() {
		return []byte(omitted), nil
	}
	return json.Marshal(u.value)
}

func (g *bridge) items(frames []any) ([]json.RawMessage, error) {
	out := make([]json.RawMessage, 0, len(frames))
	for _, f := range frames {
		text, err := g.item(f)
		if err != nil {
			return nil, err
		}
		out = append(out, text)
	}
	return out, nil
}

func (g *bridge) events(raw []driver.CarriedEvent) ([]Event, error) {
	out := make([]Event, 0, len(raw))
	for _, r := range raw {
		e, err := g.event(r, "")
		if err != nil {
			return nil, err
		}
		out = append(out, e)
	}
	return out, nil
}

// event reads an event to publish.
func (g *bridge) event(carried driver.CarriedEvent, special string) (Event, error) {
	members, err := carried.Members()
	if err != nil {
		return Event{}, fmt.Errorf("event: %w", err)
	}
	var e Event
	var ok bool
	if e.Type, ok = textMember(members, "type"); !ok {
		return Event{}, unfit("type")
	}
	if e.Originator, ok = textMember(members, "originatorClientId"); !ok {
		return Event{}, unfit("originatorClientId")
	}
	if data, ok := members["data"]; ok {
		e.Data = data
	}
	if meta, ok := members["_meta"]; ok {
		if err := json.Unmarshal(meta, &e.Meta); err != nil || e.Meta == nil {
			return Event{}, unfit("_meta")
		}
	}
	for _, known := range []string{"type", "data", "originatorClientId", "_meta"} {
		delete(members, known)
	}
	for name := range members {
		return Event{}, &adapter.UnsupportedError{Reason: "an event in Go has no member " + name}
	}
	return e, g.replace(&e, special)
}

func textMember(members map[string]json.RawMessage, name string) (string, bool) {
	raw, ok := members[name]
	if !ok {
		return "", true
	}
	s := driver.JSONText(raw)
	// In a Go struct empty text stands for an absent member.
	return s, s != ""
}

func unfit(member string) error {
	return &adapter.UnsupportedError{Reason: "Go does not let a caller pass such a " + member}
}

// replace puts what JSON cannot carry into an event.
func (g *bridge) replace(e *Event, special string) error {
	stamp := func(v float64) {
		meta := maps.Clone(e.Meta)
		if meta == nil {
			meta = map[string]any{}
		}
		meta["serverTimestamp"] = v
		e.Meta = meta
	}
	g.madeSpecial = g.madeSpecial || special != ""
	switch special {
	case "":
	case driver.Circular:
		loop := map[string]any{}
		loop["self"] = loop
		e.Data = unserialisable{g, loop}
	case driver.BigInt:
		// The nearest that Go has: a number that encoding/json refuses.
		e.Data = unserialisable{g, complex(1, 1)}
	case driver.ThrowingToJSON:
		e.Data = unserialisable{g, throwing{}}
	case driver.Undefined:
		e.Data = nil
	case driver.CountingData:
		e.Data = counting{g}
	case driver.NaNTimestamp:
		stamp(math.NaN())
	case driver.InfiniteTimestamp:
		stamp(math.Inf(1))
	default:
		return fmt.Errorf("no special value %q", special)
	}
	return nil
}

type throwing struct{}

// MarshalJSON fails.
func (throwing) MarshalJSON() ([]byte, error) {
	return nil, errors.New("this value does not serialise")
}

type counting struct{ g *bridge }

// MarshalJSON counts, unless it is for a reply of the adapter.
func (c counting) MarshalJSON() ([]byte, error) {
	if !c.g.encoding.Load() {
		c.g.sized.Add(1)
	}
	return []byte(`{"counting":true}`), nil
}
