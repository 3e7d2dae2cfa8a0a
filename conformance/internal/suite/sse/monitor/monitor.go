// Package monitor judges event streams from what passed over their connections. It does no I/O and knows no case: the three SSE
// suites and assay watch give it the same requests, heads and timed bodies. Where its view is partial it says nothing.
//
// Of a server it judges the status, the media type, UTF-8, unusable lines and the end of the body; events that come twice or out of order;
// each delivery against what was published and against the other deliveries of that event; and the answer of an LLM. Of a relay it
// compares what the client got with what the upstream wrote. Of a client it judges the data, type and id of each event that is handed out,
// the Last-Event-ID of each request, and that a reconnection opens one connection.
//
// Laws that need a provocation or a deliberate wait, such as those about lost events, retry or a stalled reader, are left to their cases.
// The monitor says nothing where a stream was cut, a client may have a size limit, or a server may have given up on a stalled reader.
package monitor

import (
	"hash/maphash"
	"slices"

	"github.com/assay/assay/conformance"
)

// The laws that a monitor decides, by who may break them.
const (
	LawStatus     = "SSE-STREAM-001"
	LawType       = "SSE-STREAM-002"
	LawUTF8       = "SSE-STREAM-003"
	LawLines      = "SSE-STREAM-004"
	LawComplete   = "SSE-STREAM-005"
	LawSent       = "SSE-STREAM-006"
	LawFlushed    = "SSE-STREAM-007"
	LawReadable   = "SSE-STREAM-009"
	LawDocumented = "SSE-STREAM-010"
	LawData       = "SSE-DELIVERY-001"
	LawDelivery   = "SSE-DELIVERY-003"
	LawResume     = "SSE-DELIVERY-004"

	LawIntact = "SSE-PROXY-001"
	LawPrompt = "SSE-PROXY-002"
	LawHalf   = "SSE-PROXY-005"
	LawApart  = "SSE-PROXY-009"

	LawEvents     = "SSE-WHATWG-009"
	LawCutID      = "SSE-WHATWG-020"
	LawTextID     = "SSE-WHATWG-022"
	LawRetry      = "SSE-WHATWG-023"
	LawReconnects = "SSE-WHATWG-025"
	LawReportedID = "SSE-WHATWG-027"
	LawNoContent  = "SSE-WHATWG-031"
)

// A Finding is a broken law, and who broke it. A relay is the server of its clients.
type Finding struct {
	conformance.Sighting
	// Stream shows it; nil for a relay.
	Stream *Stream
	// Publication is the number of the one that it concerns; 0: none.
	Publication int
	// Relay shows it; nil for a server or a client.
	Relay *Relay
}

// Config says what a monitor may keep.
type Config struct {
	// Found, if not nil, makes the monitor one of endless traffic: it gets each finding at once, no event is kept, and what clients
	// do is judged without knowing which of them sent a request.
	Found func(Finding)
	// Redact keeps the data of events out of findings.
	Redact bool
}

// A Monitor judges any number of exchanges. It is not safe for concurrent use.
type Monitor struct {
	cfg      Config
	findings []Finding
	checked  map[string]int
	events   int

	streams []*Stream
	relays  []*Relay
	clients []*Client
	ledger  *Ledger

	seed      maphash.Seed
	forgotten bool // ids may have passed that no stream remembers
	dismissed []*dismissal
}

// New returns a monitor that has seen nothing.
func New(cfg Config) *Monitor {
	return &Monitor{cfg: cfg, checked: map[string]int{}, seed: maphash.MakeSeed()}
}

func (m *Monitor) endless() bool { return m.cfg.Found != nil }

func (m *Monitor) found(f Finding) {
	f.Monitored = true
	if m.endless() {
		m.cfg.Found(f)
		return
	}
	m.findings = append(m.findings, f)
}

// Missed says that exchanges may pass which the monitor is not shown.
func (m *Monitor) Missed() { m.forgotten = true }

// Events returns how many events the monitor has judged.
func (m *Monitor) Events() int { return m.events }

// Checked returns how often the traffic so far could have broken a law.
func (m *Monitor) Checked(law string) int {
	n := m.checked[law]
	for _, s := range m.streams {
		n += s.checked(law)
	}
	return n
}

// Findings returns what the traffic so far shows.
func (m *Monitor) Findings() []Finding {
	all := slices.Clone(m.findings)
	if m.ledger != nil {
		all = append(all, m.ledger.findings(m.streams)...)
	}
	for _, r := range m.relays {
		all = append(all, r.findings()...)
	}
	for _, c := range m.clients {
		all = append(all, c.findings()...)
	}
	for i := range all {
		all[i].Monitored = true
	}
	return all
}

func loses(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.LosesData, Headline: headline}
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return conformance.Symptom{Kind: kind, Subject: subject, Consequence: conformance.Misbehaves, Headline: headline}
}

// At marks the offending line.
func At(line string, s conformance.Symptom) conformance.Symptom {
	s.Evidence = conformance.Escape([]byte(line[:min(len(line), 80)]))
	return s
}
