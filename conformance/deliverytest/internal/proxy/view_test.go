package proxy

import (
	"strings"
	"testing"
)

func TestViewHidesCredentials(t *testing.T) {
	const secret = "CANARY-1234"
	masked := func(payload string) string {
		frame := []byte{0x81, 0x80 | 126, byte(len(payload) >> 8), byte(len(payload)), 1, 2, 3, 4}
		for i := range len(payload) {
			frame = append(frame, payload[i]^byte(1+i%4))
		}
		return string(frame)
	}
	for name, sent := range map[string][]string{
		"HTTP":  {"GET /?token=" + secret + " HTTP/1.1\r\nAuthorization: Basic " + secret + "\r\nCookie: id=" + secret + "\r\nplain\r\n"},
		"MQTT":  {"plain\x10\x20\x00\x04MQTT\x04\xc0\x00\x3c\x00\x01c\x00\x01u\x00\x0b" + secret},
		"NATS":  {`CONNECT {"name":"plain","pass":"` + secret + `"}`},
		"STOMP": {"GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n", masked("")[:3], masked("")[3:] + masked("CONNECT\npasscode:"+secret+"\nplain"+strings.Repeat("x", 300))},
	} {
		var v view
		var shown string
		for _, data := range sent {
			shown += string(v.of(Up, []byte(data)))
			v.of(Down, []byte("HTTP/1.1 101 Switching Protocols\r\n\r\n"))
		}
		if strings.Contains(shown, secret) || !strings.Contains(shown, "plain") || len(shown) != len(strings.Join(sent, "")) {
			t.Errorf("%s: %q", name, shown)
		}
	}
}
