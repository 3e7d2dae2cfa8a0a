package recording

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

// verbatim are the headers whose values are words of the protocol, even if a login is spelt like one.
var verbatim = []string{"ack", "accept-version", "heart-beat", "content-type", "content-length"}

// deduplicating matches the headers by which a broker drops a message that it has had. A value has to be new in each play, also with
// real names.
var deduplicating = regexp.MustCompile(`(?i)dupl_id|dedup.*(id|header)$`)

// frame writes a client's frame, which has passed at that time.
func (w *writer) frame(f *codec.Frame, at time.Time) scenario.Frame {
	written := scenario.Frame{Command: f.Command}
	for _, h := range f.Headers {
		switch {
		case h.Name == "content-length": // the player counts a body
		case h.Name == "user-id":
			w.drop(f.Command, h.Name, true) // RabbitMQ holds it against the login, which a play may not share
		default:
			written.Headers = append(written.Headers, scenario.Header{Name: scenario.Literal(h.Name), Value: w.value(h, at)})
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
	case monitor.NamesSomething(h.Name) && h.Value != "":
		return w.names.name(h.Value, w.disguise.text)
	case monitor.NamesCredential(h.Name) && h.Value != "":
		return scenario.Literal(w.disguise.word(h.Value))
	case deduplicating.MatchString(h.Name) && h.Value != "":
		return scenario.Text{{Literal: w.disguise.text(h.Value)}, {Name: "unique"}}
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
	for _, name := range []string{"accept-version", "host"} {
		if _, given := c.connect.Lookup(name); !given {
			f.Headers = append(f.Headers, absent(name))
		}
	}
	// Some hosted brokers name the virtual host after the login.
	if f.Get("host") != c.connect.Get("host") {
		f.Remove("host")
		w.drop("CONNECT", "host", true)
	}
	for _, name := range c.withheld {
		w.drop("CONNECT", name, name == "login" || name == "passcode" || name == "receipt")
	}
	for _, name := range c.connected {
		if !slices.Contains([]string{"version", "heart-beat", "server"}, name) {
			w.noteAdded(name)
		}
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

// pattern returns what the application may have read of a delivery: the body, and each header that has come from its producer.
func (w *writer) pattern(d *delivery, on []*subscription) scenario.Frame {
	f, sent := scenario.Frame{Command: "MESSAGE", Body: w.body(d.message)}, w.sent(d.message)
	if w.needsID(d.subscription) && !slices.ContainsFunc(on, func(s *subscription) bool { return s.id != d.subscription.id }) {
		f.Set("subscription", w.id(d.subscription))
	}
	for _, h := range d.frame().Headers {
		value, wasSent := sent.Lookup(h.Name)
		switch {
		case slices.Contains([]string{"subscription", "message-id", "ack"}, h.Name):
		case slices.ContainsFunc(f.Headers, func(o scenario.Header) bool { return o.Name.String() == h.Name }):
		case !wasSent || slices.Contains(notPassedOn, h.Name) || d.message.fromOutside() && isOption(h.Name) && h.Name != "reply-to":
			if h.Name != "destination" && h.Name != "content-length" {
				w.noteAdded(h.Name)
			}
		default:
			// Every MESSAGE has some destination.
			if expected := w.expectedHeader(d, h, value); h.Name != "destination" || !expected.Any {
				f.Headers = append(f.Headers, expected)
			}
		}
	}
	return f
}

// notPassedOn are the headers of a SEND that are only for the broker, even if one repeats them.
var notPassedOn = []string{"receipt", "transaction", "user-id"}

// expectedHeader returns the pattern of a header that was sent with some value, and has come as got. A value that the broker or the clock
// makes may be any.
func (w *writer) expectedHeader(d *delivery, got codec.Header, sent string) scenario.Header {
	h := scenario.Header{Name: scenario.Literal(got.Name), Any: true}
	isMadeUp := got.Name == "reply-to" && strings.HasPrefix(sent, "/temp-") || got.Name == "destination" && d.message.request != nil
	if got.Value != sent || isMadeUp || got.Name == "content-length" {
		return h
	}
	value := w.value(got, d.message.send.at)
	if _, isTime := scenario.Offset(value[0].Name); !isTime {
		h.Value, h.Any = value, false
	}
	return h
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
