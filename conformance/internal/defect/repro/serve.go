package repro

import (
	_ "embed"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"
)

//go:embed serve.py.tmpl
var serveText string

var serveTemplate = parse(serveText)

// Served is an exchange in which Assay has played the server to a client library. Its script plays that server again.
type Served struct {
	Protocol       Protocol
	Moves          []Move
	Expected, Seen string
}

// A Move is one thing that happened in a [Served].
type Move struct {
	At   time.Duration
	Conn string
	Kind MoveKind
	Raw  string
	// Status is that of a WebSocket Close frame.
	Status int
}

// A MoveKind says who did what.
type MoveKind int

// The kinds of move.
const (
	Waited    MoveKind = iota // nothing happened until At
	Called                    // the application called the library; Raw says how
	Connected                 // the library
	Asked                     // the library wrote Raw
	Answered                  // the server wrote Raw
	Chunked                   // the server wrote Raw as a chunk of HTTP
	Closed                    // the server
	WasReset                  // the server
	SentClose                 // the server wrote a WebSocket Close frame
)

var errNothingServed = errors.New("the library did not connect, so there is no server to play")

// Python returns the script. The exchange may come from anybody's result file: its texts become literals, and nothing else.
func (s Served) Python(h Heading) (string, error) {
	if !slices.ContainsFunc(s.Moves, func(m Move) bool { return m.Kind == Connected }) {
		return "", errNothingServed
	}
	w := &serveWriter{protocol: s.Protocol, conns: map[string]*servedConn{}}
	for i, m := range s.Moves {
		if len(w.conns) > 'z'-'a' {
			return "", ErrLong
		}
		w.move(m, pauseAfter(s.Moves[i:]))
	}
	modules := append([]string{"contextlib", "os", "re", "select", "socket", "sys", "time", "urllib.parse"}, maskModules...)
	if s.Protocol == STOMP {
		modules = append(modules, "hashlib")
	}
	if w.resets {
		modules = append(modules, "struct")
	}
	slices.Sort(modules)
	return render(serveTemplate, MaxLines, true, struct {
		Heading
		Title, Expected, Seen, Modules string
		SSE                            bool
		Body                           []string
		Secrets                        secrets
	}{
		h.commented(), textLiteral(h.Headline), textLiteral(s.Expected), textLiteral(s.Seen), strings.Join(modules, ", "), s.Protocol == SSE, w.body,
		secrets{Values: inheritedSecrets, Further: loginLines},
	})
}

// pauseAfter returns the time from the first move to the server's next, in steps of the usual pause, unless the server then
// waits for the library.
func pauseAfter(moves []Move) int64 {
	i := slices.IndexFunc(moves[1:], func(m Move) bool { return m.Kind != Called })
	if i < 0 || moves[i+1].Kind == Connected || moves[i+1].Kind == Asked && strings.Trim(moves[i+1].Raw, "\r\n") != "" {
		return UsualPause
	}
	if moves[i+1].Kind == Asked { // a heart-beat
		return pauseAfter(slices.Concat(moves[:1], moves[i+2:]))
	}
	return max(UsualPause, (moves[i+1].At - moves[0].At).Round(UsualPause*time.Millisecond).Milliseconds())
}

type serveWriter struct {
	protocol Protocol
	conns    map[string]*servedConn
	body     []string
	resets   bool
	names    int
	options  string // of the last line, if that is a write which another can join
}

type servedConn struct {
	name   string
	asked  Received
	needed int               // frames that the script has waited for
	echoes map[string]string // header lines of the server, with a name in place of what the library has chosen
	closed bool
}

func (w *serveWriter) line(format string, args ...any) {
	w.body, w.options = append(w.body, fmt.Sprintf(format, args...)), ""
}

func (w *serveWriter) move(m Move, pause int64) {
	c := w.conns[m.Conn]
	switch {
	case m.Kind == Called:
		w.line(`print("Your program:", %s, flush=True)`, textLiteral(m.Raw))
	case m.Kind == Connected:
		c = &servedConn{name: string(rune('a' + len(w.conns))), asked: Received{Protocol: w.protocol}, echoes: map[string]string{}}
		w.conns[m.Conn] = c
		w.line(`%s = Conn("%[1]s")`, c.name)
		if w.protocol == SSE {
			w.line(`%s.need(rb"\r\n\r\n")`, c.name)
		}
	case c == nil || c.closed:
	case m.Kind == Asked && w.protocol == STOMP:
		c.asked.Data += m.Raw
		w.needFrames(c)
	case m.Kind == Answered, m.Kind == Chunked:
		w.send(c, m, pause)
	case m.Kind == SentClose && w.protocol == STOMP:
		w.line(`with contextlib.suppress(OSError): %[1]s.sock.sendall(b"\x88\x02\x%02[2]x\x%02[3]x" if %[1]s.ws else b"")  # a Close frame`, c.name, byte(m.Status>>8), byte(m.Status))
	case m.Kind == WasReset:
		w.resets = true
		w.line(`%s.sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # close by a reset`, c.name)
		fallthrough
	case m.Kind == Closed:
		c.closed = true
		w.line("%s.sock.close()", c.name)
	}
}

// send joins writes that follow each other in the same way, so that a frame in many pieces takes one line.
func (w *serveWriter) send(c *servedConn, m Move, pause int64) {
	text := serverHeader.ReplaceAllStringFunc(m.Raw, func(line string) string {
		if echo, known := c.echoes[line]; known {
			return echo
		}
		return line
	})
	options := ")"
	if m.Kind == Chunked {
		options = ", chunk=True)"
	}
	if pause != UsualPause {
		options = ", pause=" + seconds(pause) + options
	}
	const longestJoined = 140
	if last := len(w.body) - 1; w.options == c.name+options && len(w.body[last])+len(literal(text)) < longestJoined {
		w.body[last] = strings.TrimSuffix(w.body[last], options) + ", " + literal(text) + options
		return
	}
	w.line("%s.send(%s%s", c.name, literal(text), options)
	w.options = c.name + options
}

// The patterns that a script gets mean the same in Go and in Python.
var (
	connectLine   = regexp.MustCompile(`\b(?:CONNECT|STOMP)\r?\n`)
	clientCommand = regexp.MustCompile(`^[\r\n]*([A-Z]+)\r?\n`)
	serverHeader  = regexp.MustCompile(`(?m)^(subscription|destination|receipt-id):[^\r\n]*`)
)

// echoed are the headers of a client that the server repeats: their name in a script and in the server's frames, and how to find them.
var echoed = []struct {
	token, as string
	pattern   *regexp.Regexp
}{
	{"id", "subscription", regexp.MustCompile(`\bSUBSCRIBE(?:\r?\n[^\r\n]+)*?\r?\nid:([^\r\n]*)[\r\n]`)},
	{"destination", "destination", regexp.MustCompile(`\bSUBSCRIBE(?:\r?\n[^\r\n]+)*?\r?\ndestination:([^\r\n]*)[\r\n]`)},
	{"receipt", "receipt-id", regexp.MustCompile(`\nreceipt:([^\r\n]*)[\r\n]`)},
}

// needFrames has the script wait for each frame that has become complete, and take from it what the server has to repeat.
func (w *serveWriter) needFrames(c *servedConn) {
	frames := c.asked.Items()
	for ; c.needed < len(frames) && strings.Contains(frames[c.needed], "\x00"); c.needed++ {
		frame, soFar := frames[c.needed], strings.Join(frames[:c.needed+1], "")
		need := func(pattern *regexp.Regexp) string {
			if count := len(pattern.FindAllString(soFar, -1)); count > 1 {
				return fmt.Sprintf(`%s.need(rb"%s", %d)`, c.name, pattern, count)
			}
			return fmt.Sprintf(`%s.need(rb"%s")`, c.name, pattern)
		}
		lines := len(w.body)
		for _, e := range echoed {
			if found := e.pattern.FindStringSubmatch(frame); found != nil {
				w.names++
				token := fmt.Sprintf("{%s%d}", e.token, w.names)
				c.echoes[e.as+":"+found[1]] = e.as + ":" + token
				w.line(`NAMES[b"%s"] = %s`, token, need(e.pattern))
			}
		}
		switch command := clientCommand.FindStringSubmatch(frame); {
		case command == nil, len(w.body) > lines:
		case command[1] == "CONNECT", command[1] == "STOMP":
			w.line("%s", need(connectLine))
		default:
			w.line("%s", need(regexp.MustCompile(`\b`+command[1]+`\r?\n`)))
		}
	}
}
