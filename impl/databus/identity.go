package databus

import "sync"

// A Session is the session storage of one page: it survives a reload, and a page opened by another may start with a copy of the
// opener's.
type Session interface {
	Get(key string) (string, bool)
	Set(key, value string)
}

// SessionKey is the key under which a page keeps the id of its tab.
const SessionKey = "cross-tab-worker-databus:tab-id"

// A Page is one document in one tab. Its buses share the id of the tab. The zero value is a page without session storage.
type Page struct {
	// Session keeps the tab id across reloads. If it is nil, each load gets a new id.
	Session Session
	// HasOpener reports that another page opened this one, so its session may be a copy (DATABUS-IDENTITY-002).
	HasOpener bool

	mu  sync.Mutex
	tab string // the tab id; empty until TabID is first called
}

// TabID returns the tab id: the one in the session, if there is one and it is not a copy, or else a new one from random
// (DATABUS-IDENTITY-001). A page without an opener cannot detect a copy (DATABUS-IDENTITY-003).
func (p *Page) TabID(random func() string) string {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.tab != "" {
		return p.tab
	}
	if p.Session != nil && !p.HasOpener {
		p.tab, _ = p.Session.Get(SessionKey)
	}
	if p.tab == "" {
		p.tab = random()
		if p.Session != nil {
			p.Session.Set(SessionKey, p.tab)
		}
	}
	return p.tab
}
