package wire

import (
	"fmt"
	"strings"
	"time"

	"github.com/assay/assay/conformance"
)

// Publishers have several requests to publish in flight at once. They keep their connections for as long as that is faster.
type Publishers struct {
	Session *Session

	kept   []*conformance.Conn
	dialed time.Duration // what the latest round on new connections took
	slower int           // rounds in a row that took much longer on kept ones
}

// maxSlower is after how many slow rounds no connection is kept. A server that writes head and body apart waits 40 ms for a delayed ACK.
const maxSlower = 3

// Offer sends one request for each text, calls meanwhile, and returns the status of each answer; 0 if none came.
func (p *Publishers) Offer(texts []string, meanwhile func()) (statuses []int) {
	w, start, reused := p.Session.T, time.Now(), len(p.kept) > 0
	var answers []*Stream
	for i, text := range texts {
		answers = append(answers, p.send(fmt.Sprint("publisher-", i+1), p.Session.publishing(text)))
	}
	meanwhile()
	deadline := time.Now().Add(w.Reply())
	for _, st := range answers {
		st.Read(time.Until(deadline))
		statuses = append(statuses, st.Resp.Status)
		if st.Resp.End == BodyOpen {
			p.slower = maxSlower // each kept connection may occupy one of a few threads
		}
		if p.keeps() && st.reusable() {
			p.kept = append(p.kept, st.Conn)
		} else {
			st.Close()
		}
	}
	switch took := time.Since(start); {
	case !p.keeps():
		p.Close()
	case !reused:
		p.dialed = took
	case took > 2*p.dialed+20*time.Millisecond:
		p.slower++
	default:
		p.slower = 0
	}
	return statuses
}

// Close ends the kept connections. A later Offer opens new ones.
func (p *Publishers) Close() {
	for _, c := range p.kept {
		c.Close()
	}
	p.kept = nil
}

func (p *Publishers) keeps() bool { return p.slower < maxSlower && !p.Session.T.HTTP2 }

func (p *Publishers) send(name string, r Request) *Stream {
	w := p.Session.T
	if len(p.kept) > 0 {
		c := p.kept[0]
		p.kept = p.kept[1:]
		return w.write(c, w.encode(r, nil))
	}
	send := w.Try
	if p.keeps() {
		send = w.Send
	}
	st, err := send(name, r)
	if err != nil {
		w.Inconclusive("connection %s cannot be opened: %v", name, err)
	}
	return st
}

// reusable reports whether the connection can take another request.
func (st *Stream) reusable() bool {
	options, _ := st.Resp.Field("Connection")
	ending, _ := st.Conn.Ending()
	persistent := st.Resp.version == "HTTP/1.1" && !strings.Contains(strings.ToLower(options), "close")
	return persistent && ending == conformance.Open && st.Resp.End.Clean() && st.Resp.extra == 0
}
