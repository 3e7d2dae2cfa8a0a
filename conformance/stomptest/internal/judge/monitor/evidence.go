package monitor

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/text/mask"
	"github.com/assay/assay/conformance/stomptest/internal/connection/codec"
)

// A private finding shows the values of STOMP's own headers and of the header that it is about. Of all else it shows the shape.

// A Header is one header entry, decoded.
type Header = codec.Header

const (
	hidden       = "***"
	maxShownHead = 2000
	maxShownBody = 500
)

// ownHeaders are those that STOMP defines for a command, but for credentials and the session id. Every frame may have those of "".
var ownHeaders = map[string][]string{
	"":            {"content-length", "content-type", "receipt"},
	"CONNECT":     {"accept-version", "host", "heart-beat"},
	"STOMP":       {"accept-version", "host", "heart-beat"},
	"CONNECTED":   {"version", "server", "heart-beat"},
	"SEND":        {"destination", "transaction"},
	"SUBSCRIBE":   {"destination", "id", "ack"},
	"UNSUBSCRIBE": {"destination", "id"},
	"ACK":         {"id", "message-id", "subscription", "transaction"},
	"NACK":        {"id", "message-id", "subscription", "transaction"},
	"BEGIN":       {"transaction"},
	"COMMIT":      {"transaction"},
	"ABORT":       {"transaction"},
	"MESSAGE":     {"destination", "message-id", "subscription", "ack", "redelivered"},
	"RECEIPT":     {"receipt-id"},
	"ERROR":       {"message", "receipt-id", "version"},
}

func (f frame) owns(name string) bool {
	return slices.Contains(ownHeaders[""], name) || slices.Contains(ownHeaders[strings.ToUpper(f.Command)], name)
}

func (m *Monitor) hidesBodies() bool { return m.cfg.Private && !m.cfg.Bodies }

// secret reports whether the value of a header may be a credential.
func (m *Monitor) secret(f frame, name string) bool {
	switch {
	case !m.cfg.Private:
		return false
	case f.side == client && (strings.EqualFold(f.Command, "CONNECT") || strings.EqualFold(f.Command, "STOMP")):
		return !f.owns(name)
	}
	return mask.Find(name+"=x") != nil
}

// shows reports whether the value of a header is shown.
func (m *Monitor) shows(f frame, name string) bool {
	switch {
	case m.secret(f, name):
		return false
	case !m.hidesBodies():
		return true
	case f.Command == "ERROR" && name == "message":
		return !f.quotes
	}
	return f.owns(name) || name == f.about && name != ""
}

// learnSecrets passes on the credentials of a CONNECT, which a server may repeat.
func (m *Monitor) learnSecrets(f frame) {
	for _, h := range f.Headers {
		// Some clients repeat the headers of their SUBSCRIBE here, whose values are then all over the traffic.
		isOption := (IsServerHeader(h.Name) || NamesSomething(h.Name)) && IsSetting(h.Name, h.Value)
		if m.cfg.Secret == nil || !m.secret(f, h.Name) || isOption {
			continue
		}
		for _, secret := range mask.InHeaders(map[string]string{h.Name: h.Value}) {
			m.cfg.Secret(secret)
		}
	}
}

// learnTokens passes on those of a CONNECTED, which either side may repeat.
func (m *Monitor) learnTokens(f frame) {
	for _, token := range mask.Tokens(f.Head) {
		m.cfg.Secret(token)
	}
}

// readable reports whether the head of a frame may be shown. Bytes that are no frame may be the rest of a body or of a password.
func (m *Monitor) readable(f frame) bool {
	if !m.cfg.Private || knows(f.side, strings.ToUpper(f.Command)) {
		return true
	}
	return word.MatchString(f.Command) && !strings.Contains(f.Head, "\x00") && !(f.stray && m.hidesBodies())
}

// command returns the first line of a frame as it is shown.
func (m *Monitor) command(f frame) string {
	if !m.readable(f) {
		return "["
	}
	return conformance.EscapeMax([]byte(f.Command), 40)
}

var headerName = regexp.MustCompile(`^[A-Za-z_][\w.-]{0,63}$`)

// parsed reports whether a frame's head is known to hold only headers. If it lacks its blank line, the body stands there too.
func (f frame) parsed() bool {
	return !strings.Contains(f.Head, "\x00") && !slices.ContainsFunc(f.Faults, func(fault codec.Fault) bool { return fault.Law == "STOMP-HDR-001" })
}

// shape returns a text with only the characters that STOMP's grammar is about.
func shape(text string) string {
	const maxShape = 60
	var b strings.Builder
	for i, r := range text {
		switch escaped := i > 0 && text[i-1] == '\\' && r < utf8.RuneSelf; {
		case r == ':' || r == '\\' || r == '\r' || escaped:
			b.WriteRune(r)
		case r == utf8.RuneError && !strings.HasPrefix(text[i:], "\ufffd"):
			b.WriteByte(0xff)
		case !strings.HasSuffix(b.String(), hidden):
			b.WriteString(hidden)
		}
		if b.Len() > maxShape {
			return b.String() + mask.Cut
		}
	}
	return b.String()
}

// headerLine returns a header line as it is shown. One without a colon may be the rest of any value, or a body.
func (m *Monitor) headerLine(f frame, line string) string {
	name, value, named := strings.Cut(line, ":")
	switch {
	case !m.cfg.Private || line == "":
		return line
	case !named && (m.hidesBodies() || m.secret(f, "") || slices.ContainsFunc(f.Headers, func(h Header) bool { return m.secret(f, h.Name) })):
		return fmt.Sprintf("[a line of %d bytes without a colon]", len(line))
	case !named || m.shows(f, name) && (!m.hidesBodies() || f.surelyHeader(line)):
		return mask.Found(line)
	case m.hidesBodies() && (!f.parsed() || !headerName.MatchString(name)):
		return shape(line)
	case m.secret(f, name):
		return name + ":" + hidden
	}
	return name + ":" + shape(value)
}

// surelyHeader reports whether a line stands before any that may be the beginning of a body.
func (f frame) surelyHeader(line string) bool {
	if f.parsed() {
		return true
	}
	for _, earlier := range strings.Split(f.Head, "\n")[1:] {
		if name, _, _ := strings.Cut(earlier, ":"); earlier == line || !f.owns(name) {
			return earlier == line
		}
	}
	return true // it was cut at a NUL
}

// header shows a decoded header.
func (m *Monitor) header(f frame, h Header) string {
	switch {
	case !m.shows(f, h.Name):
		h.Value = hidden
	case m.cfg.Private:
		h.Value = mask.Found(h.Value)
	}
	if m.hidesBodies() && !headerName.MatchString(h.Name) && h.Name != f.about {
		h.Name = shape(h.Name)
	}
	return conformance.EscapeMax([]byte(h.Name), 80) + ":" + codec.Quoted(h.Value, 200)
}

// describe shows a frame on one line.
func (m *Monitor) describe(f frame) string {
	if !m.cfg.Private {
		return f.String()
	}
	if !m.readable(f) {
		return "bytes that are no frame"
	}
	words := []string{m.command(f)}
	for _, line := range m.headLines(f)[1:] {
		words = append(words, conformance.EscapeMax([]byte(strings.TrimSuffix(line, "\r")), 200))
	}
	if f.size > 0 {
		words = append(words, "with", mask.Found(m.body(f)))
	}
	return strings.Join(words, " ")
}

// headLines returns the command and the header lines as they are shown, up to a NUL.
func (m *Monitor) headLines(f frame) []string {
	head, _, _ := strings.Cut(f.Head, "\x00")
	lines := strings.Split(head, "\n")
	for i, line := range lines[1:] {
		lines[i+1] = m.headerLine(f, line)
	}
	return lines
}

// exchange returns frames as a transcript. It leaves out those that are absent.
func (m *Monitor) exchange(frames []frame) (records []conformance.Record) {
	for _, f := range frames {
		if f.Frame == nil {
			continue
		}
		record := conformance.Record{Conn: f.conn, Dir: ">", Octets: len(f.Head) + 2 + f.size + 1}
		if f.side == server {
			record.Dir = "<"
		}
		record.Text, record.Cut = m.wireText(f)
		records = append(records, record)
	}
	return records
}

func (m *Monitor) wireText(f frame) (text string, cut bool) {
	if !m.readable(f) {
		return fmt.Sprintf("[%d bytes that are no frame]", len(f.Head)+f.size), true
	}
	head := strings.Join(m.headLines(f), "\n")
	text = conformance.EscapeMax([]byte(head), maxShownHead)
	switch {
	case strings.Contains(f.Head, "\x00"):
		return text + `\0`, true
	case f.size == 0:
		return text + `\n\n\0`, len(head) > maxShownHead
	case m.hidesBodies() || len(f.Body) < f.size:
		return fmt.Sprintf(`%s\n\n[a body of %d bytes]\0`, text, f.size), true
	}
	body := string(f.Body)
	if m.cfg.Private {
		body = mask.Found(body[:min(len(body), 2*maxShownBody)])
	}
	return text + `\n\n` + conformance.EscapeMax([]byte(body), maxShownBody) + `\0`, f.size > maxShownBody
}
