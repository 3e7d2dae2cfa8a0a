package feed

import (
	"encoding/base64"
	"net"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/casecontext"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
)

// A Server is the target, as the profile and the probe describe it.
type Server struct {
	*wire.T
	Known Traits
}

// ServerOf returns the target of a case, without opening a session.
func ServerOf(w *wire.T) *Server { return &Server{T: w, Known: speak(w)} }

// Case returns the T of the runner.
func (s *Server) Case() *conformance.T { return s.T.T }

// Has reports whether the probe and the profile leave an option to the target.
func (s *Server) Has(option string) bool { return TargetHas(s.T.T, option) }

// TargetHas is [Server.Has] before a case has opened its feed.
func TargetHas(t *conformance.T, option string) bool {
	_, declined := t.Profile().Unsupported[option]
	return !declined && t.Capabilities().Absent[option] == "" && t.Capabilities().Missing[option] == ""
}

// IsLocal reports whether the server runs on this machine.
func (s *Server) IsLocal() bool {
	host, _, _ := net.SplitHostPort(s.Target().Address)
	return s.Target().Reference() || wire.OnThisMachine(host) || s.CanRestart()
}

// MayExhaust reports whether Assay may use up the server's slots.
func (s *Server) MayExhaust() bool {
	return s.IsLocal() || casecontext.LimitsOf(s.Context()).AllowRemote
}

// CanPublish reports whether Assay can cause events.
func (s *Server) CanPublish() bool {
	_, declined := s.Profile().Unsupported[HasPublish]
	return !declined && (s.HTTP().Command != "" || s.HTTP().Publish.Given())
}

// HasRoom reports whether nothing is known against so many streams at a time.
func (s *Server) HasRoom(streams int) bool {
	limit := s.HTTP().Subscribers
	return s.Has(HasFanOut) && (limit == 0 || streams <= limit)
}

// Encode returns a text as a request to publish takes it.
func (s *Server) Encode(text string) string {
	if FramesText(s.HTTP().Publish) {
		text = strings.ReplaceAll(traffic.Normalise(text), "\n", "\ndata: ")
	}
	if s.HTTP().PublishesBase64() {
		return base64.StdEncoding.EncodeToString([]byte(text))
	}
	return text
}

// Interpret reads an event's id and text where the profile says that they are, so that no case needs to know.
func (s *Server) Interpret(e *wire.Event) {
	p := s.HTTP()
	if p.ID != "" {
		e.LastID = wire.Member(e.Data(), p.ID)
	}
	if p.SendsBase64() {
		e.SetData(Decoded(e.Data()))
	}
}

// CanRestart reports whether Assay has started the server.
func (s *Server) CanRestart() bool { return casecontext.ServerOf(s.Context()).Target().Kill != nil }

// PromisesNotice reports whether the profile says how a gap is announced.
func (s *Server) PromisesNotice() bool { return s.HTTP().Gap != wire.Gap{} }

// ReplayPromise returns a key of the profile that makes sense only for a server with a replay; empty if there is none.
func (s *Server) ReplayPromise() string {
	switch p := s.HTTP(); {
	case p.Resume != "":
		return "http.resume"
	case p.ID != "":
		return "http.id"
	case p.Ring > 0:
		return "http.ring"
	}
	return ""
}

// Few is a number of missed events that the buffer holds with room to spare.
func (s *Server) Few() int { return max(1, min(5, s.Known.Depth-3)) }

// NeedDepth ends the case unless the server replays so many events.
func (s *Server) NeedDepth(n int) {
	if s.Known.Depth < n {
		s.Unsupported("the server keeps fewer than %d events", n)
	}
}

// EventWait is how long the first event of a stream may take.
func (s *Server) EventWait() time.Duration { return s.Timing().Reply + 2*s.Known.Delay }

// CursorName is what carries the id of a resumed stream: the header, or the profile's query parameter.
func (s *Server) CursorName() string {
	before, _, byQuery := strings.Cut(s.HTTP().Resume, "{id}")
	if !byQuery {
		return "Last-Event-ID"
	}
	name, _, _ := strings.Cut(before[strings.LastIndexAny(before, "?&")+1:], "=")
	return "?" + name + "="
}

// speak has w use the version of HTTP that the probe found.
func speak(w *wire.T) Traits {
	known, _ := w.Capabilities().State.(Traits)
	w.HTTP2 = w.HTTP2 || known.HTTP2
	known.HTTP2 = w.HTTP2
	return known
}

// RequireAlive ends the case unless the server takes a connection.
func (s *Server) RequireAlive() { RequireAlive(s.T) }

// RequireSurvival is [Server.RequireAlive] after a stream has ended. A process that dies closes its streams one by one, and its port
// perhaps last.
func (s *Server) RequireSurvival() {
	s.Sleep(s.Timing().Quiet)
	s.RequireAlive()
}

// RequireAlive is [Server.RequireAlive] for a case that has no feed.
func RequireAlive(w *wire.T) {
	speak(w)
	if _, err := w.Connect("alive"); err != nil {
		w.Inconclusive("connection alive cannot be opened: %v", err)
	}
}
