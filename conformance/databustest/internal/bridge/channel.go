package bridge

import (
	"encoding/json"
	"errors"
	"fmt"
	"slices"

	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// A port is one tab's open end of a broadcast channel.
type port struct {
	p       *Page
	name    string
	receive func(json.RawMessage)
}

// A frame is one message in flight to one port.
type frame struct {
	id       string
	from, to *port
	message  json.RawMessage
}

var errPost = errors.New("the channel cannot be posted to")

func (p *Page) openChannel(name string, receive func(json.RawMessage)) (Channel, error) {
	if p.dead {
		return nil, errGone
	}
	c := &port{p, name, receive}
	p.ports = append(p.ports, c)
	p.note(&driver.Effect{Kind: driver.DidOpen, Name: name})
	return c, nil
}

// Post sends a message to all other tabs with an open channel of this name.
func (c *port) Post(message json.RawMessage) error {
	if !slices.Contains(c.p.ports, c) || spend(&c.p.failPosts) {
		return errPost
	}
	messages := []json.RawMessage{message}
	if h := c.p.Bridge.hooks.Post; h != nil {
		messages = h(c.p, message)
	}
	for _, m := range messages {
		c.send(cloneJSON(m))
	}
	return nil
}

func (c *port) send(message json.RawMessage) {
	b := c.p.Bridge
	d := &driver.Effect{Kind: driver.DidPost, Message: message}
	for _, other := range b.Pages {
		for _, to := range other.ports {
			if to.p == c.p || to.name != c.name {
				continue
			}
			b.frames++
			f := &frame{fmt.Sprintf("f%d", b.frames), c, to, message}
			b.inFlight = append(b.inFlight, f)
			d.Frames = append(d.Frames, driver.InFlight{Frame: f.id, To: to.p.name})
		}
	}
	c.p.note(d)
}

// Close closes the channel.
func (c *port) Close() {
	if slices.Contains(c.p.ports, c) {
		c.p.note(&driver.Effect{Kind: driver.DidClose, Name: c.name})
		c.end()
	}
}

// end removes the port and drops the frames in flight to it. With LossyClose it also drops the frames that the port has sent.
func (c *port) end() {
	c.p.ports = slices.DeleteFunc(c.p.ports, func(other *port) bool { return other == c })
	lost := &driver.Effect{Kind: driver.DidLost}
	c.p.Bridge.inFlight = slices.DeleteFunc(c.p.Bridge.inFlight, func(f *frame) bool {
		gone := f.to == c || f.from == c && c.p.Bridge.q.LossyClose
		if gone {
			lost.Frames = append(lost.Frames, driver.InFlight{Frame: f.id, To: f.to.p.name})
		}
		return gone
	})
	if len(lost.Frames) > 0 {
		c.p.note(lost)
	}
}

// arrive hands a message to the tab.
func (c *port) arrive(message json.RawMessage) {
	messages := []json.RawMessage{message}
	if h := c.p.Bridge.hooks.Receive; h != nil {
		messages = h(c.p, message)
	}
	for _, m := range messages {
		c.receive(cloneJSON(m))
	}
}

// take returns the index in b.inFlight of the frame with the given id.
func (b *Bridge) take(id string) (int, error) {
	i := slices.IndexFunc(b.inFlight, func(f *frame) bool { return f.id == id })
	if i < 0 {
		return 0, fmt.Errorf("no frame %q is under way", id)
	}
	return i, nil
}

// deliver delivers one frame. A frame for a frozen tab stays in flight.
func (b *Bridge) deliver(q driver.FrameRequest) error {
	i, err := b.take(q.Frame)
	if err != nil {
		return err
	}
	if f := b.inFlight[i]; !f.to.p.frozen {
		b.inFlight = slices.Delete(b.inFlight, i, i+1)
		f.to.arrive(f.message)
	}
	return nil
}

func (b *Bridge) drop(q driver.FrameRequest) error {
	i, err := b.take(q.Frame)
	if err == nil {
		b.inFlight = slices.Delete(b.inFlight, i, i+1)
	}
	return err
}

// drain delivers frames, oldest first, until none is deliverable or limit have been delivered. With limit 0, reaching mostAtOnce frames
// is a livelock error.
func (b *Bridge) drain(limit int) error {
	endless := limit == 0
	if endless {
		limit = mostAtOnce
	}
	for range limit {
		i := slices.IndexFunc(b.inFlight, func(f *frame) bool { return !f.to.p.frozen })
		if i < 0 {
			return nil
		}
		f := b.inFlight[i]
		b.inFlight = slices.Delete(b.inFlight, i, i+1)
		f.to.arrive(f.message)
		if err := b.settle(); err != nil {
			return err
		}
	}
	if endless {
		return errLivelock("frames that beget frames")
	}
	return nil
}

func (b *Bridge) wire() driver.WireReply {
	r := driver.WireReply{Frames: []driver.InFlight{}}
	for _, f := range b.inFlight {
		r.Frames = append(r.Frames, driver.InFlight{Frame: f.id, From: f.from.p.name, To: f.to.p.name, Message: f.message})
	}
	return r
}
