package monitor

import (
	"bufio"
	"bytes"
	"compress/flate"
	"encoding/binary"
	"errors"
	"io"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
	"github.com/assay/assay/conformance/internal/text/mask"
)

var textIsUTF8 = bothSides("WS-002", TextIsUTF8, "a binary message")

// TextIsUTF8 is the reason of the rule about WebSocket text messages.
const TextIsUTF8 = "a WebSocket text message is valid UTF-8"

// InvalidText is the symptom of a WebSocket text message that is not UTF-8.
var InvalidText = Fault(conformance.SymptomMalformed, "WebSocket", conformance.LosesData, "Sends a binary body in a WebSocket text message, which clients reject")

var (
	errNoWebSocket = errors.New("it is HTTP, and no WebSocket was opened; of SockJS, only that transport is read")
	errWebSocket   = errors.New("its WebSocket frames cannot be read")
)

const (
	maxHandshake  = 64 << 10
	deflateWindow = 32 << 10
)

// A carried is a connection whose STOMP may be inside a WebSocket. WebSocket libraries cannot read somebody else's connection, so the
// framing of RFC 6455 and the compression of RFC 7692 are read here.
type carried struct {
	*Conn
	unread           func(conn, reason string) // may be nil
	begun, webSocket bool
	halves           [2]half
	// info says that the latest request has asked for SockJS's transports. The connection may be used again for the WebSocket.
	info, sockJS bool
}

// A half is one direction of a WebSocket.
type half struct {
	buffer   []byte
	upgraded bool
	spoken   bool // a whole message has passed

	message          []byte
	text, compressed bool
	window           []byte // the latest inflated bytes, to which the next message may refer
	inflater         io.ReadCloser
}

// Wrote takes bytes as they are on the wire.
func (c *carried) Wrote(side conformance.Side, data []byte, at time.Time) error {
	if !c.begun && len(data) > 0 {
		c.begun, c.webSocket = true, side == client && data[0] == 'G'
		if c.webSocket && c.tap != nil {
			c.tap.OverWebSocket()
		}
	}
	if !c.webSocket {
		return c.Conn.Wrote(side, data, at)
	}
	// The bytes of an unfinished message are a sign of life too.
	if err := c.Conn.Wrote(side, nil, at); err != nil || len(data) == 0 {
		return err
	}
	h := &c.halves[side]
	h.buffer = append(h.buffer, data...)
	if !h.upgraded {
		if err := c.readHandshake(side); err != nil || !h.upgraded {
			return err
		}
	}
	rest := h.buffer
	for {
		f, after, whole := cutWebSocketFrame(rest)
		if f.size+uint64(len(h.message)) > maxFrame {
			return errLargeFrame
		}
		if !whole {
			break
		}
		if err := c.take(side, f, at); err != nil {
			return err
		}
		rest = after
	}
	if len(rest) < len(h.buffer) {
		h.buffer = bytes.Clone(rest)
	}
	return nil
}

func (c *carried) readHandshake(side conformance.Side) error {
	h := &c.halves[side]
	if side == server && c.info {
		h.buffer = nil
		return nil
	}
	head, rest, whole := bytes.Cut(h.buffer, []byte("\r\n\r\n"))
	if !whole {
		if len(h.buffer) > maxHandshake {
			return errNoWebSocket
		}
		return nil
	}
	if side == server {
		_, status, _ := bytes.Cut(head, []byte(" "))
		if !bytes.HasPrefix(status, []byte("101")) {
			return errNoWebSocket
		}
	} else {
		request, err := http.ReadRequest(bufio.NewReader(bytes.NewReader(h.buffer)))
		if err != nil {
			return errNoWebSocket
		}
		upgrades := strings.EqualFold(request.Header.Get("Upgrade"), "websocket")
		if c.info = !upgrades && asksForSockJSInfo(request); c.info {
			h.buffer = rest
			return nil
		}
		if !upgrades {
			return errNoWebSocket
		}
		c.learnSecrets(request)
		c.agent = request.UserAgent()
	}
	h.buffer, h.upgraded = rest, true
	return nil
}

func (c *carried) learnSecrets(request *http.Request) {
	credentials := map[string]string{}
	for name := range request.Header {
		if name == "Cookie" || mask.Find(name+"=x") != nil {
			credentials[name] = request.Header.Get(name)
		}
	}
	for _, secret := range append(mask.InHeaders(credentials), mask.InRequest(request.RequestURI, "")...) {
		c.m.cfg.Secret(secret)
	}
}

type webSocketFrame struct {
	final, compressed bool
	opcode            byte
	size              uint64
	payload           []byte // unmasked in place
}

// Opcodes of RFC 6455, section 5.2.
const (
	opContinuation = 0
	opText         = 1
	opBinary       = 2
	opClose        = 8
)

func cutWebSocketFrame(data []byte) (f webSocketFrame, rest []byte, whole bool) {
	if len(data) < 2 {
		return f, nil, false
	}
	f.final, f.compressed, f.opcode = data[0]&0x80 != 0, data[0]&0x40 != 0, data[0]&0x0f
	masked, short := data[1]&0x80 != 0, data[1]&0x7f
	rest = data[2:]
	switch {
	case short < 126:
		f.size = uint64(short)
	case short == 126 && len(rest) >= 2:
		f.size, rest = uint64(binary.BigEndian.Uint16(rest)), rest[2:]
	case short == 127 && len(rest) >= 8:
		f.size, rest = min(binary.BigEndian.Uint64(rest), maxFrame+1), rest[8:]
	default:
		return f, nil, false
	}
	var key []byte
	if masked {
		if len(rest) < 4 {
			return f, nil, false
		}
		key, rest = rest[:4], rest[4:]
	}
	if uint64(len(rest)) < f.size {
		return f, nil, false
	}
	f.payload, rest = rest[:f.size], rest[f.size:]
	for i := 0; masked && i < len(f.payload); i++ {
		f.payload[i] ^= key[i%4]
	}
	return f, rest, true
}

func (c *carried) take(side conformance.Side, f webSocketFrame, at time.Time) error {
	h := &c.halves[side]
	switch f.opcode {
	case opText, opBinary:
		h.message, h.text, h.compressed = f.payload, f.opcode == opText, f.compressed
	case opContinuation:
		h.message = append(h.message, f.payload...)
	case opClose:
		c.Ended(side, closing(f.payload), at)
		return nil
	default:
		return nil
	}
	if !f.final {
		if f.opcode != opContinuation {
			h.message = bytes.Clone(h.message) // appending must not write into the buffer
		}
		return nil
	}
	message := h.message
	h.message = nil
	if h.compressed {
		var err error
		if message, err = h.inflate(message); err != nil {
			return err
		}
	}
	first := !h.spoken
	h.spoken = true
	switch {
	case c.sockJS:
		return c.takeSockJS(side, message, at)
	case first && side == server && !c.halves[client].spoken && string(message) == sockJSOpen:
		c.sockJS = true
		return nil
	}
	err := c.Conn.Wrote(side, message, at)
	if err == nil && h.text && c.breaks(textIsUTF8[side], !utf8.Valid(message)) {
		c.report(textIsUTF8[side], InvalidText, "a text message with invalid UTF-8", c.sides[side].last)
	}
	return err
}

// closing returns what a Close frame amounts to. A status other than 1000 gives a reason of the WebSocket's own, such as a size limit.
func closing(payload []byte) conformance.Ending {
	if len(payload) >= 2 && binary.BigEndian.Uint16(payload) != 1000 {
		return conformance.Broken
	}
	return conformance.EOF
}

func (h *half) inflate(message []byte) ([]byte, error) {
	const end = "\x00\x00\xff\xff\x01\x00\x00\xff\xff" // what the sender has removed, and an empty last block
	source := io.MultiReader(bytes.NewReader(message), strings.NewReader(end))
	if h.inflater == nil {
		h.inflater = flate.NewReader(source)
	} else if err := h.inflater.(flate.Resetter).Reset(source, h.window); err != nil {
		return nil, errWebSocket
	}
	inflated, err := io.ReadAll(io.LimitReader(h.inflater, maxFrame+1))
	if err != nil {
		return nil, errWebSocket
	}
	if len(inflated) > maxFrame {
		return nil, errLargeFrame
	}
	h.window = append(h.window, inflated[max(0, len(inflated)-deflateWindow):]...)
	h.window = h.window[max(0, len(h.window)-deflateWindow):]
	return inflated, nil
}
