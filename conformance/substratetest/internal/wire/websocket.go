package wire

import (
	"bufio"
	"bytes"
	"crypto/rand"
	"crypto/sha1"
	"encoding/base64"
	"encoding/binary"
	"fmt"
	"net/http"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// The opcodes of WebSocket frames.
const (
	OpContinue = 0
	OpText     = 1
	OpBinary   = 2
	opClose    = 8
	opPing     = 9
	opPong     = 10
)

// maxIncoming limits the size of a message from the target, in bytes.
const maxIncoming = 4 << 20

// A message is one received WebSocket message.
type message struct {
	Op      byte
	Payload []byte
	at      time.Time
}

// A Socket is the suite's own WebSocket client, which lets a case cut the stream at any byte.
type Socket struct {
	conn *conformance.Conn
	t    *conformance.T
	Buf  []byte
	part *message // a fragmented message that is not complete yet

	In   []message
	Code int    // the code of the received close frame; 0 if none has arrived
	Why  string // the target's WebSocket protocol error; empty if there was none
}

// upgrade performs the WebSocket handshake on conn. Its error describes any unexpected response.
func upgrade(t *conformance.T, conn *conformance.Conn, host, path string) (*Socket, error) {
	var nonce [16]byte
	_, _ = rand.Read(nonce[:])
	key := base64.StdEncoding.EncodeToString(nonce[:])
	request := "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Version: 13\r\n" +
		"Sec-WebSocket-Key: " + key + "\r\n\r\n"
	if _, err := conn.Write([]byte(request)); err != nil {
		return nil, err
	}
	s := &Socket{conn: conn, t: t}
	deadline := time.Now().Add(t.Timing().Reply)
	for !bytes.Contains(s.Buf, []byte("\r\n\r\n")) {
		chunk, ok := conn.Next(t.Context(), deadline)
		if !ok {
			ending, _ := conn.Ending()
			return nil, fmt.Errorf("no response to the WebSocket upgrade request: the connection is %s, %d octets received", ending, len(s.Buf))
		}
		s.Buf = append(s.Buf, chunk.Data...)
		if len(s.Buf) > 64<<10 {
			return nil, fmt.Errorf("the response to the WebSocket upgrade request has headers longer than 64 KiB")
		}
	}
	head, rest, _ := bytes.Cut(s.Buf, []byte("\r\n\r\n"))
	resp, err := http.ReadResponse(bufio.NewReader(strings.NewReader(string(head)+"\r\n\r\n")), nil)
	if err != nil {
		return nil, fmt.Errorf("the response to the WebSocket upgrade request is not HTTP: %w", err)
	}
	_ = resp.Body.Close()
	sum := sha1.Sum([]byte(key + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"))
	if resp.StatusCode != http.StatusSwitchingProtocols || resp.Header.Get("Sec-WebSocket-Accept") != base64.StdEncoding.EncodeToString(sum[:]) {
		return nil, &HandshakeError{resp.StatusCode}
	}
	s.Buf = bytes.Clone(rest)
	return s, nil
}

// HandshakeError reports that the target refused the WebSocket upgrade, with the HTTP status.
type HandshakeError struct{ status int }

func (r *HandshakeError) Error() string {
	return fmt.Sprintf("the WebSocket upgrade request is answered with status %d", r.status)
}

// WebSocketFrame encodes a WebSocket frame. The mask is zero, so that the transcript stays readable.
func WebSocketFrame(op byte, fin bool, payload []byte) []byte {
	b := []byte{op}
	if fin {
		b[0] |= 0x80
	}
	switch n := len(payload); {
	case n < 126:
		b = append(b, 0x80|byte(n))
	case n < 1<<16:
		b = binary.BigEndian.AppendUint16(append(b, 0x80|126), uint16(n))
	default:
		b = binary.BigEndian.AppendUint64(append(b, 0x80|127), uint64(n))
	}
	b = append(b, 0, 0, 0, 0)
	return append(b, payload...)
}

// Write sends bytes. It ignores a write error, which shows up when reading.
func (s *Socket) Write(octets []byte) { _, _ = s.conn.Write(octets) }

// pull waits for more octets until deadline, and reports whether any came.
func (s *Socket) pull(deadline time.Time) bool {
	chunk, ok := s.conn.Next(s.t.Context(), deadline)
	if !ok {
		return false
	}
	s.Buf = append(s.Buf, chunk.Data...)
	for s.Why == "" && s.Take(chunk.At) {
	}
	return true
}

// Take consumes one WebSocket frame from Buf, and reports whether a complete one was there.
func (s *Socket) Take(at time.Time) bool {
	if len(s.Buf) < 2 {
		return false
	}
	fin, op, n, head := s.Buf[0]&0x80 != 0, s.Buf[0]&0x0f, uint64(s.Buf[1]&0x7f), 2
	switch {
	case s.Buf[0]&0x70 != 0 || s.Buf[1]&0x80 != 0:
		s.Why = fmt.Sprintf("a WebSocket frame that is masked or has reserved bits: %x", s.Buf[:2])
		return false
	case n == 126 && len(s.Buf) >= 4:
		n, head = uint64(binary.BigEndian.Uint16(s.Buf[2:])), 4
	case n == 127 && len(s.Buf) >= 10:
		n, head = binary.BigEndian.Uint64(s.Buf[2:]), 10
	case n >= 126:
		return false
	}
	if n > maxIncoming {
		s.Why = fmt.Sprintf("a WebSocket frame of %d octets", n)
		return false
	}
	if uint64(len(s.Buf)-head) < n {
		return false
	}
	payload := bytes.Clone(s.Buf[head : head+int(n)])
	s.Buf = s.Buf[head+int(n):]
	s.got(op, fin, payload, at)
	return true
}

// got handles one WebSocket frame.
func (s *Socket) got(op byte, fin bool, payload []byte, at time.Time) {
	switch op {
	case OpText, OpBinary:
		s.part = &message{Op: op, Payload: payload, at: at}
	case OpContinue:
		if s.part == nil {
			s.Why = "a WebSocket continuation frame without a first fragment"
			return
		}
		s.part.Payload = append(s.part.Payload, payload...)
		s.part.at = at
	case opPing:
		s.Write(WebSocketFrame(opPong, true, payload))
		return
	case opClose:
		s.Code = 1005
		if len(payload) >= 2 {
			s.Code = int(binary.BigEndian.Uint16(payload))
		}
		s.t.Event(s.conn.Name, fmt.Sprintf("closed by the target with %d", s.Code))
		s.Write(WebSocketFrame(opClose, true, payload))
		return
	case opPong:
		return
	default:
		s.Why = fmt.Sprintf("a WebSocket frame with opcode %d", op)
		return
	}
	if len(s.part.Payload) > maxIncoming {
		s.Why = "a WebSocket message without end"
		return
	}
	if fin {
		s.In = append(s.In, *s.part)
		s.part = nil
	}
}
