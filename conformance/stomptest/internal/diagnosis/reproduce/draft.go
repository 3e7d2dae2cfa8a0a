package reproduce

import (
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/assay/assay/conformance/internal/defect/repro"
)

// A draft is a part of an exchange as a program, still without its expectation.
type draft struct {
	repro.Repro
	*renamer
	letters map[int]string
	origins []*unit                   // of each step
	got     map[int][]string          // renamed
	seen    map[string]repro.Received // by the case
	sent    string                    // all that it writes
	beats   bool                      // a connection has asked for heart-beats, so that time is part of the exchange
}

var asksForBeats = regexp.MustCompile(`heart-beat:[0,]*[1-9]`)

// maxSteps is more than any script has room for.
const maxSteps = 26

// newDraft returns nil if the part is too long.
func newDraft(f *Finding, part []*unit, got map[int][]string) *draft {
	d := &draft{renamer: newRenamer(f, part), letters: map[int]string{}, got: map[int][]string{}, seen: map[string]repro.Received{}}
	if len(part) > maxSteps {
		return nil
	}
	var renamed []*unit
	for _, u := range part {
		renamed = append(renamed, d.written(u))
		d.sent += renamed[len(renamed)-1].text()
	}
	d.beats = asksForBeats.MatchString(d.sent)
	for _, u := range part {
		if d.letters[u.conn] != "" {
			continue
		}
		d.letters[u.conn] = string(rune('a' + len(d.letters)))
		for _, raw := range got[u.conn] {
			d.got[u.conn] = append(d.got[u.conn], d.received(raw))
		}
		d.seen[d.letters[u.conn]] = repro.Received{Protocol: repro.STOMP, Data: strings.Join(d.got[u.conn], ""), Closed: f.ClosedByTarget[u.conn]}
	}
	for i := range renamed {
		d.add(renamed, i)
		d.origins = append(d.origins, slices.Repeat(renamed[i:i+1], len(d.Steps)-len(d.origins))...)
	}
	d.Protocol, d.Scheme = repro.STOMP, f.TargetScheme
	d.upgrade()
	d.Names = d.names
	return d
}

func (d *draft) add(part []*unit, i int) {
	u := part[i]
	conn := d.letters[u.conn]
	if !slices.ContainsFunc(part[:i], func(o *unit) bool { return o.conn == u.conn }) {
		d.Steps = append(d.Steps, repro.Step{Conn: conn, Do: repro.Open})
	}
	if !u.has("ACK", "NACK") || !d.bindIDs(u) {
		d.needLatestMessage(part[:i], u)
	}
	if u.closes {
		step := repro.Step{Conn: conn, Do: repro.Close, Millis: 2 * d.pause()}
		if u.reset {
			step.Do = repro.Reset
		}
		step.CloseFrame = d.OverWebSocket() && !u.reset && !u.hangsUp
		d.Steps = append(d.Steps, step)
		return
	}
	for n, w := range u.writes {
		step := repro.Step{Conn: conn, Do: repro.Send, Text: repro.TextOf(w.data), Millis: d.pause()}
		if next := following(part[i:], n); d.beats && next.Sub(w.at) >= repro.Deliberate {
			step.Millis = next.Sub(w.at).Round(50 * time.Millisecond).Milliseconds()
		}
		if n == len(u.writes)-1 && i < len(part)-1 && step.Millis == d.pause() {
			step.Match = d.answer(u)
		}
		d.Steps = append(d.Steps, step)
	}
}

// following returns the time of the write behind the n-th of the first unit.
func following(part []*unit, n int) time.Time {
	for _, u := range part {
		if n+1 < len(u.writes) {
			return u.writes[n+1].at
		}
		n = -1
	}
	return time.Time{}
}

func (d *draft) pause() int64 {
	return min(max(repro.UsualPause, d.Pause.Milliseconds()), repro.Deliberate.Milliseconds()-10)
}

var receiptLine = regexp.MustCompile(`\nreceipt:([^\r\n]*)`)

// answer returns the CONNECTED or RECEIPT that the case has seen for a unit.
func (d *draft) answer(u *unit) repro.Match {
	var m repro.Match
	if asked := receiptLine.FindAllStringSubmatch(u.text(), -1); asked != nil {
		m = repro.Matching("RECEIPT", ":"+asked[len(asked)-1][1]+"\n")
	} else if u.has("CONNECT", "STOMP") {
		m = repro.Matching("CONNECTED")
	}
	if d.seen[d.letters[u.conn]].Count(m) == 0 {
		return repro.Match{}
	}
	return m
}

func bodyPart(body string) string { return "\n\n" + body + "\x00" }

func bodyOf(frame string) string {
	_, body, _ := strings.Cut(frame, "\n\n")
	return strings.TrimSuffix(strings.TrimRight(body, "\r\n"), "\x00")
}

// message returns the match of the n-th frame that a connection has received, which is a MESSAGE.
func (d *draft) message(conn, n int) repro.Match {
	m := repro.Matching("MESSAGE", bodyPart(bodyOf(d.got[conn][n])))
	return m.Times(repro.Received{Protocol: repro.STOMP, Data: strings.Join(d.got[conn][:n+1], "")}.Count(m))
}

// needLatestMessage has a connection wait for the last message that the case had read on it since its previous unit.
func (d *draft) needLatestMessage(before []*unit, u *unit) {
	from := 0
	for _, o := range before {
		if o.conn == u.conn {
			from = o.seen
		}
	}
	for n := u.seen - 1; n >= from; n-- {
		if raw := d.got[u.conn][n]; strings.HasPrefix(raw, "MESSAGE") && len(bodyOf(raw)) < 100 && d.sends(bodyOf(raw)) {
			d.Steps = append(d.Steps, repro.Step{Conn: d.letters[u.conn], Do: repro.Need, Match: d.message(u.conn, n)})
			return
		}
	}
}

// sends reports whether the program writes a body.
func (d *draft) sends(body string) bool { return strings.Contains(d.sent, "\n"+body) }

var idLine = regexp.MustCompile(`\n(id|message-id):([^\r\n]+)`)

// bindIDs has an ACK or NACK take its ids from the messages of the run, and reports whether it names any.
func (d *draft) bindIDs(u *unit) (bound bool) {
	u.replace(idLine, func(groups []string) string {
		headers := []string{"ack", "message-id"}
		if groups[1] == "message-id" {
			slices.Reverse(headers)
		}
		for _, header := range headers {
			for n := u.seen - 1; n >= 0; n-- {
				if raw := d.got[u.conn][n]; strings.HasPrefix(raw, "MESSAGE") && strings.Contains(raw, "\n"+header+":"+groups[2]+"\n") {
					token := d.next("id")
					d.Steps = append(d.Steps, repro.Step{Conn: d.letters[u.conn], Do: repro.Need, Match: d.message(u.conn, n), Token: token, Header: header})
					bound = true
					return "\n" + groups[1] + ":{" + token + "}"
				}
			}
		}
		return groups[0]
	})
	return bound
}

// upgrade adds the header lines of a WebSocket handshake.
func (d *draft) upgrade() {
	if d.Handshake == nil {
		return
	}
	lines := "Sec-WebSocket-Version: 13\nSec-WebSocket-Key: YXNzYXkgcmVwcm9kdWNlcw==\n"
	for _, h := range d.Handshake.Public {
		lines += h.Name + ": " + h.Value + "\n"
	}
	for _, h := range d.Handshake.Secret {
		lines += d.variable("HTTP", h.Name)
	}
	d.Upgrade = repro.TextOf(lines)
}
