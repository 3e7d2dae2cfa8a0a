package scripted

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func opensSession(command string) bool { return command == "CONNECT" || command == "STOMP" }

// send writes a step. Unless the next step looks at the answer itself, the broker has to take the frame before the scenario goes on.
func (x *player) send(p *conn, st *scenario.Step) {
	command := st.Frame.Command
	switch {
	case st.Packing.Exact:
		x.sendExact(p, st)
		return
	case p != nil:
	case opensSession(command):
		p = x.open(st.Of)
	default:
		p = x.add(x.ConnectAs(st.Of, x.version()))
	}
	p.answer, p.raw, p.relayed, p.unordered = nil, "", false, st.Unordered
	if command == "" || command == "SEND" {
		x.sender = p
	}
	if command == "" {
		x.sendRaw(p, st)
		return
	}
	f := x.frame(p, st.Frame)
	x.observer.sends(f)
	p.left = p.left || command == "DISCONNECT"
	if command == "SEND" {
		x.sentAt = time.Now()
	} else if opensSession(command) {
		_, wanted, _ := strings.Cut(f.Get("heart-beat"), ",")
		p.wantsBeats = milliseconds(wanted)
	}
	_, hasReceipt := f.Lookup("receipt")
	// Some brokers keep the receipt of a frame in a transaction back until COMMIT.
	staged := f.Get("transaction") != "" && slices.Contains([]string{"SEND", "ACK", "NACK"}, command)
	p.unsynced = nil
	switch asks, looks := x.answerWanted(st.Of); {
	case opensSession(command) && !st.Unordered && (asks || !looks):
		x.connect(p, f, asks)
	case asks && !st.Unordered && !hasReceipt && !(staged && x.ofUser):
		p.answer = new(p.Ask(f))
	case st.Unordered, looks, command == "DISCONNECT" && hasReceipt:
		x.write(p, f)
	case command == "DISCONNECT" && x.ofUser && !x.Receipts(command):
		x.write(p, f) // a marker behind it would be invalid
		p.Ends(x.Timing().Quiet)
	case command == "DISCONNECT":
		p.Ask(f)
	case command == "SEND", staged, hasReceipt:
		x.write(p, f)
		p.unsynced = f
	default:
		p.Accepted("", x.prerequisite(command+" is processed"), f)
		// Some brokers confirm a subscription before it exists.
		if command == "SUBSCRIBE" && x.Receipts(command) {
			p.unsynced = f
		}
		if command == "SUBSCRIBE" && x.undoes {
			x.Emptied(f.Get("destination"))
		}
	}
}

// answerWanted reports whether the next step asks if the frame was accepted, and whether it looks at the answer in any way.
func (x *player) answerWanted(name string) (asks, looks bool) {
	rest := x.scenario.Steps[x.at+1:]
	if len(rest) == 0 || rest[0].Do != scenario.Expect || rest[0].Of != name {
		return false, false
	}
	asks = asksAnswer(&rest[0])
	return asks, asks || slices.ContainsFunc(rest[0].Outcomes, func(o scenario.Outcome) bool {
		return o.Event == scenario.Closes && rest[0].Quantity != scenario.No || o.Frame.Command != "" && o.Frame.Command != "MESSAGE"
	})
}

// syncAllBut waits until the broker has dealt with what the other connections have sent.
func (x *player) syncAllBut(own *conn) {
	for _, p := range x.conns {
		if p != own && p.unsynced != nil {
			p.SyncUnder("", x.prerequisite("the target deals with the frames sent so far"))
			p.unsynced = nil
		}
	}
}

func (x *player) frame(p *conn, written scenario.Frame) *wire.Frame {
	f := wire.NewFrame(written.Command)
	switch {
	case opensSession(f.Command):
		f.Headers = x.ConnectFrame(x.version()).Headers
	case written.Settles != "":
		f = p.AckFrame(f.Command, x.captures[written.Settles].Frame)
	}
	for _, h := range written.Headers {
		f.Without(x.text(h.Name))
	}
	for _, h := range written.Headers {
		if !h.Absent {
			f.With(x.text(h.Name), x.text(h.Value))
		} else if x.text(h.Name) == "content-length" {
			f.Uncounted = true
		}
	}
	if !x.ofUser && x.guided == nil && !x.Has(traits.Receipts) {
		f.Without("receipt") // a scenario that depends on it says so under needs
	}
	return f.Carrying(x.text(written.Body))
}

func (x *player) connect(p *conn, f *wire.Frame, mayBeRefused bool) {
	if v := f.Get("accept-version"); !mayBeRefused && !x.undoes && slices.Contains(traits.AllVersions, v) && !slices.Contains(x.Capabilities().Versions, v) {
		x.unsupported("the target does not negotiate version " + v)
	}
	p.Send(f)
	x.Step()
	p.answer = new(p.Await(wire.Is("CONNECTED"), x.Patience()))
	if p.answer.Frame != nil {
		p.take(p.answer.Frame)
	} else if !mayBeRefused {
		p.Miss("", x.prerequisite("connecting as "+p.Name), "CONNECTED", *p.answer)
	}
}

func (p *conn) take(f *wire.Frame) {
	p.taken = append(p.taken, f)
	if f.Command == "CONNECTED" {
		p.Version = cmp.Or(f.Get("version"), "1.0")
	}
}

// maxUnanswered is how many raw writes may get no answer before the others are not waited for.
const maxUnanswered = 2

// sendRaw takes any answer, since the bytes may be invalid on purpose.
func (x *player) sendRaw(p *conn, st *scenario.Step) {
	raw := x.rawBytes(p, st.Frame.Body)
	p.unsynced = nil
	asks, looks := x.answerWanted(st.Of)
	switch {
	case st.Unordered && x.ofUser:
		p.Apart([]byte(raw))
	case st.Unordered, looks && !asks:
		p.RawString(raw)
	case x.unanswered >= maxUnanswered && !asks:
		p.RawString(raw)
		p.raw, p.answer = raw, &wire.Reply{Timed: true}
	case x.ofUser && strings.Contains(raw, "\nreceipt:"):
		p.RawString(raw) // apart from the marker, so that its RECEIPT is left to the scenario
		p.raw, p.answer = raw, new(p.Barrier())
	default:
		x.Step()
		p.raw, p.answer = raw, new(p.Behind(raw))
		if p.answer.Timed {
			x.unanswered++
			x.Untested("STOMP-SEND-001") // the target may yet close without an ERROR
		}
		// A silence that comes again in the repeat is how the target treats these bytes, and other steps judge what it does with them.
		if !asks && casecontext.PaceOf(x.Context()).Patient() {
			p.TakeSilenceAsAnswer()
		}
	}
}

func (x *player) rawBytes(p *conn, text scenario.Text) string {
	var raw strings.Builder
	for _, part := range text {
		switch part.Name {
		case "":
			raw.WriteString(part.Bytes())
		case "login":
			for _, h := range x.ConnectFrame("").Without("accept-version").Without("host").Headers {
				raw.WriteString(h.Name + ":" + h.Value + "\n")
			}
		case "profile":
			command, frame := "SEND", raw.String()[strings.LastIndexByte(raw.String(), 0)+1:]
			if strings.HasPrefix(strings.TrimSpace(frame), "SUBSCRIBE") {
				command = "SUBSCRIBE"
			}
			_, lines, _ := strings.Cut(x.Lines(command, ""), "\n")
			raw.WriteString(lines)
		default:
			value := x.value(part.Name)
			if p.Version != "1.0" && part.Name != "host" {
				value = wire.Escape(value, p.Version)
			}
			raw.WriteString(value)
		}
	}
	return raw.String()
}
