package wire

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/result"
)

// T is what a case of this suite works with: the T of the runner and STOMP sessions over it.
type T struct {
	*conformance.T
	Known *Behaviour // what the probe found
	// Generated says that a generator plays the session, and finds out by itself what a failure needs.
	Generated bool
	// Hasty says that a frame counts as missing after only the quiet window. That speeds up shrinking.
	Hasty bool
	// Unrecorded says that the session has steps which the journal lacks, so that no script can be made of it.
	Unrecorded bool

	pauseCheck *pauseCheck // only in the probe

	recorder   *recorder   // nil: the suite plays the broker
	varying    *respelling // nil: the case is played as it is written
	settings   *settings   // nil: it has none
	markers    *markers
	lease      *lease // nil unless the profile lists destinations
	controls   []control
	sink       string
	forMarkers string // empty: a fresh topic
	asWritten  bool
	shared     bool      // see RunShared
	heldUp     bool      // flow control has ended the case
	unanswered bool      // a connection has not answered a frame that was written aside
	busyUntil  time.Time // by when a slow target can have worked off what was sent

	meaning    conformance.Symptom
	suspicions map[conformance.Symptom]suspicion
}

// Run makes a case of what is written against T.
func Run(run func(*T)) func(context.Context, *conformance.T) { return asCase(run, false) }

// RunShared is Run for a case that uses destinations or extensions whose meaning Assay does not know. It is monitored as a watch
// is, no experiment repeats it, and no message is taken from a destination that the suite has not made up.
func RunShared(run func(*T)) func(context.Context, *conformance.T) { return asCase(run, true) }

func asCase(run func(*T), shared bool) func(context.Context, *conformance.T) {
	return func(_ context.Context, t *conformance.T) {
		s := NewT(t)
		s.shared = shared
		s.recorder, s.varying = newRecorder(s), newVariation(s)
		s.useChosenSettings()
		defer func() { s.settings.finish() }()
		defer s.offerExplanation()
		defer s.doubtSilence()
		defer s.recorder.report()
		run(s)
		for i := 0; i < len(s.controls) && s.Verdict() == conformance.Pass; i++ {
			s.controls[i].run(s.Means(conformance.Symptom{}))
		}
		s.listenOn()
	}
}

type control struct {
	name string
	run  func(*T)
}

// Control has run called after a case that is about to pass, once for each name. A case whose checks all say that something does
// not happen thereby shows that it could have; run ends the case if not.
func (s *T) Control(name string, run func(*T)) {
	if !slices.ContainsFunc(s.controls, func(c control) bool { return c.name == name }) {
		s.controls = append(s.controls, control{name, run})
	}
}

func NewT(t *conformance.T) *T {
	known, ok := t.Capabilities().State.(*Behaviour)
	if !ok {
		known = newBehaviour()
	}
	lease, _ := t.Context().Value(leaseKey{}).(*lease)
	return &T{T: t, Known: known, lease: lease, suspicions: map[conformance.Symptom]suspicion{}}
}

// The versions that cases run under.
var (
	AllVersions = []string{"1.0", "1.1", "1.2"}
	Since11     = []string{"1.1", "1.2"}
	Only10      = []string{"1.0"}
	Only11      = []string{"1.1"}
	Only12      = []string{"1.2"}
)

// Option names that a profile can declare unsupported.
const (
	Queues           = "queues"            // a destination that keeps messages until one consumer takes each
	Topics           = "topics"            // a destination that gives a message to every subscriber
	Transactions     = "transactions"      // BEGIN, COMMIT, ABORT
	Nack             = "nack"              // NACK
	ClientIndividual = "client-individual" // ack mode client-individual
	Acks             = "ack"               // ack modes other than auto
	HeartBeats       = "heart-beats"       // heart-beating other than 0,0
	Receipts         = "receipts"          // RECEIPT on request
	Loopback         = "loopback-delivery" // delivery to the connection that sent
	Redelivery       = "redelivery"        // redelivery of what was not acknowledged
	BinaryBodies     = "binary-bodies"     // bodies that are not UTF-8
	Prefetch         = "prefetch"          // several unacknowledged messages of a subscription in flight
	Delivery         = "delivery"          // MESSAGE to a subscriber; found out by the probe
	ByteStream       = "byte-stream"       // frames packed into one WebSocket message, or spread over several; found out by the probe
)

// Open opens a connection without a CONNECT. Until CONNECTED it speaks by the rules of the case's
// version, or of 1.2 when the case has none.
func (s *T) Open(name string) *Conn {
	return s.Wrap(name, s.Dial(name))
}

func (s *T) Wrap(name string, c *conformance.Conn) *Conn {
	v := s.Version()
	if v == "" {
		v = "1.2"
	}
	p := &Conn{Name: name, T: s, Socket: c, Reader: Reader{Version: v}, Version: v, Opened: time.Now()}
	if s.recorder != nil {
		p.traffic = s.recorder.watch(p)
	}
	return p
}

// Section is what the profile says of STOMP.
func (s *T) Section() Section { return conformance.SectionOf[Section](s.Profile()) }

// Host returns the value for the host header: the profile's, what the probe found to work, or the
// address's host.
func (s *T) Host() string {
	if h := s.Section().Host; h != "" {
		return h
	}
	if h := s.Known.host; h != "" {
		return h
	}
	host, _, _ := strings.Cut(s.Target().Address, ":")
	if strings.HasPrefix(s.Target().Address, "[") {
		host = strings.TrimPrefix(strings.SplitN(s.Target().Address, "]", 2)[0], "[")
	}
	if host == "" {
		return "localhost"
	}
	return host
}

// ConnectFrame returns the CONNECT that the profile calls for, offering the given versions; with
// more headers appended. A header given twice keeps the first place.
func (s *T) ConnectFrame(accept string, kv ...string) *Frame {
	f := s.Section().connectFrame(accept, s.Host())
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	return f
}

func (p Section) connectFrame(accept, host string) *Frame {
	f := NewFrame("CONNECT", "accept-version", accept, "host", host)
	if p.Login != "" || p.Passcode != "" {
		f.With("login", p.Login).With("passcode", p.Passcode)
	}
	f.Headers = append(f.Headers, p.Headers.of("CONNECT")...)
	return f
}

// Greeting returns a CONNECT, which a broker answers in some way once it has started.
func Greeting(cfg conformance.Config) []byte {
	p := conformance.SectionOf[Section](cfg.Profile)
	return p.connectFrame(strings.Join(AllVersions, ","), cmp.Or(p.Host, cfg.Target.URL.Hostname())).Encode("1.2")
}

// Connect opens a session under the case's version; more headers go into CONNECT. A target that
// does not answer CONNECTED blocks the case: connecting is judged by cases of its own.
func (s *T) Connect(name string, kv ...string) *Conn {
	v := s.Version()
	if v == "" {
		v = s.Best()
	}
	return s.ConnectAs(name, v, kv...)
}

// Best returns the highest version that the target negotiates.
func (s *T) Best() string {
	best := "1.0"
	for _, v := range s.Capabilities().Versions {
		best = max(best, v)
	}
	return best
}

// ConnectAs is Connect under a version of the caller's choice.
func (s *T) ConnectAs(name, version string, kv ...string) *Conn {
	p := s.Open(name)
	p.Send(s.ConnectFrame(version, kv...))
	f := p.Expect("", "connecting as "+name, "CONNECTED", Is("CONNECTED"))
	got := f.Get("version")
	if got == "" {
		got = "1.0"
	}
	if got != version {
		s.Blocked("stomp/server/negotiate/single-version", "offered %s alone, got %s", version, got)
	}
	p.Version = version
	return p
}

// Has reports whether the target manages an option as far as profile and probe know.
func (s *T) Has(option string) bool {
	_, unsupported := s.Profile().Unsupported[option]
	_, missing := s.Capabilities().Missing[option]
	_, absent := s.Capabilities().Absent[option]
	return !unsupported && !missing && !absent && s.Known.absent[option] == ""
}

// Subscribe subscribes and waits until the target has dealt with it. Extra headers follow.
func (p *Conn) Subscribe(id, destination, ack string, kv ...string) {
	f := NewFrame("SUBSCRIBE", "id", id, "destination", destination)
	if ack != "" {
		f.With("ack", ack)
	}
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	p.Confirmed(f)
	if p.T.Receipts("SUBSCRIBE") {
		p.Sync()
	}
}

// Deliver sends one message for each body.
func (p *Conn) Deliver(destination string, bodies ...string) {
	for _, b := range bodies {
		p.Send(NewFrame("SEND", "destination", destination).Carrying(b))
	}
}

// AckFrame returns the ACK or NACK of a message by the session's version (STOMP-ACK-001 to -003).
func (p *Conn) AckFrame(command string, m *Frame) *Frame {
	switch {
	case p.Version == "1.0" && (p.T == nil || !p.T.Known.acksBySubscription):
		return NewFrame(command, "message-id", m.Get("message-id"))
	case p.Version <= "1.1":
		return NewFrame(command, "message-id", m.Get("message-id"), "subscription", m.Get("subscription"))
	default:
		return NewFrame(command, "id", m.Get("ack"))
	}
}

// Bodies of n numbered messages: prefix-1 to prefix-n.
func NumberedBodies(prefix string, n int) []string {
	out := make([]string, n)
	for i := range out {
		out[i] = fmt.Sprintf("%s-%d", prefix, i+1)
	}
	return out
}

// CheckEqual breaks law unless seen is expected; the case goes on. Both may hold any octets.
func (s *T) CheckEqual(law, reason, expected, seen string) bool {
	show := func(v string) string { return `"` + conformance.EscapeMax([]byte(v), 200) + `"` }
	return s.Check(expected == seen, law, reason, show(expected), show(seen))
}

// RecordAnswer records a choice of the target by its kind alone, so that two targets can be compared, and
// notes the answer itself, which is full of names made for this run.
func (s *T) RecordAnswer(law, reason string, o Reply) {
	s.Chose(law, reason, o.Kind())
	s.Note("answer", "%s", o)
}

// Tolerated records that a target took what the grammar excludes although no text says that a receiver
// must refuse it: a looseness of anybody else, and a break on the reference, which takes nothing of the
// sort.
func (s *T) Tolerated(b conformance.Break) {
	if s.Target().Reference() {
		s.Broken(b)
		return
	}
	s.Loose(b)
}

// NotSetUp ends the case as unsupported for a reason that says nothing of the broker.
func (s *T) NotSetUp(format string, args ...any) {
	s.Note(result.NoteNotSetUp, "the settings of this run rule the case out")
	s.Unsupported(format, args...)
}
