package setting

import (
	"cmp"
	"maps"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A LastingClient is a connection whose subscriptions may outlive it.
type LastingClient struct {
	Setting       string         // that has made them last
	Connect       []codec.Header // beyond the usual ones
	Subscriptions []Lasting
}

// Lasting is a subscription that may outlive its connection.
type Lasting struct {
	ID, Destination        string
	Subscribe, Unsubscribe []codec.Header // beyond the usual ones
}

// Lasting returns the subscriptions that a setting has made to last, unless the session was seen to remove them.
func (x *Session) Lasting() (all []*LastingClient) {
	for _, setting := range x.all {
		clients := map[*conformance.Conn]*LastingClient{}
		for _, sub := range x.subscriptions {
			names := sub.names[setting.Name()]
			if names == nil || setting.Headers("UNSUBSCRIBE") == nil || sub.destination == "" || sub.confirmed && !setting.Needs(scenario.RemovedLater) {
				continue
			}
			spelled := func(command string) (headers []codec.Header) {
				value := func(name string) string { return names[name] }
				for _, h := range setting.Headers(command) {
					headers = append(headers, codec.Header{Name: h.Name.Expand(value), Value: h.Value.Expand(value)})
				}
				return headers
			}
			c := cmp.Or(clients[sub.conn], &LastingClient{Setting: setting.Name(), Connect: x.connects[sub.conn]})
			c.Subscriptions = append(c.Subscriptions, Lasting{cmp.Or(sub.id, "cleanup"), sub.destination, spelled("SUBSCRIBE"), spelled("UNSUBSCRIBE")})
			clients[sub.conn] = c
		}
		all = slices.AppendSeq(all, maps.Values(clients))
	}
	return all
}
