package wire

import (
	"strings"

	"github.com/assay/assay/conformance/internal/search/variation"
	"github.com/assay/assay/conformance/stomptest/internal/connection/respell"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
)

// A bystander is another subscriber of a topic. Its value says when it comes, and how it goes before the first message is sent.
const ComesFirst, ComesLast = "first", "last"

var Departures = map[string]string{
	"stays": "stays", "unsubscribes": "unsubscribes", "disconnects": "sends DISCONNECT", "closes": "closes its connection", "resets": "resets its connection",
}

func (p *Conn) depart(how string) {
	switch how {
	case "unsubscribes":
		p.aside(NewFrame("UNSUBSCRIBE", "id", "bystander"))
	case "disconnects":
		p.Disconnect()
	case "closes":
		p.Close()
	case "resets":
		p.Reset()
	}
}

// bystanders are those of a case, by their topic; nil once it has had its first message.
type bystanders map[string]*Conn

// meet lets a bystander come or go before a frame of the case is written.
func (b bystanders) meet(s *Client, version string, f *Frame) {
	topic := f.Get("destination")
	if traits.GeneratedKind(topic) != "t" || topic == s.ForSync || topic != s.Section().TopicName(traits.GeneratedName.FindString(topic)) {
		return
	}
	other, known := b[topic]
	if f.Command != "SUBSCRIBE" && (f.Command != "SEND" || !known) || f.Command == "SUBSCRIBE" && known || known && other == nil {
		return
	}
	comes, goes, _ := strings.Cut(variation.Choice(s.Context(), respell.ByBystander), " ")
	if Departures[goes] == "" {
		return
	}
	if f.Command == "SUBSCRIBE" {
		b[topic] = s.bystander(version)
		other = b[topic]
	}
	if other == nil {
		return
	}
	if (f.Command == "SUBSCRIBE") == (comes == ComesFirst) {
		other.aside(NewFrame("SUBSCRIBE", "id", "bystander", "destination", topic))
	}
	if f.Command == "SEND" {
		b[topic] = nil
		other.depart(goes)
	}
}

func (s *Client) bystander(version string) *Conn {
	p := s.TrySessionIn(version, "bystander")
	if p == nil {
		variation.Spoil(s.Context())
	}
	return p
}

// aside sends a frame that the case does not know of, and reports whether the target has taken it. If not, the case shows nothing.
func (p *Conn) aside(f *Frame) bool {
	if p.Ask(f).Frame == nil {
		variation.Spoil(p.Client.Context())
		return false
	}
	return true
}
