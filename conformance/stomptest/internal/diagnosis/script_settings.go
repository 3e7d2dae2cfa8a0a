package diagnosis

import (
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/defect/repro"
	"github.com/assay/assay/conformance/internal/suite/scenario"
	"github.com/assay/assay/conformance/stomptest/internal/connection/cleanup"
	"github.com/assay/assay/conformance/stomptest/internal/connection/setting"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/diagnosis/reproduce"
)

// allowForSettings has the subscriptions of a finding's programs removed. The reference has none of a vendor's features, so for those the
// target itself says what is to be expected, when it gets the same program without the settings.
func allowForSettings(s *wire.Client, f *reproduce.Finding, played source) {
	f.OnTarget = func(r *repro.Repro, places map[string]reproduce.Place) repro.Outcome {
		return playOnTarget(s, r, places, targetPlay{lasts: true})
	}
	if !played.shared {
		return
	}
	f.OnReference = func(r *repro.Repro) repro.Outcome {
		plain, places := *r, map[string]reproduce.Place{}
		plain.Steps = slices.Clone(r.Steps)
		for i, step := range plain.Steps {
			plain.Steps[i].Text = repro.TextOf(withoutSettings(played.ledger.Record.Added, step.Text.Raw()))
		}
		for _, n := range r.Names {
			places[n.Token] = map[string]reproduce.Place{"q": reproduce.Queue, "t": reproduce.Topic}[scenario.KindOf(n.Token)]
		}
		return playOnTarget(s, &plain, places, targetPlay{lasts: true, quick: s.Timing().Reply / 2})
	}
}

// removeSubscriptionsOf is for a program that was made of a session with settings. Which of its subscriptions last is not known, so
// each one with further headers is ended with those.
func removeSubscriptionsOf(s *wire.Client, r *repro.Repro, values map[string]string) {
	var pairs []string
	for token, value := range values {
		pairs = append(pairs, "{"+token+"}", value)
	}
	clients := map[string]*setting.LastingClient{}
	for _, step := range r.Steps {
		reader := wire.Reader{Version: s.Best()}
		for _, f := range reader.Feed([]byte(strings.NewReplacer(pairs...).Replace(step.Text.Raw())), time.Time{}) {
			usual := s.WithProfile(wire.NewFrame(f.Command, "id", "", "destination", "", "ack", "", "receipt", ""))
			if f.Command == "CONNECT" {
				usual = s.ConnectFrame("")
			}
			further := slices.DeleteFunc(slices.Clone(f.Headers), func(h wire.Header) bool {
				_, has := usual.Lookup(h.Name)
				return has
			})
			if f.Command == "CONNECT" {
				clients[step.Conn] = &setting.LastingClient{Connect: further}
			}
			if c := clients[step.Conn]; c != nil && f.Command == "SUBSCRIBE" && len(further) > 0 {
				c.Subscriptions = append(c.Subscriptions, setting.Lasting{ID: f.Get("id"), Destination: f.Get("destination"), Subscribe: further, Unsubscribe: further})
			}
		}
	}
	for _, c := range clients {
		cleanup.Later(s.Context(), func(s *wire.Client) []string {
			cleanup.Remove(*c, s)
			for _, l := range c.Subscriptions {
				s.Emptied(l.Destination)
			}
			return nil
		})
	}
}

// withoutSettings returns written bytes without the lines that settings have added.
func withoutSettings(added map[string][]wire.Header, written string) string {
	var out strings.Builder
	command := ""
	for line := range strings.Lines(written) {
		switch name, _, isHeader := strings.Cut(line, ":"); {
		case strings.Contains(line, "\x00"):
			command = strings.TrimSpace(line[strings.LastIndexByte(line, 0)+1:])
		case !isHeader && command == "":
			command = strings.TrimSpace(line)
		case slices.Contains(added[command], wire.Header{Name: name}):
			continue
		}
		out.WriteString(line)
	}
	return out.String()
}
