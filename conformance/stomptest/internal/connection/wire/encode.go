package wire

import (
	"cmp"
	"slices"
)

// ShareNames has the client of a trial synchronise through the same destinations as s. Each of many trials, which run one after
// another, would otherwise make its own, which a broker keeps.
func (s *Client) ShareNames(trial *Client) {
	if s.forMarkers == "" && !s.Receipts("SEND") {
		s.forMarkers = s.Topic()
	}
	trial.ForSync, trial.forMarkers = s.SyncSink(), s.forMarkers
}

// Encode writes f by the rules of the case's version, with the profile's headers.
func (s *Client) Encode(f *Frame) []byte { return s.WithProfile(f).Encode(s.Version()) }

// Encode writes f by the rules of the session, with the profile's headers.
func (p *Conn) Encode(f *Frame) []byte { return p.Client.WithProfile(f).Encode(p.Version) }

// WithProfile returns f with the profile's headers for its command.
func (s *Client) WithProfile(f *Frame) *Frame {
	if f.Command == "CONNECT" { // ConnectFrame has added them
		return f
	}
	with := *f
	with.Headers = slices.Concat(f.Headers, s.Section().Headers.Of(f.Command), s.formHeaders(f))
	if s.Settings == nil {
		with.Headers = append(with.Headers, s.Declaration(f)...)
	}
	return &with
}

// Lines returns the destination's line and the profile's headers, for a frame that a case writes by hand.
func (s *Client) Lines(command, destination string) string {
	f := s.WithProfile(NewFrame(command, "destination", destination))
	if command == "SUBSCRIBE" && s.formHeaders(NewFrame(command)) != nil {
		f.Without("ack") // the case may write its own
	}
	frame := string(f.Encode(cmp.Or(s.Version(), s.Best())))
	return frame[len(command)+1 : len(frame)-2]
}

// AsWritten has the case send its frames without the headers that the probe found the target to insist on, and see deliveries as they
// are. The cases that report such faults call it.
func (s *Client) AsWritten() { s.asWritten = true }

// formHeaders returns those that the target insists on and that a frame lacks.
func (s *Client) formHeaders(f *Frame) (headers []Header) {
	for _, form := range s.Known.Forms {
		if _, present := f.Lookup(form.Name); f.Command == form.Command && !present && !s.asWritten {
			headers = append(headers, form.Header)
		}
	}
	return headers
}
