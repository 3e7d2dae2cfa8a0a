package traits

import (
	"cmp"
	"net"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A Broker is all that is known of the target: what its profile says, and what the probe has found.
type Broker struct {
	Known   Behaviour
	target  conformance.Target
	profile conformance.Profile
	caps    conformance.Capabilities
}

// Of returns the broker of a case, with a copy of known, so that no case can change what another goes by.
func Of(t *conformance.T, known Behaviour) *Broker {
	return &Broker{Known: known.clone(), target: t.Target(), profile: t.Profile(), caps: t.Capabilities()}
}

// OnThisMachine reports whether the target is the reference or on loopback. No other is flooded or grown.
func (b *Broker) OnThisMachine() bool {
	host, _, _ := net.SplitHostPort(b.target.Address)
	return b.target.Reference() || host == "localhost" || net.ParseIP(host).IsLoopback()
}

// AckFrame returns the ACK or NACK of a message by a session's version (STOMP-ACK-001 to -003). bySubscription is
// [Behaviour.AcksBySubscription].
func AckFrame(command string, m *codec.Frame, version string, bySubscription bool) *codec.Frame {
	switch {
	case version == "1.0" && !bySubscription:
		return codec.NewFrame(command, "message-id", m.Get("message-id"))
	case version <= "1.1":
		return codec.NewFrame(command, "message-id", m.Get("message-id"), "subscription", m.Get("subscription"))
	default:
		return codec.NewFrame(command, "id", m.Get("ack"))
	}
}

// Section is what the profile says of STOMP.
func (b *Broker) Section() Section { return conformance.SectionOf[Section](b.profile) }

// Host returns the value for the host header: the profile's, what the probe found to work, or the
// address's host.
func (b *Broker) Host() string {
	if h := b.Section().Host; h != "" {
		return h
	}
	if h := b.Known.Host; h != "" {
		return h
	}
	host, _, _ := strings.Cut(b.target.Address, ":")
	if strings.HasPrefix(b.target.Address, "[") {
		host = strings.TrimPrefix(strings.SplitN(b.target.Address, "]", 2)[0], "[")
	}
	if host == "" {
		return "localhost"
	}
	return host
}

// ConnectFrame returns the CONNECT that the profile calls for, offering the given versions; with
// more headers appended. A header given twice keeps the first place.
func (b *Broker) ConnectFrame(accept string, kv ...string) *codec.Frame {
	f := b.Section().connectFrame(accept, b.Host())
	for i := 0; i+1 < len(kv); i += 2 {
		f.With(kv[i], kv[i+1])
	}
	return f
}

func (p Section) connectFrame(accept, host string) *codec.Frame {
	f := codec.NewFrame("CONNECT", "accept-version", accept, "host", host)
	if p.Login != "" || p.Passcode != "" {
		f.With("login", p.Login).With("passcode", p.Passcode)
	}
	f.Headers = append(f.Headers, p.Headers.Of("CONNECT")...)
	return f
}

// Greeting returns a CONNECT, which a broker answers in some way once it has started.
func Greeting(cfg conformance.Config) []byte {
	p := conformance.SectionOf[Section](cfg.Profile)
	return p.connectFrame(strings.Join(AllVersions, ","), cmp.Or(p.Host, cfg.Target.URL.Hostname())).Encode("1.2")
}

// Best returns the highest version that the target negotiates.
func (b *Broker) Best() string {
	best := "1.0"
	for _, v := range b.caps.Versions {
		best = max(best, v)
	}
	return best
}

// Has reports whether the target manages an option as far as profile and probe know.
func (b *Broker) Has(option string) bool {
	_, unsupported := b.profile.Unsupported[option]
	_, missing := b.caps.Missing[option]
	_, absent := b.caps.Absent[option]
	return !unsupported && !missing && !absent && b.Known.Absent[option] == ""
}

// Receipts reports whether the target answers a command's request for a receipt.
func (b *Broker) Receipts(command string) bool {
	return b.Has(Receipts) && !b.Known.Unreceipted[command]
}
