package monitor

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/assay/assay/conformance"
)

// play gives a monitor a script, with steps apart by semicolons. "a>SEND|x:1||body" is a frame of the client of connection a, with | for
// LF and without its NUL; < is one of the server; >> and << are bare bytes. "a=1.2" is a handshake, "a." a close by the server,
// "a!" a reset by it, "a," a close by the client, and "+3s" lets time pass. cut may split what is written.
func play(cfg Config, script string, cut func(string) []string) (*Monitor, []Finding) {
	var found []Finding
	cfg.Timing, cfg.Found = conformance.Timing{Reply: 2 * time.Second, Close: 3 * time.Second}, func(f Finding) { found = append(found, f) }
	m, conns, now := New(cfg), map[byte]*Conn{}, time.Unix(0, 0)
	write := func(c *Conn, side conformance.Side, text string) {
		for _, piece := range cut(strings.ReplaceAll(text, "|", "\n")) {
			_ = c.Wrote(side, []byte(piece), now)
		}
	}
	for step := range strings.SplitSeq(script, "; ") {
		now = now.Add(time.Millisecond)
		if step[0] == '+' {
			wait, _ := time.ParseDuration(step[1:])
			now = now.Add(wait)
			for _, c := range conns {
				c.Tick(now)
			}
			m.Tick(now)
			continue
		}
		if conns[step[0]] == nil {
			conns[step[0]] = m.Open(step[:1])
		}
		c, side, text := conns[step[0]], client, step[2:]
		if step[1] == '<' {
			side = server
		}
		switch {
		case step[1] == '=':
			write(c, client, "CONNECT|accept-version:"+text+"|host:h||\x00")
			write(c, server, "CONNECTED|version:"+text+"||\x00")
		case step[1] == '.':
			c.Ended(server, conformance.EOF, now)
		case step[1] == '!':
			c.Ended(server, conformance.Reset, now)
		case step[1] == ',':
			c.Ended(client, conformance.EOF, now)
		case text[0] == step[1]:
			write(c, side, text[1:])
		case strings.Contains(text, "||"):
			write(c, side, text+"\x00")
		default:
			write(c, side, text+"||\x00")
		}
	}
	m.Finish()
	return m, found
}

func whole(text string) []string { return []string{text} }

func told(found []Finding) string {
	var all []string
	for _, f := range found {
		text := fmt.Sprintf("%s %s %s", f.Side, strings.TrimPrefix(f.Law, "STOMP-"), f.Symptom.Headline)
		if f.Loose {
			text += " (lax)"
		}
		all = append(all, text)
	}
	return strings.Join(all, "; ")
}

const (
	subscribed   = "a=1.2; a>SUBSCRIBE|id:s|destination:q; "
	resubscribes = "a>SUBSCRIBE|id:s|destination:q|ack:client; "
	acking       = "a=1.2; a>SUBSCRIBE|id:s|destination:q|ack:client; "
	staged       = "a=1.2; a>BEGIN|transaction:t; a>SEND|destination:q|transaction:t|receipt:s; a<RECEIPT|receipt-id:s; "
	aMessage     = "a<MESSAGE|destination:q|subscription:s|message-id:"
	beating      = "a>CONNECT|accept-version:1.1|host:h|heart-beat:1000,1000; a<CONNECTED|version:1.1|heart-beat:"
)

// grammarFaults are frames that either side may get wrong in the same way. %s is a valid start of a frame. The last column is the
// headline for a client, if that differs.
var grammarFaults = [][4]string{
	{"1.2", "%s|x", "HDR-001 Sends a header line without a name or a colon"},
	{"1.2", "%s|x:a:b", "ESC-005 Does not escape the headers that it sends (colon)", "Does not escape the header values that it sends (colon)"},
	{"1.1", "%s|x:a:b", "ESC-006 Does not escape the headers that it sends (colon)", "Does not escape the header values that it sends (colon)"},
	{"1.2", `%s|x:a\t`, "ESC-005 Does not escape the headers that it sends (backslash)", "Does not escape the header values that it sends (backslash)"},
	{"1.1", `%s|x:a\r`, `ESC-006 Sends the STOMP 1.2 escape \r to a 1.1 subscriber`, `Sends the 1.2 escape \r in a STOMP 1.1 session`},
	{"1.2", "%s|x:a\rb", "FRAME-008 Does not escape the headers that it sends (CR)", "Does not escape the header values that it sends (CR)"},
	{"1.2", "%s|x:\xff", "FRAME-014 Sends a header that is not UTF-8", "Sends headers that are not UTF-8"},
	{"1.1", "%s\r|\r|\x00|", "FRAME-007 Ends lines with CR LF in a STOMP 1.0 or 1.1 session"},
	{"1.1", "\r|", "FRAME-007 Ends lines with CR LF in a STOMP 1.0 or 1.1 session"},
	{"1.2", "%s|content-length:1||é", "BODY-008 Sends a content-length that is too small", "Counts characters instead of octets in content-length"},
	{"1.2", "%s|content-length:9||a", "BODY-008 Sends a content-length that is too large (lax)", "Sends a content-length that is larger than the body (lax)"},
	{"1.2", "%s|\x00|", "FRAME-001 Sends a frame without the blank line after its headers (lax)", "Does not end a frame with a blank line and NUL (lax)"},
	{"1.2", "%s|\x00X||", "FRAME-001 Sends a NUL before the blank line of a frame"},
	{"1.2", "%s||\x00\x00X||", "FRAME-001 Sends bytes between frames that are no frame"},
	{"1.2", "%s||\x00b\x00X||", "BODY-006 Sends a body with a NUL without content-length, so that it is cut there", "Sends a body that contains NUL without content-length"},
	{"1.2", "%s|content-type:text", "HDR-014 Sends a content-type that is not a MIME type"},
}

// faulty are scripts with the one finding that each has, whether or not other producers may exist.
var faulty = [][2]string{
	{"a>SEND|destination:q", "client CONNECT-001 Sends a frame before CONNECT"},
	{"a>CONNECT|accept-version:1.2", "client CONNECT-001 Sends CONNECT without the host header"},
	{"a>CONNECT|receipt:r", "client CONNECT-003 Asks for a receipt on CONNECT"},
	{"a>CONNECT|accept-version:1.2,1.1|host:h", "client NEGOTIATE-001 Does not list versions in increasing order in accept-version"},
	{"a>CONNECT|accept-version:1.2|host:h|heart-beat:1.5,0", "client HEARTBEAT-001 Sends a heart-beat header that is not two numbers and a comma"},
	{"a>CONNECT; a>SEND|destination:q", "client CONNECT-019 Sends another frame before CONNECTED has come"},
	{"a=1.2; a>PING", "client FRAME-003 Sends a frame with a command that the session's version does not have"},
	{"a=1.0; a>send|destination:q", "client FRAME-002 Sends a frame with a command that the session's version does not have"},
	{"a=1.2; a>BEGIN|transaction:t||x", "client BODY-001 Sends a body with a frame that must have none (BEGIN)"},
	{"a=1.2; a>SEND|x:1", "client SEND-007 Sends SEND without the destination header"},
	{"a=1.2; a>SEND|destination:q||x", "client BODY-007 Sends a body without content-length"},
	{"a=1.2; a>SEND|destination:a:b", "client ESC-005 Does not escape headers that STOMP defines (destination)"},
	{"a=1.1; a>SUBSCRIBE|destination:q", "client SUBSCRIBE-017 Sends SUBSCRIBE without the id header"},
	{subscribed + "a>SUBSCRIBE|id:s|destination:r", "client SUBSCRIBE-003 Gives two open subscriptions the same id"},
	{"a=1.2; a>SUBSCRIBE|id:s|destination:q|ack:manual", "client SUBSCRIBE-018 Subscribes with an ack mode that STOMP does not define"},
	{subscribed + "a>UNSUBSCRIBE|id:t", "client UNSUBSCRIBE-001 Unsubscribes from a subscription that is not open"},
	{"a=1.0; a>UNSUBSCRIBE", "client UNSUBSCRIBE-010 Sends UNSUBSCRIBE without the id header"},
	{"a=1.0; a>NACK|message-id:1", "client NACK-001 Sends NACK in a STOMP 1.0 session"},
	{"a=1.0; a>ACK|message-id:1", "client ACK-001 Acknowledges a message that was not delivered on this connection"},
	{"a=1.1; a>ACK|message-id:1", "client ACK-002 Sends ACK without the subscription header"},
	{"a=1.1; a>ACK|id:1", "client ACK-002 Acknowledges by the id header of 1.2 in an older session"},
	{"a=1.2; a>ACK|message-id:1", "client ACK-003 Acknowledges by message-id in STOMP 1.2, instead of by the ack header"},
	{acking + aMessage + "1|ack:k; a>ACK|id:1", "client ACK-003 Acknowledges by message-id in STOMP 1.2, instead of by the ack header"},
	{"a=1.2; a>BEGIN|transaction:t; a>BEGIN|transaction:t", "client TX-002 Gives two open transactions the same identifier"},
	{"a=1.2; a>COMMIT|transaction:t", "client TX-009 Names a transaction that is not open"},
	{"a=1.2; a>SEND|destination:q|transaction:t", "client TX-010 Names a transaction that is not open"},
	{"a=1.1; a>DISCONNECT", "client DISCONNECT-001 Sends DISCONNECT without asking for a receipt"},
	{"a>CONNECT|accept-version:1.1, 1.2|host:h", "client NEGOTIATE-001 Sends an accept-version with more in it than versions and commas"},
	{"a=1.2; a>DISCONNECT|receipt:r; a>SEND|destination:q", "client DISCONNECT-002 Sends a frame after DISCONNECT"},
	{beating + "0,1000; +3s", "client HEARTBEAT-005 Sends no heart-beats although it promised them"},
	{beating + "0,1000; a>>|; +3s", "client HEARTBEAT-005 Sends heart-beats less often than it promised"},
	{beating + "0,1000; a>>\r|", "client HEARTBEAT-006 Sends a heart-beat that is not a single LF in STOMP 1.1"},

	{"a>CONNECT; a<heartbeat", "server FRAME-004 Sends a frame whose command STOMP does not define"},
	{"a>CONNECT; a<RECEIPT|receipt-id:r", "server CONNECT-007 Sends a RECEIPT before CONNECTED"},
	{"a=1.2; a<CONNECTED|version:1.2", "server CONNECT-007 Sends CONNECTED twice"},
	{"a>CONNECT|accept-version:1.2|host:h; a<CONNECTED|heart-beat:0,0", "server CONNECT-010 CONNECTED has no version header"},
	{"a>CONNECT|accept-version:1.2|host:h; a<CONNECTED|version:1.2|server:/1", "server CONNECT-012 The server header of CONNECTED is not of the form name/version"},
	{"a>CONNECT; a<CONNECTED|version:1.2", "server NEGOTIATE-002 Does not treat a CONNECT without accept-version as STOMP 1.0"},
	{"a>CONNECT|accept-version:1.1|host:h; a<CONNECTED|version:1.2", "server NEGOTIATE-003 Opens a session in a STOMP version that the client did not offer"},
	{beating + "1000", "server HEARTBEAT-001 The heart-beat header of CONNECTED is not two integers and a comma"},
	{beating + "1000,0; +3s", "server HEARTBEAT-004 Sends heart-beats later than it promised, or not at all"},
	{beating + "1000,0; a<<\r|", "server HEARTBEAT-006 Sends heart-beats as CR LF in a STOMP 1.1 session"},
	{"a=1.2; a<RECEIPT|receipt-id:r", "server RECEIPT-001 Sends a RECEIPT that no frame asked for"},
	{"a=1.2; a>DISCONNECT|receipt:007; a<RECEIPT|receipt-id:7", "server RECEIPT-001 The receipt-id of a RECEIPT is not the receipt of the frame"},
	{"a=1.2; a>DISCONNECT|receipt:r; a<RECEIPT|receipt-id:r; a<RECEIPT|receipt-id:r", "server RECEIPT-001 Sends a RECEIPT twice"},
	{"a=1.2; a>DISCONNECT|receipt:r; a<RECEIPT|receipt-id:r||x", "server BODY-001 Sends a body in RECEIPT"},
	{"a=1.0; a>DISCONNECT|receipt:r; a<RECEIPT|receipt-id:r||x", "server BODY-015 Sends a body in RECEIPT"},
	{"a=1.2; a>DISCONNECT|receipt:r; a.", "server DISCONNECT-003 Sends no RECEIPT for DISCONNECT"},
	{subscribed + aMessage + "1||x", "server BODY-007 Sends a body without content-length in MESSAGE"},
	{subscribed + "a<MESSAGE|destination:q|subscription:s", "server SUBSCRIBE-010 MESSAGE has no message-id header"},
	{"a=1.2; " + aMessage + "1", "server SUBSCRIBE-010 The subscription header of a MESSAGE is not the id of its subscription"},
	{subscribed + aMessage + "1; " + aMessage + "1|content-length:1||x", "server SUBSCRIBE-010 Gives different messages the same message-id"},
	{acking + aMessage + "1", "server SUBSCRIBE-011 MESSAGE has no ack header"},
	{"a=1.0; a>SUBSCRIBE|id:s|destination:q; a<MESSAGE|destination:q|message-id:1", "server SUBSCRIBE-002 MESSAGE has no subscription header"},
	{subscribed + "a>UNSUBSCRIBE|id:s|receipt:r; a<RECEIPT|receipt-id:r; " + aMessage + "1", "server UNSUBSCRIBE-003 Sends messages in flight after the RECEIPT of UNSUBSCRIBE"},
	{"a=1.2; a<ERROR; a.", "server ERROR-003 ERROR has no message header"},
	{"a=1.2; a>SEND|destination:|receipt:r; a<ERROR|message:m; a.", "server ERROR-004 ERROR lacks the receipt-id of the frame that caused it"},
	{
		staged + "a>COMMIT|transaction:t|receipt:c; a<RECEIPT|receipt-id:c; a>SEND|destination:|receipt:r; a<ERROR|message:m|receipt-id:s; a.",
		"server ERROR-004 ERROR lacks the receipt-id of the frame that caused it",
	},
	{"a=1.2; a<ERROR|message:m; +4s", "server ERROR-001 Keeps the connection open after ERROR"},
	{"a=1.2; a<ERROR|message:m; a>BEGIN|transaction:t|receipt:r; a<RECEIPT|receipt-id:r", "server ERROR-001 Sends further frames after an ERROR"},
	{"a=1.1; a>SEND|destination:; a<ERROR|message:m; +4s", "server ERROR-002 Keeps the connection open after ERROR"},
	{"a=1.2; a>SEND|receipt:r; a<RECEIPT|receipt-id:r", "client SEND-007 Sends SEND without the destination header; server SEND-001 Sends no ERROR for a SEND without destination"},
	{"a=1.2; a>SEND|receipt:r; a<RECEIPT|receipt-id:r; a<ERROR|message:m; a.", "client SEND-007 Sends SEND without the destination header"},
	{
		"a=1.2; a>BEGIN|receipt:r; a<RECEIPT|receipt-id:r",
		"client TX-009 Sends BEGIN without the transaction header; server TX-001 Sends no ERROR for " + Unnamed + " (lax)",
	},
	{
		"a=1.2; a>COMMIT|receipt:r; a<RECEIPT|receipt-id:r",
		"client TX-009 Sends COMMIT without the transaction header; server TX-001 Sends no ERROR for " + Unnamed + " (lax)",
	},
	{
		"a=1.2; a>ABORT|receipt:r; a<RECEIPT|receipt-id:r",
		"client TX-009 Sends ABORT without the transaction header; server TX-001 Sends no ERROR for " + Unnamed + " (lax)",
	},
	{"a=1.1; a>SEND|destination:; a.", "server SEND-001 Closes the connection without an ERROR after a SEND with an empty destination"},
	{"a=1.2; a>SUBSCRIBE|id:s|destination:; a.", "server SUBSCRIBE-001 Closes the connection without an ERROR after a SUBSCRIBE with an empty destination"},
	{
		acking + "a>SEND|destination:q|x:a; " + aMessage + "1|ack:1|x:a; a>NACK|id:1; " + aMessage + "1|ack:2",
		"server SEND-003 Drops a user header when it redelivers a message",
	},
}

const (
	inTransaction = "b=1.2; b>BEGIN|transaction:t; b>SEND|destination:q|transaction:t|content-length:15||order 2f0c-9a41; "
	ordered       = aMessage + "1|content-length:15||order 2f0c-9a41"
)

// anyProducers are scripts whose finding is lax unless all producers are known, since a retry or a requeue looks the same.
var anyProducers = [][2]string{
	{subscribed + "a>SEND|destination:q|x:007; " + aMessage + "1|x:7", "server SEND-003 Rewrites header values that look like numbers"},
	{subscribed + "a>SEND|destination:q|x: a; " + aMessage + "1|x:a", "server SEND-003 Trims whitespace from header values"},
	{subscribed + "a>SEND|destination:q|x:a|trace:2f0c-9a41-77de; " + aMessage + "1|trace:2f0c-9a41-77de", "server SEND-003 Drops a user header"},
	{subscribed + "a>SEND|destination:q|content-length:2||a|; " + aMessage + "1|content-length:1||a", "server SEND-004 Trims whitespace from bodies"},
	{subscribed + inTransaction + ordered, "server TX-003 Delivers a message sent in a transaction before its COMMIT"},
	{subscribed + inTransaction + "b>ABORT|transaction:t; " + ordered, "server TX-003 Delivers the messages of an aborted transaction"},
	{subscribed + inTransaction + "b,; " + ordered, "server TX-005 Delivers the messages of an uncommitted transaction at the end of its connection"},
	{subscribed + "a>SEND|destination:q|x:a |y:1; a>SEND|destination:q|z:1; " + aMessage + "1|x:a|y:1", "server SEND-003 Trims whitespace from header values"},
	{
		acking + "a>SEND|destination:q|x:a; " + aMessage + "1|ack:1|x:a; a>NACK|id:1; " + aMessage + "2|ack:2|redelivered:true",
		"server SEND-003 Drops a user header when it redelivers a message",
	},
}

// unproven are scripts with their finding in a complete view, and with what is left of it where other producers may exist.
var unproven = [][3]string{
	{
		subscribed + "b=1.2; b>SEND|destination:q|x:a\x00b; " + aMessage + "1|x:a\x00b",
		"client FRAME-001 Sends a NUL before the blank line of a frame", "client FRAME-001 Sends a NUL before the blank line of a frame",
	},
	{
		"a=1.2; b>CONNECT|accept-version:1.1,1.2|host:h; b<CONNECTED|version:1.1",
		"server NEGOTIATE-003 Does not choose the highest STOMP version that the client offers and it supports", "",
	},
	{subscribed + "a>SEND|destination:q; " + aMessage + "1; " + aMessage + "2", "server SEND-004 Delivers a message twice", ""},
	{subscribed + "a>SEND|destination:q|content-length:3||one; " + aMessage + "1|content-length:3||two", "server SEND-004 Changes bodies", ""},
	{subscribed + "a>SEND|destination:q|x:a; " + aMessage + "1|x:b", "server SEND-003 Changes header values", ""},
	{subscribed + "a>SEND|destination:q|x:a; " + aMessage + "1", "server SEND-003 Drops a user header", "server SEND-003 Drops a user header (lax)"},
	{subscribed + "a>SEND|destination:q; " + aMessage + "1; a>>SEND|destination:q||; " + aMessage + "2; a>>\x00", "", ""},
	{"a=1.2; a>SEND|destination:q|x:a; a>SUBSCRIBE|id:s|destination:q; " + aMessage + "1", "server SEND-003 Drops a user header", ""},
	{
		subscribed + "a>UNSUBSCRIBE|id:s|receipt:r; a<RECEIPT|receipt-id:r; a>SEND|destination:q; " + aMessage + "1",
		"server UNSUBSCRIBE-003 Goes on delivering to a subscription after UNSUBSCRIBE", "server UNSUBSCRIBE-003 Sends messages in flight after the RECEIPT of UNSUBSCRIBE",
	},
	{
		subscribed + "b=1.2; b>SEND; b>SEND|destination:q; b<ERROR|message:m; " + aMessage + "1",
		"client SEND-007 Sends SEND without the destination header; server SEND-001 Processes frames that follow a fatal ERROR (lax)", "client SEND-007 Sends SEND without the destination header",
	},
}

func grammarScripts() (scripts [][2]string) {
	for _, c := range grammarFaults {
		for side, start := range map[conformance.Side]string{client: ">>SEND|destination:q", server: "<<ERROR|message:m"} {
			frame := strings.Replace(c[1], "%s", start[2:], 1)
			switch {
			case strings.HasSuffix(frame, "|") && !strings.HasSuffix(frame, "||"):
			case strings.Contains(frame, "||"):
				frame += "\x00"
			default:
				frame += "||\x00"
			}
			law, headline, _ := strings.Cut(c[2], " ")
			if side == client && c[3] != "" {
				headline = c[3]
			}
			scripts = append(scripts, [2]string{"a=" + c[0] + "; a" + start[:2] + frame, side.String() + " " + law + " " + headline})
		}
	}
	return scripts
}

func TestEachRuleFindsItsFault(t *testing.T) {
	broken := make([]int, len(rules))
	partial, complete, declared := Config{}, Config{Complete: true}, Config{AllProducers: true}
	check := func(script string, cfg Config, want string) {
		t.Helper()
		m, found := play(cfg, script, whole)
		if got := told(found); got != want {
			t.Errorf("%q, complete %v, all producers %v:\n got %s\nwant %s", script, cfg.Complete, cfg.AllProducers, got, want)
		}
		for i, n := range m.broken {
			broken[i] += n
		}
	}
	for _, c := range slices.Concat(faulty, grammarScripts()) {
		check(c[0], complete, c[1])
		check(c[0], declared, c[1])
		check(c[0], partial, c[1])
	}
	for _, c := range anyProducers {
		check(c[0], complete, c[1])
		check(c[0], declared, c[1])
		check(c[0], partial, c[1]+" (lax)")
	}
	for _, c := range unproven {
		check(c[0], complete, c[1])
		check(c[0], partial, c[2])
	}
	for _, c := range knownProducers {
		check(c[0], declared, c[1])
		check(c[0], partial, "")
	}
	for _, r := range rules {
		if broken[r.index] == 0 && r.reason != TextIsUTF8 {
			t.Errorf("no script breaks the %s's rule %s: %s", r.side, r.law, r.reason)
		}
	}
}

func TestLegalAndDoubtfulTrafficIsNotAccused(t *testing.T) {
	for name, script := range map[string]string{
		"CR LF in 1.2":                        "a>>CONNECT\r|accept-version:1.2\r|host:h\r|\r|\x00; a<<CONNECTED\r|version:1.2\r|\r|\x00\r|; a>>\r|",
		"CONNECT is verbatim":                 `a>CONNECT|accept-version:1.2|host:h|passcode:a:\t; a<CONNECTED|version:1.2|session:a:b`,
		"1.0 has no escapes":                  `a=1.0; a>SEND|destination:a:\t`,
		"a server of 1.0":                     "a>CONNECT|accept-version:1.1,1.2|host:h; a<CONNECTED|session:1",
		"an ERROR for a staged frame":         staged + "a>COMMIT|transaction:t; a>SEND|destination:|receipt:r; a<ERROR|message:m|receipt-id:s; a.",
		"one receipt for two":                 "a=1.2; a>SEND|destination:q|receipt:r; a>SEND|destination:q|receipt:r; a<RECEIPT|receipt-id:r; a<RECEIPT|receipt-id:r",
		"receipts out of order":               "a=1.2; a>SEND|destination:q|receipt:1; a>SEND|destination:q|receipt:2; a<RECEIPT|receipt-id:2; a<RECEIPT|receipt-id:1",
		"in flight at UNSUBSCRIBE":            subscribed + "a>UNSUBSCRIBE|id:s|receipt:r; " + aMessage + "1; a<RECEIPT|receipt-id:r",
		"an id is used again":                 subscribed + "a>UNSUBSCRIBE|id:s|receipt:r; a>SUBSCRIBE|id:s|destination:q|ack:client; " + aMessage + "1; a<RECEIPT|receipt-id:r; " + aMessage + "2|ack:2",
		"a late message under a reused id":    subscribed + "a>SEND|destination:q; a>UNSUBSCRIBE|id:s|receipt:r; a<RECEIPT|receipt-id:r; " + resubscribes + aMessage + "1",
		"a temporary queue":                   "a=1.2; a>SEND|destination:q|reply-to:s; " + aMessage + "1; a>UNSUBSCRIBE|id:s",
		"a durable subscription":              "a=1.2; a>UNSUBSCRIBE|id:s|durable:true",
		"a server's own headers":              subscribed + "a>SEND|destination:q|persistent:TRUE|priority:04|AMQ_SCHEDULED_DELAY:1; " + aMessage + "1|persistent:true|priority:4",
		"a transformation":                    subscribed + "a>SEND|destination:q|transformation:jms-map-json|content-length:3||{ }; " + aMessage + "1|content-length:2||{}",
		"1.0 drops headers":                   subscribed + "b=1.0; b>SEND|destination:q|x:007; " + aMessage + "1",
		"the same body twice":                 subscribed + "a>SEND|destination:q|x:007; a>SEND|destination:q|x:7; " + aMessage + "1|x:7; " + aMessage + "2|x:007",
		"another producer is first":           subscribed + "a>SEND|destination:q|x:007; " + aMessage + "1|x:7; " + aMessage + "2|x:007; +9s",
		"a similar body is first":             subscribed + "a>SEND|destination:q|content-length:2||a|; " + aMessage + "1|content-length:1||a; " + aMessage + "2|content-length:2||a|",
		"a known other producer":              subscribed + aMessage + "1|content-length:1||z; " + inTransaction + strings.Replace(ordered, "id:1", "id:2", 1),
		"ids that differ a little":            subscribed + "a>SEND|destination:q|x:1700000000000000001; " + aMessage + "1|x:1700000000000000002",
		"a committed transaction":             subscribed + inTransaction + "b>COMMIT|transaction:t; b,; " + ordered,
		"a reset after DISCONNECT":            "a=1.2; a>DISCONNECT|receipt:r; a!",
		"a close after the client":            "a=1.2; a>DISCONNECT|receipt:r; a,; a.",
		"a close much later":                  "a=1.2; a>SEND|destination:; +9s; a.",
		"a close after a RECEIPT":             "a=1.2; a>SEND|destination:|receipt:r; a<RECEIPT|receipt-id:r; a.",
		"a close in 1.0":                      "a=1.0; a>SEND|destination:; a.",
		"1.1 may stay open":                   "a=1.1; a<ERROR|message:m; +9s",
		"a beat is a little late":             beating + "1000,1000; +1900ms; a>>|; a<<|; +1900ms",
		"an echo of two lengths":              "a=1.2; a>SEND|destination:q|content-length:3|content-length:1||a\x00b; a<ERROR|message:b\x00SEND",
		"a CR that may be the rest of a body": "a=1.0; a>SUBSCRIBE|id:s|destination:q; " + aMessage + "1; a<<\r|",
		"silence after DISCONNECT":            beating + "1000,1000; a>DISCONNECT|receipt:r; +9s",
		"a frame is cut short":                "a=1.2; a>>SEND|destination:q||a; a<<ERROR|mess; a.",
		"TLS":                                 "a>>\x16\x03\x01||\x00",
		"a web server":                        "a>CONNECT; a<HTTP/1.1 400 Bad Request\r|\r|\x00||",
	} {
		if _, found := play(Config{}, script, whole); found != nil {
			t.Errorf("%s: %s", name, told(found))
		}
	}
}

// What a server makes of a malformed frame is never its fault.
func TestOnlyTheFirstOffenderIsAccused(t *testing.T) {
	for _, script := range []string{
		subscribed + "a>SEND|destination:q|x:\xff|receipt:a:b; a<RECEIPT|receipt-id:a; " + aMessage + "1|x:\xff",
		subscribed + "b=1.2; b>SEND|destination:q|x:a:b; " + aMessage + "1|x:a",
		"a=1.2; a>SEND|destination:q|x:\\t; a<ERROR|message:bad escape \\t",
	} {
		_, found := play(Config{}, script, whole)
		if found == nil || slices.ContainsFunc(found, func(f Finding) bool { return f.Side == server }) {
			t.Errorf("%q: %s", script, told(found))
		}
	}
	if _, found := play(Config{}, acking+aMessage+"1; a>ACK|id:", whole); len(found) != 1 || found[0].Side != server {
		t.Errorf("an ACK without the ack header that the server withheld: %s", told(found))
	}
}

func TestFindingsDoNotDependOnPackets(t *testing.T) {
	r := rand.New(rand.NewPCG(1, 1))
	split := func(text string) (pieces []string) {
		for text != "" {
			n := 1 + r.IntN(min(len(text), 9))
			pieces, text = append(pieces, text[:n]), text[n:]
		}
		return pieces
	}
	for _, c := range slices.Concat(faulty, grammarScripts()) {
		for range 10 {
			if _, found := play(Config{}, c[0], split); told(found) != c[1] {
				t.Fatalf("%q in pieces: %s", c[0], told(found))
			}
		}
	}
}

func TestPrivateFindingsShowNoCredentialAndNoBody(t *testing.T) {
	for _, script := range []string{
		"a>CONNECT|accept-version:1.2|login:CANARY|x-key:CANARY",
		"a>CONNECT|accept-version:1.2|host:h|passcode:a|CANARY",
		"a=1.2; a>SEND|Authorization:Bearer CANARY||CANARY",
		"a=1.2; a>SEND|destination:q|api-token:a:CANARY",
		"a=1.2; a>SEND|destination:q||a\x00CANARY\x00SEND||",
		"a=1.2; a>SEND|destination:q|CANARY\x00SEND||",
		"a=1.2; a>SEND|destination:q|a:1\x00x|b:CANARY||",
		"a=1.2; a>SEND|destination:q||a\x00CANARY||",
		"a=1.2; a>SEND|destination:q||a\x00CANARY|CANARY:CANARY||; a<ERROR|message:no command CANARY",
		`a=1.2; a>SEND|destination:q|{"CANARY":"CANARY","b":"CANARY"}`,
		"a=1.2; a>SEND|destination:q|CANARY:CANARY|transaction:CANARY|CANARY\x00SEND||",
		"a=1.2; a>SEND|destination:q|Note: CANARY at 10:30||CANARY",
		`a=1.2; a>SEND|sid:CANARY|id:CANARY|message:CANARY|back:https\c//u\cCANARY@h/`,
		subscribed + "a>SEND|destination:q|sid:CANARY|x:CANARY; " + aMessage + "1|x:CANARY",
		subscribed + `a>SEND|destination:q|back: https\c//u\cCANARY@h/; ` + aMessage + `1|back:https\c//u\cCANARY@h/`,
		"a>CONNECT|accept-version:1.2|host:h; a<CONNECTED|version:1.2|server:/1|session:CANARY",
		subscribed + "a>SEND|destination:q|token: CANARY||CANARY; " + aMessage + "1|token:CANARY|content-length:6||CANARY",
		subscribed + "a>SEND|destination:q||CANARY|; " + aMessage + "1|content-length:6||CANARY",
	} {
		_, found := play(Config{Private: true}, script, whole)
		if len(found) == 0 {
			t.Errorf("%q has no finding", script)
		}
		for _, f := range found {
			if shown := fmt.Sprint(f.Sighting); strings.Contains(shown, "CANARY") {
				t.Errorf("%q shows %s", script, shown)
			}
		}
	}
	_, found := play(Config{Private: true}, subscribed+"a>SEND|destination:q|x:007; "+aMessage+"1|x:7", whole)
	if shown := fmt.Sprint(found[0].Sighting); !strings.Contains(shown, `destination:q\nx:007`) {
		t.Errorf("what the finding is about is not shown: %s", shown)
	}
	_, found = play(Config{Private: true, Bodies: true}, "a=1.2; a>SEND|x:1||asked for", whole)
	if !strings.Contains(fmt.Sprint(found[0].Exchange), "asked for") {
		t.Errorf("the body is not shown on request: %v", found[0].Exchange)
	}
}

func TestALawIsCheckedOnlyByTrafficThatCouldBreakIt(t *testing.T) {
	m, _ := play(Config{}, subscribed+"a>SEND|destination:q|x:1; "+aMessage+"1|x:1", whole)
	for law, exercised := range map[string]bool{"SEND-003": true, "SUBSCRIBE-010": true, "RECEIPT-001": false, "TX-003": false, "ESC-005": false, "HEARTBEAT-004": false, "ERROR-001": false} {
		if n := m.Checked(server, "STOMP-"+law); (n > 0) != exercised {
			t.Errorf("%s was checked %d times", law, n)
		}
	}
}

// Whatever the bytes, the monitor ends and does not panic.
func FuzzStompMonitor(f *testing.F) {
	for _, c := range slices.Concat(faulty, grammarScripts()) {
		f.Add(c[0], true)
	}
	f.Fuzz(func(t *testing.T, script string, private bool) {
		if slices.ContainsFunc(strings.Split(script, "; "), func(step string) bool { return len(step) < 3 && !strings.ContainsAny(step[min(1, len(step)):], ".,!") }) {
			t.Skip()
		}
		_, found := play(Config{Private: private, Complete: !private}, script, whole)
		for _, f := range found {
			if f.Symptom.Headline == "" || !slices.Contains(Laws(f.Side), f.Law) {
				t.Errorf("%+v", f.Sighting)
			}
		}
	})
}

func TestAReusedIDExcusesNoMessageThatWasSentAfterItsEnd(t *testing.T) {
	const ends = "a>UNSUBSCRIBE|id:s|receipt:r; a<RECEIPT|receipt-id:r; "
	for before, want := range map[string]string{
		ends:                   "server SUBSCRIBE-011 MESSAGE has no ack header",
		"a>UNSUBSCRIBE|id:s; ": "",
		"a>UNSUBSCRIBE|id:s; " + resubscribes + ends: "",
	} {
		_, found := play(Config{Complete: true}, subscribed+before+resubscribes+"a>SEND|destination:q; "+aMessage+"1", whole)
		if got := told(found); got != want {
			t.Errorf("behind %q: got %q, want %q", before, got, want)
		}
	}
}
