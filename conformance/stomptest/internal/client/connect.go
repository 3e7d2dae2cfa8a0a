package client

import (
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/stomptest/internal/cases/check"
	"github.com/assay/assay/conformance/stomptest/internal/client/driver"
	"github.com/assay/assay/conformance/stomptest/internal/connection/traits"
	"github.com/assay/assay/conformance/stomptest/internal/connection/wire"
	"github.com/assay/assay/conformance/stomptest/internal/judge/monitor"
)

var (
	connectsAnyway  = driver.Misbehaves(conformance.SymptomAccepted, "CONNECTED", "Reports a session although CONNECT was answered with ERROR")
	connectsOnClose = driver.Misbehaves(conformance.SymptomAccepted, "CONNECTED", "Reports a session although the connection ended before CONNECTED").After(connectsAnyway)
)

func clientConnectCases() []conformance.Case {
	return []conformance.Case{
		{
			ID:       "stomp/client/connect/opens-a-session",
			Title:    "CONNECT, answered with CONNECTED, is a session to the user",
			Laws:     []string{"STOMP-CONNECT-018"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, f, o := c.Dial(nil)
				c.NeedsOffer(f)
				p.Send(driver.ConnectedFrame(p, f))
				succeeds(c, o, "STOMP-CONNECT-018", "a client that is answered with CONNECTED is connected")
			}),
		},
		{
			ID:       "stomp/client/connect/carries-version-and-host",
			Title:    "the first frame is CONNECT with accept-version and host",
			Laws:     []string{"STOMP-CONNECT-001"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(nil)
				c.NeedsOffer(f)
				for _, name := range []string{"accept-version", "host"} {
					v, ok := f.Lookup(name)
					c.Holds(ok && v != "", monitor.Omits("CONNECT", name),
						"STOMP-CONNECT-001", "CONNECT of 1.1 and 1.2 carries accept-version and host", name, f.String())
				}
			}),
		},
		{
			ID:    "stomp/client/connect/command-by-default",
			Title: "a client that is not told otherwise sends CONNECT, not STOMP",
			Laws:  []string{"STOMP-CONNECT-006"},
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(driver.Fields{"version": "default"})
				c.Matches(driver.Misbehaves(conformance.SymptomUnexpected, "STOMP", "Connects with the STOMP command by default, which 1.0 servers do not know"),
					"STOMP-CONNECT-006", "CONNECT is understood by servers of every version", "CONNECT", f.Command)
			}),
		},
		{
			ID:       "stomp/client/connect/no-receipt",
			Title:    "CONNECT asks for no receipt",
			Laws:     []string{"STOMP-CONNECT-003"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(nil)
				c.NeedsOffer(f)
				v, ok := f.Lookup("receipt")
				c.Holds(!ok, monitor.AsksOnConnect,
					"STOMP-CONNECT-003", "only frames other than CONNECT may ask for a receipt", "no receipt header", fmt.Sprintf("receipt:%q", v))
			}),
		},
		{
			ID:    "stomp/client/connect/accept-version-increases",
			Title: "accept-version is a comma-separated list in increasing order",
			Laws:  []string{"STOMP-NEGOTIATE-001"},
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(driver.Fields{"version": "default"})
				v, ok := f.Lookup("accept-version")
				if !ok {
					c.Unsupported("the client offers 1.0 by sending no accept-version")
				}
				list := strings.Split(v, ",")
				bad := !monitor.VersionsSyntax.MatchString(v)
				s := monitor.UnorderedVersions
				if bad {
					s = monitor.MalformedVersions
				}
				c.Holds(!bad && strictlyIncreasing(list), s, "STOMP-NEGOTIATE-001",
					"accept-version lists versions in increasing order, without spaces", "1.0,1.1,1.2 or a part of it", fmt.Sprintf("%q", v))
			}),
		},
		{
			ID:       "stomp/client/connect/offers-the-chosen-version",
			Title:    "a client whose user chooses a version offers that one",
			Laws:     []string{"STOMP-NEGOTIATE-001"},
			Versions: traits.Since11,
			Needs:    conformance.Needs{Options: []string{driver.ChoiceOfVersion}},
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(nil)
				c.Step()
				if v := f.Get("accept-version"); v != c.Version() {
					c.Chose("STOMP-NEGOTIATE-001", "no text says how a user chooses the versions to offer", "accept-version "+wire.Quoted(v, 80))
				}
			}),
		},
		{
			ID:       "stomp/client/connect/credentials",
			Title:    "login and passcode are sent when the user gives them, as they are",
			Laws:     []string{"STOMP-CONNECT-002", "STOMP-ESC-007"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				// A colon and a backslash stay as they are: the headers of CONNECT are not escaped.
				_, f, _ := c.Dial(driver.Fields{"login": `user:one`, "passcode": `p\:c`})
				c.NeedsOffer(f)
				for name, want := range map[string]string{"login": `user:one`, "passcode": `p\:c`} {
					got, ok := f.Lookup(name)
					if !ok {
						c.Chose("STOMP-CONNECT-002", "a client may send "+name, "absent")
						continue
					}
					law := "STOMP-ESC-007"
					if f.Command == "STOMP" {
						c.Chose(law, "the headers of a STOMP frame are no exception from escaping", conformance.EscapeMax([]byte(got), 80))
						continue
					}
					s := monitor.Directed("sent", monitor.CompareText(monitor.HeaderValues, want, got))
					if s.Kind == conformance.SymptomEscapedTwice {
						s = driver.Misbehaves(s.Kind, "CONNECT", "Escapes the headers of CONNECT, which changes logins and passcodes")
					}
					s.Evidence = name + ":"
					c.Matches(s, law, "CONNECT is not escaped, so that a server of any version can read it", want, got)
				}
			}),
		},
		{
			ID:       "stomp/client/connect/heart-beat-syntax",
			Title:    "a heart-beat header is two numbers and a comma",
			Laws:     []string{"STOMP-HEARTBEAT-001"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				_, f, _ := c.Dial(driver.Fields{"beats": []int{1000, 2000}})
				c.NeedsOffer(f)
				v, ok := f.Lookup("heart-beat")
				c.Holds(!ok || monitor.BeatSyntax.MatchString(v), monitor.OffersBadBeats, "STOMP-HEARTBEAT-001",
					"a heart-beat header is two non-negative integers and a comma", "digits,digits", fmt.Sprintf("%q", v))
			}),
		},
		{
			ID:       "stomp/client/connect/lower-version-is-taken",
			Title:    "a client that offers several versions speaks the one that the broker chose",
			Laws:     []string{"STOMP-NEGOTIATE-009"},
			Versions: traits.AllVersions,
			Needs:    conformance.Needs{Options: []string{driver.OwnHeaders}},
			Run: driver.Run(func(c *driver.T) {
				p, f, o := c.Dial(driver.Fields{"version": "default"})
				c.NeedsOffer(f)
				if !strings.Contains(f.Get("accept-version"), ",") {
					c.Unsupported("the client offers one version only: accept-version %q", f.Get("accept-version"))
				}
				p.Receipts = true
				p.Send(driver.ConnectedFrame(p, f))
				c.Meets("a CONNECTED that chooses among the versions it offered")
				succeeds(c, o, "STOMP-NEGOTIATE-009", "the broker chooses among the versions offered")
				c.Do("send", driver.Fields{"destination": "/queue/a", "headers": map[string]string{"x-colon": "a:b"}, "body": driver.Octets("x"), "text": true})
				sent := c.Takes(p, "STOMP-NEGOTIATE-009", "a session in the chosen version works", "SEND")
				want := `x-colon:a\cb`
				if c.Version() == "1.0" {
					want = "x-colon:a:b"
				}
				s := driver.Misbehaves(conformance.SymptomChanged, "version", "Does not escape headers by the version that the server chose")
				s.Evidence = "x-colon:"
				c.Holds(strings.Contains(string(sent.Raw), "\n"+want+"\n"), s.After(c.SentHeader(sent, "x-colon", "a:b"), monitor.SendsCRLF), "STOMP-NEGOTIATE-009",
					"after CONNECTED the rules of the version chosen hold, escaping among them", want, conformance.EscapeMax(sent.Raw, 200))
			}),
		},
		{
			ID:       "stomp/client/connect/error-is-told",
			Title:    "CONNECT answered with ERROR is no session",
			Laws:     []string{"STOMP-CONNECT-018", driver.EndLaw},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, f, o := c.Dial(nil)
				c.NeedsOffer(f)
				p.Send(wire.NewFrame("ERROR", "message", "login failed").Carrying("who are you"))
				p.Close()
				fails(c, o, connectsAnyway, "STOMP-CONNECT-018", "a refused connection is no session")
			}),
		},
		{
			ID:       "stomp/client/connect/close-is-told",
			Title:    "a connection that ends before CONNECTED is no session",
			Laws:     []string{"STOMP-CONNECT-018", driver.EndLaw},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, f, o := c.Dial(nil)
				c.NeedsOffer(f)
				p.HangUp()
				fails(c, o, connectsOnClose, "STOMP-CONNECT-018", "without CONNECTED there is no session")
			}),
		},
		{
			ID:       "stomp/client/connect/nothing-before-connected",
			Title:    "no frame is sent before CONNECTED has come",
			Laws:     []string{"STOMP-CONNECT-019"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, f, _ := c.Dial(nil)
				c.NeedsOffer(f)
				c.Quiet(p, monitor.SendsEarly, "STOMP-CONNECT-019", "a client waits for CONNECTED before it sends another frame", wire.AnyFrame)
			}),
		},
		{
			ID:       "stomp/client/connect/extra-headers-on-connected",
			Title:    "headers of CONNECTED that the client does not know are passed over",
			Laws:     []string{"STOMP-HDR-012"},
			Versions: traits.Since11,
			Run: driver.Run(func(c *driver.T) {
				opens(c, "STOMP-HDR-012", "a server may add headers of its own to CONNECTED", "a session whose CONNECTED had more headers works", func(p *check.Conn, f *wire.Frame) {
					p.Send(driver.ConnectedFrame(p, f, "x-server", "1", "x-empty", "", "user-name", "assay"))
				})
			}),
		},
		{
			ID:       "stomp/client/connect/bare-connected",
			Title:    "CONNECTED with a version, or in 1.0 a session, and nothing else is enough",
			Laws:     []string{"STOMP-CONNECT-018"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				c.Meets(driver.BareConnected)
				opens(c, "STOMP-CONNECT-018", "the version is all that CONNECTED must have, and in 1.0 a session", "a session with a bare CONNECTED works", func(p *check.Conn, f *wire.Frame) {
					// The 1.0 text shows a session header and does not say that it may be left out.
					bare := wire.NewFrame("CONNECTED", "session", "s")
					if c.Version() != "1.0" {
						bare = wire.NewFrame("CONNECTED", "version", c.Version())
					}
					p.Send(bare)
				})
			}),
		},
		{
			ID:       "stomp/client/connect/connected-verbatim",
			Title:    "header values of CONNECTED may hold colons and backslashes as they are",
			Laws:     []string{"STOMP-ESC-007"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				c.Meets("a CONNECTED with a colon and a backslash in a header")
				opens(c, "STOMP-ESC-007", "CONNECTED is not escaped: a backslash and a colon in it are data", "a session with such a CONNECTED works", func(p *check.Conn, f *wire.Frame) {
					p.Send(driver.ConnectedFrame(p, f, "session", `ID:host-1:2\q`))
				})
			}),
		},
		{
			ID:       "stomp/client/connect/eols-after-connected",
			Title:    "EOLs after CONNECTED are no frames",
			Laws:     []string{"STOMP-FRAME-010"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				opens(c, "STOMP-FRAME-010", "any number of EOLs may follow the NUL of a frame", "a session with EOLs behind CONNECTED works", func(p *check.Conn, f *wire.Frame) {
					p.Raw(append(driver.ConnectedFrame(p, f).Encode(p.Version), "\n\n\n\n"...))
				})
			}),
		},
		{
			ID:       "stomp/client/ambiguity/eols-before-connected",
			Title:    "EOLs before the first frame of the broker",
			Laws:     []string{"STOMP-FRAME-010"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				p, f, o := c.Dial(nil)
				c.NeedsOffer(f)
				p.Raw(append([]byte("\n\n"), driver.ConnectedFrame(p, f).Encode(p.Version)...))
				r, err := o.Try()
				seen := "connected"
				if err != nil || r.Error != "" {
					seen = "not connected"
				}
				// The grammar has EOLs behind a frame, and before the first one there is none.
				c.Chose("STOMP-FRAME-010", "no version has EOLs before the first frame", seen)
			}),
		},
		{
			ID:       "stomp/client/connect/connected-in-pieces",
			Title:    "CONNECTED that comes octet by octet is CONNECTED",
			Laws:     []string{"STOMP-FRAME-012"},
			Versions: traits.AllVersions,
			Run: driver.Run(func(c *driver.T) {
				opens(c, "STOMP-FRAME-012", "where a stream is cut into packets makes no difference", "a session whose CONNECTED came in pieces works", func(p *check.Conn, f *wire.Frame) {
					for _, b := range driver.ConnectedFrame(p, f).Encode(p.Version) {
						p.Raw([]byte{b})
					}
				})
			}),
		},
	}
}

// strictlyIncreasing compares versions of one digit on each side of the point, which are all there are.
func strictlyIncreasing(versions []string) bool {
	for i := 1; i < len(versions); i++ {
		if versions[i-1] >= versions[i] {
			return false
		}
	}
	return true
}

// opens answers a CONNECT in a way of its own; the session must be one, and work.
func opens(c *driver.T, law, reason, works string, answer func(p *check.Conn, connect *wire.Frame)) {
	p, f, o := c.Dial(nil)
	c.NeedsOffer(f)
	p.Receipts = true
	answer(p, f)
	succeeds(c, o, law, reason)
	worksFromTheStart(c, p, law, works)
}

// succeeds waits for the report of an order that the library must manage.
func succeeds(c *driver.T, o *driver.Order, law, reason string) driver.Report {
	c.Step()
	r, err := o.Try()
	switch {
	case err != nil:
		c.Stopped(conformance.Break{Law: law, Reason: reason, Expected: o.Text + " succeeds", Seen: err.Error(), Timed: driver.Hangs(err), Symptom: c.Unread(driver.Failure(err))})
	case r.Error != "":
		c.Stopped(conformance.Break{
			Law: law, Reason: reason, Expected: o.Text + " succeeds", Seen: "the library fails: " + r.Error, Timed: time.Since(o.Sent) >= o.Wait, Symptom: c.Unread(driver.Failure(nil)),
		})
	}
	return r
}

// fails waits for the report of an order that the library cannot have managed, since the broker has ended the connection. That the
// testee ends is only noted: it does not claim what is not.
func fails(c *driver.T, o *driver.Order, s driver.Symptom, law, reason string) {
	c.Step()
	r, err := o.TryAfterEnd()
	switch {
	case err != nil:
		c.Note("instead of an error", "%v", err)
	case r.Error == "":
		c.Broken(conformance.Break{Law: law, Reason: reason, Expected: o.Text + " fails", Seen: "the library says that it succeeded", Symptom: s})
	default:
		c.Note("error", "%s", r.Error)
	}
}

// sessionWorks checks that a session carries a message in each direction.
func sessionWorks(c *driver.T, p *check.Conn, law, reason string) {
	works(c.Subscribe(p, "auto"), law, reason)
}

// worksFromTheStart is sessionWorks for a new session, in which a failure to subscribe breaks law too. With heart-beats it could be a
// timeout that this machine caused.
func worksFromTheStart(c *driver.T, p *check.Conn, law, reason string) {
	works(c.SubscribeUnder(law, p, fmt.Sprintf("s%d", c.Numbered), "auto"), law, reason)
}

func works(s *driver.Subscription, law, reason string) {
	s.Deliver("works")
	s.Client.DeliveredAs(law, reason, "works")
}
