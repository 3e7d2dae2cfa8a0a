package cases

import (
	"fmt"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
)

func framePacketCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/server/frame/octet-by-octet",
			Title:    "a session that arrives octet by octet is read like any other",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Needs:    bytewise,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				p := s.Open("sender")
				p.RequireApart()
				p.OctetByOctet(s.Encode(s.ConnectFrame(s.Version())))
				p.Expect("STOMP-FRAME-012", "a CONNECT that arrives octet by octet is whole at its NUL", "CONNECTED", wire.Is("CONNECTED"))
				p.Version = s.Version()
				for _, f := range r.samples() {
					p.OctetByOctet([]byte(f.octets))
					r.relayedAs(p, f)
				}
			}),
		},
		{
			ID:       "stomp/server/frame/every-two-way-split",
			Title:    "a SEND in two packets is read the same, wherever it is cut",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Needs:    bytewise,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				p := s.Connect("sender")
				p.RequireApart()
				f := r.samples()[0]
				for cut := 1; cut < len(f.octets); cut++ {
					p.Apart([]byte(f.octets[:cut]))
					// Where the kernel does not tell, the target has probably read the first part when it has answered somebody else.
					r.witness.Sync()
					p.RawString(f.octets[cut:])
					f.name = fmt.Sprintf("cut behind octet %d", cut)
					r.relayedAs(p, f)
				}
			}),
		},
		{
			ID:       "stomp/server/frame/body-in-many-packets",
			Title:    "a body is put together however its packets cut it, also inside a character",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Needs:    bytewise,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				for _, parts := range [][]string{{"BO", "DY"}, {"\xe6", "\x97", "\xa5\xe6\x9c", "\xac"}, {"a\r", "\nb"}, {"\n", "\n\n"}} {
					body := strings.Join(parts, "")
					if r.controlled(sample{octets: r.raw("SEND", "", body), body: body}).body != body {
						continue
					}
					p := s.Connect("sender")
					p.RequireApart()
					p.Apart([]byte(strings.TrimSuffix(r.raw("SEND", "", ""), "\x00")))
					for _, part := range parts {
						r.witness.Sync()
						p.Apart([]byte(part))
					}
					r.witness.Sync()
					p.RawString("\x00")
					r.gets("STOMP-FRAME-012", "a body in several packets is one body", p, body)
					p.Close()
				}
			}),
		},
		{
			ID:       "stomp/server/frame/many-frames-in-one-packet",
			Title:    "every frame of a packet is processed",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Needs:    bytewise,
			Run: check.Run(func(s *check.T) {
				r := NewRelay(s)
				p := s.Connect("sender")
				bodies := wire.NumberedBodies("packed", 50)
				var octets strings.Builder
				for _, b := range bodies {
					octets.WriteString(r.raw("SEND", "", b))
				}
				p.RawString(octets.String())
				for _, b := range bodies {
					r.gets("STOMP-FRAME-012", "each of 50 frames in one packet is processed", p, b)
				}
			}),
		},
	}
}

// splitCase cuts a frame at each octet, and puts into the second packet what may follow a frame.
func splitCase() conformance.Case {
	return conformance.Case{
		ID:       "stomp/server/frame/every-split-with-what-follows",
		Title:    "a SEND in two packets is read the same, whatever follows it in the second",
		Laws:     []string{"STOMP-FRAME-012"},
		Versions: traits.Since11,
		Needs:    bytewise,
		Long:     true,
		Run: check.Run(func(s *check.T) {
			r := NewRelay(s)
			p := s.Connect("sender")
			p.RequireApart()
			next := sample{octets: r.raw("SEND", "", "next"), body: "next"}
			followers := r.followers(next)
			for _, f := range []sample{r.samples()[0], r.controlled(sample{octets: r.raw("SEND", "", "plain"), body: "plain"})} {
				for cut := 1; cut < len(f.octets); cut++ {
					for _, follows := range followersAt(f.octets, cut, followers) {
						p.Apart([]byte(f.octets[:cut]))
						p.Apart([]byte(f.octets[cut:] + follows.now))
						f.name = fmt.Sprintf("cut behind octet %d, with %s behind it", cut, follows.name)
						r.relayedAs(p, f)
						if follows.later != "" {
							p.RawString(follows.later)
						}
						next.name = "the frame after one that was " + f.name
						r.relayedAs(p, next)
					}
				}
			}
		}),
	}
}

// A follower is the beginning and the rest of what comes behind a frame. Together they hold the next frame.
type follower struct{ name, now, later string }

// followersAt returns all followers for a cut next to a delimiter. Inside a name, a value or a body a parser is in one state from octet to
// octet, so there they take turns: all of them at each cut would outlast the case's deadline on a distant broker.
func followersAt(octets string, cut int, all []follower) []follower {
	if strings.ContainsAny(octets[cut-1:cut+1], "\r\n:\\\x00") {
		return all
	}
	return []follower{all[cut%len(all)]}
}

// followers returns those that the target takes behind a frame in one piece. The others have cases of their own.
func (r *relay) followers(next sample) (taken []follower) {
	all := []follower{{"an EOL", "\n", next.octets}, {"the next frame", next.octets, ""}, {"a part of the next frame", next.octets[:8], next.octets[8:]}}
	if r.s.Version() == "1.2" {
		all = append(all, follower{"a CR LF", "\r\n", next.octets})
	}
	for _, f := range all {
		trial := r.s.Try(check.Run(func(s *check.T) {
			control, p := NewRelay(s), s.Connect("control")
			plain := control.raw("SEND", "", "plain")
			p.Apart([]byte(plain + strings.ReplaceAll(f.now, r.place, control.place)))
			p.RawString(strings.ReplaceAll(f.later, r.place, control.place))
			control.gets("STOMP-FRAME-012", "the first frame arrives", p, "plain")
			control.gets("STOMP-FRAME-012", "the next frame arrives", p, next.body)
		}))
		if trial.Verdict == conformance.Pass {
			taken = append(taken, f)
		}
	}
	if taken == nil {
		r.s.Unsupported("nothing may follow a frame in its packet, even if that is not cut")
	}
	return taken
}

// A sample is a SEND that holds what a chunk may cut: header lines, an escape, a character of several
// octets, a counted body with a NUL.
type sample struct {
	name    string
	octets  string
	body    string
	headers []wire.Header
}

// samples returns a short frame and one with everything, as far as the version has it.
func (r *relay) samples() []sample {
	short := sample{octets: r.raw("SEND", "", "short"), body: "short", name: "short frame"}
	long := sample{
		name: "long frame", body: "b\x00\r\n\\c", octets: r.raw("SEND", "content-length:6\nx:a\\\\b\nx:late\n", "b\x00\r\n\\c"),
		headers: []wire.Header{{Name: "x", Value: `a\b`}},
	}
	switch r.s.Version() {
	case "1.0":
		long.headers = nil
	case "1.1":
		long.octets = r.raw("SEND", "content-length:6\nx:a\\\\b\nn\\cm:\\n日本\n", long.body)
		long.headers = append(long.headers, wire.Header{Name: "n:m", Value: "\n日本"})
	default:
		long.octets = strings.ReplaceAll(r.raw("SEND", "content-length:6\nx:a\\\\b\nn\\cm:\\r日本\n", ""), "\n", "\r\n")
		long.octets = strings.TrimSuffix(long.octets, "\x00") + long.body + "\x00"
		long.headers = append(long.headers, wire.Header{Name: "n:m", Value: "\r日本"})
	}
	// The short frame gets what fits: every octet of it is a place to cut.
	if r.s.Version() != "1.0" {
		short.octets = r.raw("SEND", "content-length:3\ny:\\c\n", "a\x00b")
		short.body, short.headers = "a\x00b", []wire.Header{{Name: "y", Value: ":"}}
	}
	return []sample{r.controlled(short), r.controlled(long)}
}

// relayedAs expects the MESSAGE of a sample.
func (r *relay) relayedAs(p *check.Conn, f sample) {
	m := r.gets("STOMP-FRAME-012", f.name+": the frame is read as if it came in one piece", p, f.body)
	for _, h := range f.headers {
		header(r.s, m, "STOMP-FRAME-012", f.name+": the headers are read as if they came in one piece", h.Name, h.Value)
	}
}
