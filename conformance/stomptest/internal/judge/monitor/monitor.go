package monitor

import (
	"hash/maphash"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/usage"
)

const (
	client = conformance.ClientSide
	server = conformance.ServerSide
)

// Config configures a Monitor.
type Config struct {
	Timing conformance.Timing
	// Complete says that the monitor sees every producer and consumer of the destinations in its traffic.
	Complete bool
	// Cases says that the clients are Assay's own, whose messages nobody else sends, also to a destination that is not theirs alone.
	Cases bool
	// AllProducers says that every message which these clients receive was sent by one of them. Unlike Complete, it leaves room for
	// other consumers, and for a server that routes between destinations.
	AllProducers bool
	// Private keeps credentials out of findings, and unless Bodies is set all else that is the user's: bodies and user headers.
	Private, Bodies bool
	// Extensions are the names of headers that this server interprets, and so need not pass on.
	Extensions []string
	Found      func(Finding)
	// Unexplained, if not nil, takes a frame of the server that breaks no rule for certain, and that nothing in the traffic accounts for.
	Unexplained func(on *Conn, f *codec.Frame, what string)
	Secret      func(string)            // may be nil
	Usage       *usage.Record           // may be nil
	Refused     func(conn, what string) // takes each ERROR; may be nil
	Tap         func() Tap              // is called for each connection; may be nil
}

// Interprets adds a name to [Config.Extensions].
func (m *Monitor) Interprets(name string) { m.cfg.Extensions = append(m.cfg.Extensions, name) }

// A Tap takes the well-formed frames of one connection, and must not keep them.
type Tap interface {
	Frame(side conformance.Side, f *codec.Frame)
	// Malformed takes the place of Frame for one that cannot be read.
	Malformed()
	// OverWebSocket is called before the first frame of such a connection.
	OverWebSocket()
	// Ended may be called more than once. whole is false if the connection goes on unread.
	Ended(by conformance.Side, how conformance.Ending, at time.Time, whole bool)
}

// A Finding is a broken law.
type Finding struct {
	conformance.Sighting
	On      *Conn
	Version string       // of its session
	Frame   *codec.Frame // that shows it; nil: none does
	Header  string       // of Frame, if it is about one
	// Racy says that the same exchange may not show it again.
	Racy bool
	// Compared says that the symptom comes from a comparison that only the monitor has made, and needs no other diagnosis.
	Compared bool
}

// A Monitor judges the connections to one server. It is not safe for concurrent use.
type Monitor struct {
	cfg     Config
	seed    maphash.Seed
	checked []int // by rule
	broken  []int
	conns   map[*Conn]bool // that are open
	serial  uint64         // of the latest connection or subscription
	// garbled says that a client has sent bytes that the server may have read as other SENDs than we have.
	garbled   bool
	frames    int           // that have been judged
	mediaType string        // the last valid one
	spoken    recent[frame] // a CONNECTED, by host and version
	messages
}

// New returns a monitor without connections.
func New(cfg Config) *Monitor {
	return &Monitor{
		cfg: cfg, seed: maphash.MakeSeed(), checked: make([]int, len(rules)), broken: make([]int, len(rules)), conns: map[*Conn]bool{},
		messages: newMessages(), spoken: recent[frame]{limit: 64},
	}
}

// Open adds a connection on which nothing has passed yet.
func (m *Monitor) Open(name string) *Conn {
	m.serial++
	c := &Conn{m: m, Name: name, serial: m.serial, session: newSession()}
	c.sides[client].reader.Version, c.sides[server].reader.Version = "1.2", "1.2"
	if m.cfg.Tap != nil {
		c.tap = m.cfg.Tap()
	}
	m.conns[c] = true
	return c
}

// Tick reports the suspicions that nothing has cleared in time.
func (m *Monitor) Tick(now time.Time) {
	m.settleSuspicions(func(s *suspicion) bool { return now.After(s.due) })
}

// Finish closes the connections that are still open, and reports the suspicions that are left.
func (m *Monitor) Finish() {
	for c := range m.conns {
		c.Close(true)
	}
	m.settleSuspicions(func(*suspicion) bool { return true })
}

// Checked returns how often the traffic could have broken a law.
func (m *Monitor) Checked(side conformance.Side, law string) (n int) {
	if m.frames == 0 {
		return 0 // a WebSocket that carries something else keeps the rules about WebSockets
	}
	for _, r := range rules {
		if r.side == side && r.law == law {
			n += m.checked[r.index]
		}
	}
	return n
}

// complete reports whether every SEND that a MESSAGE may stem from is known.
func (m *Monitor) complete() bool { return m.cfg.Complete && !m.garbled && !m.sends.forgot }

// Describing a finding costs far more than judging a frame. Of a rule that is broken without end, only a sample is described.
const describedInFull, describedEvery = 200, 101

// breaks counts a check, and reports whether it has failed and is to be reported.
func (c *Conn) breaks(r *rule, broken bool) bool {
	m := c.m
	m.checked[r.index]++
	if !broken {
		return false
	}
	m.broken[r.index]++
	return m.broken[r.index] <= describedInFull || m.broken[r.index]%describedEvery == 0
}

// finding describes a broken rule. The last of the frames shows it, and those before are what it answers.
func (c *Conn) finding(r *rule, symptom conformance.Symptom, seen string, frames ...frame) Finding {
	if r.side == client {
		var last frame
		if len(frames) > 0 {
			last = frames[len(frames)-1]
		}
		symptom = c.ofClient(r, symptom, last)
	}
	f := Finding{On: c, Version: c.version, Racy: r.racy}
	f.Side, f.Conn, f.Loose, f.Exchange = r.side, c.Name, r.loose, c.m.exchange(frames)
	f.Agent = c.agent
	f.Break = conformance.Break{Law: r.law, Reason: r.reason, Expected: r.expected, Seen: seen, Timed: r.timed, Symptom: symptom, Monitored: true}
	if len(frames) > 0 && frames[len(frames)-1].Frame != nil {
		last := frames[len(frames)-1]
		f.Frame = last.kept().Frame
		if symptom.Evidence == "" {
			f.Symptom.Evidence = c.m.command(last)
		}
	}
	return f
}

func (c *Conn) report(r *rule, symptom conformance.Symptom, seen string, frames ...frame) {
	c.m.cfg.Found(c.finding(r, symptom, seen, frames...))
}

// reportFrame is report where the last frame is what was seen.
func (c *Conn) reportFrame(r *rule, symptom conformance.Symptom, frames ...frame) {
	c.report(r, symptom, c.m.describe(frames[len(frames)-1]), frames...)
}

// reportHeader is reportFrame about one header of the last frame.
func (c *Conn) reportHeader(r *rule, symptom conformance.Symptom, header string, frames ...frame) {
	last := frames[len(frames)-1]
	if _, present := last.Lookup(header); present {
		symptom.Evidence = Line(header, c.version)
	}
	f := c.finding(r, symptom, c.m.describe(last), frames...)
	f.Header = header
	c.m.cfg.Found(f)
}

// unexplained passes a frame to [Config.Unexplained].
func (c *Conn) unexplained(f frame, what string) {
	if c.m.cfg.Unexplained != nil {
		c.m.cfg.Unexplained(c, f.kept().Frame, what+": "+c.m.describe(f))
	}
}

// hash returns a key for some texts and a number. A key takes less memory than they do, and holds on to no frame.
func (m *Monitor) hash(n uint64, texts ...string) uint64 {
	const odd = 0x9e3779b97f4a7c15
	for _, text := range texts {
		n = n*odd + maphash.String(m.seed, text)
	}
	return n
}

func misbehaves(kind conformance.SymptomKind, subject, headline string) conformance.Symptom {
	return Fault(kind, subject, conformance.Misbehaves, headline)
}
