package proxy

import (
	"strings"
	"testing"
)

func TestViewUndoesWebSocketMaskingInAnyReads(t *testing.T) {
	payload := "SEND\n\n" + strings.Repeat("x", 300)
	frame := []byte{0x81, 0x80 | 126, byte(len(payload) >> 8), byte(len(payload)), 1, 2, 3, 4}
	for i := range len(payload) {
		frame = append(frame, payload[i]^byte(1+i%4))
	}
	for _, size := range []int{1, 3, 1000} {
		var v view
		read := func(d Direction, text string) (shown string) {
			for ; text != ""; text = text[min(size, len(text)):] {
				shown += string(v.of(d, []byte(text[:min(size, len(text))])))
			}
			return shown
		}
		read(Up, "GET / HTTP/1.1\r\nUpgrade: websocket\r\n\r\n")
		read(Down, "HTTP/1.1 101 Switching Protocols\r\n\r\n")
		if shown := read(Up, string(frame)); shown != string(frame[:4])+"\x00\x00\x00\x00"+payload {
			t.Errorf("in reads of %d: %q", size, shown)
		}
	}
}
