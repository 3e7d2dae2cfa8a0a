package validity

import (
	"slices"
	"time"

	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
	"github.com/assay/assay/conformance/stomptest/internal/connection/record"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A Leeway is how far the specification lets a server refuse a valid frame.
type Leeway int

// The leeways.
const (
	None     Leeway = iota
	ByError         // SEND and SUBSCRIBE may fail for any reason, and must then be answered with ERROR
	Unstated        // no MUST rules the refusal out
)

// A Request is a valid frame that the target may still refuse.
type Request struct {
	*codec.Frame
	Leeway Leeway
}

// A Refusal is an ERROR, or the end of a connection, that has answered nothing but valid frames.
type Refusal struct {
	Reply    record.Reply
	Version  string
	Suspects []Request // that it may be about
}

// A Watch finds out whether a connection was refused although all that it sent was valid.
type Watch struct {
	Session
	Opened, Connected bool      // CONNECT was sent, and answered
	Done              bool      // the client gave the target a reason, or the refusal has been found
	Active            time.Time // of the latest frame, either way
	Found             *Refusal

	added   map[string][]codec.Header
	arrived map[record.MessageKey]bool
	pending []Request
	last    Request
}

// NewWatch returns the watch of a new connection. added names, by command, the headers that settings add, each of which the target has
// accepted alone. arrived has the messages that any connection of the attempt has got.
func NewWatch(broker *traits.Broker, added map[string][]codec.Header, arrived map[record.MessageKey]bool) *Watch {
	return &Watch{Session: NewSession(broker, ""), added: added, arrived: arrived}
}

// Wrote takes in the frames that one write completed. written has read them, and readsAs is the version that the target speaks.
func (w *Watch) Wrote(frames []*codec.Frame, written *codec.Reader, readsAs string) {
	w.Active, w.Version = time.Now(), written.Version
	w.Done = w.Done || written.EOLs+written.CR > 0 || (len(frames) != 1 || written.Partial()) && !w.broker.Has(traits.ByteStream)
	for _, f := range frames {
		switch {
		case w.Done:
		case !w.Opened:
			w.Opened, w.Done = true, !w.isPlainConnect(f)
		default:
			freedom, valid := w.accept(f, w.ownHeaders(f))
			w.last, w.Done = Request{f, freedom}, !valid || !w.Connected || readsAs != w.Version
			w.pending = append(w.pending, w.last)
		}
	}
}

// HasSent reports whether the client has sent anything but a plain CONNECT.
func (w *Watch) HasSent() bool { return w.last.Frame != nil || w.Done }

// ownHeaders returns those of a written frame that no setting has added.
func (w *Watch) ownHeaders(f *codec.Frame) []codec.Header {
	return slices.DeleteFunc(slices.Clone(f.Headers), func(h codec.Header) bool {
		return slices.Contains(w.added[f.Command], codec.Header{Name: h.Name})
	})
}

// isPlainConnect reports whether f is the profile's CONNECT. A client that promises heart-beats may have missed one.
func (w *Watch) isPlainConnect(f *codec.Frame) bool {
	headers := slices.DeleteFunc(w.ownHeaders(f), func(h codec.Header) bool { return h.Name == "heart-beat" && h.Value == "0,0" })
	return f.Command == "CONNECT" && len(f.Body) == 0 && slices.Equal(headers, w.broker.ConnectFrame(f.Get("accept-version")).Headers)
}

// Received takes in a frame of the target other than ERROR.
func (w *Watch) Received(f *codec.Frame) {
	switch {
	case w.Done:
	case f.Command == "CONNECTED":
		w.Connected = true
	case f.Command == "RECEIPT":
		w.confirm(f.Get("receipt-id"))
	case f.Command == "MESSAGE":
		if sub := w.subscriptionOf(f); sub != nil {
			w.pending = slices.DeleteFunc(w.pending, func(r Request) bool { return r.Command == "SUBSCRIBE" && r.Get("destination") == sub.Destination })
			w.Delivered(&Delivery{Frame: f, Subscription: sub})
		}
	}
	w.Active = f.At
}

// confirm drops the request with that receipt and those before it. An earlier SEND may still fail, unless its transaction is over.
func (w *Watch) confirm(receipt string) {
	at := slices.IndexFunc(w.pending, func(r Request) bool { return r.Get("receipt") == receipt })
	if at < 0 || receipt == "" {
		return
	}
	done := w.pending[at]
	before := slices.DeleteFunc(slices.Clone(w.pending[:at]), func(r Request) bool {
		return r.Command != "SEND" || (done.Command == "COMMIT" || done.Command == "ABORT") && r.Get("transaction") == done.Get("transaction")
	})
	w.pending = append(before, w.pending[at+1:]...)
}

// Unconfirmed returns the requests that a refusal may be about, by the receipt-id that it has; empty: none.
func (w *Watch) Unconfirmed(receipt string) []Request {
	if i := slices.IndexFunc(w.pending, func(r Request) bool { return r.Get("receipt") == receipt }); receipt != "" && i >= 0 {
		return []Request{w.pending[i]}
	}
	list := slices.DeleteFunc(slices.Clone(w.pending), func(r Request) bool { return r.Command == "SEND" && w.arrived[record.KeyOf(r.Frame)] })
	// The probe has seen the target take the SENDs that only synchronise.
	if others := slices.DeleteFunc(slices.Clone(list), func(r Request) bool { return traits.Synchronises(r.Frame) }); len(others) > 0 {
		return others
	}
	return list
}

// Refused takes in an ERROR or the end of the connection. provoked says that the client has given the target a reason which its frames
// do not show.
func (w *Watch) Refused(o record.Reply, provoked bool) {
	excused := provoked || w.Done || !w.Connected || o.TooBig() || w.Leaving && o.Error == nil
	if w.Done = true; excused {
		return
	}
	receipt := ""
	if o.Error != nil {
		receipt = o.Error.Get("receipt-id")
	}
	suspects := w.Unconfirmed(receipt)
	named := receipt != "" && len(suspects) == 1
	if w.last.Frame != nil && w.last.Leeway == None && !named && !slices.Contains(suspects, w.last) {
		suspects = append(suspects, w.last) // a target may send the RECEIPT first
	}
	w.Found = &Refusal{o, w.Version, suspects}
}
