package property

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"mime"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// A framing is an unusual way to write a frame.
type framing struct {
	law, reason  string // that allow it
	when, family string
	allowed      func(abilities) bool
}

const packed = "packed"

var framings = map[string]framing{
	"split": {
		"STOMP-FRAME-012", "a frame in two packets is read the same", "a frame is split across packets", "split",
		func(a abilities) bool { return a.stream && !a.webSocket },
	},
	packed: {
		"STOMP-FRAME-012", "frames in one packet are read the same", "frames arrive in one packet", "packed",
		func(a abilities) bool { return a.stream },
	},
	"eols": {
		"STOMP-FRAME-010", "EOLs may stand between frames", "an EOL stands between two frames", "EOL",
		func(a abilities) bool { return a.version != "1.0" },
	},
	"crlf": {
		"STOMP-FRAME-006", "lines may end with CR LF", "lines end with CR LF", "CR LF",
		func(a abilities) bool { return a.version == "1.2" },
	},
	"fragments": {
		"STOMP-WS-001", "the fragments of a WebSocket message are joined", "a WebSocket message has fragments", "fragments",
		func(a abilities) bool { return a.webSocket },
	},
	"ping": {
		"STOMP-WS-003", "a ping between two fragments gets its pong, and the message is processed", "a ping stands between two fragments", "ping",
		func(a abilities) bool { return a.webSocket },
	},
}

// emit writes the frames of a move in its framing.
func (d *dialogue) emit(p *check.Conn, m move, frames []*wire.Frame) {
	if m.Framing != "" {
		d.framed[p] = m.Framing
	}
	if m.Framing == packed {
		p.SendAll(frames...)
		return
	}
	last := len(frames) - 1
	for _, f := range frames[:last] {
		p.Send(f)
	}
	octets := p.Encode(frames[last])
	at := max(1, len(octets)*int(m.Cut)/256)
	switch m.Framing {
	case "split":
		p.Apart(octets[:at])
		time.Sleep(time.Millisecond) // where the kernel does not tell, only a gap keeps the packets apart
		octets = octets[at:]
	case "eols":
		p.RawString("\n")
	case "crlf":
		end := bytes.Index(octets, []byte("\n\n")) + 2
		octets = append(bytes.ReplaceAll(octets[:end], []byte("\n"), []byte("\r\n")), octets[end:]...)
	case "fragments", "ping":
		if codec.IsText(string(octets[:len(octets)-1])) {
			defer func() { p.Out = nil }()
			p.Out = fragments{d.s.Context(), p.Socket, m.Framing == "ping", [][]byte{octets[:at], octets[at:]}}
		}
	}
	p.Raw(octets)
}

// tagHeader names the message that has it.
const tagHeader = "assaytag"

const repeatedHeader = "assaytwice"

// A sentMessage is a SEND of the dialogue. The model and the book know it by its key, which is its body unless the move gives it one.
type sentMessage struct {
	key   string
	frame *wire.Frame
}

// sendFrame returns the next SEND of a move. No two have the same body, so that what is seen has one source.
func (d *dialogue) sendFrame(m move) *wire.Frame {
	d.serial++
	key := fmt.Sprintf("m%d.", d.serial)
	for d.messages[key] != nil { // a word of the dictionary may look like a key
		key += "."
	}
	body := string(m.Body)
	switch _, taken := d.messages[body]; {
	case m.Size > len(body)+len(key):
		body += key + strings.Repeat("b", m.Size-len(body)-len(key))
	case taken || body == "" && !m.Empty:
		body = key + body
	}
	f := wire.NewFrame("SEND", "destination", d.dests[m.Dest]).Carrying(body)
	f.Uncounted = m.Uncounted && codec.IsText(body)
	switch {
	case m.Type != "" && body == string(m.Body) && !d.profileHas("content-type"):
		f.With("content-type", m.Type)
	case !codec.IsText(body):
		f.With("content-type", "application/octet-stream")
	case m.Typed:
		f.With("content-type", madeUpType)
	}
	for i, h := range m.Headers {
		name := cmp.Or(string(h.Name), fmt.Sprint("x", strings.Repeat("z", i)))
		if _, repeated := f.Lookup(name); !repeated && !d.profileHas(name) {
			f.With(name, string(h.Value))
		}
	}
	if m.Repeats && d.version != "1.0" {
		f.With(repeatedHeader, "first").With(repeatedHeader, "second")
	}
	if m.Tagged {
		f.With(tagHeader, d.s.Unique("tag"))
	}
	sent := &sentMessage{key, f}
	d.messages[body], d.sent = sent, append(d.sent, sent)
	return f
}

// profileHas reports whether the profile gives every SEND that header, which a drawn one must not override.
func (d *dialogue) profileHas(name string) bool {
	_, has := d.s.WithProfile(wire.NewFrame("SEND")).Lookup(name)
	return has
}

// modelled returns a frame with the key of its message for a body.
func (d *dialogue) modelled(f *wire.Frame) *wire.Frame {
	sent := d.messages[string(f.Body)]
	if sent == nil || f.Command != "SEND" && f.Command != "MESSAGE" {
		return f
	}
	short := *f
	return short.Carrying(sent.key)
}

// unfinished begins the body of a SEND that is cut off.
const unfinished = "unfinished"

var strayHeader = monitor.Fault(conformance.SymptomUnexpected, monitor.UserHeaders, conformance.LosesData, "Delivers a message with a header of another message")

// inspect returns what is wrong with a MESSAGE that the model does not look at. The monitor judges the headers that it should have.
func (d *dialogue) inspect(f *wire.Frame) *departure {
	sent := d.messages[string(f.Body)]
	if sent == nil {
		return d.unknownBody(f)
	}
	d.noteInterpreted(sent.frame, f)
	d.hear(sent.frame, f)
	for _, h := range f.Headers {
		_, has := sent.frame.Lookup(h.Name)
		others := func(o *sentMessage) bool {
			// A broker may give every message a default for a header that it interprets.
			return slices.Contains(o.frame.Headers[1:], h) && !strings.HasPrefix(h.Name, "content-") && words.RoleOf(h.Name) != words.Interpreted
		}
		if h.Name == tagHeader && !has || !has && slices.ContainsFunc(d.sent, others) {
			// No text forbids a server to add headers.
			return &departure{
				law: "STOMP-SEND-003", reason: "a MESSAGE has the user headers of its own SEND", expected: "no such header", loose: true,
				seen: f.String(), symptom: monitor.At(monitor.Line(h.Name, d.version), strayHeader),
			}
		}
	}
	if f.Get(repeatedHeader) == "second" {
		return &departure{
			law: "STOMP-HDR-009", reason: "of a repeated header the first value counts", expected: "first", seen: "second",
			symptom: monitor.At(repeatedHeader, monitor.LastHeaderWins),
		}
	}
	const contentType = "content-type"
	if own, has := sent.frame.Lookup(contentType); has && !sameMediaType(own, f.Get(contentType)) && d.version != "1.0" {
		return &departure{
			law: "STOMP-SEND-004", reason: "a content-type is kept as sent", expected: wire.Quoted(own, 80), seen: wire.Quoted(f.Get(contentType), 80), loose: true,
			symptom: monitor.CompareHeader(wire.Header{Name: contentType, Value: own}, f, d.version),
		}
	}
	return nil
}

const madeUpType = "text/x-assay;charset=utf-8"

// sameMediaType lets a broker respell a real media type, as by leaving out the space before a parameter.
func sameMediaType(sent, got string) bool {
	if sent == got || sent == madeUpType {
		return sent == got
	}
	canonical := func(text string) string {
		media, parameters, err := mime.ParseMediaType(text)
		if err != nil {
			return text
		}
		parameters["charset"] = strings.ToLower(parameters["charset"])
		return mime.FormatMediaType(media, parameters)
	}
	return canonical(sent) == canonical(got)
}

// renamed returns the departure of a MESSAGE whose destination is not that of its SEND. Only 1.2 says that it should be.
func (d *dialogue) renamed() *departure {
	for _, h := range d.judge.book.hands {
		sent := d.judge.book.posts[h.body].dest
		if got, has := h.frame.Lookup("destination"); has && got != sent && d.version == "1.2" {
			return &departure{
				law: "STOMP-SEND-002", reason: "a MESSAGE should carry the destination that its SEND named", expected: sent, seen: got, loose: true,
				symptom: monitor.RenamesDestination,
			}
		}
	}
	return nil
}

// unknownBody compares a body that nobody has sent with the one that is most like it.
func (d *dialogue) unknownBody(f *wire.Frame) *departure {
	got := string(f.Body)
	if strings.HasPrefix(got, unfinished[:3]) {
		return &departure{
			law: "STOMP-FRAME-001", reason: "a frame that was cut short is not whole and not processed", expected: "no such frame", seen: f.String(),
			symptom: monitor.DeliversUnfinished,
		}
	}
	found := &departure{
		law: "STOMP-SEND-004", reason: "a MESSAGE carries the body of a SEND, unchanged", expected: "a body that was sent", seen: wire.Quoted(got, 200),
		symptom: monitor.CompareBody("a", "b"),
	}
	if got == "" && d.redeliveries.intact > 0 {
		found.symptom = monitor.CompareBody("hello", "") // whatever the body was made of
		return found
	}
	vague, best := found.symptom.Headline, -1
	for _, sent := range d.sent {
		body, likeness := string(sent.frame.Body), 0
		difference := monitor.CompareBody(body, got)
		// Against an empty body, every other body would be reported as having bytes appended.
		telling := difference.Headline != vague && (body != "" || strings.TrimSpace(got) == "")
		for _, alike := range []bool{strings.Contains(got, sent.key), d.judge.book.deliveries(sent.key) == 0, telling, body != ""} {
			if likeness *= 2; alike {
				likeness++
			}
		}
		if likeness > best {
			best, found.symptom, found.expected = likeness, difference, wire.Quoted(body, 200)
		}
	}
	return found
}

// fragments write one frame as a WebSocket message in several parts, perhaps with a ping between them.
type fragments struct {
	ctx    context.Context
	socket *conformance.Conn
	ping   bool
	parts  [][]byte
}

func (f fragments) Write(frame []byte) (int, error) {
	return len(frame), f.socket.WriteFragments(f.ctx, f.ping, f.parts...)
}
