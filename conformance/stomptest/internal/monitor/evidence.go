package monitor

import (
	"fmt"
	"slices"
	"strings"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/mask"
	"github.com/assay/assay/conformance/stomptest/internal/codec"
)

// A Header is one header entry, decoded.
type Header = codec.Header

const (
	hidden       = "***"
	maxShownHead = 2000
	maxShownBody = 500
)

// openInConnect are the headers of CONNECT that hold no credential. Any other may.
var openInConnect = []string{"accept-version", "host", "heart-beat", "receipt", "content-length"}

func (m *Monitor) hidesBodies() bool { return m.cfg.Private && !m.cfg.Bodies }

// secret reports whether the value of a header is not shown.
func (m *Monitor) secret(f frame, name string) bool {
	switch {
	case !m.cfg.Private:
		return false
	case f.side == client && (strings.EqualFold(f.Command, "CONNECT") || strings.EqualFold(f.Command, "STOMP")):
		return !slices.Contains(openInConnect, name)
	}
	return mask.Find(name+"=x") != nil
}

// learnSecrets passes on the credentials of a CONNECT, which a server may repeat.
func (m *Monitor) learnSecrets(f frame) {
	for _, h := range f.Headers {
		if m.cfg.Secret == nil || !m.secret(f, h.Name) {
			continue
		}
		for _, secret := range mask.InHeaders(map[string]string{h.Name: h.Value}) {
			m.cfg.Secret(secret)
		}
	}
}

// readable reports whether the head of a frame may be shown. Bytes that are no frame may be the rest of a body or of a password.
func (m *Monitor) readable(f frame) bool {
	return !m.cfg.Private || knows(f.side, f.Command) || word.MatchString(f.Command) && !strings.Contains(f.Head, "\x00")
}

// command returns the first line of a frame as it is shown.
func (m *Monitor) command(f frame) string {
	if !m.readable(f) {
		return "["
	}
	return conformance.EscapeMax([]byte(f.Command), 40)
}

// headerLine returns a header line as it is shown. One without a colon may be the rest of any value, or a body.
func (m *Monitor) headerLine(f frame, line string) string {
	name, _, named := strings.Cut(line, ":")
	switch {
	case !m.cfg.Private || line == "":
		return line
	case !named && (m.hidesBodies() || m.secret(f, "") || slices.ContainsFunc(f.Headers, func(h Header) bool { return m.secret(f, h.Name) })):
		return fmt.Sprintf("[a line of %d bytes without a colon]", len(line))
	case named && m.secret(f, name):
		return name + ":" + hidden
	}
	return mask.Found(line)
}

// header shows a decoded header.
func (m *Monitor) header(f frame, h Header) string {
	if m.secret(f, h.Name) {
		h.Value = hidden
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
	shown := &codec.Frame{Command: f.Command}
	for _, h := range f.Headers {
		if m.secret(f, h.Name) {
			h.Value = hidden
		}
		shown.With(h.Name, h.Value)
	}
	if f.size == 0 {
		return mask.Found(shown.String())
	}
	return mask.Found(shown.String() + " with " + m.body(f))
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
	head, _, hasNUL := strings.Cut(f.Head, "\x00")
	lines := strings.Split(head, "\n")
	for i, line := range lines[1:] {
		lines[i+1] = m.headerLine(f, line)
	}
	head = strings.Join(lines, "\n")
	text = conformance.EscapeMax([]byte(head), maxShownHead)
	switch {
	case hasNUL:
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
