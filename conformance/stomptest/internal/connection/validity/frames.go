package validity

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// CommandHeaders are those that a client frame may have besides receipt and the profile's. SEND may also have a user's.
var CommandHeaders = map[string][]string{
	"SEND": {"destination", "transaction", "content-length", "content-type"}, "SUBSCRIBE": {"id", "destination", "ack"},
	"UNSUBSCRIBE": {"id", "destination"}, "ACK": {"id", "message-id", "subscription", "transaction"},
	"NACK": {"id", "message-id", "subscription", "transaction"}, "BEGIN": {"transaction"}, "COMMIT": {"transaction"},
	"ABORT": {"transaction"}, "DISCONNECT": {},
}

var (
	ServerHeaders = []string{"message-id", "subscription", "ack"}
	textOf10      = regexp.MustCompile(`^[!-9;-\[\]-~]([ -9;-\[\]-~]*[!-9;-\[\]-~])?$`) // ASCII, no colon, backslash or padding
)

// accept takes in a frame that follows CONNECTED. It returns how far a server may refuse it, and false if it may not be valid. It errs on
// one side: what the specification or the probe leaves in doubt counts as invalid.
func (c *Session) accept(f *codec.Frame, own []codec.Header) (Leeway, bool) {
	if c.Leaving || !c.wellFormed(f, own) {
		return 0, false
	}
	supported := c.supported(f)
	freedom, allowed := c.Follow(&Sent{Step: record.Step{Frame: *f, Packing: scenario.Packing{Version: c.Version}}})
	return freedom, supported && allowed
}

// supported reports whether the next frame stays within what its version defines, and what the probe has seen the target take.
func (c *Session) supported(f *codec.Frame) bool {
	s, old := c.broker, c.Version == "1.0"
	switch f.Command {
	case "SEND":
		return c.sends < traits.ProbedSends && c.ownDestination(f)
	case "SUBSCRIBE":
		mode, given := f.Lookup("ack")
		hasMode := !given || mode == "auto" || s.Has(traits.Acks) && (mode == "client" || mode == "client-individual" && !old && s.Has(traits.ClientIndividual))
		clashes := old && c.named("", f.Get("destination")) != nil
		return hasMode && !clashes && c.ownDestination(f) && len(c.Subscriptions) < traits.FewOpen
	case "UNSUBSCRIBE":
		_, byID := f.Lookup("id")
		_, byDestination := f.Lookup("destination")
		return !byDestination || old && !byID
	case "NACK":
		return !old && s.Has(traits.Nack)
	case "BEGIN":
		return f.Get("transaction") != "" && s.Has(traits.Transactions) && len(c.transactions) < traits.FewOpen
	}
	return true
}

// wellFormed accepts only the spelling of our own encoder. Other legal ones have cases of their own.
func (c *Session) wellFormed(f *codec.Frame, headers []codec.Header) bool {
	s, version := c.broker, c.Version
	known, isCommand := CommandHeaders[f.Command]
	head := (&codec.Frame{Command: f.Command, Headers: f.Headers}).Encode(version)
	if !isCommand || len(f.Faults) > 0 || len(headers) > traits.FewHeaders || !bytes.HasPrefix(f.Raw, head[:len(head)-1]) {
		return false
	}
	if length, counted := f.Lookup("content-length"); counted && length != strconv.Itoa(len(f.Body)) {
		return false
	}
	if len(f.Body) > 0 && f.Command != "SEND" || len(f.Body) > cmp.Or(s.Known.MaxBody, traits.ProbedBody) || !utf8.Valid(f.Body) && !s.Has(traits.BinaryBodies) {
		return false
	}
	for i, h := range headers {
		text := h.Name + h.Value
		switch {
		case slices.ContainsFunc(headers[:i], func(earlier codec.Header) bool { return earlier.Name == h.Name }):
			return false
		case slices.Contains(s.Section().Headers.Of(f.Command), h), h.Name == "destination" && slices.Contains(known, h.Name):
		case h.Name == "receipt" && (!s.Has(traits.Receipts) || h.Value == ""),
			h.Name != "receipt" && !slices.Contains(known, h.Name) && (f.Command != "SEND" || slices.Contains(ServerHeaders, h.Name)),
			len(codec.Escape(h.Value, version)) > max(cmp.Or(s.Known.MaxHeader, traits.ProbedHeader), 64),
			strings.Contains(text, "\x00"), version == "1.1" && strings.Contains(text, "\r"),
			version == "1.0" && !(textOf10.MatchString(h.Name) && textOf10.MatchString(h.Value)) && h.Name != "message-id":
			return false
		}
	}
	return true
}

// ownDestination reports whether f names a destination like those at which the probe saw a delivery.
func (c *Session) ownDestination(f *codec.Frame) bool {
	s, destination := c.broker, f.Get("destination")
	if s.Known.Listed != nil {
		return slices.Contains(s.Known.Listed, destination)
	}
	name := traits.GeneratedName.FindString(destination)
	return name != "" && s.Has(traits.Delivery) &&
		(destination == s.Section().QueueName(name) && !s.Known.NoQueueNames || destination == s.Section().TopicName(name) && !s.Known.NoTopicNames)
}
