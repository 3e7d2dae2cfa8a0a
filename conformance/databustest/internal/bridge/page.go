package bridge

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"

	"github.com/assay/assay/conformance/adapter"
	"github.com/assay/assay/conformance/databustest/internal/driver"
)

// A Page is one simulated browser page of the origin, with the bus that runs in it.
type Page struct {
	Bridge   *Bridge
	name     string
	q        driver.TabRequest
	Bus      Bus
	dead     bool
	frozen   bool
	ports    []*port // the channels that the page has open
	timers   []*timer
	held     []due // server messages that arrived while the page was frozen
	flushes  []func()
	handlers map[[2]string]*handled
	line     *line
	replica  *cells // the page's own copy of the storage, if the storage is replicated
	seen     int    // number of entries of the storage log that the page has processed

	failWrites, failPosts int
}

// session is the session storage of a tab.
type session map[string]string

// Get returns the value of a key.
func (s session) Get(key string) (string, bool) {
	value, ok := s[key]
	return value, ok
}

// Set sets the value of a key.
func (s session) Set(key, value string) { s[key] = value }

// open opens a page in a tab. Reusing a crashed tab's name reopens that tab.
func (b *Bridge) open(q driver.TabRequest) error {
	if _, err := b.named(q.Tab); err == nil {
		return fmt.Errorf("there is a tab %q already", q.Tab)
	}
	if q.Session != q.Tab || b.sessions[q.Tab] == nil {
		b.sessions[q.Tab] = session{}
		maps.Copy(b.sessions[q.Tab], b.sessions[q.Session])
	}
	p := b.page(q)
	b.Pages = append(b.Pages, p)
	settings := p.settings()
	if h := b.hooks.settings; h != nil {
		h(&settings)
	}
	bus, err := b.factory(settings)
	if err != nil {
		b.Pages = b.Pages[:len(b.Pages)-1]
		return &adapter.TargetError{Name: "Refused", Message: err.Error()}
	}
	if h := b.hooks.bus; h != nil {
		bus = h(bus, settings)
	}
	p.Bus = bus
	return nil
}

// page creates a Page that has no bus yet.
func (b *Bridge) page(q driver.TabRequest) *Page {
	p := &Page{Bridge: b, name: q.Tab, q: q, handlers: map[[2]string]*handled{}}
	p.line = &line{p: p, opens: cmp.Or(q.Opens, driver.OpensOK)}
	p.replica, p.seen = b.store.all.clone(), len(b.store.log)
	return p
}

// settings returns the environment and configuration for p's bus.
func (p *Page) settings() Settings {
	q, b := p.q, p.Bridge
	s := Settings{
		Version: b.q.Version, ClusterKey: q.ClusterKey, Prefix: q.Prefix, TabID: q.TabID, WorkerID: q.WorkerID, Heartbeat: q.Heartbeat,
		TTL: q.TTL, MaxActive: q.MaxActive, Visibility: cmp.Or(q.Visibility, "visible"), AutoStart: q.AutoStart,
		Clock: pageClock{p}, Transport: p.line, Session: b.sessions[q.Tab], Opener: q.Opener,
		Random: func() string { b.ids++; return fmt.Sprintf("%016x", b.ids) },
		Flush:  func(f func()) { p.flushes = append(p.flushes, f) },
		Later:  func(f func()) { b.later = append(b.later, f) },
		Error:  func(err error) { p.note(&driver.Effect{Kind: driver.DidError, Error: err.Error()}) },
		Status: func(status string) { p.note(&driver.Effect{Kind: driver.DidStatus, Status: status}) },
	}
	if !q.NoStorage {
		s.Storage = pageStorage{p}
	}
	if !q.NoChannel {
		s.Open = p.openChannel
	}
	if q.Trace {
		s.Window = q.Window
		s.Trace = func(name string, m *Metrics) {
			p.note(&driver.Effect{Kind: driver.DidTrace, Name: name, Metrics: (*driver.Metrics)(m)})
			if q.BadTrace {
				panic("the sink of the trace throws")
			}
		}
	}
	return s
}

// note records an effect of this page. Effects of a dead page are ignored.
func (p *Page) note(d *driver.Effect) {
	if p.dead {
		return
	}
	d.Tab, d.At = p.name, p.Bridge.Now
	p.Bridge.did = append(p.Bridge.did, d)
}

// flush runs the callbacks that the bus passed to Settings.Flush.
func (p *Page) flush() {
	for len(p.flushes) > 0 && !p.dead {
		f := p.flushes[0]
		p.flushes = p.flushes[1:]
		f()
	}
}

// crash kills the page and drops the frames in flight to it.
func (p *Page) crash() {
	for _, c := range slices.Clone(p.ports) {
		c.end()
	}
	p.markDead()
}

// markDead removes the page from the origin and discards its timers, ports and pending work.
func (p *Page) markDead() {
	p.dead, p.timers, p.ports, p.flushes, p.held = true, nil, nil, nil, nil
	p.Bridge.Pages = slices.DeleteFunc(p.Bridge.Pages, func(other *Page) bool { return other == p })
	p.line.die()
}

func (p *Page) inject(q driver.InjectRequest) error {
	for _, c := range slices.Clone(p.ports) {
		c.arrive(q.Message)
	}
	return nil
}

// view returns the page's state for a snapshot.
func (p *Page) view() *driver.TabView {
	v := p.Bus.View()
	out := &driver.TabView{
		TabID: v.TabID, WorkerID: v.WorkerID, Status: v.Status, Active: v.Active, Local: v.Local, Subscribed: listed(v.Subscribed),
		Assigned: listed(v.Assigned), Transport: listed(p.line.subscribed), Server: listed(p.line.served()), Known: v.Known, Pending: v.Pending,
		Role: v.Role, Frozen: p.frozen,
	}
	if len(p.ports) > 0 {
		out.Channel = p.ports[0].name
	}
	if h := p.Bridge.hooks.View; h != nil {
		h(p, out)
	}
	return out
}

// listed returns a non-nil copy of texts, so that it encodes as a JSON array rather than null.
func listed(texts []string) []string { return append([]string{}, texts...) }

// cloneJSON returns a copy of data, so that tabs never share a buffer.
func cloneJSON(data json.RawMessage) json.RawMessage { return slices.Clone(data) }
