package stored

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/assay/assay/conformance/internal/search/vary"
	"github.com/assay/assay/conformance/stomptest/internal/session"
)

// A Reader reads a list of the inputs that one generator had before it played sessions.
type Reader func(json.RawMessage, session.Abilities) ([]Session, error)

// The readers.
var (
	Consumers = reading(storedConsumer.session)
	Workloads = reading(storedWorkload.session)
	Messages  = reading(storedMessages.session)
)

func reading[I any](movesOf func(I) []oldMove) Reader {
	return func(raw json.RawMessage, a session.Abilities) (sessions []Session, err error) {
		var inputs []I
		if err = json.Unmarshal(raw, &inputs); err != nil {
			return nil, err
		}
		for _, in := range inputs {
			moves := movesOf(in)
			for i := range moves {
				moves[i].fitTo(a)
			}
			steps, err := fromMoves(moves)
			if err != nil {
				return nil, err
			}
			sessions = append(sessions, steps)
		}
		return sessions, nil
	}
}

// fitTo does what those generators did for a target that lacks something.
func (m *oldMove) fitTo(a session.Abilities) {
	if m.Dest == oldTopic && !a.Topics {
		m.Dest = 0
	}
	if a.MaxBody > 0 {
		m.Size = min(m.Size, a.MaxBody)
	}
	if !a.Frames(m.Framing) {
		m.Framing = ""
	}
}

type storedConsumer struct {
	Mode     string `json:"mode"`
	Picks    []int  `json:"picks"`
	NackLast bool   `json:"nack_last"`
}

func (in storedConsumer) session() []oldMove {
	moves := []oldMove{{Op: "subscribe", Conn: 1, Mode: cmp.Or(in.Mode, "auto")}}
	for range in.Picks {
		moves = append(moves, oldMove{Op: "send"})
	}
	// The last ACK is the one that leaves no message unsettled.
	for i, left := 0, len(in.Picks); left > 0; i++ {
		m := oldMove{Op: "ack", Conn: 1, Pick: max(0, in.Picks[i]) % left}
		if left--; in.Mode == "client" {
			left -= m.Pick
		}
		if left == 0 && in.NackLast {
			m.Op = "nack"
		}
		moves = append(moves, m)
	}
	return moves
}

type storedWorkload struct {
	Topic       bool `json:"topic"`
	Subscribers []struct {
		Ack         string `json:"ack"`
		Transaction bool   `json:"transaction"`
	} `json:"subscribers"`
	Messages    uint8      `json:"messages"` // beyond the first
	Size        []struct{} `json:"size"`     // how often 16 bytes are multiplied by four
	Binary      bool       `json:"binary"`
	Uncounted   bool       `json:"uncounted"`
	Transaction bool       `json:"transaction"`
}

const binaryBody = "\x00\xff"

func (in storedWorkload) session() (moves []oldMove) {
	send := oldMove{Op: "send", Size: 16 << (2 * min(len(in.Size), 9)), Uncounted: in.Uncounted}
	if in.Topic {
		send.Dest = oldTopic
	}
	if in.Binary {
		send.Body = binaryBody
	}
	for i, sub := range in.Subscribers {
		moves = append(moves, oldMove{Op: "subscribe", Conn: i + 1, Dest: send.Dest, Mode: cmp.Or(sub.Ack, "auto")})
	}
	for range 1 + in.Messages%8 {
		moves = append(moves, transacted(send, in.Transaction)...)
		for i, sub := range in.Subscribers {
			moves = append(moves, transacted(oldMove{Op: "ack", Conn: i + 1}, sub.Transaction)...)
		}
	}
	return moves
}

func transacted(m oldMove, wanted bool) []oldMove {
	if !wanted {
		return []oldMove{m}
	}
	m.Tx = 1
	return []oldMove{{Op: "begin", Conn: m.Conn, Tx: 1}, m, {Op: "commit", Conn: m.Conn, Tx: 1}}
}

type storedMessages struct {
	Ack    string `json:"ack"`
	Suffix string `json:"suffix"`
	Sends  []struct {
		Headers []struct {
			Name  string   `json:"name"`
			Value []string `json:"value"`
		} `json:"headers"`
		Type      string   `json:"type"`
		Body      []string `json:"body"`
		Padding   int      `json:"padding"`
		Binary    bool     `json:"binary"`
		Uncounted bool     `json:"uncounted"`
		Framing   string   `json:"framing"`
		Cut       uint8    `json:"cut"`
	} `json:"sends"`
	Unfinished uint8 `json:"unfinished"`
}

func (in storedMessages) session() []oldMove {
	moves := []oldMove{{Op: "subscribe", Conn: 1, Mode: cmp.Or(in.Ack, "auto"), Suffix: vary.Text(in.Suffix)}}
	for _, s := range in.Sends {
		m := oldMove{Op: "send", Body: vary.Text(strings.Join(s.Body, "")), Typed: s.Type != "", Uncounted: s.Uncounted, Framing: s.Framing, Cut: s.Cut}
		if s.Binary {
			m.Body += binaryBody
		}
		if m.Empty = m.Body == "" && s.Padding == 0; s.Padding > 0 {
			m.Size = len(m.Body) + s.Padding
		}
		for _, h := range s.Headers {
			m.Headers = append(m.Headers, oldHeader{Name: vary.Text(h.Name), Value: vary.Text(strings.Join(h.Value, ""))})
		}
		moves = append(moves, m, oldMove{Op: "ack", Conn: 1})
	}
	if in.Unfinished > 0 {
		moves = append(moves, oldMove{Op: "drop", Leaves: "cut", Cut: in.Unfinished - 1})
	}
	return moves
}
