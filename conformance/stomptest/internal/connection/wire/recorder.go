package wire

import (
	"maps"
	"slices"

	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/validity"
)

// A recorder follows all connections of a case to a broker. It feeds the sink and the journal, and counts the messages that are left.
type recorder struct {
	s       *Client
	sink    record.Sink
	tally   *tally
	shared  bool // see Record
	conns   []*Conn
	undrawn map[string]int // by destination: SENDs less deliveries that need no ACK
	arrived map[record.MessageKey]bool
	senders map[string]*Conn // the latest, by destination
	heavy   bool             // a connection sent more than traits.HeavyTraffic, or past the recorder
	journal journal
}

// StartRecord has the connections recorded that are opened from now on. sink may be nil. shared says that the case may use destinations
// of others, from which no cleanup is to take a message.
func (s *Client) StartRecord(sink record.Sink, shared bool) {
	s.recorder = &recorder{
		s: s, sink: sink, tally: s.tally(), shared: shared,
		undrawn: map[string]int{}, arrived: map[record.MessageKey]bool{}, senders: map[string]*Conn{},
	}
}

// Conns returns the recorded connections.
func (s *Client) Conns() []*Conn {
	if s.recorder == nil {
		return nil
	}
	return s.recorder.conns
}

// Heavy reports whether a connection has sent so much that the case may not have read all answers.
func (s *Client) Heavy() bool { return s.recorder.heavy }

// TakeIn reads what has arrived on every recorded connection, and returns a number that grows with each thing that happens.
func (s *Client) TakeIn() (events int) {
	for _, p := range s.Conns() {
		p.TakeIn()
		e, _ := p.Socket.Ending()
		events += int(e) + len(p.Arrivals)
	}
	return events
}

// Record returns what has been written and taken in so far. It is empty if nothing is recorded.
func (s *Client) Record() *record.Record {
	r := s.recorder
	if r == nil {
		return &record.Record{}
	}
	taken := &record.Record{Entries: slices.Clone(r.journal.entries), Undrawn: maps.Clone(r.undrawn), Added: s.added(), Lacking: s.Lacking}
	if s.markers != nil {
		taken.Markers = s.markers.conn.ID
	}
	for _, p := range r.conns {
		t := p.traffic
		c := record.Conn{
			ID: p.ID, Name: p.Name, Version: p.Version, WebSocket: p.Socket.OverWebSocket(),
			ReadEnding: t.ending, Unseen: t.unseen, Forgotten: t.forgotten, Sync: t.sync,
		}
		if c.Ending, c.EndedAt = p.Socket.Ending(); p.Reader.Partial() {
			c.Unfinished = append([]byte{}, p.Reader.Buf...)
		}
		taken.Conns = append(taken.Conns, c)
	}
	return taken
}

// LeaveUndrawn has the cleanup take the messages that the recorded connections have sent and not taken.
func (s *Client) LeaveUndrawn() { s.LeaveMessages(s.recorder.undrawn) }

func (s *Client) added() map[string][]Header {
	if s.Settings == nil {
		return nil
	}
	return s.Settings.Added
}

func (r *recorder) watch(p *Conn) {
	r.conns = append(r.conns, p)
	p.ID, p.traffic = record.ConnID(len(r.conns)), &traffic{recorder: r, conn: p, refusals: validity.NewWatch(r.s.Broker, r.s.added(), r.arrived)}
	p.traffic.tell(record.Event{Kind: record.Opened, Name: p.Name})
}
