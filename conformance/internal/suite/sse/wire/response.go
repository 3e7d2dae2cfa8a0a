package wire

import (
	"bytes"
	"fmt"
	"net/http"
	"strconv"
	"strings"

	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// A Field is one header field of a response, its name as it was sent.
type Field struct{ Name, Value string }

// maxWebHead bounds the head of a message, in octets.
const maxWebHead = 64 << 10

// A Response reads one HTTP/1.1 response from octets in any pieces. It knows exactly where its body stands, which a client
// library does not tell.
type Response struct {
	Status int
	reason string
	fields []Field
	// ToHEAD says that it answers a HEAD request, and so has no body.
	ToHEAD bool
	Framing

	version string
	http2   bool // a library has read the frames, and the end of the connection stands for that of the stream
	head    []byte
	extra   int // octets behind the end
}

// headed reports whether the head is complete.
func (r *Response) headed() bool { return r.Status != 0 }

// Field returns the values of a header field, joined as HTTP allows, and whether there is one.
func (r *Response) Field(name string) (string, bool) {
	values := r.Values(name)
	return strings.Join(values, ", "), values != nil
}

// Values returns the value of each header field with that name.
func (r *Response) Values(name string) (values []string) {
	for _, f := range r.fields {
		if strings.EqualFold(f.Name, name) {
			values = append(values, f.Value)
		}
	}
	return values
}

// Tokens returns what the header fields may have issued.
func (r *Response) Tokens() (all []string) {
	for _, f := range r.fields {
		all = append(all, mask.TokensInHeader(f.Name, f.Value)...)
	}
	return all
}

// feed takes octets in and returns those of the body.
func (r *Response) feed(data []byte) (body []byte) {
	body = make([]byte, 0, len(data))
	r.extra += len(r.Feed(data, func(piece []byte) { body = append(body, piece...) }))
	return body
}

// Feed takes octets in, hands out those of the body, and returns those behind the end of the response.
func (r *Response) Feed(data []byte, body func([]byte)) (rest []byte) {
	for !r.headed() && len(data) > 0 && r.End == BodyOpen {
		data = r.readHead(data)
	}
	if !r.headed() {
		return nil
	}
	return r.Framing.Feed(data, body)
}

// CutHead adds data to what has come of a head. Once that is complete, it returns it without the empty line, and what follows.
func CutHead(pending *[]byte, data []byte) (head string, rest []byte, err error) {
	from := max(0, len(*pending)-3)
	*pending = append(*pending, data...)
	end := bytes.Index((*pending)[from:], []byte("\r\n\r\n"))
	switch {
	case end >= 0:
		head, rest, *pending = string((*pending)[:from+end]), (*pending)[from+end+4:], nil
		return head + "\r\n", rest, nil
	case len(*pending) > maxWebHead:
		return "", nil, fmt.Errorf("no end of the head in %d octets", maxWebHead)
	}
	return "", nil, nil
}

// readHead reads status line and header fields, settles how the body is framed, and returns what follows.
func (r *Response) readHead(data []byte) []byte {
	head, data, err := CutHead(&r.head, data)
	switch {
	case err != nil:
		r.fail("%v", err)
	case head != "":
		r.parseHead(strings.Split(strings.TrimSuffix(head, "\r\n"), "\r\n"))
	case len(r.head) >= 5 && !bytes.HasPrefix(r.head, []byte("HTTP/")):
		r.fail("the answer is no HTTP: %q", Clip(string(r.head), 40))
	}
	return data
}

func (r *Response) parseHead(lines []string) {
	version, rest, _ := strings.Cut(lines[0], " ")
	code, reason, _ := strings.Cut(rest, " ")
	status, err := strconv.Atoi(code)
	if (version != "HTTP/1.1" && version != "HTTP/1.0" && !r.http2) || err != nil || status < 100 || status > 999 {
		r.fail("status line %q", Clip(lines[0], 80))
		return
	}
	fields := make([]Field, 0, len(lines)-1)
	for _, line := range lines[1:] {
		name, value, ok := strings.Cut(line, ":")
		if !ok || name == "" || strings.ContainsAny(name, " \t") {
			r.fail("header line %q", Clip(line, 80))
			return
		}
		fields = append(fields, Field{name, strings.Trim(value, " \t")})
	}
	if status < 200 && status != http.StatusSwitchingProtocols {
		return // an interim answer; the real one follows
	}
	r.Status, r.reason, r.fields, r.version = status, reason, fields, version
	r.frame(version)
}

// frame settles how the body is delimited.
func (r *Response) frame(version string) {
	coding, chunked := r.Field("Transfer-Encoding")
	length, sized := r.Field("Content-Length")
	switch {
	case r.Status == 204 || r.Status == 304 || r.Status == http.StatusSwitchingProtocols || r.ToHEAD:
		r.whole()
	case r.http2:
		r.stage = webInUnframed
	case chunked && strings.EqualFold(coding, "chunked") && version == "HTTP/1.1":
		r.Framing = Chunked()
	case chunked:
		r.fail("transfer coding %q in %s", Clip(coding, 40), version)
		return
	case sized:
		n, err := strconv.ParseUint(length, 10, 62)
		if err != nil {
			r.fail("content length %q", Clip(length, 40))
			return
		}
		r.Framing = Sized(int64(n))
	default:
		r.stage = webInUnframed
	}
}

// Over tells that the connection has ended. Reset or broken, it ends nothing cleanly.
func (r *Response) Over(orderly bool) {
	switch {
	case r.End != BodyOpen:
	case r.stage == webInUnframed && orderly && r.http2:
		r.End = BodyWhole
	case r.stage == webInUnframed && orderly:
		r.End = bodyUnframed
	default:
		r.End = bodyCut
	}
}

// State says in words where the body stands, for a report.
func (r *Response) State() string {
	switch {
	case r.fault != "":
		return r.fault
	case r.End == bodyCut && !r.headed():
		return "the connection ended before the head was complete"
	case r.End == bodyCut && (r.stage == webInChunkSize || r.stage == webInTrailer):
		return "the connection ended without the last chunk"
	case r.End == bodyCut && (r.stage == webInChunk || r.stage == webInLength):
		return fmt.Sprintf("the connection ended with %d octets missing", r.left)
	case !r.headed():
		return "no answer yet"
	default:
		return r.End.String()
	}
}

// Head returns the head as a monitor takes it; its status is 0 until it is complete.
func (r *Response) Head() traffic.Head {
	kind, _ := r.Field("Content-Type")
	return traffic.Head{Protocol: r.version, Status: r.Status, ContentType: kind}
}

func Clip(s string, limit int) string {
	if len(s) <= limit {
		return s
	}
	return strings.ToValidUTF8(s[:limit], "") + "…"
}
