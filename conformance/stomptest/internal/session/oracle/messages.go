package oracle

import (
	"fmt"
	"mime"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/search/words"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A message is a SEND. The model and the book know it by its key, since its body may be large.
type message struct {
	key   string
	frame *codec.Frame
}

type messages struct {
	keys    map[string]string // of the bodies that have been given out
	byBody  map[string]*message
	inOrder []*message
}

// NewBody returns that of the next SEND, which has that text and is padded to that size, and the key by which the judge knows its
// message. No two bodies are the same, so that what is seen has one source. Only one can be empty.
func (j *Judge) NewBody(text string, size int, empty bool) (body, key string) {
	keys := j.messages.keys
	key = fmt.Sprintf("m%d.", len(keys)+1)
	for keys[key] != "" { // a word of the dictionary may look like a key
		key += "."
	}
	switch body = text; {
	case size > len(text)+len(key):
		body += key + strings.Repeat("b", size-len(text)-len(key))
	case keys[text] != "" || text == "" && !empty:
		body = key + text
	}
	keys[body] = key
	return body, key
}

// add keeps a SEND whose body is one of [Judge.NewBody].
func (all *messages) add(f *codec.Frame) {
	if key := all.keys[string(f.Body)]; key != "" && f.Command == "SEND" {
		m := &message{key, f}
		all.byBody[string(f.Body)], all.inOrder = m, append(all.inOrder, m)
	}
}

// keyed returns a frame with the key of its message for a body.
func (all messages) keyed(f *codec.Frame) *codec.Frame {
	sent := all.byBody[string(f.Body)]
	if sent == nil || f.Command != "SEND" && f.Command != "MESSAGE" {
		return f
	}
	short := *f
	return short.Carrying(sent.key)
}

// SendOf returns the SEND whose body a MESSAGE has; nil if there is none.
func (j *Judge) SendOf(f *codec.Frame) *codec.Frame {
	if sent := j.messages.byBody[string(f.Body)]; sent != nil {
		return sent.frame
	}
	return nil
}

// Unfinished begins the body of a SEND that is cut off.
const Unfinished = "unfinished"

var strayHeader = monitor.Fault(conformance.SymptomUnexpected, monitor.UserHeaders, conformance.LosesData, "Delivers a message with a header of another message")

// inspect returns what is wrong with a MESSAGE that the model does not look at. The monitor judges the headers that it should have.
func (j *Judge) inspect(f *codec.Frame) *Departure {
	sent := j.SendOf(f)
	if sent == nil {
		return j.unknownBody(f)
	}
	j.noteInterpreted(sent, f)
	for _, h := range f.Headers {
		_, has := sent.Lookup(h.Name)
		others := func(o *message) bool {
			// A broker may give every message a default for a header that it interprets.
			return slices.Contains(o.frame.Headers[1:], h) && !strings.HasPrefix(h.Name, "content-") && words.RoleOf(h.Name) != words.Interpreted
		}
		if !has && (h.Name == session.TagHeader || slices.ContainsFunc(j.messages.inOrder, others)) {
			// No text forbids a server to add headers.
			return &Departure{Loose: true, Break: conformance.Break{
				Law: "STOMP-SEND-003", Reason: "a MESSAGE has the user headers of its own SEND", Expected: "no such header",
				Seen: f.String(), Symptom: monitor.At(monitor.Line(h.Name, j.version), strayHeader),
			}}
		}
	}
	if f.Get(session.RepeatedHeader) == "second" {
		return &Departure{Break: conformance.Break{
			Law: "STOMP-HDR-009", Reason: "of a repeated header the first value counts", Expected: "first", Seen: "second",
			Symptom: monitor.At(session.RepeatedHeader, monitor.LastHeaderWins),
		}}
	}
	const contentType = "content-type"
	if own, has := sent.Lookup(contentType); has && !sameMediaType(own, f.Get(contentType)) && j.version != "1.0" {
		return &Departure{Loose: true, Break: conformance.Break{
			Law: "STOMP-SEND-004", Reason: "a content-type is kept as sent", Expected: codec.Quoted(own, 80), Seen: codec.Quoted(f.Get(contentType), 80),
			Symptom: monitor.CompareHeader(codec.Header{Name: contentType, Value: own}, f, j.version),
		}}
	}
	return nil
}

// sameMediaType lets a broker respell a real media type, as by leaving out the space before a parameter.
func sameMediaType(sent, got string) bool {
	if sent == got || sent == session.MadeUpType {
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

// Renamed returns the departure of a MESSAGE whose destination is not that of its SEND. Only 1.2 says that it should be.
func (j *Judge) Renamed() *Departure {
	for _, h := range j.hands {
		sent := j.posts[h.body].dest
		if got, has := h.frame.Lookup("destination"); has && got != sent && j.version == "1.2" {
			return renamed(sent, got)
		}
	}
	return nil
}

func renamed(sent, got string) *Departure {
	return &Departure{Loose: true, Break: conformance.Break{
		Law: "STOMP-SEND-002", Reason: "a MESSAGE should carry the destination that its SEND named", Expected: sent, Seen: got,
		Symptom: monitor.RenamesDestination,
	}}
}

// unknownBody compares a body that nobody has sent with the one that is most like it.
func (j *Judge) unknownBody(f *codec.Frame) *Departure {
	got := string(f.Body)
	if strings.HasPrefix(got, Unfinished[:3]) {
		return &Departure{Break: conformance.Break{
			Law: "STOMP-FRAME-001", Reason: "a frame that was cut short is not whole and not processed", Expected: "no such frame", Seen: f.String(),
			Symptom: monitor.DeliversUnfinished,
		}}
	}
	found := &Departure{Break: conformance.Break{
		Law: "STOMP-SEND-004", Reason: "a MESSAGE carries the body of a SEND, unchanged", Expected: "a body that was sent", Seen: codec.Quoted(got, 200),
		Symptom: monitor.CompareBody("a", "b"),
	}}
	if got == "" && j.Redeliveries.Intact > 0 {
		found.Symptom = monitor.CompareBody("hello", "") // whatever the body was made of
		return found
	}
	vague, best := found.Symptom.Headline, -1
	for _, sent := range j.messages.inOrder {
		body, likeness := string(sent.frame.Body), 0
		difference := monitor.CompareBody(body, got)
		// Against an empty body, every other body would be reported as having bytes appended.
		telling := difference.Headline != vague && (body != "" || strings.TrimSpace(got) == "")
		for _, alike := range []bool{strings.Contains(got, sent.key), j.deliveries(sent.key) == 0, telling, body != ""} {
			if likeness *= 2; alike {
				likeness++
			}
		}
		if likeness > best {
			best, found.Symptom, found.Expected = likeness, difference, codec.Quoted(body, 200)
		}
	}
	return found
}

// An Interpretation is what a broker has done to a header to which STOMP lets it give a meaning. That is no defect.
type Interpretation struct{ Header, What string }

func (j *Judge) noteInterpreted(sent, got *codec.Frame) {
	for _, h := range sent.Headers {
		value, present := got.Lookup(h.Name)
		if value == h.Value {
			continue
		}
		switch role := words.RoleOf(h.Name); {
		case role != words.Opaque && present:
			j.Interpreted = append(j.Interpreted, Interpretation{h.Name, "it changes the value"})
		case role == words.Interpreted:
			j.Interpreted = append(j.Interpreted, Interpretation{h.Name, "it does not pass the header on"})
		}
	}
}

// Redeliveries is what a session has seen of the messages of its queues that came again.
type Redeliveries struct {
	Seen    bool
	Intact  int  // how often the first damaged message had come until then
	damaged bool // a message has come with another body, or without a header that it had before
}

// noteDelivery compares a MESSAGE with the earlier deliveries of its message.
func (j *Judge) noteDelivery(f *codec.Frame) {
	sent, again := j.messages.byBody[string(f.Body)], &j.Redeliveries
	if sent == nil {
		// A changed body does not say which message it is. A shrunk session has only one that comes again.
		for _, h := range j.hands {
			n := j.deliveries(h.body)
			fits := n > 1 || f.Get("redelivered") == "true" || f.Get("message-id") == h.frame.Get("message-id")
			if fits && h.sub.mode != "auto" && !j.IsTopic(h.sub.dest) && !again.damaged {
				again.Intact = max(again.Intact, n)
			}
		}
		again.damaged = true
		return
	}
	if j.IsTopic(sent.frame.Get("destination")) {
		return
	}
	earlier := j.byBody[sent.key]
	again.Seen = again.Seen || earlier != nil || f.Get("redelivered") == "true"
	lost := func(h codec.Header) bool {
		return earlier[len(earlier)-1].frame.Get(h.Name) == h.Value && f.Get(h.Name) != h.Value
	}
	// The monitor names what the first redelivery loses.
	if !again.damaged && len(earlier) > 1 && slices.ContainsFunc(sent.frame.Headers, lost) {
		again.damaged, again.Intact = true, len(earlier)
	}
}
