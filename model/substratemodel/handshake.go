package substratemodel

import "fmt"

// An Element is one parameter that the two sides of a handshake negotiate. SUBSTRATE-HANDSHAKE-002
type Element uint8

// The negotiated parameters. The connection id is derived from the nonces of both sides (SUBSTRATE-HANDSHAKE-004).
const (
	ElementVersion Element = iota
	ElementFeatures
	ElementAuth
	ElementSeal
	ElementSign
	ElementCodec
	ElementScope
	ElementConnID
	elements
)

func (e Element) String() string {
	return name(e, "version", "features", "auth", "e2eSeal", "e2eSign", "codec", "dedupeScope", "connId")
}

// A Tampering is a way in which a man in the middle changes one element of one message.
type Tampering uint8

// A man in the middle can replace an element, remove it, or reorder or misplace its values.
const (
	Alter Tampering = iota
	Strip
	Swap
	tamperings
)

func (t Tampering) String() string { return name(t, "alter", "strip", "swap") }

// A Tamper is one change to one of the two messages that open a handshake: hello, from the dialer, or hello_ok, from the listener.
type Tamper struct {
	Element Element
	Reply   bool // the change applies to hello_ok rather than hello
	How     Tampering
}

func (t Tamper) String() string {
	message := "hello"
	if t.Reply {
		message = "hello_ok"
	}
	return fmt.Sprintf("%v %v of %s", t.How, t.Element, message)
}

// An Attack is an attack on the authentication proofs by a man in the middle who has no key.
type Attack uint8

// The attacks. In each, one or both sides run the rest of the handshake normally.
const (
	// AttackNone leaves the proofs alone.
	AttackNone Attack = iota
	// AttackReflect sends each side its own proof.
	AttackReflect
	// AttackSplice substitutes the proofs of a concurrent handshake between the same two sides.
	AttackSplice
	// AttackReplay plays a whole recorded handshake to one side.
	AttackReplay
	attacks
)

func (a Attack) String() string { return name(a, "none", "reflect", "splice", "replay") }

// A Handshake describes how a man in the middle interferes with one handshake.
type Handshake struct {
	Tampers []Tamper
	Attack  Attack
}

func (h Handshake) String() string { return fmt.Sprintf("%v, proofs: %v", h.Tampers, h.Attack) }

// Handshakes returns every single Tamper, every pair of Tampers, and every Attack, alone and combined with each single Tamper.
func Handshakes() []Handshake {
	var single []Tamper
	for e := range elements {
		for how := range tamperings {
			single = append(single, Tamper{e, false, how}, Tamper{e, true, how})
		}
	}
	var out []Handshake
	for i, t := range single {
		out = append(out, Handshake{Tampers: []Tamper{t}})
		for _, other := range single[i+1:] {
			out = append(out, Handshake{Tampers: []Tamper{t, other}})
		}
	}
	for a := AttackReflect; a < attacks; a++ {
		out = append(out, Handshake{Attack: a})
		for _, t := range single {
			out = append(out, Handshake{Tampers: []Tamper{t}, Attack: a})
		}
	}
	return out
}

// Same reports whether both sides negotiated the same tuple, ready or not.
func (h Handshake) Same() bool {
	views := h.views()
	return views[0].tuple == views[1].tuple
}

// An offer is a message's value for one element: names in order of preference, the one name chosen, or a nonce. 0 means none.
type offer [2]uint8

// A hello is a hello or hello_ok message. Any element may be absent.
type hello [elements]offer

// A view is the handshake as one side sees it: both messages and the negotiated tuple.
type view struct {
	hello, reply hello
	tuple        [elements]uint8
	refused      bool // no common name exists, or the chosen name was not offered
}

// Each side offers nameGood and nameFallback; nameOther is made up by the man in the middle.
const (
	nameGood     uint8 = 1
	nameFallback uint8 = 2
	nameOther    uint8 = 3
	nonceDialer  uint8 = 4
	nonceListen  uint8 = 5
)

// views returns the handshake as the dialer and the listener see it. SUBSTRATE-HANDSHAKE-005, SUBSTRATE-HANDSHAKE-006
func (h Handshake) views() [2]view {
	var dialer, listener view
	for e := range elements {
		dialer.hello[e] = offer{nameGood, nameFallback}
	}
	dialer.hello[ElementConnID] = offer{nonceDialer}
	listener.hello = h.tamper(dialer.hello, false)
	for e := range elements {
		choice := nameOf(listener.hello[e])
		if e == ElementConnID {
			choice = nonceListen
			// The listener refuses a nonce that is missing or equal to its own. SUBSTRATE-HANDSHAKE-004
			listener.refused = listener.refused || listener.hello[e][0] == 0 || listener.hello[e][0] == nonceListen
		} else if choice == 0 {
			listener.refused = true
		}
		listener.reply[e] = offer{choice}
		listener.tuple[e] = choice
	}
	listener.tuple[ElementConnID] = listener.hello[ElementConnID][0]<<4 | nonceListen
	dialer.reply = h.tamper(listener.reply, true)
	for e := range elements {
		choice := dialer.reply[e][0]
		dialer.tuple[e] = choice
		if e == ElementConnID {
			dialer.refused = dialer.refused || choice == 0 || choice == nonceDialer
			continue
		}
		dialer.refused = dialer.refused || choice == 0 || choice != nameGood && choice != nameFallback
	}
	dialer.tuple[ElementConnID] = nonceDialer<<4 | dialer.reply[ElementConnID][0]
	return [2]view{dialer, listener}
}

// nameOf returns the first name in o that the listener supports. The listener supports the same names as the dialer.
func nameOf(o offer) uint8 {
	for _, n := range o {
		if n == nameGood || n == nameFallback {
			return n
		}
	}
	return 0
}

// tamper returns the message as it arrives. Alter puts a different supported name first, so that checking the choice against the offer
// cannot detect it. Where there is only one value to Swap, a chosen name becomes the fallback, and a nonce becomes the other side's nonce.
func (h Handshake) tamper(m hello, reply bool) hello {
	for _, t := range h.Tampers {
		if t.Reply != reply {
			continue
		}
		o := &m[t.Element]
		switch t.How {
		case Alter:
			o[0] = nameOther
			if t.Element != ElementConnID && reply {
				o[0] = nameFallback
			}
			if t.Element != ElementConnID && !reply {
				*o = offer{nameFallback, nameOther}
			}
		case Strip:
			*o = offer{}
		case Swap:
			o[0], o[1] = o[1], o[0]
			switch {
			case t.Element == ElementConnID && reply:
				*o = offer{nonceDialer}
			case t.Element == ElementConnID:
				*o = offer{nonceListen}
			case reply:
				*o = offer{nameFallback}
			}
		}
	}
	return m
}

// A proof represents a MAC by the inputs that it covers: two proofs are equal if their inputs are. SUBSTRATE-AUTH-006
type proof struct {
	role       uint8
	transcript [2]hello
	tuple      [elements]uint8
	challenges [2]uint8
}

// Roles and challenges of the model.
const (
	roleDialer   uint8 = 1
	roleListener uint8 = 2
	challengeD   uint8 = 1
	challengeL   uint8 = 2
	challengeOld uint8 = 3
)

// prove returns the proof for a role, computed over this side's view of the handshake.
func (v *view) prove(role uint8, challenges [2]uint8) proof {
	return proof{role: role, transcript: [2]hello{v.hello, v.reply}, tuple: v.tuple, challenges: challenges}
}

// Ready reports which sides become ready under a real auth method. After tampering neither does (SUBSTRATE-HANDSHAKE-002,
// SUBSTRATE-AUTH-004, SUBSTRATE-AUTH-005, SUBSTRATE-AUTH-007); without tampering both do, with the same tuple.
func (h Handshake) Ready() (dialer, listener bool) {
	views := h.views()
	if views[0].refused || views[1].refused && h.Attack != AttackReplay {
		return false, false
	}
	fresh := [2]uint8{challengeD, challengeL}
	// The proof that each side expects, and the proof that it sends.
	wantFromListener := views[0].prove(roleListener, fresh)
	wantFromDialer := views[1].prove(roleDialer, fresh)
	fromDialer := views[0].prove(roleDialer, fresh)
	fromListener := views[1].prove(roleListener, fresh)
	switch h.Attack {
	case AttackReflect:
		// The man in the middle can only send each side its own proof.
		fromDialer, fromListener = views[1].prove(roleListener, fresh), views[0].prove(roleDialer, fresh)
	case AttackSplice, AttackReplay:
		// Another handshake has different nonces and challenges. A replayed one was recorded without tampering.
		other := Handshake{Tampers: h.Tampers}.views()
		if h.Attack == AttackReplay {
			other = Handshake{}.views()
		}
		for i := range other {
			other[i].tuple[ElementConnID] = 0xff
			other[i].hello[ElementConnID], other[i].reply[ElementConnID] = offer{0xf0}, offer{0x0f}
		}
		old := [2]uint8{challengeOld, challengeOld}
		fromDialer, fromListener = other[0].prove(roleDialer, old), other[1].prove(roleListener, old)
	}
	dialer = fromListener == wantFromListener
	// A dialer sends its proof only after verifying the listener's, but an attacker already has a proof to send.
	listener = fromDialer == wantFromDialer && (dialer || h.Attack != AttackNone) && !views[1].refused
	return dialer, listener
}

// tampered reports whether anything was really changed in transit: two tampers may cancel out.
func (h Handshake) tampered() bool {
	v := h.views()
	return h.Attack != AttackNone || v[0].hello != v[1].hello || v[0].reply != v[1].reply
}
