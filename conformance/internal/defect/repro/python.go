package repro

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"strings"
	"text/template"
)

// Bounds within which a script can be read at a glance.
const (
	MaxLines      = 80
	maxLineLength = 600
	// longestChunk is the bound for a line with events, of which one may be long.
	longestChunk = 1500
)

// Why a program makes no script.
var (
	ErrLong    = errors.New("the exchange does not fit into a short script")
	errInvalid = errors.New("the result file does not hold a valid program")
)

//go:embed script.py.tmpl
var scriptText string

//go:embed tls.py.tmpl
var tlsText string

// tlsLines are those with which a script checks a certificate by the rule of package transport. They do not count against its length.
const tlsLines = 15

var scriptTemplate = parse(scriptText)

func parse(text string) *template.Template {
	t := template.Must(template.New("script").Funcs(template.FuncMap{"join": strings.Join}).Parse(text))
	template.Must(t.New("mask").Parse(maskText))
	template.Must(t.New("issued").Parse(issuedText))
	template.Must(t.New("tls").Parse(tlsText))
	return t
}

// A Heading is what a script says of itself.
type Heading struct{ File, Headline, Law, Link string }

func (h Heading) commented() Heading {
	return Heading{comment(h.File), comment(h.Headline), comment(h.Law), comment(h.Link)}
}

// script is what the template gets. All of it is Python already.
type script struct {
	Heading
	Title                 string // the headline as a literal
	Example               string
	TLS, WebSocket        bool
	SSE                   bool
	Listen                string
	Lacks, Closes, Chunks bool
	Controls              bool
	LogsIn, Masks         bool
	Upgrade               string
	Names, Variables      []string
	Hidden                []string
	Modules               string
	Body                  []string
	Secrets               secrets
}

// Masked returns the expression for bytes that the script may print.
func (s script) Masked(expression string) string {
	if !s.Masks {
		return expression
	}
	return "mask(" + expression + ")"
}

// Python returns the program as a script. The program may come from anybody's result file: its texts become literals and comments,
// and nothing else.
func (r *Repro) Python(h Heading) (string, error) {
	if r.Delivery != nil {
		return r.Delivery.python(h)
	}
	if r.Feed != nil {
		return r.Feed.python(h, r.Names)
	}
	script, err := r.python(h, false)
	if errors.Is(err, ErrLong) {
		return r.python(h, true)
	}
	return script, err
}

// python with short set opens a connection on the line of its first write.
func (r *Repro) python(h Heading, short bool) (string, error) {
	if r.None != "" {
		return "", errors.New(r.None)
	}
	example, known := examples[r.Scheme]
	if !known || r.Protocol != STOMP && r.Protocol != SSE {
		return "", errInvalid
	}
	s := script{
		Heading: h.commented(), Example: example, Title: textLiteral(h.Headline),
		TLS: r.Scheme == "tls" || r.Scheme == "wss" || r.Scheme == "https", SSE: r.Protocol == SSE, WebSocket: r.OverWebSocket(),
		Lacks: r.Expect.Match.Lacks != "", Upgrade: literal(r.Upgrade.Raw()),
	}
	if host, port, err := net.SplitHostPort(r.Listen); err == nil {
		s.Listen = strings.TrimPrefix(quoted(net.JoinHostPort(host, port)), "b")
		s.Example += " [UPSTREAM_HOST:PORT]"
	}
	s.names(r.Names)
	s.Secrets = takenSecrets(r.Names)
	s.LogsIn = s.SSE && LogsIn(r.Steps)
	s.Masks = s.LogsIn || s.Variables != nil || s.Hidden != nil
	if err := s.program(r, short); err != nil {
		return "", err
	}
	s.Modules = strings.Join(r.modules(s.TLS, s.Masks), ", ")
	maxLines := MaxLines + issuedLines
	if s.LogsIn {
		maxLines += loginMaskLines
	}
	if s.TLS {
		maxLines += tlsLines
	}
	if s.Hidden != nil {
		maxLines += hiddenLines
	}
	return render(scriptTemplate, maxLines, s.Masks, s)
}

func render(t *template.Template, maxLines int, masks bool, data any) (string, error) {
	var b strings.Builder
	if err := t.Execute(&b, data); err != nil {
		return "", err
	}
	lines := slices.Collect(strings.Lines(b.String()))
	if len(lines) > maxLines {
		lines = slices.DeleteFunc(lines, func(line string) bool { return line == "\n" })
	}
	if masks {
		maxLines += maskLines
	}
	tooLong := func(line string) bool {
		return len(line) > longestChunk || len(line) > maxLineLength && !strings.Contains(line, ".send(chunk(")
	}
	if len(lines) > maxLines || slices.ContainsFunc(lines, tooLong) {
		return "", ErrLong
	}
	return strings.Join(lines, ""), nil
}

var examples = map[string]string{
	"tcp": "tcp://HOST:PORT", "tls": "tls://HOST:PORT", "ws": "ws://HOST:PORT/PATH", "wss": "wss://HOST:PORT/PATH",
	"http": "http://HOST:PORT", "https": "https://HOST:PORT",
}

func (r *Repro) modules(tls, masks bool) []string {
	modules := []string{"contextlib", "os", "re", "socket", "sys", "time", "urllib.parse"}
	if r.Protocol == SSE {
		modules = append(modules, "zlib")
	}
	if masks {
		modules = append(modules, maskModules...)
	}
	if tls {
		modules = append(modules, "ssl")
	}
	if slices.ContainsFunc(r.Steps, func(s Step) bool { return s.Do == Reset }) {
		modules = append(modules, "struct")
	}
	slices.Sort(modules)
	return modules
}

func (s *script) names(names []Name) {
	for _, n := range names {
		token := quoted("{" + n.Token + "}")
		switch {
		case n.IsHidden():
			s.Hidden = append(s.Hidden, fmt.Sprintf("(%s, %s, %s)", token, strings.TrimPrefix(quoted(n.Variable), "b"), quoted(n.pattern())))
		case n.Variable != "":
			s.Variables = append(s.Variables, fmt.Sprintf("(%s, %s, %s)", token, quoted(n.Text.Raw()), strings.TrimPrefix(quoted(n.Variable), "b")))
		case n.Unique:
			s.Names = append(s.Names, token+": "+literal(n.Text.Raw())+" + RUN")
		default:
			s.Names = append(s.Names, token+": "+literal(n.Text.Raw()))
		}
	}
}

func (s *script) line(format string, args ...any) {
	s.Body = append(s.Body, fmt.Sprintf(format, args...))
}

// validConn reports whether a name is one of the letters that can stand for a connection in a script.
func validConn(name string) bool { return len(name) == 1 && name[0] >= 'a' && name[0] <= 'z' }

const (
	faultShows = `end(1, "FAULT: " + HEADLINE)`
	noFault    = `end(0, "The fault does not show.")`
)

func (s *script) program(r *Repro, short bool) error {
	for i, step := range r.Steps {
		if !validConn(step.Conn) || !s.step(step) {
			return errInvalid
		}
		if n := len(s.Body); short && i > 0 && step.Do == Send && r.Steps[i-1].Do == Open && r.Steps[i-1].Conn == step.Conn {
			s.Body = append(s.Body[:n-2], fmt.Sprintf(`(%s := Conn("%[1]s"))%s`, step.Conn, strings.TrimPrefix(s.Body[n-1], step.Conn)))
		}
	}
	if n := len(r.Steps); r.Expect.Conn == "" && n > 0 && r.Steps[n-1].Do == Reopen {
		s.line(noFault) // the connection is all that is expected
		return nil
	}
	return s.verdict(r.Expect)
}

func (s *script) verdict(e Expectation) error {
	if !validConn(e.Conn) || slices.ContainsFunc(e.Controls, func(name string) bool { return !validConn(name) }) {
		return errInvalid
	}
	fault := fmt.Sprintf("%s.wait(%s)", e.Conn, strings.Join(append([]string{seconds(e.Millis)}, arguments(e.Match)...), ", "))
	switch {
	case e.Closes && e.Wanted:
		fault = fmt.Sprintf("not %s and not %s.closed", fault, e.Conn)
	case e.Closes:
		fault = fmt.Sprintf("%s or %s.closed", fault, e.Conn)
	case e.Wanted:
		fault = "not " + fault
	}
	s.line("fault = %s", fault)
	if e.Controls != nil {
		s.control(e.Controls...)
	}
	s.line("%s if fault else %s", faultShows, noFault)
	return nil
}

func (s *script) control(conns ...string) {
	s.Controls = true
	s.line("control(%s)", strings.Join(conns, ", "))
}

func (s *script) step(step Step) (known bool) {
	c := step.Conn
	switch step.Do {
	case Open:
		s.line(`%s = Conn("%[1]s")`, c)
	case Reopen:
		s.line("try:")
		s.line(`    %s = Conn("%[1]s")`, c)
		s.line("except OSError:")
		s.line("    " + faultShows)
	case Accept:
		s.line(`%s = Conn("%[1]s", UPSTREAM.accept()[0])`, c)
		s.line(`%s.need(b"", b" HTTP/")`, c)
	case Send:
		if step.Chunk {
			s.Chunks = true
			var pause string
			if step.Millis > UsualPause {
				pause = ", pause=" + seconds(step.Millis)
			}
			s.line("%s.send(chunk(%s)%s)", c, literal(step.Text.Raw()), pause)
			break
		}
		args := append([]string{literal(step.Text.Raw())}, arguments(step.Match)...)
		if step.Match.Parts == nil && step.Millis != UsualPause {
			args = append(args, "pause="+seconds(step.Millis))
		}
		s.line("%s.send(%s)", c, strings.Join(args, ", "))
	case Need:
		need := fmt.Sprintf("%s.need(%s)", c, strings.Join(arguments(step.Match), ", "))
		if s.LogsIn && step.takesSession() {
			s.line("%s.wait(%s)", c, seconds(loginWithin.Milliseconds()))
		}
		if step.Token == "" {
			s.line("%s", need)
		} else {
			s.line("NAMES[%s] = %s.split(%s)[1].splitlines()[0]", quoted("{"+step.Token+"}"), need, quoted("\n"+step.Header+":"))
		}
		if s.LogsIn && step.takesSession() {
			s.line("%s.hide_tokens()", c)
		}
	case Control:
		s.control(c)
	case Reset:
		s.line(`%s.sock.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))  # close by a reset`, c)
		fallthrough
	case Close:
		s.Closes = true
		if step.CloseFrame {
			s.line(`with contextlib.suppress(OSError): %s.sock.sendall(b"\x88\x82\0\0\0\0\x03\xe8")  # a Close frame`, c)
		}
		s.line("%s.close(%s)", c, seconds(step.Millis))
	default:
		return false
	}
	return true
}

// UsualPause lets a peer on the same machine deal with one write before the next, in milliseconds. It is the script's default.
const UsualPause = 100

func arguments(m Match) (args []string) {
	for _, part := range m.Parts {
		args = append(args, literal(part.Raw()))
	}
	if cmp.Or(m.Count, 1) != 1 {
		args = append(args, "count="+strconv.Itoa(m.Count))
	}
	if m.Lacks != "" {
		args = append(args, "lacks="+literal(m.Lacks.Raw()))
	}
	return args
}

func seconds(ms int64) string { return strconv.FormatFloat(float64(ms)/1000, 'f', -1, 64) }
