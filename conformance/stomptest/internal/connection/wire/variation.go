package wire

import (
	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// varied is what the choices of a varied case have done so far. A nil one changes nothing.
type varied struct {
	spellings  *respell.Spellings
	paused     bool // the frames that pass now are not the case's
	bystanders bystanders
	histories  int
	wrote      map[*Conn]int // how many frames; negative once it has written anything else
}

// Vary has the connections follow the choices of the case, if it has any.
func (s *Client) Vary() {
	if variation.Active(s.Context()) {
		s.varying = &varied{spellings: respell.New(s.Context()), bystanders: bystanders{}, wrote: map[*Conn]int{}}
	}
}

// Varied reports whether the case is played with choices.
func (s *Client) Varied() bool { return s.varying != nil }

// AsTheCaseSees returns a frame of the record in the case's own spelling.
func (s *Client) AsTheCaseSees(f *Frame) *Frame {
	if s.varying == nil {
		return f
	}
	return s.varying.spellings.Incoming(f)
}

// AsRecorded is the reverse of AsTheCaseSees.
func (s *Client) AsRecorded(f *Frame) *Frame {
	if s.varying == nil {
		return f
	}
	return s.varying.spellings.OnWire(f)
}

// outgoing returns what is written in place of a case's bytes.
func (v *varied) outgoing(p *Conn, octets []byte) []byte {
	if v == nil || v.paused {
		return octets
	}
	defer v.spellings.CheckByHand()
	frames := v.spellings.Changeable(p.Socket, p.Version, octets)
	if frames == nil {
		v.wrote[p] = -1
		return octets
	}
	v.wrote[p] += len(frames)
	var out []byte
	for _, f := range frames {
		if f.Command != "CONNECT" && f.Command != "STOMP" && !traits.Synchronises(f) {
			v.paused = true
			v.bystanders.meet(p.Client, p.Version, f)
			v.paused = false
			v.spellings.Change(f)
			v.spellings.Reorder(f)
		}
		out = f.Append(out, p.Version)
	}
	// A case may speak another version on some of its connections, which cannot carry every text.
	for other := range v.wrote {
		if other.Version != p.Client.Version() && !v.spellings.CarriedBy(other.Version) {
			variation.Spoil(p.Client.Context())
		}
	}
	return out
}
