package ssewatch

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/suite/sse/monitor"
	"github.com/assay/assay/conformance/internal/suite/sse/traffic"
	"github.com/assay/assay/conformance/internal/suite/sse/wire"
	"github.com/assay/assay/conformance/internal/text/mask"
)

// maxPipelined bounds the requests of one connection that have no response yet.
const maxPipelined = 64

// Why a connection, or one of its responses, is no longer judged. None quotes the traffic, which is the user's.
var (
	errTLS       = errors.New("the client speaks TLS; point it at http://, also if the server has https")
	errHTTP2     = errors.New("the client speaks HTTP/2, and only HTTP/1.x is judged")
	errRequest   = errors.New("a request cannot be read as HTTP/1.x, or has a head of over 64 KiB")
	errResponse  = errors.New("a response cannot be read as HTTP/1.x: its head or its chunked framing is broken, or the head has over 64 KiB")
	errUnasked   = errors.New("the server has answered before a request was complete")
	errPipelined = fmt.Errorf("over %d requests wait for their responses", maxPipelined)
	errUpgrade   = errors.New("the connection was upgraded to HTTP/2, and only HTTP/1.x is judged")
)

// A conn pairs the requests of one connection with their responses.
type conn struct {
	watch *watch
	name  string

	head      []byte        // of the request that is being read
	body      *wire.Framing // of that request, once its head is complete
	exchanges []*exchange   // whose responses are not over, the oldest first
	tunnel    bool          // the connection has left HTTP
}

// An exchange is a request and its response.
type exchange struct {
	request  *http.Request
	response wire.Response
	stream   *monitor.Stream
	begun    bool      // the head of the response has been looked at
	searched int       // bytes of the body, for tokens
	inflater *inflater // nil: the body is not compressed
	// silent is since when nothing of a compressed body could be decoded, as far as the relay was reading.
	silent time.Time
	idle   bool  // a compressed body has had no byte for long
	err    error // why the rest of the response is not judged
}

func (c *conn) Wrote(side conformance.Side, data []byte, at time.Time) (err error) {
	if len(data) == 0 && side == conformance.ServerSide && len(c.exchanges) > 0 {
		c.exchanges[0].stream.Paused(at)
		c.exchanges[0].silent = time.Time{}
	}
	for len(data) > 0 && !c.tunnel && err == nil {
		if side == conformance.ClientSide {
			data, err = c.readRequest(data, at)
		} else {
			data, err = c.readResponse(data, at)
		}
	}
	return err
}

// tlsHandshake is the first byte of a TLS connection.
const tlsHandshake = 0x16

func (c *conn) readRequest(data []byte, at time.Time) (rest []byte, err error) {
	if c.body != nil {
		rest = c.body.Feed(data, func([]byte) {})
		if c.body.End.Malformed() {
			return nil, errRequest
		}
		if c.body.End.Clean() {
			c.body = nil
		}
		return rest, nil
	}
	if len(c.head) == 0 {
		data = bytes.TrimLeft(data, "\r\n") // which RFC 9112 lets a server skip
		if len(data) > 0 && data[0] == tlsHandshake {
			return nil, errTLS
		}
	}
	head, rest, err := wire.CutHead(&c.head, data)
	if err != nil {
		return nil, errRequest
	}
	if head == "" {
		return nil, nil
	}
	return rest, c.begin(head, at)
}

func (c *conn) begin(head string, at time.Time) error {
	r, err := http.ReadRequest(bufio.NewReaderSize(strings.NewReader(head+"\r\n"), len(head)+2))
	switch {
	case err != nil:
		return errRequest
	case r.ProtoMajor != 1:
		return errHTTP2
	case len(c.exchanges) == maxPipelined:
		return errPipelined
	case len(r.TransferEncoding) > 0:
		c.body = new(wire.Chunked())
	case r.ContentLength > 0:
		c.body = new(wire.Sized(r.ContentLength))
	}
	x := &exchange{request: r, stream: c.watch.monitor.Open(c.describe(r, at))}
	x.response.ToHEAD = r.Method == http.MethodHead
	c.exchanges = append(c.exchanges, x)
	return nil
}

func (c *conn) readResponse(data []byte, at time.Time) (rest []byte, err error) {
	if len(c.exchanges) == 0 {
		return nil, errUnasked
	}
	x := c.exchanges[0]
	x.stream.Heard(at)
	rest = x.response.Feed(data, func(body []byte) {
		c.readHead(x)
		x.readBody(body)
	})
	c.readHead(x)
	if x.err != nil {
		c.skipRest(x)
	}
	switch upgrade, _ := x.response.Field("Upgrade"); {
	case c.tunnel && strings.EqualFold(upgrade, "h2c"):
		return nil, errUpgrade
	case c.tunnel:
	case x.response.End.Malformed():
		return nil, errResponse
	case x.response.End != wire.BodyOpen:
		c.end(x, x.response.End.Ending(), at)
		c.exchanges[0] = nil
		c.exchanges = c.exchanges[1:]
	}
	return rest, nil
}

// skipRest gives up a response whose framing is sound, so that the next one on the connection is judged again.
func (c *conn) skipRest(x *exchange) {
	c.watch.cfg.Unread(c.name, x.err.Error())
	x.stream.End(traffic.Unseen, time.Time{}, "")
	x.err = nil
}

// readHead looks at the head of a response, once that is complete.
func (c *conn) readHead(x *exchange) {
	status := x.response.Status
	if x.begun || status == 0 {
		return
	}
	x.begun = true
	c.tunnel = status == http.StatusSwitchingProtocols || x.request.Method == http.MethodConnect && status/100 == 2
	head := x.response.Head()
	if c.watch.cfg.Bodies || x.stream.Accepts || traffic.Typed(head.ContentType) {
		x.stream.Secrets = secrets(x.request, &x.response)
	}
	if c.watch.cfg.Bodies {
		c.watch.hide(x.stream.Secrets) // an event may repeat what any request has sent
	}
	if c.tunnel || x.response.ToHEAD {
		return
	}
	x.stream.Head(head)
	coding, _ := x.response.Field("Content-Encoding")
	switch coding = strings.ToLower(coding); {
	case !x.stream.Reads(), coding == "", coding == "identity":
	case wire.Decoders[coding] != nil:
		x.inflater = newInflater(coding, x.readDecoded)
	case traffic.Typed(head.ContentType):
		x.err = errCoding
	default:
		x.stream.End(traffic.Unseen, time.Time{}, "")
	}
}

func (x *exchange) readBody(body []byte) {
	switch {
	case x.err != nil || !x.stream.Reads():
	case x.inflater != nil:
		if len(x.inflater.undecoded) == 0 {
			x.silent = time.Time{} // the wait for a flush begins with the first byte
		}
		x.err = x.inflater.write(body)
	default:
		x.err = x.readDecoded(body)
	}
}

// greetingBytes is how much of a stream is searched for tokens, which a finding may quote much later and without their names.
const greetingBytes = 2 << 10

func (x *exchange) readDecoded(body []byte) error {
	if greeting := body[:min(len(body), greetingBytes-x.searched)]; len(greeting) > 0 {
		x.searched += len(greeting)
		x.stream.Secrets = append(x.stream.Secrets, mask.Tokens(string(greeting))...)
	}
	return x.stream.Body(body)
}

func (c *conn) end(x *exchange, how traffic.Ending, at time.Time) {
	if x.idle && how == traffic.Left && !x.inflater.decoded && len(x.inflater.undecoded) == 0 {
		x.idle = false
		c.watch.cfg.Unread(c.name, errNoBytes.Error())
	}
	if x.inflater != nil && x.inflater.close() != nil {
		how = traffic.Unseen
	}
	x.stream.End(how, at, "")
}

func (c *conn) Ended(side conformance.Side, how conformance.Ending, at time.Time) {
	for _, x := range c.exchanges {
		switch {
		case side == conformance.ServerSide:
			x.response.Over(how == conformance.EOF)
			c.end(x, x.response.End.Ending(), at)
		case x.begun:
			c.end(x, traffic.Left, at)
		default:
			// A client may close its sending direction and go on reading, but a server may take that for its leaving.
			x.stream.Stalled()
		}
	}
}

// Tick judges the response that is being read by what it has not brought.
func (c *conn) Tick(now time.Time) {
	if len(c.exchanges) == 0 || !c.exchanges[0].stream.Reads() {
		return
	}
	x, patience := c.exchanges[0], c.watch.cfg.Timing.Reply
	z := x.inflater
	switch {
	case z == nil || z.decoded && z.caughtUp():
		x.stream.Tick(now, patience, z != nil)
	case z.decoded || !traffic.Typed(x.response.Head().ContentType):
	case x.silent.IsZero():
		x.silent = now
	case now.Sub(x.silent) < patience:
	case len(z.undecoded) == 0:
		x.idle, x.silent = true, time.Time{}
	case z.holdsBack():
		x.stream.NotFlushed(z.coding, len(z.undecoded), patience)
	}
}

func (c *conn) Close(whole bool) {
	how := traffic.Left
	if !whole {
		how = traffic.Unseen
		c.watch.monitor.Missed()
	}
	for _, x := range c.exchanges {
		c.end(x, how, time.Now())
	}
}
