package wire

import (
	"encoding/hex"
	"fmt"
	"net"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// T is what a case of this suite works with: the T of the runner and peers over it.
type T struct {
	*conformance.T
	Began time.Time
}

// Run makes a case of what is written against T.
var Run = conformance.With(NewT)

func NewT(t *conformance.T) *T { return &T{t, time.Now()} }

// Option names that a profile can declare unsupported. What it does not spell out is absent.
const (
	Keys     = "keys"      // substrate.key
	Stranger = "stranger"  // substrate.stranger
	None     = "auth-none" // substrate.none, or no key at all
	Queues   = "queues"    // substrate.queue
	Rejects  = "rejects"   // substrate.reject
	Silences = "silences"  // substrate.silent
	Denials  = "denials"   // substrate.denied
	Commands = "commands"  // substrate.commands
)

// PeerProfile returns what the profile says of the target.
func (s *T) PeerProfile() Peer { return conformance.SectionOf[Section](s.Profile()).Substrate.normal() }

// A Party is a peer that the suite plays, through any number of connections.
type Party struct {
	T     *T
	ID    string
	Epoch []byte
	Key   []byte // nil: with auth none
	Path  string // of the target's listener
	Link  *Link  // the one that became ready last
	dials int
	Book  *Object // on which logs are asked for
}

// Party returns a peer of its own, not connected.
func (s *T) Party() *Party {
	p := s.PeerProfile()
	return &Party{T: s, ID: FillName(p.Peer, s.Unique("p")), Epoch: s.Octets(8), Key: p.secret(), Path: s.path()}
}

// Unproven is a party where the target listens with auth none.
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

// host returns what stands in the header Host.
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

// Octets returns n random octets, none of them all zero.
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

// Peer connects a party of its own. A target that does not let it blocks the case: handshakes are judged by cases of their own.
func (s *T) Peer() *Party {
	p := s.Party()
	p.Connect()
	return p
}

// Connect makes a connection and takes it to ready.
func (p *Party) Connect() *Link {
	l := p.Dial()
	l.Greet("", "the connection becomes ready")
	return l
}

// Dial opens a WebSocket and says nothing on it.
func (p *Party) Dial() *Link {
	l, err := p.TryDial()
	if err != nil {
		p.T.Inconclusive("connection %d cannot be opened: %v", p.dials, err)
	}
	return l
}

// TryDial is Dial for cases that may be refused.
func (p *Party) TryDial() (*Link, error) {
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

// Session is an object that is live: a party of its own is connected, has opened it, and got its accept.
func (s *T) Session() *Object { return s.Peer().Live("session", s.PeerProfile().Session) }

// Live opens an object of a fresh name of a pattern, as a prerequisite.
func (p *Party) Live(kind, pattern string) *Object {
	o := p.Name(kind, pattern)
	o.Opened("", "an object is opened")
	return o
}

// Name returns an object of a fresh name that nobody has opened.
func (p *Party) Name(kind, pattern string) *Object {
	return &Object{Party: p, Addr: FillName(pattern, p.T.Unique("o")), Kind: kind}
}

// Accepted returns a fresh name that the application accepts.
func (s *T) Accepted() string { return s.PeerProfile().Session }

// An Object is one that the suite has as a sender: it assigns the seqs.
type Object struct {
	Party *Party
	Addr  string
	Kind  string
	Seq   uint64   // last assigned
	Open  *Frame   // the latest
	Asked []string // ids of reqs of the target that were returned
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

// Opened opens the object and wants the ack and the accept.
func (o *Object) Opened(law, reason string) {
	o.Open = o.Make("open", nil)
	o.Party.Link.Post(o.Open)
	o.Party.Link.Acked(law, reason, o.Open)
	o.Party.Link.Answered(law, reason, o.Open, "accept")
}

// Takes posts an op and wants its ack.
func (o *Object) Takes(law, reason string, f *Frame) *Frame {
	o.Party.Link.Post(f)
	o.Party.Link.Acked(law, reason, f)
	return f
}

// Send sends a body and wants the ack, as a prerequisite.
func (o *Object) Send(body string) *Frame {
	return o.Takes("", "a send is acked", o.Make("send", []byte(body)))
}

// Ask asks and wants the answer of a kind; the op counts as taken.
func (o *Object) Ask(law, reason string, body []byte, answer string) *Frame {
	f := o.Make("req", body)
	o.Party.Link.Post(f)
	o.Party.Link.Acked(law, reason, f)
	return o.Party.Link.Answered(law, reason, f, answer)
}

// Served asks something and returns the req when it is answered: all that was sent on the object before has been handled by then.
func (o *Object) Served() *Frame {
	f := o.Takes("", "a req is acked", o.Make("req", nil))
	o.Party.Link.Answered("", "a req is answered", f, "res")
	return f
}

// LogLine returns how an op shows in a log.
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

// Handed returns what was handed over on the object, as its own answer says: it comes after all that was sent before on it. Only lines
// of the kinds given, of all if there are none.
func (o *Object) Handed(kinds ...string) []string {
	res := o.Ask("", "the application says what was handed over", []byte("assay:log "+o.Addr), "res")
	return lines(res.Body, kinds)
}

// Handed is that of an object, which need not be live, asked for on another one.
func (p *Party) Handed(addr string, kinds ...string) []string {
	if p.Book == nil {
		p.Book = p.Live("session", p.T.Accepted())
	}
	res := p.Book.Ask("", "the application says what was handed over", []byte("assay:log "+addr), "res")
	return lines(res.Body, kinds)
}

// LogLinesOf returns the lines of a log that are of a kind.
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

// Answer returns an answer of the suite's to an op of the target.
func (o *Object) Answer(kind string, to *Frame, body []byte) *Frame {
	return o.Make(kind, body).With("id", to.ID())
}

// Eventually wants the log of an object to be so; an application that is slow is given time.
func (p *Party) Eventually(law, reason, addr string, so func(lines []string) bool) {
	p.T.Step()
	deadline := time.Now().Add(p.T.Timing().Reply)
	for {
		got := p.Handed(addr)
		if so(got) {
			return
		}
		if !time.Now().Before(deadline) {
			p.T.Stopped(conformance.Break{Law: law, Reason: reason, Expected: "another log", Seen: fmt.Sprintf("%q", got), Timed: true})
		}
		p.Link.Await(func(*Frame) bool { return false }, p.T.Timing().Quiet/10)
	}
}

// Restart has the target forget the party but for what is in its store, and connects again.
func (o *Object) Restart() {
	told := o.Forgotten()
	o.Takes("", "what told the target to forget is acked again", told)
}

// Forgotten is Restart up to where the party is connected again. It returns what told the target to forget, which has to come again, since
// its handler may not have been done.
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

// IsRelease reports whether a line of a log is about an order to forget.
func IsRelease(l string) bool {
	return strings.HasSuffix(l, hex.EncodeToString([]byte("assay:release")))
}
