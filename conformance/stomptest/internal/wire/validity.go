package wire

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/scenario"
)

// The most that the probe tries, or takes for granted. A server may have limits beyond them.
const (
	probedBody   = 64 << 10
	probedHeader = 1000
	probedSends  = 500
	fewHeaders   = 10
	fewOpen      = 8 // subscriptions, and transactions
)

// commandHeaders are those that a client frame may have besides receipt and the profile's. SEND may also have a user's.
var commandHeaders = map[string][]string{
	"SEND": {"destination", "transaction", "content-length", "content-type"}, "SUBSCRIBE": {"id", "destination", "ack"},
	"UNSUBSCRIBE": {"id", "destination"}, "ACK": {"id", "message-id", "subscription", "transaction"},
	"NACK": {"id", "message-id", "subscription", "transaction"}, "BEGIN": {"transaction"}, "COMMIT": {"transaction"},
	"ABORT": {"transaction"}, "DISCONNECT": {},
}

var (
	serverHeaders = []string{"message-id", "subscription", "ack"}
	textOf10      = regexp.MustCompile(`^[!-9;-\[\]-~]([ -9;-\[\]-~]*[!-9;-\[\]-~])?$`) // ASCII, no colon, backslash or padding
)

// accept takes in a frame that follows CONNECTED. It returns how far a server may refuse it, and false if it may not be valid. It errs on
// one side: what the specification or the probe leaves in doubt counts as invalid.
func (c *clientState) accept(f *Frame) (leeway, bool) {
	if c.leaving || !c.wellFormed(f) {
		return 0, false
	}
	supported := c.supported(f)
	freedom, allowed := c.follow(&sent{step: step{Frame: *f, Packing: scenario.Packing{Version: c.conn.Version}}})
	return freedom, supported && allowed
}

// supported reports whether the next frame stays within what its version defines, and what the probe has seen the target take.
func (c *clientState) supported(f *Frame) bool {
	s, old := c.conn.T, c.conn.Version == "1.0"
	switch f.Command {
	case "SEND":
		return c.sends < probedSends && c.ownDestination(f)
	case "SUBSCRIBE":
		mode, given := f.Lookup("ack")
		hasMode := !given || mode == "auto" || s.Has(Acks) && (mode == "client" || mode == "client-individual" && !old && s.Has(ClientIndividual))
		clashes := old && c.named("", f.Get("destination")) != nil
		return hasMode && !clashes && c.ownDestination(f) && len(c.subscriptions) < fewOpen
	case "UNSUBSCRIBE":
		_, byID := f.Lookup("id")
		_, byDestination := f.Lookup("destination")
		return !byDestination || old && !byID
	case "NACK":
		return !old && s.Has(Nack)
	case "BEGIN":
		return f.Get("transaction") != "" && s.Has(Transactions) && len(c.transactions) < fewOpen
	}
	return true
}

// wellFormed accepts only the spelling of our own encoder. Other legal ones have cases of their own.
func (c *clientState) wellFormed(f *Frame) bool {
	s, version := c.conn.T, c.conn.Version
	known, isCommand := commandHeaders[f.Command]
	head := (&Frame{Command: f.Command, Headers: f.Headers}).Encode(version)
	headers := s.settings.ownHeaders(f) // the target has accepted each setting alone
	if !isCommand || len(f.Faults) > 0 || len(headers) > fewHeaders || !bytes.HasPrefix(f.Raw, head[:len(head)-1]) {
		return false
	}
	if length, counted := f.Lookup("content-length"); counted && length != strconv.Itoa(len(f.Body)) {
		return false
	}
	if len(f.Body) > 0 && f.Command != "SEND" || len(f.Body) > cmp.Or(s.Known.MaxBody, probedBody) || !utf8.Valid(f.Body) && !s.Has(BinaryBodies) {
		return false
	}
	for i, h := range headers {
		text := h.Name + h.Value
		switch {
		case slices.ContainsFunc(headers[:i], func(earlier Header) bool { return earlier.Name == h.Name }):
			return false
		case slices.Contains(s.Section().Headers.of(f.Command), h), h.Name == "destination" && slices.Contains(known, h.Name):
		case h.Name == "receipt" && (!s.Has(Receipts) || h.Value == ""),
			h.Name != "receipt" && !slices.Contains(known, h.Name) && (f.Command != "SEND" || slices.Contains(serverHeaders, h.Name)),
			len(Escape(h.Value, version)) > max(cmp.Or(s.Known.MaxHeader, probedHeader), 64),
			strings.Contains(text, "\x00"), version == "1.1" && strings.Contains(text, "\r"),
			version == "1.0" && !(textOf10.MatchString(h.Name) && textOf10.MatchString(h.Value)) && h.Name != "message-id":
			return false
		}
	}
	return true
}

// ownDestination reports whether f names a destination like those at which the probe saw a delivery.
func (c *clientState) ownDestination(f *Frame) bool {
	s, destination := c.conn.T, f.Get("destination")
	if l := s.Known.listed; l != nil {
		return slices.ContainsFunc(l.withSink(), func(d *existing) bool { return d.name == destination })
	}
	name := generatedName.FindString(destination)
	return name != "" && s.Has(Delivery) &&
		(destination == s.Section().QueueName(name) && !s.Known.noQueueNames || destination == s.Section().TopicName(name) && !s.Known.noTopicNames)
}
