package wire

import (
	"encoding/hex"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// T is the test context of a WebSocket case: the runner's T plus helpers that simulate peers.
type T struct {
	*conformance.T
	Began time.Time
}

// Run adapts a function that takes this package's T to the runner.
var Run = conformance.With(NewT)

func NewT(t *conformance.T) *T { return &T{t, time.Now()} }

// Option names that a profile can declare unsupported. A feature that the profile does not configure counts as unsupported.
const (
	Keys     = "keys"      // the target authenticates peers with a shared key (profile: substrate.key)
	Stranger = "stranger"  // there are peer ids that the target has no key for (profile: substrate.stranger)
	None     = "auth-none" // the target listens without authentication (profile: substrate.none, or no key at all)
	Queues   = "queues"    // the application accepts some queues and never reads them (profile: substrate.queue)
	Rejects  = "rejects"   // the application rejects some names (profile: substrate.reject)
	Silences = "silences"  // the application leaves some opens unanswered (profile: substrate.silent)
	Denials  = "denials"   // the target denies all operations on some names (profile: substrate.denied)
	Commands = "commands"  // the application executes "assay:" commands (profile: substrate.commands)
)

// PeerProfile returns the profile's description of the target, with defaults filled in.
func (s *T) PeerProfile() Peer { return conformance.SectionOf[Section](s.Profile()).Substrate.normal() }

// A Party is a peer that the suite simulates, across any number of connections.
type Party struct {
	T     *T
	ID    string
	Epoch []byte
	Key   []byte // the shared key; nil for no authentication
	Path  string // URL path of the target's listener
	Link  *Link  // the latest connection to become ready
	dials int
	Book  *Object // the object that carries assay:log commands

	// unreadHandshake says that the party has left a connection whose handshake the target may not have read yet.
	unreadHandshake bool
}

// Party returns a new peer with a unique id, not yet connected.
func (s *T) Party() *Party {
	p := s.PeerProfile()
	return &Party{T: s, ID: FillName(p.Peer, s.Unique("p")), Epoch: s.Octets(8), Key: p.secret(), Path: s.path()}
}

// Unproven returns a new party without a key, for the path where the target listens with auth none.
func (s *T) Unproven() *Party {
	p := s.Party()
	if at := s.PeerProfile().None; at != "" {
		p.Path = at
	}
	p.Key = nil
	return p
}

// path returns the path of the target's address.
func (s *T) path() string {
	if u := s.Target().URL; u != nil {
		return u.RequestURI()
	}
	return "/"
}

// host returns the value of the Host header.
func (s *T) host() string {
	if u := s.Target().URL; u != nil {
		return u.Host
	}
	host, port, err := net.SplitHostPort(s.Target().Address)
	if err != nil {
		return "localhost"
	}
	return net.JoinHostPort(host, port)
}

// Octets returns n random bytes, of which the first is never zero.
func (s *T) Octets(n int) []byte {
	b := make([]byte, n)
	for i := range b {
		b[i] = byte(s.Rand().UintN(256))
	}
	if n > 0 {
		b[0] |= 1
	}
	return b
}

// Peer returns a new, connected party. A failed handshake only blocks the case, because other cases test handshakes.
func (s *T) Peer() *Party {
	p := s.Party()
	p.Connect()
	return p
}

// Connect dials the target and performs the handshake.
func (p *Party) Connect() *Link {
	l := p.Dial()
	l.Greet("", "the connection becomes ready")
	return l
}

// Dial opens a WebSocket without starting the substrate handshake.
func (p *Party) Dial() *Link {
	l, err := p.TryDial()
	if err != nil {
		p.T.Inconclusive("connection %d cannot be opened: %v", p.dials, err)
	}
	return l
}

// TryDial is like Dial, but returns the error.
func (p *Party) TryDial() (*Link, error) {
	if p.Link != nil {
		p.Link.AwaitLive()
	}
	name := p.T.name(p)
	conn, err := p.T.TryDial(name)
	if err != nil {
		return nil, err
	}
	sock, err := upgrade(p.T.T, conn, p.T.host(), p.Path)
	if err != nil {
		return nil, err
	}
	return &Link{T: p.T, Party: p, Name: name, Conn: conn, Socket: sock, AutoAck: true}, nil
}

// name returns a short name for the next connection of a party.
func (s *T) name(p *Party) string {
	p.dials++
	words := strings.Split(p.ID, "-")
	return words[len(words)-1] + strings.Repeat("'", p.dials-1)
}

// Session connects a new party and returns a live session that it has opened.
func (s *T) Session() *Object { return s.Peer().Live("session", s.PeerProfile().Session) }

// Live opens an object with a fresh name that matches pattern. A failure blocks the case.
func (p *Party) Live(kind, pattern string) *Object {
	o := p.Name(kind, pattern)
	o.Opened("", "an object is opened")
	return o
}

// Name returns an unopened object with a fresh name that matches pattern.
func (p *Party) Name(kind, pattern string) *Object {
	return &Object{Party: p, Addr: FillName(pattern, p.T.Unique("o")), Kind: kind}
}

// Accepted returns the pattern of the names that the application accepts.
func (s *T) Accepted() string { return s.PeerProfile().Session }

// An Object is a substrate object on which the suite sends. It assigns the seqs.
type Object struct {
	Party *Party
	Addr  string
	Kind  string
	Seq   uint64   // the seq assigned last
	Open  *Frame   // the latest open
	Asked []string // ids of the target's reqs that were already returned to the case
}

// Make returns the next op: a fresh id, the next seq, a fresh receipt.
func (o *Object) Make(kind string, body []byte) *Frame {
	o.Seq++
	return o.At(kind, o.Seq, body)
}

// At returns an op with a seq of the caller's choice.
func (o *Object) At(kind string, seq uint64, body []byte) *Frame {
	s := o.Party.T
	return NewFrame("kind", kind, "obj", o.Addr, "objKind", o.Kind, "id", s.Unique("i"), "seq", int(seq), "receipt", s.Octets(16)).Carrying(body)
}

// Opened opens the object and expects the ack and the accept.
func (o *Object) Opened(law, reason string) {
	o.Open = o.Make("open", nil)
	o.Party.Link.Post(o.Open)
	o.Party.Link.Acked(law, reason, o.Open)
	o.Party.Link.Answered(law, reason, o.Open, "accept")
}

// Takes sends an op and expects its ack.
func (o *Object) Takes(law, reason string, f *Frame) *Frame {
	o.Party.Link.Post(f)
	o.Party.Link.Acked(law, reason, f)
	return f
}

// Send makes a send with that body. A missing ack blocks the case.
func (o *Object) Send(body string) *Frame {
	return o.Takes("", "a send is acked", o.Make("send", []byte(body)))
}

// Ask sends a req, and expects its ack and an answer of the given kind.
func (o *Object) Ask(law, reason string, body []byte, answer string) *Frame {
	f := o.Make("req", body)
	o.Party.Link.Post(f)
	o.Party.Link.Acked(law, reason, f)
	return o.Party.Link.Answered(law, reason, f, answer)
}

// Served sends a req and returns it once it is answered. By then all earlier ops on the object have been handled.
func (o *Object) Served() *Frame {
	f := o.Takes("", "a req is acked", o.Make("req", nil))
	o.Party.Link.Answered("", "a req is answered", f, "res")
	return f
}

// LogLine returns the line that assay:log prints for an op.
func LogLine(f *Frame) string {
	text := "-"
	switch {
	case f.Body == nil:
	case len(f.Body) <= 32:
		text = "x" + hex.EncodeToString(f.Body)
	default:
		text = "sha256:" + digest(f.Body)
	}
	return f.Kind() + " " + f.ID() + " " + text
}

// Handed returns the object's delivery log, filtered by kinds if any are given. It asks on the object itself, so the log covers every op
// sent on it before.
func (o *Object) Handed(kinds ...string) []string {
	res := o.Ask("", "the application returns its delivery log for assay:log", []byte("assay:log "+o.Addr), "res")
	return lines(res.Body, kinds)
}

// Handed returns the delivery log of the object at addr. It asks on a separate object, so addr need not be live.
func (p *Party) Handed(addr string, kinds ...string) []string {
	if p.Book == nil {
		p.Book = p.Live("session", p.T.Accepted())
	}
	res := p.Book.Ask("", "the application returns its delivery log for assay:log", []byte("assay:log "+addr), "res")
	return lines(res.Body, kinds)
}

// LogLinesOf returns the log lines of one kind.
func LogLinesOf(log []string, kind string) []string {
	return lines([]byte(strings.Join(log, "\n")), []string{kind})
}

func lines(text []byte, kinds []string) (out []string) {
	for l := range strings.Lines(string(text)) {
		l = strings.TrimSpace(l)
		kind, _, _ := strings.Cut(l, " ")
		for _, k := range kinds {
			if k == kind {
				out = append(out, l)
			}
		}
		if len(kinds) == 0 && l != "" {
			out = append(out, l)
		}
	}
	return out
}

// Answer returns an answer to an op of the target.
func (o *Object) Answer(kind string, to *Frame, body []byte) *Frame {
	return o.Make(kind, body).With("id", to.ID())
}

// Eventually polls an object's delivery log until the predicate so returns true, to allow for a slow application. A timeout violates law.
func (p *Party) Eventually(law, reason, addr string, so func(lines []string) bool) {
	p.T.Step()
	deadline := time.Now().Add(p.T.Timing().Reply)
	for {
		got := p.Handed(addr)
		if so(got) {
			return
		}
		if !time.Now().Before(deadline) {
			p.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: "a delivery log that meets this condition", Seen: fmt.Sprintf("%q", got), Timed: true})
		}
		p.Link.Await(func(*Frame) bool { return false }, p.T.Timing().Quiet/10)
	}
}

// Restart has the target drop its in-memory state for the party, as in a restart, and reconnects.
func (o *Object) Restart() {
	told := o.Forgotten()
	o.Takes("", "the resent assay:release command is acked", told)
}

// Forgotten is Restart without the final resend. It returns the assay:release op, which the caller must resend because its handler may not
// have finished.
func (o *Object) Forgotten() *Frame {
	l := o.Party.Link
	told := o.Make("send", []byte("assay:release"))
	l.Post(told)
	for deadline := time.Now().Add(o.Party.T.Timing().Close); l.Open() && l.Pull(deadline); {
	}
	if l.Open() {
		l.Missed("", "the target ends the connection of a peer that it forgets", "the end of the connection")
	}
	o.Party.Connect()
	return told
}

// IsRelease reports whether a log line is for an assay:release command.
func IsRelease(l string) bool {
	return strings.HasSuffix(l, hex.EncodeToString([]byte("assay:release")))
}
