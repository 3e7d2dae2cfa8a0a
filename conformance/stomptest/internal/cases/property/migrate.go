package property

import (
	"cmp"
	"encoding/json"
	"strings"

	"github.com/assay/assay/conformance/internal/search/vary"
)

// Replays and corpora of earlier releases hold a list of inputs for the presets that had a generator of their own. Each input becomes a
// session with the same frames.

func migrating[I any](session func(I) []move) func(json.RawMessage, abilities) ([][]move, error) {
	return func(raw json.RawMessage, a abilities) (sessions [][]move, err error) {
		var inputs []I
		err = json.Unmarshal(raw, &inputs)
		for _, in := range inputs {
			moves := changed(session(in), func(m *move) {
				if m.Dest == topicDest && !a.topics {
					m.Dest = 0
				}
				if a.maxBody > 0 {
					m.Size = min(m.Size, a.maxBody)
				}
				if m.Framing != "" && !a.carries(move{Framing: m.Framing}) {
					m.Framing = ""
				}
			})
			sessions = append(sessions, append(moves, move{Op: opEnd}))
		}
		return sessions, err
	}
}

type storedConsumer struct {
	Mode     string `json:"mode"`
	Picks    []int  `json:"picks"`
	NackLast bool   `json:"nack_last"`
}

func (in storedConsumer) session() []move {
	moves := []move{{Op: opSubscribe, Conn: 1, Mode: cmp.Or(in.Mode, "auto")}}
	for range in.Picks {
		moves = append(moves, move{Op: opSend})
	}
	// The last ACK is the one that leaves no message unsettled.
	for i, left := 0, len(in.Picks); left > 0; i++ {
		m := move{Op: opAck, Conn: 1, Pick: max(0, in.Picks[i]) % left}
		if left--; in.Mode == "client" {
			left -= m.Pick
		}
		if left == 0 && in.NackLast {
			m.Op = opNack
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

func (in storedWorkload) session() (moves []move) {
	send := move{Op: opSend, Dest: one(in.Topic) * topicDest, Size: 16 << (2 * min(len(in.Size), 9)), Uncounted: in.Uncounted}
	if in.Binary {
		send.Body = binaryBody
	}
	for i, sub := range in.Subscribers {
		moves = append(moves, move{Op: opSubscribe, Conn: i + 1, Dest: send.Dest, Mode: cmp.Or(sub.Ack, "auto")})
	}
	for range 1 + in.Messages%8 {
		moves = append(moves, transacted(send, in.Transaction)...)
		for i, sub := range in.Subscribers {
			moves = append(moves, transacted(move{Op: opAck, Conn: i + 1}, sub.Transaction)...)
		}
	}
	return moves
}

func transacted(m move, wanted bool) []move {
	if !wanted {
		return []move{m}
	}
	m.Tx = 1
	return []move{{Op: opBegin, Conn: m.Conn, Tx: 1}, m, {Op: opCommit, Conn: m.Conn, Tx: 1}}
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

func (in storedMessages) session() []move {
	moves := []move{{Op: opSubscribe, Conn: 1, Mode: cmp.Or(in.Ack, "auto"), Suffix: vary.Text(in.Suffix)}}
	for _, s := range in.Sends {
		m := move{Op: opSend, Body: vary.Text(strings.Join(s.Body, "")), Typed: s.Type != "", Uncounted: s.Uncounted, Framing: s.Framing, Cut: s.Cut}
		if s.Binary {
			m.Body += binaryBody
		}
		if m.Empty = m.Body == "" && s.Padding == 0; s.Padding > 0 {
			m.Size = len(m.Body) + s.Padding
		}
		for _, h := range s.Headers {
			m.Headers = append(m.Headers, header{Name: vary.Text(h.Name), Value: vary.Text(strings.Join(h.Value, ""))})
		}
		moves = append(moves, m, move{Op: opAck, Conn: 1})
	}
	if in.Unfinished > 0 {
		moves = append(moves, move{Op: opDrop, Leaves: byCutting, Cut: in.Unfinished - 1})
	}
	return moves
}
