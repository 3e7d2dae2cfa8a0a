package monitor

import (
	"encoding/json"
	"errors"
	"net/http"
	"strings"
	"time"
	"unicode/utf8"

	"github.com/assay/assay/conformance"
)

// SockJS on a WebSocket wraps each message in JSON (https://sockjs.github.io/sockjs-protocol/sockjs-protocol-0.3.3.html).

// sockJSOpen is the server's first message, which no STOMP frame can be.
const sockJSOpen = "o"

var errSockJS = errors.New("its SockJS frames cannot be read")

// asksForSockJSInfo reports whether a request is the one by which a client learns the server's transports.
func asksForSockJSInfo(r *http.Request) bool { return strings.HasSuffix(r.URL.Path, "/info") }

// takeSockJS passes on the STOMP that a SockJS frame carries.
func (c *carried) takeSockJS(side conformance.Side, message []byte, at time.Time) error {
	if len(message) == 0 {
		return nil
	}
	if side == server {
		switch message[0] {
		case 'h':
			return nil
		case 'c':
			c.Ended(side, sockJSClosing(message[1:]), at)
			return nil
		case 'a', 'm':
			message = message[1:]
		default:
			return errSockJS
		}
	}
	texts := make([]string, 1)
	// Decoding would replace invalid UTF-8, and so change the length of a body.
	if !utf8.Valid(message) || json.Unmarshal(message, &texts[0]) != nil && json.Unmarshal(message, &texts) != nil {
		return errSockJS
	}
	for _, text := range texts {
		if err := c.Conn.Wrote(side, []byte(text), at); err != nil {
			return err
		}
	}
	return nil
}

// sockJSClosing is closing for the status and reason of a SockJS close frame. 3000 is SockJS's own orderly end.
func sockJSClosing(list []byte) conformance.Ending {
	var status [1]int
	if json.Unmarshal(list, &status) == nil && (status[0] == 1000 || status[0] == 3000) {
		return conformance.EOF
	}
	return conformance.Broken
}
