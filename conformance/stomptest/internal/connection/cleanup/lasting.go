package cleanup

import (
	"context"
	"slices"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

// Remove uses the broker's highest version: in 1.0, ActiveMQ Classic removes a durable subscription only if that has the name of its client.
func Remove(c setting.LastingClient, s *wire.Client) (removed bool) {
	with := func(f *wire.Frame, headers []wire.Header) *wire.Frame {
		f.Headers = append(f.Headers, headers...)
		return f
	}
	s.Try(func(_ context.Context, t *conformance.T) {
		s := wire.NewClient(t)
		var p *wire.Conn
		failures := 0
		for _, l := range c.Subscriptions {
			// Where a client has a name, the UNSUBSCRIBE of any subscription can name the lasting one, which must then not be in use.
			if len(c.Connect) > 0 {
				l.Subscribe = nil
			}
			if p == nil {
				p = s.Open("cleanup")
				p.Version = slices.Max(s.Known.Versions)
				p.Send(with(s.ConnectFrame(p.Version), c.Connect))
				if p.Await(wire.Is("CONNECTED"), s.Timing().Reply).Frame == nil {
					return
				}
			}
			if p.Ask(with(wire.NewFrame("SUBSCRIBE", "id", l.ID, "destination", l.Destination), l.Subscribe)).Frame == nil ||
				p.Ask(with(wire.NewFrame("UNSUBSCRIBE", "id", l.ID), l.Unsubscribe)).Frame == nil {
				p.Close()
				p, failures = nil, failures+1
			}
		}
		removed = failures == 0
	})
	return removed
}

// RemoveLater has the subscriptions removed that the settings of a session have made to last. A broker that is not known to have accepted
// the settings may have none to remove.
func RemoveLater(s *wire.Client, accepted bool) {
	for _, c := range s.Settings.Lasting() {
		Later(s.Context(), func(s *wire.Client) []string {
			if !Remove(*c, s) && accepted {
				return []string{"subscriptions for which " + c.Setting}
			}
			return nil
		})
	}
}
