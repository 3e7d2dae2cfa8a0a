package bridge

import (
	"encoding/json"
	"fmt"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// ops returns the adapter's operations by name, except hello and those in reference_backend.go.
func ops() map[string]operation {
	only := func(f func(*Page) error) operation {
		return in(func(q driver.TabOnlyRequest) string { return q.Tab }, func(p *Page, _ driver.TabOnlyRequest) error { return f(p) })
	}
	call := func(f func(Bus, func(error))) operation {
		return in(func(q driver.CallRequest) string { return q.Tab }, func(p *Page, q driver.CallRequest) error { return p.call(q.Call, f) })
	}
	handler := func(f func(*Page, driver.HandlerRequest) error) operation {
		return in(func(q driver.HandlerRequest) string { return q.Tab }, f)
	}
	data := func(f func(*Page, driver.DataRequest) error) operation {
		return in(func(q driver.DataRequest) string { return q.Tab }, f)
	}
	return map[string]operation{
		"origin":      effectsOp((*Bridge).begin),
		"tab":         effectsOp((*Bridge).open),
		"start":       call(Bus.Start),
		"stop":        call(Bus.Stop),
		"ready":       call(Bus.Ready),
		"subscribe":   handler((*Page).subscribe),
		"unsubscribe": handler((*Page).unsubscribe),
		"publish":     data(func(p *Page, q driver.DataRequest) error { p.Bus.Publish(q.Topic, q.Data); return nil }),
		"emit":        data(func(p *Page, q driver.DataRequest) error { p.line.emit(q.Topic, q.Data); return nil }),
		"server":      effectsOp((*Bridge).publish),
		"pagehide":    only(func(p *Page) error { p.Bus.PageHide(); return nil }),
		"pageshow":    only(func(p *Page) error { p.Bus.PageShow(); return nil }),
		"visibility": in(func(q driver.VisibilityRequest) string { return q.Tab },
			func(p *Page, q driver.VisibilityRequest) error { p.Bus.Visibility(q.State); return nil }),
		"crash":    only(func(p *Page) error { p.crash(); return nil }),
		"freeze":   only(func(p *Page) error { p.frozen = true; return nil }),
		"thaw":     only((*Page).thaw),
		"flush":    only(func(p *Page) error { p.flush(); return nil }),
		"sync":     in(func(q driver.SyncRequest) string { return q.Tab }, func(p *Page, q driver.SyncRequest) error { p.sync(q.Count); return nil }),
		"status":   in(func(q driver.StatusRequest) string { return q.Tab }, func(p *Page, q driver.StatusRequest) error { p.line.say(q.Status); return nil }),
		"opens":    in(func(q driver.OpensRequest) string { return q.Tab }, func(p *Page, q driver.OpensRequest) error { p.line.opens = q.Opens; return nil }),
		"opened":   in(func(q driver.OpenedRequest) string { return q.Tab }, func(p *Page, q driver.OpenedRequest) error { return p.line.opened(q.Fail) }),
		"fail":     in(func(q driver.FailRequest) string { return q.Tab }, (*Page).fail),
		"deliver":  effectsOp((*Bridge).deliver),
		"drop":     effectsOp((*Bridge).drop),
		"inject":   in(func(q driver.InjectRequest) string { return q.Tab }, (*Page).inject),
		"put":      effectsOp(func(b *Bridge, q driver.PutRequest) error { b.store.write(nil, q.Key, q.Value); return nil }),
		"advance":  effectsOp((*Bridge).advance),
		"drain":    effectsOp(func(b *Bridge, q driver.DrainRequest) error { return b.drain(q.Max) }),
		"batch":    in(func(q driver.BatchRequest) string { return q.Tab }, (*Page).batch),
		"wire":     asking(func(b *Bridge) any { return b.wire() }),
		"snapshot": asking(func(b *Bridge) any { return b.snapshot() }),
	}
}

// begin creates a new origin, closing the previous one and its tabs.
func (b *Bridge) begin(q driver.OriginRequest) error {
	if err := b.end(); err != nil {
		return err
	}
	*b = Bridge{hooks: b.hooks, software: b.software, factory: b.factory, extras: b.extras, sessions: map[string]session{}}
	b.origin(q)
	return nil
}

func (b *Bridge) origin(q driver.OriginRequest) {
	b.q, b.Now, b.store = q, q.Now, newStore(q.Storage == driver.StorageReplicated)
}

func (p *Page) call(name string, f func(Bus, func(error))) error {
	f(p.Bus, func(err error) {
		d := &driver.Effect{Kind: driver.DidSettled, Call: name}
		if err != nil {
			d.Error = err.Error()
		}
		p.note(d)
	})
	return nil
}

// A handled tracks the registrations of one named handler, which may be registered several times.
type handled struct {
	live []func() // cancel functions of the active registrations
	last func()   // the cancel function called most recently
}

func (p *Page) subscribe(q driver.HandlerRequest) error {
	cancel, err := p.Bus.Subscribe(q.Topic, func(topic string, data json.RawMessage) {
		p.note(&driver.Effect{Kind: driver.DidDispatch, Topic: topic, Data: data, Handler: q.Handler})
		p.Bridge.Now += q.Takes
		if q.Throws {
			panic("the handler " + q.Handler + " throws")
		}
	})
	if err != nil {
		return &adapter.TargetError{Name: "Refused", Message: err.Error()}
	}
	key := [2]string{q.Topic, q.Handler}
	if p.handlers[key] == nil {
		p.handlers[key] = &handled{}
	}
	h := p.handlers[key]
	h.live = append(h.live, cancel)
	return nil
}

// unsubscribe cancels a handler's latest registration. If none is left, it calls the last cancel function again.
func (p *Page) unsubscribe(q driver.HandlerRequest) error {
	h := p.handlers[[2]string{q.Topic, q.Handler}]
	if h == nil {
		return fmt.Errorf("no handler %q of %q was ever registered", q.Handler, q.Topic)
	}
	if n := len(h.live); n > 0 {
		h.last, h.live = h.live[n-1], h.live[:n-1]
	}
	h.last()
	return nil
}

func (p *Page) batch(q driver.BatchRequest) error {
	for _, item := range q.Ops {
		var err error
		switch item.Op {
		case "subscribe":
			err = p.subscribe(driver.HandlerRequest{Tab: q.Tab, Topic: item.Topic, Handler: item.Handler})
		case "unsubscribe":
			err = p.unsubscribe(driver.HandlerRequest{Tab: q.Tab, Topic: item.Topic, Handler: item.Handler})
		case "publish":
			p.Bus.Publish(item.Topic, item.Data)
		default:
			return &adapter.UnsupportedError{Reason: "a batch of " + item.Op}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (b *Bridge) publish(q driver.DataRequest) error {
	for _, p := range b.Pages {
		if p.line.sends(q.Topic) {
			p.line.emit(q.Topic, q.Data)
			if err := b.settle(); err != nil {
				return err
			}
		}
	}
	return nil
}

func (p *Page) fail(q driver.FailRequest) error {
	if q.Writes != nil {
		p.failWrites = *q.Writes
	}
	if q.Posts != nil {
		p.failPosts = *q.Posts
	}
	return nil
}

// snapshot returns the state of the origin, without side effects.
func (b *Bridge) snapshot() driver.SnapshotReply {
	s := driver.SnapshotReply{Now: b.Now, Storage: b.store.all.held(), Tabs: map[string]*driver.TabView{}}
	for _, p := range b.Pages {
		s.Tabs[p.name] = p.view()
	}
	return s
}
