package features

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/limit"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/result"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// A meter plays the trials of one limit. They bypass the monitor, which would keep copies of large frames.
type meter struct {
	*check.T
	patient bool
	conns   []*check.Conn
	// route serves the trials of sizes for as long as they work, since a new queue takes a broker longer than a large message.
	route *route
	// busy says that the broker was slow to answer a control, so that what has stayed away may only be late.
	busy    bool
	markers int
	// sameLimit says that subscriptions to different destinations have failed where those to one did.
	sameLimit bool
	// paced says that a control has failed on a burst, so that trials write only a few frames at a time.
	paced bool
}

// A route is a producer, and a consumer that is subscribed to what it sends.
type route struct {
	producer, consumer *check.Conn
	destination        string
}

// nameLength is that of every destination of a trial. A limit on whole frames would else give another number in each run.
const nameLength = 56

// maxTries is how often a trial is played that has rested on a silence while the broker or this process was slow.
const maxTries = 4

// try plays a trial, whose exchange becomes that of the case.
func (b *meter) try(what string, patient bool, trial func() limit.Outcome) (o limit.Outcome) {
	for range maxTries {
		began := time.Now()
		b.Rewind()
		b.Event("", what)
		b.patient, b.busy = patient, false
		o = trial()
		if b.Context().Err() != nil {
			b.Stop()
		}
		if o.Beyond != "" || b.route == nil {
			b.closeAll()
		}
		if o.Beyond == result.BeyondClose {
			casecontext.ConnectionsOf(b.Context()).SawClose()
		}
		silent := slices.Contains([]result.Beyond{result.BeyondWaiting, result.BeyondLoss, result.BeyondRemoval}, o.Beyond)
		if !silent || !patient || !b.busy && casecontext.PaceOf(b.Context()).Stalled(began) < b.Timing().Quiet {
			return o
		}
	}
	b.OutOfTime("the broker or this machine is too busy to tell a limit from a delay")
	return o
}

func (b *meter) connect(name string) *check.Conn {
	p := b.Connect(name)
	b.conns = append(b.conns, p)
	return p
}

func (b *meter) closeAll() {
	for _, p := range b.conns {
		p.Close()
	}
	b.conns, b.route = nil, nil
	b.Recycle()
}

// patience is how long an answer may take.
func (b *meter) patience() time.Duration {
	if b.patient {
		return 2 * b.Timing().Reply
	}
	return b.Timing().Reply
}

// window is how long a trial waits for more messages, once the broker has shown that it is not behind.
func (b *meter) window() time.Duration {
	if b.patient {
		return 3 * b.Timing().Quiet
	}
	return b.Timing().Quiet / 2
}

// failure returns what a reply says that did not bring the awaited frame.
func (b *meter) failure(r wire.Reply) limit.Outcome {
	for _, p := range b.conns {
		if rejection, rejected := p.Rejection(); rejected && (r.Timed || r.Error == nil && rejection.Error != nil) {
			r = rejection
		}
	}
	switch {
	case r.Error != nil:
		return limit.Outcome{Beyond: result.BeyondError, Answer: r.Objection()}
	case r.Ended != conformance.Open:
		return limit.Outcome{Beyond: result.BeyondClose, Answer: r.Objection()}
	}
	b.checkBusy()
	return limit.Outcome{Beyond: result.BeyondWaiting}
}

// checkBusy times a new session. A broker that holds a connection back on purpose still opens others at once.
func (b *meter) checkBusy() {
	began := time.Now()
	b.Connect("control").Close()
	b.busy = b.busy || time.Since(began) > b.Timing().Quiet+4*b.Timing().RTT
}

func (b *meter) rejected() bool {
	return slices.ContainsFunc(b.conns, func(p *check.Conn) bool {
		_, rejected := p.Rejection()
		return rejected
	})
}

// await waits for a frame, and ends early if the broker refuses any connection of the trial.
func (b *meter) await(p *check.Conn, match wire.Match, within time.Duration) wire.Reply {
	const turn = 5 * time.Millisecond
	for deadline := time.Now().Add(within); ; {
		r := p.Await(match, min(turn, time.Until(deadline)))
		if p.Reader.Partial() && p.Pull(time.Now()) {
			deadline = time.Now().Add(within) // a large frame is on its way
		}
		if !r.Timed || b.rejected() || !time.Now().Before(deadline) || b.Context().Err() != nil {
			return r
		}
	}
}

// write sends frames at once, or a few at a time if the meter is paced.
func (b *meter) write(p *check.Conn, frames ...*wire.Frame) {
	const few = 4
	for ; b.paced && len(frames) > few; frames = frames[few:] {
		b.writeAtOnce(p, frames[:few])
		if p.Barrier().Frame == nil {
			return // the wait for the trial's outcome shows why
		}
	}
	b.writeAtOnce(p, frames)
}

// writeAtOnce sends frames in pieces, each of which gets the whole deadline.
func (b *meter) writeAtOnce(p *check.Conn, frames []*wire.Frame) {
	const piece = 256 * kiB
	var data []byte
	for i, f := range frames {
		data = b.WithProfile(f).Append(slices.Grow(data, len(f.Body)+kiB), p.Version)
		switch {
		case p.Socket.OverWebSocket() || b.Section().Paced: // such a broker may take each message for one frame
			p.Raw(data)
			data = data[:0]
		case i == len(frames)-1:
			for part := range slices.Chunk(data, piece) {
				p.Raw(part)
			}
		}
	}
}

// confirm sends frames, and returns how the broker has failed to take the last of them; zero if it has.
func (b *meter) confirm(p *check.Conn, frames ...*wire.Frame) limit.Outcome {
	last, r := frames[len(frames)-1], wire.Reply{}
	if b.Receipts(last.Command) {
		id := b.marker()
		last.With("receipt", id)
		b.write(p, frames...)
		r = b.await(p, wire.Is("RECEIPT", "receipt-id", id), b.patience())
	} else {
		b.write(p, frames...)
		r = p.Barrier()
	}
	if r.Frame == nil {
		return b.failure(r)
	}
	return limit.Outcome{}
}

// subscribe also waits for a broker that confirms a subscription before it exists.
func (b *meter) subscribe(p *check.Conn, frames ...*wire.Frame) limit.Outcome {
	if o := b.confirm(p, frames...); o.Beyond != "" || !b.Receipts("SUBSCRIBE") {
		return o
	}
	if r := p.Barrier(); r.Frame == nil {
		return b.failure(r)
	}
	return limit.Outcome{}
}

// newRoute ends the case if that fails, since it is what every trial takes for granted.
func (b *meter) newRoute(mode string) *route {
	r := &route{b.connect("b"), b.connect("a"), b.PlaceOfLength(nameLength)}
	r.consumer.Subscribe("1", r.destination, mode)
	return r
}

func (b *meter) marker() string {
	b.markers++
	return "marker-" + strconv.Itoa(b.markers)
}

func send(destination, body string) *wire.Frame {
	return wire.NewFrame("SEND", "destination", destination).Carrying(body)
}

func isMarker(f *wire.Frame) bool {
	return f.Command == "MESSAGE" && len(f.Body) < 64 && strings.HasPrefix(string(f.Body), "marker-")
}

// numbered returns n SENDs whose bodies are their numbers, all of one length.
func numbered(destination string, n int, headers ...string) (frames []*wire.Frame) {
	const first = 100_000
	for i := range n {
		f := wire.NewFrame("SEND", append([]string{"destination", destination}, headers...)...)
		frames = append(frames, f.Carrying(strconv.Itoa(first+i)))
	}
	return frames
}

// collect hands the consumer's messages to take until that has n of them. If they stop coming, a later marker tells a loss from a wait.
func (b *meter) collect(r *route, n int, take func(*wire.Frame) bool) limit.Outcome {
	arrived, marked, overtaken := 0, false, false
	for within := b.window(); arrived < n; {
		reply := b.await(r.consumer, wire.Is("MESSAGE"), within)
		switch {
		case reply.Frame != nil && isMarker(reply.Frame):
			overtaken, within = marked, b.window()
			if b.Known.Reorders {
				within = b.patience()
			}
		case reply.Frame != nil:
			if take(reply.Frame) {
				arrived++
			}
		case reply.Timed && !marked && !b.rejected():
			b.write(r.producer, send(r.destination, b.marker()))
			marked, within = true, b.patience()
		default:
			b.MayHold(r.destination)
			o := b.failure(reply)
			if o.Reached = arrived; o.Beyond == result.BeyondWaiting && overtaken {
				o.Beyond = result.BeyondLoss
			}
			b.Event("a", strconv.Itoa(arrived)+" of "+strconv.Itoa(n)+" have arrived")
			return o
		}
	}
	if marked && !overtaken {
		b.await(r.consumer, isMarker, b.patience()) // so that none is left on the broker
	}
	return limit.Outcome{}
}

// distinct takes each body once.
func distinct() func(*wire.Frame) bool {
	seen := map[string]bool{}
	return func(f *wire.Frame) bool {
		isNew := !seen[string(f.Body)]
		seen[string(f.Body)] = true
		return isNew
	}
}
