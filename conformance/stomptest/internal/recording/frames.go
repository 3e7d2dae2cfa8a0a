package recording

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
)

// verbatim are the headers whose values are words of the protocol, even if a login is spelt like one.
var verbatim = []string{"ack", "accept-version", "heart-beat", "content-type", "content-length"}

// frame writes a client's frame, which has passed at that time.
func (w *writer) frame(f *codec.Frame, at time.Time) scenario.Frame {
	written := scenario.Frame{Command: f.Command}
	for _, h := range f.Headers {
		// The player counts a body. RabbitMQ holds user-id against the login, which a replay may not share.
		if h.Name != "content-length" && (h.Name != "user-id" || !slices.Contains(w.disguise.secrets, h.Value)) {
			written.Headers = append(written.Headers, scenario.Header{Name: scenario.Literal(w.disguise.text(h.Name)), Value: w.value(h, at)})
		}
	}
	return written
}

func (w *writer) value(h codec.Header, at time.Time) scenario.Text {
	offset, isTime := asTime(h.Value, at)
	switch {
	case slices.Contains(verbatim, h.Name):
		return scenario.Literal(h.Value)
	case h.Name == "destination" || h.Name == "reply-to" || h.Name == "JMSReplyTo":
		return w.names.destination(h.Value, w.disguise.text)
	case namesSomething(h.Name) && h.Value != "":
		return w.names.name(h.Value, w.disguise.text)
	case namesCredential(h.Name) && h.Value != "":
		return scenario.Literal(w.disguise.word(h.Value))
	case isTime && (isOption(h.Name) || aboutTime.MatchString(h.Name)):
		return scenario.FromNow(offset.Round(10 * time.Millisecond))
	}
	return scenario.Literal(w.disguise.text(h.Value))
}

func absent(name string) scenario.Header {
	return scenario.Header{Name: scenario.Literal(name), Absent: true}
}

func (w *writer) connect(c *connection) scenario.Frame {
	f := w.frame(c.connect, c.opened.at)
	if _, offers := c.connect.Lookup("accept-version"); !offers {
		f.Headers = append(f.Headers, absent("accept-version"))
	}
	return f
}

func (w *writer) send(m *message) scenario.Frame {
	sent := w.sent(m)
	f := w.frame(sent, m.send.at)
	switch _, counted := sent.Lookup("content-length"); {
	case !counted && m.body.size > 0:
		f.Headers = append(f.Headers, absent("content-length"))
	case counted && m.body.size == 0:
		f.Set("content-length", scenario.Literal("0"))
	}
	if m.body.size > 0 {
		f.Body = w.body(m)
	}
	return f
}

// body returns the same filler for equal bodies with one address for replies, and different ones for others as far as their size allows.
func (w *writer) body(m *message) scenario.Text {
	b := m.body
	if b.text != "" || b.size == 0 {
		return scenario.Literal(w.disguise.text(b.text))
	}
	key := fmt.Sprint(b.hash, m.frame().Get("reply-to"))
	if w.fillers[key] == nil {
		const labels = "123456789abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
		n := len(w.fillers)
		label := strconv.Itoa(n + 1)
		if len(label)+len(b.mark) > b.size {
			label = labels[n%len(labels):][:1]
		}
		if len(label)+len(b.mark) > b.size {
			label = ""
		}
		w.fillers[key] = scenario.Literal(label + b.mark + strings.Repeat(".", b.size-len(label)-len(b.mark)))
	}
	return w.fillers[key]
}

// pattern returns what the application may have read of a delivery: the body, and the headers that its producer meant for it.
func (w *writer) pattern(d *delivery, on []*subscription) scenario.Frame {
	f, got := scenario.Frame{Command: "MESSAGE", Body: w.body(d.message)}, d.frame()
	if w.needsID(d.subscription) && !slices.ContainsFunc(on, func(s *subscription) bool { return s.id != d.subscription.id }) {
		f.Set("subscription", w.id(d.subscription))
	}
	for _, h := range w.sent(d.message).Headers {
		switch value, present := got.Lookup(h.Name); {
		case h.Name == "reply-to" && present:
			f.Headers = append(f.Headers, scenario.Header{Name: scenario.Literal(h.Name), Any: true})
		case value == h.Value && present && !isOption(h.Name) && f.Value(h.Name) == nil:
			if written := w.value(h, d.message.send.at); !slices.ContainsFunc(written, func(p scenario.Part) bool { return p.Name != "" }) {
				f.Set(w.disguise.text(h.Name), written)
			}
		}
	}
	return f
}

// needsID reports whether the connection of a subscription has another.
func (w *writer) needsID(s *subscription) bool {
	return s.id != "" && slices.ContainsFunc(w.subscriptions, func(other *subscription) bool { return other.conn == s.conn && other.id != s.id })
}

func (w *writer) id(s *subscription) scenario.Text { return scenario.Literal(w.disguise.text(s.id)) }

// settlement writes an ACK or a NACK of a captured delivery. Where the application has named the message otherwise than its version
// demands, so does the step.
func (w *writer) settlement(s *settlement, d *delivery, capture string) scenario.Frame {
	sent, got := s.frame(), d.frame()
	demanded := map[string][]string{"1.0": {"message-id"}, "1.1": {"message-id", "subscription"}, "1.2": {"id"}}[s.conn.version]
	f := w.frame(sent, s.at)
	f.Settles = capture
	named := s.conn.version != "1.2" || sent.Get("id") == cmp.Or(got.Get("ack"), sent.Get("id")) || sent.Get("id") != got.Get("message-id")
	for _, name := range []string{"id", "message-id", "subscription"} {
		f.Remove(name)
		switch _, present := sent.Lookup(name); {
		case !present && slices.Contains(demanded, name):
			f.Headers = append(f.Headers, absent(name))
		case !present, slices.Contains(demanded, name) && named:
		case name == "id":
			f.Set(name, scenario.Text{{Name: capture + ".message-id"}})
		default:
			f.Set(name, scenario.Text{{Name: capture + "." + name}})
		}
	}
	return f
}
