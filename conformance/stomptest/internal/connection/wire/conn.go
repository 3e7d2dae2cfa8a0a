package wire

import (
	"errors"
	"io"
	"os"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
)

// A Conn is one connection of the suite to the target: the client's side of a STOMP session. Its frames wait in an inbox until a case
// asks for them, so that a frame which arrives early is not lost and the order of unrelated frames does not matter.
type Conn struct {
	Name     string
	ID       record.ConnID // 0: it is not recorded
	Client   *Client
	Socket   *conformance.Conn
	Reader   Reader
	Inbox    []*Frame
	Arrivals []time.Time   // of octets, the last maxArrivals of them
	Version  string        // rules for what is sent
	Receipts bool          // gives the receipts that a client asks for as soon as its frames are read
	Promise  time.Duration // of heart-beats, if the case leaves it to the connection to notice that it was not kept
	Opened   time.Time
	// Sinks are shown each write and each read, also of a connection that is not recorded.
	Sinks []record.Sink
	// Out, if not nil, takes each write in place of the socket.
	Out io.Writer
	// WriteTimedOut says that the target has stopped reading, and may have half a frame. Nothing more is written.
	WriteTimedOut bool
	// ReadWait is how long AwaitRead waits, if that is more than the quiet window.
	ReadWait time.Duration
	Unheeded bool      // the target has stopped reading
	Erred    time.Time // when the first ERROR came
	Awaited  Match     // by the latest Await
	Numbered int       // messages of bursts so far

	ignored  bool     // see CloseAfter
	traffic  *traffic // nil: not recorded
	failure  *Frame   // the first ERROR
	uncopied []*Frame // messages whose second copy has not come

	wroteAt        time.Time
	longestSilence time.Duration // between two writes
}

func (p *Conn) show(kind record.EventKind, octets []byte, at time.Time) {
	for _, sink := range p.Sinks {
		sink.Take(record.Event{Conn: p.ID, Kind: kind, At: at, Data: octets})
	}
}

// Bounds of what a peer keeps.
const (
	maxArrivals = 4096
	maxInbox    = 50_000 // frames that no case has asked for
)

// Send writes one frame by the session's rules.
func (p *Conn) Send(f *Frame) { p.Raw(p.Encode(f)) }

// SendAll writes several frames in one piece.
func (p *Conn) SendAll(frames ...*Frame) {
	var out []byte
	for _, f := range frames {
		out = append(out, p.Encode(f)...)
	}
	p.Raw(out)
}

// Raw writes octets as they are. A write that fails is no finding by itself: what the target did to
// the connection shows when the case reads.
func (p *Conn) Raw(octets []byte) {
	octets = p.Client.Settings.Outgoing(p.Socket, p.Version, p.Client.varying.outgoing(p, octets))
	if p.Client.Known.Paced {
		p.awaitRead(p.Client.Timing().Reply, sleepAMoment)
	}
	p.traffic.sent(octets)
	p.longestSilence, p.wroteAt = p.LongestSilence(), time.Now()
	p.show(record.Written, octets, time.Now())
	if p.Out != nil {
		_, _ = p.Out.Write(octets) // a failure shows as a missing answer
		return
	}
	p.write(octets)
}

func (p *Conn) write(octets []byte) {
	// After half a frame, more bytes would be invalid input, and each write would wait out the deadline again.
	if !p.WriteTimedOut {
		_, err := p.Socket.Write(octets)
		p.WriteTimedOut = errors.Is(err, os.ErrDeadlineExceeded)
	}
}

// Silence returns the time since the last write; 0 before the first.
func (p *Conn) Silence() time.Duration {
	if p.wroteAt.IsZero() {
		return 0
	}
	return time.Since(p.wroteAt)
}

// LongestSilence returns the longest time without a write so far.
func (p *Conn) LongestSilence() time.Duration { return max(p.longestSilence, p.Silence()) }

// RequireKept ends the case if two writes were further apart than a promise of heart-beats allows. A target that is slow to answer
// can bring that about, and is then right to close the connection.
func (p *Conn) RequireKept(promise time.Duration) {
	RequireWithin(p.Client.T, p.longestSilence, promise)
}

// AwaitRead waits until the target has read what was written, as far as that can be known, so that what follows is another read for it.
// meanwhile passes a moment, and reports whether to go on. A target that does not read is waited for only once.
func (p *Conn) AwaitRead(meanwhile func() bool) {
	p.awaitRead(max(p.Client.Timing().Quiet, p.ReadWait), meanwhile)
}

func (p *Conn) awaitRead(limit time.Duration, meanwhile func() bool) {
	for deadline := time.Now().Add(limit); !p.Unheeded; p.Unheeded = time.Now().After(deadline) {
		if unread, _ := p.Socket.Unread(); unread == 0 || !meanwhile() {
			return
		}
	}
}

// Apart writes octets that the target is to read before anything that follows.
func (p *Conn) Apart(octets []byte) {
	p.Raw(octets)
	p.AwaitRead(sleepAMoment)
}

func sleepAMoment() bool {
	time.Sleep(time.Millisecond / 4) // the kernel announces no read
	return true
}

// OctetByOctet writes a frame so that the target reads each octet by itself. A target may limit the time that a frame takes, so a slow
// one is waited for during half a reply only.
func (p *Conn) OctetByOctet(frame []byte) {
	deadline := time.Now().Add(p.Client.WithoutUtmost(p.Client.Timing().Reply) / 2)
	for i := range frame {
		if time.Now().Before(deadline) {
			p.Apart(frame[i : i+1])
		} else {
			p.Raw(frame[i : i+1])
		}
	}
}

// Unmonitored returns the socket, for writes that the monitor cannot follow. No refusal in the case is then held against the target.
func (p *Conn) Unmonitored() *conformance.Conn {
	if p.Client.varying != nil {
		variation.Spoil(p.Client.Context())
	}
	if p.traffic != nil {
		p.traffic.heavy, p.traffic.unseen = true, true
		p.traffic.tell(record.Event{Kind: record.LostTrack})
	}
	return p.Socket
}

// RawString is Raw for text.
func (p *Conn) RawString(octets string) { p.Raw([]byte(octets)) }

// Close ends the connection in an orderly way, without DISCONNECT.
func (p *Conn) Close() {
	p.leaving(record.Entry{})
	p.Socket.Close()
}

// HangUp is Close for a peer that vanishes: a WebSocket gets no Close frame.
func (p *Conn) HangUp() {
	p.leaving(record.Entry{HangsUp: p.Socket.OverWebSocket()})
	p.Socket.HangUp()
}

// CloseAfter writes invalid bytes, gives the target the quiet window to end the connection, and closes it. To the monitor the
// connection has ended before those bytes, so it judges no answer to them, and goes on judging the other connections.
func (p *Conn) CloseAfter(invalid string) {
	p.leaving(record.Entry{})
	p.ignored, p.Client.Lacking = true, true
	p.write([]byte(invalid))
	for deadline, open := time.Now().Add(p.Client.Timing().Quiet), true; open && time.Now().Before(deadline); {
		_, open = p.Socket.Next(p.Client.Context(), deadline)
	}
	p.Socket.Close()
}

// Reset ends the connection abruptly.
func (p *Conn) Reset() {
	p.leaving(record.Entry{Reset: true})
	p.Socket.Reset()
}

// EOLs returns how many EOLs the target has sent between frames so far.
func (p *Conn) EOLs() int { return p.Reader.EOLs }

// Pull takes in what arrives until deadline; false when nothing did or the connection has ended. What
// arrived later is kept, but ends the wait: a target that sends without end must not prolong it.
func (p *Conn) Pull(deadline time.Time) bool {
	if p.ignored {
		return false
	}
	chunk, ok := p.Socket.Next(p.Client.Context(), deadline)
	if e, at := p.Socket.Ending(); !ok && p.traffic != nil && e != conformance.Open && e != conformance.Ours {
		// An ERROR and the end may both have come since the deadline.
		if chunk, ok = p.Socket.Next(p.Client.Context(), at); !ok {
			p.traffic.ended(e, at)
		}
	}
	if !ok {
		return false
	}
	if len(p.Inbox) > maxInbox {
		p.Client.Inconclusive("the target sent over %d frames that nobody asked for on connection %s", maxInbox, p.Name)
	}
	if len(p.Arrivals) == maxArrivals {
		p.Arrivals = p.Arrivals[1:]
	}
	p.Arrivals = append(p.Arrivals, chunk.At)
	p.traffic.read(chunk)
	p.show(record.Read, chunk.Data, chunk.At)
	frames := p.Reader.Feed(chunk.Data, chunk.At)
	for _, f := range frames {
		if meant := (&Frame{Command: strings.ToUpper(f.Command)}); p.traffic != nil && codec.FromServer(meant) {
			f.Command = meant.Command // the monitor reports the spelling, and the case goes on
		}
		if p.traffic != nil {
			p.traffic.producer.received(f)
		}
		p.Client.Settings.Received(p.Socket, f)
		if p.traffic != nil && isAside(f) {
			p.traffic.receivedAside(f)
			p.noteArrival(f)
			continue
		}
		if !p.isKnownCopy(f) {
			p.Inbox = append(p.Inbox, p.Client.AsTheCaseSees(f))
			p.noteArrival(p.Inbox[len(p.Inbox)-1])
		}
		p.traffic.received(f)
		if f.Command == "ERROR" && p.Erred.IsZero() {
			p.Erred, p.failure = f.At, f
		}
		if p.Receipts {
			p.Confirm(f)
		}
	}
	return !chunk.At.After(deadline)
}

// TakeIn reads what has arrived, as far as the inbox has room.
func (p *Conn) TakeIn() {
	for now := time.Now(); len(p.Inbox) < maxInbox && p.Pull(now); {
	}
}

// Confirm gives the receipt that a client's frame asks for, if it does.
func (p *Conn) Confirm(f *Frame) {
	if id, ok := f.Lookup("receipt"); ok {
		p.Send(NewFrame("RECEIPT", "receipt-id", id))
	}
}
