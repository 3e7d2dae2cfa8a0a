package mask

import "regexp"

// protocolWords stand in many handshakes, and in what follows them.
const protocolWords = `CONNECTED SUBSCRIBE PUBLISH HTTP/1.1 Connection connection Upgrade upgrade websocket WebSocket keep-alive Accept accept
Content-Type content-type Content-Length content-length application/json text/event-stream text/plain Last-Event-ID last-event-id
Authorization authorization Bearer destination subscription subscribe receipt /queue/ /topic/ protocol version timeout client
socket stream events message assay/ assay.`

// field is a run of bytes between the separators of text and binary protocols.
var field = regexp.MustCompile(`[^\x00-\x20\x7f"':,=&;?{}\[\]]{3,}`)

// WithHandshake returns a masker that also knows bytes of an unknown protocol, somewhere in which may be a login. It masks each of
// their fields. Of whole it also masks any piece, since a password may contain a separator; framed has the start of a message too,
// which later messages repeat.
func (m *Masker) WithHandshake(whole, framed []string, vocabulary string) *Masker {
	var fields []string
	for _, texts := range [][]string{whole, framed} {
		for _, text := range texts {
			fields = append(fields, field.FindAllString(text, -1)...)
		}
	}
	return m.with(fields, whole, protocolWords+"\n"+vocabulary)
}
